// The timeline and the cause. See narrator.h.

#include "core/config/config_table.h"

#include <algorithm>

#include "sim/explain/text/narrator.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/trace/event_text.h"
#include "sim/language/plural.h"
#include "sim/picture/scene/sentences/event_sentence.h"

namespace brokerscope::sim::narrative {

namespace {

/// The verdict's reason for the example's own kind of violation.
const Promise* promise_behind(const Analysis& found, const Report& report) {
    const CheckRow* row =
        found.harm.kind == cause::Harm::Kind::check ? row_of(found.harm, report) : nullptr;
    if (row == nullptr) return nullptr;
    const auto is_example = [&](const CheckRow::Seen& one) {
        return one.records == found.example.seen.records && one.event == found.example.seen.event;
    };
    for (const CheckRow::Kind& kind : row->kinds)
        if (is_example(kind.first) || std::ranges::any_of(kind.samples, is_example))
            return &kind.promise;
    return &row->promise;
}

std::string guarantee_sentence(const Promise& promise, const Words& words) {
    return words.sentence(words.say(promise.given
                                        ? msg("The configuration should rule this out ({reason})")
                                        : msg("No guarantee applies, because {reason}"),
                                    {{"reason", in_words(promise, words.language)}}));
}

/// Whether every needed fault was left out of a rerun, and whether the harm was gone each time.
std::pair<bool, bool> reruns_without_each(const Analysis& found) {
    bool is_each_rerun = true;
    bool is_each_needed = true;
    for (const std::int32_t fault : found.causes.faults) {
        const auto removal =
            std::ranges::find(found.removals, cause::Faults{fault}, &Removal::faults);
        const cause::Outcome* without =
            removal == found.removals.end() ? nullptr : removal->outcome;
        is_each_rerun &= without != nullptr;
        is_each_needed &= without != nullptr && !persists(found.harm, *without);
    }
    return {is_each_rerun, is_each_needed};
}

/// The sentence that names the needed faults, unless they are only restarts.
std::string faults_sentence(const Narrator& tell, const Analysis& found,
                            std::vector<std::string>& also) {
    constexpr std::size_t faults_max = 4;
    const Words& words = tell.words;
    std::vector<std::string> faults;
    for (const std::int32_t fault : found.causes.faults)
        (cause::is_repair(tell.run.scenario, fault) ? also : faults)
            .push_back(tell.fault_text(fault));
    if (!found.has_causes)
        for (const std::int32_t fault : found.history.faults)
            faults.push_back(tell.fault_text(fault));
    std::erase(faults, "");
    if (faults.empty()) return {};
    if (const std::int64_t count = std::ssize(faults); faults.size() > faults_max) {
        faults.resize(faults_max - 1);
        faults.push_back(words.say("{count} more faults", {{"count", count - std::ssize(faults)}}));
    }
    // The reruns in the table have their own budget, so they can settle what minimizing could not.
    const auto [is_each_rerun, is_each_needed] = reruns_without_each(found);
    if (found.causes.is_minimal || is_each_needed) return words.sentence(words.list(faults));
    return words.sentence(words.say(
        is_each_rerun ? msg("it occurs with {faults}, but may not need all of them")
                      : msg("it occurs with {faults}, but could not be rerun without each"),
        {{"faults", words.list(faults)}}));
}

/// The first two say where things went off course, and the last one what finished it.
std::vector<std::size_t> main_mechanisms(const Explanation& made) {
    std::vector<std::size_t> told;
    for (std::size_t i = 0; i < made.mechanisms.size(); ++i) {
        const std::string& id = made.mechanisms[i].id;
        // The headline says these.
        if (id != made.measure && (id != "emitted-again" || made.measure != Check::dup_log))
            told.push_back(i);
    }
    if (told.size() > 3) told.erase(told.begin() + 2, told.end() - 1);
    return told;
}

/// Lists `items`, then the clients and settings in `needed`. Empty if there is nothing to list.
std::string needs_sentence(const Narrator& tell, Translatable pattern,
                           const std::vector<cause::Setting>& needed,
                           std::vector<std::string> items) {
    const Words& words = tell.words;
    std::vector<cause::Setting> settings;
    for (const cause::Setting& one : needed)
        if (one.key == "instances")
            items.push_back(words.say("the client {name}", {{"name", one.target}}));
        else
            settings.push_back(one);
    if (!settings.empty()) items.push_back(tell.settings_text(settings, &cause::Setting::was));
    return items.empty() ? "" : words.sentence(words.say(pattern, {{"what", words.list(items)}}));
}

/// One sentence, for a history that shows no mechanism.
std::string cause_without_mechanism(const Narrator& tell, const Analysis& found) {
    const Words& words = tell.words;
    const cause::Attempt* fix = best_attempt(found);
    if (std::ranges::any_of(found.settings, is_upgrade) ||
        (fix != nullptr && fix->changes.size() == 1 &&
         is_upgrade(fix->changes.front().settings.front())))
        return words.say("The cause is a known bug in Kafka.");
    if (!found.settings.empty())
        return needs_sentence(tell, msg("The cause is {what}"), found.settings, {});
    const cause::Faults& faults = found.has_causes ? found.causes.faults : found.history.faults;
    if (faults.empty() || tell.fault_text(faults.front()).empty())
        return words.say("The cause was not found.");
    const bool is_proven =
        found.has_causes && (found.causes.is_minimal || reruns_without_each(found).second);
    const Arguments fault{{"fault", tell.fault_text(faults.front())}};
    return is_proven ? with_count(words.say,
                                  msgs("The cause is {fault}.",
                                       "The cause is {n} faults together, such as {fault}."),
                                  std::ssize(faults), fault)
                     : words.say("The cause is not certain. It may be {fault}.", fault);
}

}  // namespace

void add_fields(const trace::Event& event, const trace::NameTable& names, Arguments& arguments) {
    for (const FieldSchema& one : schema(event.payload.index()).fields)
        if (!std::ranges::contains(arguments, one.name, &Argument::name))
            arguments.emplace_back(one.name, field(event, one.name, names).value_or(""));
}

const Finding* decisive_finding(const Analysis& found) {
    const cause::Attempt* fix = best_attempt(found);
    const cause::Changes changes = fix == nullptr ? found.untested : fix->changes;
    // The table of remedies, and so a fix, has what removes a cause before what works around it.
    const auto rank = [&](const Finding& finding) {
        const Mechanism& row = *finding.mechanism;
        const auto undoes = std::ranges::find_if(changes, [&](const cause::Change& change) {
            return change.settings.front().key == row.setting.key ||
                   (change.remedy != nullptr && cause::is_one_of(row.id, change.remedy->clues));
        });
        const bool is_the_headline = row.id == found.harm.name || row.id == "emitted-again";
        return std::tuple(is_the_headline, undoes - changes.begin(), row.setting.key.empty());
    };
    const std::vector<Finding>& all = found.history.findings;
    const auto best = std::ranges::min_element(all, {}, rank);
    return best == all.end() || std::get<0>(rank(*best)) ? nullptr : &*best;
}

std::string Narrator::fault_text(std::int32_t fault) const {
    const Moment* earliest = nullptr;
    std::int64_t count = 0;
    bool varies = false;
    for (const Moment& one : run.changes) {
        const auto* fired = one.as<trace::FaultFired>();
        if (fired == nullptr || fired->fault != fault) continue;
        if (count++ == 0) earliest = &one;
        varies |= fired->action != earliest->get<trace::FaultFired>().action ||
                  fired->target != earliest->get<trace::FaultFired>().target;
    }
    if (earliest == nullptr) return {};
    const std::string action = run.action_text(*earliest, words);
    if (varies)
        return words.say("{fault} ({count} times, first {action})",
                         {{"fault", words.fault(fault)}, {"count", count}, {"action", action}});
    return action + words.aside(count > 1 ? Speech(words.language).times(count) : "");
}

std::vector<Sentence> Narrator::timeline(const History& history) const {
    std::vector<Sentence> sentences;
    for (const auto& [place, step] : history.steps) {
        const trace::Event& event = step.moment.event;
        const auto* fired = step.moment.as<trace::FaultFired>();
        std::string text =
            fired != nullptr
                ? words.say("Injected: {what}", {{"what", run.action_text(step.moment, words)}})
                : scene::sentence_of(event, {words.names, run.graph.index(), words.language});
        if (step.moment.is<trace::ConnectionClosed>() && run.ends_process(step.moment))
            text += words.aside(words.say("closed by its shutdown"));
        if (step.is_injected) text += words.aside(words.say("injected"));
        if (step.repeats > 1) text += fmt::format(" ×{}", step.repeats);
        sentences.push_back({event.time,
                             words.sentence(text),
                             {event.id},
                             step.is_decisive,
                             std::string(kind_of(event.payload))});
    }
    return sentences;
}

std::vector<Sentence> Narrator::reasons(const History& history) const {
    std::vector<Sentence> sentences;
    for (const Finding& finding : history.findings) {
        const trace::Event& event = finding.moment.event;
        const auto [scope, key] = finding.mechanism->setting;
        const std::string value =
            key.empty() ? "" : value_at(run, settings, finding.moment, scope, key).value_or("");
        const std::optional<RecordId> record = history.steps.at(finding.moment.place).record;
        Arguments arguments{
            {"record", record ? to_string(*record, words.names) : words.say("a record")},
            {"node", run.text(event.node)},
            {"who", run.text(finding.moment.client)},
            {"setting", std::string(key) + (value.empty() ? "" : "=" + value)},
            {"count", finding.count},
            {"polled", with_count(words.say, msgs("{n} record", "{n} records"), finding.count)},
            {"backlog",
             with_count(words.say, msgs("{n} other record", "{n} other records"), finding.count)},
            {"other", finding.other},
            {"crashed", run.text(finding.crashed)},
            {"span", duration_text(finding.span)}};
        add_fields(event, words.names, arguments);
        const Translatable& sentence = finding.crashed == trace::Name{}
                                           ? finding.mechanism->sentence
                                           : finding.mechanism->after_crash;
        ASSERT(!sentence.english.empty());
        sentences.push_back(
            {.text = words.sentence(words.say(sentence, arguments)), .events = {event.id}});
    }
    return sentences;
}

void Narrator::tell_cause(const Analysis& found, const Report& report, Explanation& made) const {
    made.why = reasons(found.history);
    const Finding* decisive = decisive_finding(found);
    made.answer.cause =
        decisive == nullptr
            ? cause_without_mechanism(*this, found)
            : made.why[static_cast<std::size_t>(decisive - found.history.findings.data())].text;
    if (decisive != nullptr) made.answer.mechanism = decisive->mechanism->id;
    // The rerun has shown that each outage alone is harmless.
    if (const cause::Attempt* fix = best_attempt(found); fix != nullptr && fix->is_clean_fix() &&
                                                         fix->changes.size() == 1 &&
                                                         postpones_a_shutdown(*fix))
        made.answer.cause = words.say("{} shut down before the last broker was back in sync.",
                                      fix->changes.front().settings.front().target);
    made.reduced = found.causes.reduced;
    for (const Finding& finding : found.history.findings)
        made.mechanisms.push_back({std::string(finding.mechanism->id), finding.moment.event.id,
                                   std::string(finding.mechanism->setting.key)});
    std::vector<std::string> restarts;
    std::vector<std::string> parts{faults_sentence(*this, found, restarts)};
    std::set<std::string_view> told;
    for (const std::size_t i : main_mechanisms(made)) {
        parts.push_back(made.why[i].text);
        told.insert({made.mechanisms[i].setting,
                     core::config_synonym(core::ConfigRole::broker, made.mechanisms[i].setting)});
    }
    told.erase("");
    std::vector<cause::Setting> untold, others;
    for (const cause::Setting& one : found.causes.settings) {
        const bool is_client = one.key == "instances";
        made.needed_settings.push_back(
            {one.target, is_client ? "" : one.key, is_client ? "" : one.was, one.option});
        if (!told.contains(one.key))
            (std::ranges::contains(found.settings, one) ? untold : others).push_back(one);
    }
    parts.push_back(needs_sentence(*this, msg("It depends on {what}"), untold, restarts));
    std::erase(parts, "");
    if (parts.empty())
        parts.push_back(words.say(made.story.empty() ? msg("not found.")
                                  : made.records.empty()
                                      ? msg("not found; these are the events of that time.")
                                      : msg("not found; this is the record's history.")));
    if (found.causes.faults.empty() && !found.causes.only_faults.empty())
        parts.push_back(words.say("Such harm also occurs without the faults."));
    if (!others.empty())
        made.why.push_back(
            {.text = needs_sentence(*this,
                                    msg("The reruns also need {what}, perhaps only for the timing"),
                                    others, {})});
    if (const Promise* promise = promise_behind(found, report)) {
        made.why.push_back({.text = guarantee_sentence(*promise, words)});
        // Without a fix, a user should at least learn why no setting helps.
        if (found.lab && best_attempt(found) == nullptr && !promise->given &&
            promise->because != because::no_setting)
            made.answer.caveats = made.why.back().text;
        if (promise->given || (told.empty() && untold.empty() && made.mechanisms.size() < 2 &&
                               promise->because != because::no_setting))
            parts.push_back(made.why.back().text);
    }
    made.cause = words.join(parts, words.say.space());
}

}  // namespace brokerscope::sim::narrative
