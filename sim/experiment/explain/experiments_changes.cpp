// Reports the reruns with changed settings: the best fix, and all that was tried.
#include "sim/experiment/explain/experiments.h"

#include "sim/experiment/explain/contains.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/metric_names.h"
#include "sim/tell/report/figure_text.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

using Result = cause::Attempt::Result;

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
    return words.say(Message::tried_rises, {{"name", is_count ? words.say(Message::measure_failed)
                                                     : cost.kind == cause::Cost::Kind::run_time
                                                         ? words.say(Message::measure_run_time)
                                                         : cost.metric},
                                            {"before", value(cost.before)},
                                            {"after", value(cost.after)}}) +
           words.aside(cost.has_more_records ? words.say(Message::tried_more_records) : "");
}

bool sets_retention(const scenario::Scenario& scenario, std::string_view name) {
    const auto is_limit = [](const auto& setting) {
        return setting.first.starts_with("retention.") ||
               setting.first.starts_with("log.retention.");
    };
    const scenario::Topic* topic = scenario.topic(name);
    return std::ranges::any_of(scenario.cluster.config, is_limit) ||
           (topic != nullptr && std::ranges::any_of(topic->config, is_limit));
}

}  // namespace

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
    if (setting.key == "partition") return words_.say(Message::word_no_partition);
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

bool Experiments::is_in_facts(const cause::Change& change) const {
    return std::ranges::any_of(change.settings, [&](const cause::Setting& one) {
        return facts_text_.contains(one.key + '=') || facts_text_.contains(one.key + ':');
    });
}

std::optional<Sentence> Experiments::settings_that_mattered() const {
    // The best fix may change more than this run needed, in order to give a guarantee.
    const cause::Change* smallest = nullptr;
    for (const std::vector<cause::Attempt>* attempts : {&preventions_.fixes, &preventions_.others})
        for (const cause::Attempt& attempt : *attempts) {
            const std::size_t size = attempt.change.settings.size();
            if (attempt.result == Result::prevents && size > 0 &&
                (smallest == nullptr ||
                 std::pair(!is_in_facts(attempt.change), size) <
                     std::pair(!is_in_facts(*smallest), smallest->settings.size())))
                smallest = &attempt.change;
        }
    // Of several changes together, no single one was shown to matter.
    if (smallest == nullptr || smallest->rows.size() > 1) return std::nullopt;
    // Such a change may only have shifted the timing.
    const bool is_sure = std::ranges::any_of(preventions_.fixes, [&](const cause::Attempt& one) {
        return one.guaranteed && contains(one.change.settings, smallest->settings.front());
    });
    if (!is_sure && !blamed().empty() && !is_in_facts(*smallest)) return std::nullopt;
    // A change is made for all producers of a topic, but the story is about one of them.
    cause::Change own = *smallest;
    const auto& example = needed_.example;
    if (example && (example->records.size() == 1 || harm_.name == Check::order_log)) {
        const std::string& record = example->records.front();
        const scenario::Client* sender =
            words_.scenario.client(record.substr(0, record.rfind('/')));
        if (sender != nullptr && contains(own.settings, sender->family, &cause::Setting::target))
            std::erase_if(own.settings, [&](const cause::Setting& one) {
                return one.owner == cause::Setting::Owner::producer && one.target != sender->family;
            });
    }
    return Sentence{.text = words_.sentence(words_.say(
                        std::ssize(own.settings) - std::ranges::count(own.settings, "replicas",
                                                                      &cause::Setting::key) >
                                1
                            ? Message::why_some_settings
                            : Message::why_settings,
                        {{"settings", settings_text(own, true)}}))};
}

