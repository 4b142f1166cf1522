// The transactions that hold the records: who ended them, who fenced whom, and which marker
// decided.

#include "sim/experiment/explain/slicer.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/scenario/transactions.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim::narrative {

namespace {
/// What the end of a transaction can do to a record.
constexpr unsigned of_outcome = aspect::undecided | aspect::erased | aspect::rewritten |
                                aspect::reread | aspect::unwritten | aspect::skipped;
bool is_told_to_abort(const scenario::Client& client, std::int64_t transaction) {
    if (client.consumer) return contains(client.consumer->process.abort, transaction);
    // Each entry numbers its own transactions.
    return client.producer && !client.producer->send.empty() &&
           contains(client.producer->send.front().transactions.abort, transaction);
}

}  // namespace

Arguments Slicer::arguments_of(const Followed& transaction, const Words& words) {
    return {{"owner", words.name(transaction.client)},
            {"number", transaction.as.transaction},
            {"id", words.name(transaction.as.transactional_id)},
            {"own_epoch", transaction.as.producer_epoch.value}};
}

void Slicer::follow_transaction(bool is_output) {
    // How a record got into the log does not explain why a consumer went back to it.
    if (aspects_ == aspect::reread && !is_output && progress_.size() == 1) return;
    const auto open = begun_.find(event_->node);
    if (open == begun_.end()) return;
    transactions_.push_back({event_->node, open->second, record_, is_output});
    // The client does not know yet that its coordinator has ended this transaction.
    if (const auto forced = forced_aborts_.extract(event_->node);
        forced && (aspects_ & of_outcome) != 0 && place_ <= focus_.failed_at &&
        transactions_.size() == 1) {
        slice_.facts.push_back(forced.mapped());
        transactions_.back().forced_at = forced.mapped().place;
    }
    tell(is_output ? Message::step_output_in_transaction : Message::step_in_transaction,
         arguments_of(transactions_.back(), words_));
}

void Slicer::for_each_transaction(const std::function<bool(const Followed&)>& is_meant,
                                  const std::function<void(Followed&)>& visit) {
    std::set<std::pair<trace::Name, std::int64_t>> told;
    for (Followed& transaction : transactions_) {
        if (!is_meant(transaction)) continue;
        record_ = transaction.record;
        const std::size_t steps = steps_.size();
        // Any result for an aborted input is wrong, whatever happened to the attempts before it.
        const bool is_aside =
            transaction.is_output && aspects_ == aspect::undecided && fate().is_aborted;
        const unsigned aspects = std::exchange(aspects_, is_aside ? 0 : aspects_);
        visit(transaction);
        aspects_ = aspects;
        if (!told.emplace(transaction.client, transaction.as.transaction).second)
            steps_.resize(steps);
    }
    record_ = no_record;
}

/// A restarted producer numbers its transactions from 1 again, with a new epoch.
void Slicer::for_own_transaction(std::int64_t number, const std::function<void(Followed&)>& visit) {
    const auto open = begun_.find(event_->node);
    if (open == begun_.end()) return;
    for_each_transaction(
        [&](const Followed& one) {
            return one.client == event_->node && one.as.transaction == number && !one.has_ended &&
                   !one.is_orphan && one.as.producer_epoch == open->second.producer_epoch;
        },
        visit);
}

Slicer::Followed* Slicer::latest_transaction() {
    for (Followed& transaction : transactions_ | std::views::reverse)
        if (transaction.record == record_ && !transaction.is_output) return &transaction;
    return nullptr;
}

void Slicer::note_late_write() {
    if (const Followed* own = latest_transaction();
        own != nullptr && (own->has_ended || own->is_decided))
        note(of_outcome | aspect::delayed, 3, Message::fact_written_after_transaction,
             arguments_of(*own, words_));
}

