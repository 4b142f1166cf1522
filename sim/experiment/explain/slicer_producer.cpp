// The rules for a record's way from send() to its result, and for direct calls and database rows.

#include "sim/experiment/explain/slicer.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/scenario/forms.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::narrative {

namespace {

using aspect::delayed, aspect::erased, aspect::reordered, aspect::rewritten, aspect::unpaired,
    aspect::unwritten;
using core::ErrorCode;

const scenario::ProducerSpec* producer_called(const Words& words, trace::Name node) {
    const scenario::Client* client = words.scenario.client(words.names.text(node));
    return client != nullptr && client->producer && !client->is_real() ? &*client->producer
                                                                       : nullptr;
}

}  // namespace

void Slicer::interrupt_sends(const std::string& event, bool ends_process) {
    for_each_record([&] {
        Progress& sending = progress();
        if (sending.pending && sending.awaits == event_->node &&
            sending.response == ErrorCode::none)
            note(unwritten | rewritten | reordered, 2, Message::fact_broker_interrupted,
                 {{"event", event}});
        if (fate().id.client != event_->node || !ends_process || place_ < fate().first) return;
        if (sending.attempts > 0 && !sending.has_left && fate().writes.empty() &&
            !words_.is_real(event_->node))
            note(unwritten | erased | unpaired, 3, Message::fact_never_left, {{"event", event}});
        else if (sending.pending)
            note(reordered | (place_ < fate().last_send ? rewritten : unwritten | unpaired), 3,
                 sending.attempts == 0 ? Message::fact_ended_in_buffer
                                       : Message::fact_ended_in_flight,
                 {{"event", event}});
        else if (sending.has_row != (sending.sends > 0))
            note(unpaired, 3,
                 sending.has_row ? Message::fact_ended_before_send : Message::fact_ended_before_row,
                 {{"event", event}});
        sending.pending = false;
        sending.restarted = true;
        sending.awaited.clear();
    });
}

void Slicer::about(const trace::RecordMade&) {
    if (fate().sends == 0) tell(Message::step_made);
}

void Slicer::about(const trace::RecordSent& fact) {
    Progress& sending = progress();
    sending.pending = true;
    sending.sent = event_->time;
    sending.queued_behind = buffered_[event_->node][fact.partition];
    const bool restarted = std::exchange(sending.restarted, false);
    const bool is_real = words_.is_real(event_->node);
    const bool is_first = sending.sends++ == 0;
    if (is_first)
        tell(is_real ? Message::step_sent_real : Message::step_sent);
    else
        tell(is_real ? Message::step_rebatched : Message::step_sent_again);
    follow_transaction(false);
    if (is_first) return;
    note(rewritten | reordered, 3,
         is_real     ? Message::fact_rebatched
         : restarted ? Message::fact_sent_after_restart
                     : Message::fact_sent_again);
}

void Slicer::about(const trace::RecordRefused& fact) {
    const std::string sender = words_.name(event_->node);
    progress().send_failed = true;
    tell(Message::step_send_failed);
    Message why = Message::fact_send_failed;
    if (fact.error == ErrorCode::message_too_large) why = Message::fact_send_too_large;
    if (fact.error == ErrorCode::request_timed_out) why = Message::fact_send_blocked;
    if (fact.error == ErrorCode::transaction_abortable) why = Message::fact_send_skipped;
    const auto number = [&](std::string_view key, std::string_view otherwise) {
        return scenario::parse_integer(words_.setting(sender, key, otherwise)).value_or(0);
    };
    if (fact.error == ErrorCode::unknown_server_error &&
        number("batch.size", "16384") > number("buffer.memory", "33554432"))
        why = Message::fact_batch_exceeds_buffer;
    note(unwritten | unpaired, 3, why,
         {{"batch", number("batch.size", "16384")},
          {"block", words_.setting(sender, "max.block.ms", "60000")},
          {"request", words_.setting(sender, "max.request.size", "1048576")},
          {"buffer", words_.setting(sender, "buffer.memory", "33554432")}});
    if (why == Message::fact_send_blocked) note_missing_partition();
    note_unhandled();
}

