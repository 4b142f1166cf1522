#pragma once
// The text of lesson_pattern.yaml.in, embedded when the build is configured. There ID is the
// file's name, FILE its path, and <English|Chinese> becomes one of the two.

#include <string_view>

namespace brokerscope::sim::lesson {

extern const std::string_view lesson_pattern;

}  // namespace brokerscope::sim::lesson
