#include "sim/explain/vacuous_faults.h"

#include "sim/events/matcher.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

/// Counts what the triggers of all faults wanted.
class Triggers {
public:
    Triggers(const Explainable& what)
        : names_(what.reader.names()),
          roles_(what.scenario, names_),
          matcher_(roles_, records_, names_) {
        records_.begin();
        for (const scenario::Fault& fault : what.scenario.faults) {
            Wanted& wanted = wanted_.emplace_back();
            if (const auto* on = std::get_if<scenario::OnEvent>(&fault.trigger))
                wanted.match = &on->event;
        }
        for (Place place = 0; place < what.reader.size(); ++place) look_at(what.reader.at(place));
    }

    struct Wanted {
        const scenario::EventMatch* match = nullptr;
        std::int64_t of_kind = 0;  ///< events of that kind, whatever their fields
        std::int64_t matches = 0;
        std::optional<trace::Event> last;
    };
    const Wanted& of(std::int32_t fault) const { return wanted_[static_cast<std::size_t>(fault)]; }

private:
    void look_at(const trace::Event& event) {
        roles_.on_event(event);
        records_.on_event(event);
        if (event.time < core::Instant{}) return;
        for (Wanted& wanted : wanted_) {
            if (wanted.match == nullptr || event.payload.index() != wanted.match->kind) continue;
            ++wanted.of_kind;
            if (!matcher_.matches(*wanted.match, event)) continue;
            ++wanted.matches;
            wanted.last = event;
        }
    }

    trace::NameTable names_;
    Roles roles_;
    RecordIndex records_;
    Matcher matcher_;
    std::vector<Wanted> wanted_;
};

std::string ordinals(const scenario::Nth& nth) {
    std::string text;
    for (const std::int64_t number : nth.matches)
        text += (text.empty() ? "" : ", ") + std::to_string(number);
    return text;
}

Sentence never_fired(const scenario::Fault& fault, const Triggers::Wanted& wanted,
                     const std::string& name, const Explainable& what, const Words& words) {
    const auto* on = std::get_if<scenario::OnEvent>(&fault.trigger);
    if (on == nullptr)
        return {.text = words.say(
                    "The run ended after {end}, before the time set for {fault}",
                    {{"fault", name},
                     {"end", scenario::to_string(core::Duration{what.report.virtual_time_ns})}})};
    const std::string& kind = on->event.written_kind;
    if (wanted.matches == 0 || !wanted.last)
        return {.text = words.say(
                    wanted.of_kind == 0
                        ? msg("The trigger of {fault} waits for {kind}, which never occurred")
                        : msg("The trigger of {fault} waits for {kind}. Of {count} such "
                              "events, none had the required fields"),
                    {{"fault", name}, {"kind", kind}, {"count", std::to_string(wanted.of_kind)}})};
    return {.time = wanted.last->time,
            .text = words.say(
                "The trigger of {fault} waits for match number {wanted} of {kind}, but the number "
                "of matches was {count}",
                {{"fault", name},
                 {"kind", kind},
                 {"wanted", ordinals(on->nth)},
                 {"count", std::to_string(wanted.matches)}}),
            .events = {wanted.last->id}};
}

}  // namespace

std::vector<Sentence> explain_vacuous_faults(const Explainable& what, const Words& words) {
    std::vector<Sentence> sentences;
    std::optional<Triggers> triggers;
    for (const FaultRow& row : what.report.faults) {
        if (!row.vacuous()) continue;
        const auto at = static_cast<std::size_t>(row.fault);
        if (at >= what.scenario.faults.size()) continue;
        const std::string name = words.fault(row.fault) + words.aside(row.action);
        if (row.fired > 0) {
            sentences.push_back(
                {.text = words.say("When {fault} fired, it found no message, connection or "
                                   "process to act on, or the cluster rejected it",
                                   {{"fault", name}})});
            continue;
        }
        if (!triggers) triggers.emplace(what);
        sentences.push_back(
            never_fired(what.scenario.faults[at], triggers->of(row.fault), name, what, words));
    }
    for (Sentence& sentence : sentences) sentence.text = words.sentence(sentence.text);
    return sentences;
}

}  // namespace brokerscope::sim::narrative
