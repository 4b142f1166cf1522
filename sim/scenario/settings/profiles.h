#pragma once
// Client libraries differ in what they do when nobody says anything. Only differences in settings
// stand here; what a library does with offsets that nobody commits is the application's matter
// (sim/world/app).

#include "core/config/config_table.h"
#include "sim/scenario/values.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

/// `own`, and where it is silent what the client library `profile` does other than Kafka 4.1.
Settings with_profile(Settings own, std::string_view profile, core::ConfigRole role);

/// A warning if the consumer lists assignors that its library would reject.
std::optional<std::string> doubt_about_assignors(const Settings& consumer,
                                                 std::string_view profile);

/// Settings that clients once took and Kafka 4.1 refuses to start with: changes them to what they
/// came to then, so that a file that ran goes on running. Says so, for a person, for each.
std::vector<std::string> take_as_before(Settings& settings, core::ConfigRole role);

}  // namespace brokerscope::sim::scenario
