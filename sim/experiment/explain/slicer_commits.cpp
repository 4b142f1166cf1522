// The rules for offset commits.

#include "sim/experiment/explain/slicer.h"
#include "sim/scenario/client_config.h"

namespace brokerscope::sim::narrative {

void Slicer::on(const trace::CommitSent& fact) {
    if (fact.automatic)
        auto_committing_.insert(event_->node);
    else
        auto_committing_.erase(event_->node);
    const std::string* group = group_of(event_->node);
    if (group == nullptr) return;
    for_each_record([&] {
        const auto read = progress().readings.find(*group);
        if (read == progress().readings.end()) return;
        Reading& state = read->second;
        if (state.partition != fact.partition || state.offset >= fact.offset) return;
        if (!state.unstored_commit) state.unstored_commit = step(Message::fact_commit_unstored);
        if (state.finished || aspects_ != aspect::skipped) return;
        const Arguments how{{"how", words_.aside(fact.automatic ? "enable.auto.commit" : "")}};
        state.early_step = step(Message::fact_commit_sent_early, how);
        state.early_commit = {
            place_,
            3,
            words_.state(Message::fact_commit_sent_early, with_record(how), event_),
            {event_->id}};
    });
}

void Slicer::note_commit(const trace::OffsetsCommitted& fact, bool& tells) {
    const std::string group = words_.name(fact.group);
    const std::optional<core::Offset> offset = offset_in(fact.partition, group);
    if (!offset) return;
    offset_ = *offset;
    const Cursor& cursor = cursors_[{group, fact.partition}];
    if (fact.offset <= offset_ || cursor.committed > offset_) return;
    tells = true;
    noted_.insert({Message::fact_commit_unstored, record_, trace::Name{}});
    if (noted_.contains({Message::fact_moved_past, record_, trace::Name{}}) &&
        !progress().readings.contains(group))
        return;
    const auto read = progress().readings.find(group);
    const scenario::Client* client = words_.scenario.client(words_.name(fact.client));
    std::string how;
    if (client != nullptr && client->consumer) {
        const scenario::Commit::When when = client->consumer->process.commit.when;
        if (when == scenario::Commit::When::before) how = "commit: before";
        if (when == scenario::Commit::When::stored) how = "commit: stored";
        if (when == scenario::Commit::When::automatic &&
            client->profile.starts_with("librdkafka") &&
            scenario::stores_offsets_when_polled(client->consumer->config))
            how = words_.say(Message::word_stored_when_polled);
    }
    const Arguments arguments{
        {"how", words_.aside(auto_committing_.contains(fact.client) ? "enable.auto.commit" : "")},
        {"mode", words_.aside(how)}};
    if (read == progress().readings.end())
        note(aspect::skipped, members_.contains(fact.client) ? 1 : 3,
             Message::fact_committed_unpolled, arguments);
    else if (!read->second.finished && client == nullptr && fact.client != trace::Name{})
        note(aspect::skipped, Fact::weight_max, Message::fact_reset_past_unfinished);
    else if (!read->second.finished && processes(fact.client))
        note(aspect::skipped, 3, Message::fact_committed_unprocessed, arguments);
    else if (const Reading& state = read->second;
             state.finished && state.early_commit && state.early_step) {
        slice_.facts.push_back(*state.early_commit);
        steps_.push_back(*state.early_step);
    }
}

void Slicer::on(const trace::OffsetsCommitted& fact) {
    note_input_commit(fact);
    if (!concerns(fact.partition) || !is_our_group(fact.group)) return;
    brokers_.insert(event_->node);
    Cursor& cursor = cursors_[{words_.name(fact.group), fact.partition}];
    bool tells = focus_.decisive.contains(event_->id);
    if (fact.offset == cursor.committed && !tells) return;
    for_each_record([&] { note_commit(fact, tells); });
    // A coordinator that loads a commit from its log does not know who sent it.
    const bool is_loaded = fact.client == trace::Name{};
    bool goes_back = fact.offset < cursor.committed;
    if (goes_back && !progress_.empty()) {
        record_ = 0;
        const auto offset = offset_in(fact.partition, words_.name(fact.group));
        goes_back = offset && fact.offset <= *offset && *offset < cursor.committed;
        record_ = no_record;
    }
    if (goes_back && (!progress_.empty() || tells)) {
        tell_commit(cursor);
        if (!steps_.empty()) steps_.back().lasting = true;
        note(aspect::reread, 3,
             is_loaded ? Message::fact_commit_reloaded : Message::fact_commit_lower,
             {{"before", cursor.committed}});
    }
    // The group has a committed offset again, and has not gone back for the lack of one.
    if (aspects_ == aspect::reread && progress_.size() == 1 && cursor.committed < core::Offset{0} &&
        progress_.front().readings.empty()) {
        retract(Message::fact_offsets_deleted);
        retract(Message::fact_offsets_expired);
    }
    cursor.committed = fact.offset;
    cursor.commit = step(is_loaded ? Message::step_commit_loaded : Message::step_commit);
    if (tells || goes_back) tell_commit(cursor);
}

void Slicer::reject_commit(trace::Name client, trace::Partition partition, core::Offset offset,
                           core::ErrorCode error) {
    const std::string* group = concerns(partition) ? group_of(client) : nullptr;
    if (group == nullptr || error == core::ErrorCode::none) return;
    const Arguments arguments{{"member", words_.name(client)},
                              {"meaning", words_.error(core::to_string(error))}};
    bool matters = progress_.empty();
    // Without a stored offset, the next owner starts where auto.offset.reset says.
    if (aspects_ == aspect::skipped && cursors_[{*group, partition}].committed < core::Offset{0} &&
        !core::is_retriable(error) &&
        words_.setting(words_.name(client), "auto.offset.reset", "latest") == "latest" &&
        progress_.size() == 1 && progress_.front().polls.empty())
        note(aspect::skipped, 2, Message::fact_commit_failed, arguments);
    for_each_record([&] {
        const std::optional<core::Offset> at = offset_in(partition, *group);
        if (!at || offset <= *at || cursors_[{*group, partition}].committed > *at) return;
        matters = true;
        // An error that ends the retries says more than the one that started them.
        if (!core::is_retriable(error) &&
            noted_.insert({Message::step_commit_failed, record_, trace::Name{}}).second)
            noted_.erase({Message::fact_commit_failed, record_, trace::Name{}});
        // Why it is no longer a member says more.
        const bool is_consequence =
            error == core::ErrorCode::unknown_member_id &&
            (overdue_.contains(client) || expired_in_pause_.contains(client));
        note(aspect::reread, is_consequence ? 2 : 3, Message::fact_commit_failed, arguments);
    });
    if (matters) tell(Message::step_commit_failed, arguments, std::string(core::to_string(error)));
}

/// A simulated consumer reports the response itself.
void Slicer::on(const trace::CommitRejected& fact) {
    if (words_.is_real(fact.client))
        reject_commit(fact.client, fact.partition, fact.offset, fact.error);
}

void Slicer::on(const trace::CommitAnswered& fact) {
    if (fact.error != core::ErrorCode::none) failed_commits_[event_->node] = event_->time;
    reject_commit(event_->node, fact.partition, fact.offset, fact.error);
}

void Slicer::on(const trace::OffsetsExpired& fact) {
    if (!concerns(fact.partition) || !is_our_group(fact.group)) return;
    Cursor& cursor = cursors_[{words_.name(fact.group), fact.partition}];
    tell_commit(cursor);
    cursor.committed = core::Offset{-1};
    tell(Message::step_offsets_expired);
    if (deleted_topics_.contains(fact.partition.topic) && aspects_ == aspect::reread &&
        is_written_later())
        return;
    note(aspect::reread | aspect::skipped, 3,
         deleted_topics_.contains(fact.partition.topic) ? Message::fact_offsets_deleted
                                                        : Message::fact_offsets_expired);
}

}  // namespace brokerscope::sim::narrative
