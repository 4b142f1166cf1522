#pragma once
// Error messages for settings that a scenario cannot use, each with what to write instead.

#include "core/config/config_table.h"

#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

/// For a name that the role does not have. Suggests the name that was probably meant.
std::string unknown_setting(core::ConfigRole role, std::string_view name);

/// For a Kafka setting that is not modeled. Names the scenario key that does its job, if one does.
std::string unmodeled_setting(std::string_view name);

}  // namespace brokerscope::sim::scenario
