#pragma once
// `include`: replaces the names of real configuration files in a scenario with their settings.

#include "sim/scenario/settings/pasted_settings.h"
#include "sim/scenario/yaml/document.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

class Includes {
public:
    /// File names are relative to the directory of `sources[0]`, the scenario file. Each file that
    /// is read is added to `sources`, so that places can point into it. `sources` outlives this.
    explicit Includes(std::vector<std::string>& sources) : sources_(sources) {}

    /// Expands every `include` in `node`, which is at `path` in a scenario. True if there was one.
    bool expand(Node& node, std::vector<std::string> path = {});

    /// If `bytes` is a snapshot of a cluster: a scenario that includes it, with clients on its
    /// first topic.
    std::optional<std::string> scenario_around(std::string_view bytes);

    std::vector<Diagnostic> errors;
    std::vector<Diagnostic> remarks;
    /// Keys of the files that did not become settings.
    std::vector<IgnoredSetting> ignored;
    /// Broker settings without bearing on delivery whose placeholder has no value.
    std::vector<IgnoredSetting> unfilled;

private:
    class Reader;

    std::vector<std::string>& sources_;
    std::string snapshot_;
};

/// An error message if `bytes` is a Kafka configuration file rather than a scenario.
std::optional<std::string> mistaken_config_file(std::string_view path, std::string_view bytes);

}  // namespace brokerscope::sim::scenario
