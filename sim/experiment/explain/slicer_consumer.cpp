// The rules for consumers: polls, processing and positions.

#include "sim/experiment/explain/slicer.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

namespace {

bool commits_first(const Words& words, trace::Name node) {
    const scenario::Client* client = words.scenario.client(words.name(node));
    return client != nullptr && client->consumer &&
           client->consumer->process.commit.when == scenario::Commit::When::before;
}

}  // namespace

const std::string* Slicer::group_of(trace::Name node) const {
    const auto member = members_.find(node);
    return member == members_.end() ? nullptr : &member->second;
}

bool Slicer::is_our_group(trace::Name group) const {
    return std::ranges::any_of(
        members_, [&](const auto& member) { return member.second == words_.names.text(group); });
}

bool Slicer::processes(trace::Name node) const {
    const scenario::Client* client = words_.scenario.client(words_.names.text(node));
    return client != nullptr && !client->is_real() && client->consumer &&
           client->consumer->process.given;
}

/// Of the current record by the current event's consumer; null if its group is not in the slice.
Slicer::Reading* Slicer::reading() {
    const std::string* group = group_of(event_->node);
    return group == nullptr ? nullptr : &progress().readings[*group];
}

/// Where `group` meets the current record in `partition`; nothing if it is not there yet.
std::optional<core::Offset> Slicer::offset_in(trace::Partition partition,
                                              const std::string& group) {
    const auto read = progress().readings.find(group);
    if (read != progress().readings.end() && read->second.partition == partition)
        return read->second.offset;
    if (!progress().first_write) return std::nullopt;
    for (const Replica& replica : progress().replicas)
        if (replica.partition == partition) return replica.offset;
    for (const Placement& write : fate().writes)
        if (write.partition == partition) return write.offset;
    return std::nullopt;
}

void Slicer::tell_commit(Cursor& cursor) {
    if (cursor.commit) steps_.push_back(std::move(*cursor.commit));
    cursor.commit.reset();
}

/// `node` stops reading, or is no longer entitled to. `event` says how.
void Slicer::interrupt_reading(trace::Name node, const std::string& event,
                               std::optional<trace::Partition> partition) {
    const std::string* group = group_of(node);
    if (group == nullptr) return;
    for (auto& [key, cursor] : cursors_)
        if (cursor.owner == node && cursor.is_held && !partition &&
            (!cursor.interrupted || firing_behind() != nullptr))
            cursor.interrupted = {place_, 3, {event, event}, {event_->id}};
    for_each_record([&] {
        const auto read = progress().readings.find(*group);
        if (read == progress().readings.end()) return;
        const Reading& state = read->second;
        const auto holder = state.holders.find(node);
        if (holder == state.holders.end() || partition.value_or(state.partition) != state.partition)
            return;
        Cursor& cursor = cursors_[{*group, state.partition}];
        tell_commit(cursor);
        offset_ = state.offset;
        const Arguments arguments{
            {"event", event}, {"member", words_.name(node)}, {"committed", cursor.committed}};
        if (holder->second && !cursor.parked.empty() && *cursor.parked.begin() < state.offset &&
            cursor.committed <= *cursor.parked.begin())
            note(aspect::reread, 3, Message::fact_commit_held_back,
                 {{"failing", *cursor.parked.begin()}});
        if (!holder->second && cursor.parked.contains(state.offset))
            note(aspect::reread, 3, Message::fact_own_commit_held_back);
        const std::size_t facts = slice_.facts.size();
        const bool is_unfinished = !holder->second && processes(node);
        if (is_unfinished)
            note(aspect::skipped | aspect::reordered | aspect::reread | aspect::delayed,
                 partition || unusable_.contains(node) ||
                         noted_.contains(
                             {Message::fact_aborts_without_rewind, record_, trace::Name{}})
                     ? 2
                     : 3,
                 Message::fact_interrupted_unprocessed, arguments);
        else if (cursor.committed <= state.offset)
            note(aspect::reread, unusable_.contains(node) ? 2 : 3,
                 cursor.committed < core::Offset{0}
                     ? (holder->second ? Message::fact_interrupted_no_commit
                                       : Message::fact_interrupted_polled_no_commit)
                     : (holder->second ? Message::fact_interrupted_uncommitted
                                       : Message::fact_interrupted_polled),
                 arguments);
        if (slice_.facts.size() == facts && cursor.committed <= state.offset)
            note(aspect::reread | aspect::reordered, 2, Message::fact_then, arguments);
    });
}

