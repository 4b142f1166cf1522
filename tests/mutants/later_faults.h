#pragma once
// A fault must not excuse a violation that happened before it.

#include "core/base/mutant.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::mutants {

struct Excuses {
    int compared = 0;                ///< failed checks that were judged again after a later fault
    std::vector<std::string> found;  ///< one line for each that the fault turned into a pass
};

/// Runs `mutant` in a story, and again with each of several faults long after the story's end.
Excuses find_late_excuses(core::Mutant mutant, std::string_view story);

}  // namespace brokerscope::mutants
