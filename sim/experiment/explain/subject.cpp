#include "sim/experiment/explain/subject.h"

#include "core/base/printable.h"
#include "sim/experiment/explain/contains.h"
#include "sim/judge/trace/event_text.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/forms.h"
#include "sim/scenario/metric_names.h"

#include <algorithm>
#include <map>

namespace brokerscope::sim::narrative {

namespace {

using Kind = cause::Harm::Kind;
using Stalled = cause::Stall::Subject;

/// What must have happened to a record for a check to count it.
unsigned aspects_of(std::string_view check) {
    using namespace aspect;
    constexpr std::pair<Check, unsigned> table[] = {
        {Check::lost_acked, erased},
        {Check::lost_delivery, skipped},
        {Check::lost_effect, skipped},
        {Check::lost_silent, erased | skipped},
        {Check::lost_unheard, unwritten | erased},
        {Check::dup_log, rewritten},
        {Check::dup_delivery, reread | rewritten},
        {Check::dup_effect, reread | rewritten},
        {Check::order_log, reordered},
        {Check::order_key, reordered},
        {Check::order_global, reordered},
        {Check::inconsistent_offset, erased},
        {Check::failed_but_visible, unwritten},
        {Check::unseen, delayed},
        {Check::divergent, erased},
        {Check::nonmonotonic_poll, reread},
        {Check::poll_skip, skipped},
        {Check::commit_regress, reread},
        {Check::commit_ahead, skipped},
        {Check::ghost_effect, unpaired | unwritten | erased},
        {Check::aborted_read, undecided},
        {Check::dirty_read, undecided},
        {Check::torn_txn, undecided | erased},
        {Check::txn_lost, undecided | erased},
        {Check::hung_txn, undecided},
        {Check::eos_loop, undecided | reread | skipped},
        {Check::write_cycle, undecided | reordered},
        {Check::read_cycle, undecided}};
    for (const auto& [known, aspects] : table)
        if (check == known) return aspects;
    return all;
}

/// The offset of a record that an event on a log drops, lacks or exposes.
std::optional<core::Offset> offset_at_stake(const trace::Event& event) {
    if (const auto* cut = std::get_if<trace::LogTruncated>(&event.payload)) return cut->to;
    if (const auto* leader = std::get_if<trace::LeaderStarted>(&event.payload))
        return leader->log_end_offset;
    if (const auto* commit = std::get_if<trace::HwAdvanced>(&event.payload))
        return core::Offset{commit->hw.value - 1};
    if (const auto* write = std::get_if<trace::BatchAppended>(&event.payload))
        return write->base_offset;
    return std::nullopt;
}

/// The record that waited longest for its acknowledgment.
std::optional<RecordId> slowest_record(TraceReader& reader) {
    std::map<std::pair<trace::Name, std::int64_t>, std::pair<core::Instant, RecordId>> batches;
    std::optional<RecordId> slowest;
    core::Duration longest;
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* sent = std::get_if<trace::RecordSent>(&event.payload);
        if (sent != nullptr && sent->index == 0)
            batches[{event.node, sent->batch.value}] = {event.time, {event.node, sent->record}};
        const auto* acked = std::get_if<trace::BatchAcknowledged>(&event.payload);
        if (acked == nullptr) continue;
        const auto batch = batches.extract({event.node, acked->batch.value});
        if (!batch || event.time - batch.mapped().first <= longest) continue;
        longest = event.time - batch.mapped().first;
        slowest = batch.mapped().second;
    }
    return slowest;
}

class Locator {
public:
    explicit Locator(const Findings& findings)
        : findings_(findings), reader_(findings.what.reader), words_(findings.words) {}

