#pragma once
// Kafka's configuration names as a scenario sets them: core/config's table, with the format's
// ways of writing durations and sizes.

#include "core/config/config_table.h"
#include "sim/scenario/values.h"

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

/// Kafka's text for `text` (durations become milliseconds, sizes bytes), or what is wrong with it:
/// an unknown name, one that is not modelled yet, an impossible value.
std::expected<std::string, std::string> normalize_setting(core::ConfigRole role,
                                                          std::string_view name,
                                                          std::string_view text);

/// The same for a name and a value as the client library `profile` spells them. The text is for
/// the name that `classify_setting` gives.
std::expected<std::string, std::string> normalize_setting(core::ConfigRole role,
                                                          std::string_view profile,
                                                          std::string_view name,
                                                          std::string_view text);

/// What contradicts itself in a node's settings taken together; nothing if nothing does.
std::optional<std::string> find_contradiction(core::ConfigRole role, const Settings& settings);
/// The same by the rules of the client library `profile`.
std::optional<std::string> find_contradiction(core::ConfigRole role, std::string_view profile,
                                              const Settings& settings);

/// A way to write the setting's value that `normalize_setting` reads back.
std::string write_setting(core::ConfigRole role, std::string_view name, std::string_view text);

/// Every modelled setting of the role with Kafka's default.
Settings setting_defaults(core::ConfigRole role);

/// `own`, and the defaults of everything else that may be said beside it: some settings may only be
/// left alone (session.timeout.ms with group.protocol=consumer), or mean something else when they
/// are not (reconnect.backoff.max.ms).
Settings with_defaults(core::ConfigRole role, const Settings& own);
Settings with_defaults(core::ConfigRole role, std::string_view profile, const Settings& own);

}  // namespace brokerscope::sim::scenario
