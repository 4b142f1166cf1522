// Reruns that each test one claim about a set of faults. See needed_faults.h.

#include "sim/experiment/rerun/fault_sets.h"
#include "sim/experiment/rerun/needed_faults.h"
#include "sim/scenario/check_table.h"

#include <ranges>

namespace brokerscope::sim::cause {

namespace {

constexpr std::uint64_t other_seeds = 3;

/// Whether a healthy cluster sees such an action every day, as far as `harm` is concerned.
bool is_routine(const scenario::Action& action, const Harm& harm) {
    if (const auto* deletion = std::get_if<scenario::DeleteTopic>(&action.what))
        return harm.topic.empty() ? harm.name == Check::lost_unheard
                                  : deletion->topic != harm.topic;
    constexpr std::string_view words[] = {scenario::Reassign::word, scenario::Elect::word,
                                          scenario::SendMore::word, scenario::Delay::word};
    return std::ranges::count(words, scenario::name_of(action)) > 0;
}

Faults suspects_of(const scenario::Scenario& original) {
    Faults suspects;
    for (std::size_t i = 0; i < original.faults.size(); ++i)
        if (!is_repair_or_setup(original.faults[i].action))
            suspects.push_back(static_cast<std::int32_t>(i));
    return suspects;
}

}  // namespace

bool faults_suffice(Lab& lab, Harm harm, const std::vector<std::int32_t>& faults) {
    const Rerun* rerun =
        lab.run(without_faults(lab.scenario(), minus(suspects_of(lab.scenario()), faults)));
    if (rerun == nullptr || rerun->end != Rerun::End::finished) return false;
    harm.others = INT64_MAX;
    return measure(harm, rerun->outcome) >= enough_of(harm) &&
           (!harm.stall || has_stall(rerun->outcome, *harm.stall)) &&
           (!harm.example || has_case(harm, *harm.example, rerun->outcome));
}

std::vector<std::int32_t> faults_behind_steps(Lab& lab, const Harm& harm,
                                              const std::vector<Milestone>& steps,
                                              const std::vector<std::int32_t>& named,
                                              const std::vector<std::int32_t>& cited) {
    const Faults suspects = suspects_of(lab.scenario());
    const Faults others = minus(cited, named);
    if (steps.empty() || others.empty()) return {};
    const auto retraces = [&](const Faults& faults) -> std::optional<bool> {
        const Rerun* rerun = lab.run(without_faults(lab.scenario(), minus(suspects, faults)));
        if (rerun == nullptr || !rerun->timeline) return std::nullopt;
        if (faults != named && measure(harm, rerun->outcome) == 0) return false;
        const Timeline& timeline = *rerun->timeline;
        // Faults that only spread out what the configuration does anyway are no cause.
        if (!named.empty()) return timeline.has_sequence(steps);
        return std::ranges::all_of(steps,
                                   [&](const Milestone& step) { return timeline.has(step); });
    };
    if (retraces(named) != false) return {};
    for (const std::int32_t added : others) {
        Faults kept = named;
        kept.push_back(added);
        if (retraces(kept) != true) continue;
        // It has changed the steps, but not what they lead to.
        const Rerun* without = lab.run(without_faults(lab.scenario(), Faults{added}));
        if (without == nullptr || without->end != Rerun::End::finished ||
            measure(harm, without->outcome) == harm.amount)
            continue;
        for (const std::int32_t fault : minus(named, cited))
            if (std::ranges::count(suspects, fault) > 0 && retraces(minus(kept, {fault})) == true)
                std::erase(kept, fault);
        std::ranges::sort(kept);
        return kept;
    }
    return {};
}

bool faults_are_harmless(Lab& lab, const Harm& harm, const std::vector<std::int32_t>& faults) {
    const Rerun* rerun =
        lab.run(without_faults(lab.scenario(), minus(suspects_of(lab.scenario()), faults)));
    return rerun != nullptr && rerun->end == Rerun::End::finished &&
           measure(harm, rerun->outcome) == 0;
}

std::optional<std::uint64_t> find_seed_without_faults(Lab& lab, Harm harm) {
    scenario::Scenario calm = without_faults(lab.scenario(), suspects_of(lab.scenario()));
    harm.others = INT64_MAX;
    for (std::uint64_t tried = 0; tried < other_seeds; ++tried) {
        ++calm.seed;
        const Rerun* rerun = lab.run(calm);
        if (rerun != nullptr && rerun->end == Rerun::End::finished &&
            measure(harm, rerun->outcome) >= enough_of(harm))
            return calm.seed;
    }
    return std::nullopt;
}

std::vector<std::int32_t> faults_of_case(Lab& lab, const Harm& harm, const CheckRow::Seen& example,
                                         const std::vector<std::int32_t>& candidates) {
    Faults found;
    for (const std::int32_t fault : candidates) {
        if (is_repair_or_setup(lab.scenario().faults[static_cast<std::size_t>(fault)].action))
            continue;
        const Rerun* rerun = lab.run(without_faults(lab.scenario(), Faults{fault}));
        if (rerun != nullptr && rerun->end == Rerun::End::finished &&
            !has_case(harm, example, rerun->outcome))
            found.push_back(fault);
    }
    return found;
}

Incidental find_incidental_faults(Lab& lab, const Harm& harm, std::vector<std::int32_t> blamed,
                                  const std::vector<std::int32_t>& involved,
                                  const std::vector<std::int32_t>& over) {
    const scenario::Scenario& original = lab.scenario();
    const Faults suspects = suspects_of(original);
    blamed = minus(blamed, minus(blamed, suspects));
    const Faults doubtful = minus(blamed, involved);
    Incidental found;
    if (doubtful.empty() || doubtful == blamed) return found;
    Harm same = harm;
    same.others = INT64_MAX;
    const auto try_without = [&](const Faults& faults, std::uint64_t seed) {
        scenario::Scenario fewer = without_faults(original, minus(suspects, minus(blamed, faults)));
        fewer.seed = seed;
        const Rerun* rerun = lab.run(fewer);
        if (rerun == nullptr || rerun->end != Rerun::End::finished ||
            measure(same, rerun->outcome) < enough_of(harm))
            return;
        found = {faults, seed};
    };
    try_without(doubtful, original.seed);

    for (std::uint64_t seed = 1; seed <= other_seeds; ++seed)
        for (const std::int32_t fault : minus(doubtful, found.faults) | std::views::reverse) {
            // With another seed, other nodes lead, so that says little about the failure of a node.
            if (!is_routine(original.faults[static_cast<std::size_t>(fault)].action, harm) &&
                (harm.stall || std::ranges::count(over, fault) == 0))
                continue;
            Faults more = found.faults;
            more.insert(std::ranges::lower_bound(more, fault), fault);
            try_without(more, original.seed + seed);
        }
    return found;
}

bool faults_usually_suffice(Lab& lab, Harm harm, const std::vector<std::int32_t>& faults) {
    scenario::Scenario fewer =
        without_faults(lab.scenario(), minus(suspects_of(lab.scenario()), faults));
    harm.others = INT64_MAX;
    std::uint64_t hits = 0, misses = 0;
    while (std::max(hits, misses) <= other_seeds / 2) {
        ++fewer.seed;
        const Rerun* rerun = lab.run(fewer);
        ++(rerun != nullptr && rerun->end == Rerun::End::finished &&
                   measure(harm, rerun->outcome) >= enough_of(harm)
               ? hits
               : misses);
    }
    return hits > misses;
}

}  // namespace brokerscope::sim::cause
