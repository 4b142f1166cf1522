#pragma once
// What `expect: {guarantee: ...}` stands for.

#include "sim/scenario/check_table.h"
#include "sim/scenario/scenario.h"

#include <algorithm>
#include <vector>

namespace brokerscope::sim::scenario {

/// The checks that a guarantee stands for.
inline std::vector<Check> checks_of(std::string_view guarantee) {
    if (guarantee == "at-most-once") return {Check::dup_effect};
    if (guarantee == "at-least-once") return {Check::lost_acked, Check::lost_effect};
    if (guarantee == "effectively-once")
        return {Check::lost_acked, Check::lost_effect, Check::dup_effect};
    if (guarantee == "exactly-once")
        return {Check::lost_acked, Check::lost_effect, Check::dup_effect, Check::aborted_read,
                Check::torn_txn,   Check::txn_lost,    Check::eos_loop};
    if (guarantee == "key-order") return {Check::order_log, Check::order_key};
    if (guarantee == "total-order") return {Check::order_global};
    return {};
}

/// The other guarantees are only about where records end up.
inline bool judges_processors(std::string_view guarantee) { return guarantee == "exactly-once"; }

inline bool is_part_of_guarantee(const Expect& expect, Check check) {
    return std::ranges::any_of(expect.guarantees, [&](const std::string& guarantee) {
        return std::ranges::count(checks_of(guarantee), check) > 0;
    });
}

/// Kafka has no order across partitions, so a violation of one matters only to a scenario that
/// expects something of it, or that numbers its records.
inline bool asks_for_total_order(const Scenario& scenario) {
    const auto has_number = [](const Send& send) { return send.number.has_value(); };
    return std::ranges::count(scenario.expect.checks, check_name(Check::order_global),
                              &Expectation::name) > 0 ||
           std::ranges::any_of(scenario.clients, [&](const Client& client) {
               return client.producer && std::ranges::any_of(client.producer->send, has_number);
           });
}

}  // namespace brokerscope::sim::scenario
