#pragma once
// What checks, counts and metrics are called where a person reads them: `dup-effect` is
// "duplicate effects". Lessons, challenges and the table of a report say the same.

#include <string>
#include <string_view>

namespace brokerscope::sim {

/// The name itself where there is no other word for it.
std::string figure_words(std::string_view name, std::string_view language);

}  // namespace brokerscope::sim