void Slicer::note_isolation() {
    const Followed* own = latest_transaction();
    if (own == nullptr || words_.setting(words_.name(event_->node), "isolation.level",
                                         "read_uncommitted") != "read_uncommitted")
        return;
    if (record_ > 0 && noted_.contains({Message::fact_read_uncommitted, 0, trace::Name{}})) return;
    // If its only transaction commits, a read_committed consumer gets the record too.
    if (fate().readable.empty() || fate().is_aborted || aspects_ == aspect::undecided)
        note(of_outcome | aspect::reordered, aspects_ == aspect::undecided ? Fact::weight_max : 3,
             Message::fact_read_uncommitted);
}

void Slicer::extend_transactions(const trace::BatchAppended& fact) {
    for (Followed& one : transactions_)
        if (!one.is_decided && one.as.producer_id == fact.producer_id &&
            one.as.producer_epoch == fact.producer_epoch)
            one.spans.try_emplace(fact.partition, fact.base_offset, fact.base_offset)
                .first->second.second = fact.base_offset + (fact.count - 1);
}

void Slicer::note_interleaving() {
    if (progress_.size() != 2) return;
    slice_.facts.clear();
    Arguments arguments;
    for_each_record([&] {
        std::vector<std::string> places;
        if (const Followed* own = latest_transaction())
            for (const auto& [partition, span] : own->spans)
                places.push_back(words_.say(span.first == span.second ? Message::word_offsets_of
                                                                      : Message::word_offset_span,
                                            {{"partition", words_.partition(partition)},
                                             {"offsets", words_.offsets({span.first})},
                                             {"first", span.first},
                                             {"last", span.second}}));
        arguments.emplace_back(record_ == 0 ? "early" : "late", fate().label);
        arguments.emplace_back(record_ == 0 ? "early_in" : "late_in", words_.list(places));
    });
    slice_.facts.push_back(
        {place_, Fact::weight_max, words_.state(Message::fact_not_isolated, arguments), {}});
}

void Slicer::about(const trace::MarkerAppended& fact) {
    const auto own = std::ranges::find_if(
        transactions_.rbegin(), transactions_.rend(), [&](const Followed& one) {
            return one.record == record_ && !one.is_output &&
                   (one.is_decided || one.asked_commit || &one == latest_transaction());
        });
    if (own == transactions_.rend()) return;
    // The marker of a former leader decides nothing.
    if (words_.broker(leadership_[fact.partition].last_leader) != words_.name(event_->node)) return;
    const Arguments arguments = arguments_of(*own, words_);
    if (!fact.commit && fate().writes.size() == 1 && progress_.size() == 1 &&
        contains(steps_, Message::step_commit_marker, &Step::message))
        note(of_outcome, Fact::weight_max, Message::fact_commit_marker_lost, arguments);
    tell(fact.commit ? Message::step_commit_marker : Message::step_abort_marker, arguments);
    if (fact.commit && own->asked_commit != true)
        note(of_outcome, 3, Message::fact_wrong_commit_marker, arguments);
    else if (!fact.commit)
        note(of_outcome,
             own->forced_at != no_place || (own->is_decided && own->asked_commit != true) ? 2 : 3,
             Message::fact_abort_marker, arguments);
}

void Slicer::on(const trace::TxnBegun& fact) {
    begun_[event_->node] = fact;
    begun_at_[event_->node] = event_->time;
    failing_.erase(event_->node);
    ongoing_.erase(event_->node);
    filling_.erase(event_->node);
    forced_aborts_.erase(event_->node);
}

void Slicer::note_timeout(trace::Name client) {
    if (slice_.timed_out || aspects_ == 0 || buffered_[client].empty()) return;
    // A commit waits for the sends to all partitions.
    trace::Partition awaited = slice_.partitions.empty() || members_.contains(client)
                                   ? buffered_[client].begin()->first
                                   : *slice_.partitions.begin();
    for (const auto& [partition, count] : buffered_[client])
        if (count > 0) awaited = partition;
    slice_.timed_out = {.subject = cause::Stall::Subject::producer,
                        .name = words_.name(client),
                        .partition = words_.partition(awaited),
                        .from = begun_at_[client],
                        .to = event_->time};
}

