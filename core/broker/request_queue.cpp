#include "core/broker/request_queue.h"

#include "core/base/assert.h"
#include "core/base/mutant.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// A client that pipelines more than this does not read its answers.
constexpr std::size_t waiting_max = 10'000;

}  // namespace

RequestQueue::RequestQueue(Env& env, Limits limits, QuotaManager& quotas, Handle handle)
    : env_(env),
      limits_(limits),
      quotas_(quotas),
      handle_(std::move(handle)),
      go_on_(env.clock(), [this] { go_on(); }),
      unmute_(env.clock(), [this] { unmute(); }) {}

void RequestQueue::on_accepted(ConnectionId connection, std::string_view listener) {
    if (std::cmp_greater_equal(connections_.size(), limits_.connections)) {
        env_.network().close(connection);
        return;
    }
    connections_.try_emplace(connection).first->second.listener = listener;
}

void RequestQueue::on_frame(ConnectionId id, Frame frame) {
    const auto found = connections_.find(id);
    if (found == connections_.end()) return;
    Connection& connection = found->second;
    if (!connection.busy && connection.waiting.empty()) {
        begin(id, connection, {std::move(frame), {}});
        return;
    }
    if (connection.waiting.size() >= waiting_max) {
        drop(id);
        return;
    }
    const bool counts = quotas_.is_enabled(QuotaKind::request);
    connection.waiting.push_back({std::move(frame), counts ? env_.clock().spent() : Duration{}});
}

void RequestQueue::on_closed(ConnectionId id) {
    const auto found = connections_.find(id);
    if (found == connections_.end()) return;
    muted_.erase({found->second.muted_until, id});
    connections_.erase(found);
    released_.erase(id);
}

void RequestQueue::on_peer_closed(ConnectionId id) {
    const auto found = connections_.find(id);
    if (found == connections_.end()) return;
    Connection& connection = found->second;
    // The state of a Fetch ends with its connection, and nobody would get its records.
    const auto is_fetch = [](const Arrived& arrived) {
        const auto header = peek_request_header(arrived.frame.bytes.view());
        return header && header->api_key == ApiKey::fetch;
    };
    connection.waiting.erase(std::ranges::find_if(connection.waiting, is_fetch),
                             connection.waiting.end());
    if (connection.waiting.empty() || connection.api == ApiKey::fetch) return on_closed(id);
    connection.is_peer_closed = true;
}

void RequestQueue::close_all() {
    while (!connections_.empty()) drop(connections_.begin()->first);
}

const PeerIdentity& RequestQueue::peer(const RequestId& request) const {
    return connections_.at(request.connection).peer;
}

void RequestQueue::set_peer(const RequestId& request, PeerIdentity peer) {
    connections_.at(request.connection).peer = std::move(peer);
}

void RequestQueue::amend_response(const RequestId& request, std::function<Bytes(Bytes)> amendment) {
    Connection& connection = connections_.at(request.connection);
    ASSERT(connection.busy && !connection.amendment);
    connection.amendment = std::move(amendment);
}

trace::Name RequestQueue::name_of(Connection& connection, const RequestHeader& header) {
    const std::string_view client = header.client_id ? std::string_view(*header.client_id) : "";
    if (connection.client_id != client) {
        connection.client_id = client;
        connection.client = env_.tracer().intern(client);
    }
    return connection.client;
}

void RequestQueue::begin(ConnectionId id, Connection& connection, Arrived arrived) {
    ASSERT(!connection.busy);
    Frame& frame = arrived.frame;
    const bool too_large = std::cmp_greater(frame.bytes.size(), limits_.request_bytes);
    auto header = decode_request_header(frame.bytes, limits_.release);
    // Unknown requests and versions have no answer that their sender could read: Kafka closes. So
    // it does before it has read what is too large (NetworkReceive.readFrom).
    if (too_large || !header) {
        tell_rejected(peek_request_header(frame.bytes.view()).value_or(RequestHeader{}), {},
                      too_large ? "it is larger than socket.request.max.bytes"
                                : to_string(header.error().reason));
        drop(id);
        return;
    }
    connection.busy = true;
    connection.api = header->header.api_key;
    connection.request_size = frame.bytes.size();
    connection.spent = arrived.spent;
    Request request{.id = {.connection = id,
                           .api = header->header.api_key,
                           .version = header->header.api_version,
                           .correlation_id = header->header.correlation_id,
                           .client = name_of(connection, header->header),
                           .quiet = frame.info.quiet,
                           .listener = connection.listener},
                    .client_id = connection.client_id,
                    .frame = std::move(frame.bytes),
                    .body_at = header->body_at};
    handled_ = id;
    handle_(std::move(request));
    handled_.reset();
    if (!quotas_.is_enabled(QuotaKind::request)) return;
    if (const auto parked = connections_.find(id); parked != connections_.end())
        parked->second.spent += env_.clock().spent();
}

RequestQueue::Excess RequestQueue::count(const Connection& connection, QuotaKind quota,
                                         std::int64_t amount) {
    const Instant now = env_.clock().now();
    quotas_.record(quota, connection.client_id, amount, now, connection.user());
    return {quotas_.excess(quota, connection.client_id, now, connection.user()), quota};
}

