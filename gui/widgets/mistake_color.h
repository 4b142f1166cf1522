#pragma once
// The color of a wrong answer or an error message. Vermilion is reserved for harm to records.

#include "sim/picture/scene/drawing/theme.h"

#include <QColor>

namespace brokerscope::gui {

/// A violet that is readable as text on the theme's panel and ground.
inline QColor mistakeOf(const sim::scene::Theme& theme) {
    return theme.name == "dark" ? QColor(0xc4, 0xa7, 0xff) : QColor(0x6b, 0x3f, 0xb5);
}

}  // namespace brokerscope::gui
