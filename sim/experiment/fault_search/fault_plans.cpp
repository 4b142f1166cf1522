#include "sim/experiment/fault_search/fault_plans.h"

#include "sim/experiment/generate/dice.h"

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Sequences start at a write, so that the producer still has work when the cluster is degraded.
constexpr ProtocolStep opening_step = ProtocolStep::produce_in_flight;

/// The first item of each list, then the second of each, and so on.
template <class Item>
std::vector<Item> interleaved(const std::vector<std::vector<Item>>& lists) {
    std::vector<Item> all;
    for (std::size_t i = 0;; ++i) {
        const std::size_t before = all.size();
        for (const std::vector<Item>& list : lists)
            if (i < list.size()) all.push_back(list[i]);
        if (all.size() == before) return all;
    }
}

std::size_t draw_pick(Dice& dice) { return static_cast<std::size_t>(dice.between(0, 9999)); }

}  // namespace

FaultPlans::FaultPlans(const scenario::Scenario& scenario,
                       const std::vector<scenario::FaultModel>& models)
    : models_(models), kinds_(fault_kinds_of(models)) {
    for (std::size_t i = 0; i < durations_.size(); ++i)
        durations_[i] = duration_of(static_cast<FaultLength>(i), scenario);
}

PlannedFault FaultPlans::planned(std::size_t kind, ProtocolStep step) const {
    return {.kind = kind,
            .step = step,
            .details = {.duration = durations_[static_cast<std::size_t>(kinds_[kind].length)]}};
}

std::int64_t FaultPlans::occurrences(std::size_t kind, ProtocolStep step) const {
    return baseline_[static_cast<std::size_t>(step)][kind];
}

std::vector<FaultPlan> FaultPlans::survey_plans() const {
    std::vector<FaultPlan> plans(1);
    for (std::size_t kind = 0; kind < kinds_.size(); ++kind)
        if (kinds_[kind].opens_sequence) plans.push_back({planned(kind, opening_step)});
    return plans;
}

/// Every kind of `model` at every step where it applies. After an opening fault, that is only the
/// steps that the fault can bring about, and only the riskiest if it comes from another model.
/// Kinds and steps are both ranked by risk, and pairs are ordered by the sum of their ranks, so
/// that a short search has tried the worst of each.
std::vector<FaultPlans::Combination> FaultPlans::combinations(
    const StepSurvey& survey, scenario::FaultModel model,
    std::optional<std::size_t> opening) const {
    std::vector<std::pair<std::size_t, Combination>> ranked;
    std::size_t step_rank = 0;
    for (std::size_t index = 0; index < survey.size(); ++index) {
        const auto step = static_cast<ProtocolStep>(index);
        if (step == ProtocolStep::transaction_open) step_rank = 0;  // these have their own ranking
        if (opening && !follows_from_faults(step)) continue;
        if (opening && kinds_[*opening].model != model && !exposes_a_record(step)) continue;
        std::size_t kind_rank = 0;
        for (std::size_t kind = 0; kind < kinds_.size(); ++kind) {
            if (kinds_[kind].model != model || survey[index][kind] == 0) continue;
            const std::size_t rank = step_rank + kind_rank++;
            ranked.push_back({rank, {opening, kind, step, false}});
            if (!opening || !exposes_a_record(step)) continue;
            // The first such record may have waited so long for the ISR to shrink that it is on the
            // disk. The last one is fresh, but the opening fault may be about to end. Whether there
            // is a fresh one depends on how records were batched, so it gets a second chance.
            ranked.push_back({rank, {opening, kind, step, true}});
            if (rank == 0) ranked.push_back({1, {opening, kind, step, true}});
        }
        if (kind_rank > 0) ++step_rank;
    }
    std::ranges::stable_sort(ranked, {}, [](const auto& entry) { return entry.first; });
    std::vector<Combination> all;
    all.reserve(ranked.size());
    for (const auto& entry : ranked) all.push_back(entry.second);
    return all;
}