void Slicer::note_missing_partition() {
    const auto check = [&](const std::string& topic, std::int32_t index) {
        const auto count = recreated_.find(topic);
        if (count == recreated_.end() || index < count->second) return;
        const std::size_t facts = slice_.facts.size();
        note(unwritten | unpaired, Fact::weight_max, Message::fact_partition_missing,
             {{"log", topic}, {"number", index}, {"left", count->second}});
        for (const auto& [number, firing] : firings_)
            if (slice_.facts.size() > facts && words_.name(firing.fact.target) == topic &&
                words_.name(firing.fact.action) == scenario::DeleteTopic::word)
                slice_.facts.back().awaited_fault = number;
    };
    if (fate().sends > 0) return check(words_.name(fate().partition.topic), fate().partition.index);
    if (const scenario::ProducerSpec* producer = producer_called(words_, event_->node))
        for (const scenario::Send& send : producer->send)
            check(send.topic, send.partition.value_or(0));
}

void Slicer::note_unhandled() {
    const scenario::ProducerSpec* producer = producer_called(words_, event_->node);
    if (producer != nullptr && producer->on_failure == scenario::OnFailure::ignore)
        // For a loss that nobody noticed, this is half of the cause.
        note(unwritten | unpaired, (focus_.aspects & erased) != 0 ? 3 : 2,
             Message::fact_failure_ignored);
}

void Slicer::about(const trace::BatchSent& fact) {
    Progress& sending = progress();
    ++sending.attempts;
    sending.awaits = fact.to;
    sending.request = fact;
    sending.awaited[fact.batch] = {fact.to, fact.correlation_id};
    sending.response = ErrorCode::none;
    if (const core::Duration waited = event_->time - sending.sent;
        sending.attempts == 1 && fact.count > 1 && waited > core::milliseconds(500) &&
        batch_ends_[{event_->node, fact.batch}] > batch_starts_[{event_->node, fact.batch}] &&
        sending.errors.contains(ErrorCode::record_list_too_large))
        note(unwritten | unpaired, 3, Message::fact_batch_grew,
             {{"length", duration_text(waited)}});
    if (!tells_log_) return;
    tell(fact.attempt > 1 ? Message::step_request_again : Message::step_request,
         {{"acks", words_.setting_aside(event_->node, "acks", "all")}}, words_.name(fact.to));
}

void Slicer::about(const trace::BatchSplit&) {
    tell(Message::step_split);
    const scenario::Topic* topic = words_.scenario.topic(words_.name(fate().partition.topic));
    // The parts are as large as batch.size allows, so they may never fit (KAFKA-8350).
    if (noted_.contains({Message::fact_split, record_, trace::Name{}}) && fate().writes.empty())
        note(unwritten | unpaired, Fact::weight_max, Message::fact_split_in_vain,
             {{"limit", topic == nullptr
                            ? ""
                            : cause::in_force(words_.scenario, *topic, "max.message.bytes")},
              {"size", words_.setting_aside(event_->node, "batch.size", "16384")}});
    note(unwritten | reordered, 2, Message::fact_split);
}

void Slicer::on(const trace::BatchSplit& fact) {
    for_each_record([&] {
        if (progress().pending && fate().id.client == event_->node &&
            fate().partition == fact.partition && fate().writes.empty() &&
            !progress().errors.contains(ErrorCode::message_too_large) &&
            ++progress().splits_meanwhile == 20) {
            const std::size_t facts = slice_.facts.size();
            note(unwritten | unpaired, Fact::weight_max, Message::fact_behind_oversized);
            // The event is about other records.
            if (slice_.facts.size() > facts) slice_.facts.back().events.clear();
        }
    });
}

void Slicer::about(const trace::MessageSent& fact) {
    watched_[fact.message] = {fact, record_};
    progress().has_left = true;
}

bool Slicer::is_abandoned(std::int32_t correlation_id) {
    return !words_.is_real(fate().id.client) && !contains(progress().awaited | std::views::values,
                                                          std::pair(event_->node, correlation_id));
}

