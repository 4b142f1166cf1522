#pragma once
// Where two runs part, as a person would tell it: by what is notable in them.

#include "sim/judge/trace/trace_store.h"

#include <optional>

namespace brokerscope::sim::scene {

/// The instant of the first notable event, from time 0 on, that has no like in the other run: the
/// same kind on the same node, in the same order. Nothing if they never part.
std::optional<core::Instant> parting_of(TraceReader& one, TraceReader& other);

}  // namespace brokerscope::sim::scene
