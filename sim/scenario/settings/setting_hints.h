#pragma once
// Error messages for unknown settings, each with what to write instead.

#include "core/config/config_table.h"

#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

/// For a name that the role does not have. Suggests the name that was probably meant.
std::string unknown_setting(core::ConfigRole role, std::string_view name);
/// The same for a client with this `profile`.
std::string unknown_setting(core::ConfigRole role, std::string_view profile, std::string_view name);

}  // namespace brokerscope::sim::scenario
