#include "sim/experiment/fault_search/fault_plans.h"

#include "core/base/assert.h"
#include "sim/experiment/generate/dice.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Sequences start at a write, so that the producer still has work when the cluster is degraded.
constexpr ProtocolStep opening_step = ProtocolStep::produce_in_flight;

/// A late request can undo or join whatever has just been started or confirmed.
constexpr std::array release_steps{ProtocolStep::transaction_open,
                                   ProtocolStep::commit_response_in_flight,
                                   ProtocolStep::acknowledged, ProtocolStep::transaction_ended};
constexpr std::int64_t release_spread = 6;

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

/// Starts with the first items of `usual`, which find most mistakes, so that a short search has
/// them all. After those, every third item is from `subtle`.
template <class Item>
std::vector<Item> blended(const std::vector<Item>& usual, const std::vector<Item>& subtle) {
    constexpr std::size_t head = 16;
    std::vector<Item> all;
    auto next = subtle.begin();
    for (std::size_t i = 0; i < usual.size(); ++i) {
        if (i >= head && i % 2 == 0 && next != subtle.end()) all.push_back(*next++);
        all.push_back(usual[i]);
    }
    all.insert(all.end(), next, subtle.end());
    return all;
}

bool occurs_in(const StepSurvey& survey, ProtocolStep step) {
    return std::ranges::any_of(survey[static_cast<std::size_t>(step)],
                               [](std::int64_t count) { return count > 0; });
}

std::size_t draw_pick(Dice& dice) { return static_cast<std::size_t>(dice.between(0, 9999)); }

}  // namespace

FaultPlans::FaultPlans(const scenario::Scenario& scenario,
                       const std::vector<scenario::FaultModel>& models)
    : models_(models), kinds_(fault_kinds_of(models)) {
    for (std::size_t i = 0; i < durations_.size(); ++i)
        durations_[i] = duration_of(static_cast<FaultLength>(i), scenario);
    std::set<std::string> members;
    for (const scenario::Client& client : scenario.clients)
        if (client.consumer && !client.consumer->group().empty()) members.insert(client.family);
    for (std::size_t kind = 0; kind < kinds_.size(); ++kind) {
        if (kinds_[kind].opens_sequence) openings_.push_back(planned(kind, opening_step));
        // Two harmless faults open windows that a calm run lacks. After a pause, a consumer's
        // timers fire while it works on the records that have arrived. After a join, it has a
        // rival.
        if (kinds_[kind].length != FaultLength::commit && kinds_[kind].act != FaultKind::Act::join)
            continue;
        for (const std::string& member : members) {
            openings_.push_back(planned(kind, ProtocolStep::fetch_in_flight));
            openings_.back().client = member;
        }
    }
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
    for (const PlannedFault& opening : openings_) plans.push_back({opening});
    return plans;
}

