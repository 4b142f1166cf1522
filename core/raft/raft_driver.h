#pragma once
// Connects a `Raft` to its node's clock and network: it sends the voter's requests to the other
// voters, and wakes it for its timeouts (KafkaRaftClientDriver.java, KafkaNetworkChannel.java).

#include "core/env/env.h"
#include "core/metadata/voters.h"
#include "core/raft/raft.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace brokerscope::core {

class NetworkClient;

struct RaftDriverConfig {
    std::vector<Voter> voters;
    std::string cluster_id;
    Duration request_timeout = milliseconds(2000);  ///< controller.quorum.request.timeout.ms
};

class RaftDriver {
public:
    /// `on_input` is called after a response or a timeout, and must call `poll`.
    RaftDriver(Env& env, Raft& raft, RaftDriverConfig config, std::function<void()> on_input);
    ~RaftDriver();
    RaftDriver(const RaftDriver&) = delete;
    RaftDriver& operator=(const RaftDriver&) = delete;

    /// Call it after anything was done to the `Raft`.
    void poll();

    /// Whether this is one of its connections to other voters.
    bool handles(ConnectionId connection) const;
    void on_connected(ConnectionId connection);
    void on_frame(ConnectionId connection, const Frame& frame);
    void on_closed(ConnectionId connection, CloseReason reason);

private:
    bool is_routine(const RaftCall& call) const;
    void on_response(const RaftCall& call, const std::optional<RaftResponse>& response);

    Env& env_;
    Raft& raft_;
    RaftDriverConfig config_;
    std::function<void()> on_input_;
    std::unique_ptr<NetworkClient> client_;
    bool has_news_to_acknowledge_ = false;
    Timer timer_;
};

}  // namespace brokerscope::core
