// The timeline and the cause. See narrator.h.

#include "core/config/config_table.h"
#include "sim/explain/text/narrator.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/trace/event_text.h"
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
    if (found.causes.is_minimal) return words.sentence(words.list(faults));
    return words.sentence(words.say("it occurs with {faults}, but could not be rerun without each",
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

}  // namespace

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
        Arguments arguments{{"node", run.text(event.node)},
                            {"who", run.text(finding.moment.client)},
                            {"setting", std::string(key) + (value.empty() ? "" : "=" + value)},
                            {"count", finding.count},
                            {"s", finding.count == 1 ? "" : "s"},
                            {"other", finding.other},
                            {"span", duration_text(finding.span)}};
        for (const FieldSchema& one : schema(event.payload.index()).fields)
            if (!contains(arguments, one.name, &Argument::name))
                arguments.emplace_back(one.name, field(event, one.name, words.names).value_or(""));
        sentences.push_back(
            {.text = words.sentence(words.say(finding.mechanism->sentence, arguments)),
             .events = {event.id}});
    }
    return sentences;
}

void Narrator::tell_cause(const Analysis& found, const Report& report, Explanation& made) const {
    made.why = reasons(found.history);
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
            (contains(found.settings, one) ? untold : others).push_back(one);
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
        if (promise->given || (told.empty() && untold.empty() && made.mechanisms.size() < 2 &&
                               promise->because != because::no_setting))
            parts.push_back(made.why.back().text);
    }
    made.cause = words.join(parts, words.say.space());
}

}  // namespace brokerscope::sim::narrative
