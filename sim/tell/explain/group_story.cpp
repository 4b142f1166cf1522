// What groups did with the partitions of the records that are told of: who had them, and how far
// the group was told to be.

#include "sim/tell/explain/story_teller.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

std::string Wording::group_of(trace::Name client) const {
    const scenario::Client* known = scenario.client(name(client));
    return known != nullptr && known->consumer ? known->consumer->group() : std::string();
}

/// The record that a consumer polled there, if we tell of it; else empty.
std::string StoryTeller::polled_label(trace::Partition partition, core::Offset offset) const {
    for (const RecordFacts& facts : story_.records)
        for (const Handling& poll : facts.polled)
            if (facts.partition == partition && poll.offset == offset &&
                poll.mark.node == event_->node)
                return facts.label;
    return {};
}

void StoryTeller::on(const trace::PartitionAcquired& fact) {
    if (!concerns(fact.partition)) return;
    const GroupTold* last = nullptr;
    for (const GroupTold& told : story_.told)
        if (told.group == fact.group && told.partition == fact.partition) last = &told;
    story_.takeovers.push_back({mark(), fact.group, fact.partition});
    say_of_group(last == nullptr ? Phrase::acquired_first : Phrase::acquired,
                 {{"group", words_.name(fact.group)},
                  {"partition", words_.partition(fact.partition)},
                  {"client", words_.name(event_->node)},
                  {"generation", std::to_string(fact.generation)},
                  {"offset", last == nullptr ? "" : std::to_string(last->offset.value)}});
}

void StoryTeller::on(const trace::PartitionRevoked& fact) {
    if (concerns(fact.partition))
        say_of_group(fact.lost ? Phrase::taken_away : Phrase::revoked,
                     {{"client", words_.name(event_->node)},
                      {"partition", words_.partition(fact.partition)}});
}

void StoryTeller::on(const trace::OffsetsCommitted& fact) {
    if (!concerns(fact.partition)) return;
    const bool is_news = std::ranges::none_of(story_.told, [&](const GroupTold& told) {
        return told.group == fact.group && told.partition == fact.partition &&
               told.offset == fact.offset;
    });
    story_.told.push_back({mark(), fact.group, fact.partition, fact.offset, fact.client});
    if (!is_news || place_ < begin_) return;
    const bool covers = std::ranges::any_of(story_.records, [&](const RecordFacts& facts) {
        return facts.partition == fact.partition &&
               std::ranges::any_of(facts.copies,
                                   [&](const Copy& copy) { return copy.offset < fact.offset; });
    });
    // Of commits in a row only the last before a record and the first behind it say something.
    const CommitTold before = std::exchange(commit_told_, {fact.partition, covers, told_.size()});
    if (before.partition == fact.partition && before.covers == covers &&
        before.lines + 1 == told_.size()) {
        commit_told_.lines = before.lines;
        if (covers) return;
        told_.pop_back();
        --around_;
    }
    // A coordinator that found the commit in its log does not know whose it was.
    const std::string client = words_.name(fact.client);
    say_of_group(Phrase::group_committed,
                 {{"client", client.empty() ? words_.say(Phrase::word_a_member, {}) : client},
                  {"group", words_.name(fact.group)},
                  {"offset", std::to_string(fact.offset.value)},
                  {"partition", words_.partition(fact.partition)}});
}

void StoryTeller::on(const trace::PollOverdue& fact) {
    if (!nodes_.contains(event_->node)) return;
    story_.overdue.push_back({mark(), fact.interval_ms});
    say_of_group(Phrase::poll_overdue, {{"client", words_.name(event_->node)},
                                        {"ms", std::to_string(fact.interval_ms)},
                                        {"group", words_.name(fact.group)}});
}

void StoryTeller::on(const trace::MemberLeft& fact) {
    if (!nodes_.contains(fact.client)) return;
    story_.dismissals.push_back({mark(), fact.client, fact.departure});
    if (fact.departure == trace::Departure::left) return;
    say_of_group(fact.departure == trace::Departure::replaced ? Phrase::member_replaced
                                                              : Phrase::member_expired,
                 {{"client", words_.name(fact.client)}, {"group", words_.name(fact.group)}});
}

void StoryTeller::on(const trace::CommitRejected& fact) {
    if (!concerns(fact.partition)) return;
    story_.refused_commits.push_back(
        {mark(), fact.client, fact.partition, fact.offset, fact.error});
    say_of_group(Phrase::commit_refused, {{"client", words_.name(fact.client)},
                                          {"partition", words_.partition(fact.partition)},
                                          {"error", std::string(core::to_string(fact.error))}});
}

/// What the coordinator does not know any more it refuses without a fact of its own.
void StoryTeller::on(const trace::CommitAnswered& fact) {
    if (!concerns(fact.partition) || fact.error == core::ErrorCode::none) return;
    story_.refused_commits.push_back(
        {mark(), event_->node, fact.partition, fact.offset, fact.error});
}

void StoryTeller::on(const trace::RecordParked& fact) {
    if (const std::string record = polled_label(fact.partition, fact.offset); !record.empty())
        say(Phrase::parked, {{"client", words_.name(event_->node)}, {"record", record}});
}

void StoryTeller::on(const trace::RecordDerived& fact) {
    if (const std::string record = polled_label(fact.partition, fact.offset); !record.empty())
        say(Phrase::dead_letter, {{"client", words_.name(event_->node)}, {"record", record}});
}

void StoryTeller::on(const trace::RecordRecognised& fact) {
    if (const std::string record = polled_label(fact.partition, fact.offset); !record.empty())
        say(Phrase::known_to_inbox, {{"client", words_.name(event_->node)}, {"record", record}});
}

}  // namespace brokerscope::sim
