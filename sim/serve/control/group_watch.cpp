#include "sim/serve/control/group_watch.h"

#include "core/protocol/groups/list_groups.h"
#include "core/protocol/groups/offset_fetch.h"
#include "core/protocol/share/share_offsets.h"
#include "sim/run/run.h"
#include "sim/serve/control/own_request.h"
#include "sim/session/inspect/topic_content.h"

namespace brokerscope::sim {

namespace {

/// So many offsets at the end of a log are not all markers and aborted records.
constexpr std::int64_t hidden_tail_max = 10'000;
constexpr std::size_t answers_max = 16;

}  // namespace

GroupWatch::GroupWatch(Run& run) : run_(run) { run_.world().subscribe(*this); }
GroupWatch::~GroupWatch() { run_.world().unsubscribe(*this); }

const GroupWatch::Group& GroupWatch::group(const std::string& id) const {
    static const Group none;
    const auto found = groups_.find(id);
    return found == groups_.end() ? none : found->second;
}

void GroupWatch::load_offsets(Server& server) {
    for (std::size_t broker = 0; broker < server.endpoints().size(); ++broker) {
        // Version 5 tells the type of a group.
        const bool may_share =
            run_.scenario().cluster.fixes.release() >= core::share_groups_release;
        const auto listed =
            ask_broker(server, broker, core::ListGroupsRequest{}, may_share ? 5 : 0);
        if (!listed) continue;
        for (const auto& group : listed->groups) {
            if (group.group_type == "share") {
                load_share_offsets(server, broker, group.group_id);
                continue;
            }
            const auto fetched = ask_broker(
                server, broker,
                core::OffsetFetchRequest{.group_id = group.group_id, .topics = std::nullopt}, 2);
            if (!fetched) continue;
            for (const auto& topic : fetched->topics)
                for (const auto& one : topic.partitions)
                    groups_[group.group_id].offsets.try_emplace({topic.name, one.partition_index},
                                                                core::Offset{one.committed_offset});
        }
    }
}

/// A leader loads a share partition only at its first ShareFetch, so no event has told them yet.
void GroupWatch::load_share_offsets(Server& server, std::size_t broker, const std::string& id) {
    const auto described =
        ask_broker(server, broker, core::DescribeShareGroupOffsetsRequest{{{.group_id = id}}}, 0);
    if (!described) return;
    for (const auto& group : described->groups)
        for (const auto& topic : group.topics)
            for (const auto& one : topic.partitions)
                if (one.error_code == core::ErrorCode::none && one.start_offset >= 0)
                    groups_[id].offsets.try_emplace({topic.name, one.partition_index},
                                                    core::Offset{one.start_offset});
}

void GroupWatch::on_event(const core::trace::Event& event) {
    const auto text = [&](trace::Name name) {
        return std::string(run_.world().names().text(name));
    };
    const auto move_start = [&](const auto& share) {
        groups_[text(share.group)].offsets[{text(share.partition.topic), share.partition.index}] =
            share.start_offset;
    };
    const trace::Payload& fact = event.payload;
    if (const auto* commit = std::get_if<trace::OffsetsCommitted>(&fact)) {
        const core::TopicPartition partition{text(commit->partition.topic),
                                             commit->partition.index};
        groups_[text(commit->group)].offsets[partition] = commit->offset;
    } else if (const auto* loaded = std::get_if<trace::ShareLoaded>(&fact)) {
        move_start(*loaded);
    } else if (const auto* advanced = std::get_if<trace::ShareAdvanced>(&fact)) {
        move_start(*advanced);
    } else if (const auto* acquired = std::get_if<trace::ShareAcquired>(&fact)) {
        groups_[text(acquired->group)].lock_duration = core::milliseconds(acquired->lock_ms);
    } else if (const auto* expired = std::get_if<trace::OffsetsExpired>(&fact)) {
        groups_[text(expired->group)].offsets.erase(
            {text(expired->partition.topic), expired->partition.index});
    } else if (const auto* joined = std::get_if<trace::MemberJoined>(&fact)) {
        groups_[text(joined->group)].members.insert(text(joined->member));
    } else if (const auto* left = std::get_if<trace::MemberLeft>(&fact)) {
        groups_[text(left->group)].members.erase(text(left->member));
        groups_[text(left->group)].topics.erase(text(left->member));
    } else if (const auto* given = std::get_if<trace::PartitionAssigned>(&fact)) {
        groups_[text(given->group)].topics[text(given->member)].insert(
            text(given->partition.topic));
    } else if (const auto* changed = std::get_if<trace::TxnChanged>(&fact)) {
        if (changed->state == trace::TxnState::ongoing)
            open_transactions_.insert(text(changed->transactional_id));
        else
            open_transactions_.erase(text(changed->transactional_id));
    }
}

bool GroupWatch::has_records_from(const core::TopicPartition& partition, core::Offset offset) {
    const core::Offset end = high_watermark_of(run_, partition);
    if (offset >= end) return false;
    if (offset > core::Offset{0} && end - offset > hidden_tail_max) return true;
    std::map<core::Offset, Answer>& answers = answers_[partition];
    if (answers.size() > answers_max) answers.clear();
    Answer& answer = answers[offset];
    if (answer.high_watermark == end || answer.has_records) return answer.has_records;
    ContentChoice first{
        .records_max = 1, .from = {{partition.partition, offset}}, .reads_committed = true};
    answer = {end, !content_of(run_, {.name = partition.topic}, first).empty()};
    first.includes_open = true;
    answer.has_open =
        !answer.has_records && !content_of(run_, {.name = partition.topic}, first).empty();
    return answer.has_records;
}

bool GroupWatch::has_committed_all(const std::string& id, const core::TopicPartition& partition) {
    const auto& offsets = group(id).offsets;
    const auto committed = offsets.find(partition);
    const core::Offset offset = committed == offsets.end() ? core::Offset{0} : committed->second;
    return offset >= high_watermark_of(run_, partition) ||
           (!has_records_from(partition, offset) && !answers_[partition][offset].has_open);
}

}  // namespace brokerscope::sim
