// Compares the results of the reruns with the story, to blame the faults that acted in this run.

#include "sim/experiment/explain/contains.h"
#include "sim/experiment/explain/experiments.h"
#include "sim/scenario/check_table.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace brokerscope::sim::narrative {

namespace {

using FaultRole = cause::FaultRole::Role;

/// The fault that an event belongs to, or that directly caused it.
std::optional<std::int32_t> fault_behind(TraceReader& reader, trace::EventId id) {
    for (int depth = 0; depth < 2; ++depth) {
        const std::size_t place = reader.lower_bound(id);
        if (place >= reader.size() || reader.at(place).id != id) break;
        const trace::Event& event = reader.at(place);
        if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload)) return fired->fault;
        if (const auto* hit = std::get_if<trace::FaultTouched>(&event.payload)) return hit->fault;
        id = event.cause;
    }
    return std::nullopt;
}

std::vector<std::int32_t> faults_over_before(const Findings& findings, Place start) {
    TraceReader& reader = findings.what.reader;
    const auto& firings = findings.survey.firings;
    std::vector<std::int32_t> over;
    for (Place place = 0; place < start && start < reader.size() && firings.size() > 1; ++place)
        if (const auto* ended = std::get_if<trace::FaultEnded>(&reader.at(place).payload);
            ended != nullptr && firings.contains(ended->fault) &&
            firings.at(ended->fault).count == 1)
            over.push_back(ended->fault);
    return over;
}

}  // namespace

/// The search has found another loss than the one that is told. Removes one fault at a time
/// instead.
void Experiments::test_own_case() {
    if (!needed_.example_differs || !needed_.example || !own().empty() ||
        needed_.sufficient.empty() || !harm_.name.starts_with("lost-"))
        return;
    std::vector<std::int32_t> untested;
    for (const cause::FaultRole& one : needed_.faults)
        if (one.role != FaultRole::idle && !one.without) untested.push_back(one.fault);
    cause::Lab lab = extra_lab(cause::budget_after(findings_.what.report) / 4 * 3);
    needed_.example_needs = cause::faults_of_case(lab, harm_, *needed_.example, untested);
    for (cause::FaultRole& one : needed_.faults)
        one.spares_example |= contains(needed_.example_needs, one.fault);
}

/// Faults that the case needs in addition, but that are not in its story, only chose the record.
bool Experiments::drop_bystanders() {
    std::vector<std::int32_t> extra = own();
    if (std::erase_if(extra, [&](std::int32_t fault) {
            return contains(needed_.sufficient, fault);
        }) < needed_.sufficient.size())
        return false;
    const bool are_idle = std::ranges::all_of(extra, [&](std::int32_t fault) {
        // This very run has the same case without it.
        if (const auto one = std::ranges::find(needed_.faults, fault, &cause::FaultRole::fault);
            harm_.name != Check::lost_acked && one != needed_.faults.end() && one->without &&
            !one->spares_example && !contains(involved_, fault))
            return true;
        const scenario::Fault* spec = words_.scenario.fault(fault);
        return spec != nullptr && scenario::name_of(spec->action) == scenario::SendMore::word;
    });
    // Which leader loses a record can depend on elections that no fact cites.
    if ((extra.empty() || !are_idle) &&
        (harm_.name == Check::lost_acked ||
         std::ranges::find_first_of(extra, involved_) != extra.end() ||
         std::ranges::find_first_of(needed_.sufficient, involved_) == needed_.sufficient.end()))
        return false;
    for (const cause::FaultRole& one : needed_.faults)
        if (contains(extra, one.fault) &&
            (one.role == FaultRole::contributes || one.role == FaultRole::needed))
            return false;
    needed_.example_faults.reset();
    needed_.example_needs.clear();
    needed_.example_differs = false;
    return true;
}

std::vector<std::int32_t> Experiments::evident(const std::vector<std::int32_t>& faults) const {
    std::vector<std::int32_t> kept = faults;
    if (std::ranges::find_first_of(faults, involved_) == faults.end()) return kept;
    const std::int64_t most = harm_.stall ? value_before() / 4 * 3 : (value_before() + 1) / 2;
    for (const cause::FaultRole& one : needed_.faults) {
        const scenario::Fault* spec = words_.scenario.fault(one.fault);
        if (spec == nullptr || one.without < most || contains(involved_, one.fault)) continue;
        // Which leader loses a record can depend on elections that no fact cites.
        const bool may_decide =
            harm_.name == Check::lost_acked && !is_on_client(one.fault) &&
            (one.spares_example || scenario::name_of(spec->action) == scenario::Elect::word);
        if (!may_decide && !shares_a_broker(one.fault)) std::erase(kept, one.fault);
    }
    return kept;
}

