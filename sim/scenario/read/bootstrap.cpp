#include "sim/scenario/read/bootstrap.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::scenario {

std::expected<std::vector<std::string>, std::string> bootstrap_brokers(std::string_view servers,
                                                                       const Cluster& cluster) {
    std::vector<std::string> all;
    std::vector<std::string> at_boot;
    for (const Broker& broker : cluster.brokers) {
        all.push_back(broker.id);
        if (!broker.joins_later()) at_boot.push_back(broker.id);
    }
    std::vector<std::string> named;
    for (const auto part : servers | std::views::split(',')) {
        std::string_view server(part.begin(), part.end());
        while (server.starts_with(' ')) server.remove_prefix(1);
        while (server.ends_with(' ')) server.remove_suffix(1);
        if (server.empty()) continue;
        const std::string_view host =
            server.ends_with(":9092") ? server.substr(0, server.size() - 5) : server;
        if (std::ranges::find(all, host) == all.end())
            return std::unexpected(
                fmt::format("bootstrap.servers: \"{}\" is not a broker of this cluster; list any "
                            "of {}, or remove the setting to use all brokers",
                            server, fmt::join(all, ", ")));
        named.emplace_back(host);
    }
    return named.empty() ? at_boot : named;
}

}  // namespace brokerscope::sim::scenario
