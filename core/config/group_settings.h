#pragma once
// The settings that a single group can override (GroupConfig.java).

#include "core/config/group_config.h"

#include <functional>
#include <string_view>

namespace brokerscope::core {

/// Finds the settings of a group.
using GroupSettings = std::function<const ConfigMap&(std::string_view group)>;

struct GroupTimings {
    Duration heartbeat_interval;
    Duration session_timeout;
};

/// The broker's values, overridden by the group's `settings`.
GroupTimings group_timings(const GroupConfig& broker, const ConfigMap& settings);

/// Errors: an unknown name, or a value outside the broker's limits.
ConfigResult check_group_settings(const GroupConfig& broker, const ConfigMap& settings,
                                  Release release = default_release);

}  // namespace brokerscope::core
