#pragma once
// TCP proxies between the program and its dependencies. They know no protocol, and pass on nothing
// by themselves: the caller decides what becomes of each connection and each piece of data.

#include "sim/platform/system.h"
#include "sim/serve/gateway.h"

#include <cstdint>
#include <expected>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::crash_test {

struct HostAndPort {
    std::string host;
    std::uint16_t port = 0;
};
/// `db:5432` or `[::1]:5432`.
std::optional<HostAndPort> parse_address(const std::string& text);

struct RelayInput {
    enum class Kind : std::uint8_t { open, request, response, close };
    Kind kind = Kind::open;
    int connection = 0;
    std::string proxy;
    std::string bytes = {};
};

class Relay {
public:
    /// `gateway` outlives it, and serves its sockets. An input ends the gateway's wait.
    explicit Relay(Gateway& gateway);
    ~Relay();
    Relay(const Relay&) = delete;
    Relay& operator=(const Relay&) = delete;

    /// Returns the loopback port that leads to `target`, and nowhere else.
    std::expected<std::uint16_t, std::string> listen(const std::string& proxy,
                                                     const HostAndPort& target);
    /// A free TCP port that no other trial gets while this object lives; 0 if there is none.
    std::uint16_t reserve_port();

    /// Nothing more comes from the same side of a connection until its input was passed on.
    std::vector<RelayInput> take();
    /// These four accept a connection that has closed.
    void pass(const RelayInput& input);
    /// In place of the target, which gets nothing more from this connection.
    void respond(int connection, std::string_view bytes);
    void reset(int connection);
    platform::ProcessId process_of(int connection) const;

    /// Why the latest attempt to reach a target has failed, by proxy.
    const std::map<std::string, std::string>& errors() const;

private:
    class Impl;
    std::shared_ptr<Impl> impl_;
};

}  // namespace brokerscope::sim::crash_test