void Slicer::about(const trace::RecordPolled& fact) {
    Reading* state = reading();
    if (state == nullptr) return;
    const bool is_again = state->offset >= core::Offset{0};
    const bool is_other_copy =
        is_again && (state->offset != offset_ || state->partition != fact.partition);
    tell(is_again && !is_other_copy ? Message::step_polled_again : Message::step_polled);
    note_isolation();
    // The record has another chance, so the end of its last delivery did not lose it.
    if (is_again && aspects_ == aspect::skipped)
        for (const Message earlier :
             {Message::fact_aborts_without_rewind, Message::fact_interrupted_unprocessed})
            retract(earlier);
    if (const std::optional<Step>& commit = state->unstored_commit;
        commit && is_again && !is_other_copy && aspects_ == aspect::reread &&
        !noted_.contains({Message::fact_commit_failed, record_, trace::Name{}}) &&
        noted_.insert({Message::fact_commit_unstored, record_, trace::Name{}}).second)
        slice_.facts.push_back({commit->place,
                                2,
                                {commit->sentence.text, commit->sentence.text},
                                commit->sentence.events});
    if (expelled_.contains(event_->node) && !state->holders.contains(event_->node)) {
        note(aspect::reread, 3, Message::fact_polled_after_removal);
        if (expired_in_pause_.contains(event_->node)) cite(expired_in_pause_[event_->node]);
    }
    if (overdue_.contains(event_->node))
        note(aspect::reread, 3, Message::fact_polled_after_leaving);
    if (const scenario::Client* client = words_.scenario.client(words_.name(event_->node));
        is_again && !is_other_copy && client != nullptr && client->consumer &&
        !client->consumer->assign.empty() && !state->holders.empty() &&
        !state->holders.contains(event_->node))
        note(aspect::reread, Fact::weight_max, Message::fact_both_assigned,
             {{"first", words_.name(state->holders.begin()->first)}});
    if (is_other_copy)
        note(aspect::rewritten, 2, Message::fact_copies_look_different, {{"first", state->offset}});
    else if (is_again && !state->holders.empty() && !state->holders.contains(event_->node))
        note(aspect::reread, 1, Message::fact_polled_by_two,
             {{"first", words_.name(state->holders.begin()->first)}});
    if (const trace::Name owner = cursors_[{members_[event_->node], fact.partition}].owner;
        owner != trace::Name{} && owner != event_->node)
        note(aspect::reread, 3, Message::fact_polled_after_handover,
             {{"owner", words_.name(owner)}});
    state->partition = fact.partition;
    state->offset = offset_;
    state->moved_back = no_place;
    state->holders.try_emplace(event_->node, false);
}

void Slicer::on(const trace::RecordPolled& fact) {
    aborts_.erase(event_->node);
    const std::string* group = concerns(fact.partition) ? group_of(event_->node) : nullptr;
    if (group == nullptr) return;
    readers_.insert(event_->node);
    cursors_[{*group, fact.partition}].position = fact.offset + fact.count;
    if (focus_.decisive.contains(event_->id) && (steps_.empty() || steps_.back().place != place_))
        tell(Message::step_polled_offset);
}

void Slicer::about(const trace::RecordTaken&) {
    Reading* state = reading();
    if (state == nullptr) return;
    if (!state->finished) state->taken = event_->time;
    if ((aspects_ & (aspect::reordered | aspect::skipped)) != 0 && focus_.aspects != aspect::all)
        tell(Message::step_taken);
}

