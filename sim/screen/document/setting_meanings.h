#pragma once
// What each modeled setting means, in a sentence. The facts are those of Kafka 4.1's configuration
// reference.

#include "core/config/config_table.h"

#include <string>
#include <string_view>

namespace brokerscope::sim {

/// Empty if the setting is not modeled.
std::string meaning_of(core::ConfigRole role, std::string_view name, std::string_view language);

/// The same for the keys of a scenario that the settings form has.
std::string meaning_of_key(std::string_view name, std::string_view language);

}  // namespace brokerscope::sim