/// Was the application itself too slow for the timeout, with nothing left to wait for?
bool Slicer::note_slow_filling(trace::Name client) {
    const auto [count, last] = filling_[client];
    std::int64_t pending = 0;
    for (const auto& [partition, records] : buffered_[client]) pending += records;
    if (count < 3 || pending * 3 > count ||
        event_->time - last > (last - begun_at_[client]) / count * 2 || down_.contains(client))
        return false;
    note(aspect::all, 3, Message::fact_still_filling,
         {{"owner", words_.name(client)},
          {"records", count},

          {"limit", words_.setting_aside(client, "transaction.timeout.ms", "60000")}});
    return true;
}

void Slicer::note_open_at_end() {
    const Followed& open = transactions_.back();
    if (!slice_.partitions.empty()) buffered_[open.client].try_emplace(*slice_.partitions.begin());
    note_timeout(open.client);
    if (!noted_.insert({Message::fact_young_at_end, no_record, trace::Name{}}).second) return;
    const core::Duration age = event_->time - begun_at_[open.client];
    if (preparing_.contains(open.as.transactional_id) && age > core::seconds(10))
        slice_.facts.push_back(
            {place_,
             Fact::weight_max,
             words_.state(Message::fact_markers_missing, arguments_of(open, words_)),
             {}});
    if (open.is_orphan || age > core::seconds(10)) return;
    Arguments arguments = arguments_of(open, words_);
    arguments.emplace_back("length", duration_text(age));
    slice_.facts.push_back({place_, 3, words_.state(Message::fact_young_at_end, arguments), {}});
}

/// One batch that expires fails the whole transaction.
void Slicer::note_other_batch(const trace::BatchFailed& fact) {
    const auto open = begun_.find(event_->node);
    const std::string sender = words_.name(event_->node);
    if (open == begun_.end() || fact.error != core::ErrorCode::request_timed_out ||
        words_.is_real(event_->node) ||
        !noted_
             .insert({Message::step_batch_failed,
                      static_cast<std::size_t>(open->second.transaction), event_->node})
             .second ||
        (!steps_.empty() && steps_.back().place == place_))
        return;
    for_own_transaction(open->second.transaction, [&](const Followed& own) {
        const std::size_t known = slice_.facts.size();
        if (!own.is_decided) note_timeout(event_->node);
        if (!own.is_decided)
            note(
                of_outcome, 2, Message::fact_other_batch_expired,
                {{"limit", words_.setting(sender, "retries", "").empty()
                               ? words_.setting_aside(event_->node, "delivery.timeout.ms", "120000")
                               : ""}});
        if (slice_.facts.size() > known && !concerns(fact.partition))
            slice_.facts.back().events.clear();
    });
}

/// A lost result would be emitted again, unless its processor skips the input.
void Slicer::note_input_reset(const trace::PositionReset& fact) {
    const std::string policy = words_.name(fact.policy);
    if (progress_.size() != 1 || fact.partition != first_input_.first ||
        fact.from > first_input_.second || fact.to <= first_input_.second ||
        (policy != "earliest" && policy != "latest") ||
        focus_.aspects != (aspect::unwritten | aspect::erased) ||
        words_.group_of(event_->node) != words_.group_of(slice_.trail.fates.front().id.client))
        return;
    if (noted_.insert({Message::fact_input_deleted, no_record, trace::Name{}}).second)
        slice_.facts.push_back({place_,
                                Fact::weight_max,
                                words_.state(policy == "earliest" ? Message::fact_input_deleted
                                                                  : Message::fact_input_skipped,
                                             {}, event_),
                                {}});
}

/// The processor of the first of two results is interrupted before it has committed the input.
void Slicer::interrupt_input(const std::string& event) {
    if (progress_.size() != 2 || first_input_.first.topic == trace::Name{} ||
        progress_[1].sends > 0 || slice_.trail.fates.front().id.client != event_->node ||
        input_committed_ > first_input_.second)
        return;
    note(aspect::reread, slice_.trail.fates.front().is_aborted ? 2 : 3,
         Message::fact_input_uncommitted, {{"event", event}});
}

