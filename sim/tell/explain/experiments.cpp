#include "sim/tell/explain/experiments.h"

#include "sim/scenario/check_table.h"
#include "sim/scenario/metric_names.h"
#include "sim/tell/explain/contains.h"
#include "sim/tell/report/figure_text.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

using FaultRole = cause::FaultRole::Role;
using Result = cause::Attempt::Result;

std::string_view role_name(FaultRole role) {
    constexpr std::string_view names[] = {"needed",     "contributes", "redundant", "mitigates",
                                          "irrelevant", "idle",        "untested"};
    return names[static_cast<std::size_t>(role)];
}

std::string_view result_name(Result result) {
    constexpr std::string_view names[] = {"prevents", "avoids-fault", "avoids-work", "reduces",
                                          "does-not-help"};
    return names[static_cast<std::size_t>(result)];
}

std::string cost_text(const cause::Cost& cost, const Words& words) {
    const bool is_count = cost.kind == cause::Cost::Kind::failed_sends;
    const auto value = [&](std::int64_t amount) {
        return is_count ? std::to_string(amount) : duration_text(core::Duration{amount});
    };
    return words.say(Message::tried_rises,
                     {{"name", is_count ? words.say(Message::measure_failed) : cost.metric},
                      {"before", value(cost.before)},
                      {"after", value(cost.after)}});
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
        const cause::Reruns reruns = keeping(*what.reruns, setup);
        excerpt_ = cause::make_excerpt(what.reader, reruns, findings.outcome, harm);
        const cause::Harm& tested = excerpt_ ? excerpt_->harm : harm;
        cause::Lab lab(excerpt_ ? excerpt_->reruns : reruns,
                       excerpt_ ? excerpt_->outcome : findings.outcome,
                       cause::budget_after(what.report));
        needed_ = cause::find_needed_faults(lab, tested);
        // A rerun of a stored trace may number its events differently.
        if (excerpt_ && reruns.needs_control) {
            needed_.example = harm.example;
            needed_.example_faults.reset();
        }
        if (harm.name.starts_with("dup-") && precedes_its_faults(needed_, findings.survey)) {
            needed_.example_differs = true;
            needed_.example_faults.reset();
        }
        std::erase_if(needed_.faults,
                      [&](const cause::FaultRole& one) { return contains(setup, one.fault); });
        preventions_ = cause::find_preventions(lab, tested, needed_, what.variants);
    } else if (what.try_out) {
        preventions_ = try_changes_by_callback(findings, harm);
    }
}

bool Experiments::needs_no_fault() const {
    if (!is_testable_ || words_.scenario.came.outside != nullptr) return false;
    return needed_.tested ? needed_.sufficient.empty() : findings_.survey.firings.empty();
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
            (one.role == FaultRole::needed || one.role == FaultRole::contributes))
            known.push_back(one.fault);
    return needed_.is_minimal || known.empty() ? needed_.sufficient : known;
}

std::string Experiments::main_faults() const { return described(blamed()); }

std::string Experiments::other_faults() const { return described(needed_.alternative); }

std::string Experiments::own_faults() const {
    return needed_.example_faults ? described(*needed_.example_faults) : std::string();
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
    if (is_part || needed_.counts_a_part) {
        Message such = Message::measure_such;
        if (harm_.kind == cause::Harm::Kind::stopped) such = Message::measure_such_stops;
        if (harm_.kind == cause::Harm::Kind::failed_sends) such = Message::measure_such_failures;
        if (such != Message::measure_such_failures || harm_.reason.empty())
            name = words_.say(such, {{"check", harm_.name}, {"client", harm_.who}});
    }
    return {{"measure", name},
            {"before", measure_text(harm_, value_before())},
            {"after", measure_text(harm_, value)}};
}

std::vector<Sentence> Experiments::own_fault_sentences(const std::vector<std::int32_t>& own) const {
    Sentence first{.text = words_.sentence(words_.say(
                       own.size() == 1 ? Message::why_own_fault : Message::why_own_faults,
                       {{"faults", described(own)}}))};
    for (const auto& [fault, firings] : findings_.survey.firings)
        if (contains(own, fault)) first.events.push_back(firings.first);
    const std::string others =
        words_.say(Message::why_others_with_faults, {{"faults", main_faults()}});
    std::vector<Sentence> sentences{first, {.text = words_.sentence(others)}};
    if (excerpt_) sentences.push_back({.text = extent()});
    return sentences;
}

