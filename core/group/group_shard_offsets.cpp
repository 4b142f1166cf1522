// Offsets: committed, read, forgotten, expired; and groups that are deleted with theirs.
#include "core/base/assert.h"
#include "core/base/utf8.h"
#include "core/group/group_shard.h"
#include "core/protocol/error_response.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// The number of UTF-16 units, which Kafka compares with offset.metadata.max.bytes
/// (OffsetMetadataManager.isMetadataInvalid).
std::int64_t java_length(std::string_view utf8) {
    std::int64_t units = 0;
    while (!utf8.empty()) units += take_character(utf8) > 0xffff ? 2 : 1;
    return units;
}

/// Before it, a commit to a group that is unknown is one of another generation.
constexpr std::int16_t first_version_of_not_found = 9;
/// Tombstones in one batch: some hundred KiB at most.
constexpr std::size_t tombstones_max = 1'000;
constexpr std::int64_t no_offset = -1;

}  // namespace

std::expected<GroupShard::Known*, ErrorCode> GroupShard::check_commit(
    const OffsetCommitRequest& request, std::int16_t version) {
    const std::int32_t generation = request.generation_id_or_member_epoch;
    if (const ConsumerGroup* const group = consumer_groups_.find(request.group_id)) {
        const ErrorCode error = group->check_commit(request, version);
        if (error != ErrorCode::none) return std::unexpected(error);
        return nullptr;
    }
    const auto found = groups_.find(request.group_id);
    if (found == groups_.end()) {
        // Who manages its partitions itself keeps its offsets under a name: a simple group.
        if (generation < 0) return &create(request.group_id);
        return std::unexpected(version >= first_version_of_not_found
                                   ? ErrorCode::group_id_not_found
                                   : ErrorCode::illegal_generation);
    }
    const ErrorCode error = found->second.group.check_commit(
        request.member_id, request.group_instance_id, generation, context_.env.clock().now());
    if (error != ErrorCode::none) return std::unexpected(error);
    return &found->second;
}

void GroupShard::commit(const OffsetCommitRequest& request, const Caller& caller,
                        Reply<OffsetCommitResponse> reply) {
    store_offsets(request, caller, nullptr, reply);
}

void GroupShard::store_offsets(const OffsetCommitRequest& request, const Caller& caller,
                               const CommitTransaction* transaction,
                               const Reply<OffsetCommitResponse>& reply) {
    const auto refuse = [&](ErrorCode error) {
        for (const auto& topic : request.topics)
            for (const auto& partition : topic.partitions)
                trace_rejected(request, topic, partition, caller, error);
        reply(failed_response(request, error));
    };
    if (share_groups_.find(request.group_id) != nullptr)
        return refuse(ErrorCode::group_id_not_found);
    const bool is_new = !groups_.contains(request.group_id);
    const auto known = transaction != nullptr ? check_commit_in_transaction(request)
                                              : check_commit(request, caller.version);
    if (!known) return refuse(known.error());
    if (*known != nullptr) arm((*known)->group.due());

    const WallTime now = context_.env.clock().wall();
    OffsetCommitResponse response = response_for(request);
    std::vector<GroupRecord> records;
    for (std::size_t i = 0; i < request.topics.size(); ++i) {
        const auto& topic = request.topics[i];
        for (std::size_t j = 0; j < topic.partitions.size(); ++j) {
            const auto& asked = topic.partitions[j];
            const std::string metadata = asked.committed_metadata.value_or("");
            if (java_length(metadata) > context_.config.offset_metadata_max_bytes) {
                response.topics[i].partitions[j].error_code = ErrorCode::offset_metadata_too_large;
                trace_rejected(request, topic, asked, caller, ErrorCode::offset_metadata_too_large);
                continue;
            }
            records.push_back({OffsetCommitKey{request.group_id, topic.name, asked.partition_index},
                               OffsetCommitValue{.offset = asked.committed_offset,
                                                 .leader_epoch = asked.committed_leader_epoch,
                                                 .metadata = metadata,
                                                 .commit_timestamp = now.value,
                                                 .expire_timestamp =
                                                     request.retention_time_ms < 0
                                                         ? -1
                                                         : now.value + request.retention_time_ms}});
        }
    }
    if (records.empty()) return reply(response);
    const auto on_stored = [request, response, reply](ErrorCode error) {
        reply(error == ErrorCode::none ? response : failed_response(request, error));
    };
    const auto at = log_.append(records, on_stored, transaction);
    if (!at) {
        if (is_new) groups_.erase(request.group_id);
        return refuse(at.error());
    }
    const Committer by{caller.client, request.generation_id_or_member_epoch};
    for (std::size_t i = 0; i < records.size(); ++i)
        if (auto& value = records[i].value)
            apply_offset(std::get<OffsetCommitKey>(records[i].key),
                         std::get<OffsetCommitValue>(*std::move(value)),
                         *at + static_cast<std::int64_t>(i), by,
                         transaction != nullptr ? transaction->producer_id : no_producer_id);
    finish();
}

