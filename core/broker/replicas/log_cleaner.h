#pragma once
// Compacts the logs of this broker, one after the other and a step an input (Kafka's LogCleaner):
// always the one of which the largest share is dirty, if that is more than
// min.cleanable.dirty.ratio, or if some of it has waited for max.compaction.lag.ms. After each
// round it applies the retention of the compacted logs.

#include "core/broker/replicas/replica_manager.h"

namespace brokerscope::core {

class LogCleaner {
public:
    LogCleaner(Env& env, const BrokerConfig& config, ReplicaManager& replicas, LogDirs& logs);

    void start();
    void stop() { timer_.disarm(); }

private:
    void work();
    bool begin();
    void apply_retention();

    const BrokerConfig& config_;
    ReplicaManager& replicas_;
    LogDirs& logs_;
    Partition* cleaning_ = nullptr;
    Offset clean_to_;  ///< when that is done
    Timer timer_;
};

}  // namespace brokerscope::core