bool Experiments::is_late(std::int32_t fault) const {
    const auto fired = findings_.survey.firings.find(fault);
    return fired != findings_.survey.firings.end() && fired->second.time > harm_done_;
}

/// Of two sets that each suffice, one may have come too late, or had no part in this run.
bool Experiments::prefer_acting_set() {
    // No fact cites the request for an election, so its absence from the story says nothing.
    const auto is_election = [&](std::int32_t fault) {
        const scenario::Fault* spec = words_.scenario.fault(fault);
        return spec != nullptr && scenario::name_of(spec->action) == scenario::Elect::word;
    };
    const auto fit = [&](const std::vector<std::int32_t>& faults,
                         const std::vector<std::int32_t>& others) {
        return std::tuple(
            std::ranges::none_of(faults,
                                 [&](std::int32_t fault) {
                                     return is_late(fault) ||
                                            findings_.what.report.faults
                                                .at(static_cast<std::size_t>(fault))
                                                .vacuous();
                                 }),
            std::ranges::any_of(faults,
                                [&](std::int32_t fault) {
                                    return (contains(involved_, fault) || is_election(fault) ||
                                            (involved_.empty() && rooted_.contains(fault))) &&
                                           !contains(others, fault);
                                }),
            faults.size() > 1 && others.size() > 1 && !awaited_.empty() &&
                contains(faults, awaited_.front()),
            std::ranges::any_of(needed_.faults, [&](const cause::FaultRole& one) {
                // Without a fault that had no part in this run, the count stays exactly the same.
                return !harm_.stall && contains(faults, one.fault) &&
                       !contains(others, one.fault) && one.without != value_before();
            }));
    };
    for (const cause::FaultRole& one : needed_.faults)
        if (one.spares_example && !needed_.alternative.empty() &&
            contains(needed_.sufficient, one.fault) && !contains(needed_.alternative, one.fault)) {
            is_alternative_idle_ = true;
            return false;
        }
    const auto first = fit(needed_.sufficient, needed_.alternative);
    const auto second = fit(needed_.alternative, needed_.sufficient);
    if (needed_.alternative.empty() || first == second) return false;
    if (first < second) std::swap(needed_.sufficient, needed_.alternative);
    is_alternative_idle_ = true;
    return true;
}

/// The smallest set that suffices need not be the one that acted. Tries that of the story.
bool Experiments::prefer_involved(cause::Lab& lab) {
    std::vector<std::int32_t> acting;
    bool adds = false, drops = false;
    for (const cause::FaultRole& one : needed_.faults) {
        const bool acts = contains(involved_, one.fault) ||
                          (one.spares_example && contains(needed_.sufficient, one.fault)) ||
                          one.role == FaultRole::needed;
        if (acts) acting.push_back(one.fault);
        if (acts != contains(needed_.sufficient, one.fault)) (acts ? adds : drops) = true;
    }
    cause::Harm harm = excerpt_ ? excerpt_->harm : harm_;
    harm.example = needed_.example;
    if (!adds || !drops || !cause::faults_suffice(lab, harm, acting)) return false;
    needed_.alternative = std::exchange(needed_.sufficient, acting);
    needed_.example_differs = false;
    return is_alternative_idle_ = true;
}

/// That the first set misses the case says nothing about the set that has replaced it.
void Experiments::retest_example(cause::Lab& lab) {
    cause::Harm same = excerpt_ ? excerpt_->harm : harm_;
    same.example = needed_.example;
    if (needed_.example_differs && !needed_.sufficient.empty() &&
        cause::faults_suffice(lab, same, needed_.sufficient))
        needed_.example_differs = false;
}

/// A fault after the harm only keeps a rerun from ending early, or adds other cases.
bool Experiments::drop_late_faults() {
    std::vector<std::int32_t> timely = needed_.sufficient;
    for (const cause::FaultRole& one : needed_.faults)
        if (one.role != FaultRole::needed && one.without && !one.spares_example &&
            (is_late(one.fault) || (one.role == FaultRole::contributes && needed_.example &&
                                    !contains(involved_, one.fault))))
            std::erase(timely, one.fault);
    if (timely.empty() || timely == needed_.sufficient) return false;
    needed_.sufficient = std::move(timely);
    needed_.alternative.clear();
    return true;
}

