// Where a partition's reading begins, and whether it may go on after a change of leader
// (OffsetFetcher.java, OffsetFetcherUtils.java, SubscriptionState.java of Kafka; KIP-320).

#include "core/consumer/consumer.h"
#include "core/protocol/partitions/list_offsets.h"
#include "core/protocol/partitions/offset_for_leader_epoch.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

constexpr std::int32_t consumer_replica_id = -1;
constexpr std::int64_t latest_timestamp = -1;
constexpr std::int64_t earliest_timestamp = -2;

std::string_view name_of(AutoOffsetReset policy) {
    switch (policy) {
        case AutoOffsetReset::earliest: return "earliest";
        case AutoOffsetReset::latest: return "latest";
        case AutoOffsetReset::none: return "none";
        case AutoOffsetReset::by_duration: return "by_duration";
    }
    UNREACHABLE("a policy that is none");
}

/// The topic of a request's list, appended if it is new there.
template <class Topics, class Name>
auto& topic_in(Topics& topics, const std::string& name, Name member) {
    const auto known = std::ranges::find(topics, name, member);
    if (known != topics.end()) return *known;
    topics.emplace_back();
    topics.back().*member = name;
    return topics.back();
}

/// The results in a response, which can have thousands. Empty if the request failed.
template <class Response, class Topic, class Result>
auto by_partition(const Answer<Response>& answer, std::string Topic::* name,
                  std::int32_t Result::* index) {
    std::map<std::pair<std::string_view, std::int32_t>, const Result*> results;
    if (answer)
        for (const Topic& topic : answer->topics)
            for (const Result& result : topic.partitions)
                results[{topic.*name, result.*index}] = &result;
    return results;
}

}  // namespace

/// Takes up what metadata tells about the partition's leader. A position whose last record's epoch
/// is known must be validated against another leader: records may have been truncated.
void Consumer::follow_leader(Partition& partition) {
    if (std::exchange(partition.metadata_revision, metadata_.revision()) == metadata_.revision())
        return;
    const LeaderAndEpoch known = metadata_.leader(partition.id.topic, partition.id.partition);
    if (known == partition.leader) return;
    if (known.leader == no_broker) {
        partition.leader.leader = no_broker;
        return;
    }
    const bool changed = partition.leader != LeaderAndEpoch{no_broker, known.epoch};
    partition.leader = known;
    partition.retry_at = env_.clock().now();
    partition.failures = 0;
    if (changed) set_read_replica(partition, no_broker);
    if (changed && partition.phase == Phase::fetching) validate(partition);
}

/// The position may lie behind what its leader has: it is to say, if both can tell epochs.
void Consumer::validate(Partition& partition) {
    const bool can_validate = options_.fixes.has(Fix::kip_320) &&
                              partition.position_epoch != no_leader_epoch &&
                              partition.leader.epoch != no_leader_epoch;
    if (!can_validate) return;
    partition.phase = Phase::awaiting_validation;
    drop_fetched(partition);  // it may be of what was truncated
}

void Consumer::ask_reset(Partition& partition) {
    drop_fetched(partition);
    if (options_.config.auto_offset_reset == AutoOffsetReset::none)
        return fail(partition, ErrorCode::offset_out_of_range);
    partition.phase = Phase::awaiting_reset;
    partition.asking = false;
    partition.generation = ++generation_;
}

Consumer::Sought Consumer::sought_by_policy() const {
    const ConsumerConfig& config = options_.config;
    Sought sought{.timestamp = latest_timestamp, .policy = name_of(config.auto_offset_reset)};
    if (config.auto_offset_reset == AutoOffsetReset::earliest)
        sought.timestamp = earliest_timestamp;
    if (config.auto_offset_reset == AutoOffsetReset::by_duration)
        sought.timestamp = env_.clock().wall().value - config.auto_offset_reset_age.ns / 1'000'000;
    return sought;
}

void Consumer::seek_by(const TopicPartition& id, Sought sought) {
    Partition* partition = find(id);
    ASSERT(partition != nullptr, "seek on a partition that is not assigned");
    drop_fetched(*partition);
    partition->phase = Phase::awaiting_reset;
    partition->asking = false;
    partition->generation = ++generation_;
    partition->retry_at = env_.clock().now();
    partition->sought = sought;
    run();
}

void Consumer::seek_to_beginning(const TopicPartition& id) {
    seek_by(id, {.timestamp = earliest_timestamp, .policy = "beginning"});
}

void Consumer::seek_to_end(const TopicPartition& id) {
    seek_by(id, {.timestamp = latest_timestamp, .policy = "end"});
}

void Consumer::seek_to_time(const TopicPartition& id, WallTime time) {
    seek_by(id, {.timestamp = std::max<std::int64_t>(time.value, 0), .policy = "time"});
}