void Slicer::on(const trace::RecordTaken&) {
    if (focus_.decisive.contains(event_->id) && (steps_.empty() || steps_.back().place != place_))
        tell(Message::step_taken_offset);
}

void Slicer::on(const trace::RecordProcessed& fact) {
    if (const auto join = rejoining_.find(event_->node); join != rejoining_.end())
        join->second = event_->time;
    if (const std::string* group = concerns(fact.partition) ? group_of(event_->node) : nullptr) {
        const scenario::Client* client = words_.scenario.client(words_.names.text(event_->node));
        std::set<core::Offset>& parked = cursors_[{*group, fact.partition}].parked;
        parked.erase(fact.offset);
        if (fact.failed && client != nullptr && client->consumer &&
            client->consumer->process.on_error == scenario::OnError::park_key &&
            client->consumer->process.commit.when == scenario::Commit::When::after)
            parked.insert(fact.offset);
    }
    if (progress_.empty() && focus_.decisive.contains(event_->id))
        tell(fact.failed ? Message::step_failed_offset : Message::step_processed_offset);
}

void Slicer::finish_reading(Reading& state, std::int32_t worker) {
    if (!contains(fate().polled_by, event_->node))
        note(aspect::reread | aspect::reordered, Fact::weight_max, Message::fact_rescanned);
    state.holders[event_->node] = true;
    if (state.finished) {
        note_inbox(event_->time - state.finished->sentence.time.value_or(event_->time));
    } else {
        // A poll that came to nothing does not explain a second side effect.
        const bool is_alone = std::ranges::none_of(state.holders, [&](const auto& one) {
            return one.first != event_->node && fate().processed_by.contains(one.first);
        });
        if (aspects_ == aspect::reread && is_alone && polls_again() &&
            noted_.contains({Message::fact_moved_back, record_, trace::Name{}}))
            for (const Message early : {Message::fact_interrupted_unprocessed, Message::fact_then,
                                        Message::fact_moved_back})
                retract(early);
        state.finished = steps_.back();
        state.worker = worker;
    }
    const trace::Name owner = cursors_[{members_[event_->node], state.partition}].owner;
    // A record that was sent twice can be in two partitions.
    const bool is_owner =
        owner == event_->node || std::ranges::any_of(fate().readable, [&](const Placement& one) {
            const auto cursor = cursors_.find({members_[event_->node], one.partition});
            return cursor != cursors_.end() && cursor->second.owner == event_->node;
        });
    if (owner != trace::Name{} && !is_owner)
        note(aspect::reread | aspect::reordered, 3, Message::fact_finished_after_handover,
             {{"owner", words_.name(owner)}});
}

/// Why a deduplication table did not stop a second side effect.
void Slicer::note_inbox(core::Duration since_first) {
    const scenario::Client* client = words_.scenario.client(words_.name(event_->node));
    if (client == nullptr || !client->consumer) return;
    const scenario::Sink sink = client->consumer->process.sink.value_or(scenario::Sink{});
    if (sink.inbox != scenario::Sink::Inbox::none && sink.ttl && since_first >= *sink.ttl)
        note(aspect::reread | aspect::rewritten, Fact::weight_max, Message::fact_inbox_expired,
             {{"ttl", scenario::to_string(*sink.ttl)}});
    else if (sink.inbox == scenario::Sink::Inbox::check_first)
        note(aspect::reread | aspect::rewritten, 3, Message::fact_inbox_checked_first);
}

void Slicer::about(const trace::RecordEffect& fact) {
    Reading* state = reading();
    if (state == nullptr) return;
    tell(state->effects++ > 0 ? Message::step_effect_again : Message::step_effect);
    finish_reading(*state, fact.worker);
}