void GroupShard::trace_rejected(const OffsetCommitRequest& request, const CommitTopic& topic,
                                const CommitPartition& partition, const Caller& caller,
                                ErrorCode error) const {
    Tracer& tracer = context_.env.tracer();
    tracer.emit(
        trace::CommitRejected{.group = tracer.intern(request.group_id),
                              .partition = {tracer.intern(topic.name), partition.partition_index},
                              .offset = Offset{partition.committed_offset},
                              .client = caller.client,
                              .error = error});
}

void GroupShard::commit_up_to_watermark() {
    Tracer& tracer = context_.env.tracer();
    offsets_.commit_up_to(log_.partition().high_watermark(), [&](const OffsetStore::News& news) {
        const trace::Name group = tracer.intern(news.group);
        const trace::Partition partition{tracer.intern(news.topic), news.partition};
        if (news.value != nullptr)
            tracer.emit(trace::OffsetsCommitted{.group = group,
                                                .partition = partition,
                                                .offset = Offset{news.value->offset},
                                                .generation = news.by.generation,
                                                .client = news.by.client});
        else if (news.before != nullptr)
            tracer.emit(trace::OffsetsExpired{
                .group = group, .partition = partition, .offset = Offset{news.before->offset}});
    });
}

void GroupShard::fetch(const OffsetFetchRequest::OffsetFetchRequestGroup& request,
                       bool require_stable,
                       Reply<OffsetFetchResponse::OffsetFetchResponseGroup> reply) {
    if (const ConsumerGroup* const group = consumer_groups_.find(request.group_id)) {
        const ErrorCode error = group->check_fetch(request.member_id, request.member_epoch);
        if (error != ErrorCode::none)
            return reply({.group_id = request.group_id, .error_code = error});
    }
    // Who wants it stable gets the latest there is, and gets it when it is committed.
    const OffsetView view = require_stable ? OffsetView::latest : OffsetView::committed;
    OffsetFetchResponse::OffsetFetchResponseGroup response{.group_id = request.group_id};
    const bool waits = require_stable && context_.fixes.has(Fix::kip_447);
    const auto tell = [&](auto& topic, std::int32_t partition, const OffsetCommitValue* value) {
        if (waits && pending_.has(request.group_id, topic.name, partition))
            topic.partitions.push_back({.partition_index = partition,
                                        .committed_offset = no_offset,
                                        .metadata = "",
                                        .error_code = ErrorCode::unstable_offset_commit});
        else if (value == nullptr)
            topic.partitions.push_back(
                {.partition_index = partition, .committed_offset = no_offset, .metadata = ""});
        else
            topic.partitions.push_back({.partition_index = partition,
                                        .committed_offset = value->offset,
                                        .committed_leader_epoch = value->leader_epoch,
                                        .metadata = value->metadata});
    };
    if (request.topics) {
        for (const auto& asked : *request.topics) {
            auto& topic = response.topics.emplace_back();
            topic.name = asked.name;
            for (const std::int32_t partition : asked.partition_indexes)
                tell(topic, partition,
                     offsets_.find(request.group_id, asked.name, partition, view));
        }
    } else {
        offsets_.for_each(request.group_id, view,
                          [&](std::string_view name, std::int32_t partition, const auto& value) {
                              if (response.topics.empty() || response.topics.back().name != name)
                                  response.topics.emplace_back().name = std::string(name);
                              tell(response.topics.back(), partition, &value);
                          });
    }
    if (!require_stable) return reply(response);
    log_.when_stored([response = std::move(response), reply = std::move(reply)](ErrorCode error) {
        if (error == ErrorCode::none) return reply(response);
        // Old consumers do not ask again after the other error (handleOffsetFetchException).
        if (error == ErrorCode::coordinator_not_available) error = ErrorCode::not_coordinator;
        reply({.group_id = response.group_id, .error_code = error});
    });
}

