#pragma once
// A list in a YAML file, as plain strings.

#include "sim/scenario/format/shaped_value.h"

#include <string>
#include <vector>

namespace brokerscope::sim::lesson {

inline std::vector<std::string> strings_in(const scenario::ShapedValue& list) {
    std::vector<std::string> all;
    for (const scenario::ShapedValue& item : list.items()) all.push_back(item.string());
    return all;
}

}  // namespace brokerscope::sim::lesson
