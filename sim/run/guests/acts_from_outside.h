#pragma once
// Faults that whoever steers a run asks for while it goes on, in the words of a scenario file: a
// map with `do`, and perhaps `when`, `after`, `for`, `until`, `id`. JSON is YAML, too.

#include "sim/scenario/scenario.h"

#include <expected>
#include <string>
#include <string_view>

namespace brokerscope::sim {

class Run;

/// With the faults that were asked for while it ran, numbered as reports number them.
scenario::Scenario with_acts(scenario::Scenario scenario);

/// `whole`: the scenario as it is now, with whoever has come, their topics, and earlier acts.
/// Error: sentences that say what is wrong.
std::expected<scenario::Fault, std::string> read_act(scenario::Scenario whole,
                                                     std::string_view entry);
/// The same for a run as it is now.
std::expected<scenario::Fault, std::string> read_act_for(const Run& run, std::string_view entry);
/// Reads the act and lets `run` receive it. Returns the number of its fault.
std::expected<std::size_t, std::string> perform_act(Run& run, const std::string& entry);
/// The same for an act of a recording: `whole` is the scenario as it was in the end.
std::expected<scenario::Fault, std::string> read_past_act(scenario::Scenario whole,
                                                          std::string_view entry);

}  // namespace brokerscope::sim
