#pragma once
// The names of the fault models, as `--faults` and `fault.models` spell them.

#include "sim/scenario/scenario.h"

#include <array>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

/// In the order of the enumerators.
inline constexpr std::array<std::string_view, 7> fault_model_names{
    "one-broker", "one-rack", "network", "clients", "power", "operations", "errors"};

std::string_view to_string(FaultModel model);
/// `one-broker,network`.
std::string to_string(const std::vector<FaultModel>& models);
/// Reads `network,one-broker`. The result is sorted and has no duplicates.
std::expected<std::vector<FaultModel>, std::string> parse_fault_models(std::string_view text);

}  // namespace brokerscope::sim::scenario
