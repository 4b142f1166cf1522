#include "sim/explain/kafka_logs/kafka_view.h"
#include "sim/explain/kafka_logs/kafka_facts.h"

namespace brokerscope::sim::narrative {

Slice slice_of(const Evidence& run, const std::vector<RecordId>& records, const History& history) {
    Slice slice;
    const auto add = [&](const Moment& one) {
        slice.nodes.insert({one.event.node, one.client});
        if (one.partition.topic != trace::Name{}) slice.partitions.insert(one.partition);
    };
    for (const auto& [place, step] : history.steps) {
        if (place > run.end()) break;
        add(step.moment);
        slice.steps.insert(place);
        slice.until = place;
    }
    for (const RecordId& record : records) {
        slice.nodes.insert(record.client);
        for (const Moment& one : run.life(record)) {
            slice.lives.insert(one.place);
            if (one.is<trace::BatchAppended>()) add(one);
        }
    }
    // A client logs a failed commit when the response arrives.
    for (const Moment& one : run.changes)
        if (one.is<trace::CommitAnswered>() && one.place <= slice.until &&
            slice.nodes.contains(one.client))
            slice.steps.insert(one.place);
    return slice;
}

void add_kafka_view(const Explainable& what, const Slice& slice, const History& history,
                    const Words& words, Explanation& made) {
    made.logs = log_lines(what.reader, slice, words);
    if (made.check.empty()) return;
    const auto takes_part = [&](const std::string& client) {
        const trace::Name* node = words.names.find(client);
        return node != nullptr && slice.nodes.contains(*node);
    };
    made.metrics = metric_moves(what);
    std::erase_if(made.metrics, [&](const MetricMove& move) {
        return what.scenario.client(move.node) != nullptr && !takes_part(move.node);
    });
    const auto note = [&](Translatable pattern, const Arguments& arguments = {}) {
        made.logs_note.push_back({.text = words.sentence(words.say(pattern, arguments))});
    };
    if (made.check == Check::dup_log)
        note(msg("No broker logs the duplicate: to the leader, it is an ordinary batch"));
    if (made.check.starts_with("order-")) note(msg("No log line reports the reordering"));
    for (const Finding& finding : history.findings)
        if (finding.mechanism == MechanismId("delivery-timeout").row &&
            runs_kafka_code(what.scenario, words.name(finding.moment.client)))
            note(
                msg("The producer does not log records that expire. Only the callback or future of "
                    "send() gets \"TimeoutException: Expiring … record(s) for {partition}:… ms has "
                    "passed since batch creation\""),
                {{"partition", words.topic_partition(finding.moment.partition)}});
    if (made.check.starts_with("lost-") && !made.records.empty() && made.logs_note.empty())
        note(msg("No log line reports that {record} was lost"), {{"record", made.records.front()}});
    for (const scenario::Client& client : what.scenario.clients)
        if (takes_part(client.id) && !client.is_real() &&
            !runs_kafka_code(what.scenario, client.id))
            note(msg("{client} does not use the Java client, so its log lines and metrics are not "
                     "shown"),
                 {{"client", client.id}});
    if (made.logs.empty() && made.logs_note.empty() && what.scenario.came.outside == nullptr)
        note(msg("No log line is shown for this, but a real cluster may log some"));
}

}  // namespace brokerscope::sim::narrative