    Subject locate(const cause::Harm& harm, const std::optional<CheckRow::Seen>& example) && {
        switch (harm.kind) {
            case Kind::check: violation(harm, example ? example : harm.example); break;
            case Kind::invariant: invariant(harm); break;
            case Kind::not_judged: unreadable(); break;
            case Kind::figure: figure(harm); break;
            case Kind::stopped: stop(harm.who); break;
            case Kind::failed_sends: failure(findings_.failure_of(harm.who)); break;
            case Kind::stall: stall(harm.stall ? &*harm.stall : nullptr); break;
            case Kind::not_reached: break;
        }
        return std::move(subject_);
    }

private:
    Focus& focus(unsigned aspects) {
        subject_.has_story = true;
        subject_.focus.aspects = aspects;
        return subject_.focus;
    }
    std::optional<Place> place_of(trace::EventId event) {
        const auto place = reader_.resolve(event, {});
        return place ? std::optional(static_cast<Place>(*place)) : std::nullopt;
    }
    void add_partition(std::string_view name) {
        if (const auto partition = find_partition(name, words_.names))
            subject_.focus.partitions.insert(*partition);
    }
    void add_record_at(trace::Partition partition, core::Offset offset, Place until) {
        subject_.focus.partitions.insert(partition);
        if (const auto record = record_written_at(reader_, partition, offset, until))
            subject_.focus.records.push_back(*record);
    }
    void name_consumer(const std::string& name) {
        if (name.empty()) return;
        subject_.focus.consumers = Focus::Consumers::named;
        subject_.focus.consumer = name;
    }
    std::string scope_of(trace::Name client) const {
        const std::string group = words_.group_of(client);
        return group.empty() ? words_.name(client) : group;
    }

    void violation(const cause::Harm& harm, const std::optional<CheckRow::Seen>& example);
    void witness(const cause::Harm& harm, Place place);
    void follow_outputs(const cause::Harm& harm);
    void borrow_consumer();
    core::Instant end_of_process(trace::Name node, Place place);
    cause::Stall wait_for_result(const Trail& trail);
    void find_wait();
    void invariant(const cause::Harm& harm);
    void unreadable();
    void figure(const cause::Harm& harm);
    void metric(const cause::Harm& harm);
    bool has_committed_between(trace::Name client, Place from, Place until);
    void stop(const std::string& client);
    void failure(const FailureGroup* group);
    void stall(const cause::Stall* stall);

