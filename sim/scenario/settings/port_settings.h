#pragma once
// The broker settings that decide where clients connect, and who may. A simulation ignores nearly
// all of them. A server must apply or reject each one.

#include "sim/scenario/load.h"
#include "sim/scenario/settings/pasted_settings.h"

#include <optional>
#include <span>

namespace brokerscope::sim::scenario {

struct PortSetting {
    std::string name;
    /// It may be a secret. Nothing if an included file has a placeholder without a value.
    std::optional<std::string> value;
    std::string broker;  ///< empty: all of them
    std::string place;   ///< the start of a message: `FILE:LINE:COLUMN`, or the option
    bool is_included = false;
};

struct ServedScenario {
    Scenario scenario;
    /// Of two for the same broker, the later one applies.
    std::vector<PortSetting> port_settings = {};
    bool states_version = false;
    std::vector<std::string> unreadable_sets = {};  ///< their paths; only while it is loaded
};

bool is_port_setting(std::string_view name);

/// Like `load`, which it is defined next to.
std::expected<ServedScenario, Diagnostics> load_to_serve(std::string_view text,
                                                         std::string_view file,
                                                         const LoadOptions& options);

/// The names that a `Place` refers to: the scenario, each `--set`, and then the included files.
struct SourceNames {
    std::span<const std::string> names;
    std::size_t first_included = 0;
};

/// For the loader. `document` has its variant and every `--set` applied.
void read_port_settings(const Node& document, const std::vector<IgnoredSetting>& unfilled,
                        const SourceNames& sources, ServedScenario& served);

}  // namespace brokerscope::sim::scenario
