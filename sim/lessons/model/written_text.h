#pragma once
// Texts as they were written: of a file, of a caption.

#include "sim/lessons/model/caption.h"

#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// Nothing if the file cannot be read.
std::optional<std::string> text_of_file(const std::string& path);
/// Without the values that a run would give it.
std::string text_of(const Caption& caption);
/// A title has none.
inline std::string text_of(const std::string& title) { return title; }
/// `en` or `zh`, by its letters; empty where there are none: `{count(dup-log)}.` is the same in
/// every language.
std::string_view language_of(std::string_view text);

}  // namespace brokerscope::sim::lesson
