#pragma once
// Lets a partition's log begin later, as `kafka-delete-records` does it: asks the partition's
// leader, who answers when all living replicas have done so.

#include "core/client/cluster_metadata.h"
#include "core/client/network_client.h"
#include "core/env/env.h"
#include "core/protocol/partitions/delete_records.h"
#include "sim/scenario/fault_spec.h"
#include "sim/world/app/broker_errand.h"

#include <functional>
#include <vector>

namespace brokerscope::sim {

class RecordDeletion final : public BrokerErrand {
public:
    /// `done` is called once, from an input of this; it must not destroy it.
    RecordDeletion(core::Env& env, std::vector<core::Endpoint> bootstrap,
                   scenario::DeleteRecords order, std::function<void(core::ErrorCode)> done);

    void start() override;
    bool handles(core::ConnectionId connection) const override {
        return network_.handles(connection);
    }
    void on_connected(core::ConnectionId connection) override { network_.on_connected(connection); }
    void on_frame(core::ConnectionId connection, const core::Frame& frame) override {
        network_.on_frame(connection, frame);
    }
    void on_closed(core::ConnectionId connection, core::CloseReason reason) override {
        network_.on_closed(connection, reason);
    }

private:
    void go_on();
    void on_answer(const core::Answer<core::DeleteRecordsResponse>& answer);
    void try_again();
    void finish(core::ErrorCode error);

    core::Env& env_;
    scenario::DeleteRecords order_;
    std::function<void(core::ErrorCode)> done_;  ///< empty once it was called
    core::NetworkClient network_;
    core::ClusterMetadata metadata_;
    bool waiting_ = false;  ///< for an answer
    core::Instant give_up_at_;
    core::Timer again_;
};

}  // namespace brokerscope::sim
