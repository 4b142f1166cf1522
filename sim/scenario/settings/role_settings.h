#pragma once
// Which settings count on which role. Brokers and controllers accept the same names, but Kafka
// reads most of them on one role only (ControllerServer.scala, BrokerServer.scala).

#include "sim/scenario/scenario.h"

#include <array>
#include <cstdint>
#include <string_view>

namespace brokerscope::sim::scenario {

enum class ReadBy : std::uint8_t { brokers, controllers, both };
ReadBy role_reading(std::string_view name, core::Fixes fixes);

/// A combined controller has the settings of its broker.
const Settings& controller_settings(const Cluster& cluster, const Controller& controller);

/// The settings in which to look up the cluster-wide value of `name`. Any controller can be the
/// active one, so where they differ, the one that guarantees the least counts.
const Settings& settings_deciding(const Cluster& cluster, std::string_view name);

/// In a small cluster, their default of 3 is lowered. An explicit value is not.
inline constexpr std::array<std::string_view, 2> internal_replication_factors{
    "offsets.topic.replication.factor", "transaction.state.log.replication.factor"};

}  // namespace brokerscope::sim::scenario
