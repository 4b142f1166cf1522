// `tell_records` of release 0.1.0: its facts from the trace, and today's sentences.

#include "sim/compat/record_story.h"

#include "sim/compat/story_facts.h"
#include "sim/experiment/explain/kafka_view.h"
#include "sim/experiment/explain/narrator.h"
#include "sim/experiment/rerun/contains.h"

namespace brokerscope::sim {

namespace {

void add_record_event(RecordFacts& facts, const Mark& mark, core::Offset offset,
                      const trace::Payload& event) {
    if (std::holds_alternative<trace::RecordSent>(event)) {
        if (facts.sends++ == 0) facts.sent = mark;
    } else if (const auto* sent = std::get_if<trace::BatchSent>(&event)) {
        facts.attempts.push_back({mark, sent->batch, sent->attempt, sent->correlation_id, sent->to,
                                  sent->producer_id, sent->producer_epoch, sent->base_sequence,
                                  sent->count});
    } else if (const auto* retry = std::get_if<trace::BatchRetried>(&event)) {
        facts.attempts.back().retried = mark;
        facts.attempts.back().error = retry->error;
    } else if (const auto* copy = std::get_if<trace::BatchAppended>(&event)) {
        facts.copies.push_back(
            {mark, copy->base_offset, offset, copy->epoch, copy->role, copy->producer_id});
    } else if (const auto* answer = std::get_if<trace::ProduceAnswered>(&event)) {
        facts.answers.push_back(
            {mark, answer->base_offset < core::Offset{0} ? answer->base_offset : offset,
             answer->error, answer->correlation_id});
    } else if (std::holds_alternative<trace::BatchAcknowledged>(event)) {
        if (!facts.acknowledged) facts.acknowledged = Answered{mark, offset};
    } else if (const auto* failed = std::get_if<trace::BatchFailed>(&event)) {
        facts.given_up = mark;
        facts.outcome = failed->outcome;
        facts.error = failed->error;
    } else if (std::holds_alternative<trace::AlarmRaised>(event)) {
        facts.alarm = mark;
    } else if (std::holds_alternative<trace::RecordPolled>(event)) {
        facts.polled.push_back({.mark = mark, .offset = offset, .taken = mark.time});
    } else if (std::holds_alternative<trace::AuditRead>(event)) {
        facts.readable.push_back(offset);
        facts.audit = mark;
    }
}

/// `taken` is when this consumer last started to process this copy of the record.
void add_processing(std::vector<Handling>& effects, const Mark& mark, const trace::Payload& event,
                    core::Instant& taken) {
    if (std::holds_alternative<trace::RecordTaken>(event)) {
        taken = mark.time;
    } else if (const auto* effect = std::get_if<trace::RecordEffect>(&event)) {
        effects.push_back({mark, effect->offset, effect->effect, effect->worker, false, taken});
    } else if (const auto* done = std::get_if<trace::RecordProcessed>(&event)) {
        const bool had_effect = !effects.empty() && effects.back().offset == done->offset &&
                                effects.back().mark.time == mark.time;
        if (!had_effect)
            effects.push_back({mark, done->offset, {}, done->worker, done->failed, taken});
    }
}

}  // namespace

std::vector<const Copy*> RecordFacts::writes() const {
    std::vector<const Copy*> written;
    for (const Copy& copy : copies)
        if (copy.role == trace::Role::leader) written.push_back(&copy);
    return written;
}

std::vector<trace::Name> RecordFacts::holders_at(Place place) const {
    std::vector<trace::Name> holders;
    for (const Copy& copy : copies)
        if (copy.mark.place <= place && !(copy.cut && copy.cut->place < place) &&
            !narrative::contains(holders, copy.mark.node))
            holders.push_back(copy.mark.node);
    return holders;
}

RecordStory tell_records(const Explainable& what, const std::vector<RecordId>& records,
                         std::string_view language) {
    const narrative::Evidence run{what.reader, what.graph, what.scenario};
    const cause::ScenarioSettings settings(what.scenario);
    const narrative::Words words{what.reader.names(), what.scenario, language};
    narrative::History history;
    for (const RecordId& record : records)
        history.steps.merge(history_of(run, settings, record).steps);
    const narrative::Slice slice = slice_of(run, records, history);
    RecordStory story{.partitions = slice.partitions,
                      .nodes = slice.nodes,
                      .until = slice.until,
                      .sentences = narrative::Narrator{run, settings, words}.timeline(history)};
    for (const RecordId& record : records) {
        RecordFacts& facts = story.records.emplace_back(
            RecordFacts{.id = record, .label = to_string(record, words.names)});
        std::map<std::pair<trace::Name, core::Offset>, core::Instant> taken;
        for (const narrative::Moment& one : run.life(record)) {
            const Mark mark = mark_at(what.reader, one.place);
            if (one.is<trace::RecordSent>()) facts.partition = one.partition;
            add_record_event(facts, mark, one.offset, one.event.payload);
            add_processing(facts.effects, mark, one.event.payload, taken[{mark.node, one.offset}]);
        }
    }
    add_surrounding_facts(what, story);
    return story;
}

}  // namespace brokerscope::sim