void Consumer::ask_offsets(const Endpoint& to, const std::vector<Partition*>& of) {
    ListOffsetsRequest request;
    request.replica_id = consumer_replica_id;
    request.isolation_level = static_cast<std::int8_t>(options_.config.isolation_level);
    request.timeout_ms =
        static_cast<std::int32_t>(options_.config.client.request_timeout.ns / 1'000'000);
    const Sought by_policy = sought_by_policy();
    std::vector<Asked> asked_of;
    for (Partition* partition : of) {
        auto& topic = topic_in(request.topics, partition->id.topic,
                               &ListOffsetsRequest::ListOffsetsTopic::name);
        topic.partitions.push_back({partition->id.partition, partition->leader.epoch.value,
                                    partition->sought.value_or(by_policy).timestamp});
        partition->asking = true;
        asked_of.push_back(asked(*partition));
    }
    network_.send(to, std::move(request),
                  OnAnswer<ListOffsetsResponse>(
                      [this, asked_of](const auto& answer) { on_offsets(asked_of, answer); }));
}

void Consumer::on_offsets(const std::vector<Asked>& asked,
                          const Answer<ListOffsetsResponse>& answer) {
    using Topic = decltype(answer->topics)::value_type;
    const auto results = by_partition(answer, &Topic::name,
                                      &decltype(Topic::partitions)::value_type::partition_index);
    rounds_.hold([&] {
        if (!answer) metadata_.request_update();
        for (const Asked& one : asked) {
            Partition* partition = still(one);
            if (partition == nullptr || partition->phase != Phase::awaiting_reset) continue;
            const auto found = results.find({one.id.topic, one.id.partition});
            if (found == results.end())
                on_offset(*partition, ErrorCode::network_exception, Offset{-1});
            else
                on_offset(*partition, found->second->error_code, Offset{found->second->offset});
        }
    });
    run();
}

/// Whatever the error, a leader is asked again where to read (OffsetFetcherUtils.java,
/// OffsetsForLeaderEpochUtils.java).
void Consumer::ask_leader_again(Partition& partition) {
    metadata_.request_update();
    back_off(partition);
}

void Consumer::on_offset(Partition& partition, ErrorCode error, Offset offset) {
    partition.asking = false;
    if (error != ErrorCode::none) return ask_leader_again(partition);
    if (const auto committed = partition.sought.value_or(Sought{}).committed) {
        if (*committed > offset) {
            move(partition, *committed, no_leader_epoch);
            return ask_reset(partition);
        }
        offset = *committed;
    }
    if (offset < Offset{0} && partition.sought) {  // no record is of that time or later
        partition.sought->timestamp = latest_timestamp;
        return;
    }
    if (offset < Offset{0}) {  // no record is as young as auto.offset.reset=by_duration wants it
        partition.retry_at = env_.clock().now() + options_.config.client.request_timeout;
        return;
    }
    const auto from = partition.position;
    const std::string_view policy = partition.sought.value_or(sought_by_policy()).policy;
    // Without an epoch: there is no record before it that we have seen.
    move(partition, offset, no_leader_epoch);
    report_reset(partition, from, policy);
}

void Consumer::ask_epochs(const Endpoint& to, const std::vector<Partition*>& of) {
    OffsetForLeaderEpochRequest request;
    request.replica_id = consumer_replica_id;
    std::vector<Asked> asked_of;
    for (Partition* partition : of) {
        auto& topic = topic_in(request.topics, partition->id.topic,
                               &OffsetForLeaderEpochRequest::OffsetForLeaderTopic::topic);
        topic.partitions.push_back({partition->id.partition, partition->leader.epoch.value,
                                    partition->position_epoch.value});
        partition->asking = true;
        asked_of.push_back(asked(*partition));
    }
    network_.send(to, std::move(request),
                  OnAnswer<OffsetForLeaderEpochResponse>(
                      [this, asked_of](const auto& answer) { on_epochs(asked_of, answer); }));
}

void Consumer::on_epochs(const std::vector<Asked>& asked,
                         const Answer<OffsetForLeaderEpochResponse>& answer) {
    using Topic = decltype(answer->topics)::value_type;
    const auto results =
        by_partition(answer, &Topic::topic, &decltype(Topic::partitions)::value_type::partition);
    rounds_.hold([&] {
        if (!answer) metadata_.request_update();
        for (const Asked& one : asked) {
            Partition* partition = still(one);
            if (partition == nullptr || partition->phase != Phase::awaiting_validation) continue;
            const auto found = results.find({one.id.topic, one.id.partition});
            // Another leader came up meanwhile: its word counts, not this one's.
            if (partition->leader.epoch != one.epoch)
                partition->asking = false;
            else if (found == results.end())
                on_epoch(*partition, ErrorCode::network_exception, no_leader_epoch, Offset{-1});
            else
                on_epoch(*partition, found->second->error_code,
                         LeaderEpoch{found->second->leader_epoch},
                         Offset{found->second->end_offset});
        }
    });
    run();
}

/// SubscriptionState.maybeCompleteValidation.
void Consumer::on_epoch(Partition& partition, ErrorCode error, LeaderEpoch epoch, Offset end) {
    partition.asking = false;
    if (error != ErrorCode::none) return ask_leader_again(partition);
    if (epoch == no_leader_epoch || end < Offset{0}) return ask_reset(partition);
    if (end >= *partition.position) {
        partition.phase = Phase::fetching;
        partition.failures = 0;
        return;
    }
    if (options_.config.auto_offset_reset == AutoOffsetReset::none)
        return fail(partition, ErrorCode::offset_out_of_range);
    const auto from = partition.position;
    drop_fetched(partition);
    move(partition, end, epoch);
    report_reset(partition, from, "truncation");
}

}  // namespace brokerscope::core
