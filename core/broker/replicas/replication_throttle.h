#pragma once
// Limits how fast a broker sends or receives the records of throttled replicas (KIP-73;
// ReplicationQuotaManager.java). All of their traffic counts, but only replicas that are not in
// sync are held back.

#include "core/broker/quota_rate.h"
#include "core/config/topic_config.h"
#include "core/env/env.h"
#include "core/replica/partition.h"

#include <cstddef>
#include <cstdint>

namespace brokerscope::core {

class ReplicationThrottle {
public:
    /// `list` is the topic setting that names the throttled replicas. `clock` outlives this.
    ReplicationThrottle(Clock& clock, BrokerId broker, ThrottledReplicas TopicConfig::* list,
                        QuotaRate::Windows windows)
        : clock_(clock), broker_(broker), list_(list), windows_(windows) {}

    /// In bytes per second.
    void set_limit(std::int64_t limit) { limit_ = limit; }
    void record(Partition& partition, std::size_t bytes) {
        if (bytes > 0 && covers(partition))
            rate_.record(static_cast<std::int64_t>(bytes), clock_.now(), windows_);
    }
    /// Is the partition throttled, and the limit exceeded?
    bool holds_back(Partition& partition) {
        return limit_ != INT64_MAX && covers(partition) &&
               rate_.is_above(limit_, clock_.now(), windows_);
    }

private:
    bool covers(Partition& partition) const {
        return partition.is_served() && (partition.log().config().*list_)
                                            .contains(partition.name().partition, broker_.value);
    }

    Clock& clock_;
    BrokerId broker_;
    ThrottledReplicas TopicConfig::* list_;
    QuotaRate::Windows windows_;
    QuotaRate rate_;
    std::int64_t limit_ = INT64_MAX;
};

}  // namespace brokerscope::core
