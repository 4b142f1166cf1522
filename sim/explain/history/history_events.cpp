// The mechanism that a single event shows: the timeout or limit on which the core acted.

#include "sim/explain/history/historian.h"

#include <algorithm>

#include "sim/judge/trace/event_text.h"

namespace brokerscope::sim::narrative {

namespace {

const Mechanism* row_called(MechanismId id) { return id.row; }

std::int64_t isr_size(const Moment& change) {
    if (const auto* elected = change.as<trace::LeaderElected>()) return elected->isr.count;
    if (const auto* shrunk = change.as<trace::IsrShrunk>()) return shrunk->isr.count;
    return change.get<trace::IsrExpanded>().isr.count;
}

}  // namespace

const Moment* Historian::isr_at(const Moment& moment) const {
    return last<trace::LeaderElected, trace::IsrShrunk, trace::IsrExpanded>(
        changes(0, moment.place),
        [&](const Moment& one) { return one.partition == moment.partition; });
}

/// A leader also responds with NOT_ENOUGH_REPLICAS if it cannot verify a transaction.
bool Historian::note_small_isr(const Moment& moment) {
    const Moment* isr = isr_at(moment);
    if (isr == nullptr || isr_size(*isr) == 0 ||
        isr_size(*isr) >= cause::number_in(value(moment, Scope::topic, "min.insync.replicas")))
        return false;
    note(row_called("below-min-isr"), moment, {.count = isr_size(*isr)});
    return true;
}

/// If the application was still working on the records of one poll at `timeout`.
void Historian::note_long_poll(const Moment& timeout) {
    if (std::ranges::contains(history_.findings, row_called("long-poll"), &Finding::mechanism))
        return;
    Moment poll;
    Finding work;
    for (Place place = 0; place < run_.end(); ++place) {
        if (run_.graph.index().node(place) != timeout.client) continue;
        const Moment one = moment_at(run_.reader, place);
        if (one.is<trace::NodePaused, trace::NodeCrashed>() && place < timeout.place) poll = {};
        if (const auto* polled = one.as<trace::RecordPolled>()) {
            if (place > timeout.place) break;
            if (poll.place == no_place || work.other > 0) {
                poll = one;
                work = {};
            }
            work.count += polled->count;
        } else if (one.is<trace::RecordTaken>()) {
            ++work.other;
        } else if (one.is<trace::RecordEffect, trace::RecordDerived>() ||
                   (one.is<trace::RecordProcessed>() && !one.get<trace::RecordProcessed>().failed &&
                    value(one, Scope::application, "process.emit").empty())) {
            work.span = one.time() - poll.time();
        }
    }
    work.count = std::min(work.count, work.other);
    if (poll.place != no_place && poll.time() + work.span >= timeout.time())
        note(row_called("long-poll"), poll, work);
}

const Mechanism* Historian::producer_mechanism(const Moment& moment) {
    const scenario::Client* client = run_.client(moment.client);
    if (client == nullptr || client->is_real()) return nullptr;
    Moment sent;
    for (const InEdge& edge : run_.graph.index().in_edges(moment.place))
        if (const Moment from = moment_at(run_.reader, edge.from); from.is<trace::BatchSent>())
            sent = from;
    const auto limit = [&](std::string_view key) {
        return cause::number_in(value(moment, Scope::producer, key));
    };
    const auto* attempt = sent.as<trace::BatchSent>();
    if (moment.is<trace::BatchRetried>())
        return attempt != nullptr && moment.time() - sent.time() >=
                                         core::milliseconds(limit("request.timeout.ms"))
                   ? row_called("request-timeout")
                   : nullptr;
    if (moment.error == core::ErrorCode::unknown_server_error && client->producer &&
        client->producer->close_timeout)
        return row_called("closed-early");
    if (!core::is_retriable(moment.error)) return nullptr;
    if (attempt != nullptr && attempt->attempt > limit("retries"))
        return row_called("out-of-retries");
    return moment.error == core::ErrorCode::request_timed_out ? row_called("delivery-timeout")
                                                              : nullptr;
}

const Mechanism* Historian::other_mechanism(const Moment& moment) {
    const Moments before = changes(0, moment.place);
    if (const auto* left = moment.as<trace::MemberLeft>();
        left != nullptr && left->departure == trace::Departure::expired)
        return value(moment, Scope::consumer, "group.protocol") == "consumer"
                   ? row_called("broker-side-session")
                   : row_called("session-timeout");
    if (moment.is<trace::CommitRejected>() && moment.error == core::ErrorCode::unknown_member_id &&
        first<trace::MemberJoined>(
            before, [&](const Moment& one) { return one.client == moment.client; }) == nullptr)
        return row_called("not-a-member");
    if (const auto* changed = moment.as<trace::TxnChanged>())
        if ((changed->state == trace::TxnState::empty ||
             changed->cause == trace::TxnCause::fenced) &&
            changed->client != trace::Name{} && moment.client != trace::Name{} &&
            changed->client != moment.client)
            return row_called("id-taken");
    // Kafka also calls it unclean if the last leader returns after an unclean shutdown.
    if (const auto* elected = moment.as<trace::LeaderElected>())
        if (elected->unclean &&
            value(moment, Scope::topic, "unclean.leader.election.enable") == "true")
            return row_called("unclean-election");
    // An aborted transaction also fails its input.
    if (const auto* done = moment.as<trace::RecordProcessed>())
        if (done->failed && !value(moment, Scope::application, "process.fails").empty())
            return row_called("processing-failed");
    if (const auto* shrunk = moment.as<trace::IsrShrunk>())
        for (const InEdge& edge : run_.graph.index().in_edges(moment.place))
            if (const Moment* from = change_at(edge.from);
                from != nullptr && from->is<trace::IsrProposed>() &&
                moment.time() - from->time() < core::seconds(1) &&
                !from->get<trace::IsrProposed>().isr.contains(shrunk->removed))
                return row_called("replica-lag");
    if (const auto* fenced = moment.as<trace::BrokerFenced>()) {
        // A broker that shuts down asks to be fenced, and then exits.
        const trace::Name broker = run_.name("broker-" + std::to_string(fenced->broker.value));
        const Moment* next = first<trace::NodeStarted, trace::NodeStopped, trace::NodeCrashed,
                                   trace::NodeResumed, trace::LeaderStarted>(
            changes(moment.place), [&](const Moment& one) { return one.client == broker; });
        if (next == nullptr || !next->is<trace::NodeStopped>()) return row_called("broker-session");
    }
    return nullptr;
}

void Historian::name_mechanism(const Moment& moment) {
    using enum core::ErrorCode;
    const bool is_rejection =
        moment.is<trace::ProduceAnswered, trace::ProduceHandled>() && moment.error != none;
    const std::string_view kind =
        is_rejection ? trace::ProduceAnswered::kind_name : kind_of(moment.event.payload);
    const Mechanism* found = moment.is<trace::BatchRetried, trace::BatchFailed>()
                                 ? producer_mechanism(moment)
                                 : other_mechanism(moment);
    for (const Mechanism& row : mechanisms)
        if (found == nullptr && row.when.kind == kind &&
            (row.when.field.empty() ||
             field(moment.event, row.when.field, run_.reader.names()) == row.when.value))
            found = &row;
    if (found == nullptr && is_rejection) {
        if ((moment.error == not_enough_replicas ||
             moment.error == not_enough_replicas_after_append) &&
            note_small_isr(moment))
            return;
        // The error alone says less than a reason for it.
        const auto is_reason = [&](const InEdge& edge) {
            return edge.kind != JoinKind::cause && change_at(edge.from) != nullptr &&
                   !change_at(edge.from)->is<trace::IsrShrunk>();
        };
        if (moment.error != request_timed_out &&
            std::ranges::none_of(run_.graph.index().in_edges(moment.place), is_reason))
            found = row_called("rejected");
    }
    if (found == row_called("connect-timeout") && run_.ends_process(moment)) return;
    if (found == row_called("poll-overdue") || found == row_called("transaction-timeout"))
        note_long_poll(moment);
    note(found, moment);
}

}  // namespace brokerscope::sim::narrative
