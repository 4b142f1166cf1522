#pragma once
// Recognizes the settings whose values must never be printed or stored.

#include <string_view>

namespace brokerscope::sim::config_files {

/// Whether a setting or variable of this name may hold a password, key, token or JAAS line. Case
/// and the kind of separator do not matter.
bool is_secret_name(std::string_view name);

}  // namespace brokerscope::sim::config_files
