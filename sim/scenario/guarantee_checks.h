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

inline bool is_part_of_guarantee(const Expect& expect, Check check) {
    return std::ranges::any_of(expect.guarantees, [&](const std::string& guarantee) {
        return std::ranges::count(checks_of(guarantee), check) > 0;
    });
}

}  // namespace brokerscope::sim::scenario
