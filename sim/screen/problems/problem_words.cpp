#include "sim/screen/problems/problem_words.h"

#include "core/base/assert.h"
#include "sim/language/speech.h"
#include "sim/scenario/check_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <span>

namespace brokerscope::sim {

namespace {

/// `{s}` marks a plural.
constexpr auto problem_titles = std::to_array<std::pair<Check, Translatable>>({
    {Check::lost_acked, msg("{n} acknowledged record{s} lost")},
    {Check::lost_delivery, msg("{n} record{s} skipped unread")},
    {Check::lost_effect, msg("{n} record{s} never processed")},
    {Check::lost_silent, msg("{n} record{s} lost without an error")},
    {Check::lost_unheard, msg("{n} failed send{s} not handled")},
    {Check::dup_log, msg("{n} duplicate{s} in the log")},
    {Check::dup_delivery, msg("{n} duplicate deliver{ies}")},
    {Check::dup_effect, msg("{n} duplicate side effect{s}")},
    {Check::order_log, msg("{n} pair{s} swapped in the log")},
    {Check::order_key, msg("{n} pair{s} swapped within a key")},
    {Check::order_global, msg("{n} pair{s} processed out of order")},
    {Check::inconsistent_offset, msg("{n} offset{s} used twice")},
    {Check::phantom, msg("{n} record{s} in the wrong log")},
    {Check::failed_but_visible, msg("{n} failed send{s} written anyway")},
    {Check::unseen, msg("{n} record{s} not read")},
    {Check::divergent, msg("{n} difference{s} between replicas")},
    {Check::nonmonotonic_poll, msg("{n} poll{s} went back")},
    {Check::poll_skip, msg("{n} record{s} skipped by a poll")},
    {Check::commit_regress, msg("{n} commit{s} went back")},
    {Check::commit_ahead, msg("{n} commit{s} before processing")},
    {Check::ghost_effect, msg("{n} mismatch{es} with the database")},
    {Check::aborted_read, msg("{n} aborted record{s} read")},
    {Check::dirty_read, msg("{n} uncommitted record{s} read")},
    {Check::torn_txn, msg("{n} torn transaction{s}")},
    {Check::txn_lost, msg("{n} committed transaction{s} lost")},
    {Check::hung_txn, msg("{n} hanging transaction{s}")},
    {Check::eos_loop, msg("{n} input{s} with a wrong result")},
    {Check::write_cycle, msg("{n} write cycle{s}")},
    {Check::read_cycle, msg("{n} read cycle{s}")},
});
static_assert(problem_titles.size() == check_table.size());

}  // namespace

std::string title_of(const ListedProblem& problem) {
    const Speech say(problem.question.language);
    if (problem.question.check == "vacuous") return say("A fault had no effect");
    if (problem.count == 0) return problem.example;
    const std::span titles(problem_titles);
    const auto row = std::ranges::find_if(
        titles, [&](const auto& one) { return problem.question.check == one.first; });
    ASSERT(row != titles.end(), "only a check has a count");
    const bool is_one = problem.count == 1;
    return say(row->second, {{"n", problem.count},
                             {"s", is_one ? "" : "s"},
                             {"es", is_one ? "" : "es"},
                             {"ies", is_one ? "y" : "ies"}});
}

std::string names_in_report(const ListedProblem& problem) {
    const Speech say(problem.question.language);
    if (problem.count == 0 && problem.checks.size() < 2) return {};
    return say("In the report: {}", fmt::format("{}", fmt::join(problem.checks, say(", "))));
}

}  // namespace brokerscope::sim
