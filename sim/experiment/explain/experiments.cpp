#include "sim/experiment/explain/experiments.h"

#include "sim/experiment/explain/contains.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/metric_names.h"
#include "sim/tell/report/figure_text.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

using FaultRole = cause::FaultRole::Role;

std::string_view role_name(FaultRole role) {
    constexpr std::string_view names[] = {"needed",     "contributes", "redundant", "mitigates",
                                          "irrelevant", "idle",        "untested"};
    return names[static_cast<std::size_t>(role)];
}

/// The faults that change which clients run.
std::vector<std::int32_t> starts_in(const scenario::Scenario& scenario) {
    std::vector<std::int32_t> starts;
    for (std::size_t i = 0; i < scenario.faults.size(); ++i)
        if (const std::string_view word = scenario::name_of(scenario.faults[i].action);
            word == scenario::Scale::word || word == scenario::Start::word)
            starts.push_back(static_cast<std::int32_t>(i));
    return starts;
}

/// Reruns in which `faults` are never removed. `reruns` outlives the result.
cause::Reruns keeping(const cause::Reruns& reruns, const std::vector<std::int32_t>& faults) {
    cause::Reruns kept = reruns;
    if (faults.empty()) return kept;
    kept.run = [&reruns, faults](scenario::Scenario scenario, std::uint64_t work_max) {
        for (const std::int32_t fault : faults)
            if (const auto at = static_cast<std::size_t>(fault);
                at < scenario.faults.size() && scenario.variant == reruns.scenario.variant)
                scenario.faults[at] = reruns.scenario.faults[at];
        return reruns.run(scenario, work_max);
    };
    return kept;
}

/// A rerun can duplicate the same record later and for another reason. The duplicate that is told
/// cannot be due to a fault that came after it.
bool precedes_its_faults(const cause::NeededFaults& needed, const Survey& survey) {
    if (!needed.example || !needed.example->event) return false;
    const trace::EventId event{*needed.example->event};
    const std::vector<std::int32_t> faults = needed.example_faults.value_or(needed.sufficient);
    return std::ranges::any_of(survey.firings, [&](const auto& fired) {
        return contains(faults, fired.first) && fired.second.first > event;
    });
}

Message message_for(const cause::FaultRole& one, bool is_main, bool is_cited,
                    const cause::NeededFaults& needed) {
    Message message =
        is_cited || one.spares_example ? Message::why_fault_suffices : Message::why_fault_can;
    if (one.role == FaultRole::needed)
        message =
            needed.sufficient.empty() ? Message::why_fault_mitigates : Message::why_fault_needed;
    if (one.role == FaultRole::needed && one.prolongs_another && !is_main)
        message = Message::why_fault_prolongs;
    if (one.role == FaultRole::contributes) message = Message::why_fault_contributes;
    if ((!is_main && one.role == FaultRole::mitigates) ||
        (one.role == FaultRole::contributes && (!is_main || needed.example_differs)))
        message = Message::why_fault_mitigates;
    if (one.role == FaultRole::untested || !one.without)
        message = needed.sufficient.size() == 1 && needed.is_minimal ? Message::why_fault_alone
                                                                     : Message::why_fault_in_set;
    if (message == Message::why_fault_alone && needed.example_differs)
        message = Message::why_kind_alone;
    return message;
}

}  // namespace

