#include "sim/judge/account/send_ends.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

void count_record(CountedRecords& counted, const Evidence& evidence, RecordSlot record) {
    ++counted.count;
    const std::string_view client = client_of(evidence, record);
    counted.records.add(client, record.n);
    if (counted.example.empty()) counted.example = fmt::format("{}/{}", client, record.n);
}

SendEnds::SendEnds(const scenario::Scenario& scenario, const Evidence& evidence,
                   const Incidents& incidents, const CheckResults& checks)
    : evidence_(evidence),
      history_(evidence.history),
      incidents_(incidents),
      in_flight_(history_),
      aborted_(history_),
      behind_abort_(history_),
      has_withdrawals_(history_.transactions().is_used() ||
                       std::ranges::any_of(scenario.clients, [](const scenario::Client& client) {
                           return client.producer && !client.producer->database.empty();
                       })) {
    clients_.reserve(history_.clients().size());
    for (const ClientState& client : history_.clients())
        clients_.push_back(scenario.client(evidence.names.text(client.name)));
    for (const BatchState& batch : history_.batches()) note_batch(batch);
    for (const TransactionFates::Part& part : evidence.fates().parts()) {
        if (part.batch == core::FlatMap::none || part.fate() != TransactionFates::Fate::aborted)
            continue;
        for (std::int32_t i = 0; i < history_.batches()[part.batch].records.count(); ++i)
            if (const RecordSlot record = history_.record_in(part.batch, i))
                behind_abort_.mark(record);
    }
    for_each_violation(
        history_, checks.at(check_name(Check::lost_effect)), [](const auto&) { return true; },
        [&](const CheckResult::Tally& tally, RecordSlot record) {
            passed_.try_emplace(tally.first.consumer, history_)
                .first->second.mark(history_.origin(record));
        });
}

void SendEnds::note_batch(const BatchState& batch) {
    const Transaction* transaction = batch.transaction == no_transaction
                                         ? nullptr
                                         : &history_.transactions().all()[batch.transaction];
    const bool has_ended = transaction == nullptr ? batch.outcome != BatchOutcome::open
                                                  : transaction->ended != trace::no_event;
    const ClientState& client = history_.clients()[batch.client];
    const bool is_aborted = has_ended && transaction != nullptr && !transaction->is_committed;
    const bool is_in_flight =
        !has_ended && batch.life == client.lives && history_.is_running(client.name);
    if (!is_aborted && !is_in_flight) return;
    for (const RecordRun& run : batch.records.runs())
        for (std::int64_t n = run.first; n < run.first + run.count; ++n)
            (is_aborted ? aborted_ : in_flight_).mark({batch.client, n});
}

const ProcessEnd* SendEnds::end_after(trace::Name node, trace::EventId since) const {
    const auto ends = incidents_.process_ends.find(node);
    if (ends == incidents_.process_ends.end()) return nullptr;
    const auto next = std::ranges::upper_bound(ends->second, since, {}, &ProcessEnd::event);
    return next == ends->second.end() ? nullptr : &*next;
}

bool SendEnds::is_aborted(RecordSlot record) const {
    const RecordState& state = history_.state(record);
    if (state.acked != trace::no_event) return false;
    // A record that was sent again may have been committed before its application learned that.
    if (evidence_.is_kept(record)) return aborted_.has(record) && state.sends == 1;
    return aborted_.has(record) || behind_abort_.has(record);
}

bool SendEnds::is_rolled_back(RecordSlot record) const {
    const scenario::Client* client = clients_[record.client];
    const RecordState& state = history_.state(record);
    if (client == nullptr || !client->producer || !state.batched) return false;
    const trace::Name topic = history_.partitions()[state.partition].topic;
    if (std::ranges::count(client->producer->database, evidence_.names.text(topic),
                           &scenario::DatabaseSpec::topic) == 0)
        return false;
    const trace::Name node = history_.clients()[record.client].name;
    const auto row = history_.own_rows().find({node, topic, record.n});
    // The end of a process rolls back the row that it had not committed yet.
    if (row == history_.own_rows().end()) return end_after(node, state.sent) != nullptr;
    return row->second.written == trace::no_event;
}

RecordEnd SendEnds::withdrawal_of(RecordSlot record) const {
    const RecordSlot origin = history_.origin(record);
    if (is_aborted(record) || is_aborted(origin)) return RecordEnd::done_but_aborted;
    return is_rolled_back(origin) ? RecordEnd::done_but_rolled_back : RecordEnd::once;
}

