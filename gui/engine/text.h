#pragma once
// Text between the two worlds: std::string_view in UTF-8 below, QString in the window.

#include "sim/language/speech.h"

#include <QString>

#include <string>
#include <string_view>

namespace brokerscope::gui {

using sim::msg;
using sim::Translatable;

inline QString toQt(std::string_view text) {
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}

inline std::string fromQt(const QString& text) { return text.toStdString(); }

}  // namespace brokerscope::gui

template <>
struct fmt::formatter<QString> : formatter<std::string_view> {
    auto format(const QString& text, format_context& context) const {
        return formatter<std::string_view>::format(text.toStdString(), context);
    }
};
