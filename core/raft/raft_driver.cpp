#include "core/raft/raft_driver.h"

#include "core/client/network_client.h"
#include "core/raft/metadata_log.h"
#include "core/raft/raft_wire.h"

#include <utility>

namespace brokerscope::core {

namespace {

bool holds_more_than_no_ops(BytesView bytes) {
    BatchIterator batches{bytes};
    while (const auto batch = batches.next()) {
        const auto records = metadata_records_in(*batch);
        if (!records || records->empty() || changes_metadata(*records)) return true;
    }
    return false;
}

}  // namespace

RaftDriver::RaftDriver(Env& env, Raft& raft, RaftDriverConfig config,
                       std::function<void()> on_input)
    : env_(env),
      raft_(raft),
      config_(std::move(config)),
      on_input_(std::move(on_input)),
      // KafkaRaftManager.buildNetworkClient
      client_(std::make_unique<NetworkClient>(
          env, NetworkClientConfig{.client_id = env.name(),
                                   .request_timeout = config_.request_timeout,
                                   .reconnect_backoff_max = milliseconds(500),
                                   .purpose = "quorum"})),
      timer_(env.clock(), [this] { on_input_(); }) {}

RaftDriver::~RaftDriver() = default;

void RaftDriver::poll() {
    for (const RaftCall& call : raft_.poll(env_.clock().now())) {
        const auto send = [&](const auto& request) {
            auto wire = to_wire(request, RaftAddress{config_.cluster_id, call.to});
            using Request = decltype(wire);
            client_->send<Request>(find_voter(config_.voters, call.to)->endpoint, std::move(wire),
                                   [this, call](const Answer<ResponseOf<Request>>& answer) {
                                       on_response(call,
                                                   answer ? from_wire(*answer) : std::nullopt);
                                   },
                                   {.quiet = is_routine(call)});
        };
        std::visit(send, call.request);
    }
    // Most timeouts only move later. Waking up too early is cheaper than setting the timer each
    // time.
    if (raft_.next_poll() < timer_.due()) timer_.arm_at(raft_.next_poll());
}

bool RaftDriver::is_routine(const RaftCall& call) const {
    if (std::holds_alternative<RaftBeginEpoch>(call.request))
        return raft_.replicas().at(call.to).last_fetch.has_value();
    return std::holds_alternative<RaftFetch>(call.request) && !has_news_to_acknowledge_;
}

void RaftDriver::on_response(const RaftCall& call, const std::optional<RaftResponse>& response) {
    if (std::holds_alternative<RaftFetch>(call.request))
        has_news_to_acknowledge_ = response && holds_more_than_no_ops(response->bytes.view());
    raft_.on_response(env_.clock().now(), call, response);
    on_input_();
}

bool RaftDriver::handles(ConnectionId connection) const { return client_->handles(connection); }
void RaftDriver::on_connected(ConnectionId connection) { client_->on_connected(connection); }
void RaftDriver::on_frame(ConnectionId connection, const Frame& frame) {
    client_->on_frame(connection, frame);
}
void RaftDriver::on_closed(ConnectionId connection, CloseReason reason) {
    client_->on_closed(connection, reason);
}

}  // namespace brokerscope::core