void Slicer::about(const trace::RecordProcessed& fact) {
    Reading* state = reading();
    if (state == nullptr) return;
    if (fact.failed) {
        const scenario::Client* client = words_.scenario.client(words_.names.text(event_->node));
        // The abort of its output has been told.
        if (client != nullptr && client->consumer && client->consumer->process.fails.empty() &&
            !client->consumer->process.emit.empty())
            return;
        tell(Message::step_processing_failed);
        // An application that skips the record is done with it, whatever interrupts it later.
        if (client != nullptr && client->consumer &&
            client->consumer->process.on_error == scenario::OnError::skip) {
            state->holders.erase(event_->node);
            // It would have been skipped whenever its offset was committed.
            if (aspects_ == aspect::skipped && focus_.until == no_place &&
                !noted_.contains({Message::fact_failed_and_skipped, record_, trace::Name{}}))
                slice_.facts.clear();
            return note(aspect::skipped | aspect::reordered | aspect::delayed, 3,
                        Message::fact_failed_and_skipped);
        }
        return note(aspect::skipped | aspect::reordered | aspect::delayed, 3,
                    Message::fact_processing_failed);
    }
    // A side effect has a step already.
    if (state->effects > 0) return;
    tell(state->finished ? Message::step_processed_again : Message::step_processed);
    finish_reading(*state, fact.worker);
}

void Slicer::about(const trace::RecordParked&) {
    if (reading() == nullptr) return;
    tell(Message::step_parked);
    note(aspect::skipped | aspect::reordered | aspect::delayed,
         aspects_ == aspect::skipped && focus_.until != no_place ? 3 : 2, Message::fact_parked);
}

/// The current record is a processor's output for the input that `fact` names.
void Slicer::about_output(const trace::RecordDerived& fact) {
    tell(Message::step_emitted_as);
    const std::pair input(fact.partition, fact.offset);
    if (record_ == 0) first_input_ = input;
    if (record_ == 0 || (aspects_ & aspect::reread) == 0) return;
    note(aspect::reread, 3,
         input == first_input_ ? Message::fact_emitted_again : Message::fact_emitted_for_duplicate);
    if (!input_rewound_ && input == first_input_ && !slice_.trail.fates.front().is_aborted)
        note(aspect::reread, 3, Message::fact_output_not_atomic);
}

/// A processor emits a result again, even in transactions, if its group's offset goes back.
void Slicer::note_input_commit(const trace::OffsetsCommitted& fact) {
    const auto [partition, offset] = first_input_;
    if (fact.partition != partition || progress_.size() < 2 || progress_[1].sends > 0 ||
        words_.name(fact.group) != words_.group_of(slice_.trail.fates.front().id.client))
        return;
    const core::Offset before = std::exchange(input_committed_, fact.offset);
    if ((before > offset) == (fact.offset > offset)) return;
    const bool is_loaded = fact.client == trace::Name{};
    tell(is_loaded ? Message::step_commit_loaded : Message::step_commit);
    if (fact.offset > offset) return;
    input_rewound_ = true;
    note(aspect::reread, 3, is_loaded ? Message::fact_commit_reloaded : Message::fact_commit_lower,
         {{"before", before}});
}

void Slicer::about(const trace::RecordDerived& fact) {
    const scenario::Client* client = words_.scenario.client(words_.names.text(event_->node));
    const std::string topic = client && client->consumer ? client->consumer->process.emit : "";
    if (fate().id == RecordId{event_->node, fact.record}) {
        if (words_.name(fate().partition.topic) == topic) about_output(fact);
        return;
    }
    if (reading() == nullptr) return;
    const bool has_failed =
        !steps_.empty() && steps_.back().message == Message::step_processing_failed;
    if (!topic.empty() && !has_failed) {
        tell(Message::step_emitted, {{"output", topic}});
        return follow_transaction(true);
    }
    tell(Message::step_dead_letter);
    note(aspect::skipped | aspect::reordered | aspect::reread, 2, Message::fact_dead_letter);
}

void Slicer::about(const trace::RecordRecognised&) {
    if (reading() == nullptr) return;
    tell(Message::step_in_inbox);
    note(aspect::skipped, 2, Message::fact_in_inbox);
}