std::vector<Sentence> Experiments::fault_sentences() const {
    if (needed_.example_faults) return own_fault_sentences(*needed_.example_faults);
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
            add(Message::why_not_rerun, {});
        return sentences;
    }
    const std::vector<std::int32_t> main = blamed();
    std::vector<std::int32_t> irrelevant, untested;
    for (const cause::FaultRole& one : needed_.faults) {
        const bool is_main = contains(main, one.fault);
        if (!is_main && one.role == FaultRole::untested &&
            !contains(needed_.alternative, one.fault))
            untested.push_back(one.fault);
        if (!is_main && one.role == FaultRole::irrelevant) irrelevant.push_back(one.fault);
        const bool mitigates = !is_main && one.role == FaultRole::mitigates && !needs_no_fault();
        if (!is_main && !mitigates && one.role != FaultRole::contributes &&
            one.role != FaultRole::needed)
            continue;
        Message message = Message::why_fault_suffices;
        if (one.role == FaultRole::needed) message = Message::why_fault_needed;
        if (one.role == FaultRole::contributes) message = Message::why_fault_contributes;
        if (mitigates ||
            (one.role == FaultRole::contributes && (!is_main || needed_.example_differs)))
            message = Message::why_fault_mitigates;
        if (one.role == FaultRole::untested || !one.without)
            message = needed_.sufficient.size() == 1 && needed_.is_minimal
                          ? Message::why_fault_alone
                          : Message::why_fault_in_set;
        Arguments arguments = measured(one.without.value_or(0));
        arguments.emplace_back("fault",
                               words_.fault(one.fault) + words_.aside(describe(one.fault)));
        add(message, arguments);
        if (const auto fired = findings_.survey.firings.find(one.fault);
            fired != findings_.survey.firings.end())
            sentences.back().events = {fired->second.first};
    }
    if (!needed_.alternative.empty())
        add(Message::why_alternative, {{"faults", fault_list(needed_.alternative)}});
    if (!irrelevant.empty() && !needs_no_fault())
        add(needed_.example_differs ? Message::why_similar_without : Message::why_irrelevant,
            {{"faults", fault_list(irrelevant)}});
    if (!needed_.is_minimal && main == needed_.sufficient)
        add(Message::why_not_minimal, {});
    else if (!untested.empty() && !needs_no_fault())
        add(Message::why_untested, {{"faults", fault_list(untested)}});
    return sentences;
}

std::string Experiments::setting_text(const cause::Setting& setting, bool as_it_was) const {
    const auto is_absent = [](const std::string& value) {
        return value.empty() || value == "null";
    };
    const std::string& value = as_it_was ? setting.was : setting.value;
    const bool is_behavior = setting.owner == cause::Setting::Owner::application;
    const Arguments arguments{{"key", setting.key}};
    if (setting.key == "without")
        return words_.say(as_it_was ? Message::word_missing_fixes : Message::word_all_fixes);
    if (value == std::to_string(INT64_MAX)) return words_.say(Message::word_default, arguments);
    if (!is_absent(value)) return setting.key + (is_behavior ? ": " : "=") + value;
    if (setting.key == "sink") return words_.say(Message::word_no_inbox);
    // A change that removes something does not record what it was.
    if (as_it_was && is_absent(setting.value)) return words_.say(Message::word_present, arguments);
    return words_.say(as_it_was || is_behavior ? Message::word_unset : Message::word_default,
                      arguments);
}

/// `acks=all and retries=5 for shop`, with the settings of each owner together.
std::string Experiments::settings_text(const cause::Change& change, bool as_they_were) const {
    using Owner = cause::Setting::Owner;
    std::vector<std::pair<std::string, std::vector<std::string>>> owners;
    for (const cause::Setting& setting : change.settings) {
        // The assignment only spells out the new replication factor.
        if (setting.key == "replicas" && !change.variant) continue;
        std::string owner = setting.target;
        if (setting.owner == Owner::topic)
            owner = words_.say(Message::word_topic, {{"topic", setting.target}});
        if (owner.empty()) owner = words_.say(Message::word_the_cluster);
        if (owners.empty() || owners.back().first != owner) owners.push_back({owner, {}});
        if (std::string text = setting_text(setting, as_they_were);
            !contains(owners.back().second, text))
            owners.back().second.push_back(std::move(text));
    }
    std::vector<std::string> parts;
    parts.reserve(owners.size());
    for (const auto& [owner, settings] : owners)
        parts.push_back(words_.say(Message::word_settings_for,
                                   {{"settings", words_.list(settings)}, {"owner", owner}}));
    return words_.join(parts, Message::word_plus);
}

