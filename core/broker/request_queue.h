#pragma once
// The connections of clients and other brokers: one request of each in process at a time.
//
// Kafka's SocketServer mutes a connection when it has read a request and unmutes it when the answer
// is queued; what comes meanwhile waits, here in a queue. So answers leave in the order of the
// requests, and a parked request holds up those behind it and nobody else. Who has had more than
// its quota is answered all the same, and stays muted for a while (KIP-219).

#include "core/broker/quota_manager.h"
#include "core/broker/request.h"
#include "core/env/env.h"
#include "core/protocol/security/peer_identity.h"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace brokerscope::core {

class RequestQueue final : public Responder {
public:
    using Handle = std::function<void(Request)>;

    struct Limits {
        std::int32_t connections;           ///< max.connections
        std::int32_t request_bytes;         ///< socket.request.max.bytes
        Release release = default_release;  ///< it has no later versions of requests
    };

    /// `handle` begins a request. Who goes beyond a limit is cut off. `quotas` outlives this.
    RequestQueue(Env& env, Limits limits, QuotaManager& quotas, Handle handle);

    void on_accepted(ConnectionId connection, std::string_view listener);
    void on_frame(ConnectionId connection, Frame frame);
    void on_closed(ConnectionId connection);
    /// The peer closed in good order. A muted connection is not read, so Kafka notices this only
    /// when a write fails. The first response is still written and brings back a reset, so the
    /// request after it is handled too (Selector.pollSelectionKeys).
    void on_peer_closed(ConnectionId connection);
    /// Closes all connections.
    void close_all();

    // Pre for these three: `request` is in process.
    const PeerIdentity& peer(const RequestId& request) const;
    /// For the rest of the connection.
    void set_peer(const RequestId& request, PeerIdentity peer);
    /// The response passes through `amendment`. If there is no response (acks=0), the connection is
    /// closed, so that the client notices the error.
    void amend_response(const RequestId& request, std::function<Bytes(Bytes)> amendment);

    void answer_bytes(const RequestId& to, Bytes frame, bool quiet) override;
    void finish(const RequestId& request) override;
    void close(const RequestId& request) override;
    void reject(const RequestId& request, const DecodeError& why) override;
    std::int32_t throttle(const RequestId& request, std::size_t answer_size) override;
    std::int64_t fetch_bytes_max(const RequestId& request) const override;

private:
    struct Arrived {
        Frame frame;
        Duration spent;  ///< on reading it
    };
    struct Connection {
        std::deque<Arrived> waiting;
        bool busy = false;
        ApiKey api = ApiKey::none;  ///< of the last request that was begun
        bool is_peer_closed = false;
        bool is_reset = false;  ///< a response was written after the peer had closed
        std::string client_id;  ///< of the last request: its name need not be looked up again
        trace::Name client;
        std::string_view listener;
        std::size_t request_size = 0;
        Duration spent;  ///< on its request, in inputs that are over
        Instant muted_until{INT64_MIN};
        PeerIdentity peer;
        std::function<Bytes(Bytes)> amendment;

        /// Quotas name a principal without its type.
        std::string_view user() const {
            return std::string_view(peer.principal).substr(peer.principal.find(':') + 1);
        }
    };

    void begin(ConnectionId id, Connection& connection, Arrived request);
    /// More than a quota allows, and how long that takes to be over.
    struct Excess {
        Duration time;
        QuotaKind quota = QuotaKind::request;
    };
    Excess count(const Connection& connection, QuotaKind quota, std::int64_t amount);
    std::int32_t mute(const RequestId& request, Connection& connection, const Excess& excess);
    void release(ConnectionId id);
    void go_on();
    void unmute();
    void drop(ConnectionId id);
    void tell_rejected(const RequestHeader& header, trace::Name client, std::string_view why);
    trace::Name name_of(Connection& connection, const RequestHeader& header);

    Env& env_;
    Limits limits_;
    QuotaManager& quotas_;
    Handle handle_;
    std::optional<ConnectionId> handled_;  ///< whose request this input is about
    std::map<ConnectionId, Connection> connections_;
    std::set<ConnectionId> released_;  ///< free again, with frames waiting
    Timer go_on_;
    std::set<std::pair<Instant, ConnectionId>> muted_;  ///< answered; by when they are heard again
    Timer unmute_;
};

}  // namespace brokerscope::core