void Slicer::about(const trace::ProduceHandled& fact) {
    if (!is_abandoned(fact.correlation_id))
        progress().last_request_wrote = fact.error == ErrorCode::none;
    if (fact.error == ErrorCode::none && !fact.duplicate &&
        progress().kept_at == last_leader_write_)
        progress().kept_request = fact.correlation_id;
    if (fact.error == ErrorCode::none && !fact.duplicate && is_abandoned(fact.correlation_id)) {
        tell(Message::step_from_abandoned_request);
        if (aspects_ == unpaired && !progress().pending && !progress().restarted)
            note(unpaired, Fact::weight_max, Message::fact_written_without_row);
        if (progress().kept_at == last_leader_write_) progress().kept_abandoned = true;
    }
    if (fact.duplicate) tell(Message::step_deduplicated);
    if (fact.error == ErrorCode::none ||
        words_.setting(words_.name(fact.client), "acks", "all") != "0")
        return;
    tell(Message::step_rejected_silently);
    note(erased, 3, Message::fact_rejected,
         {{"meaning", words_.error(core::to_string(fact.error))}});
    const Leadership& leadership = leadership_[fact.partition];
    if (const auto own = leadership.replaced.find(words_.name(event_->node));
        fact.error == ErrorCode::not_leader_or_follower)
        cite(own == leadership.replaced.end() ? leadership.elected : own->second);
    note_missing_key(fact.partition, fact.error);
}

void Slicer::note_missing_key(trace::Partition partition, ErrorCode error) {
    const std::string topic = words_.name(partition.topic);
    if (error == ErrorCode::invalid_record &&
        topic_setting(words_.scenario, topic, "cleanup.policy", "delete").contains("compact"))
        note(unwritten | erased, 3,
             fate().has_key ? Message::fact_no_key_in_batch : Message::fact_no_key,
             {{"topic", topic}});
}

void Slicer::note_rejection(trace::Partition partition, ErrorCode error) {
    const Leadership& leadership = leadership_[partition];
    // The minimum is capped by the number of replicas, which a reassignment can raise.
    const std::int64_t least =
        leadership.too_few_at == event_->time && leadership.isr.count >= words_.min_isr(partition)
            ? cause::number_in(
                  cause::min_isr_setting(words_.scenario, words_.name(partition.topic)).second)
            : words_.min_isr(partition);
    const Arguments arguments{{"meaning", words_.error(core::to_string(error))},
                              {"isr", words_.brokers(leadership.isr)},
                              {"min", least}};
    const bool is_written = progress().last_request_wrote &&
                            contains(progress().replicas, event_->node, &Replica::node);
    constexpr unsigned aspects = unwritten | reordered | delayed | unpaired;
    // A rejection that a retry soon got past has not lost the record.
    const bool is_overcome = !is_written && focus_.aspects == (unwritten | erased) &&
                             fate().attempts == 2 && place_ < progress().last_write;
    // Nor has it parted an acknowledged record from its row.
    if (is_overcome || (aspects_ == unpaired && fate().acknowledged && fate().sends == 1 &&
                        !fate().readable.empty()))
        return;
    // ReplicaManager.handleProduceAppend also reports a failed verification with this error.
    if (error == ErrorCode::not_enough_replicas &&
        (leadership.isr.count >= least ||
         (latest_transaction() != nullptr && leadership.too_few_at != event_->time)))
        return note(
            aspects, 3,
            latest_transaction() != nullptr ? Message::fact_not_verified : Message::fact_rejected,
            {{"meaning", core::to_string(error)}});
    if (error == ErrorCode::not_enough_replicas)
        return note(aspects, 3, Message::fact_isr_too_small, arguments);
    note_missing_key(partition, error);
    if (const auto& request = progress().request;
        error == ErrorCode::out_of_order_sequence_number && request &&
        leadership.forgotten.contains(request->producer_id))
        note(aspects, Fact::weight_max, Message::fact_sequence_lost);
    // The error that ends the retries says more than those before it.
    if (!core::is_retriable(error) && progress_.size() == 1 && (aspects_ & unwritten) != 0 &&
        place_ <= focus_.failed_at && progress().rejections > 1 && progress().errors.size() > 1 &&
        noted_.insert({Message::step_error_response, record_, trace::Name{}}).second)
        retract(Message::fact_rejected);
    // These errors pass quickly, so they rarely are what makes a send fail.
    const bool is_detour =
        (error == ErrorCode::not_leader_or_follower ||
         error == ErrorCode::concurrent_transactions) &&
        ((aspects_ & (unwritten | unpaired)) != 0 || (aspects_ == reordered && record_ == 0));
    note(aspects | (is_written && !progress().is_last_write_cut ? rewritten : 0), is_detour ? 2 : 3,
         is_written ? Message::fact_error_after_write : Message::fact_rejected, arguments);
}

