#pragma once
// bootstrap.servers: which brokers of a scenario a client knows from the beginning.

#include "sim/scenario/scenario.h"

#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

/// The ids of the brokers that `servers` names ("broker-1:9092,broker-2:9092"), all of the
/// cluster's if it is empty; or what is wrong with it.
std::expected<std::vector<std::string>, std::string> bootstrap_brokers(std::string_view servers,
                                                                       const Cluster& cluster);

}  // namespace brokerscope::sim::scenario