Experiments::Experiments(const Findings& findings, const cause::Harm& harm)
    : findings_(findings), words_(findings.words), harm_(harm) {
    // What is missing from a run cannot be removed from it.
    const bool is_absence =
        harm.kind == cause::Harm::Kind::not_reached ||
        (harm.kind == cause::Harm::Kind::figure && contains(check_names, harm.name));
    is_testable_ = !is_absence && cause::measure(harm, findings.outcome) > 0;
    if (!is_testable_) return;
    const Explainable& what = findings.what;
    if (what.reruns != nullptr) {
        // Without a consumer, every record is unread. Faults that start one are part of the setup.
        const std::vector<std::int32_t> setup =
            is_unread(harm) ? starts_in(what.reruns->scenario) : std::vector<std::int32_t>{};
        const cause::Reruns& reruns = reruns_ = keeping(*what.reruns, setup);
        excerpt_ = cause::make_excerpt(what.reader, reruns, findings.outcome, harm);
        const cause::Harm& tested = excerpt_ ? excerpt_->harm : harm;
        cause::Lab& lab = lab_.emplace(excerpt_ ? excerpt_->reruns : reruns,
                                       excerpt_ ? excerpt_->outcome : findings.outcome,
                                       cause::budget_after(what.report));
        needed_ = cause::find_needed_faults(lab, tested);
        // A rerun of a stored trace may number its events differently.
        if (excerpt_ && reruns.needs_control) {
            needed_.example = harm.example;
            needed_.example_needs.clear();
            needed_.example_faults.reset();
        }
        if (harm.name.starts_with("dup-") && precedes_its_faults(needed_, findings.survey)) {
            needed_.example_differs = true;
            needed_.example_needs.clear();
            for (const cause::FaultRole& one : needed_.faults)
                if (one.spares_example && !contains(needed_.sufficient, one.fault))
                    needed_.example_needs.push_back(one.fault);
            needed_.example_faults.reset();
        }
        std::erase_if(needed_.faults,
                      [&](const cause::FaultRole& one) { return contains(setup, one.fault); });
        test_own_case();

    } else if (what.try_out) {
        preventions_ = try_changes_by_callback(findings, harm);
    }
}

cause::Lab Experiments::extra_lab(std::uint64_t budget) const {
    return lab_ ? lab_->annex(budget) : cause::Lab(reruns_, findings_.outcome, 0);
}

void Experiments::try_changes() {
    if (!lab_) return;
    // For a check, the table has the better order, unless there is room for only a few reruns.
    const bool follows_facts = harm_.kind != cause::Harm::Kind::check || !lab_->can_afford(3);
    preventions_ = cause::find_preventions(
        *lab_, excerpt_ ? excerpt_->harm : harm_, needed_, findings_.what.variants,
        [&](const cause::Change& change) {
            return follows_facts && change.rows.size() == 1 && is_in_facts(change);
        });
    // Only sequence numbers stop a request that the producer has given up.
    for (cause::Attempt& fix : preventions_.fixes)
        if (told_.contains(Message::order_abandoned) && !fix.change.variant &&
            !contains(fix.change.settings, "enable.idempotence", &cause::Setting::key) &&
            std::exchange(fix.guaranteed, false))
            fix.reason = because::abandoned_request;
    // No setting keeps a record that was fully replicated, and then wiped everywhere.
    if (!told_.contains(Message::fact_last_replica_wiped) || facts_text_.contains("acks=") ||
        facts_text_.contains("min.insync"))
        return;
    for (cause::Attempt& fix : preventions_.fixes)
        if (fix.change.rows.size() == 1 &&
            contains(fix.change.settings, "acks", &cause::Setting::key) &&
            std::exchange(fix.guaranteed, false))
            fix.reason.clear();
}

bool Experiments::needs_no_fault() const {
    if (!is_testable_ || words_.scenario.came.outside != nullptr) return false;
    return needed_.tested ? needed_.sufficient.empty() : findings_.survey.firings.empty();
}

/// `, which was billing-2,` for the node that a role stood for.
std::string Experiments::victim_of(trace::EventId fired) const {
    TraceReader& reader = findings_.what.reader;
    const std::size_t first = reader.lower_bound(fired);
    const core::Instant time = reader.at(first).time;
    for (std::size_t place = first; place < reader.size() && reader.at(place).time == time;
         ++place) {
        const trace::Event& event = reader.at(place);
        const scenario::Client* client = words_.scenario.client(words_.name(event.node));
        if (event.cause == fired && client != nullptr && client->id != client->family)
            return words_.say(Message::word_victim, {{"who", client->id}});
    }
    return {};
}