void Slicer::about(const trace::ProduceAnswered& fact) {
    Progress& sending = progress();
    // The producer has closed that connection, so it never gets this response.
    if (is_abandoned(fact.correlation_id)) {
        if (fact.error == ErrorCode::none || core::is_retriable(fact.error)) return;
        // This is why the request that it gave up wrote nothing either.
        const Arguments arguments{{"meaning", words_.error(core::to_string(fact.error))}};
        tell(Message::fact_rejected, arguments);
        return note(unwritten, 2, Message::fact_rejected, arguments);
    }
    sending.response = fact.error;
    if (fact.error != ErrorCode::none) {
        ++sending.rejections;
        tell(Message::step_error_response, {}, std::string(core::to_string(fact.error)));
        // A producer that has given up or crashed does not read the response.
        if (sending.pending) note_rejection(fact.partition, fact.error);
        return;
    }
    if (tells_log_) tell(Message::step_response);
    if (!fate().acknowledged) return;
    const Arguments arguments{{"holders", holders()},
                              {"acks", words_.setting_aside(fact.client, "acks", "all")},
                              {"isr", words_.brokers(leadership_[fact.partition].isr)},
                              {"min", words_.min_isr(fact.partition)}};
    const std::size_t replicas = slice_.trail.replicas[fact.partition].size();
    if (replicas == 1)
        note(erased, 2, Message::fact_acked_single_replica);
    else if (std::ranges::none_of(sending.replicas, &Replica::committed))
        note(erased, 3, Message::fact_acked_uncommitted, arguments);
    else if (sending.replicas.size() < replicas)
        note(erased, sending.replicas.size() == 1 ? 3 : 2, Message::fact_acked_small_isr,
             arguments);
    else
        note(erased, 1, Message::fact_acked_everywhere, arguments);
}

void Slicer::about(const trace::BatchRetried& fact) {
    Progress& sending = progress();
    if (sending.kept_at == no_place) sending.retried_for = fact.error;
    sending.awaits = {};
    sending.awaited.erase(fact.batch);
    tell(Message::step_retry, {}, std::string(core::to_string(fact.error)));
    // A retry that wrote nothing, or never left the producer, duplicates nothing.
    if (fate().sends > 1 && std::ssize(fate().writes) <= fate().sends) return;
    if (fate().attempts == fate().sends && !words_.is_real(event_->node)) return;
    // An earlier attempt is why a record that was written is being retried.
    if (!sending.last_request_wrote &&
        noted_.contains({Message::fact_error_after_write, record_, trace::Name{}}))
        return;
    if (sending.response == ErrorCode::none && !sending.replicas.empty())
        note(rewritten, 3, Message::fact_retried_unanswered, {{"holders", holders()}});
    else if (sending.response == ErrorCode::none)
        note(rewritten,
             fate().sends == 1 &&
                     !noted_.contains({Message::fact_retried_unanswered, record_, trace::Name{}}) &&
                     std::ssize(fate().writes) == fate().attempts
                 ? 3
                 : 2,
             Message::fact_retried);
}

void Slicer::about(const trace::BatchAcknowledged&) {
    progress().pending = false;
    const bool waits = words_.setting(words_.name(event_->node), "acks", "all") != "0";
    if (offset_ >= core::Offset{0}) return tell(Message::step_acknowledged);
    tell(Message::step_acknowledged_no_offset);
    if (!waits) note(erased, 3, Message::fact_acks_zero);
}