/// A fault can look needed only because the run would end without it, and another fault with it.
bool Experiments::drop_prolonging() {
    if (needed_.sufficient.size() < 2) return false;
    for (const cause::FaultRole& one : needed_.faults)
        if (one.prolongs_another && one.role == FaultRole::needed &&
            !contains(involved_, one.fault) && is_on_client(one.fault) &&
            std::erase(needed_.sufficient, one.fault) > 0) {
            needed_.alternative.clear();
            return true;
        }
    return false;
}

/// Next to a needed fault that the story shows, the others may only change the number of cases.
bool Experiments::drop_amplifiers(cause::Lab& lab) {
    // Which leader loses a record can depend on elections that no fact cites.
    if (harm_.name == Check::lost_acked && !own().empty()) return false;
    const std::vector<std::int32_t> all = own().empty() ? needed_.sufficient : own();
    std::vector<std::int32_t> core;
    bool has_evident_cause = false;
    for (const cause::FaultRole& one : needed_.faults) {
        const bool is_needed = one.role == FaultRole::needed,
                   is_cited = contains(involved_, one.fault);
        const bool chose_leader = harm_.name == Check::lost_acked && one.spares_example &&
                                  told_.contains(Message::fact_elected_unclean) &&
                                  !is_on_client(one.fault) && shares_a_node(one.fault);
        if (contains(all, one.fault) &&
            ((is_needed && !one.triggers_another) || is_cited || chose_leader))
            core.push_back(one.fault);
        has_evident_cause |= is_needed && is_cited;
    }
    cause::Harm any = excerpt_ ? excerpt_->harm : harm_;
    any.example.reset();
    // Without a cut, a leader takes only its last few records with it.
    const auto is_dropped_cut = [&](std::int32_t fault) {
        const scenario::Fault* spec = words_.scenario.fault(fault);
        return !contains(core, fault) && spec != nullptr &&
               scenario::name_of(spec->action) == "cut";
    };
    if (harm_.name != Check::lost_acked || std::ranges::none_of(all, is_dropped_cut))
        any.amount = 1;
    if (harm_.stall || harm_.kind == cause::Harm::Kind::figure || !has_evident_cause ||
        core.empty() || core == all || !cause::faults_suffice(lab, any, core))
        return false;
    needed_.sufficient = std::move(core);
    needed_.alternative.clear();
    needed_.example_faults.reset();
    needed_.example_needs.clear();
    needed_.example_differs = false;
    return has_amplifiers_ = true;
}

/// A fault can look needed only because it keeps another one from changing the run.
bool Experiments::keep_cited(cause::Lab& lab) {
    std::vector<std::int32_t> cited = own();
    cause::Harm same = excerpt_ ? excerpt_->harm : harm_;
    same.example = needed_.example;
    same.amount = 1;
    if (harm_.name == Check::lost_acked || !same.example ||
        std::erase_if(cited, [&](std::int32_t fault) { return !contains(involved_, fault); }) ==
            0 ||
        cited.empty() || !cause::faults_suffice(lab, same, cited))
        return false;
    needed_.example_faults = std::move(cited);
    return true;
}

/// Whether the story is about what happened to a consumer, which did not wait for the cluster.
bool Experiments::is_of_consumer() const {
    return harm_.kind == cause::Harm::Kind::check && !harm_.who.empty() && awaited_.empty();
}

/// Minimizes a set that the search has not. Faults that nothing waited long for go first.
bool Experiments::drop_spare(cause::Lab& lab) {
    cause::Harm harm = excerpt_ ? excerpt_->harm : harm_;
    harm.example = needed_.example;
    const std::size_t size = needed_.sufficient.size();
    for (const bool is_cited : {false, true})
        for (cause::FaultRole& one : needed_.faults | std::views::reverse) {
            std::vector<std::int32_t> rest = needed_.sufficient;
            if (contains(involved_, one.fault) != is_cited || (is_cited && !harm_.stall) ||
                one.role == FaultRole::needed || one.spares_example ||
                contains(needed_.repairs, one.fault) ||
                (!awaited_.empty() && awaited_.front() == one.fault) ||
                std::erase(rest, one.fault) == 0 || rest.empty() ||
                !cause::faults_suffice(lab, harm, rest))
                continue;
            needed_.sufficient = std::move(rest);
            if (one.role == FaultRole::untested) one.role = FaultRole::irrelevant;
        }
    needed_.is_minimal |= size > 1 && needed_.sufficient.size() == 1;
    return needed_.sufficient.size() < size;
}