std::string Experiments::describe(std::int32_t fault) const {
    const auto found = findings_.survey.firings.find(fault);
    if (found == findings_.survey.firings.end()) return {};
    const Firings& firings = found->second;
    constexpr std::ptrdiff_t actions_max = 3;
    std::vector<std::string> actions(
        firings.actions.begin(),
        firings.actions.begin() + std::min(std::ssize(firings.actions), actions_max));
    if (actions.size() < firings.actions.size()) actions.push_back(words_.say(Message::word_more));
    // These wait for a disk operation.
    const scenario::Fault* spec = words_.scenario.fault(fault);
    const bool is_armed = spec != nullptr && (scenario::name_of(spec->action) == "crash-at" ||
                                              scenario::name_of(spec->action) == "disk.error");
    const Message once = is_armed ? Message::word_armed : Message::word_fired_once;
    if (firings.count == 1 && actions.size() == 1 && actions.front().contains("owner("))
        actions.front() += victim_of(firings.first);
    return words_.say(firings.count == 1 ? once : Message::word_fired_often,
                      {{"what", words_.list(actions)},
                       {"count", firings.count},
                       {"time", duration_text(firings.time - core::Instant{})}});
}

std::string Experiments::described(const std::vector<std::int32_t>& faults) const {
    std::vector<std::string> items;
    items.reserve(faults.size());
    for (const std::int32_t fault : faults)
        items.push_back(words_.fault(fault) + words_.aside(describe(fault)));
    return items.empty() ? std::string() : words_.list(items);
}

std::vector<std::int32_t> Experiments::blamed() const {
    std::vector<std::int32_t> known;
    for (const cause::FaultRole& one : needed_.faults)
        if (contains(needed_.sufficient, one.fault) &&
            (one.role == FaultRole::needed || one.role == FaultRole::contributes ||
             contains(involved_, one.fault) || hands_over_leadership(one.fault)))
            known.push_back(one.fault);
    const bool has_result =
        contains(needed_.faults, FaultRole::needed, &cause::FaultRole::role) ||
        contains(needed_.faults, FaultRole::contributes, &cause::FaultRole::role);
    // To choose one of two untested faults would be a guess.
    if (needed_.is_minimal ||
        (!has_result && awaited_.empty() && !known.empty() && needed_.sufficient.size() == 2))
        return needed_.sufficient;
    if (!known.empty()) return known;
    for (const cause::FaultRole& one : needed_.faults)
        if (const auto fired = findings_.survey.firings.find(one.fault);
            contains(needed_.sufficient, one.fault) && one.role == FaultRole::untested &&
            fired != findings_.survey.firings.end() && fired->second.time <= harm_done_)
            known.push_back(one.fault);
    return known.empty() ? needed_.sufficient : known;
}

std::string Experiments::kept_repairs(const std::vector<std::int32_t>& faults) const {
    std::vector<std::int32_t> kept;
    for (const std::int32_t repair : needed_.repairs)
        if (!contains(faults, repair)) kept.push_back(repair);
    return words_.aside(
        kept.empty() ? "" : words_.say(Message::word_keeping, {{"faults", fault_list(kept)}}));
}

std::string Experiments::main_faults() const {
    if (const auto shown = evident(blamed());
        needed_.is_minimal && own().empty() && !needed_.example_differs && shown != blamed())
        return described_as_cause(shown);
    std::vector<std::int32_t> common, first, second = needed_.alternative;
    for (const std::int32_t fault : blamed())
        (std::erase(second, fault) > 0 ? common : first).push_back(fault);
    // The reruns have not shown that each of them matters.
    const auto is_guess = [&](const cause::FaultRole& one) {
        return contains(first, one.fault) && one.role == FaultRole::untested &&
               !contains(involved_, one.fault) && !hands_over_leadership(one.fault);
    };
    if (!needed_.is_minimal && first.size() > 1 && std::ranges::any_of(needed_.faults, is_guess))
        return words_.say(Message::word_one_or_more, {{"faults", described(blamed())}});
    const auto decides_the_case = [&](const cause::FaultRole& one) {
        return one.spares_example && contains(first, one.fault);
    };
    // Two unlike faults that each lift a stall over the threshold do not replace each other.
    if (common.empty() || first.size() != 1 || second.size() != 1 || is_alternative_idle_ ||
        std::ranges::any_of(needed_.faults, decides_the_case) ||
        (harm_.stall && action_of(first.front()) != action_of(second.front())))
        return described_as_cause(blamed());
    return words_.say(Message::word_with_either, {{"faults", described(common)},
                                                  {"first", described(first)},
                                                  {"second", described(second)}});
}

