#pragma once
// Which harm a question is about.

#include "sim/explain/rerun/harm.h"

#include <expected>

namespace brokerscope::sim::narrative {

struct Problem {
    cause::Harm asked;
    /// The same, unless `asked` only sums up another harm, as `acked` does failed sends.
    cause::Harm behind;
};

/// `check` is as in `Question`. Nothing: the run has no such harm. Error: there is no such name.
std::expected<std::optional<Problem>, std::string> choose_problem(
    const cause::Outcome& outcome, const std::vector<cause::Harm>& harms, std::string_view check);

/// Whether `harm` is only another view of the records or the wait of `main`.
bool is_same_problem(const cause::Harm& harm, const cause::Harm& main,
                     const cause::Outcome& outcome);

}  // namespace brokerscope::sim::narrative