ErrorCode GroupShard::forget(std::span<const GroupRecord> records) {
    while (!records.empty()) {
        const auto part = records.first(std::min(records.size(), tombstones_max));
        records = records.subspan(part.size());
        const auto at = log_.append(part, [](ErrorCode) {});
        if (!at) return at.error();
        for (std::size_t i = 0; i < part.size(); ++i) {
            if (const auto* offset = std::get_if<OffsetCommitKey>(&part[i].key))
                apply_offset(*offset, std::nullopt, *at + static_cast<std::int64_t>(i), {});
            else if (const auto* group = std::get_if<GroupMetadataKey>(&part[i].key))
                groups_.erase(group->group);
            else
                consumer_groups_.load(part[i]);
        }
    }
    return ErrorCode::none;
}

void GroupShard::forget_offsets(const OffsetDeleteRequest& request,
                                Reply<OffsetDeleteResponse> reply) {
    const auto found = groups_.find(request.group_id);
    const ClassicGroup* const group = found == groups_.end() ? nullptr : &found->second.group;
    const ConsumerGroup* const consumers = consumer_groups_.find(request.group_id);
    if (group == nullptr && consumers == nullptr)
        return reply({.error_code = ErrorCode::group_id_not_found});
    if (group != nullptr && !group->is_empty() && !group->is_of_consumers())
        return reply({.error_code = ErrorCode::non_empty_group});
    OffsetDeleteResponse response;
    std::vector<GroupRecord> forgotten;
    for (const auto& topic : request.topics) {
        const bool is_read = consumers != nullptr ? consumers->is_subscribed_to(topic.name)
                                                  : group->is_subscribed_to(topic.name);
        auto& answered = response.topics.emplace_back();
        answered.name = topic.name;
        for (const auto& [partition] : topic.partitions) {
            answered.partitions.push_back(
                {partition, is_read ? ErrorCode::group_subscribed_to_topic : ErrorCode::none});
            if (!is_read &&
                (offsets_.find(request.group_id, topic.name, partition, OffsetView::latest) ||
                 pending_.has(request.group_id, topic.name, partition)))
                forgotten.push_back({OffsetCommitKey{request.group_id, topic.name, partition}, {}});
        }
    }
    if (const ErrorCode error = forget(forgotten); error != ErrorCode::none)
        return reply({.error_code = error});
    log_.when_stored([response = std::move(response), reply = std::move(reply)](ErrorCode error) {
        reply(error == ErrorCode::none ? response : OffsetDeleteResponse{.error_code = error});
    });
    finish();
}

void GroupShard::forget_topic(std::string_view deleted) {
    std::vector<GroupRecord> forgotten;
    const auto forget_in = [&](const std::string& group) {
        offsets_.for_each(
            group, OffsetView::latest,
            [&](std::string_view topic, std::int32_t partition, const OffsetCommitValue&) {
                if (topic == deleted)
                    forgotten.push_back(
                        {OffsetCommitKey{group, std::string(topic), partition}, {}});
            });
        forget_pending(group, deleted, forgotten);
    };
    for (const auto& [id, known] : groups_) forget_in(id);
    for (const auto& [id, group] : consumer_groups_.all()) forget_in(id);
    // What cannot be written now grows old.
    (void)forget(forgotten);
    finish();
}

