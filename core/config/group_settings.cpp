#include "core/config/group_settings.h"

#include "core/config/config_value.h"
#include "core/config/parsed_value.h"

#include <fmt/format.h>
#include <algorithm>
#include <ranges>

namespace brokerscope::core {

namespace {

constexpr std::string_view group_heartbeat_name = "consumer.heartbeat.interval.ms";
constexpr std::string_view group_session_name = "consumer.session.timeout.ms";

ConfigResult read_timing(const ConfigMap& settings, std::string_view name, Duration min,
                         Duration max, Duration& value) {
    const auto set = settings.find(name);
    if (set == settings.end()) return {};
    const ConfigKey key{.name = name,
                        .type = ConfigType::milliseconds,
                        .min = min.ns / milliseconds(1).ns,
                        .max = max.ns / milliseconds(1).ns};
    return read_value(key, parsed_value(key, set->second), value);
}

ConfigResult read_timings(const GroupConfig& broker, const ConfigMap& settings,
                          GroupTimings& timings) {
    timings = {broker.consumer_heartbeat_interval, broker.consumer_session_timeout};
    if (auto read = read_timing(settings, group_session_name, broker.consumer_min_session_timeout,
                                broker.consumer_max_session_timeout, timings.session_timeout);
        !read)
        return read;
    return read_timing(settings, group_heartbeat_name, broker.consumer_min_heartbeat_interval,
                       broker.consumer_max_heartbeat_interval, timings.heartbeat_interval);
}

}  // namespace

GroupTimings group_timings(const GroupConfig& broker, const ConfigMap& settings) {
    // The controller accepted the values, but this broker can have narrower limits.
    if (GroupTimings timings; read_timings(broker, settings, timings)) return timings;
    return {broker.consumer_heartbeat_interval, broker.consumer_session_timeout};
}

ConfigResult check_group_settings(const GroupConfig& broker, const ConfigMap& settings,
                                  Release release) {
    if (std::ranges::any_of(settings | std::views::keys, is_share_setting))
        if (auto valid = broker.share.check(settings, release); !valid) return valid;
    for (const auto& [name, value] : settings)
        if (name != group_heartbeat_name && name != group_session_name && !is_share_setting(name))
            return std::unexpected(fmt::format("{}: a group can only set {}, {} and share.*", name,
                                               group_heartbeat_name, group_session_name));
    GroupTimings timings;
    if (auto read = read_timings(broker, settings, timings); !read) return read;
    if (timings.session_timeout <= timings.heartbeat_interval)
        return std::unexpected(
            fmt::format("{} must be greater than {}", group_session_name, group_heartbeat_name));
    return {};
}

}  // namespace brokerscope::core