    const Findings& findings_;
    TraceReader& reader_;
    const Words& words_;
    Subject subject_;
};

void Locator::violation(const cause::Harm& harm, const std::optional<CheckRow::Seen>& example) {
    if (!example) return;
    subject_.example = *example;
    Focus& about = focus(aspects_of(harm.name));
    for (const std::string& label : example->records)
        if (const auto record = parse_record(label, words_.names)) about.records.push_back(*record);
    if (about.records.empty()) add_partition(example->partition);
    if (harm.name == Check::ghost_effect && !example->partition.empty())
        about.aspects = aspect::unpaired;
    name_consumer(example->consumer);
    follow_outputs(harm);
    if (const auto place =
            example->event ? place_of(trace::EventId{*example->event}) : std::nullopt)
        witness(harm, *place);
    if (harm.name == Check::lost_silent) borrow_consumer();
    find_wait();
}

/// In a processor's output topic, a check names the input record. The story is that of the records
/// that were emitted for it.
void Locator::follow_outputs(const cause::Harm& harm) {
    const CheckRow::Seen& seen = subject_.example;
    const auto partition = find_partition(seen.partition, words_.names);
    if (!partition) return;
    const bool is_output = std::ranges::any_of(words_.scenario.clients, [&](const auto& client) {
        return client.consumer && client.consumer->process.emit == words_.name(partition->topic);
    });
    if (!is_output) return;
    Focus& about = subject_.focus;
    if (about.aspects == aspect::reordered && harm.name != Check::order_log &&
        about.records.size() == 2) {
        // The results are in the order in which the processor handled the inputs.
        const Trail inputs = follow_records(reader_, about.records);
        const Fate &early = inputs.fates.front(), &late = inputs.fates.back();
        const bool is_upstream = early.partition != late.partition ||
                                 (!early.readable.empty() && !late.readable.empty() &&
                                  early.readable.front().offset < late.readable.front().offset);
        for (const trace::Name node : early.processed_by)
            if (const scenario::Client* client = words_.scenario.client(words_.name(node));
                client != nullptr && client->consumer &&
                client->consumer->process.emit == words_.name(partition->topic) && is_upstream)
                return name_consumer(scope_of(node));
    }
    std::vector<RecordId> records;
    for (const RecordId& record : about.records) {
        std::vector<RecordId> outputs = outputs_of(reader_, record, partition->topic);
        if (outputs.size() > 1) {
            const Trail trail = follow_records(reader_, outputs);
            std::erase_if(outputs, [&](const RecordId& output) {
                return std::ranges::none_of(
                    std::ranges::find(trail.fates, output, &Fate::id)->writes,
                    [&](const Placement& at) { return contains(seen.offsets, at.offset.value); });
            });
        }
        if (outputs.empty()) outputs.push_back(record);
        if (harm.name != Check::dup_effect) outputs.resize(1);
        records.insert(records.end(), outputs.begin(), outputs.end());
    }
    about.records = std::move(records);
    if (harm.name == Check::dup_log && about.records.size() > 1) about.aspects |= aspect::reread;
}

/// Adds what only the event that shows a violation can say.
void Locator::witness(const cause::Harm& harm, Place place) {
    Focus& about = subject_.focus;
    const trace::Event event = reader_.at(place);
    const std::vector<std::int64_t>& offsets = subject_.example.offsets;
    const auto* poll = std::get_if<trace::RecordPolled>(&event.payload);
    const auto* commit = std::get_if<trace::OffsetsCommitted>(&event.payload);
    if (const auto* row = std::get_if<trace::RowWritten>(&event.payload);
        row && about.records.empty())
        about.records.push_back({row->client, row->record});
    if (about.records.empty())
        add_partition(field(event, "partition", words_.names).value_or(harm.scope));
    if (poll != nullptr && about.consumer.empty()) name_consumer(scope_of(event.node));
    if (poll != nullptr && harm.name == Check::phantom && !offsets.empty())
        about.found_at = {poll->partition, core::Offset{offsets.front()}, poll->epoch};
    if (poll != nullptr && harm.name == Check::poll_skip && !offsets.empty()) {
        about.records.clear();
        add_record_at(poll->partition, core::Offset{offsets.front()}, place);
    }
    if (commit != nullptr && harm.name == Check::commit_ahead && !offsets.empty())
        add_record_at(commit->partition, core::Offset{offsets.front()}, place);
    if (commit != nullptr) name_consumer(words_.name(commit->group));
    if (poll == nullptr && commit == nullptr &&
        !std::holds_alternative<trace::RecordEffect>(event.payload) &&
        !std::holds_alternative<trace::RecordProcessed>(event.payload)) {
        if (about.records.empty()) about.from = 0;
        return;
    }
    about.decisive.insert(event.id);
    if (harm.name != Check::inconsistent_offset && (about.aspects & aspect::undecided) == 0)
        about.until = place;
    if (about.records.empty()) about.from = place;
}

/// A silent loss is a loss that another check counts, too. That check knows the consumer.
void Locator::borrow_consumer() {
    subject_.focus.consumers = Focus::Consumers::unfinished;
    for (const CheckRow& row : findings_.what.report.checks) {
        if (row.name != Check::lost_delivery && row.name != Check::lost_effect) continue;
        for (const CheckRow::Seen& seen : row.witnesses) {
            if (seen.records != subject_.example.records) continue;
            subject_.focus.aspects = aspect::skipped;
            return name_consumer(seen.consumer);
        }
    }
}

/// When the process that runs on `node` at `place` ends, or else the run.
core::Instant Locator::end_of_process(trace::Name node, Place place) {
    for (; place < reader_.size(); ++place) {
        const trace::Event& event = reader_.at(place);
        if (event.node == node && (std::holds_alternative<trace::NodeCrashed>(event.payload) ||
                                   std::holds_alternative<trace::NodeStopped>(event.payload)))
            return std::min(event.time, findings_.survey.end);
    }
    return findings_.survey.end;
}

/// From the send of a record until its result, or until its producer is gone.
cause::Stall Locator::wait_for_result(const Trail& trail) {
    using namespace aspect;
    const Focus& about = subject_.focus;
    const Fate& fate = trail.fates.front();
    cause::Stall wait{.subject = Stalled::producer, .name = words_.name(fate.id.client)};
    if (fate.partition.topic != trace::Name{}) wait.partition = words_.partition(fate.partition);
    wait.from = wait.to = reader_.at(fate.first).time;
    const bool is_duplicate = (about.aspects & rewritten) != 0;
    std::optional<Place> pending;
    bool was_sent = false, is_written = false;
    for (const Touch& touch : trail.touches) {
        const trace::Event& event = reader_.at(touch.place);
        is_written |= std::holds_alternative<trace::BatchAppended>(event.payload);
        if (event.node != fate.id.client ||
            std::holds_alternative<trace::AlarmRaised>(event.payload))
            continue;
        wait.to = event.time;
        // No event marks the start of a blocked send(), but it lasted max.block.ms.
        if (const auto* refused = std::get_if<trace::RecordRefused>(&event.payload);
            refused != nullptr && refused->error == core::ErrorCode::request_timed_out) {
            const auto limit =
                scenario::parse_integer(words_.setting(wait.name, "max.block.ms", "60000"));
            const std::int64_t blocked = std::min(limit.value_or(0), event.time.ns / 1'000'000);
            wait.from = std::min(wait.from, event.time - core::milliseconds(blocked));
        }
        // A duplicate is decided once a record that is already written has to be retried.
        if (is_duplicate && is_written && fate.sends == 1 &&
            std::holds_alternative<trace::BatchRetried>(event.payload)) {
            pending.reset();
            break;
        }
        if (const auto* sent = std::get_if<trace::RecordSent>(&event.payload)) {
            // Until then, the record was not in the producer.
            // Nor can a send fail over what happened before a restart.
            if (!std::exchange(was_sent, true) || (pending && about.aspects == unwritten))
                wait.from = event.time;
            pending = touch.place;
            if (is_duplicate) wait.partition = words_.partition(sent->partition);
        }
        if (std::holds_alternative<trace::BatchAcknowledged>(event.payload) ||
            std::holds_alternative<trace::BatchFailed>(event.payload)) {
            pending.reset();
            // Only the first send can explain why there was a second one.
            if (about.failed_at != no_place && touch.place < about.failed_at)
                was_sent = false;
            else if (is_duplicate || about.aspects == unwritten)
                break;
        }
    }
    if (pending && !words_.is_real(fate.id.client))
        wait.to = std::max(wait.to, end_of_process(fate.id.client, *pending));
    return wait;
}

/// The time for which the first record waited: for a consumer, or else for its acknowledgment.
void Locator::find_wait() {
    const Focus& about = subject_.focus;
    using namespace aspect;
    const bool is_order = about.aspects == reordered;
    if (about.records.empty() ||
        (!is_order && (about.aspects & (delayed | unwritten | rewritten | unpaired)) == 0))
        return;
    const Trail trail =
        follow_records(reader_, {is_order ? about.records.back() : about.records.front()});
    const Fate& fate = trail.fates.front();
    if (trail.touches.empty() || (about.aspects == unpaired && fate.acknowledged) ||
        (is_order && fate.attempts < 2))
        return;
    // If the log has the pair in order, their way into it is no reason.
    if (const std::vector<Placement> other =
            is_order ? follow_records(reader_, {about.records.front()}).fates.front().writes
                     : std::vector<Placement>{};
        other.size() == 1 && fate.writes.size() == 1 &&
        other.front().partition == fate.writes.front().partition &&
        other.front().offset > fate.writes.front().offset)
        return;
    // A second write explains no redelivery if consumers only ever got one of the copies.
    if (about.aspects == (reread | rewritten) && about.records.size() == 1 &&
        fate.polled_copies.size() == 1) {
        subject_.focus.aspects = reread;
        return;
    }
    cause::Stall wait = wait_for_result(trail);
    if (about.aspects == delayed && !about.consumer.empty()) {
        const bool is_group = words_.consumer(about.consumer) != about.consumer;
        wait.subject = is_group ? Stalled::group : Stalled::consumer;
        wait.name = about.consumer;
        wait.from = wait.to;
        wait.to = findings_.survey.end;
    } else if (wait.length() < core::milliseconds(fate.writes.empty() && subject_.failure == nullptr
                                                      ? 100
                                                      : 1000) ||
               (fate.acknowledged && fate.writes.size() < 2 && about.aspects != unwritten &&
                !is_order)) {
        return;
    }
    subject_.waiting = wait;
}

void Locator::invariant(const cause::Harm& harm) {
    const std::vector<InvariantRow>& rows = findings_.what.report.invariants;
    const auto row = std::ranges::find(rows, harm.name, &InvariantRow::name);
    if (row == rows.end()) return;
    const std::optional<Break>& first = row->first;
    if (!first) return;
    const trace::EventId shown = first->event;
    const std::optional<Place> place = place_of(shown);
    if (!place) return;
    Focus& about = focus(aspect::erased);
    const trace::Event event = reader_.at(*place);
    add_partition(field(event, "partition", words_.names).value_or(""));
    name_consumer(field(event, "group", words_.names).value_or(""));
    if (const std::optional<core::Offset> offset = offset_at_stake(event);
        offset && !about.partitions.empty())
        add_record_at(*about.partitions.begin(), *offset, *place);
    if (std::holds_alternative<trace::RunPhase>(event.payload) &&
        !findings_.survey.unsettled.empty()) {
        about.partitions = {findings_.survey.unsettled.front()};
        about.aspects |= aspect::delayed;
    }
    about.from = 0;
    about.until = *place;
    about.violation = {*place, first->what};
    about.decisive.insert(shown);
}

void Locator::unreadable() {
    if (findings_.survey.unreadable.empty()) return;
    focus(aspect::erased | aspect::delayed).partitions = {findings_.survey.unreadable.front()};
    subject_.focus.from = 0;
}

/// A count or metric has no story of its own. Tells that of the harm that moves it most.
void Locator::figure(const cause::Harm& harm) {
    const Survey& survey = findings_.survey;
    if (is_unread(harm) || harm.name == "polled" || harm.name == "processed") {
        for (const UnreadRecords& unread : survey.unread) {
            if (!harm.topic.empty() && words_.name(unread.partition.topic) != harm.topic) continue;
            focus(aspect::skipped).consumers = Focus::Consumers::all;
            return add_record_at(unread.partition, unread.first, no_place);
        }
        for (const cause::Harm& other : findings_.harms)
            if (other.kind == Kind::check && !other.who.empty())
                return violation(other, other.example);
        return failure(findings_.failure_of(""));
    }
    if (is_producer_count(harm.name)) return failure(findings_.failure_of(harm.scope));
    if (harm.name == "retries" && survey.first_retried) {
        focus(aspect::reordered | aspect::rewritten | aspect::delayed).records = {
            *survey.first_retried};
    } else if (!scenario::find_metric_fault(harm.name)) {
        metric(harm);
    }
}

void Locator::metric(const cause::Harm& harm) {
    const bool of_consumers =
        harm.name.starts_with("consume.") || harm.name.starts_with("stopped.");
    const bool of_producers = harm.name.starts_with("produce.") || harm.name.starts_with("append.");
    const auto partition = scenario::metric_partition(harm.name);
    // A stall explains a time only if it accounts for much of it.
    const bool is_time = scenario::metric_unit(harm.name) == scenario::MetricUnit::time;
    const core::Duration least =
        is_time ? core::Duration{cause::value_of(harm, findings_.outcome) / 2} : core::seconds(1);
    for (const cause::Stall& one : findings_.outcome.stalls) {
        const bool is_consumer = one.subject == Stalled::group || one.subject == Stalled::consumer;
        const bool fits = of_consumers ? is_consumer : !is_consumer && (of_producers || partition);
        if (fits && one.length() >= least &&
            (!partition || one.partition == core::to_string(*partition)))
            return stall(&one);
    }
    if (!harm.name.starts_with("produce.latency.")) return;
    if (const auto record = slowest_record(reader_)) {
        focus(aspect::delayed).records = {*record};
        find_wait();
    }
}

bool Locator::has_committed_between(trace::Name client, Place from, Place until) {
    for (Place place = from; place < until; ++place) {
        const trace::Event& event = reader_.at(place);
        const auto* ended = std::get_if<trace::TxnEnded>(&event.payload);
        if (event.node == client && ended != nullptr && ended->commit) return true;
    }
    return false;
}

void Locator::stop(const std::string& client) {
    const trace::Name* node = words_.names.find(client);
    const Survey& survey = findings_.survey;
    if (node == nullptr || !survey.stops.contains(*node)) return;
    const Place place = survey.stops.at(*node);
    const FailureGroup* failed = findings_.failure_of(client);
    for (const FailureGroup& earlier : survey.failures)
        if (earlier.example.client == *node && earlier.first < failed->first) failed = &earlier;
    // An application that continued after a failed send stopped for another reason.
    const scenario::Client* spec = words_.scenario.client(client);
    const bool stops_on_failure = spec != nullptr && spec->producer &&
                                  spec->producer->on_failure == scenario::OnFailure::stop;
    if (failed != nullptr &&
        (stops_on_failure || !has_committed_between(*node, failed->first, place))) {
        failure(failed);
    } else {
        focus(aspect::delayed);
        name_consumer(scope_of(*node));
        subject_.focus.from = 0;
        if (const auto last = survey.last_failed.find(*node); last != survey.last_failed.end())
            add_record_at(last->second.partition, last->second.offset, place);
    }
    subject_.focus.nodes.insert(*node);
    subject_.focus.until = place;
    subject_.focus.failed_at = no_place;
}

void Locator::failure(const FailureGroup* group) {
    if (group == nullptr) return;
    subject_.failure = group;
    focus(aspect::unwritten).records = {group->example};
    subject_.focus.failed_at = group->first;
    find_wait();
}

void Locator::stall(const cause::Stall* stall) {
    if (stall == nullptr) return;
    Focus& about = focus(aspect::delayed);
    subject_.waiting = *stall;
    add_partition(stall->partition);
    if (stall->subject == Stalled::group || stall->subject == Stalled::consumer)
        name_consumer(stall->name);
    const trace::Name* node = words_.names.find(stall->name);
    if (stall->subject == Stalled::producer && node != nullptr) about.nodes.insert(*node);
    if (stall->recovered) about.decisive.insert(stall->last);
    about.from = static_cast<Place>(reader_.lower_bound(stall->from));
    about.until =
        place_of(stall->last).value_or(static_cast<Place>(reader_.lower_bound(stall->to)));
}

}  // namespace

Subject subject_of(const Findings& findings, const cause::Harm& harm,
                   const std::optional<CheckRow::Seen>& example) {
    return Locator(findings).locate(harm, example);
}

}  // namespace brokerscope::sim::narrative