void GroupShard::remove(const std::string& id,
                        Reply<DeleteGroupsResponse::DeletableGroupResult> reply) {
    const auto found = groups_.find(id);
    const ConsumerGroup* const consumers = consumer_groups_.find(id);
    if (found == groups_.end() && consumers == nullptr)
        return reply({id, ErrorCode::group_id_not_found});
    if (consumers != nullptr ? !consumers->state().members.empty()
                             : !found->second.group.is_empty())
        return reply({id, ErrorCode::non_empty_group});
    std::vector<GroupRecord> forgotten;
    offsets_.for_each(
        id, OffsetView::latest, [&](std::string_view topic, std::int32_t partition, const auto&) {
            forgotten.push_back({OffsetCommitKey{id, std::string(topic), partition}, {}});
        });
    forget_pending(id, std::nullopt, forgotten);
    if (consumers != nullptr)
        std::ranges::move(consumers->forget(), std::back_inserter(forgotten));
    else
        forgotten.push_back({GroupMetadataKey{id}, {}});
    if (const ErrorCode error = forget(forgotten); error != ErrorCode::none)
        return reply({id, error});
    log_.when_stored([id, reply = std::move(reply)](ErrorCode error) { reply({id, error}); });
    finish();
}

void GroupShard::expire_offsets() {
    expiry_timer_.arm(context_.config.offsets_retention_check_interval);
    std::vector<GroupRecord> forgotten;
    for (const auto& [id, known] : groups_)
        if (expire_offsets(known.group, forgotten) && known.group.is_empty())
            forgotten.push_back({GroupMetadataKey{id}, {}});
    for (const auto& [id, group] : consumer_groups_.all())
        if (expire_offsets(group, forgotten) && group.state().members.empty())
            std::ranges::move(group.forget(), std::back_inserter(forgotten));
    // What could not be written now is found again next time.
    (void)forget(forgotten);
    finish();
}

/// Returns whether the group keeps no offset any more
/// (OffsetMetadataManager.cleanupExpiredOffsets).
bool GroupShard::expire_offsets(const ClassicGroup& group,
                                std::vector<GroupRecord>& forgotten) const {
    // As long as a group has members, only what they do not read grows old; if nobody can tell what
    // they read, nothing does.
    // Before KIP-211 an offset grew old by itself, whoever read there.
    const bool members_keep = context_.fixes.has(Fix::kip_211);
    const bool is_settled = !members_keep || group.is_empty() ||
                            (group.state() == ClassicState::stable && group.knows_topics());
    if (!is_settled) return !offsets_.has_any(group.id()) && pending_.keys_of(group.id()).empty();
    const std::int64_t now = context_.env.clock().wall().value;
    const std::int64_t retention = context_.config.offsets_retention.ns / milliseconds(1).ns;
    const bool from_empty =
        members_keep && group.is_empty() && group.protocol_type() && group.state_since().value >= 0;
    bool all = pending_.keys_of(group.id()).empty();
    offsets_.for_each(
        group.id(), OffsetView::latest,
        [&](std::string_view topic, std::int32_t partition, const OffsetCommitValue& value) {
            const std::int64_t since =
                from_empty ? group.state_since().value : value.commit_timestamp;
            const bool is_old = value.expire_timestamp >= 0 ? now >= value.expire_timestamp
                                                            : now - since >= retention;
            if ((members_keep && group.is_subscribed_to(topic)) || !is_old ||
                pending_.has(group.id(), topic, partition))
                all = false;
            else
                forgotten.push_back(
                    {OffsetCommitKey{group.id(), std::string(topic), partition}, {}});
        });
    return all;
}

}  // namespace brokerscope::core