std::string Experiments::other_faults() const {
    const bool overlaps = std::ranges::find_first_of(needed_.alternative, needed_.sufficient) !=
                          needed_.alternative.end();
    return overlaps || is_alternative_idle_ ? std::string() : described(needed_.alternative);
}

std::vector<std::int32_t> Experiments::own() const {
    if (!retraced_.empty()) return retraced_;
    return needed_.example_faults.value_or(needed_.example_needs);
}

std::string Experiments::own_faults() const { return described_as_cause(evident(own())); }

std::string Experiments::listed_faults() const {
    return needed_.is_minimal ? described(evident(blamed())) : main_faults();
}

std::string Experiments::acting_faults() const {
    const std::vector<std::int32_t> faults = acting();
    return faults.empty() ? std::string() : described_as_cause(faults);
}

/// Whether it had fired when the stall started, and none of the blamed faults had.
bool Experiments::starts_the_stall(std::int32_t fault) const {
    const auto is_early = [&](std::int32_t one) {
        const auto fired = findings_.survey.firings.find(one);
        return harm_.stall && fired != findings_.survey.firings.end() &&
               fired->second.time <= harm_.stall->from + core::seconds(1);
    };
    return is_early(fault) && std::ranges::none_of(blamed(), is_early);
}

std::vector<std::int32_t> Experiments::acting() const {
    if (!retraced_.empty()) return retraced_;
    if (needed_.example_needs_no_fault) return {};
    const std::vector<std::int32_t> main = own().empty() ? blamed() : own();
    if (!main.empty() && own().empty() && needed_.example_differs && !involved_.empty() &&
        std::ranges::find_first_of(involved_, main) == involved_.end()) {
        const std::set<std::int32_t> cited(involved_.begin(), involved_.end());
        return {cited.begin(), cited.end()};
    }
    if (main.empty() || std::ranges::all_of(awaited_, [&](std::int32_t fault) {
            return contains(main, fault) ||
                   (own().empty() && !is_alternative_idle_ && contains(needed_.alternative, fault));
        }))
        return {};
    const bool is_cause_awaited =
        std::ranges::any_of(needed_.faults, [&](const cause::FaultRole& one) {
            return contains(awaited_, one.fault) && contains(main, one.fault) &&
                   (one.role == FaultRole::needed || one.role == FaultRole::contributes ||
                    (one.role == FaultRole::redundant && !harm_.stall &&
                     one.fault == awaited_.front()));
        });
    std::vector<std::int32_t> acting;
    for (const cause::FaultRole& one : needed_.faults) {
        // It lasted during the wait, but a rerun without it has the same case.
        if (is_cause_awaited && (!harm_.stall || one.fault != awaited_.front()) &&
            !starts_the_stall(one.fault) && one.role == FaultRole::irrelevant && one.without &&
            !one.spares_example && !contains(main, one.fault))
            continue;
        // It has ended a stall that others had caused.
        if (harm_.stall && one.without > value_before() * 2 && !contains(main, one.fault) &&
            !starts_the_stall(one.fault) &&
            contains(needed_.faults, FaultRole::needed, &cause::FaultRole::role))
            continue;
        const bool matters = !harm_.stall || one.role == FaultRole::needed ||
                             one.role == FaultRole::contributes || one.spares_example ||
                             contains(involved_, one.fault);
        if (contains(awaited_, one.fault) ||
            (contains(main, one.fault) && matters && !is_late(one.fault)))
            acting.push_back(one.fault);
    }
    if (acting == main) acting.clear();
    return acting;
}

bool Experiments::is_partial() const {
    return has_amplifiers_ || evident(blamed()) != blamed() ||
           (harm_.stall && needed_.without_any > harm_.amount / 3);
}

bool Experiments::names(std::int32_t fault) const {
    return contains(blamed(), fault) || contains(own(), fault) ||
           (needs_no_fault() && needed_.example_differs &&
            (contains(involved_, fault) || rooted_.contains(fault))) ||
           (contains(involved_, fault) && harm_.name.starts_with("dup-") && !harm_.who.empty() &&
            is_on_client(fault) && !is_dispensable(fault)) ||
           (contains(awaited_, fault) && !needed_.example_needs_no_fault &&
            (blamed().empty() || contains(acting(), fault) ||
             contains(needed_.alternative, fault)) &&
            (!needs_no_fault() || needed_.example_differs));
}

