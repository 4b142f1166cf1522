#include "sim/serve/listeners.h"

#include "core/base/printable.h"

#include <fmt/format.h>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/host_name.hpp>

#include <algorithm>

namespace brokerscope::sim {

std::string ServedListener::bootstrap_servers() const {
    std::string all;
    for (const ListenerPort& port : ports)
        all += (all.empty() ? "" : ",") + host_and_port(port.advertised.host, port.advertised.port);
    return all;
}

std::string host_and_port(const std::string& host, std::int32_t port) {
    return fmt::format("{}:{}", host.contains(':') ? '[' + host + ']' : host, port);
}

bool is_any_address(const std::string& host) {
    boost::system::error_code error;
    return boost::asio::ip::make_address(host, error).is_unspecified() && !error;
}

std::string advertised_by_default(const std::string& host) {
    boost::system::error_code ignored;
    return host.empty() || is_any_address(host) ? boost::asio::ip::host_name(ignored) : host;
}

std::expected<ServedListener, std::string> default_listener(const std::string& address,
                                                            const std::string& advertised_host,
                                                            const std::vector<std::uint16_t>& ports,
                                                            const security::PortRules& rules) {
    boost::system::error_code error;
    (void)boost::asio::ip::make_address(address, error);
    if (error)
        return std::unexpected(
            fmt::format("\"{}\" is not an IP address; use one such as 127.0.0.1, ::1 or 0.0.0.0",
                        core::printable(address)));
    const std::string host =
        advertised_host.empty() ? advertised_by_default(address) : advertised_host;
    ServedListener listener;
    for (const std::uint16_t port : ports)
        listener.ports.push_back({address, port, {host, 0}, rules});
    return listener;
}

bool has_port(const std::vector<ServedListener>& listeners, bool security::PortRules::* rule) {
    return std::ranges::any_of(listeners, [&](const ServedListener& listener) {
        return std::ranges::any_of(listener.ports,
                                   [&](const ListenerPort& port) { return port.rules.*rule; });
    });
}

}  // namespace brokerscope::sim
