#pragma once
// A controller: one voter of the quorum that stores the metadata log.
//
// The leader of the quorum is the active controller. It turns each request (BrokerRegistration,
// AlterPartition, CreateTopics and so on) into records, and responds once a majority has stored
// them. The other voters replicate the log and respond with NOT_CONTROLLER. A single controller is
// its own majority, so it decides, commits and responds in one input.

#include "core/base/error_code.h"
#include "core/base/fixes.h"
#include "core/base/types.h"
#include "core/config/broker_config.h"
#include "core/env/env.h"
#include "core/metadata/metadata_image.h"
#include "core/metadata/voters.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope::core {

/// What a controller is told at its start.
struct ControllerOptions {
    BrokerId node_id{3001};
    std::int32_t port = 9093;
    std::string cluster_id;
    Fixes fixes;
    BrokerConfig config;  ///< server.properties
    /// All controllers, including this one. Empty: this is the only one.
    std::vector<Voter> voters = {};
    /// The brokers' file system ignores case, so `Orders` and `orders` would share their files.
    bool ignores_file_name_case = false;
};

class Controller final : public Handler {
public:
    /// `env` outlives the controller.
    Controller(Env& env, ControllerOptions options);
    /// For an `env` that wraps that of the node, and lives as long as the controller.
    Controller(std::unique_ptr<Env> env, ControllerOptions options);
    ~Controller() override;

    void on_start() override;
    void on_connected(ConnectionId connection) override;
    void on_accepted(ConnectionId connection, std::int32_t port) override;
    void on_frame(ConnectionId connection, Frame frame) override;
    void on_closed(ConnectionId connection, CloseReason reason) override;
    void on_shutdown() override;

    /// The committed metadata, as far as this controller knows it.
    const MetadataImage& image() const;
    /// The offset up to which `image` reflects the log.
    Offset applied_offset() const;

    /// Makes `leader` the leader of `partition`, which no request of Kafka can ask for. A replica
    /// out of the ISR only if `unclean`. Call it inside an input of this node. Errors:
    /// UNKNOWN_TOPIC_OR_PARTITION; ELECTION_NOT_NEEDED if it leads already;
    /// ELIGIBLE_LEADERS_NOT_AVAILABLE if it is no replica, not active, or not in sync;
    /// NOT_CONTROLLER. Success means that the decision is appended, not that it is committed.
    ErrorCode elect(const TopicPartition& partition, BrokerId leader, bool unclean);

private:
    class Impl;
    std::unique_ptr<Env> own_env_;
    std::unique_ptr<Impl> impl_;
};

}  // namespace brokerscope::core