bool Experiments::is_indirect() const {
    const bool is_own_work = harm_.stall && told_.contains(Message::wait_failing_record);
    return (harm_.kind == cause::Harm::Kind::check || is_own_work) && !harm_.who.empty() &&
           std::ranges::find_first_of(needed_.sufficient, involved_) == needed_.sufficient.end();
}

std::string Experiments::extent() const {
    if (!excerpt_) return {};
    return words_.sentence(words_.say(
        Message::why_excerpt, {{"length", duration_text(excerpt_->until - core::Instant{})}}));
}

std::int64_t Experiments::value_before() const {
    return excerpt_ ? cause::value_of(excerpt_->harm, excerpt_->outcome)
                    : cause::value_of(harm_, findings_.outcome);
}

std::string Experiments::fault_list(const std::vector<std::int32_t>& faults) const {
    std::vector<std::string> names;
    names.reserve(faults.size());
    for (const std::int32_t fault : faults) names.push_back(words_.fault(fault));
    return words_.list(names);
}

Arguments Experiments::measured(std::int64_t value) const {
    // Reruns count only the violations that have the same consumer, topic and reason.
    const bool is_part = harm_.kind == cause::Harm::Kind::check &&
                         std::ranges::count(findings_.harms, harm_.name, &cause::Harm::name) > 1;
    std::string name = measure_name(harm_, words_);
    if (is_part || needed_.counts_a_part || harm_.kind == cause::Harm::Kind::stopped) {
        Message such = Message::measure_such;
        if (harm_.kind == cause::Harm::Kind::stopped) such = Message::measure_such_stops;
        name = words_.say(such, {{"check", harm_.name}, {"client", harm_.who}});
    }
    if (const FailureGroup* failure = findings_.failure_of(harm_.who);
        failure != nullptr && harm_.kind == cause::Harm::Kind::failed_sends &&
        (needed_.counts_a_part || !harm_.reason.empty() ||
         std::ranges::count(findings_.harms, harm_.kind, &cause::Harm::kind) > 1))
        name = words_.say(Message::measure_such_failures,
                          {{"client", harm_.who}, {"error", core::to_string(failure->error)}});
    return {{"measure", name},
            {"before", measure_text(harm_, value_before())},
            {"after", measure_text(harm_, value)}};
}

std::vector<Sentence> Experiments::own_fault_sentences(const std::vector<std::int32_t>& own) const {
    Message message = harm_.stall ? Message::why_own_stall : Message::why_own_faults;
    if (!needed_.example_faults) message = Message::why_own_needs;
    if (!retraced_.empty()) message = Message::why_same_steps;
    const std::string kept = message == Message::why_own_needs ? "" : kept_repairs(own);
    Sentence first{.text =
                       words_.sentence(words_.say(message, {{"faults", described(own) + kept}}))};
    for (const auto& [fault, firings] : findings_.survey.firings)
        if (contains(own, fault)) first.events.push_back(firings.first);
    const std::string others =
        needs_no_fault()
            ? words_.say(Message::why_others_without_faults,
                         measured(needed_.without_any.value_or(0)))
            : words_.say(Message::why_others_with_faults, {{"faults", described(blamed())}});
    std::vector<Sentence> sentences{first};
    if (!needed_.example_faults || !std::ranges::includes(blamed(), own))
        sentences.push_back({.text = words_.sentence(others)});
    if (excerpt_) sentences.push_back({.text = extent()});
    return sentences;
}

Sentence Experiments::incidental_sentence() const {
    const Arguments arguments{
        {"rest", fault_list(needed_.sufficient) + kept_repairs(needed_.sufficient)},
        {"faults", described(incidental_.faults)},
        {"seed", std::to_string(incidental_.seed)}};
    return {.text = words_.sentence(words_.say(Message::why_incidental, arguments))};
}