RecordEnd SendEnds::of(RecordSlot record) const {
    if (evidence_.copies(record).count > 0) return RecordEnd::once;
    const RecordState& state = history_.state(record);
    if (evidence_.is_kept(record)) {
        if (evidence_.occurrences(record).count > 0) return RecordEnd::once;
        return history_.is_deleted(state.partition) ? RecordEnd::topic_deleted
                                                    : RecordEnd::uncommitted;
    }
    if (evidence_.is_in_deleted_log(record)) return RecordEnd::topic_deleted;
    const bool is_acked = state.acked != trace::no_event;
    if (state.withdrawn && !is_acked && state.sends == 1)
        return has_row(record) ? RecordEnd::unpublished : RecordEnd::aborted;
    if (state.batched && evidence_.may_be_hidden(record)) return RecordEnd::unobserved;
    if (is_acked) return state.called ? RecordEnd::once : RecordEnd::lost;
    const scenario::Client* client = clients_[record.client];
    if (client == nullptr || client->is_real())
        return aborted_.has(record) ? RecordEnd::aborted : RecordEnd::unobserved;
    if (!client->producer || history_.origin(record) != record) return undelivered_output(record);
    // Whatever the application was told, its database says that the record exists.
    const RecordEnd end = undelivered(record, *client->producer);
    return class_of(end) != RecordClass::waiting && has_row(record) ? RecordEnd::unpublished : end;
}

bool SendEnds::has_row(RecordSlot record) const {
    const scenario::Client* client = clients_[record.client];
    if (client == nullptr || !client->producer) return false;
    return std::ranges::any_of(client->producer->database, [&](const auto& table) {
        const trace::Name* name = evidence_.names.find(table.topic);
        if (name == nullptr) return false;
        const auto row =
            history_.own_rows().find({history_.clients()[record.client].name, *name, record.n});
        return row != history_.own_rows().end() && row->second.written != trace::no_event;
    });
}

bool SendEnds::is_in_outbox(RecordSlot record, const scenario::ProducerSpec& producer) const {
    return std::ranges::any_of(producer.database, [&](const scenario::DatabaseSpec& table) {
        const trace::Name* name = evidence_.names.find(table.topic);
        return table.write == scenario::DatabaseSpec::Write::outbox && name != nullptr &&
               history_.own_rows().contains(
                   {history_.clients()[record.client].name, *name, record.n});
    });
}

/// The record is in no log, and was never acknowledged. What matters is whether its application
/// knows that, or is still going to send it.
RecordEnd SendEnds::undelivered(RecordSlot record, const scenario::ProducerSpec& producer) const {
    const RecordState& state = history_.state(record);
    const ClientState& client = history_.clients()[record.client];
    const bool is_aborted = state.withdrawn || aborted_.has(record) ||
                            (state.failed && producer.config.contains("transactional.id"));
    const RecordEnd handled = state.withdrawn ? RecordEnd::aborted
                              : is_aborted    ? RecordEnd::abort_forced
                                              : RecordEnd::failed;
    if (state.alarmed || state.withdrawn) return handled;
    if (state.sent == trace::no_event) return RecordEnd::unsent;
    if (is_in_outbox(record, producer)) return RecordEnd::uncommitted;
    const bool has_failed = state.failed || state.unknown || is_aborted;
    if (has_failed && producer.on_failure == scenario::OnFailure::ignore) return RecordEnd::ignored;
    const ProcessEnd* end = end_after(client.name, state.sent);
    const bool crashed = end != nullptr && end->crashed;
    // An exit with an error reports nothing about the records of an earlier process.
    if (record.n <= client.sent_before_stop && (has_failed || !crashed)) return handled;
    const bool will_resend = history_.is_running(client.name)
                                 ? producer.on_failure == scenario::OnFailure::resend && !crashed
                                 : producer.on_restart != scenario::OnRestart::next;
    // The coordinator can abort a transaction that its producer still believes to be open.
    if (in_flight_.has(record) && behind_abort_.has(record) && state.sends == 1 && !will_resend)
        return RecordEnd::abort_forced;
    if (in_flight_.has(record) || (state.calls_open > 0 && end == nullptr) || will_resend)
        return RecordEnd::uncommitted;
    return has_failed && !crashed ? RecordEnd::ignored : RecordEnd::forgotten;
}

/// A processor handles a failed result by not committing its input, whose own entry then shows it.
RecordEnd SendEnds::undelivered_output(RecordSlot record) const {
    if (in_flight_.has(record)) return RecordEnd::uncommitted;
    if (aborted_.has(record) || history_.state(record).withdrawn) return RecordEnd::aborted;
    const scenario::Client& client = *clients_[record.client];
    const std::string group = client.consumer ? client.consumer->group() : "";
    const auto passed = passed_.find(group.empty() ? client.id : group);
    const bool is_given_up = passed != passed_.end() && passed->second.has(history_.origin(record));
    return is_given_up ? RecordEnd::output_dropped : RecordEnd::output_failed;
}

RecordEnd SendEnds::of_row(const scenario::Client& client, const OwnRowId& id,
                           const OwnRow& row) const {
    if (row.written == trace::no_event) return RecordEnd::aborted;
    const auto is_outbox = [&](const scenario::DatabaseSpec& table) {
        return table.topic == evidence_.names.text(id.table) &&
               table.write == scenario::DatabaseSpec::Write::outbox;
    };
    const bool is_kept =
        client.producer && std::ranges::any_of(client.producer->database, is_outbox);
    // After a clean shutdown too, the next process knows nothing of it.
    const ProcessEnd* end = end_after(id.client, row.written);
    const bool is_forgotten = end != nullptr && (end->crashed || !history_.stopped_by(id.client));
    return !is_kept && is_forgotten ? RecordEnd::unpublished : RecordEnd::unsent;
}

}  // namespace brokerscope::sim
