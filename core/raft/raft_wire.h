#pragma once
// Translates between the values of raft_messages.h and Kafka's requests and responses.

#include "core/protocol/controller/begin_quorum_epoch.h"
#include "core/protocol/controller/end_quorum_epoch.h"
#include "core/protocol/controller/fetch_snapshot.h"
#include "core/protocol/controller/vote.h"
#include "core/protocol/partitions/fetch.h"
#include "core/raft/raft_messages.h"

#include <optional>
#include <string>

namespace brokerscope::core {

struct RaftAddress {
    std::string cluster_id;
    BrokerId to = no_broker;
};

VoteRequest to_wire(const RaftVote& vote, const RaftAddress& address);
BeginQuorumEpochRequest to_wire(const RaftBeginEpoch& begin, const RaftAddress& address);
EndQuorumEpochRequest to_wire(const RaftEndEpoch& end, const RaftAddress& address);
FetchRequest to_wire(const RaftFetch& fetch, const RaftAddress& address);
FetchSnapshotRequest to_wire(const RaftFetchSnapshot& fetch, const RaftAddress& address);

// Nothing if the request is not about exactly the metadata partition.
std::optional<RaftVote> from_wire(const VoteRequest& request);
std::optional<RaftBeginEpoch> from_wire(const BeginQuorumEpochRequest& request);
std::optional<RaftEndEpoch> from_wire(const EndQuorumEpochRequest& request);
std::optional<RaftFetch> from_wire(const FetchRequest& request);
std::optional<RaftFetchSnapshot> from_wire(const FetchSnapshotRequest& request);

void to_wire(const RaftResponse& response, VoteResponse& wire);
void to_wire(const RaftResponse& response, BeginQuorumEpochResponse& wire);
void to_wire(const RaftResponse& response, EndQuorumEpochResponse& wire);
void to_wire(const RaftResponse& response, FetchResponse& wire);
void to_wire(const RaftResponse& response, FetchSnapshotResponse& wire);

// Nothing if the response has a top-level error, or not exactly one partition.
std::optional<RaftResponse> from_wire(const VoteResponse& wire);
std::optional<RaftResponse> from_wire(const BeginQuorumEpochResponse& wire);
std::optional<RaftResponse> from_wire(const EndQuorumEpochResponse& wire);
std::optional<RaftResponse> from_wire(const FetchResponse& wire);
std::optional<RaftResponse> from_wire(const FetchSnapshotResponse& wire);

}  // namespace brokerscope::core
