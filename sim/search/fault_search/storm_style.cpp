#include "sim/search/fault_search/storm_style.h"

#include <algorithm>
#include <map>

namespace brokerscope::sim {

namespace {

/// What the faults of a storm outlast. Long faults would hide what brief ones can do.
enum class StormScale : std::uint8_t { nothing, failover, any_timeout };

/// The share of a large model's kinds is drawn. A small model takes part or not.
std::vector<std::size_t> draw_storm_kinds(const std::vector<FaultKind>& kinds, StormScale scale,
                                          Dice& dice) {
    std::map<scenario::FaultModel, std::vector<std::size_t>> by_model;
    for (std::size_t i = 0; i < kinds.size(); ++i) {
        // A new member needs a node from the start, and a delay does the work of a hold. Only a
        // request's timeout ends a silent loss.
        if (kinds[i].needs_sequel() || kinds[i].act == FaultKind::Act::join ||
            (kinds[i].act == FaultKind::Act::lose_silently && scale != StormScale::any_timeout))
            continue;
        by_model[kinds[i].model].push_back(i);
    }
    const std::int64_t percent =
        scale == StormScale::nothing ? dice.between(10, 45) : dice.between(30, 60);
    std::vector<std::size_t> chosen;
    while (chosen.empty())
        for (const auto& [model, own] : by_model) {
            const bool is_large = own.size() > 5;
            if (!dice.chance(is_large ? 90 : 60)) continue;
            for (const std::size_t kind : own)
                if (dice.chance(is_large ? percent : 60)) chosen.push_back(kind);
        }
    return chosen;
}

}  // namespace

FaultDetails StormStyle::Stream::draw_details(Dice& dice) const {
    const std::int64_t usual_ms = std::max<std::int64_t>(usual.ns / core::milliseconds(1).ns, 100);
    std::int64_t ms = dice.between(usual_ms / 2, usual_ms * 5 / 4);
    if (dice.chance(25)) ms >>= dice.between(1, 5);
    FaultDetails details{.duration = core::milliseconds(ms)};
    details.pick = static_cast<std::size_t>(dice.between(0, 9999));
    details.keeps_some_pages = dice.chance(30);
    return details;
}

StormStyle draw_storm_style(const AimedPlans& plans, core::Duration length, Dice& dice) {
    using enum StormScale;
    const StormScale scale = dice.pick(std::vector{nothing, failover, failover, any_timeout});
    const bool is_dense = scale == nothing;
    const core::Duration longest =
        is_dense ? core::seconds(dice.between(2, 5))
                 : plans.duration(scale == failover ? FaultLength::failover : FaultLength::lag);
    StormStyle style{.faults_per_stall = is_dense ? dice.between(5, 20) : dice.between(1, 2),
                     .faults_per_outage = is_dense ? 100 : dice.between(2, 12),
                     .calm = is_dense ? 1 : 3,
                     .waits_for_traffic = dice.chance(85)};
    const std::vector<std::size_t> kinds = draw_storm_kinds(plans.kinds(), scale, dice);
    // Each kind is rarer among many, and in a long storm.
    const core::Duration share = length * std::ssize(kinds) / (is_dense ? 600 : 300);
    for (const std::size_t kind : kinds) {
        const FaultLength own = plans.kinds()[kind].length;
        core::Duration usual =
            std::min({plans.duration(own == FaultLength::brief ? FaultLength::failover : own),
                      longest, length * 2 / 3});
        if (dice.chance(30))
            usual = std::min(usual, dice.pick(std::vector{core::milliseconds(500), core::seconds(2),
                                                          core::seconds(5)}));
        core::Duration gap = share * dice.pick(std::vector{1, 2, 4, 8, 16}) / 4;
        if (!is_dense) gap = gap + (usual * dice.between(0, 2) / 2);
        style.streams.push_back({kind, usual, gap});
    }
    return style;
}

}  // namespace brokerscope::sim
