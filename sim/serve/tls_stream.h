#pragma once
// TLS on one of the gateway's connections.

#include "core/base/bytes.h"
#include "sim/serve/security/security.h"

#include <boost/asio/ip/tcp.hpp>

#include <functional>
#include <vector>

namespace brokerscope::sim {

/// The caller keeps it and its socket alive until each handler has run.
class TlsStream {
public:
    using Done = std::function<void(const boost::system::error_code&, std::size_t)>;

    /// The memory of one, with OpenSSL's buffers.
    static constexpr std::size_t memory_bytes = 192 << 10;

    /// `socket` outlives it.
    TlsStream(boost::asio::ip::tcp::socket& socket, const security::Security& security,
              const security::PortRules& rules);
    ~TlsStream();

    /// After a failure, `why` is empty if the client has only probed the port.
    void handshake(std::function<void(bool is_done, const std::string& why)> done);
    /// Reads into `buffer`.
    void read(Done done);
    core::BytesView buffer() const;
    void write(const std::vector<boost::asio::const_buffer>& buffers, Done done);
    /// Of the client's certificate; empty without one.
    std::string subject() const;

private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace brokerscope::sim
