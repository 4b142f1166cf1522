#pragma once
// Reads, after the end, what can still be read: every partition from its log's start to its high
// watermark, through its leader's own fetch path, as `audit.read` and `audit.ended` events; then
// what groups have committed, through their coordinators.
//
// It is no client of the story: the run is over, nothing it does is counted.

#include "core/client/cluster_metadata.h"
#include "core/client/network_client.h"
#include "core/env/env.h"
#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/list_offsets.h"
#include "core/record/batch.h"
#include "sim/world/app/committed_reader.h"

#include <functional>
#include <string>
#include <vector>

namespace brokerscope::sim {

class Auditor final : public core::Handler {
public:
    /// The leader that a partition has got since the audit started, or `no_broker`. Its responses
    /// cannot tell the auditor: a former leader keeps serving fetches as a follower, and an
    /// election can happen while the last response is in flight.
    using NewLeader = std::function<core::BrokerId(const core::TopicPartition&)>;

    /// Reads `partitions`, and then what `groups` have committed. It reads one partition at a time
    /// for every thousand, because followers keep fetching all of them while the audit lasts.
    Auditor(core::Env& env, std::vector<core::Endpoint> bootstrap,
            std::vector<core::TopicPartition> partitions, std::vector<std::string> groups,
            NewLeader new_leader);

    void on_start() override;
    void on_connected(core::ConnectionId connection) override {
        network_of(connection).on_connected(connection);
    }
    void on_frame(core::ConnectionId connection, core::Frame frame) override {
        network_of(connection).on_frame(connection, frame);
    }
    void on_closed(core::ConnectionId connection, core::CloseReason reason) override {
        network_of(connection).on_closed(connection, reason);
    }
    void on_shutdown() override { env_.exit(); }

    bool is_done() const { return ended_ == partitions_.size() && committed_.is_done(); }
    const CommittedOffsets& committed() const { return committed_.found(); }

private:
    static constexpr int tries_max = 50;

    /// The reading of one partition.
    struct Cursor {
        std::size_t at = 0;  ///< in `partitions_`; past its end if none is left
        core::Offset position{0};
        core::Offset log_start{0};
        core::Offset high_watermark{0};
        core::BrokerId asked = core::no_broker;  ///< by the latest fetch
        int tries = 0;
        bool asking = false;
    };

    void read_on();
    void read_on(Cursor& cursor);
    void try_again(Cursor& cursor);
    void find_log_start(Cursor& cursor);
    void on_log_start(Cursor& cursor, const core::Answer<core::ListOffsetsResponse>& response);
    void on_answer(Cursor& cursor, const core::Answer<core::FetchResponse>& answer);
    void take(Cursor& cursor, const core::FetchResponse::PartitionData& data);
    void report(Cursor& cursor, core::BytesView batches);
    void report(const Cursor& cursor, const core::BatchView& batch);
    void end_partition(Cursor& cursor, core::BrokerId leader);
    core::NetworkClient& network_of(core::ConnectionId connection);

    core::Env& env_;
    core::NetworkClient network_;
    core::ClusterMetadata metadata_;
    std::vector<core::TopicPartition> partitions_;
    std::vector<Cursor> cursors_;  ///< never resized, because callbacks refer to them
    std::size_t started_ = 0;
    std::size_t ended_ = 0;
    CommittedReader committed_;
    NewLeader new_leader_;
    core::Timer again_;
};

}  // namespace brokerscope::sim
