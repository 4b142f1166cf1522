#pragma once
// The checks find the records that one group passed over. `lost-effect` counts the business records
// whose side effect never happened, in whichever stage they were lost, and only the account knows
// those.

#include "sim/judge/account/effects.h"

namespace brokerscope::sim {

/// These must keep their cases, which say why Kafka allows each loss.
inline constexpr std::array loss_findings{Check::lost_effect, Check::lost_delivery,
                                          Check::lost_acked, Check::lost_unheard};

/// Replaces the result of `lost-effect`, and completes that of `lost-silent`.
void count_lost_effects(const Sections& sections, const Account& account, const Effects& effects,
                        std::span<const EffectDetails> details, CheckResults& checks);

}  // namespace brokerscope::sim
