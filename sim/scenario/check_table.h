#pragma once
// The table of checks. Code refers to a check by its enumerator; scenario files, reports and JSON
// use its name. docs/reference/checks.md defines each check.

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace brokerscope::sim {

enum class Check : std::uint8_t {
    lost_acked,
    lost_delivery,
    lost_effect,
    lost_silent,
    lost_unheard,
    dup_log,
    dup_delivery,
    dup_effect,
    order_log,
    order_key,
    order_global,
    inconsistent_offset,
    phantom,
    failed_but_visible,
    unseen,
    divergent,
    nonmonotonic_poll,
    poll_skip,
    commit_regress,
    commit_ahead,
    ghost_effect,
    aborted_read,
    dirty_read,
    torn_txn,
    txn_lost,
    hung_txn,
    eos_loop,
    write_cycle,
    read_cycle,
};

struct CheckInfo {
    Check check;
    std::string_view name;
    std::string_view counts;  ///< what the check counts, as shown in the JSON Schema
};

/// In the order of the enumerators, which is also the order of a report.
inline constexpr auto check_table = std::to_array<CheckInfo>({
    {Check::lost_acked, "lost-acked", "acknowledged records that can no longer be read"},
    {Check::lost_delivery, "lost-delivery", "records that a consumer skipped without polling them"},
    {Check::lost_effect, "lost-effect", "records whose side effect never happened"},
    {Check::lost_silent, "lost-silent", "losses that no application was notified of"},
    {Check::lost_unheard, "lost-unheard", "failed sends that the application did not handle"},
    {Check::dup_log, "dup-log", "duplicate records in a log"},
    {Check::dup_delivery, "dup-delivery", "duplicate deliveries to a consumer or group"},
    {Check::dup_effect, "dup-effect", "records whose side effect happened more than once"},
    {Check::order_log, "order-log", "pairs of records that are out of send order in a log"},
    {Check::order_key, "order-key", "records that took effect after a newer one with their key"},
    {Check::order_global, "order-global", "pairs of side effects that are out of business order"},
    {Check::inconsistent_offset, "inconsistent-offset",
     "offsets at which two different records were seen"},
    {Check::phantom, "phantom", "polled records that no producer sent to that partition"},
    {Check::failed_but_visible, "failed-but-visible",
     "records reported as failed that are in the log"},
    {Check::unseen, "unseen",
     "committed records that a consumer had not reached when the run ended"},
    {Check::divergent, "divergent", "offsets at which two replicas differ when the run ends"},
    {Check::nonmonotonic_poll, "nonmonotonic-poll", "polls that moved backward"},
    {Check::poll_skip, "poll-skip", "polls that skipped records"},
    {Check::commit_regress, "commit-regress", "offset commits lower than an earlier commit"},
    {Check::commit_ahead, "commit-ahead", "offset commits past an unprocessed record"},
    {Check::ghost_effect, "ghost-effect",
     "records without their database row, or rows without their record"},
    {Check::aborted_read, "aborted-read", "polled records of aborted transactions"},
    {Check::dirty_read, "dirty-read", "records polled before their transaction was decided"},
    {Check::torn_txn, "torn-txn", "transactions that took effect in part, or without a commit"},
    {Check::txn_lost, "txn-lost", "committed transactions of which nothing can be read"},
    {Check::hung_txn, "hung-txn", "transactions that are still undecided when the run ends"},
    {Check::eos_loop, "eos-loop", "input records whose output does not match the committed offset"},
    {Check::write_cycle, "write-cycle", "sets of transactions whose records interleave (G0)"},
    {Check::read_cycle, "read-cycle", "sets of transactions that read each other's records (G1c)"},
});

static_assert(
    [] {
        for (std::size_t i = 0; i < check_table.size(); ++i)
            if (static_cast<std::size_t>(check_table[i].check) != i) return false;
        return true;
    }(),
    "check_table must list the checks in the order of the enum");

constexpr std::string_view check_name(Check check) {
    return check_table[static_cast<std::size_t>(check)].name;
}

/// A report has these checks only if its run has transactions, or its scenario expects them.
constexpr bool is_about_transactions(Check check) { return check >= Check::aborted_read; }

/// Whether `name`, as a scenario or a report spells it, is this check.
constexpr bool operator==(std::string_view name, Check check) { return name == check_name(check); }

inline constexpr auto check_names = [] {
    std::array<std::string_view, check_table.size()> names;
    for (std::size_t i = 0; i < names.size(); ++i) names[i] = check_table[i].name;
    return names;
}();

}  // namespace brokerscope::sim