void Slicer::on(const trace::TxnOffsetSent& fact) {
    for_own_transaction(fact.transaction, [&](const Followed& own) {
        if (own.is_output && concerns(fact.partition))
            tell(Message::step_offset_in_transaction, arguments_of(own, words_));
    });
}

void Slicer::on(const trace::TxnEnding& fact) {
    const scenario::Client* client = words_.scenario.client(words_.names.text(event_->node));
    const bool is_scripted = firing_behind() == nullptr && !failing_.contains(event_->node) &&
                             client != nullptr && is_told_to_abort(*client, fact.transaction);
    std::string why = is_scripted ? words_.say(Message::word_as_scripted) : "";
    if (const auto failed = failing_.find(event_->node); failed != failing_.end())
        why = words_.say(Message::word_failed_with, {{"error", core::to_string(failed->second)}});
    filling_.erase(event_->node);
    if (!fact.commit) aborts_[event_->node] = {fact.transaction, why};
    for_own_transaction(fact.transaction, [&](Followed& own) {
        own.asked_commit = fact.commit;
        tell(fact.commit ? Message::step_asks_commit : Message::step_asks_abort,
             arguments_of(own, words_));
        if (fact.commit) return;

        const bool goes_on = own.is_output && client != nullptr && client->consumer &&
                             !client->consumer->process.rewinds;
        if (own.is_decided && !goes_on) return;
        Arguments arguments = arguments_of(own, words_);

        arguments.emplace_back("how", words_.aside(why));
        note(of_outcome, goes_on ? Fact::weight_max : 2,
             goes_on ? Message::fact_aborts_without_rewind : Message::fact_aborts, arguments);
    });
}

void Slicer::on(const trace::TxnEnded& fact) {
    // It has recovered from all that came before.
    if (fact.commit && progress_.empty() && focus_.nodes.contains(event_->node) &&
        place_ < focus_.until && focus_.from == 0) {
        slice_.facts.clear();
        noted_.clear();
        slice_.timed_out.reset();
    }
    for_own_transaction(fact.transaction, [&](Followed& own) {
        own.has_ended = true;
        tell(fact.commit ? Message::step_told_committed : Message::step_told_aborted,
             arguments_of(own, words_));
    });
    if (const auto open = begun_.find(event_->node);
        open != begun_.end() && open->second.transaction == fact.transaction)
        begun_.erase(open);
}

/// What becomes of a consumer does not explain why it could read another client's transaction.
bool Slicer::is_mere_reader() const {
    return aspects_ == aspect::undecided && members_.contains(event_->node);
}

void Slicer::on(const trace::TxnFailed& fact) {
    failing_.try_emplace(event_->node, fact.error);
    if (fact.fatal) unusable_.insert(event_->node);
    const Message message =
        fact.fatal ? Message::step_producer_unusable : Message::step_transaction_failed;
    const std::size_t told = steps_.size();
    for_own_transaction(fact.transaction, [&](Followed& own) {
        own.has_failed = true;
        tell(message);
        Arguments arguments = arguments_of(own, words_);
        arguments.emplace_back("meaning", words_.error(core::to_string(fact.error)));
        if ((aspects_ & aspect::unwritten) == 0 && !own.is_decided)
            note(of_outcome,
                 own.is_output && aspects_ == aspect::reread && !fact.fatal &&
                         !overdue_.contains(own.client) && core::is_retriable(fact.error)
                     ? Fact::weight_max
                     : 3,
                 Message::fact_transaction_failed, arguments);
    });
    if (steps_.size() == told && focus_.nodes.contains(event_->node)) tell(message);
    const scenario::Client* client = words_.scenario.client(words_.names.text(event_->node));
    if (fact.error == core::ErrorCode::invalid_producer_id_mapping && client != nullptr &&
        follows(event_->node) && !is_mere_reader() &&
        (steps_.size() > told || !members_.contains(event_->node) || progress_.empty() ||
         contains(slice_.trail.fates.front().polled_by, event_->node)) &&
        expired_ids_.contains(scenario::transactional_id_of(*client))) {
        // Without faults, it would have come to this whatever happened before.
        for (Fact& earlier : slice_.facts)
            if (focus_.needed_faults.empty() && focus_.nodes.contains(event_->node) &&
                earlier.place < place_)
                earlier.weight = std::min(earlier.weight, 2);
        note(aspect::all & ~aspect::erased, Fact::weight_max,
             Message::fact_transactional_id_expired);
    }
}

