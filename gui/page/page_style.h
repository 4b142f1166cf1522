#pragma once
// How the blocks of a page look in the GUI.

#include "sim/picture/scene/drawing/theme.h"
#include "sim/screen/page/page.h"

#include <QString>

#include <cstdint>

namespace brokerscope::gui {

enum class PageLook : std::uint8_t {
    panel,     ///< next to the stage, about the open run
    form,      ///< the same without a run
    strip,     ///< below a lesson's stage
    callout,   ///< below the sandbox's stage
    controls,  ///< at the bottom of the sandbox
    sheet,     ///< the whole window
};

/// `letters` is the height of ordinary letters; 0: the theme's. With `is_roomy`, a question and its
/// answers are larger.
QString pageStyleOf(const sim::scene::Theme& theme, PageLook look, int letters, bool is_roomy);

/// As rich text.
QString styledText(std::string_view text, sim::ui::Tone tone, const sim::scene::Theme& theme);

}  // namespace brokerscope::gui
