#include "sim/serve/broker_port.h"
#include "sim/platform/system.h"

#include <fmt/format.h>
#include <boost/asio/steady_timer.hpp>

namespace brokerscope::sim {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

std::string address_text(const tcp::endpoint& endpoint) {
    return fmt::format("{}:{}", endpoint.address().to_string(), endpoint.port());
}

error_code probe_port(const std::string& address, std::uint16_t port) {
    error_code error;
    asio::ip::address target = asio::ip::make_address(address, error);
    if (error) return error;
    if (target.is_unspecified())
        target = asio::ip::make_address(target.is_v4() ? "127.0.0.1" : "::1", error);
    asio::io_context io;
    tcp::socket socket(io);
    error = asio::error::timed_out;
    socket.async_connect({target, port}, [&error](const error_code& result) { error = result; });
    io.run_for(std::chrono::seconds(5));  // Windows retries a refused connection for two
    return error;
}

error_code BrokerPort::listen(const std::string& host, std::uint16_t port) {
    error_code error;
    if (const asio::ip::address address = asio::ip::make_address(host, error); !error)
        return listen({address, port});
    const auto found = tcp::resolver(acceptor_.get_executor())
                           .resolve(host, "0", tcp::resolver::numeric_service, error);
    if (error) return error;
    for (const auto& entry : found)
        if (entry.endpoint().address().is_v4()) return listen({entry.endpoint().address(), port});
    return listen({found.begin()->endpoint().address(), port});
}

error_code BrokerPort::listen(const tcp::endpoint& endpoint) {
    bound_ = endpoint;
    error_code error = reopen();
    if (!error) bound_ = acceptor_.local_endpoint(error);
    return error;
}

void BrokerPort::set_listening(bool is_listening) {
    if (std::exchange(is_listening_, is_listening) == is_listening) return;
    if (const error_code error = reopen(); error && is_listening)
        notes_.add("listen", fmt::format("cannot listen on {} again: {}", address_text(bound_),
                                         error.message()));
}

void BrokerPort::close() {
    ++closings_;
    error_code ignored;
    (void)acceptor_.close(ignored);
}

error_code BrokerPort::reopen() {
    close();
    error_code error;
    if (!is_listening_ && !platform::abilities().refuses_at_bound_port) return error;
    (void)acceptor_.open(bound_.protocol(), error);
    if (!error)
        (void)acceptor_.set_option(
            tcp::acceptor::reuse_address(platform::abilities().needs_reuse_address), error);
    if (!error) (void)acceptor_.bind(bound_, error);
    if (error || !is_listening_) return error;
    (void)acceptor_.listen(asio::socket_base::max_listen_connections, error);
    if (!error) accept();
    return error;
}

void BrokerPort::accept() {
    acceptor_.async_accept(
        [this, closings = closings_](const error_code& error, tcp::socket socket) {
            if (closings != closings_) return;
            if (!error) {
                on_accepted_(std::move(socket));
                return accept();
            }
            notes_.add("accept", fmt::format("cannot accept connections: {}{}", error.message(),
                                             error == asio::error::no_descriptors
                                                 ? "; raise the limit with ulimit -n"
                                                 : ""));
            // Out of file descriptors or memory: an immediate retry would fail too, and spin.
            const auto later = std::make_shared<asio::steady_timer>(acceptor_.get_executor(),
                                                                    std::chrono::milliseconds(100));
            later->async_wait([this, closings, later](const error_code&) {
                if (closings == closings_) accept();
            });
        });
}

}  // namespace brokerscope::sim
