#include "sim/crash_test/relay.h"

#include "sim/platform/processes.h"
#include "sim/scenario/format/forms.h"

#include <boost/asio/connect.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/write.hpp>

#include <list>

namespace brokerscope::sim::crash_test {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

/// Pending handlers share it, because they end only with the gateway.
class Relay::Impl : public std::enable_shared_from_this<Impl> {
public:
    using Kind = RelayInput::Kind;

    struct Listener {
        std::string proxy;
        tcp::acceptor acceptor;
        tcp::resolver::results_type target;
    };
    struct Side {
        tcp::socket socket;
        std::string buffer = std::string(64 << 10, '\0');
        bool has_ended = false;
    };
    struct Connection {
        int number;
        const Listener* listener;
        Side client;
        Side server;
        bool is_answered = false;  ///< by the relay
        Side& source(Kind kind) { return kind == Kind::request ? client : server; }
        Side& sink(Kind kind) { return kind == Kind::request ? server : client; }
    };
    using Pointer = std::shared_ptr<Connection>;

    explicit Impl(Gateway& serving) : gateway(serving) {}

    void accept(Listener& listener) {
        listener.acceptor.async_accept([this, self = shared_from_this(), &listener](
                                           const error_code& error, tcp::socket socket) {
            if (!listener.acceptor.is_open()) return;
            accept(listener);
            if (error) return gateway.wake();
            const auto connection = std::make_shared<Connection>(Connection{
                ++opened_, &listener, {std::move(socket)}, {tcp::socket(gateway.context())}});
            connections[opened_] = connection;
            report(*connection, Kind::open);
        });
    }

    void connect(const Pointer& connection) {
        asio::async_connect(
            connection->server.socket, connection->listener->target,
            [this, self = shared_from_this(), connection](error_code error, const tcp::endpoint&) {
                if (!connections.contains(connection->number)) return;
                if (error) {
                    errors[connection->listener->proxy] = error.message();
                    return close(connection, true);
                }
                errors.erase(connection->listener->proxy);
                for (const Kind kind : {Kind::request, Kind::response}) {
                    (void)connection->source(kind).socket.set_option(tcp::no_delay(true), error);
                    read(connection, kind);
                }
            });
    }

    void write(const Pointer& connection, Kind kind, std::size_t size) {
        // The rest of the request is read, because closing with unread bytes resets a connection.
        if (connection->is_answered) {
            if (kind == Kind::request) read(connection, kind);
            return;
        }
        asio::async_write(connection->sink(kind).socket,
                          asio::buffer(connection->source(kind).buffer, size),
                          [this, self = shared_from_this(), connection, kind](
                              const error_code& error, std::size_t) {
                              if (error) return end(connection, kind);
                              read(connection, kind);
                          });
    }

    /// Pre: `connection` is not an element of `connections` itself.
    void close(const Pointer& connection, bool is_reset) {
        if (connections.erase(connection->number) == 0) return;
        error_code ignored;
        if (is_reset)
            (void)connection->client.socket.set_option(asio::socket_base::linger(true, 0), ignored);
        (void)connection->client.socket.close(ignored);
        (void)connection->server.socket.close(ignored);
        report(*connection, Kind::close);
    }

    Pointer find(int number) const {
        const auto found = connections.find(number);
        return found == connections.end() ? nullptr : found->second;
    }

    Gateway& gateway;
    std::list<Listener> listeners;
    std::map<int, Pointer> connections;
    std::vector<RelayInput> inputs;
    std::map<std::string, std::string> errors;
    std::vector<asio::ip::udp::socket> reservations;

private:
    void read(const Pointer& connection, Kind kind) {
        Side& source = connection->source(kind);
        source.socket.async_read_some(
            asio::buffer(source.buffer), [this, self = shared_from_this(), connection, kind](
                                             const error_code& error, std::size_t size) {
                if (!connections.contains(connection->number) ||
                    (connection->is_answered && kind == Kind::response))
                    return;
                if (error == asio::error::eof) return end(connection, kind);
                if (error) return close(connection, true);
                report(*connection, kind, connection->source(kind).buffer.substr(0, size));
            });
    }

