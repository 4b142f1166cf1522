#pragma once
// Lets a group go on elsewhere in a topic, as `kafka-consumer-groups --reset-offsets` does it:
// looks up what each partition holds, and commits for the group without being one of its members. A
// coordinator takes that only while the group has none (UNKNOWN_MEMBER_ID otherwise).
//
//   metadata ──▶ ListOffsets, partition by partition ──▶ FindCoordinator ──▶ OffsetCommit

#include "core/client/cluster_metadata.h"
#include "core/client/coordinator_client.h"
#include "core/client/network_client.h"
#include "core/env/env.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/partitions/list_offsets.h"
#include "sim/scenario/fault_spec.h"
#include "sim/world/app/broker_errand.h"

#include <functional>
#include <vector>

namespace brokerscope::sim {

class OffsetReset final : public BrokerErrand {
public:
    /// `done` is called once, from an input of this; it must not destroy it.
    OffsetReset(core::Env& env, std::vector<core::Endpoint> bootstrap, scenario::ResetOffsets order,
                std::function<void(core::ErrorCode)> done);

    void start() override;
    bool handles(core::ConnectionId connection) const override;
    void on_connected(core::ConnectionId connection) override;
    void on_frame(core::ConnectionId connection, const core::Frame& frame) override;
    void on_closed(core::ConnectionId connection, core::CloseReason reason) override;
    /// Before `start`.
    void set_share_group(bool is_share) { is_share_group_ = is_share; }

private:
    /// What is asked of each partition, as timestamps of ListOffsets.
    std::vector<std::int64_t> questions() const;
    core::Offset target(std::size_t partition) const;
    void go_on();
    void look_up(std::int32_t partition, std::int64_t timestamp);
    void on_offset(const core::Answer<core::ListOffsetsResponse>& answer);
    void commit();
    void alter_start_offsets();
    void on_committed(const core::Answer<core::OffsetCommitResponse>& answer);
    void try_again();
    void finish(core::ErrorCode error);

    core::Env& env_;
    scenario::ResetOffsets order_;
    std::function<void(core::ErrorCode)> done_;  ///< empty once it was called
    core::NetworkClient network_;
    core::ClusterMetadata metadata_;
    core::CoordinatorClient coordinator_;
    std::vector<std::int64_t> questions_;
    std::vector<core::Offset> answers_;  ///< to all questions of partition 0, then of 1 …
    bool is_share_group_ = false;
    bool waiting_ = false;  ///< for an answer
    core::Instant give_up_at_;
    core::Timer again_;
};

}  // namespace brokerscope::sim
