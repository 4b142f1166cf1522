#pragma once
// The kinds of protocol step, by which a fault search sums up where its faults hit. A result file
// has only the names of steps, so this table has them too.

#include "sim/language/catalog.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace brokerscope::sim {

struct KindOfStep {
    Translatable name;
    std::string_view steps;  ///< separated by spaces

    constexpr bool has(std::string_view step) const {
        for (std::size_t start = 0; start < steps.size();) {
            const std::size_t end = std::min(steps.find(' ', start), steps.size());
            if (steps.substr(start, end - start) == step) return true;
            start = end + 1;
        }
        return false;
    }
};

inline constexpr auto kinds_of_step = std::to_array<KindOfStep>({
    {msg("a kind of protocol step", "application"),
     "row-written buffered-not-sent processing effect-done call-made record-parked send-failed"},
    {msg("a kind of protocol step", "produce"),
     "produce-in-flight response-in-flight acknowledged retrying"},
    {msg("a kind of protocol step", "replication"),
     "appended-not-replicated replication-in-flight appended-by-follower "
     "acknowledged-not-replicated acknowledged-on-leader-only"},
    {msg("a kind of protocol step", "fetch"), "fetch-in-flight polled-not-processed"},
    {msg("a kind of protocol step", "commit"),
     "processed-not-committed commit-in-flight commit-response-in-flight commit-confirmed"},
    {msg("a kind of protocol step", "early commit"),
     "committing-not-processed committed-not-processed"},
    {msg("a kind of protocol step", "rebalance"),
     "rebalance assigned-not-committed partition-revoked"},
    {msg("a kind of protocol step", "transaction"),
     "transaction-begun transaction-open transaction-request-in-flight offsets-added "
     "transaction-ending end-in-flight decided-without-markers marker-in-flight "
     "end-response-in-flight transaction-ended"},
    {msg("a kind of protocol step", "recovery"),
     "isr-shrunk leader-elected log-recovered log-truncated isr-restored"},
    {msg("a kind of protocol step", "other messages"), "metadata-in-flight request-in-flight"},
    {msg("a kind of protocol step", "idle"), "heartbeat"},
});

}  // namespace brokerscope::sim
