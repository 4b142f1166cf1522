#pragma once
// Sets of faults, and when a rerun with one still has a harm. Internal to this module.

#include "sim/experiment/rerun/harm.h"

#include <algorithm>

namespace brokerscope::sim::cause {

using Faults = std::vector<std::int32_t>;

inline Faults minus(Faults all, const Faults& some) {
    std::erase_if(all, [&](std::int32_t fault) { return std::ranges::count(some, fault) > 0; });
    return all;
}

/// Dropping such a fault makes a run harsher, or takes a topic away, instead of making it calmer.
inline bool is_repair_or_setup(const scenario::Action& action) {
    return std::holds_alternative<scenario::Start>(action.what) ||
           std::holds_alternative<scenario::Heal>(action.what) ||
           std::holds_alternative<scenario::CreateTopic>(action.what);
}

/// A consumer's stall that lasts until the end is the same stall in a shorter run.
inline bool is_endless_too(const Outcome& outcome, const Stall& stall) {
    const bool reads =
        stall.subject == Stall::Subject::group || stall.subject == Stall::Subject::consumer;
    return reads && stall.is_endless &&
           std::ranges::any_of(outcome.stalls, [&](const Stall& other) {
               return other.name == stall.name && other.is_endless &&
                      std::abs((other.from - stall.from).ns) < stall.length().ns / 4 &&
                      other.length() > stall.length() / 4;
           });
}

/// Does the run have this very stall: of the same partition, for most of the same time?
inline bool has_stall(const Outcome& outcome, const Stall& stall) {
    return is_endless_too(outcome, stall) ||
           std::ranges::any_of(outcome.stalls, [&](const Stall& other) {
               const auto same = other.by_partition.find(stall.partition);
               if (other.name != stall.name || same == other.by_partition.end()) return false;
               const auto [from, to] = same->second;
               return std::min(to, stall.to) - std::max(from, stall.from) >= stall.length() / 2;
           });
}

/// Half of the violations are still violations, but half of a stall may be an ordinary pause, such
/// as a group's first rebalance.
inline std::int64_t enough_of(const Harm& harm) {
    return std::max<std::int64_t>(harm.amount - harm.amount / (harm.stall ? 5 : 2), 1);
}

}  // namespace brokerscope::sim::cause
