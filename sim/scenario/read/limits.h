#pragma once
// How large a story may be. Each value in it may be within its own bounds, and all of them together
// still more than a machine can hold or a person will wait for: that is said before anything runs.

#include "sim/scenario/diagnostics.h"
#include "sim/scenario/format/shaped_value.h"
#include "sim/scenario/scenario.h"

#include <cstdint>

namespace brokerscope::sim::scenario {

/// Of all clients together.
inline constexpr std::int64_t records_max = 100'000'000;
/// Of one fault that comes again and again, and looks of one outbox.
inline constexpr std::int64_t strikes_max = 10'000'000;
inline constexpr std::int32_t topic_partitions_max = 10'000;
/// Of all topics together. Each takes about 14 kB.
inline constexpr std::int64_t replicas_max = 200'000;
/// With all their instances.
inline constexpr std::int64_t clients_max = 10'000;
/// What a record takes of memory while a run lasts, beside its own bytes.
inline constexpr std::int64_t record_memory = 70;

/// These two come first, because reading more than they allow would take long. False: a limit is
/// exceeded.
bool check_cluster_size(const Cluster& cluster, const ShapedValue& view, Diagnostics& diagnostics);
bool check_client_count(const ShapedValue& clients, Diagnostics& diagnostics);
/// Why no simulated broker can have these settings, although Kafka allows them.
std::optional<std::string> find_excess(const Settings& broker_settings);

/// `clients`: as the file has them, for their places.
void check_limits(const Scenario& scenario, const ShapedValue& clients, Diagnostics& diagnostics);
/// The part of it that concerns faults.
void check_limits_of_faults(const Scenario& scenario, Diagnostics& diagnostics);

/// How many records an entry sends before `bound` if nothing holds it up.
std::int64_t planned_records(const Send& send, core::Duration bound);

/// The bytes of memory that a run takes at least, by the records of its clients: whether a machine
/// has them, only it knows.
std::int64_t memory_needed(const Scenario& scenario);

}  // namespace brokerscope::sim::scenario
