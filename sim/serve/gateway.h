#pragma once
// The loopback ports of a simulated cluster: real sockets on one side, inputs of a run on the
// other.
//
// It has no thread, because switching threads costs more than handling a request. `take` reads the
// sockets, and `flush` writes the responses. A client that sends faster than the simulation works,
// or reads too slowly, has to wait: its socket is not read meanwhile.

#include "core/base/releases.h"
#include "core/protocol/api_versions.h"
#include "sim/run/guests/guests.h"
#include "sim/serve/listeners.h"
#include "sim/serve/security/credentials.h"
#include "sim/serve/security/security.h"
#include "sim/world/guest/guest_link.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace boost::asio {
class io_context;
}

namespace brokerscope::sim {

struct GatewayOptions {
    // These three describe the one listener, unless `listeners` has any.
    std::string address = "127.0.0.1";
    /// What programs are told to connect to (advertised.listeners). Empty: `address`, or the name
    /// of this machine where that is 0.0.0.0 or ::, as in Kafka.
    std::string advertised_host;
    std::vector<std::uint16_t> ports;           ///< one a broker; 0: any that is free
    std::size_t request_bytes_max = 100 << 20;  ///< socket.request.max.bytes
    std::size_t connections_max = 10'000;       ///< max.connections
    std::chrono::milliseconds idle_max = std::chrono::minutes(10);  ///< connections.max.idle.ms
    core::Release release = core::default_release;                  ///< of the brokers
    security::Security security = {};
    bool is_recorded = true;        ///< see security::Vault
    bool tells_identities = false;  ///< to the brokers; see peer_identity.h
    std::vector<ServedListener> listeners = {};
};

class Gateway final : public GuestCarrier {
public:
    /// Errors: a sentence that names the port.
    static std::expected<std::unique_ptr<Gateway>, std::string> open(const GatewayOptions& options);
    ~Gateway() override;

    /// Where programs reach each broker, through the first listener.
    const std::vector<core::Endpoint>& endpoints() const;
    /// With the addresses and ports that they have got.
    const std::vector<ServedListener>& listeners() const { return options().listeners; }

    using FindUser = std::function<std::optional<security::Credential>(
        std::size_t broker, const std::string& user, security::Scram)>;
    /// Needed before the first login. `versions` is the brokers' response to ApiVersions.
    void prepare_logins(FindUser find, core::ApiVersionsResponse versions);
    security::Vault& vault();
    const GatewayOptions& options() const;

    // --- For the world's thread.
    /// What came since the last call, in its order. Waits for it until `until` at the longest.
    /// Sockets are served only during this call and `flush`.
    std::vector<GuestInput> take(std::chrono::steady_clock::time_point until);
    void on_answer(GuestLink link, const core::SharedBytes& frame) override;
    void on_gone(GuestLink link) override;
    /// While a broker does not listen, connections to its port are refused.
    void set_listening(std::size_t broker, bool is_listening);
    /// What was answered since the last call leaves now.
    void flush();
    /// A broker has hung up on `who`: that is one of the `notes`.
    void note_closed(const std::string& who, const std::string& why);
    /// Adds one of the `notes`, unless the same one was added a moment ago.
    void note(const std::string& line);
    /// Lines for whoever runs the server: connections that were refused or cut off, and why.
    std::vector<std::string> notes();
    /// The client's port and the broker's; zeros if the connection is closed.
    std::pair<std::uint16_t, std::uint16_t> ports_of(GuestLink link) const;
    std::size_t connections() const;
    /// Ends a wait of `take` from any thread.
    void wake();
    /// Other sockets of this context are served during `take`, too.
    boost::asio::io_context& context();

private:
    class Impl;
    explicit Gateway(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> impl_;
};

}  // namespace brokerscope::sim
