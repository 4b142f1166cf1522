// Chooses the few steps of a plain answer, and words them. See narrator.h.

#include "sim/explain/text/narrator.h"

#include <algorithm>

#include "sim/judge/trace/event_text.h"
#include "sim/picture/scene/sentences/event_sentence.h"
#include "sim/tell/report/account_text.h"

namespace brokerscope::sim::narrative {

namespace {

/// The first row that fits counts, unless it needs a record and the event has none. An event
/// without a row has the sentence of the event list.
struct StepWords {
    /// The field `mechanism` stands for what the history has found at that event.
    struct {
        std::string_view kind = {}, field = {}, value = {};
    } when;
    Translatable first;
    Translatable again = {};  ///< if the history has the same step for that record earlier
};

constexpr auto step_words = std::to_array<StepWords>({
    {{"record.sent"},
     msg("{node} calls send() for {record}"),
     msg("{node} calls send() for {record} again")},
    {{"record.refused"}, msg("send() fails for {record}: {error}")},
    {{"batch.sent", "attempt", "1"}, msg("{node} sends {record} to {to}")},
    {{"batch.sent"}, msg("{node} retries {record}")},
    {{"batch.retried"}, msg("An attempt to send {record} fails: {error}")},
    {{"batch.retried"}, msg("An attempt of {node} to send fails: {error}")},
    {{"batch.acknowledged", "base_offset", "-1"}, msg("{node} counts {record} as sent")},
    {{"batch.acknowledged"}, msg("{node} is told that {record} is stored")},
    {{"batch.acknowledged"}, msg("{node} gets an acknowledgment for {partition}")},
    {{"batch.failed"}, msg("{node} gives up on {record}: {error}")},
    {{"message.lost", "kind", "request"}, msg("The {api} request to {to} is lost")},
    {{"message.lost"}, msg("The {api} response to {to} is lost")},
    {{"message.sent", "kind", "request"}, msg("{from} sends {api} to {to}")},
    {{"batch.appended", "role", "leader"},
     msg("{node} stores {record} in {partition}"),
     msg("{node} stores {record} again")},
    {{"batch.appended"}, msg("{node} replicates {record}")},
    {{"produce.answered", "error", "NONE"}, msg("{node} acknowledges {record}")},
    {{"leader.started", "mechanism", "not-on-leader"},
     msg("{node} becomes the leader, without {record}")},
    {{"leader.started"}, msg("{node} becomes the leader of {partition}")},
    {{"leader.elected", "leader", "-1"}, msg("{partition} has no leader")},
    {{"leader.elected", "unclean", "true"}, msg("An unclean election chooses broker-{leader}")},
    {{"leader.elected"}, msg("broker-{leader} is elected leader of {partition}")},
    {{"isr.shrunk"}, msg("broker-{removed} leaves the ISR of {partition}")},
    {{"broker.fenced"}, msg("The controller fences broker-{broker}")},
    {{"log.recovered", "mechanism", "not-on-disk"}, msg("{node} restarts, without {record}")},
    {{"log.recovered", "mechanism", "not-flushed"}, msg("{node} restarts, without {record}")},
    {{"log.truncated", "mechanism", "truncated"}, msg("{node} truncates {record} from its log")},
    {{"log.start.advanced", "mechanism", "records-deleted"}, msg("DeleteRecords removes {record}")},
    {{"log.start.advanced", "mechanism", "retention-time"}, msg("Retention deletes {record}")},
    {{"log.start.advanced", "mechanism", "retention-size"}, msg("Retention deletes {record}")},
    {{"records.compacted", "mechanism", "compacted"}, msg("Compaction removes {record}")},
    {{"records.compacted", "mechanism", "tombstone-removed"},
     msg("Compaction removes the tombstone {record}")},
    {{"disk.damaged"}, msg("The disk of {node} damages its data")},
    {{"record.polled"}, msg("{node} polls {record}"), msg("{node} polls {record} again")},
    {{"record.taken"}, msg("{node} starts processing {record}")},
    {{"record.taken"}, msg("{node} starts processing offset {offset} of {partition}")},
    {{"record.processed", "failed", "true"}, msg("{node} fails to process {record}")},
    {{"record.processed"},
     msg("{node} processes {record}"),
     msg("{node} processes {record} again")},
    {{"record.effect"}, msg("{node} {does} {record}"), msg("{node} {does} {record} again")},
    {{"record.effect"}, msg("{node} {does} offset {offset} of {partition}")},
    {{"row.written"}, msg("{node} writes the database row for {record}")},
    {{"call.refused"}, msg("{node} is at capacity, and rejects {record}")},
    {{"position.reset"}, msg("{node} reads {partition} from offset {to}")},
    {{"partition.acquired"}, msg("{node} takes over {partition}")},
    {{"offsets.committed"}, msg("Offset {offset} of {partition} is committed for {group}")},
    {{"commit.rejected"}, msg("A commit of {client} is rejected: {error}")},
    {{"offsets.expired"}, msg("The committed offset of {group} expires")},
    {{"poll.overdue"}, msg("{node} polls too late, and leaves its group")},
    {{"group.rebalancing"}, msg("Group {group} starts a rebalance")},
    {{"group.rebalanced"}, msg("Group {group} completes a rebalance")},
    {{"read.replica.changed", "mechanism", "follower-fetch"},
     msg("{node} fetches from the follower broker-{replica}")},
    {{"share.released", "mechanism", "lock-expired"},
     msg("The lock of {client} on {record} expires")},
    {{"share.released", "mechanism", "session-closed"}, msg("The share session of {client} ends")},
    {{"share.ack.failed"}, msg("An acknowledgment of {client} fails: {error}")},
    {{"share.accepted"}, msg("{client} accepts {record}")},
    {{"share.archived", "mechanism", "delivery-limit"},
     msg("{node} archives {record} after {deliveries} deliveries")},
    {{"share.loaded"}, msg("Share group {group} starts at offset {start_offset}")},
    {{"marker.appended", "commit", "true"}, msg("{node} writes a commit marker to {partition}")},
    {{"marker.appended"}, msg("{node} writes an abort marker to {partition}")},
    {{"txn.changed", "cause", "timeout"}, msg("{node} aborts the transaction, which timed out")},
    {{"txn.changed", "cause", "expired"}, msg("The transactional ID {transactional_id} expires")},
    {{"txn.changed", "mechanism", "id-taken"},
     msg("{client} takes the transactional ID {transactional_id}")},
});

bool shows_mechanism(const History& history, const Step& step, std::string_view id) {
    return std::ranges::any_of(history.findings, [&](const Finding& one) {
        return one.moment.place == step.moment.place && one.mechanism->id == id;
    });
}

/// Its row, and the record that the row speaks of. The row is null if there is none.
std::pair<const StepWords*, std::optional<RecordId>> step_row(const Analysis& found,
                                                              const Step& step,
                                                              const trace::NameTable& names) {
    const trace::Event& event = step.moment.event;
    for (const StepWords& row : step_words) {
        const auto& [kind, name, value] = row.when;
        if (kind != kind_of(event.payload)) continue;
        std::optional<RecordId> record = step.record;
        if (name == "mechanism") {
            if (!shows_mechanism(found.history, step, value)) continue;
            // The point of such an event is often that the record is missing from it.
            for (const auto& [place, other] : found.history.steps)
                if (!step.record && other.record && (!record || place < step.moment.place))
                    record = other.record;
        } else if (!name.empty() && field(event, name, names) != value) {
            continue;
        }
        if (record || !row.first.english.contains("{record}")) return {&row, record};
    }
    return {};
}

std::string step_text(const Narrator& tell, const Analysis& found, const Step& step) {
    const Words& words = tell.words;
    const trace::Event& event = step.moment.event;
    if (step.moment.is<trace::FaultFired>())
        return tell.run.action_text(step.moment, words, Words::Form::clause);
    const auto chosen = step_row(found, step, words.names);
    const auto& [row, record] = chosen;
    if (row == nullptr)
        return scene::sentence_of(event, {words.names, tell.run.graph.index(), words.language});
    // Each group reads a record for itself, and each side effect is its own work.
    const auto task_of = [&](const trace::Event& one) {
        const scenario::Client* client = tell.run.scenario.client(words.names.text(one.node));
        const bool is_read = std::holds_alternative<trace::RecordPolled>(one.payload) ||
                             std::holds_alternative<trace::RecordProcessed>(one.payload);
        return is_read && client != nullptr && client->consumer
                   ? std::string(client->consumer->group())
                   : field(one, "effect", words.names).value_or("");
    };
    const bool is_repeated =
        !row->again.english.empty() &&
        std::ranges::any_of(found.history.steps, [&](const auto& other) {
            // A record in a second topic has been forwarded, not repeated.
            return other.first < step.moment.place &&
                   other.second.moment.partition.topic == step.moment.partition.topic &&
                   step_row(found, other.second, words.names) == chosen &&
                   task_of(other.second.moment.event) == task_of(event);
        });
    Arguments arguments{{"node", words.name(event.node)},
                        {"record", record ? to_string(*record, words.names) : ""},
                        {"does", effect_verb(field(event, "effect", words.names).value_or(""),
                                             Tense::present, words.language)}};
    add_fields(event, words.names, arguments);
    return words.say(is_repeated ? row->again : row->first, arguments);
}

/// The action and the node, if the step is a fault that stops a node. Otherwise both are empty.
std::pair<std::string, std::string> outage_of(const Step& step, const Words& words) {
    const Moment& one = step.moment;
    const std::string crash(scenario::Crash::word), power_loss(scenario::PowerLoss::word),
        pause(scenario::Pause::word);
    if (const auto* fired = one.as<trace::FaultFired>()) {
        const std::string action = words.name(fired->action), node = words.name(fired->target);
        if ((action == crash || action == power_loss || action == pause) && !node.empty() &&
            node.find_first_of("(,") == std::string::npos)
            return {action, node};
    } else if (step.is_injected && one.is<trace::NodeCrashed>()) {
        return {one.get<trace::NodeCrashed>().power ? power_loss : crash, words.name(one.client)};
    } else if (step.is_injected && one.is<trace::NodePaused>()) {
        return {pause, words.name(one.client)};
    }
    return {};
}

/// Whether both are the same outage at the same instant, on different nodes.
bool is_twin(const Step& one, const Step& other, const Words& words) {
    if (one.moment.time() != other.moment.time() || one.is_decisive != other.is_decisive)
        return false;
    const auto own = outage_of(one, words), second = outage_of(other, words);
    return own.first == second.first && own.second != second.second;
}

/// ` (also broker-2 and broker-3)`; empty if the step has no twin.
std::string twins_text(const Step& step, const History& history, const Words& words) {
    constexpr std::size_t named_max = 2;
    std::vector<std::string> nodes;
    for (const auto& [place, other] : history.steps)
        if (is_twin(step, other, words)) nodes.push_back(outage_of(other, words).second);
    if (nodes.empty()) return {};
    return words.aside(nodes.size() > named_max ? words.say("and {} others", nodes.size())
                                                : words.say("also {}", words.list(nodes)));
}

/// In the order in which they must be kept: what the cause speaks of, how it ends, the faults, and
/// how it starts. More faults than that would leave no room for the record.
std::vector<const Step*> steps_by_weight(const Analysis& found, const Words& words) {
    constexpr std::size_t faults_first = 2;
    const History& history = found.history;
    std::vector<const Step*> faults, others, ordered;
    const auto is_fault = [](const Step& step) {
        return step.is_injected || step.moment.is<trace::FaultFired>();
    };
    for (const auto& [place, step] : history.steps)
        if (!is_fault(step) && step.is_decisive)
            others.push_back(&step);
        else if (is_fault(step) && std::ranges::none_of(faults, [&](const Step* one) {
                     return is_twin(*one, step, words);
                 }))
            faults.push_back(&step);
    if (others.empty())
        for (const auto& [place, step] : history.steps)
            if (!is_fault(step)) others.push_back(&step);
    // After reruns, the faults that are needed are the decisive ones.
    if (found.has_causes) std::erase_if(faults, [](const Step* one) { return !one->is_decisive; });
    const auto keep = [&](const Step* step) {
        if (!std::ranges::contains(ordered, step)) ordered.push_back(step);
    };
    if (const Finding* decisive = decisive_finding(found))
        keep(&history.steps.at(decisive->moment.place));
    if (!others.empty()) keep(others.back());
    for (std::size_t i = faults.size(); i > 0 && i + faults_first > faults.size(); --i)
        keep(faults[i - 1]);
    if (!others.empty()) keep(others.front());
    for (const Step* step : others)
        if (step->moment.is<trace::RecordEffect>() || step->moment.is_write()) keep(step);
    for (const Finding& finding : history.findings) keep(&history.steps.at(finding.moment.place));
    for (const Step* step : faults) keep(step);
    for (const Step* step : others) keep(step);
    return ordered;
}

}  // namespace

std::vector<PlainAnswer::Step> Narrator::plain_steps(const Analysis& found) const {
    std::vector<const Step*> kept = steps_by_weight(found, words);
    kept.resize(std::min(kept.size(), PlainAnswer::steps_max));
    std::vector<PlainAnswer::Step> steps;
    for (const auto& [place, step] : found.history.steps) {
        if (!std::ranges::contains(kept, &step)) continue;
        std::string text = step_text(*this, found, step) + twins_text(step, found.history, words);
        if (step.repeats > 1) text += fmt::format(" ×{}", step.repeats);
        steps.push_back({step.moment.event.id, step.moment.time(), std::move(text)});
    }
    return steps;
}

}  // namespace brokerscope::sim::narrative