std::string Experiments::describe(const cause::Change& change) const {
    if (!change.variant) return settings_text(change, false);
    if (change.variant->empty()) return words_.say(Message::word_base_scenario);
    std::string title;
    for (const scenario::VariantInfo& known : findings_.what.scenario.variants)
        if (known.name == *change.variant) title = known.title.in(words_.language);
    return words_.say(Message::word_variant, {{"name", *change.variant}}) + words_.aside(title);
}

std::optional<Sentence> Experiments::settings_that_mattered() const {
    // The best fix may change more than this run needed, in order to give a guarantee.
    const cause::Change* smallest = nullptr;
    for (const std::vector<cause::Attempt>* attempts : {&preventions_.fixes, &preventions_.others})
        for (const cause::Attempt& attempt : *attempts) {
            const std::size_t size = attempt.change.settings.size();
            if (attempt.result == Result::prevents && size > 0 &&
                (smallest == nullptr || size < smallest->settings.size()))
                smallest = &attempt.change;
        }
    // Of several changes together, no single one was shown to matter.
    if (smallest == nullptr || smallest->rows.size() > 1) return std::nullopt;
    // A change is made for all producers of a topic, but the story is about one of them.
    cause::Change own = *smallest;
    const auto& example = needed_.example;
    if (example && example->records.size() == 1) {
        const std::string& record = example->records.front();
        const scenario::Client* sender =
            words_.scenario.client(record.substr(0, record.rfind('/')));
        if (sender != nullptr && contains(own.settings, sender->family, &cause::Setting::target))
            std::erase_if(own.settings, [&](const cause::Setting& one) {
                return one.owner == cause::Setting::Owner::producer && one.target != sender->family;
            });
    }
    return Sentence{
        .text = words_.sentence(
            words_.say(own.settings.size() > 1 ? Message::why_some_settings : Message::why_settings,
                       {{"settings", settings_text(own, true)}}))};
}

std::string Experiments::side_effects(const cause::Attempt& attempt) const {
    std::vector<std::string> items;
    items.reserve(attempt.side_effects.size());
    for (const cause::SideEffect& effect : attempt.side_effects)
        items.push_back(words_.say(Message::tried_rises,
                                   {{"name", measure_name(effect.harm, words_)},
                                    {"before", measure_text(effect.harm, effect.before)},
                                    {"after", measure_text(effect.harm, effect.harm.amount)}}));
    return words_.list(items);
}

std::string Experiments::fix() const {
    std::string text;
    const std::vector<cause::Attempt>& others = preventions_.others;
    if (!preventions_.fixes.empty()) {
        // The summary prefers a fix without side effects, and settings to the name of a variant.
        const cause::Attempt& best =
            *std::ranges::min_element(preventions_.fixes, {}, [](const cause::Attempt& one) {
                return std::pair(!one.side_effects.empty(), one.change.variant.has_value());
            });
        Message message =
            best.side_effects.empty() ? Message::summary_fix : Message::summary_fix_but;
        if (harm_.stall && best.value >= core::seconds(1).ns)
            message = best.side_effects.empty() ? Message::summary_shortened
                                                : Message::summary_shortened_but;
        words_.append(text, message,
                      {{"change", describe(best.change)},
                       {"effects", side_effects(best)},
                       {"after", measure_text(harm_, best.value)}});
    } else if (const auto safe = std::ranges::find_if(
                   others,
                   [](const cause::Attempt& one) {
                       return one.result == Result::avoids_fault && one.guaranteed;
                   });
               safe != others.end()) {
        words_.append(text, Message::summary_guaranteed_by, {{"change", describe(safe->change)}});
    } else if (const auto partial =
                   std::ranges::find(others, Result::reduces, &cause::Attempt::result);
               partial != others.end()) {
        Arguments arguments = measured(partial->value);
        arguments.emplace_back("change", describe(partial->change));
        words_.append(text, Message::summary_reduced, arguments);
    } else if (!others.empty()) {
        const bool is_open = contains(others, Result::avoids_fault, &cause::Attempt::result) ||
                             contains(others, Result::avoids_work, &cause::Attempt::result);
        words_.append(text, is_open ? Message::summary_no_proven_fix : Message::summary_no_fix);
    }
    return text;
}

