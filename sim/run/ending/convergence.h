#pragma once
// Whether replicas had to converge by the end of a run.

#include "core/metadata/metadata_image.h"
#include "sim/events/impairments.h"
#include "sim/judge/invariant/invariants.h"
#include "sim/scenario/scenario.h"

namespace brokerscope::sim {

/// Checks Q-conv when the audit starts, unless the run did not settle or a server is impaired.
void judge_convergence(const scenario::Scenario& scenario, const Impairments& impairments,
                       const trace::NameTable& names, trace::EventId audit, core::Instant time,
                       Invariants& invariants);

/// Leaves Q-conv unchecked, and returns true, if only an unclean election can give some partition
/// a leader again. Its ISR and ELR are empty, and its last known leader was cleared by a change of
/// min.insync.replicas or removed by a reassignment.
bool excuse_leaderless(const core::MetadataImage& image, bool settings_can_change,
                       Invariants& invariants);

/// A follower can have as many records as its new leader, but other ones, until its next fetch.
/// Without one of Kafka's fixes it may keep them forever, so there is nothing to wait for.
bool awaits_truncation(const scenario::Scenario& scenario, const Invariants& invariants);

}  // namespace brokerscope::sim
