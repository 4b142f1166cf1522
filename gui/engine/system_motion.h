#pragma once
// The desktop's setting for reduced motion, for which Qt 6.4 has no function.

namespace brokerscope::gui {

/// Asks KDE Plasma, or else GNOME and the desktops that share its settings. False if there is no
/// desktop, or it does not say.
bool systemReducesMotion();

}  // namespace brokerscope::gui
