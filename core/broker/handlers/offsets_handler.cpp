#include "core/broker/handlers/offsets_handler.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace brokerscope::core {

namespace {

/// ReplicaManager.isListOffsetsTimestampUnsupported
bool is_supported(std::int64_t timestamp, std::int16_t version) {
    switch (OffsetsQuery{timestamp}) {
        case OffsetsQuery::latest:
        case OffsetsQuery::earliest: return true;
        case OffsetsQuery::max_timestamp: return version >= 7;
        case OffsetsQuery::earliest_local: return version >= 8;
        case OffsetsQuery::latest_tiered: return version >= 9;
        case OffsetsQuery::earliest_pending_upload: return version >= 11;
    }
    return timestamp >= 0;
}

/// Clients of before KIP-207 do not know OFFSET_NOT_AVAILABLE (ReplicaManager.fetchOffset).
constexpr std::int16_t first_version_with_offset_not_available = 5;

}  // namespace

ErrorCode OffsetsHandler::absence(const std::string& topic, std::int32_t partition) const {
    const TopicImage* known = image_.find_topic(topic);
    const bool exists =
        known != nullptr && partition >= 0 && std::cmp_less(partition, known->partitions.size());
    return exists ? ErrorCode::not_leader_or_follower : ErrorCode::unknown_topic_or_partition;
}

OffsetsHandler::Found OffsetsHandler::find_offset(const std::string& topic, const Asked& asked,
                                                  OffsetsAsker asker, std::int16_t version) {
    Found found{.partition_index = asked.partition_index};
    if (!is_supported(asked.timestamp, version)) {
        found.error_code = ErrorCode::unsupported_version;
        return found;
    }
    Partition* partition = replicas_.find(topic, asked.partition_index);
    if (partition == nullptr) {
        found.error_code = absence(topic, asked.partition_index);
        return found;
    }
    const OffsetsQuery query{asked.timestamp};
    const auto answer =
        partition->list_offset(LeaderEpoch{asked.current_leader_epoch}, query, asker);
    replicas_.settle(*partition);
    if (!answer) {
        const bool too_old = version < first_version_with_offset_not_available;
        found.error_code = answer.error() == ErrorCode::offset_not_available && too_old
                               ? ErrorCode::leader_not_available
                               : answer.error();
        return found;
    }
    found.offset = answer->offset.value;
    found.timestamp = answer->timestamp.value;
    if (found.offset < 0) return found;
    // The epochs below the log start offset are gone, but the latest timestamp can be there.
    const Offset at = std::max(answer->offset, partition->log_start_offset());
    found.leader_epoch =
        query == OffsetsQuery::latest
            ? partition->leader_epoch().value
            : partition->log().epochs().epoch_at(at).value_or(no_leader_epoch).value;
    return found;
}

void OffsetsHandler::handle_list_offsets(const Request& request) {
    const auto body = responder_.read<ListOffsetsRequest>(request);
    if (!body) return;
    const OffsetsAsker consumer =
        body->isolation_level == 1 ? OffsetsAsker::read_committed : OffsetsAsker::consumer;
    const OffsetsAsker asker = body->replica_id == -1   ? consumer
                               : body->replica_id == -2 ? OffsetsAsker::debugger
                                                        : OffsetsAsker::replica;
    std::map<std::pair<std::string_view, std::int32_t>, int> mentions;
    for (const auto& topic : body->topics)
        for (const Asked& asked : topic.partitions) ++mentions[{topic.name, asked.partition_index}];
    ListOffsetsResponse response;
    for (const auto& topic : body->topics) {
        auto& answered = response.topics.emplace_back();
        answered.name = topic.name;
        for (const Asked& asked : topic.partitions) {
            // A repeated partition gets one error (ReplicaManager.fetchOffset).
            const int count = std::exchange(mentions[{topic.name, asked.partition_index}], 0);
            if (count == 1)
                answered.partitions.push_back(
                    find_offset(topic.name, asked, asker, request.id.version));
            else if (count > 1)
                answered.partitions.push_back({.partition_index = asked.partition_index,
                                               .error_code = ErrorCode::invalid_request});
        }
    }
    responder_.answer(request.id, response);
}

void OffsetsHandler::handle_offset_for_leader_epoch(const Request& request) {
    const auto body = responder_.read<OffsetForLeaderEpochRequest>(request);
    if (!body) return;
    OffsetForLeaderEpochResponse response;
    for (const auto& topic : body->topics) {
        auto& answered = response.topics.emplace_back();
        answered.topic = topic.topic;
        for (const auto& asked : topic.partitions) {
            OffsetForLeaderEpochResponse::EpochEndOffset end{.partition = asked.partition};
            if (const Partition* partition = replicas_.find(topic.topic, asked.partition)) {
                const auto found = partition->end_offset_for(
                    LeaderEpoch{asked.current_leader_epoch}, LeaderEpoch{asked.leader_epoch});
                if (found) {
                    end.leader_epoch = found->epoch.value;
                    end.end_offset = found->end.value;
                } else {
                    end.error_code = found.error();
                }
            } else {
                end.error_code = absence(topic.topic, asked.partition);
            }
            answered.partitions.push_back(end);
        }
    }
    responder_.answer(request.id, response);
}

}  // namespace brokerscope::core