void Slicer::about(const trace::BatchFailed& fact) {
    Progress& sending = progress();
    sending.pending = false;
    sending.awaited.erase(fact.batch);
    // A real client's own view is unknown, but every request that it sent and its response are.
    const bool is_certain = fact.outcome == trace::Outcome::failed ||
                            (words_.is_real(event_->node) && fate().writes.empty() &&
                             sending.rejections == sending.attempts);
    if (record_ == 0) slice_.failed_for_certain = is_certain;
    if (words_.is_real(event_->node)) {
        tell(Message::step_abandoned);
        return note(unwritten, 2,
                    is_certain ? Message::fact_abandoned_after_error : Message::fact_abandoned);
    }
    tell(is_certain && !fate().writes.empty() && sending.first_write ? Message::step_failed_wrongly
         : is_certain                                                ? Message::step_failed
                      : Message::step_failed_unknown);
    // An earlier send of the same record has failed for reasons of its own.
    if (focus_.failed_at != no_place && place_ < focus_.failed_at) {
        slice_.facts.clear();
        return noted_.clear();
    }
    const std::string sender = words_.name(event_->node);
    const scenario::ProducerSpec* producer = producer_called(words_, event_->node);
    const std::string retries = words_.setting(sender, "retries", "2147483647");
    const std::string timeout = words_.setting(sender, "delivery.timeout.ms", "120000");
    const auto start = batch_starts_.find({event_->node, fact.batch});
    const core::Duration age =
        event_->time - (start == batch_starts_.end() ? sending.sent : start->second);
    const bool has_expired = age.ns / 1'000'000 >= scenario::parse_integer(timeout).value_or(0);
    const std::string retried = std::to_string(
        sending.request && sending.request->batch == fact.batch ? sending.request->attempt - 1
                                                                : -1);
    const Followed* own = latest_transaction();
    // The batch would have expired whatever became of its transaction.
    for (Fact& earlier : slice_.facts)
        if (has_expired && aspects_ == unwritten && focus_.nodes.empty() && own != nullptr &&
            earlier.place == own->forced_at)
            earlier.weight = 1;
    Message why = Message::fact_not_retriable;
    if (producer != nullptr && producer->close_timeout &&
        fact.error == ErrorCode::unknown_server_error)
        why = Message::fact_closed;
    else if (own != nullptr && own->has_failed && !has_expired && sending.response != fact.error &&
             retries != retried)
        why = Message::fact_failed_with_transaction;
    else if (own != nullptr && own->asked_commit == false && !has_expired && sending.attempts == 0)
        why = Message::fact_discarded_by_abort;
    else if (retries == retried &&
             (core::is_retriable(fact.error) ||
              fact.error == ErrorCode::out_of_order_sequence_number) &&
             !(has_expired && fact.error == ErrorCode::request_timed_out))
        why = Message::fact_no_retries_left;
    else if (fact.error == ErrorCode::request_timed_out || core::is_retriable(fact.error))
        why = sending.attempts == 0 ? Message::fact_expired_in_buffer : Message::fact_expired;
    if (has_expired && sending.queued_behind >= 20)
        note(unwritten, 1, Message::fact_backlog, {{"ahead", sending.queued_behind}});
    note_database();
    const core::Duration close =
        producer != nullptr ? producer->close_timeout.value_or(core::Duration{}) : core::Duration{};
    note(unwritten | unpaired | rewritten | reordered,
         (aspects_ & unwritten) != 0 || (has_expired && own == nullptr) ? 3 : 2, why,
         {{"retries", retries},
          {"close", duration_text(close)},
          {"meaning", words_.error(core::to_string(fact.error))},
          {"elapsed", duration_text(age)},
          {"timeout", timeout}});
    note_missing_partition();
    note_unhandled();
}

void Slicer::about(const trace::AlarmRaised&) { tell(Message::step_alarm); }

/// A leader that has no state for a producer accepts any sequence number
/// (ProducerAppendInfo.checkSequence).
void Slicer::on(const trace::BatchAppended& fact) {
    if (fact.role != trace::Role::leader || fact.control || fact.producer_id.value < 0) return;
    extend_transactions(fact);
    if (concerns(fact.partition)) {
        leadership_[fact.partition].last_batches[fact.producer_id] = fact.base_offset;
        leadership_[fact.partition].forgotten.erase(fact.producer_id);
    }
    for_each_record([&] {
        const std::optional<trace::BatchSent>& ours = progress().request;
        if (!ours || !progress().pending || progress().first_write ||
            ours->partition != fact.partition || ours->producer_id != fact.producer_id ||
            ours->producer_epoch != fact.producer_epoch ||
            ours->base_sequence >= fact.base_sequence)
            return;
        const std::size_t facts = slice_.facts.size();
        if (!progress().errors.contains(ErrorCode::out_of_order_sequence_number)) return;
        note(unwritten | reordered | delayed | unpaired, Fact::weight_max,
             Message::fact_sequence_overtaken);
        if (slice_.facts.size() > facts) tell(Message::step_sequence_overtaken);
    });
}

