#include "sim/serve/gateway.h"

#include "core/base/printable.h"
#include "core/protocol/security/peer_identity.h"
#include "sim/serve/broker_port.h"
#include "sim/serve/login_budget.h"
#include "sim/serve/request_frames.h"
#include "sim/serve/security/admission.h"
#include "sim/serve/tls_stream.h"

#include <fmt/format.h>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <ranges>
#include <utility>

namespace brokerscope::sim {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;
using Clock = std::chrono::steady_clock;

namespace {

/// Requests of one connection that the cluster has at a time; the rest waits in its socket.
constexpr std::size_t requests_max = 100;
/// Fetches among them: each may bring fetch.max.bytes, for a program that never reads them.
constexpr std::ptrdiff_t fetches_max = 3;
/// So often a socket is read before the others have their turn.
constexpr int reads_max = 16;
/// Answers that a program has not read: until it does, nothing more is taken from it.
constexpr std::size_t unread_max = 4 << 20;
/// Requests of all connections that the world has not taken: until it does, nobody is read.
constexpr std::size_t untaken_max = 256 << 20;
/// The memory of all connections that have not logged in.
constexpr std::size_t before_login_bytes_max = 128 << 20;
/// Two reasons that begin alike are the same one.
constexpr std::size_t reason_words = 16;

/// Kafka takes a moment for each request of a connection. If two FindCoordinator responses arrive
/// together, librdkafka 2.0 can drop and find its coordinator in a loop for minutes.
constexpr std::chrono::milliseconds lookup_pause{3};

}  // namespace

class Gateway::Impl {
public:
    explicit Impl(GatewayOptions options) : options_(std::move(options)), idle_(io_), alarm_(io_) {}
    // NOLINTNEXTLINE(bugprone-exception-escape): Asio throws here only if memory runs out
    ~Impl() { stop(); }

    std::expected<void, std::string> listen();

    GatewayOptions options_;
    security::Vault vault_{options_.is_recorded};
    FindUser find_user_;
    core::ApiVersionsResponse versions_;
    std::vector<core::Endpoint> endpoints_;

    struct Outgoing {
        GuestLink link;
        core::SharedBytes frame;
        bool is_last = false;  ///< nothing more comes: close behind it
    };
    std::vector<Outgoing> outgoing_;
    void flush();
    std::vector<GuestInput> take(Clock::time_point until);
    asio::io_context& context() { return io_; }
    void wake() {
        asio::post(io_, [this] { is_woken_ = true; });
    }
    void set_listening(std::size_t broker, bool is_listening);
    void note_closed(const std::string& peer, std::string_view reason);
    Notes notes_;
    std::size_t connection_count() const { return connections_.size(); }
    std::pair<std::uint16_t, std::uint16_t> ports_of(GuestLink link) const;

private:
    struct Connection {
        Connection(tcp::socket opened, std::size_t to, Impl& gateway)
            : socket(std::move(opened)),
              port(to),
              broker(to % gateway.endpoints_.size()),
              listener(to / gateway.endpoints_.size()),
              rules(gateway.options_.listeners[listener].ports[broker].rules),
              requests(gateway.options_.request_bytes_max, gateway.options_.release),
              admission(rules, gateway.versions_, gateway.vault_,
                        std::bind_front(gateway.find_user_, broker)),
              number(gateway.next_number_++) {
            requests.set_before_login(!admission.is_admitted());
        }
        tcp::socket socket;
        std::size_t port;  ///< its place in `ports_`
        std::size_t broker;
        std::size_t listener;
        const security::PortRules& rules;
        std::string peer;
        GuestLink link;  ///< 0 until the first request says who it is
        RequestFrames requests;
        security::Admission admission;
        std::uint64_t number;  ///< in the order of their arrival
        std::unique_ptr<TlsStream> tls;
        bool is_in_handshake = false;
        std::string host;
        bool is_identified = false;
        struct Response {
            core::SharedBytes frame;
            bool needs_pause = false;  ///< after it
        };
        std::deque<Response> unread;
        std::size_t unread_bytes = 0;
        std::vector<core::ApiKey> unanswered;  ///< the oldest first
        bool is_reading = false;
        bool is_writing = false;
        bool is_closing = false;  ///< when all is written
        bool is_closed = false;
        Clock::time_point last_used = Clock::now();