std::string Experiments::side_effects(const cause::Attempt& attempt) const {
    std::vector<std::string> items;
    items.reserve(attempt.side_effects.size());
    // The original run may have had as many, in a partition that could not be read.
    const auto was_unjudged = [&](const cause::SideEffect& effect) {
        const Report& report = findings_.what.report;
        const auto row = std::ranges::find(report.checks, effect.harm.name, &CheckRow::name);
        return effect.harm.kind == cause::Harm::Kind::check && effect.before == 0 &&
               row != report.checks.end() && row->status == Status::not_judged;
    };
    for (const cause::SideEffect& effect : attempt.side_effects)
        items.push_back(
            words_.say(was_unjudged(effect) ? Message::tried_now_judged : Message::tried_rises,
                       {{"name", measure_name(effect.harm, words_)},
                        {"before", measure_text(effect.harm, effect.before)},
                        {"after", measure_text(effect.harm, effect.harm.amount)}}));
    return words_.list(items);
}

std::string Experiments::drawbacks(const cause::Attempt& attempt) const {
    std::vector<std::string> items;
    if (!attempt.side_effects.empty()) items.push_back(side_effects(attempt));
    for (const cause::Cost& cost : attempt.costs)
        if (cost.kind == cause::Cost::Kind::failed_sends) items.push_back(cost_text(cost, words_));
    return items.empty() ? std::string() : words_.list(items);
}

std::string Experiments::best_fix() const {
    // The summary prefers a fix without side effects, and settings to the name of a variant.
    const std::vector<cause::Attempt>& fixes = preventions_.fixes;
    const cause::Attempt* best =
        &*std::ranges::min_element(fixes, {}, [&](const cause::Attempt& one) {
            const bool adds_failures =
                contains(one.costs, cause::Cost::Kind::failed_sends, &cause::Cost::kind);
            return std::tuple(!one.side_effects.empty(), adds_failures && !one.guaranteed,
                              one.change.variant.has_value(),
                              adds_failures && harm_.reason == because::acks_zero,
                              !is_in_facts(one.change));
        });
    // Almost any change can move a request out of a fault's way. The timeout is the better advice.
    for (const cause::Attempt& other : preventions_.others)
        if (harm_.stall && other.result == Result::reduces && other.side_effects.empty() &&
            !is_in_facts(best->change) && is_in_facts(other.change))
            best = &other;
    cause::Change rest;
    for (const cause::Attempt& part : fixes) {
        if (!best->guaranteed || part.guaranteed || best->change.variant || part.change.variant ||
            part.side_effects.size() > best->side_effects.size())
            continue;
        cause::Change more = best->change;
        if (std::erase_if(more.settings, [&](const cause::Setting& one) {
                return contains(part.change.settings, one);
            }) < part.change.settings.size())
            continue;
        rest = std::move(more);
        best = &part;
    }
    const bool is_lucky = harm_.name == Check::lost_acked && !best->guaranteed &&
                          rest.settings.empty() &&
                          contains(best->change.settings, "acks", &cause::Setting::key);
    // These change who owns a partition or when a record arrives, but not how it is committed.
    constexpr std::string_view shuffles[] = {"partition.assignment.strategy", "group.instance.id",
                                             "max.in.flight.requests.per.connection",
                                             "enable.idempotence"};
    const bool moves_the_record =
        !best->guaranteed && rest.settings.empty() &&
        (told_.contains(Message::fact_moved_back) || told_.contains(Message::fact_emitted_again)) &&
        std::ranges::any_of(best->change.settings,
                            [&](const cause::Setting& one) { return contains(shuffles, one.key); });
    const bool may_be_chance = (harm_.stall || is_lucky || moves_the_record) &&
                               best->side_effects.empty() && !blamed().empty() &&
                               !best->change.variant && !is_in_facts(best->change);
    const std::string effects = drawbacks(*best);
    Message message = effects.empty() ? Message::summary_fix : Message::summary_fix_but;
    if (effects.empty() && !rest.settings.empty()) message = Message::summary_fix_and_guarantee;
    if (harm_.stall && best->value >= core::seconds(1).ns)
        message = effects.empty() ? Message::summary_shortened : Message::summary_shortened_but;
    return words_.sentence(words_.say(message, {{"change", describe(best->change)},
                                                {"rest", describe(rest)},
                                                {"effects", effects},
                                                {"after", measure_text(harm_, best->value)}}) +
                           words_.aside(may_be_chance ? words_.say(Message::word_by_timing) : ""));
}

