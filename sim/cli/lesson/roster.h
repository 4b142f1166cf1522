#pragma once
// The list of a class, as a spreadsheet saves it.

#include "sim/lessons/play/marks.h"

#include <expected>

namespace brokerscope::sim::cli {

/// Flags each mark whose ID the roster lacks, and adds one for each student without a file. `bytes`
/// is CSV. An error is one line, with the remedy.
std::expected<void, std::string> compare_with_roster(std::vector<lesson::Mark>& marks,
                                                     std::string_view bytes);

}  // namespace brokerscope::sim::cli
