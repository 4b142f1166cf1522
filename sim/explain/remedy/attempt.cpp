#include "sim/explain/remedy/attempt.h"
#include "sim/explain/rerun/delivery.h"
#include "sim/scenario/check_table.h"

namespace brokerscope::sim::cause {

namespace {

/// Without these, an application would notice nothing. Their consequences are harms of their own.
bool is_only_a_precursor(const Harm& harm) {
    constexpr Check precursors[] = {
        Check::dup_delivery, Check::commit_ahead, Check::commit_regress, Check::nonmonotonic_poll,
        Check::poll_skip,    Check::lost_silent,  Check::write_cycle};
    return harm.follows ||
           std::ranges::any_of(precursors, [&](Check check) { return harm.name == check; });
}

/// A scenario that expects an exact number of processed records has said how many repeats it wants.
bool is_expected_repeat(const Harm& harm, const Harm& fixed, const Outcome& after) {
    return fixed.name == "processed" && fixed.expected &&
           fixed.expected->relation == scenario::Comparison::Relation::equal &&
           is_gone(fixed, after) &&
           (harm.name == Check::dup_effect ||
            (harm.kind == Harm::Kind::records && harm.end == RecordEnd::repeated)) &&
           fixed.expected->value > delivery_of(after.report).total;
}

std::vector<Attempt::NewHarm> new_harms_in(const Outcome& before, const Outcome& after,
                                           const Harm& fixed) {
    std::vector<Attempt::NewHarm> found;
    for (const Harm& harm : harms_of(after)) {
        const bool is_stall = harm.kind == Harm::Kind::stall;
        // The scenario's expectations describe the original run. Waiting is no worse than a loss
        // or a duplicate, so it counts only where it replaces another wait.
        if (is_stall ? (symptoms_of(fixed) & symptom::slow) == 0
                     : harm.kind >= Harm::Kind::not_judged)
            continue;
        const std::int64_t was = value_of(harm, before).value_or(0);
        if (harm.amount <= (is_stall ? 2 * was : was) || is_only_a_precursor(harm) ||
            is_expected_repeat(harm, fixed, after))
            continue;
        const std::vector<CheckRow::Seen> cases = cases_of(harm, after);
        const bool follows = std::ranges::any_of(found, [&](const Attempt::NewHarm& known) {
            return known.harm.name == harm.name ||
                   (!cases.empty() && symptoms_of(harm) != symptom::reordered &&
                    has_case(known.harm, cases.front(), after));
        });
        if (!follows) found.push_back({harm, was});
    }
    return found;
}

/// A lost record that is now reported as failed is still not delivered.
bool needs_more_delivered(const Harm& harm, const Report& report) {
    const bool is_loss = harm.name.starts_with("lost-") || harm.name == Check::unseen ||
                         (harm.kind == Harm::Kind::records && !is_delivered(harm.end));
    return is_loss && delivery_of(report, harm.topic).missing() > 0;
}

/// These harms deliver records that its application meant to abort.
bool only_aborts_more(const Harm& harm, const Report& before, const Report& after) {
    const auto settled = [](const Report& report) {
        std::int64_t count = delivery_of(report).delivered;
        for (const AccountEntry& entry : report.account) count += entry[RecordEnd::aborted].count;
        return count;
    };
    return (harm.name == Check::torn_txn || harm.name == Check::aborted_read ||
            harm.name == Check::ghost_effect) &&
           settled(after) >= settled(before) &&
           after.counts.failed + after.counts.unknown <=
               before.counts.failed + before.counts.unknown &&
           delivery_of(after).delivered > 0;
}

Attempt::Result result_of(const Lab& lab, const Harm& harm, const Faults& needed,
                          const Outcome& after) {
    using enum Attempt::Result;
    const Report& before = lab.original().report;
    if (!is_reduced(harm, after)) return does_not_help;
    // At the time limit all faults are lifted, so waiting for it would look like a fix.
    if ((!delivers_no_less(lab.scenario(), before, after.report) &&
         !only_aborts_more(harm, before, after.report)) ||
        (after.report.reached_duration && !before.reached_duration) ||
        (needs_more_delivered(harm, before) &&
         delivery_of(after.report).delivered <= delivery_of(before).delivered))
        return avoids_work;
    if (!faults_act(needed, lab.scenario(), after.report)) return avoids_fault;
    return is_gone(harm, after) ? prevents : reduces;
}

}  // namespace

Attempt judge_attempt(const Lab& lab, const Harm& harm, const Faults& needed,
                      const Outcome& after) {
    Attempt attempt{.outcome = &after, .result = result_of(lab, harm, needed, after)};
    if (attempt.result == Attempt::Result::does_not_help) return attempt;
    attempt.new_harms = new_harms_in(lab.original(), after, harm);
    const CheckRow* row = row_of(harm, after.report);
    attempt.is_guaranteed = attempt.result == Attempt::Result::prevents && row != nullptr &&
                            row->configured_for_readers.given && row->promise.given;
    if (row != nullptr && !attempt.is_guaranteed)
        attempt.doubt =
            row->configured_for_readers.given ? row->promise : row->configured_for_readers;
    return attempt;
}

}  // namespace brokerscope::sim::cause
