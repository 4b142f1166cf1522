#include "sim/scenario/read/read_controllers.h"

#include "sim/scenario/format/binding.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {

namespace {

/// The leader holds a Fetch for up to 500 ms (KafkaRaftClient.MAX_FETCH_WAIT_MS).
void check_quorum_timeouts(const ShapedValue& config, const Settings& settings,
                           Diagnostics& diagnostics) {
    for (const char* name :
         {"controller.quorum.fetch.timeout.ms", "controller.quorum.request.timeout.ms"}) {
        const auto setting = settings.find(name);
        if (setting == settings.end() || parse_integer(setting->second) > 500) continue;
        diagnostics.add(
            config.place(),
            fmt::format("{} is {}, but the quorum leader holds a Fetch for up to 500 "
                        "ms, so its followers would keep timing out; raise it above 500",
                        name, setting->second));
    }
}

void combine(std::vector<Controller>& controllers, const std::vector<Broker>& hosts, Place place,
             Diagnostics& diagnostics) {
    for (std::size_t i = 0; i < std::min(controllers.size(), hosts.size()); ++i) {
        controllers[i].broker = hosts[i].id;
        if (hosts[i].joins_later())
            diagnostics.add(place, fmt::format("{} is a controller too, so it has to boot with the "
                                               "cluster; remove its start",
                                               hosts[i].id));
    }
}

}  // namespace

std::vector<Controller> read_controllers(const ShapedValue& view, const Cluster& cluster,
                                         Diagnostics& diagnostics) {
    const ShapedValue written = view["controllers"];
    const ShapedValue number = written.is_map() ? written["combined"] : written;
    const std::vector<ShapedValue> listed =
        written.is_list() ? written.items() : std::vector<ShapedValue>();
    const auto count = static_cast<std::int32_t>(std::clamp<std::int64_t>(
        listed.empty() ? parse_integer(number.text()).value_or(1) : std::ssize(listed), 1, 5));
    std::vector<Controller> controllers;
    for (std::int32_t i = 1; i <= count; ++i)
        controllers.push_back({fmt::format("controller-{}", i), core::BrokerId{3'000 + i}});
    for (std::size_t i = 0; i < std::min(listed.size(), controllers.size()); ++i)
        read_keys(listed[i], controllers[i], {diagnostics});
    if (count == 1 && !written.is_map()) return controllers;

    if (count > 1) {
        const auto source = [&](std::string_view key) {
            return view[view[key].in_file() ? key : "config"];
        };
        check_quorum_timeouts(source("broker.config"), cluster.config, diagnostics);
        if (cluster.controller_config)
            check_quorum_timeouts(source("controller.config"), *cluster.controller_config,
                                  diagnostics);
    }
    if (count % 2 == 0)
        diagnostics.remark(
            written.place(),
            fmt::format("a quorum of {} controllers needs {} of them, so it survives "
                        "no more failures than a quorum of {}",
                        count, (count / 2) + 1, count - 1));
    for (const Controller& controller : controllers)
        if (std::ranges::count(cluster.brokers, controller.id, &Broker::id) > 0)
            diagnostics.add(
                view["brokers"].place(),
                fmt::format("{} is the name of a controller; rename the broker", controller.id));
    if (!written.is_map()) return controllers;
    if (std::ssize(cluster.brokers) < count)
        diagnostics.add(written.place(),
                        fmt::format("{} combined controllers need as many brokers, but there are "
                                    "{}; add brokers or use fewer controllers",
                                    count, cluster.brokers.size()));
    combine(controllers, cluster.brokers, written.place(), diagnostics);
    return controllers;
}

}  // namespace brokerscope::sim::scenario
