#include "sim/experiment/explain/kafka_view.h"
#include "sim/experiment/explain/kafka_facts.h"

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
    const auto note = [&](Bilingual pattern, const Arguments& arguments = {}) {
        made.logs_note.push_back({.text = words.sentence(words.say(pattern, arguments))});
    };
    if (made.check == Check::dup_log)
        note({"No broker logs the duplicate: to the leader, it is an ordinary batch",
              "没有 Broker 会记录这次重复：对 Leader 来说，它只是一个普通的批次"});
    if (made.check.starts_with("order-"))
        note({"No log line reports the reordering", "没有任何日志说明顺序错了"});
    for (const Finding& finding : history.findings)
        if (finding.mechanism == MechanismId("delivery-timeout").row &&
            runs_kafka_code(what.scenario, words.name(finding.moment.client)))
            note({"The producer does not log records that expire. Only the callback or future of "
                  "send() gets \"TimeoutException: Expiring … record(s) for {partition}:… ms has "
                  "passed since batch creation\"",
                  "生产者不会为超时的消息写日志。只有 send() 的回调或 future "
                  "会得到“TimeoutException: Expiring … record(s) for {partition}:… ms has passed "
                  "since batch creation”"},
                 {{"partition", words.topic_partition(finding.moment.partition)}});
    if (made.check.starts_with("lost-") && !made.records.empty() && made.logs_note.empty())
        note({"No log line reports that {record} was lost", "没有任何日志说明 {record} 丢失了"},
             {{"record", made.records.front()}});
    for (const scenario::Client& client : what.scenario.clients)
        if (takes_part(client.id) && !client.is_real() &&
            !runs_kafka_code(what.scenario, client.id))
            note({"{client} does not use the Java client, so its log lines and metrics are not "
                  "shown",
                  "{client} 不使用 Java 客户端，因此不显示它的日志和指标"},
                 {{"client", client.id}});
    if (made.logs.empty() && made.logs_note.empty() && what.scenario.came.outside == nullptr)
        note({"No log line is shown for this, but a real cluster may log some",
              "这里没有可显示的日志，但真实集群可能会有"});
}

}  // namespace brokerscope::sim::narrative