std::string Experiments::fix() const {
    if (!preventions_.fixes.empty()) return best_fix();
    std::string text;
    const std::vector<cause::Attempt>& others = preventions_.others;
    if (const auto safe = std::ranges::find_if(others,
                                               [](const cause::Attempt& one) {
                                                   return one.result == Result::avoids_fault &&
                                                          one.guaranteed;
                                               });
        safe != others.end()) {
        words_.append(text, Message::summary_guaranteed_by, {{"change", describe(safe->change)}});
    } else if (const auto partial = std::ranges::min_element(
                   others, {},
                   [](const cause::Attempt& one) {
                       return std::tuple(one.result != Result::reduces, !one.side_effects.empty(),
                                         one.value);
                   });
               partial != others.end() && partial->result == Result::reduces) {
        Arguments arguments = measured(partial->value);
        arguments.emplace_back("change", describe(partial->change));
        text = words_.sentence(words_.say(Message::summary_reduced, arguments) +
                               words_.aside(drawbacks(*partial)));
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
    if (attempt.is_unjudged) words_.append(text, Message::tried_unjudged);
    if (attempt.guaranteed && harm_.name == Check::lost_acked)
        words_.append(text, Message::tried_guaranteed_if_replicas_last);
    else if (attempt.guaranteed)
        words_.append(text, harm_.name.starts_with("lost-") && !harm_.who.empty() &&
                                    sets_retention(words_.scenario, harm_.topic)
                                ? Message::tried_guaranteed_if_retained
                                : Message::tried_guaranteed);
    else if (!attempt.reason.empty())
        words_.append(text, Message::tried_not_guaranteed,
                      {{"reason", in_words({.because = attempt.reason, .subject = attempt.subject},
                                           words_.language)}});
    for (const std::string_view row : attempt.change.rows)
        if (const auto effect = find_message("change", row)) words_.append(text, *effect);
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
    const std::int64_t before = value_before();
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
            case Result::reduces:
                add(Message::tried_reduces, arguments);
                if (const std::string effects = drawbacks(attempt); !effects.empty())
                    words_.append(sentences.back().text, Message::tried_side_effects,
                                  {{"effects", effects}});
                break;
            case Result::does_not_help:
                if (attempt.has_other_errors)
                    add(Message::tried_other_errors, arguments);
                else if (harm_.kind == cause::Harm::Kind::figure ||
                         attempt.value >= before - before / 5)
                    useless.push_back(describe(attempt.change));
                else
                    add(attempt.value * 2 > before ? Message::tried_reduces : Message::tried_shifts,
                        arguments);
                break;
        }
    }
    const auto add_list = [&](Message message, std::vector<std::string> changes, std::size_t most) {
        if (changes.size() > most) {
            const auto more = static_cast<std::int64_t>(changes.size() - most + 1);
            changes.resize(most);
            changes.back() = words_.say(Message::word_more_changes, {{"count", more}});
        }
        if (!changes.empty())
            add(message, {{"changes", words_.join(changes, Message::word_semicolon)}});
    };
    add_list(Message::tried_useless, std::move(useless), 6);
    if (const scenario::Topic* topic = words_.scenario.topic(harm_.topic);
        topic != nullptr && topic->deleted && !sentences.empty() && !harm_.topic.empty() &&
        std::ranges::any_of(preventions_.others, [&](const cause::Attempt& one) {
            return contains(one.change.settings, harm_.topic, &cause::Setting::target);
        }))
        add(Message::tried_on_deleted_topic, {{"topic", harm_.topic}});
    std::vector<std::string> untried;
    untried.reserve(preventions_.untried.size());
    for (const cause::Change& change : preventions_.untried) untried.push_back(describe(change));
    if (preventions_.fixes.empty()) add_list(Message::tried_out_of_budget, std::move(untried), 3);
    return sentences;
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
