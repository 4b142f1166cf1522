#pragma once
// Which rows of the account belong to which piece of work. Private to effects.cpp.

#include "sim/judge/account/effects.h"

namespace brokerscope::sim {

struct EffectPlan {
    std::string effect;  ///< empty: the work of one group, or a log
    AccountEntry::Work work = AccountEntry::Work::written;
    EffectEntry::Role role = EffectEntry::Role::final;
    /// Where the work is done. The sources of one worker are adjacent.
    std::vector<RowSource> direct = {};
    /// The processors through which records get there.
    std::vector<RowSource> upstream = {};
    /// The effect is also that of a service.
    const Section* calls = nullptr;
};

std::vector<EffectPlan> plan_effects(const Sections& sections);

}  // namespace brokerscope::sim