/// Whether the current event's consumer polls the current record later in the slice.
bool Slicer::polls_again() {
    const Progress& reading = progress();
    return std::ranges::any_of(reading.polls, [&](const auto& poll) {
        return poll.first > place_ && poll.first <= focus_.until && poll.second == event_->node;
    });
}

/// The group had a position, but has no committed offset to return to.
void Slicer::note_forgotten(const Cursor& cursor, bool goes_past) {
    // A stored offset would not have brought back a record that is deleted.
    if (progress().was_removed || cursor.position < core::Offset{0} ||
        cursor.committed >= core::Offset{0})
        return;
    const unsigned aspects = goes_past ? aspect::skipped : aspect::reread;
    if (goes_past && cursor.position <= offset_) {
        if (cursor.interrupted && (aspects & aspects_) != 0 &&
            !contains(slice_.facts, cursor.interrupted->place, &Fact::place))
            slice_.facts.push_back(*cursor.interrupted);
        note(aspects, 3, Message::fact_position_forgotten, {{"before", cursor.position}});
    }
    const scenario::Client* client = words_.scenario.client(words_.name(event_->node));
    if (client != nullptr && client->consumer &&
        client->consumer->process.commit.when == scenario::Commit::When::never)
        note(aspects, goes_past ? 3 : Fact::weight_max, Message::fact_never_commits);
}

void Slicer::note_reset(const trace::PositionReset& fact, const std::string& group) {
    const std::optional<core::Offset> offset = offset_in(fact.partition, group);
    if (!offset) return;
    offset_ = *offset;
    const bool was_polled = progress().readings.contains(group);
    const bool goes_back = was_polled && fact.to <= offset_;
    const bool is_done =
        was_polled && (progress().readings[group].finished.has_value() || !processes(event_->node));
    const bool goes_past = !is_done &&
                           (fact.from <= offset_ || (!was_polled && fact.to < fact.from)) &&
                           offset_ < fact.to;
    if (!goes_back && !goes_past) return;
    const std::string policy = words_.name(fact.policy);
    const bool is_automatic = policy == "earliest" || policy == "latest";
    const core::Offset committed = cursors_[{group, fact.partition}].committed;
    Message how = Message::moved_by_seek;
    if (words_.is_real(event_->node))
        how = fact.to == committed ? Message::moved_to_committed : Message::moved_by_fetch;
    else if (policy == "committed")
        how = Message::moved_to_committed;
    else if (policy == "truncation")
        how = Message::moved_by_truncation;
    else if (is_automatic && fact.from >= core::Offset{0})
        how = deleted_topics_.contains(fact.partition.topic) &&
                      fact.from <= high_watermarks_[fact.partition] && !progress().was_removed
                  ? Message::moved_in_new_topic
                  : Message::moved_out_of_range;
    else if (is_automatic)
        how = words_.group_of(event_->node).empty() ? Message::moved_without_group
                                                    : Message::moved_without_commit;
    if (const auto failed = failed_commits_.find(event_->node);
        how == Message::moved_by_seek && failed != failed_commits_.end() &&
        failed->second == event_->time && commits_first(words_, event_->node))
        how = Message::moved_after_failed_commit;
    Arguments abort;
    if (const auto last = aborts_.find(event_->node);
        how == Message::moved_by_seek && last != aborts_.end()) {
        how = Message::moved_after_abort;
        abort = {{"number", last->second.first}, {"how", words_.aside(last->second.second)}};
    }
    const unsigned aspects = goes_back ? aspect::reread : aspect::skipped;
    if (how == Message::moved_out_of_range) retract(Message::fact_offsets_expired);
    const auto& fetched = cursors_[{group, fact.partition}].committed_when_fetched;
    if (const core::Offset due =
            fetched.contains(event_->node) ? fetched.at(event_->node) : committed;
        fact.from < core::Offset{0} && (is_automatic || policy == "committed") &&
        due >= core::Offset{0} && (is_automatic || fact.to < due))
        note(aspects, 3, Message::fact_commit_missing, {{"committed", due}});
    const scenario::Client* client = words_.scenario.client(words_.name(event_->node));
    if (how == Message::moved_without_commit)
        note_forgotten(cursors_[{group, fact.partition}], goes_past);
    if (how == Message::moved_out_of_range && fact.from == committed && client != nullptr &&
        client->profile == "sarama" && !words_.scenario.cluster.fixes.has(core::Fix::kip_207))
        note(aspects, 3, Message::fact_latest_behind, {{"committed", committed}});
    // A consumer that goes back need not be the one that gets the record again.
    if (goes_back && !polls_again()) return;
    // Of several moves before the next poll, the last one counts.
    if (const Place earlier =
            goes_back ? std::exchange(progress().readings[group].moved_back, place_) : no_place;
        std::erase_if(slice_.facts, [&](const Fact& one) {
            return one.place == earlier && earlier != no_place && one.weight < Fact::weight_max;
        }) > 0)
        noted_.erase({Message::fact_moved_back, record_, trace::Name{}});
    note(aspects, how == Message::moved_to_committed || progress().was_removed ? 2 : 3,
         goes_back ? Message::fact_moved_back : Message::fact_moved_past,
         {{"move", words_.state(how, abort, event_).clause}});
}

