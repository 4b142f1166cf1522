// The requests of the quorum, which every voter serves: elections, fetches and DescribeQuorum.

#include "core/controller/controller_impl.h"
#include "core/protocol/controller/describe_quorum.h"
#include "core/raft/raft_wire.h"

#include <concepts>
#include <utility>

namespace brokerscope::core {

namespace {

/// LeaderState.OBSERVER_SESSION_TIMEOUT_MS
constexpr Duration observer_session_timeout = seconds(300);

bool is_metadata_partition(const DescribeQuorumRequest& request) {
    return request.topics.size() == 1 && request.topics.front().topic_name == metadata_topic &&
           request.topics.front().partitions.size() == 1 &&
           request.topics.front().partitions.front().partition_index == 0;
}

DescribeQuorumResponse failed_description(const DescribeQuorumRequest& request, ErrorCode error) {
    DescribeQuorumResponse response;
    response.error_message = "";
    for (const auto& topic : request.topics) {
        auto& failed = response.topics.emplace_back();
        failed.topic_name = topic.topic_name;
        for (const auto& partition : topic.partitions)
            failed.partitions.push_back(
                {.partition_index = partition.partition_index,
                 .error_code = error,
                 .error_message = error == ErrorCode::none ? "" : std::string(to_string(error))});
    }
    return response;
}

}  // namespace

void Controller::Impl::dispatch_to_quorum(const Request& request) {
    switch (request.header.api_key) {
        case ApiKey::fetch: return serve_in_quorum<FetchRequest>(request);
        case ApiKey::vote: return serve_in_quorum<VoteRequest>(request);
        case ApiKey::begin_quorum_epoch: return serve_in_quorum<BeginQuorumEpochRequest>(request);
        case ApiKey::end_quorum_epoch: return serve_in_quorum<EndQuorumEpochRequest>(request);
        case ApiKey::fetch_snapshot: return serve_in_quorum<FetchSnapshotRequest>(request);
        case ApiKey::describe_quorum: return describe_quorum(request);
        default: return close(request.connection);
    }
}

template <class Message>
void Controller::Impl::serve_in_quorum(const Request& request) {
    const auto body =
        decode_request_body<Message>(request.frame, request.body_at, request.header.api_version);
    if (!body) return close(request.connection);
    const auto asked = from_wire(*body);
    ResponseOf<Message> response;
    if (!asked) response.error_code = ErrorCode::invalid_request;
    if (body->cluster_id && *body->cluster_id != options_.cluster_id)
        response.error_code = ErrorCode::inconsistent_cluster_id;
    if (!asked || response.error_code != ErrorCode::none) return answer_now(request, response);
    if constexpr (std::same_as<Message, FetchRequest>) {
        fetch(request, *asked, milliseconds(body->max_wait_ms));
    } else {
        const auto before = std::pair{raft_->state(), raft_->epoch()};
        to_wire(raft_->on_request(env_.clock().now(), *asked), response);
        if (raft_->has_failed()) return give_up();
        const bool is_reminder = Message::api == ApiKey::begin_quorum_epoch &&
                                 before == std::pair{raft_->state(), raft_->epoch()};
        answer_now(request, response, is_reminder);
        follow_quorum();
    }
}

void Controller::Impl::fetch(const Request& request, const RaftFetch& asked, Duration max_wait) {
    const Instant now = env_.clock().now();
    const Offset committed_before = raft_->high_watermark();
    raft_->on_fetch(now, asked);
    if (raft_->high_watermark() != committed_before) follow_quorum();
    if (!running_) return;
    ParkedFetch fetch{request.connection, request.header, asked.log_end.end,
                      asked.bytes_max,    now + max_wait, asked};
    if (max_wait <= Duration{} || raft_->has_news_for(asked)) return answer_fetch(fetch);
    connections_.at(request.connection).parked = true;
    fetches_.park(std::move(fetch));
    fetch_deadline_.arm_at(fetches_.next_deadline());
}

void Controller::Impl::answer_fetch(const ParkedFetch& fetch) {
    const RaftResponse response = raft_->respond_to(fetch.request);
    if (raft_->has_failed()) return give_up();
    bool quiet = response.error == ErrorCode::none && !response.diverging && !response.snapshot &&
                 fetch.offset >= news_end_;
    if (!raft_->is_only_voter()) {
        const bool commits_news =
            fetch.request.high_watermark < news_end_ && response.high_watermark >= news_end_;
        // While there is no leader, replicas ask for one many times a second.
        quiet = (quiet && active_ && !commits_news) ||
                (response.error != ErrorCode::none && response.epoch <= fetch.request.epoch);
    }
    to_wire(response, fetch_response_);
    send(fetch.connection, fetch.header,
         encode_response({fetch.header.correlation_id}, fetch_response_, fetch.header.api_version),
         quiet);
}

void Controller::Impl::unpark(const std::vector<ParkedFetch>& fetches) {
    for (const ParkedFetch& fetch : fetches) {
        answer_fetch(fetch);
        resume(fetch.connection);
    }
}

void Controller::Impl::complete_fetches() { unpark(fetches_.take_with_news(*raft_)); }

void Controller::Impl::on_fetch_deadline() {
    unpark(fetches_.take_due(env_.clock().now()));
    serve_resumed();
    if (const Instant next = fetches_.next_deadline(); next != Instant::never())
        fetch_deadline_.arm_at(next);
}

void Controller::Impl::describe_quorum(const Request& request) {
    const auto body = decode_request_body<DescribeQuorumRequest>(request.frame, request.body_at,
                                                                 request.header.api_version);
    if (!body) return close(request.connection);
    if (!is_metadata_partition(*body))
        return answer_now(request,
                          failed_description(*body, ErrorCode::unknown_topic_or_partition));
    if (!raft_->is_leader())
        return answer_now(request, failed_description(*body, ErrorCode::not_leader_or_follower));
    const Instant now = env_.clock().now();
    const std::int64_t wall = env_.clock().wall().value;
    const auto timestamp = [&](std::optional<Instant> at) {
        return at ? wall - ((now - *at).ns / milliseconds(1).ns) : -1;
    };
    DescribeQuorumResponse response = failed_description(*body, ErrorCode::none);
    auto& quorum = response.topics.front().partitions.front();
    quorum.leader_id = options_.node_id.value;
    quorum.leader_epoch = raft_->epoch().value;
    quorum.high_watermark = raft_->has_committed_own_epoch() ? raft_->high_watermark().value : -1;
    quorum.current_voters.push_back(
        {quorum.leader_id, {}, log_->log_end_offset().value, wall, wall});
    for (const auto& [id, replica] : raft_->replicas()) {
        const DescribeQuorumResponse::ReplicaState state{id.value,
                                                         {},
                                                         replica.log_end.value,
                                                         timestamp(replica.last_fetch),
                                                         timestamp(replica.last_caught_up)};
        if (find_voter(options_.voters, id) != nullptr)
            quorum.current_voters.push_back(state);
        else if (replica.last_fetch && now - *replica.last_fetch < observer_session_timeout)
            quorum.observers.push_back(state);
    }
    for (const auto& [id, at] : options_.voters)
        response.nodes.push_back(
            {id.value, {{"CONTROLLER", at.host, static_cast<std::uint16_t>(at.port)}}});
    answer_now(request, response);
}

}  // namespace brokerscope::core
