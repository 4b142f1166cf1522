#pragma once
// The setting that is meant to prevent a harm, and the same script with that setting. Whether it
// helps is for the run to show.

#include "sim/judge/view/harm.h"
#include "sim/teach/sandbox/model/script.h"

#include <cstdint>
#include <optional>
#include <span>

namespace brokerscope::sim::sandbox {

enum class Remedy : std::uint8_t { acks_all, idempotence, commit_after };

/// Nothing if the script has used that setting all along.
std::optional<Remedy> remedy_for(const Harm& harm, const Script& script);
/// Among the harm that lasts; null: none has one.
const Harm* first_with_remedy(std::span<const Harm> harms, const Script& script);
/// The same actions at the same times, with the remedy from the start.
Script with_remedy(Script script, Remedy remedy);

}  // namespace brokerscope::sim::sandbox
