#pragma once
// The kinds of protocol step, by which a fault search sums up where its faults hit. A result file
// has only the names of steps, so this table has them too.

#include <algorithm>
#include <array>
#include <string_view>

namespace brokerscope::sim {

struct KindOfStep {
    std::string_view english;
    std::string_view chinese;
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
    {"application", "应用",
     "row-written buffered-not-sent processing effect-done call-made record-parked send-failed"},
    {"produce", "生产", "produce-in-flight response-in-flight acknowledged retrying"},
    {"replication", "复制",
     "appended-not-replicated replication-in-flight appended-by-follower "
     "acknowledged-not-replicated acknowledged-on-leader-only"},
    {"fetch", "拉取", "fetch-in-flight polled-not-processed"},
    {"commit", "提交",
     "processed-not-committed commit-in-flight commit-response-in-flight commit-confirmed"},
    {"early commit", "提前提交", "committing-not-processed committed-not-processed"},
    {"rebalance", "再均衡", "rebalance assigned-not-committed partition-revoked"},
    {"transaction", "事务",
     "transaction-begun transaction-open transaction-request-in-flight offsets-added "
     "transaction-ending end-in-flight decided-without-markers marker-in-flight "
     "end-response-in-flight transaction-ended"},
    {"recovery", "恢复", "isr-shrunk leader-elected log-recovered log-truncated isr-restored"},
    {"other messages", "其他消息", "metadata-in-flight request-in-flight"},
    {"idle", "空闲", "heartbeat"},
});

}  // namespace brokerscope::sim
