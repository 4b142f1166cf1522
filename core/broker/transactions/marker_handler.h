#pragma once
// The requests about transactions that go to a partition's leader: WriteTxnMarkers, which is
// answered when the markers are committed, and DescribeProducers.

#include "core/broker/replicas/replica_manager.h"
#include "core/broker/request.h"
#include "core/group/group_coordinator.h"
#include "core/protocol/transactions/describe_producers.h"
#include "core/replica/delayed_operations.h"

#include <functional>

namespace brokerscope::core {

class MarkerHandler {
public:
    MarkerHandler(Env& env, const BrokerOptions& options, ReplicaManager& replicas,
                  GroupCoordinator& groups, const MetadataImage& image, Responder& responder);

    void write_markers(const Request& request);
    void describe_producers(const Request& request);
    /// The partition's high watermark has moved, or this broker does not lead it any more.
    void check(Partition& partition);

private:
    using OnWritten = std::function<void(ErrorCode)>;
    struct Parked {
        Offset required;
        OnWritten done;
    };

    void write(const TopicPartition& name, const TxnMarker& marker,
               std::int16_t transaction_version, const OnWritten& done);
    DescribeProducersResponse::Partition describe(const TopicPartition& name);
    void on_deadline();

    Env& env_;
    const BrokerOptions& options_;
    ReplicaManager& replicas_;
    GroupCoordinator& groups_;
    const MetadataImage& image_;
    Responder& responder_;
    DelayedOperations<Parked> parked_;
    Timer deadline_;
};

}  // namespace brokerscope::core