/// Drops the faults that only changed the timing or a random choice.
bool Experiments::drop_incidental(cause::Lab& lab) {
    if (is_indirect() && needed_.sufficient.size() == 1 && !harm_.stall && needed_.without_any == 0)
        calm_seed_ = cause::find_seed_without_faults(lab, excerpt_ ? excerpt_->harm : harm_);
    incidental_ = cause::find_incidental_faults(lab, excerpt_ ? excerpt_->harm : harm_,
                                                needed_.sufficient, involved_, over_);
    // Their removal from this very run says more than a rerun that lacks other faults too, unless
    // the story is about a consumer alone.
    if (incidental_.seed == words_.scenario.seed && !is_of_consumer() &&
        std::ranges::any_of(needed_.faults, [&](const cause::FaultRole& one) {
            return one.role == FaultRole::needed && contains(incidental_.faults, one.fault) &&
                   (!is_on_client(one.fault) || shares_a_node(one.fault));
        }))
        incidental_ = {};
    if (incidental_.faults.empty()) return false;
    std::erase_if(needed_.sufficient,
                  [&](std::int32_t fault) { return contains(incidental_.faults, fault); });
    needed_.is_minimal |= needed_.sufficient.size() == 1;
    needed_.alternative.clear();
    return true;
}

bool Experiments::weigh(const std::vector<Fact>& facts) {
    for (const Fact& fact : facts) {
        facts_text_ += fact.statement.text + ' ';
        if (fact.message) told_.insert(*fact.message);
        if (!fact.is_side_wait) rooted_.insert(fact.roots.begin(), fact.roots.end());
        if (fact.awaited_fault) {
            awaited_.push_back(*fact.awaited_fault);
            involved_.push_back(*fact.awaited_fault);
        }
        for (const trace::EventId event : fact.events)
            if (const auto fault = fault_behind(findings_.what.reader, event);
                fault && !fact.is_covered)
                involved_.push_back(*fault);
    }
    TraceReader& reader = findings_.what.reader;
    if (!facts.empty() && !harm_.stall)
        if (const Place last = std::ranges::max(facts, {}, &Fact::place).place;
            last < reader.size())
            harm_done_ = reader.at(last).time;
    if (!needed_.tested || is_unread(harm_)) return false;
    // A node that has missed a new leader has missed an election.
    for (const cause::FaultRole& one : needed_.faults)
        if (const scenario::Fault* spec = words_.scenario.fault(one.fault);
            spec != nullptr &&
            (one.role == FaultRole::needed || one.role == FaultRole::contributes ||
             one.role == FaultRole::redundant || one.spares_example) &&
            (told_.contains(Message::wait_stale_metadata) ||
             (told_.contains(Message::fact_stale_leader) && one.spares_example &&
              contains(needed_.sufficient, one.fault))) &&
            scenario::name_of(spec->action) == scenario::Elect::word)
            involved_.push_back(one.fault);
    for (const cause::FaultRole& one : needed_.faults)
        if (has_left_its_mark(one.fault) && !is_late(one.fault)) involved_.push_back(one.fault);
    // A run without faults has similar harm, but this case is spent waiting for a fault.
    if ((harm_.stall || told_.contains(Message::fact_moved_past)) && needs_no_fault() &&
        !awaited_.empty() &&
        (!facts.front().roots.empty() ||
         (harm_.stall &&
          std::abs(needed_.without_any.value_or(0) - harm_.amount) > harm_.amount / 20)))
        needed_.example_differs = true;
    if (!facts.empty())
        over_ = faults_over_before(findings_, std::ranges::min(facts, {}, &Fact::place).place);

    cause::Lab lab = extra_lab(cause::Lab::default_budget / 3);
    if (!own().empty()) return drop_bystanders() || drop_amplifiers(lab) || keep_cited(lab);
    const cause::NeededFaults found = needed_;
    bool has_changed = prefer_acting_set() || prefer_involved(lab) || drop_late_faults();
    if (has_changed) drop_late_faults();
    if (needed_.sufficient == found.alternative) retest_example(lab);
    // The story may suggest a set, but a rerun has the last word.
    if (needed_.sufficient != found.sufficient && needed_.sufficient != found.alternative &&
        !is_of_consumer() &&
        cause::faults_are_harmless(lab, excerpt_ ? excerpt_->harm : harm_, needed_.sufficient))
        needed_ = found;
    if (drop_prolonging() || drop_amplifiers(lab)) return true;
    if (needed_.sufficient != found.sufficient || !needed_.is_minimal)
        has_changed |= drop_spare(lab);
    return drop_incidental(lab) || has_changed || !needed_.is_minimal;
}

}  // namespace brokerscope::sim::narrative