Sentence Experiments::tell_fix(const cause::Attempt& attempt) const {
    std::string text;
    Arguments arguments = measured(attempt.value);
    arguments.emplace_back("change", describe(attempt.change));
    words_.append(text, Message::tried_prevents, arguments);
    for (const std::string_view row : attempt.change.rows)
        if (const auto effect = find_message("change", row)) words_.append(text, *effect);
    if (attempt.guaranteed)
        words_.append(text, Message::tried_guaranteed);
    else if (!attempt.reason.empty())
        words_.append(text, Message::tried_not_guaranteed,
                      {{"reason", in_words({.because = attempt.reason}, words_.language)}});
    std::vector<std::string> costs;
    costs.reserve(attempt.costs.size());
    for (const cause::Cost& cost : attempt.costs) costs.push_back(cost_text(cost, words_));
    if (!costs.empty())
        words_.append(text, Message::tried_cost, {{"costs", words_.list(costs)}});
    else if (attempt.side_effects.empty())
        words_.append(text, Message::tried_no_cost);
    if (!attempt.side_effects.empty())
        words_.append(text, Message::tried_side_effects, {{"effects", side_effects(attempt)}});
    return {.text = std::move(text)};
}

std::vector<Sentence> Experiments::change_sentences() const {
    std::vector<Sentence> sentences;
    const auto add = [&](Message message, const Arguments& arguments) {
        sentences.push_back({.text = words_.sentence(words_.say(message, arguments))});
    };
    sentences.reserve(preventions_.fixes.size());
    for (const cause::Attempt& attempt : preventions_.fixes) sentences.push_back(tell_fix(attempt));
    std::vector<std::string> useless;
    for (const cause::Attempt& attempt : preventions_.others) {
        Arguments arguments = measured(attempt.value);
        arguments.emplace_back("change", describe(attempt.change));
        arguments.emplace_back("faults", fault_list(attempt.missed_faults));
        switch (attempt.result) {
            case Result::prevents: break;  // it contains a smaller fix
            case Result::avoids_fault:
                add(attempt.guaranteed ? Message::tried_guaranteed_anyway
                                       : Message::tried_avoids_fault,
                    arguments);
                break;
            case Result::avoids_work: add(Message::tried_avoids_work, arguments); break;
            case Result::reduces: add(Message::tried_reduces, arguments); break;
            case Result::does_not_help: useless.push_back(describe(attempt.change)); break;
        }
    }
    constexpr std::size_t useless_max = 6;
    if (useless.size() > useless_max) {
        const auto more = static_cast<std::int64_t>(useless.size() - useless_max + 1);
        useless.resize(useless_max);
        useless.back() = words_.say(Message::word_more_changes, {{"count", more}});
    }
    if (!useless.empty())
        add(Message::tried_useless, {{"changes", words_.join(useless, Message::word_semicolon)}});
    if (preventions_.fixes.empty() && !preventions_.untried.empty())
        add(Message::tried_out_of_budget, {{"count", std::ssize(preventions_.untried)}});
    return sentences;
}

std::vector<FaultTrial> Experiments::fault_trials() const {
    std::vector<FaultTrial> trials;
    if (!needed_.tested) return trials;
    for (const cause::FaultRole& one : needed_.faults)
        trials.push_back({one.fault, describe(one.fault), std::string(role_name(one.role)),
                          contains(needed_.sufficient, one.fault), one.without});
    return trials;
}

std::vector<ChangeTrial> Experiments::change_trials() const {
    std::vector<ChangeTrial> trials;
    for (const std::vector<cause::Attempt>* attempts : {&preventions_.fixes, &preventions_.others})
        for (const cause::Attempt& attempt : *attempts) {
            ChangeTrial& trial = trials.emplace_back();
            for (const cause::Setting& setting : attempt.change.settings)
                trial.settings.push_back(setting.set);
            trial.variant = attempt.change.variant;
            trial.result = result_name(attempt.result);
            trial.harm = {is_unread(harm_) ? harm_.name : question_for(harm_), value_before(),
                          attempt.value};
            trial.guaranteed = attempt.guaranteed;
            for (const cause::Cost& cost : attempt.costs)
                trial.costs.push_back(
                    {cost.metric.empty() ? "failed" : cost.metric, cost.before, cost.after});
            for (const cause::SideEffect& effect : attempt.side_effects)
                trial.side_effects.push_back(
                    {question_for(effect.harm), effect.before, effect.harm.amount});
        }
    return trials;
}

}  // namespace brokerscope::sim::narrative
