#pragma once
// The TCP port of one served broker.

#include "sim/serve/notes.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <functional>

namespace brokerscope::sim {

std::string address_text(const boost::asio::ip::tcp::endpoint& endpoint);

/// Whether something accepts a connection at this IP address: `success`, `connection_refused`, or
/// `timed_out` after a few seconds. An address for all interfaces means loopback.
boost::system::error_code probe_port(const std::string& address, std::uint16_t port);

/// It must stay at its address, because pending handlers refer to it.
class BrokerPort {
public:
    using OnAccepted = std::function<void(boost::asio::ip::tcp::socket)>;

    BrokerPort(boost::asio::io_context& io, Notes& notes, OnAccepted on_accepted)
        : acceptor_(io), notes_(notes), on_accepted_(std::move(on_accepted)) {}

    /// Port 0 is any free one.
    boost::system::error_code listen(const boost::asio::ip::tcp::endpoint& endpoint);
    /// `host` is an IP address or a name. A name's IPv4 address is preferred, as in Java.
    boost::system::error_code listen(const std::string& host, std::uint16_t port);
    /// Without listening, it refuses connections. Where the system allows it, it also keeps the
    /// port from being handed out again.
    void set_listening(bool is_listening);
    void close();
    std::uint16_t number() const { return bound_.port(); }
    std::string address() const { return bound_.address().to_string(); }

private:
    boost::system::error_code reopen();
    void accept();

    boost::asio::ip::tcp::acceptor acceptor_;
    Notes& notes_;
    OnAccepted on_accepted_;
    boost::asio::ip::tcp::endpoint bound_;
    std::uint64_t closings_ = 0;
    bool is_listening_ = true;
};

}  // namespace brokerscope::sim