    /// The other direction goes on: a client may close its half and wait for the response.
    void end(const Pointer& connection, Kind kind) {
        error_code ignored;
        connection->source(kind).has_ended = true;
        (void)connection->sink(kind).socket.shutdown(tcp::socket::shutdown_send, ignored);
        if (connection->sink(kind).has_ended) close(connection, false);
    }

    void report(const Connection& connection, Kind kind, std::string bytes = {}) {
        inputs.push_back({kind, connection.number, connection.listener->proxy, std::move(bytes)});
        gateway.wake();
    }

    int opened_ = 0;
};

std::optional<HostAndPort> parse_address(const std::string& text) {
    const std::size_t colon = text.rfind(':');
    if (colon == std::string::npos) return std::nullopt;
    std::string host = text.substr(0, colon);
    if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
    const std::int64_t port = scenario::parse_integer(text.substr(colon + 1)).value_or(0);
    if (host.empty() || host.find_first_of("/@ ") != std::string::npos || port < 1 ||
        port > UINT16_MAX)
        return std::nullopt;
    return HostAndPort{host, static_cast<std::uint16_t>(port)};
}

Relay::Relay(Gateway& gateway) : impl_(std::make_shared<Impl>(gateway)) {}

Relay::~Relay() {
    error_code ignored;
    for (Impl::Listener& listener : impl_->listeners) (void)listener.acceptor.close(ignored);
    impl_->connections.clear();
    impl_->reservations.clear();
}

std::expected<std::uint16_t, std::string> Relay::listen(const std::string& proxy,
                                                        const HostAndPort& target) {
    asio::io_context& context = impl_->gateway.context();
    try {
        auto addresses = tcp::resolver(context).resolve(target.host, std::to_string(target.port),
                                                        tcp::resolver::numeric_service);
        impl_->listeners.push_back({proxy,
                                    tcp::acceptor(context, {asio::ip::address_v4::loopback(), 0}),
                                    std::move(addresses)});
        impl_->accept(impl_->listeners.back());
        return impl_->listeners.back().acceptor.local_endpoint().port();
    } catch (const boost::system::system_error& error) {
        return std::unexpected(error.code().message());
    }
}

/// The ports are below those that the system gives to outgoing connections, so they stay free while
/// a program restarts. The UDP port of the same number is the lock among trials.
std::uint16_t Relay::reserve_port() {
    constexpr int first = 20'000;
    constexpr int count = 12'000;
    const auto loopback = asio::ip::address_v4::loopback();
    for (int i = 0; i < count; ++i) {
        const auto port =
            static_cast<std::uint16_t>(first + (platform::this_process() + i) % count);
        asio::ip::udp::socket lock(impl_->gateway.context());
        tcp::socket probe(impl_->gateway.context());
        error_code error;
        if (lock.open(asio::ip::udp::v4(), error) || lock.bind({loopback, port}, error) ||
            probe.open(tcp::v4(), error) || probe.bind({loopback, port}, error))
            continue;
        impl_->reservations.push_back(std::move(lock));
        return port;
    }
    return 0;
}

std::vector<RelayInput> Relay::take() { return std::exchange(impl_->inputs, {}); }

void Relay::pass(const RelayInput& input) {
    const Impl::Pointer connection = impl_->find(input.connection);
    if (!connection) return;
    if (input.kind == RelayInput::Kind::open) return impl_->connect(connection);
    impl_->write(connection, input.kind, input.bytes.size());
}

void Relay::respond(int connection, std::string_view bytes) {
    const Impl::Pointer found = impl_->find(connection);
    if (!found) return;
    found->is_answered = found->server.has_ended = true;
    error_code ignored;
    (void)found->server.socket.close(ignored);
    asio::write(found->client.socket, asio::buffer(bytes), ignored);
    (void)found->client.socket.shutdown(tcp::socket::shutdown_send, ignored);
}

void Relay::reset(int connection) {
    if (const Impl::Pointer found = impl_->find(connection)) impl_->close(found, true);
}

platform::ProcessId Relay::process_of(int connection) const {
    const Impl::Pointer found = impl_->find(connection);
    if (!found) return 0;
    error_code ignored;
    const tcp::socket& socket = found->client.socket;
    return platform::socket_owner(socket.remote_endpoint(ignored).port(),
                                  socket.local_endpoint(ignored).port(), {});
}

const std::map<std::string, std::string>& Relay::errors() const { return impl_->errors; }

}  // namespace brokerscope::sim::crash_test