void Slicer::on(const trace::PositionReset& fact) {
    note_input_reset(fact);
    const std::string* group = concerns(fact.partition) ? group_of(event_->node) : nullptr;
    if (group == nullptr) return;
    readers_.insert(event_->node);
    Cursor& cursor = cursors_[{*group, fact.partition}];
    const std::size_t facts = slice_.facts.size();
    for_each_record([&] { note_reset(fact, *group); });
    cursor.position = fact.to;
    cursor.interrupted.reset();
    if (slice_.facts.size() > facts) tell_commit(cursor);
    const std::string policy = words_.name(fact.policy);
    Message message = Message::step_position_set;
    if (policy == "committed") message = Message::step_position_committed;
    if (policy == "earliest" || policy == "latest") message = Message::step_position_reset;
    if (words_.is_real(event_->node)) message = Message::step_position_fetched;
    tell(message);
}

void Slicer::on(const trace::PartitionAcquired& fact) {
    const std::string* group = concerns(fact.partition) ? group_of(event_->node) : nullptr;
    if (group == nullptr) return;
    readers_.insert(event_->node);
    Cursor& cursor = cursors_[{*group, fact.partition}];
    if (cursor.is_held && cursor.owner != trace::Name{} && cursor.owner != event_->node &&
        !down_.contains(cursor.owner) &&
        noted_.contains({Message::fact_state_lost, no_record, trace::Name{}}))
        note(aspect::reread, 3, Message::fact_owner_forgotten,
             {{"owner", words_.name(cursor.owner)}});
    cursor.owner = event_->node;
    cursor.is_held = true;
    overdue_.erase(event_->node);
    tell(Message::step_assigned);
    steps_.back().lasting = true;
}

void Slicer::on(const trace::PartitionRevoked& fact) {
    const Message past = fact.lost ? Message::past_partition_lost : Message::past_revoked;
    if (fact.partition == first_input_.first) {
        const std::size_t facts = slice_.facts.size();
        interrupt_input(words_.state(past, {}, event_).clause);
        // The slice has no events of the input partition.
        if (slice_.facts.size() > facts) slice_.facts.back().events.clear();
    }
    if (!concerns(fact.partition) || group_of(event_->node) == nullptr) return;
    if (Cursor& cursor = cursors_[{members_[event_->node], fact.partition}];
        cursor.owner == event_->node)
        cursor.is_held = false;
    tell(fact.lost ? Message::step_partition_lost : Message::step_revoked);
    const auto trigger = rebalances_.find(fact.group);
    const std::string why = fact.lost || trigger == rebalances_.end() ? "" : trigger->second;
    interrupt_reading(event_->node, words_.state(past, {}, event_).clause + words_.aside(why),
                      fact.partition);
}

}  // namespace brokerscope::sim::narrative
