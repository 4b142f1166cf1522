#pragma once
// The value of a figure of `look`, `goal` or `chart`, as a student reads it.

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// `1.95 s`, `41 KB`, `784 000/s`, `9 798`.
std::string figure_text(std::string_view name, std::int64_t value);

}  // namespace brokerscope::sim::lesson
