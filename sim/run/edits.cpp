#include "sim/run/edits.h"

#include "sim/judge/trace/event_text.h"

#include <fmt/format.h>

#include <utility>

namespace brokerscope::sim {

Edits::Edits(World& world, std::vector<OuterAct> acts) : world_(world), acts_(std::move(acts)) {
    for (const OuterAct& act : acts_)
        if (!act.at.step) world_.at(act.at.at, Rank::edit, act.act);
}

void Edits::apply_due(core::Instant until) {
    for (; next_ < acts_.size(); ++next_) {
        const scenario::AtInstant& at = acts_[next_].at;
        if (!at.step) continue;
        const auto step = static_cast<std::uint64_t>(*at.step);
        if (world_.inputs() < step) return;
        if (world_.inputs() > step || world_.now() > at.at) {
            if (stale_.empty())
                stale_ =
                    fmt::format("the run has no input number {} at {}", step, format_time(at.at));
            continue;
        }
        if (at.at > until) return;
        world_.run_before(at.at);
        world_.at(at.at, Rank::edit, acts_[next_].act);
    }
}

}  // namespace brokerscope::sim