void FaultPlans::aim(const std::vector<StepSurvey>& surveys) {
    baseline_ = surveys.front();
    const std::vector<FaultPlan> openings = survey_plans();
    std::vector<std::vector<Combination>> by_model;
    for (const scenario::FaultModel model : models_) {
        std::vector<std::vector<Combination>> sequences, mixed;
        for (std::size_t i = 1; i < openings.size(); ++i) {
            const std::size_t kind = openings[i].front().kind;
            (kinds_[kind].model == model ? sequences : mixed)
                .push_back(combinations(surveys[i], model, kind));
        }
        by_model.push_back(interleaved<Combination>({combinations(baseline_, model, std::nullopt),
                                                     interleaved(sequences), interleaved(mixed)}));
    }
    aimed_ = interleaved(by_model);
}

std::vector<ProtocolStep> FaultPlans::aimed_steps() const {
    std::set<ProtocolStep> steps;
    for (const Combination& combination : aimed_) steps.insert(combination.step);
    return {steps.begin(), steps.end()};
}

FaultPlan FaultPlans::plan(std::uint64_t seed) const {
    if (seed == 0 || seed > aimed_.size()) return random_plan(seed);
    const Combination& combination = aimed_[seed - 1];
    Dice dice(seed, "aimed faults");
    FaultPlan plan;
    if (combination.opening) plan.push_back(planned(*combination.opening, opening_step));
    plan.push_back(planned(combination.kind, combination.step));
    if (combination.is_at_last) plan.back().skipped = INT64_MAX;
    // An early occurrence leaves records to be sent and processed after the fault.
    PlannedFault& first = plan.front();
    first.skipped = dice.between(0, occurrences(first.kind, first.step) / 2);
    for (PlannedFault& fault : plan) fault.details.pick = draw_pick(dice);
    return plan;
}

FaultPlan FaultPlans::random_plan(std::uint64_t seed) const {
    if (aimed_.empty()) return {};
    Dice dice(seed, "random faults");
    FaultPlan plan;
    const auto count = static_cast<std::size_t>(dice.chance(10) ? 1 : dice.between(2, faults_max));
    Combination like;
    while (plan.size() < count) {
        const bool is_first = plan.empty();
        // Half of the sequences are completed as they were aimed, at other occurrences.
        if (plan.size() != 1 || !like.opening || dice.chance(50)) {
            // The lower of two draws favors the riskier combinations.
            const std::int64_t one = dice.between(0, std::ssize(aimed_) - 1);
            const std::int64_t other = dice.between(0, std::ssize(aimed_) - 1);
            like = aimed_[static_cast<std::size_t>(std::min(one, other))];
        }
        PlannedFault fault = is_first && like.opening ? planned(*like.opening, opening_step)
                                                      : planned(like.kind, like.step);
        // A step that only faults bring about has no count in the run without them.
        const std::int64_t usual = occurrences(fault.kind, fault.step);
        const std::int64_t most = is_first          ? usual
                                  : dice.chance(50) ? 3
                                                    : std::max<std::int64_t>(usual, 20);
        if (!dice.chance(25)) fault.skipped = dice.between(0, most);
        // With an arbitrary duration, the end of the fault races with the timeouts.
        if (dice.chance(50)) {
            const auto length = static_cast<std::size_t>(dice.between(0, fault_length_count - 2));
            const std::int64_t longest_ms = durations_[length].ns / core::milliseconds(1).ns;
            fault.details.duration = core::milliseconds(dice.between(1, longest_ms));
        }
        fault.details.pick = draw_pick(dice);
        fault.details.takes_any_broker = dice.chance(25);
        fault.details.keeps_some_pages = dice.chance(40);
        fault.takes_any_step = true;
        fault.waits_for_recovery = !is_first && dice.chance(25);
        plan.push_back(fault);
    }
    return plan;
}

}  // namespace brokerscope::sim