std::vector<Sentence> Experiments::fault_sentences() const {
    if (!own().empty()) return own_fault_sentences(own());
    std::vector<Sentence> sentences;
    const auto add = [&](Message message, const Arguments& arguments) {
        sentences.push_back({.text = words_.sentence(words_.say(message, arguments))});
    };
    if (excerpt_) sentences.push_back({.text = extent()});
    if (needs_no_fault() && needed_.example_differs)
        add(Message::why_others_without_faults, measured(needed_.without_any.value_or(0)));
    else if (needs_no_fault())
        add(needed_.without_any && !findings_.survey.firings.empty() ? Message::why_no_fault_rerun
                                                                     : Message::why_no_fault,
            measured(needed_.without_any.value_or(0)));
    if (!needed_.tested) {
        if (is_testable_ && findings_.what.reruns != nullptr && !needs_no_fault())
            add(reruns_.needs_control ? Message::why_not_rerun : Message::why_too_long_to_rerun,
                {});
        return sentences;
    }
    const std::vector<std::int32_t> main = blamed();
    std::vector<std::int32_t> irrelevant, untested, awaited, shifting;
    std::vector<cause::FaultRole> roles = needed_.faults;
    std::ranges::stable_partition(roles,
                                  [&](const auto& one) { return contains(main, one.fault); });
    for (const cause::FaultRole& one : roles) {
        if (contains(incidental_.faults, one.fault)) continue;
        const bool is_main = contains(main, one.fault);
        if (!is_main && one.role == FaultRole::untested &&
            !contains(needed_.alternative, one.fault))
            untested.push_back(one.fault);
        if (!is_main && one.role == FaultRole::irrelevant &&
            !contains(needed_.alternative, one.fault))
            (contains(awaited_, one.fault) ? awaited
             : one.spares_example || one.fault == missing_ || contains(involved_, one.fault)
                 ? shifting
                 : irrelevant)
                .push_back(one.fault);
        const bool mitigates = !is_main && one.role == FaultRole::mitigates && !needs_no_fault();
        if (!is_main && !mitigates && one.role != FaultRole::contributes &&
            one.role != FaultRole::needed)
            continue;
        const Message message = message_for(one, is_main, contains(involved_, one.fault), needed_);
        Arguments arguments = measured(one.without.value_or(0));
        arguments.emplace_back("fault",
                               words_.fault(one.fault) + words_.aside(describe(one.fault)));
        add(message, arguments);
        if (const auto fired = findings_.survey.firings.find(one.fault);
            fired != findings_.survey.firings.end())
            sentences.back().events = {fired->second.first};
    }
    if (!incidental_.faults.empty()) sentences.push_back(incidental_sentence());
    if (!main.empty() && needed_.without_any > 0 && harm_.kind == cause::Harm::Kind::check)
        add(Message::why_others_without_faults, measured(needed_.without_any.value_or(0)));
    if (!needed_.alternative.empty())
        add(Message::why_alternative,
            {{"faults", fault_list(needed_.alternative) + kept_repairs(needed_.alternative)}});
    if (!awaited.empty() && !needs_no_fault())
        add(Message::why_acting, {{"faults", fault_list(awaited)}});
    if (!shifting.empty() && !needs_no_fault())
        add(Message::why_similar_without, {{"faults", fault_list(shifting)}});
    if (!irrelevant.empty() && !needs_no_fault())
        add(needed_.example_differs ? Message::why_similar_without : Message::why_irrelevant,
            {{"faults", fault_list(irrelevant)}});
    if (!needed_.is_minimal && main == needed_.sufficient)
        add(Message::why_not_minimal, {});
    else if (!untested.empty() && !needs_no_fault())
        add(Message::why_untested, {{"faults", fault_list(untested)}});
    return sentences;
}

std::vector<FaultTrial> Experiments::fault_trials() const {
    std::vector<FaultTrial> trials;
    if (!needed_.tested) return trials;
    for (const cause::FaultRole& one : needed_.faults)
        trials.push_back(
            {one.fault, describe(one.fault), std::string(role_name(one.role)),
             contains(needed_.sufficient, one.fault) || contains(incidental_.faults, one.fault),
             one.without});
    return trials;
}

}  // namespace brokerscope::sim::narrative