/// KafkaApis.handleProduceRequest, handleFetchRequest; RequestHandlerHelper for the others.
std::int32_t RequestQueue::throttle(const RequestId& request, std::size_t answer_size) {
    const auto found = connections_.find(request.connection);
    if (found == connections_.end() || request.is_exempt || !quotas_.is_any_enabled()) return 0;
    Connection& connection = found->second;
    Duration spent = connection.spent;
    if (handled_ == request.connection) spent += env_.clock().spent();
    Excess longest = count(connection, QuotaKind::request, spent.ns);
    if (request.api == ApiKey::produce) {
        const auto size = static_cast<std::int64_t>(connection.request_size);
        const Excess bytes = count(connection, QuotaKind::produce, size);
        if (bytes.time > longest.time) longest = bytes;
    } else if (request.api == ApiKey::fetch || request.api == ApiKey::share_fetch) {
        const auto size = static_cast<std::int64_t>(answer_size);
        const Excess bytes = count(connection, QuotaKind::fetch, size);
        if (bytes.time > longest.time) longest = bytes;
        // Then it is answered without records, and has not had them.
        if (longest.time > Duration{}) count(connection, QuotaKind::fetch, -size);
    }
    return mute(request, connection, longest);
}

std::int32_t RequestQueue::mute(const RequestId& request, Connection& connection,
                                const Excess& excess) {
    if (excess.time <= Duration{}) return 0;
    const auto throttle_time_ms = static_cast<std::int32_t>(
        std::min<std::int64_t>(excess.time.ns / milliseconds(1).ns, INT32_MAX));
    connection.muted_until = env_.clock().now() + milliseconds(throttle_time_ms);
    env_.tracer().emit(trace::ClientThrottled{.client = request.client,
                                              .api = request.api,
                                              .correlation_id = request.correlation_id,
                                              .quota = excess.quota,
                                              .throttle_time_ms = throttle_time_ms});
    return throttle_time_ms;
}

std::int64_t RequestQueue::fetch_bytes_max(const RequestId& request) const {
    const auto found = connections_.find(request.connection);
    if (found == connections_.end() || request.is_exempt) return INT64_MAX;
    return quotas_.most_at_once(QuotaKind::fetch, found->second.client_id, found->second.user());
}

void RequestQueue::answer_bytes(const RequestId& to, Bytes frame, bool quiet) {
    const auto found = connections_.find(to.connection);
    if (found == connections_.end()) return;
    if (found->second.is_peer_closed && std::exchange(found->second.is_reset, true))
        return on_closed(to.connection);
    if (auto& amendment = found->second.amendment)
        frame = std::exchange(amendment, {})(std::move(frame));
    if (to.api == ApiKey::produce && mutated_once(Mutant::answer_lost)) {
        release(to.connection);
        return;
    }
    const bool counts = quotas_.is_enabled(QuotaKind::request) && !to.is_exempt;
    const Duration before = counts ? env_.clock().spent() : Duration{};
    env_.network().send(to.connection, {.info = {.kind = FrameKind::response,
                                                 .api = to.api,
                                                 .version = to.version,
                                                 .correlation_id = to.correlation_id,
                                                 .quiet = quiet},
                                        .bytes = SharedBytes(std::move(frame))});
    // What a network thread does for the answer counts from the next request on.
    if (counts)
        quotas_.record(QuotaKind::request, found->second.client_id,
                       (env_.clock().spent() - before).ns, env_.clock().now(),
                       found->second.user());
    release(to.connection);
}

void RequestQueue::finish(const RequestId& request) {
    const auto found = connections_.find(request.connection);
    if (found == connections_.end()) return;
    if (found->second.amendment) return drop(request.connection);
    // Nobody is told, and nothing is read all the same.
    if (request.api == ApiKey::produce) {
        const auto size = static_cast<std::int64_t>(found->second.request_size);
        mute(request, found->second, count(found->second, QuotaKind::produce, size));
    }
    release(request.connection);
}

void RequestQueue::close(const RequestId& request) {
    if (connections_.contains(request.connection)) drop(request.connection);
}

void RequestQueue::reject(const RequestId& request, const DecodeError& why) {
    if (!connections_.contains(request.connection)) return;
    tell_rejected({request.api, request.version, request.correlation_id, {}}, request.client,
                  to_string(why.reason));
    drop(request.connection);
}

void RequestQueue::tell_rejected(const RequestHeader& header, trace::Name client,
                                 std::string_view why) {
    env_.tracer().emit(trace::RequestRejected{.client = client,
                                              .api = header.api_key,
                                              .version = header.api_version,
                                              .correlation_id = header.correlation_id,
                                              .reason = env_.tracer().intern(why)});
}

void RequestQueue::release(ConnectionId id) {
    Connection& connection = connections_.at(id);
    ASSERT(connection.busy, "a request is answered once");
    if (connection.muted_until > env_.clock().now()) {
        muted_.emplace(connection.muted_until, id);
        if (connection.muted_until < unmute_.due()) unmute_.arm_at(connection.muted_until);
        return;
    }
    connection.busy = false;
    if (connection.waiting.empty() && connection.is_peer_closed) return on_closed(id);
    if (connection.waiting.empty()) return;
    // The next request is an input of its own: it costs its own time.
    released_.insert(id);
    if (!go_on_.armed()) go_on_.arm(Duration{});
}

void RequestQueue::unmute() {
    while (!muted_.empty() && muted_.begin()->first <= env_.clock().now())
        release(muted_.extract(muted_.begin()).value().second);
    if (!muted_.empty()) unmute_.arm_at(muted_.begin()->first);
}

void RequestQueue::go_on() {
    if (released_.empty()) return;
    const ConnectionId id = *released_.begin();
    released_.erase(released_.begin());
    if (!released_.empty()) go_on_.arm(Duration{});
    Connection& connection = connections_.at(id);
    ASSERT(!connection.busy && !connection.waiting.empty());
    Arrived next = std::move(connection.waiting.front());
    connection.waiting.pop_front();
    begin(id, connection, std::move(next));
}

void RequestQueue::drop(ConnectionId id) {
    on_closed(id);
    env_.network().close(id);
}

}  // namespace brokerscope::core