        bool may_ask() const {
            // Before its login, a client gets one response at a time.
            if (is_closing || (!admission.is_admitted() && unread_bytes > 0)) return false;
            return unanswered.size() < requests_max && unread_bytes <= unread_max &&
                   std::ranges::count(unanswered, core::ApiKey::fetch) < fetches_max;
        }
        std::string_view why_idle() const {
            if (unread_bytes > 0) return "it is not reading its responses";
            if (requests.pending_bytes() > 0) return "its request is still incomplete";
            return link.value == 0 ? "it has not sent a request" : "it has been idle for too long";
        }
    };
    using Pointer = std::shared_ptr<Connection>;

    void stop();
    void on_accepted(std::size_t port, tcp::socket socket);
    void begin(const Pointer& connection);
    void read(const Pointer& connection);
    void on_read(Connection& connection, const error_code& error, core::BytesView bytes);
    bool admit(Connection& connection, ReceivedRequest& request);
    void identify(Connection& connection);
    void limit_memory_before_login(Connection& connection);
    bool read_some(Connection& connection);
    void take_requests(Connection& connection);
    void write(const Pointer& connection);
    void on_written(const Pointer& connection);
    void close(Connection& connection, std::string_view reason);
    void look_for_idle();

    asio::io_context io_{1};
    std::deque<BrokerPort> ports_;  ///< listener by listener
    asio::steady_timer idle_;
    asio::steady_timer alarm_;  ///< ends the wait of `take`
    bool is_alarm_set_ = false;
    bool is_woken_ = false;
    std::vector<GuestInput> inbox_;
    std::size_t untaken_bytes_ = 0;
    bool is_full_ = false;
    std::map<Connection*, Pointer> connections_;
    std::array<std::byte, 64 << 10> buffer_;  ///< for whoever has something to read
    std::map<GuestLink, Connection*> links_;
    std::int64_t next_link_ = 1;
    LoginBudget<Connection> before_login_{before_login_bytes_max};
    std::uint64_t next_number_ = 0;
};

std::expected<void, std::string> Gateway::Impl::listen() {
    if (options_.listeners.empty()) {
        auto plain = default_listener(options_.address, options_.advertised_host, options_.ports,
                                      options_.security.rules());
        if (!plain) return std::unexpected(plain.error());
        options_.listeners.push_back(*std::move(plain));
    }
    for (ServedListener& listener : options_.listeners) {
        for (ListenerPort& port : listener.ports) {
            ASSERT(!port.rules.needs_tls || options_.security.tls != nullptr);
            BrokerPort& socket = ports_.emplace_back(
                io_, notes_, std::bind_front(&Impl::on_accepted, this, ports_.size()));
            if (const error_code error = socket.listen(port.host, port.number))
                return std::unexpected(fmt::format("cannot listen on {}:{}: {}",
                                                   core::printable(port.host), port.number,
                                                   error.message()));
            port.host = socket.address();
            port.number = socket.number();
            if (port.advertised.port == 0) port.advertised.port = port.number;
        }
    }
    for (const ListenerPort& port : options_.listeners.front().ports)
        endpoints_.push_back(port.advertised);
    look_for_idle();
    return {};
}

void Gateway::Impl::set_listening(std::size_t broker, bool is_listening) {
    for (std::size_t port = broker; port < ports_.size(); port += endpoints_.size())
        ports_[port].set_listening(is_listening);
}

void Gateway::Impl::stop() {
    // What was answered last still leaves; who does not read it is not waited for.
    for (BrokerPort& one : ports_) one.close();
    const std::map<Connection*, Pointer> all = connections_;  // closing takes them away
    for (const auto& [raw, connection] : all) {
        connection->is_closing = true;
        write(connection);
    }
    const auto deadline = Clock::now() + std::chrono::milliseconds(500);
    while (!connections_.empty() && io_.run_one_until(deadline) > 0) {
    }
}

void Gateway::Impl::on_accepted(std::size_t port, tcp::socket socket) {
    if (connections_.size() < options_.connections_max)
        return begin(std::make_shared<Connection>(std::move(socket), port, *this));
    notes_.add("max.connections",
               fmt::format(
                   "refused a connection: the limit of {} connections is reached (max.connections)",
                   connections_.size()));
}

void Gateway::Impl::begin(const Pointer& connection) {
    error_code ignored;
    const tcp::endpoint peer = connection->socket.remote_endpoint(ignored);
    connection->peer = address_text(peer);
    connection->host = peer.address().to_string();
    (void)connection->socket.set_option(tcp::no_delay(true), ignored);
    (void)connection->socket.non_blocking(true, ignored);
    connections_[connection.get()] = connection;
    if (!connection->rules.needs_tls) return read(connection);
    connection->tls =
        std::make_unique<TlsStream>(connection->socket, options_.security, connection->rules);
    connection->is_reading = connection->is_in_handshake = true;
    connection->tls->handshake([this, connection](bool is_done, const std::string& why) {
        connection->is_reading = connection->is_in_handshake = false;
        if (!is_done) close(*connection, why);
        limit_memory_before_login(*connection);
        read(connection);
    });
    limit_memory_before_login(*connection);
}

void Gateway::Impl::limit_memory_before_login(Connection& connection) {
    if (connection.is_closed || (!connection.is_in_handshake && connection.admission.is_admitted()))
        return before_login_.forget(connection.number);
    before_login_.charge(connection.number, connection,
                         connection.requests.memory_bytes() + connection.unread_bytes +
                             connection.admission.memory_bytes() +
                             (connection.tls ? TlsStream::memory_bytes : 0));
    while (Connection* oldest = before_login_.one_too_many())
        close(*oldest, "too many clients are logging in, and it has waited the longest");
}

void Gateway::Impl::read(const Pointer& connection) {
    if (connection->is_reading || connection->is_closed || connection->is_closing) return;
    take_requests(*connection);  // those that had to wait
    if (connection->is_closed || !connection->may_ask()) return;
    if (untaken_bytes_ > untaken_max) {
        is_full_ = true;
        return;
    }
    connection->is_reading = true;
    if (connection->tls)
        return connection->tls->read([this, connection](const error_code& error, std::size_t size) {
            connection->is_reading = false;
            if (!connection->is_closed)
                on_read(*connection, error, connection->tls->buffer().first(size));
            read(connection);
        });
    // Who says nothing costs no buffer.
    connection->socket.async_wait(tcp::socket::wait_read,
                                  [this, connection](const error_code& failure) {
                                      connection->is_reading = false;
                                      if (connection->is_closed) return;
                                      if (failure) return close(*connection, "");
                                      for (int i = 0; i < reads_max; ++i)
                                          if (!read_some(*connection)) break;
                                      read(connection);
                                  });
}

/// True: there may be more, and it is wanted.
bool Gateway::Impl::read_some(Connection& connection) {
    error_code error;
    const std::size_t size = connection.socket.read_some(asio::buffer(buffer_), error);
    if (error == asio::error::would_block) return false;
    on_read(connection, error, core::BytesView(buffer_).first(size));
    return size == buffer_.size() && !connection.is_closed && connection.may_ask();
}

void Gateway::Impl::on_read(Connection& connection, const error_code& error,
                            core::BytesView bytes) {
    if (error) {
        const std::size_t begun = connection.requests.pending_bytes();
        close(connection,
              begun == 0 ? ""
                         : fmt::format("it disconnected in the middle of a request, after {} bytes",
                                       begun));
        return;
    }
    connection.last_used = Clock::now();
    connection.requests.add(bytes);
    take_requests(connection);
    if (connection.rules.needs_sasl) limit_memory_before_login(connection);
}

std::vector<GuestInput> Gateway::Impl::take(Clock::time_point until) {
    if (inbox_.empty() && !is_woken_ && until > Clock::now()) {
        // Setting a timer is a system call, so an earlier one stays and ends some wait too soon.
        if (!is_alarm_set_ || until < alarm_.expiry()) {
            is_alarm_set_ = true;
            alarm_.expires_at(until);
            alarm_.async_wait([this](const error_code& cancelled) {
                if (cancelled) return;
                is_alarm_set_ = false;
                is_woken_ = true;
            });
        }
        while (inbox_.empty() && !is_woken_) io_.run_one();
    } else {
        io_.poll();
    }
    is_woken_ = false;
    untaken_bytes_ = 0;
    std::vector<GuestInput> inputs = std::exchange(inbox_, {});
    if (std::exchange(is_full_, false)) {
        const std::map<Connection*, Pointer> all = connections_;  // reading may close some
        for (const auto& [raw, connection] : all) read(connection);
    }
    return inputs;
}

/// Returns whether the request goes to the broker.
bool Gateway::Impl::admit(Connection& connection, ReceivedRequest& request) {
    auto decision = connection.admission.decide(request.frame);
    connection.requests.expect_tokens(connection.admission.expects_token());
    connection.requests.set_before_login(!connection.admission.is_admitted());
    if (connection.rules.needs_sasl && connection.admission.is_admitted())
        before_login_.forget(connection.number);
    if (decision.closes()) {
        note_closed(connection.peer, decision.complaint);
        connection.is_closing = true;
    } else if (!decision.complaint.empty()) {
        notes_.add("sasl", fmt::format("rejected the login of {}: {}", connection.peer,
                                       decision.complaint));
    }
    if (decision.forward) {
        request.frame = *decision.forward;
        return true;
    }
    if (decision.response) {
        connection.unread_bytes += decision.response->size();
        connection.unread.push_back({core::SharedBytes(*std::move(decision.response))});
    }
    write(connections_.at(&connection));
    return false;
}

void Gateway::Impl::identify(Connection& connection) {
    if (!options_.tells_identities || !connection.admission.is_admitted() ||
        std::exchange(connection.is_identified, true))
        return;
    std::string name = connection.admission.user();
    if (name.empty() && connection.tls) name = connection.tls->subject();
    core::PeerIdentity identity{.host = connection.host};
    if (!name.empty()) identity.principal = "User:" + name;
    inbox_.push_back({.kind = GuestInput::Kind::frame,
                      .link = connection.link,
                      .frame = core::SharedBytes(core::encode_peer_identity(identity))});
}

/// Hands on what is whole, as far as the connection may ask.
void Gateway::Impl::take_requests(Connection& connection) {
    while (connection.may_ask()) {
        auto next = connection.requests.next();
        if (!next) return close(connection, next.error());
        if (!*next) break;
        ReceivedRequest& request = **next;
        if (!admit(connection, request)) continue;
        if (connection.link.value == 0) {
            connection.link = GuestLink{next_link_++};
            links_[connection.link] = &connection;
            connection.peer =
                fmt::format("{} at {}", program_name(request.client_id), connection.peer);
            inbox_.push_back({.kind = GuestInput::Kind::open,
                              .link = connection.link,
                              .program = std::move(request.client_id),
                              .broker = connection.broker,
                              .listener = connection.listener});
        }
        identify(connection);
        if (request.is_answered) connection.unanswered.push_back(request.api);
        untaken_bytes_ += request.frame.size();
        inbox_.push_back({.kind = GuestInput::Kind::frame,
                          .link = connection.link,
                          .frame = std::move(request.frame)});
    }
}

void Gateway::Impl::flush() {
    bool has_queued = false;
    for (Outgoing& one : std::exchange(outgoing_, {})) {
        const auto link = links_.find(one.link);
        if (link == links_.end()) continue;
        const Pointer connection = connections_.at(link->second);
        if (one.is_last) {
            connection->is_closing = true;
        } else {
            const bool needs_pause =
                std::ranges::count(connection->unanswered | std::views::take(2),
                                   core::ApiKey::find_coordinator) == 2;
            if (!connection->unanswered.empty())
                connection->unanswered.erase(connection->unanswered.begin());
            connection->unread_bytes += one.frame.size();
            connection->unread.push_back({std::move(one.frame), needs_pause});
        }
        has_queued = has_queued || connection->is_writing;
        write(connection);
    }
    // A write starts immediately, unless it waits for the handler of the one before it.
    if (has_queued) io_.poll();
}

void Gateway::Impl::write(const Pointer& connection) {
    if (connection->is_writing || connection->is_closed) return;
    if (connection->unread.empty()) {
        if (connection->is_closing) close(*connection, "");
        return;
    }
    connection->is_writing = true;
    struct Batch {
        std::deque<core::SharedBytes> frames;
        std::deque<std::array<std::byte, 4>> lengths;
    };
    const auto batch = std::make_shared<Batch>();
    bool needs_pause = false;
    for (; !connection->unread.empty() && !needs_pause; connection->unread.pop_front()) {
        batch->frames.push_back(std::move(connection->unread.front().frame));
        needs_pause = connection->unread.front().needs_pause;
    }
    std::vector<asio::const_buffer> buffers;
    std::size_t size = 0;
    for (const core::SharedBytes& frame : batch->frames) {
        auto& length = batch->lengths.emplace_back();
        core::store_big_endian(length.data(), static_cast<std::int32_t>(frame.size()));
        buffers.push_back(asio::buffer(length));
        buffers.push_back(asio::buffer(frame.data(), frame.size()));
        size += frame.size();
    }
    auto on_done = [this, connection, batch, size, needs_pause](const error_code& error,
                                                                std::size_t) {
        connection->last_used = Clock::now();
        connection->unread_bytes -= size;
        if (error) return close(*connection, "");
        if (!needs_pause) return on_written(connection);
        const auto pause = std::make_shared<asio::steady_timer>(io_, lookup_pause);
        pause->async_wait([this, connection, pause](const error_code&) { on_written(connection); });
    };
    if (connection->tls)
        connection->tls->write(buffers, std::move(on_done));
    else
        asio::async_write(connection->socket, buffers, std::move(on_done));
}

void Gateway::Impl::on_written(const Pointer& connection) {
    connection->is_writing = false;
    write(connection);
    read(connection);
}

void Gateway::Impl::close(Connection& connection, std::string_view reason) {
    if (std::exchange(connection.is_closed, true)) return;
    if (!reason.empty()) note_closed(connection.peer, reason);
    before_login_.forget(connection.number);
    error_code ignored;
    (void)connection.socket.shutdown(tcp::socket::shutdown_both, ignored);
    (void)connection.socket.close(ignored);
    if (connection.link.value != 0) {
        links_.erase(connection.link);
        inbox_.push_back({.kind = GuestInput::Kind::close, .link = connection.link});
    }
    const Pointer last = connections_.extract(&connection).mapped();
}

std::pair<std::uint16_t, std::uint16_t> Gateway::Impl::ports_of(GuestLink link) const {
    const auto found = links_.find(link);
    if (found == links_.end()) return {};
    error_code ignored;
    return {found->second->socket.remote_endpoint(ignored).port(),
            ports_[found->second->port].number()};
}

void Gateway::Impl::look_for_idle() {
    idle_.expires_after(std::max(options_.idle_max / 4, std::chrono::milliseconds(10)));
    idle_.async_wait([this](const error_code& error) {
        if (error) return;
        const Clock::time_point oldest = Clock::now() - options_.idle_max;
        std::vector<Pointer> idle;
        for (const auto& [raw, connection] : connections_)
            if (connection->last_used < oldest && connection->unanswered.empty())
                idle.push_back(connection);
        for (const Pointer& connection : idle)
            close(*connection, fmt::format("{} (connections.max.idle.ms)", connection->why_idle()));
        look_for_idle();
    });
}

void Gateway::Impl::note_closed(const std::string& peer, std::string_view reason) {
    notes_.add(reason.substr(0, reason_words),
               fmt::format("closed the connection from {}: {}", peer, reason));
}

Gateway::Gateway(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Gateway::~Gateway() = default;

std::expected<std::unique_ptr<Gateway>, std::string> Gateway::open(const GatewayOptions& options) {
    auto impl = std::make_unique<Impl>(options);
    if (const auto listening = impl->listen(); !listening)
        return std::unexpected(listening.error());
    return std::unique_ptr<Gateway>(new Gateway(std::move(impl)));
}

const std::vector<core::Endpoint>& Gateway::endpoints() const { return impl_->endpoints_; }
std::size_t Gateway::connections() const { return impl_->connection_count(); }
std::vector<GuestInput> Gateway::take(Clock::time_point until) { return impl_->take(until); }
std::pair<std::uint16_t, std::uint16_t> Gateway::ports_of(GuestLink link) const {
    return impl_->ports_of(link);
}
void Gateway::prepare_logins(FindUser find, core::ApiVersionsResponse versions) {
    impl_->find_user_ = std::move(find);
    impl_->versions_ = std::move(versions);
}
security::Vault& Gateway::vault() { return impl_->vault_; }
const GatewayOptions& Gateway::options() const { return impl_->options_; }
void Gateway::wake() { impl_->wake(); }
asio::io_context& Gateway::context() { return impl_->context(); }

void Gateway::on_answer(GuestLink link, const core::SharedBytes& frame) {
    impl_->outgoing_.push_back({.link = link, .frame = frame});
}
void Gateway::on_gone(GuestLink link) {
    impl_->outgoing_.push_back({.link = link, .is_last = true});
}

void Gateway::set_listening(std::size_t broker, bool is_listening) {
    impl_->set_listening(broker, is_listening);
}

void Gateway::flush() { impl_->flush(); }

void Gateway::note_closed(const std::string& who, const std::string& why) {
    impl_->note_closed(who, why);
}

void Gateway::note(const std::string& line) {
    constexpr std::size_t bytes_max = 1000;
    const std::string_view shown = std::string_view(line).substr(0, bytes_max);
    impl_->notes_.add(shown, shown);
}

std::vector<std::string> Gateway::notes() { return impl_->notes_.take(); }

}  // namespace brokerscope::sim
