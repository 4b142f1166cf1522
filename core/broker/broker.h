#pragma once
// A broker: the parts wired together, and the order in which they come to life.
//
//   on_start ─▶ open logs, recovering step by step ─▶ register ─▶ follow the metadata log
//            ─▶ lead or follow what the metadata says ─▶ unfenced: serve
//   on_shutdown ─▶ the controller moves our leaderships ─▶ checkpoint, close logs, marker ─▶ exit
//
// Requests of one connection are served one at a time, in order (Kafka mutes a channel until its
// answer is queued): a parked Fetch or Produce keeps those behind it waiting.

#include "core/base/fixes.h"
#include "core/base/types.h"
#include "core/broker/listeners.h"
#include "core/config/broker_config.h"
#include "core/env/env.h"
#include "core/metadata/voters.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

/// What a broker is told at its start.
struct BrokerOptions {
    BrokerId id = no_broker;
    std::string cluster_id;
    std::string host;  ///< where clients and other brokers reach it
    std::int32_t port = 9092;
    std::optional<OutsideListener> outside;
    std::optional<std::string> rack;
    BrokerId controller{3001};
    Endpoint controller_endpoint;
    Fixes fixes;
    /// server.properties. Of what is a topic's, the topic's own configuration and the cluster's
    /// dynamic one come first.
    BrokerConfig config;
    Duration request_timeout = seconds(30);  ///< of requests to the controller
    std::int32_t connections_max = 10'000;   ///< max.connections: more are closed at once
    /// How often each log directory was formatted again, in the order of log.dirs; none: never.
    /// Each time gives it a new directory.id, as kafka-storage does.
    std::vector<std::int32_t> reformatted = {};
    /// The cluster's feature level; 2 is part 2 of KIP-890.
    std::int16_t transaction_version = 2;
    /// All controllers. Empty: `controller` is the only one.
    std::vector<Voter> voters = {};
    /// Serves and advertises the APIs of share groups.
    bool has_share_groups = false;
    /// Further listeners like `outside`, named as in `more_outside_listeners`.
    std::vector<OutsideListener> more_outside = {};
    /// Gets a sentence for each request that the ACLs deny, like Kafka's authorizer log.
    std::function<void(const std::string&)> authorizer_log = {};
};

class MetadataImage;

class Broker final : public Handler {
public:
    /// `env` outlives the broker.
    Broker(Env& env, BrokerOptions options);
    ~Broker() override;

    void on_start() override;
    void on_connected(ConnectionId connection) override;
    void on_accepted(ConnectionId connection, std::int32_t port) override;
    void on_frame(ConnectionId connection, Frame frame) override;
    void on_closed(ConnectionId connection, CloseReason reason) override;
    void on_shutdown() override;

    /// Reports a state.digest for each replica now. Call it inside an input of this node.
    void emit_digests();
    /// These two let a timeout elapse now, and return false if this broker coordinates no such
    /// member or open transaction. `member` is a member ID or a client.id; empty means all. Call
    /// them inside an input of this node.
    bool expire_members(const std::string& group, const std::string& member);
    bool expire_transaction(const std::string& transactional_id);
    /// Does it accept connections?
    bool is_serving() const;
    /// The cluster metadata, as far as this broker has fetched it.
    const MetadataImage& image() const;

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace brokerscope::core
