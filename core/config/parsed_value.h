#pragma once
// Kafka accepts several spellings of a value. All settings pass through `parsed_value`, so the rest
// of the code sees only one.

#include "core/config/config_table.h"

#include <string>
#include <string_view>

namespace brokerscope::core {

/// `text` as Kafka prints it after parsing it (ConfigDef.parseType and convertToString): " +05 " is
/// "5", "TRUE" is "true", ".5" is "0.5". A text that Kafka cannot parse is only trimmed.
std::string parsed_value(const ConfigKey& key, std::string_view text);

}  // namespace brokerscope::core
