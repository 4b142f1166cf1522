#pragma once
// The settings of share groups (ShareGroupConfig.java, ShareCoordinatorConfig.java,
// GroupConfig.java).

#include "core/base/releases.h"
#include "core/config/config_table.h"
#include "core/config/consumer_config.h"

namespace brokerscope::core {

/// What a single group can override. Its names start with `share.`, and the broker's defaults
/// with `group.share.`.
struct ShareSettings {
    Duration heartbeat_interval = seconds(5);
    Duration session_timeout = seconds(45);
    Duration lock_duration = seconds(30);
    Duration assignment_interval = seconds(1);
    std::int32_t delivery_limit = 5;
    std::int32_t max_record_locks = 2'000;
    AutoOffsetReset reset = AutoOffsetReset::latest;
    Duration reset_age = {};  ///< for by_duration
    IsolationLevel isolation = IsolationLevel::read_uncommitted;
    bool allows_renew = true;

    bool operator==(const ShareSettings&) const = default;
};

struct ShareConfig {
    ShareSettings defaults = {};
    ShareSettings min = {seconds(5), seconds(45), seconds(15), {}, 2, 100};
    ShareSettings max = {seconds(15), seconds(60), seconds(60), seconds(15), 10, 4'000};
    std::int32_t max_size = 200;
    std::int32_t max_sessions = 2'000;
    std::int32_t state_partitions = 50;
    std::int16_t state_replication_factor = 3;
    std::int16_t state_min_isr = 2;
    std::int32_t state_segment_bytes = 104'857'600;
    std::int32_t updates_per_snapshot = 500;
    Duration write_timeout = seconds(5);

    /// The defaults, overridden by a group's valid `settings`.
    ShareSettings of_group(const ConfigMap& settings) const;
    /// Checks the defaults and a group's `share.*` settings against the limits of `release`.
    ConfigResult check(const ConfigMap& settings, Release release) const;

    bool operator==(const ShareConfig&) const = default;
};

/// The `share.*` settings that a group has in `release`, ordered by name.
std::vector<ConfigKey> share_group_keys(Release release);

/// Is this setting of a broker, a group or a consumer only for share groups?
constexpr bool is_share_setting(std::string_view name) {
    return name.starts_with("share.") || name.starts_with("group.share.");
}

}  // namespace brokerscope::core
