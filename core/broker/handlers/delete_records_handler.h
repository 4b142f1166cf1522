#pragma once
// DeleteRecords: logs begin later at once, and the answer comes when those of all living replicas
// do, or the request's time is over (REQUEST_TIMED_OUT; DelayedDeleteRecords.scala). Followers hear
// of it with their next fetch, and tell with the one after.

#include "core/broker/replicas/replica_manager.h"
#include "core/broker/request.h"
#include "core/protocol/partitions/delete_records.h"
#include "core/replica/delayed_operations.h"

#include <vector>

namespace brokerscope::core {

class DeleteRecordsHandler {
public:
    DeleteRecordsHandler(Env& env, ReplicaManager& replicas, const MetadataImage& image,
                         Responder& responder);

    void handle(const Request& request);
    /// A replica's log begins later, or we do not lead the partition any more.
    void check(Partition& partition);

private:
    using Waiting = AwaitedPartition;
    struct Parked {
        RequestId request;
        DeleteRecordsResponse response;
        std::vector<Waiting> waiting;
    };
    using Result = DeleteRecordsResponse::DeleteRecordsPartitionResult;

    /// Returns what there is to wait for, if anything.
    std::optional<Waiting> remove(const std::string& topic, Offset before, Result& result);
    Result& result_of(Parked& parked, const Waiting& waiting) const;
    bool is_complete(Parked& parked);
    void on_deadline();

    ReplicaManager& replicas_;
    const MetadataImage& image_;
    Responder& responder_;
    Env& env_;
    DelayedOperations<Parked> parked_;
    Timer deadline_;
};

}  // namespace brokerscope::core
