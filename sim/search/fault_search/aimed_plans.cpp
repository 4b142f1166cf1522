#include "sim/search/fault_search/aimed_plans.h"

#include "core/base/assert.h"
#include "sim/search/generate/dice.h"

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
    constexpr std::size_t first = 16;
    std::vector<Item> all;
    auto next = subtle.begin();
    for (std::size_t i = 0; i < usual.size(); ++i) {
        if (i >= first && i % 2 == 0 && next != subtle.end()) all.push_back(*next++);
        all.push_back(usual[i]);
    }
    all.insert(all.end(), next, subtle.end());
    return all;
}

std::size_t draw_pick(Dice& dice) { return static_cast<std::size_t>(dice.between(0, 9999)); }

}  // namespace

AimedPlans::AimedPlans(const scenario::Scenario& scenario,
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

PlannedFault AimedPlans::planned(std::size_t kind, ProtocolStep step) const {
    return {.kind = kind,
            .step = step,
            .details = {.duration = durations_[static_cast<std::size_t>(kinds_[kind].length)]}};
}

core::Duration AimedPlans::duration(FaultLength length) const {
    return durations_.at(static_cast<std::size_t>(length));
}

/// Without what only `for_everyone` aims at: other messages, and the kinds that come last.
AimedPlans::StepTotals AimedPlans::totals_of(const StepSurvey& survey) const {
    StepTotals totals;
    totals.fill(std::vector<std::int64_t>(kinds_.size()));
    for (const auto& [place, counts] : survey)
        for (std::size_t kind = 0; kind < kinds_.size(); ++kind)
            if (!is_other_message(place.step) && !kinds_[kind].is_aimed_last())
                totals.at(static_cast<std::size_t>(place.step))[kind] += counts.fitting[kind];
    return totals;
}

bool AimedPlans::occurs_in(const StepTotals& totals, ProtocolStep step) {
    return std::ranges::any_of(totals.at(static_cast<std::size_t>(step)),
                               [](std::int64_t count) { return count > 0; });
}

std::int64_t AimedPlans::occurrences(const PlannedFault& fault) const {
    return fault.place ? places_.at(*fault.place).fitting[fault.kind]
                       : baseline_.at(static_cast<std::size_t>(fault.step))[fault.kind];
}

std::vector<FaultPlan> AimedPlans::survey_plans() const {
    std::vector<FaultPlan> plans(1);
    for (const PlannedFault& opening : openings_) plans.push_back({opening});
    return plans;
}

std::vector<std::size_t> AimedPlans::kinds_at(const std::vector<std::int64_t>& counts,
                                              scenario::FaultModel model, std::size_t most) const {
    std::vector<std::size_t> found;
    for (std::size_t kind = 0; kind < kinds_.size() && found.size() < most; ++kind) {
        if (kinds_[kind].model == model && counts[kind] > 0 && !kinds_[kind].needs_sequel())
            found.push_back(kind);
    }
    return found;
}

/// Every kind of `model` at every step where it applies. After an opening fault, that is only the
/// steps that the fault can bring about, and only the riskiest if it comes from another model.
/// Kinds and steps are both ranked by risk, and pairs are ordered by the sum of their ranks, so
/// that a short search has tried the worst of each.
std::vector<AimedPlans::Combination> AimedPlans::combinations(
    const StepTotals& survey, scenario::FaultModel model,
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
std::vector<AimedPlans::Combination> AimedPlans::in_applications(scenario::FaultModel model) const {
    std::vector<std::vector<Combination>> by_step(baseline_.size());
    for (std::size_t index = 0; index < baseline_.size(); ++index)
        if (const auto step = static_cast<ProtocolStep>(index); is_in_application(step))
            for (const std::size_t kind : kinds_at(baseline_[index], model, 3))
                by_step[index].push_back({.kind = kind, .step = step});
    return interleaved(by_step);
}

/// Each kind of request is released at each of `release_steps`: at its next occurrence, and at a
/// later one. A fixed delay would rarely hit these windows, which last milliseconds.
std::vector<AimedPlans::Combination> AimedPlans::late_requests(scenario::FaultModel model) const {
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
std::vector<AimedPlans::Combination> AimedPlans::pairs(const StepTotals& survey,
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

std::vector<AimedPlans::Combination> AimedPlans::by_risk(
    const std::vector<StepSurvey>& surveys) const {
    std::vector<std::vector<Combination>> by_model;
    for (const scenario::FaultModel model : models_) {
        std::vector<std::vector<Combination>> sequences, mixed, paired;
        for (std::size_t i = 0; i < openings_.size(); ++i) {
            paired.push_back(pairs(totals_of(surveys[i + 1]), model, i));
            if (openings_[i].client.empty())
                (kinds_[openings_[i].kind].model == model ? sequences : mixed)
                    .push_back(combinations(totals_of(surveys[i + 1]), model, i));
        }
        by_model.push_back(
            blended(interleaved<Combination>({combinations(baseline_, model, std::nullopt),
                                              interleaved(sequences), interleaved(mixed)}),
                    interleaved<Combination>(
                        {late_requests(model), interleaved(paired), in_applications(model)})));
    }
    return interleaved(by_model);
}

/// `by_risk` draws among all occurrences of a step, so a busy topic or client takes nearly all its
/// faults. These give each one the riskiest fault, and the others by turns.
std::vector<AimedPlans::Combination> AimedPlans::for_everyone(scenario::FaultModel model) const {
    std::map<ProtocolStep, int> places_of_step;
    for (const auto& [place, counts] : places_) ++places_of_step[place.step];
    std::vector<Combination> all;
    std::size_t turn = 0;
    for (const auto& [place, counts] : places_) {
        const std::vector<std::size_t> kinds = kinds_at(counts.fitting, model, SIZE_MAX);
        const bool is_shared = places_of_step[place.step] > 1;
        const std::size_t other = kinds.size() > 1 ? 1 + (turn++ % (kinds.size() - 1)) : 0;
        for (std::size_t i = 0; i < kinds.size(); ++i)
            if (is_other_message(place.step) || kinds_[kinds[i]].is_aimed_last() ||
                (is_shared && (i == 0 || i == other)))
                all.push_back({.kind = kinds[i], .step = place.step, .place = place});
    }
    if (places_of_step[opening_step] > 1)
        std::ranges::copy(sequences_for_each_writer(model), std::back_inserter(all));
    return all;
}

/// An opening fault on its partition, and then the riskiest fault when one of its records is
/// acknowledged without all replicas. A survey shows those steps only for the writer that it hit.
std::vector<AimedPlans::Combination> AimedPlans::sequences_for_each_writer(
    scenario::FaultModel model) const {
    using enum ProtocolStep;
    std::vector<Combination> all;
    for (const auto& [place, counts] : places_) {
        if (place.step != opening_step) continue;
        for (std::size_t i = 0; i < openings_.size(); ++i) {
            if (kinds_[openings_[i].kind].model != model || !openings_[i].client.empty() ||
                counts.fitting[openings_[i].kind] == 0)
                continue;
            for (const std::size_t kind :
                 kinds_at(baseline_[static_cast<std::size_t>(acknowledged)], model, 1))
                for (const ProtocolStep step :
                     {acknowledged_on_leader_only, acknowledged_not_replicated})
                    for (const bool is_at_last : {false, true})
                        all.push_back({.opening = i,
                                       .kind = kind,
                                       .step = step,
                                       .is_at_last = is_at_last,
                                       .skipped = 0,
                                       .place = place});
        }
    }
    return all;
}

void AimedPlans::aim(const std::vector<StepSurvey>& surveys) {
    ASSERT(surveys.size() == openings_.size() + 1, "a survey for each of survey_plans()");
    places_ = surveys.front();
    baseline_ = totals_of(places_);
    aimed_ = by_risk(surveys);
    std::vector<Combination> rest;
    // A storm tries the less dangerous sequences of faults in the cluster much faster.
    for (std::size_t i = head; i < aimed_.size(); ++i)
        if (const std::optional<std::size_t> opening = aimed_[i].opening;
            !opening || !openings_[*opening].client.empty())
            rest.push_back(aimed_[i]);
    aimed_.resize(std::min(head, aimed_.size()));
    std::vector<std::vector<Combination>> spread;
    spread.reserve(models_.size());
    for (const scenario::FaultModel model : models_) spread.push_back(for_everyone(model));
    std::ranges::copy(interleaved<Combination>({rest, interleaved(spread)}),
                      std::back_inserter(aimed_));
}

std::vector<ProtocolStep> AimedPlans::steps() const {
    std::set<ProtocolStep> steps;
    for (const Combination& combination : aimed_) steps.insert(combination.step);
    return {steps.begin(), steps.end()};
}

FaultPlan AimedPlans::plan(std::size_t index, std::uint64_t seed) const {
    const Combination& combination = aimed_.at(index);
    Dice dice(seed, "aimed faults");
    FaultPlan plan;
    if (combination.opening) plan.push_back(openings_[*combination.opening]);
    plan.push_back(planned(combination.kind, combination.step));
    if (combination.is_at_last) plan.back().skipped = INT64_MAX;
    // An early occurrence leaves records to be sent and processed after the fault.
    PlannedFault& first = plan.front();
    first.place = combination.place;
    if (const std::optional<StepPlace>& place = combination.place; place && combination.opening)
        plan.back().place = StepPlace{combination.step, place->topic, place->client};
    first.skipped = combination.skipped.value_or(dice.between(0, occurrences(first) / 2));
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

}  // namespace brokerscope::sim