std::vector<std::size_t> FaultPlans::kinds_at(const std::vector<std::int64_t>& counts,
                                              scenario::FaultModel model, std::size_t most) const {
    std::vector<std::size_t> found;
    for (std::size_t kind = 0; kind < kinds_.size() && found.size() < most; ++kind) {
        const bool needs_sequel =
            kinds_[kind].act == FaultKind::Act::hold || kinds_[kind].length == FaultLength::commit;
        if (kinds_[kind].model == model && counts[kind] > 0 && !needs_sequel) found.push_back(kind);
    }
    return found;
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
        if (is_in_application(step)) break;
        if (step == ProtocolStep::transaction_open) step_rank = 0;  // these have their own ranking
        if (opening && !follows_from_faults(step)) continue;
        if (opening && kinds_[openings_[*opening].kind].model != model && !exposes_a_record(step))
            continue;
        std::size_t kind_rank = 0;
        for (const std::size_t kind : kinds_at(survey[index], model, SIZE_MAX)) {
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

/// A crash between each two actions of an application, then a pause, then a shutdown.
std::vector<FaultPlans::Combination> FaultPlans::in_applications(scenario::FaultModel model) const {
    std::vector<std::vector<Combination>> by_step(baseline_.size());
    for (std::size_t index = 0; index < baseline_.size(); ++index)
        if (const auto step = static_cast<ProtocolStep>(index); is_in_application(step))
            for (const std::size_t kind : kinds_at(baseline_[index], model, 3))
                by_step[index].push_back({.kind = kind, .step = step});
    return interleaved(by_step);
}

/// Each kind of request is released at each of `release_steps`: at its next occurrence, and at a
/// later one. A fixed delay would rarely hit these windows, which last milliseconds.
std::vector<FaultPlans::Combination> FaultPlans::late_requests(scenario::FaultModel model) const {
    const auto hold = std::ranges::find(kinds_, FaultKind::Act::hold, &FaultKind::act);
    if (hold == kinds_.end() || hold->model != model) return {};
    const auto kind = static_cast<std::size_t>(hold - kinds_.begin());
    // A request does the most harm within its own protocol. There, its content matters too, such as
    // commit or abort, so the first few are held in turn.
    constexpr std::int64_t in_turn = 4;
    std::vector<std::vector<Combination>> related, unrelated;
    for (const ProtocolStep release : release_steps) {
        for (std::size_t index = 0; index < baseline_.size(); ++index) {
            const std::int64_t count = baseline_[index][kind];
            if (count == 0 || !occurs_in(baseline_, release)) continue;
            const Combination next{
                .kind = kind, .step = static_cast<ProtocolStep>(index), .release = release};
            const bool is_related = (next.step >= ProtocolStep::transaction_open) ==
                                    (release >= ProtocolStep::transaction_open);
            std::vector<Combination>& tries = (is_related ? related : unrelated).emplace_back();
            if (!is_related) tries.push_back(next);
            for (std::int64_t i = 0; is_related && i < std::min(count, in_turn); ++i)
                tries.emplace_back(next).skipped = i;
            tries.emplace_back(next).spread = release_spread;
        }
    }
    std::vector<Combination> all = interleaved(related);
    std::ranges::copy(interleaved(unrelated), std::back_inserter(all));
    return all;
}

/// A second fault at each step that only the opening fault has brought about, unless `combinations`
/// has it. After a fault on a consumer, also at that consumer's other steps.
std::vector<FaultPlans::Combination> FaultPlans::pairs(const StepSurvey& survey,
                                                       scenario::FaultModel model,
                                                       std::size_t opening) const {
    const PlannedFault& first = openings_[opening];
    const bool is_on_consumer = !first.client.empty() && kinds_[first.kind].model == model;
    // A long pause differs from a crash only if another member takes over meanwhile.
    const std::size_t most = kinds_[first.kind].act == FaultKind::Act::join ? 2 : 1;
    std::vector<Combination> found, others;
    for (std::size_t index = 0; index < survey.size(); ++index) {
        const auto step = static_cast<ProtocolStep>(index);
        if (follows_from_faults(step)) continue;
        for (const std::size_t kind : kinds_at(survey[index], model, most)) {
            if (!occurs_in(baseline_, step))
                found.push_back({.opening = opening, .kind = kind, .step = step});
            else if (is_on_consumer)
                others.push_back({.opening = opening,
                                  .kind = kind,
                                  .step = step,
                                  .spread = survey[index][kind] - 1});
        }
    }
    found.insert(found.end(), others.begin(), others.end());
    return found;
}

void FaultPlans::aim(const std::vector<StepSurvey>& surveys) {
    ASSERT(surveys.size() == openings_.size() + 1, "a survey for each of survey_plans()");
    baseline_ = surveys.front();
    std::vector<std::vector<Combination>> by_model;
    for (const scenario::FaultModel model : models_) {
        std::vector<std::vector<Combination>> sequences, mixed, paired;
        for (std::size_t i = 0; i < openings_.size(); ++i) {
            paired.push_back(pairs(surveys[i + 1], model, i));
            if (openings_[i].client.empty())
                (kinds_[openings_[i].kind].model == model ? sequences : mixed)
                    .push_back(combinations(surveys[i + 1], model, i));
        }
        by_model.push_back(
            blended(interleaved<Combination>({combinations(baseline_, model, std::nullopt),
                                              interleaved(sequences), interleaved(mixed)}),
                    interleaved<Combination>(
                        {late_requests(model), interleaved(paired), in_applications(model)})));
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
    if (combination.opening) plan.push_back(openings_[*combination.opening]);
    plan.push_back(planned(combination.kind, combination.step));
    if (combination.is_at_last) plan.back().skipped = INT64_MAX;
    // An early occurrence leaves records to be sent and processed after the fault.
    PlannedFault& first = plan.front();
    first.skipped =
        combination.skipped.value_or(dice.between(0, occurrences(first.kind, first.step) / 2));
    for (PlannedFault& fault : plan) fault.details.pick = draw_pick(dice);
    if (!first.client.empty()) {
        // As in the survey, where the second fault's step is known to follow.
        first.skipped = 0;
        plan.back().client = first.client;
    }
    if (combination.release)
        plan.push_back({.kind = combination.kind, .step = *combination.release, .releases = true});
    if (combination.spread > 0) plan.back().skipped = dice.between(1, combination.spread);
    return plan;
}

FaultPlan FaultPlans::random_plan(std::uint64_t seed) const {
    if (aimed_.empty()) return {};
    Dice dice(seed, "random faults");
    FaultPlan plan;
    const auto count = static_cast<std::size_t>(dice.chance(10) ? 1 : dice.between(2, faults_max));
    Combination like;
    for (std::size_t added = 0; added < count; ++added) {
        const bool is_first = plan.empty();
        // Half of the sequences are completed as they were aimed, at other occurrences.
        if (plan.size() != 1 || !like.opening || dice.chance(50)) {
            // The lower of two draws favors the riskier combinations.
            const std::int64_t one = dice.between(0, std::ssize(aimed_) - 1);
            const std::int64_t other = dice.between(0, std::ssize(aimed_) - 1);
            like = aimed_[static_cast<std::size_t>(std::min(one, other))];
        }
        PlannedFault fault =
            is_first && like.opening ? openings_[*like.opening] : planned(like.kind, like.step);
        // A step that only faults bring about has no count in the run without them.
        const std::int64_t usual = occurrences(fault.kind, fault.step);
        const std::int64_t most = is_first          ? usual
                                  : dice.chance(50) ? 3
                                                    : std::max<std::int64_t>(usual, 20);
        if (!dice.chance(25)) fault.skipped = dice.between(0, most);
        // With an arbitrary duration, the end of the fault races with the timeouts.
        if (dice.chance(50)) {
            const auto length = static_cast<std::size_t>(
                dice.between(0, static_cast<std::int64_t>(FaultLength::lag)));
            const std::int64_t longest_ms = durations_[length].ns / core::milliseconds(1).ns;
            fault.details.duration = core::milliseconds(dice.between(1, longest_ms));
        }
        fault.details.pick = draw_pick(dice);
        fault.details.takes_any_broker = dice.chance(25);
        fault.details.keeps_some_pages = dice.chance(40);
        fault.takes_any_step = true;
        fault.waits_for_recovery = !is_first && dice.chance(25);
        plan.push_back(fault);
        if (like.release)
            plan.push_back({.kind = like.kind,
                            .step = *like.release,
                            .skipped = dice.between(0, release_spread),
                            .details = fault.details,
                            .takes_any_step = true,
                            .releases = true});
    }
    return plan;
}

}  // namespace brokerscope::sim
