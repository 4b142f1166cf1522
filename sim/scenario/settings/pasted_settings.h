#pragma once
// Reduces the settings in a document to those that the simulation models, under their Java names.

#include "core/config/config_table.h"
#include "sim/scenario/format/shape.h"
#include "sim/scenario/yaml/document.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::scenario {

struct IgnoredSetting {
    Place place;
    std::string name;
    std::optional<core::ConfigRole> role = std::nullopt;
};

/// Translates librdkafka's names and values, and removes every setting that is not modeled. Returns
/// those that have no bearing on delivery; the others are errors.
std::vector<IgnoredSetting> keep_modeled_settings(Node& document, const Shape& shape,
                                                  Diagnostics& diagnostics);

/// Lists the names in one remark, if there are any.
void note_ignored_settings(const std::vector<IgnoredSetting>& ignored, Diagnostics& diagnostics);

}  // namespace brokerscope::sim::scenario
