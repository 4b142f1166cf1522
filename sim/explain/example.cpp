#include "sim/explain/example.h"
#include "sim/explain/rerun/settings_in_force.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/trace/batch_identity.h"
#include "sim/judge/view/nodes_named.h"
#include "sim/scenario/check_table.h"

#include <algorithm>
#include <map>

namespace brokerscope::sim::narrative {

namespace {

Place place_of(const Evidence& run, trace::EventId event) {
    return static_cast<Place>(run.reader.resolve(event, {}).value_or(no_place));
}

/// Makes the example about the record that a leader last wrote at `offset` before its witness.
void take_record_at(const Evidence& run, std::int64_t offset, Example& example) {
    for (Place place = 0; place < run.reader.size() && place < example.witness; ++place) {
        const trace::Event& event = run.reader.at(place);
        const auto* batch = std::get_if<trace::BatchAppended>(&event.payload);
        if (batch == nullptr || batch->role != trace::Role::leader ||
            batch->partition != example.partition || offset < batch->base_offset.value ||
            offset >= batch->base_offset.value + batch->count)
            continue;
        const TraceIndex& index = run.graph.index();
        if (const auto record = index.record_at(identity_of(index, event), batch->base_offset,
                                                core::Offset{offset}))
            example.records = {*record};
    }
}

void take_case(const Evidence& run, const cause::Harm& harm, const CheckRow::Seen& seen,
               Example& example) {
    example.seen = seen;
    example.reader = seen.consumer;
    example.partition = run.partition(seen.partition);
    if (seen.event) example.witness = place_of(run, trace::EventId{*seen.event});
    for (const std::string& label : seen.records)
        if (const auto record = parse_record(label, run.reader.names()))
            example.records.push_back(*record);
    if (!seen.offsets.empty() && (example.records.empty() || harm.name == Check::poll_skip))
        take_record_at(run, std::ranges::min(seen.offsets), example);
    if (example.records.empty() && example.witness != no_place)
        if (const auto* row =
                std::get_if<trace::RowWritten>(&run.reader.at(example.witness).payload))
            example.records = {{row->client, row->record}};
}

void take_invariant(const Evidence& run, const Break& broken, Example& example) {
    example.witness = place_of(run, broken.event);
    if (example.witness == no_place) return;
    const Moment witness = moment_at(run.reader, example.witness);
    example.partition = witness.partition;
    if (const auto* cut = witness.as<trace::LogTruncated>())
        take_record_at(run, cut->to.value, example);
    if (const auto* leader = witness.as<trace::LeaderStarted>())
        take_record_at(run, leader->log_end_offset.value, example);
    if (const auto* commit = witness.as<trace::HwAdvanced>())
        take_record_at(run, commit->hw.value - 1, example);
}

void take_stall(const Evidence& run, const cause::Stall& stall, Example& example) {
    example.partition = run.partition(stall.partition);
    if (stall.subject <= cause::Stall::Subject::consumer) example.reader = stall.name;
    if (stall.subject == cause::Stall::Subject::producer) example.client = run.name(stall.name);
    example.witness = std::min(place_of(run, stall.last), run.end());
    example.waits_from =
        std::min(static_cast<Place>(run.reader.lower_bound(stall.from)), example.witness);
}

/// The record whose latency is closest to the metric's value.
void take_slow_record(const Evidence& run, const cause::Harm& harm, Example& example) {
    const bool reads = example.symptoms == cause::symptom::slow_read;
    std::map<std::tuple<trace::Name, trace::Partition, std::int64_t>,
             std::pair<Place, core::Instant>>
        starts;
    std::int64_t distance = INT64_MAX;
    for (Place place = 0; place < run.end(); ++place) {
        const Moment one = moment_at(run.reader, place);
        auto start = starts.end();
        if (const auto* sent = one.as<trace::RecordSent>();
            !reads && sent != nullptr && sent->index == 0)
            starts[{one.client, one.partition, sent->batch.value}] = {place, one.time()};
        else if (reads && one.is_write())
            starts[{{}, one.partition, one.get<trace::BatchAppended>().base_offset.value}] = {
                place, one.time()};
        else if (const auto* acked = one.as<trace::BatchAcknowledged>())
            start = starts.find({one.client, one.partition, acked->batch.value});
        else if (const auto* polled = one.as<trace::RecordPolled>())
            start = starts.find({{}, one.partition, polled->batch_offset.value});
        if (start == starts.end()) continue;
        const std::int64_t off = std::abs((one.time() - start->second.second).ns - harm.amount);
        if (off >= distance) continue;
        distance = off;
        example.waits_from = start->second.first;
        example.witness = place;
    }
    if (example.witness == no_place) return;
    const Moment end = moment_at(run.reader, example.witness);
    example.partition = end.partition;
    if (!reads) {
        example.records = {
            {end.client,
             moment_at(run.reader, example.waits_from).get<trace::RecordSent>().record}};
        return;
    }
    const scenario::Client* client = run.client(end.client);
    if (client != nullptr && client->consumer) example.reader = client->consumer->group();
    if (example.reader.empty()) example.reader = run.text(end.client);
    take_record_at(run, end.get<trace::RecordPolled>().offset.value, example);
}

/// A count differs although the account shows no harm. If a consumer started after records that
/// were gone, the last of those stands for it, and otherwise the last record that was sent.
void take_missed_count(const Evidence& run, const cause::Harm& harm, Example& example) {
    const Moment* start = last<trace::PositionReset>(run.changes, [&](const Moment& one) {
        const auto& reset = one.get<trace::PositionReset>();
        return (harm.name == "polled" || harm.name == "processed") && reset.to > core::Offset{0} &&
               run.text(reset.policy) != "committed" &&
               last<trace::LogStartAdvanced>(
                   between(run.changes, 0, one.place), [&](const Moment& cut) {
                       return cut.partition == one.partition &&
                              cut.get<trace::LogStartAdvanced>().log_start_offset >= reset.to;
                   }) != nullptr;
    });
    if (start != nullptr) {
        example.symptoms = cause::symptom::skipped;
        example.witness = start->place;
        example.partition = start->partition;
        return take_record_at(run, start->get<trace::PositionReset>().to.value - 1, example);
    }
    for (Place place = run.end(); place-- > 0 && example.records.empty();) {
        const trace::Event& event = run.reader.at(place);
        if (const auto* sent = std::get_if<trace::RecordSent>(&event.payload))
            example.records = {{event.node, sent->record + (sent->count - 1)}};
    }
}

/// For a harm without a record: the whole run, as the clients of its topic saw it.
void take_whole_run(const Evidence& run, const cause::Harm& harm, const Report& report,
                    Example& example) {
    example.waits_from =
        std::min(static_cast<Place>(run.reader.lower_bound(core::Instant{})), run.end());
    example.witness = run.end();
    if (!report.unreadable.empty()) example.partition = run.partition(report.unreadable.front());
    for (const InvariantRow& row : report.invariants)
        if (row.name == harm.name && row.reason.subject.contains('/'))
            example.partition = run.partition(row.reason.subject);
    for (const scenario::Client& client : run.scenario.clients)
        if (client.producer &&
            std::ranges::contains(client.producer->send, harm.topic, &scenario::Send::topic))
            example.client = run.name(client.id);
}

}  // namespace

trace::Name Evidence::name(std::string_view text) const {
    const trace::Name* known = reader.names().find(text);
    return known == nullptr ? trace::Name{} : *known;
}

trace::Partition Evidence::partition(std::string_view text) const {
    return {name(cause::topic_of(text)),
            static_cast<std::int32_t>(cause::number_in(text.substr(text.rfind('/') + 1)))};
}

bool Evidence::ends_process(const Moment& moment) const {
    const Moment* end =
        first<trace::NodeStopped>(between(changes, moment.place),
                                  [&](const Moment& one) { return one.client == moment.client; });
    return end != nullptr && end->time() == moment.time();
}

std::string Evidence::action_text(const Moment& firing, const Words& words,
                                  Words::Form form) const {
    return words.action(
        firing.get<trace::FaultFired>(),
        [&](const scenario::NodeRef& role) {
            if (!views) views.emplace(reader);
            return nodes_named(role, scenario, views->seek_place(firing.place));
        },
        form);
}

Place Evidence::end() const {
    const auto* phase = changes.empty() ? nullptr : changes.back().as<trace::RunPhase>();
    return phase != nullptr && phase->phase >= trace::Phase::audit
               ? changes.back().place
               : static_cast<Place>(reader.size() - 1);
}

Example choose_example(const Evidence& run, const cause::Harm& harm, const cause::Outcome& original,
                       const cause::Causes& causes) {
    using Kind = cause::Harm::Kind;
    Example example{
        .symptoms = symptoms_of(harm),
        .spans_groups = !harm.effect.empty() || harm.reason == because::effect_is_shared,
        .is_write_cycle = harm.name == Check::write_cycle};
    if (const std::vector<CheckRow::Seen> cases = cases_of(harm, original); !cases.empty()) {
        const auto doubts = [&](const CheckRow::Seen& one) {
            const auto is_in = [&](const cause::Outcome* rerun) {
                return rerun != nullptr && has_case(harm, one, *rerun);
            };
            return std::pair(!is_in(causes.with_only_faults),
                             !causes.faults.empty() && is_in(causes.with_no_fault));
        };
        take_case(run, harm, *std::ranges::min_element(cases, {}, doubts), example);
        if (example.partition.topic == trace::Name{})
            example.partition.topic = run.name(harm.topic);
    } else if (harm.kind == Kind::stall) {
        take_stall(run, harm.stall, example);
    } else if (harm.kind == Kind::stopped) {
        example.client = run.name(harm.who);
    } else if (harm.is_latency()) {
        take_slow_record(run, harm, example);
    } else if (harm.kind == Kind::figure && harm.fails_run &&
               std::ranges::contains(
                   std::array<std::string_view, 4>{"sent", "acked", "polled", "processed"},
                   harm.name)) {
        take_missed_count(run, harm, example);
    } else if ((example.symptoms & cause::symptom::slow) != 0) {
        take_whole_run(run, harm, original.report, example);
    }
    for (const InvariantRow& row : original.report.invariants)
        if (harm.kind == Kind::invariant && row.name == harm.name && row.first)
            take_invariant(run, *row.first, example);
    for (const cause::RepeatedError& error : original.errors)
        if (harm.kind == Kind::errors && error.client == harm.who && error.name == harm.reason)
            example.witness = place_of(run, error.first);
    if (!example.records.empty()) example.client = example.records.front().client;
    return example;
}

}  // namespace brokerscope::sim::narrative