void Slicer::on(const trace::BatchRejected& fact) {
    if (fact.error == ErrorCode::not_enough_replicas && concerns(fact.partition))
        leadership_[fact.partition].too_few_at = event_->time;
}

/// A batch expires as a whole, by the time of its first record.
void Slicer::on(const trace::RecordSent& fact) {
    buffered_[event_->node][fact.partition] += fact.count;
    filling_[event_->node] = {filling_[event_->node].first + fact.count, event_->time};
    if (!concerns(fact.partition)) return;
    batch_ends_[{event_->node, fact.batch}] = event_->time;
    if (fact.index == 0) batch_starts_[{event_->node, fact.batch}] = event_->time;
}

void Slicer::on(const trace::ProducerIdentified&) {
    for_each_record([&] {
        if (fate().id.client == event_->node && progress().pending && progress().attempts > 0)
            tell(Message::step_new_producer_epoch);
    });
}

/// A producer's stall has no record to follow, so its story has the results of all its batches.
bool Slicer::is_stalled_producer(trace::Partition partition) const {
    return progress_.empty() && concerns(partition) && focus_.nodes.contains(event_->node);
}

void Slicer::on(const trace::BatchRetried& fact) {
    if (is_stalled_producer(fact.partition))
        tell(Message::step_batch_retry, {}, std::string(core::to_string(fact.error)));
}

void Slicer::on(const trace::BatchAcknowledged& fact) {
    buffered_[event_->node][fact.partition] -= fact.count;
    if (is_stalled_producer(fact.partition) && place_ == focus_.until)
        tell(words_.setting(words_.name(event_->node), "acks", "all") == "0"
                 ? Message::step_batch_reported_sent
                 : Message::step_batch_acknowledged);
}

void Slicer::on(const trace::BatchFailed& fact) {
    note_other_batch(fact);
    buffered_[event_->node][fact.partition] -= fact.count;
    if (is_stalled_producer(fact.partition)) tell(Message::step_batch_failed);
}

void Slicer::about(const trace::RowWritten&) {
    if (event_->node != fate().id.client) return;
    progress().has_row = true;
    tell(Message::step_row_written);
    if (fate().readable.empty()) note(unpaired, 2, Message::fact_row_alone);
}

void Slicer::on(const trace::RowWritten&) {
    for_each_record([&] {
        if (fate().id.client == event_->node && progress().pending) ++progress().rows_meanwhile;
    });
}

/// What the application's own database has to do with a failed send.
void Slicer::note_database() {
    const scenario::ProducerSpec* producer = producer_called(words_, event_->node);
    if (producer == nullptr) return;
    if (progress().rows_meanwhile >= 20 && focus_.needed_faults.empty())
        note(unwritten | unpaired, 2, Message::fact_blocked_by_rows,
             {{"rows", progress().rows_meanwhile}});
    for (const scenario::DatabaseSpec& table : producer->database)
        if (table.write == scenario::DatabaseSpec::Write::queue_first &&
            table.topic == words_.name(fate().partition.topic) && !progress().replicas.empty() &&
            !progress().has_row)
            note(unpaired, 3, Message::fact_row_needs_success);
}

void Slicer::about(const trace::RowUndone&) {
    if (event_->node != fate().id.client && group_of(event_->node) == nullptr) return;
    tell(Message::step_row_undone);
    if (event_->node == fate().id.client) note(unpaired, 3, Message::fact_row_undone);
}

void Slicer::about(const trace::CallMade& fact) {
    slice_.nodes.insert(fact.service);
    brokers_.insert(fact.service);
    progress().pending = true;
    ++progress().attempts;
    tell(Message::step_call, {}, words_.name(fact.service));
    if (progress().calls[fact.service]++ > 0) note(aspect::all, 3, Message::fact_called_again);
}

void Slicer::about(const trace::CallAnswered& fact) {
    progress().pending = false;
    if (fact.error == ErrorCode::none) return tell(Message::step_call_succeeded);
    tell(Message::step_call_failed, {}, words_.name(fact.service));
    note(aspect::all, 2, Message::fact_call_failed);
    note_unhandled();
}

void Slicer::about(const trace::CallRefused&) {
    tell(Message::step_call_rejected);
    note(aspect::all, 3, Message::fact_call_rejected);
}

void Slicer::about(const trace::ServiceEffect&) { tell(Message::step_service_effect); }

}  // namespace brokerscope::sim::narrative