/// A producer that bumps its epoch after an abort can meet a transaction that it has given up.
void Slicer::note_self_fencing(const trace::TxnChanged& fact) {
    const bool is_its_own = std::ranges::any_of(transactions_, [&](const Followed& one) {
        return one.client == fact.client && one.has_failed && !one.is_orphan;
    });
    if (fact.cause == trace::TxnCause::fenced && is_its_own && focus_.nodes.contains(fact.client) &&
        !begun_.contains(fact.client))
        note(aspect::all, Fact::weight_max, Message::fact_fenced_itself);
}

Message Slicer::reason_for_abort(const trace::TxnChanged& fact) {
    if (fact.cause == trace::TxnCause::fenced) return Message::fact_producer_fenced;
    const bool has_wrong_clock = std::ranges::any_of(firings_, [&](const auto& one) {
        return words_.name(one.second.fact.action) == scenario::ClockSkew::word;
    });
    for (const auto& [client, open] : begun_)
        if (has_wrong_clock && open.transactional_id == fact.transactional_id &&
            event_->time - begun_at_[client] + core::seconds(1) <
                core::milliseconds(cause::number_in(
                    words_.setting(words_.name(client), "transaction.timeout.ms", "60000"))))
            return Message::fact_timed_out_by_clock;
    return Message::fact_transaction_timed_out;
}

void Slicer::on(const trace::TxnChanged& fact) {
    stored_epochs_[fact.transactional_id] = fact.producer_epoch;
    // transaction.timeout.ms counts from when the coordinator learns of the transaction.
    for (const auto& [client, open] : begun_)
        if (fact.state == trace::TxnState::ongoing &&
            open.transactional_id == fact.transactional_id && ongoing_.insert(client).second)
            begun_at_[client] = event_->time;
    if (fact.state == trace::TxnState::dead)
        expired_ids_.emplace(words_.names.text(fact.transactional_id));
    // The ID is initialized again. A transaction that its coordinator never heard of is over too.
    if (fact.state == trace::TxnState::empty && fact.cause != trace::TxnCause::loaded)
        for (Followed& one : transactions_)
            one.is_decided |= one.as.transactional_id == fact.transactional_id;
    const bool commits = fact.state == trace::TxnState::prepare_commit;
    preparing_.erase(fact.transactional_id);
    if (!commits && fact.state != trace::TxnState::prepare_abort) return;
    preparing_.insert(fact.transactional_id);
    if (fact.cause == trace::TxnCause::loaded) return;  // an earlier decision
    const Message forced = reason_for_abort(fact);
    const bool is_forced =
        fact.cause == trace::TxnCause::fenced || fact.cause == trace::TxnCause::timeout;
    note_self_fencing(fact);
    // A client that stops is told why, whichever records it had.
    for (const auto& [client, open] : begun_) {
        if (!is_forced || open.transactional_id != fact.transactional_id) continue;
        const Arguments arguments = arguments_of({client, open}, words_);
        if (!focus_.nodes.contains(client)) {
            forced_aborts_[client] = {
                place_, Fact::weight_max, words_.state(forced, arguments, event_), {event_->id}};
            continue;
        }
        tell(forced, arguments);
        if (fact.cause == trace::TxnCause::timeout) note_slow_filling(client);
        note(aspect::all, Fact::weight_max, forced, arguments);
        if (fact.cause == trace::TxnCause::timeout) note_timeout(client);
        return;
    }
    for_each_transaction(
        [&](const Followed& one) {
            return one.as.transactional_id == fact.transactional_id && !one.is_decided &&
                   !one.has_ended;
        },
        [&](Followed& own) {
            own.is_decided = true;
            if (is_forced) own.forced_at = place_;
            const Arguments arguments = arguments_of(own, words_);
            if (is_forced) {
                tell(forced, arguments);
                if (fact.cause == trace::TxnCause::timeout && !own.asked_commit &&
                    !note_slow_filling(own.client))
                    note(of_outcome | aspect::delayed, own.is_output ? 2 : 3,
                         Message::fact_not_ended, arguments);
                // Nobody can commit for a process that has ended, however soon it is back.
                if (fact.cause == trace::TxnCause::timeout && !own.is_orphan)
                    note_timeout(own.client);
                const std::int32_t weight = own.is_orphan && aspects_ == aspect::reread ? 2 : 3;
                return note(of_outcome | aspect::delayed,
                            aspects_ == aspect::unwritten ? Fact::weight_max : weight, forced,
                            arguments);
            }
            tell(commits ? Message::step_decides_commit : Message::step_decides_abort, arguments);
            if (own.asked_commit != commits && fact.cause == trace::TxnCause::request)
                note(of_outcome, 3, Message::fact_late_end, arguments);
        });
}

/// A coordinator keeps the new epoch even if it fails to store the abort, which leaves no event.
void Slicer::note_unstored_timeout(const trace::TxnRejected& fact) {
    const auto open = begun_.find(fact.client);
    const core::Duration timeout = core::milliseconds(cause::number_in(
        words_.setting(words_.name(fact.client), "transaction.timeout.ms", "60000")));
    if (open == begun_.end() ||
        fact.current_epoch <=
            std::max(fact.producer_epoch, stored_epochs_[fact.transactional_id]) ||
        event_->time - begun_at_[fact.client] < timeout)
        return;
    note(aspect::all, Fact::weight_max, Message::fact_timeout_unstored,
         arguments_of({fact.client, open->second}, words_));
    note_timeout(fact.client);
}

void Slicer::on(const trace::TxnRejected& fact) {
    const bool is_followed = std::ranges::any_of(transactions_, [&](const Followed& one) {
        return one.client == fact.client && !one.has_ended;
    });
    if (is_followed || focus_.nodes.contains(fact.client))
        tell(fact.current_epoch.value < 0 || fact.current_epoch == fact.producer_epoch
                 ? Message::step_transaction_request_failed
                 : Message::step_transaction_request_rejected);
    if ((!is_followed && !focus_.nodes.contains(fact.client)) || core::is_retriable(fact.error))
        return;
    note_unstored_timeout(fact);
    const std::vector<trace::Name> current =
        roles_.resolve({{.kind = scenario::NodeRef::Kind::transaction_coordinator,
                         .name = words_.name(fact.transactional_id)}},
                       nullptr);
    if (!current.empty() && current.front() != event_->node)
        note(aspect::all, focus_.nodes.contains(fact.client) ? Fact::weight_max : 2,
             Message::fact_rejected_by_former_coordinator,
             {{"current", words_.name(current.front())}});
}

void Slicer::on(const trace::MarkerRejected& fact) {
    if (!concerns(fact.partition) && (aspects_ & aspect::undecided) == 0) return;
    // It can leave a transaction open, but explains no early read and no order.
    if ((aspects_ & aspect::delayed) == 0 &&
        (!members_.empty() || (aspects_ & aspect::reordered) != 0))
        return;
    tell(Message::fact_marker_rejected);
    note(aspect::undecided | aspect::delayed,
         aspects_ == aspect::delayed && progress_.empty() ? 1 : 3, Message::fact_marker_rejected);
}

void Slicer::on(const trace::LsoChanged& fact) {
    if ((aspects_ & aspect::delayed) == 0 || members_.empty() || !concerns(fact.partition) ||
        fact.lso == fact.hw)
        return;
    if (words_.setting(words_.name(members_.begin()->first), "isolation.level", "") !=
            "read_committed" &&
        !words_.is_real(members_.begin()->first))
        return;
    tell(Message::step_lso_held);
    if (!progress_.empty()) note(aspect::delayed, 2, Message::fact_lso_held);
}

}  // namespace brokerscope::sim::narrative
