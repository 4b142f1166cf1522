#include "core/broker/replicas/replica_fetcher.h"

#include "core/base/assert.h"
#include "core/broker/handlers/metadata_queries.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

// ListOffsetsRequest.java
constexpr std::int64_t latest_offset = -1;
constexpr std::int64_t earliest_offset = -2;

/// The one answer of a request about one partition; null if it is not there.
const ListOffsetsResponse::ListOffsetsPartitionResponse* only(const ListOffsetsResponse& response) {
    if (response.topics.size() != 1 || response.topics.front().partitions.size() != 1)
        return nullptr;
    return &response.topics.front().partitions.front();
}

std::expected<Offset, ErrorCode> offset_in(const Answer<ListOffsetsResponse>& answer) {
    if (!answer) return std::unexpected(ErrorCode::network_exception);
    const auto* found = only(*answer);
    if (found == nullptr) return std::unexpected(ErrorCode::unknown_server_error);
    if (found->error_code != ErrorCode::none) return std::unexpected(found->error_code);
    return Offset{found->offset};
}

}  // namespace

ReplicaFetcher::ReplicaFetcher(FetcherContext& context, BrokerId leader)
    : context_(context),
      leader_(leader),
      request_([this](const Answer<FetchResponse>& answer) { on_answer(answer); }),
      wake_(context.env.clock(), [this] { fetch(); }) {}

void ReplicaFetcher::add(const Partition& partition) {
    remove(partition);
    const Key key{partition.topic_id(), partition.name().partition};
    following_.push_back({.key = key,
                          .slot = partition.slot(),
                          .epoch = partition.leader_epoch(),
                          .ready_at = context_.env.clock().now()});
    places_.emplace(key, std::prev(following_.end()));
    quiet_ = false;
    // Several partitions may be added in one input: they go into one request.
    if (!in_flight_ && !stopped_) wake_.arm(Duration{});
}

void ReplicaFetcher::remove(const Partition& partition) {
    const auto place = places_.extract({partition.topic_id(), partition.name().partition});
    if (place.empty()) return;
    following_.erase(place.mapped());
    has_removed_ = true;
    quiet_ = false;
}

bool ReplicaFetcher::follows(const Partition& partition) const {
    const auto found = places_.find({partition.topic_id(), partition.name().partition});
    return found != places_.end() && found->second->epoch == partition.leader_epoch();
}

void ReplicaFetcher::stop() {
    stopped_ = true;
    wake_.disarm();
    places_.clear();
    following_.clear();
    has_removed_ = true;
}

ReplicaFetcher::Following* ReplicaFetcher::find(const Key& key, LeaderEpoch epoch) {
    const auto found = places_.find(key);
    return found != places_.end() && found->second->epoch == epoch ? &*found->second : nullptr;
}

/// Before KAFKA-7395 and KIP-279, a follower compared its log with the leader's only when it began
/// to follow. Before KIP-101 it never did.
LeaderEpoch ReplicaFetcher::epoch_to_compare(const Following& following,
                                             LeaderEpoch last_epoch) const {
    const Fixes fixes = context_.options.fixes;
    const bool always = fixes.has(Fix::kafka_7395) && fixes.has(Fix::kip_279);
    return fixes.has(Fix::kip_101) && (always || !following.has_matched) ? last_epoch
                                                                         : no_leader_epoch;
}

/// Brings `sent_` and the request up to date. False: no partition is ready.
bool ReplicaFetcher::choose_partitions() {
    const BrokerEpoch own_epoch = context_.own_epoch();
    bool has_changed = std::exchange(sent_epoch_, own_epoch) != own_epoch;
    if (std::exchange(has_removed_, false)) sent_.clear();
    const Instant now = context_.env.clock().now();
    Instant next = Instant::never();
    std::size_t count = 0;
    for (Following& following : following_) {
        if (following.is_blocked) continue;
        if (following.ready_at > now) {
            next = std::min(next, following.ready_at);
            continue;
        }
        Partition& partition = context_.replicas.at(following.slot);
        // RemoteLeaderEndPoint.shouldFollowerThrottle
        if (!following.is_in_sync && context_.replicas.follower_throttle().holds_back(partition)) {
            next = std::min(next, now + std::max(context_.options.config.replica_fetch_backoff,
                                                 milliseconds(1)));
            continue;
        }
        Partition::FetchPosition position = partition.fetch_position();
        position.last_epoch = epoch_to_compare(following, position.last_epoch);
        if (count == sent_.size()) sent_.emplace_back();
        Sent& sent = sent_[count++];
        if (sent.following == &following && sent.offset == position.offset &&
            sent.last_epoch == position.last_epoch &&
            sent.log_start == partition.log_start_offset())
            continue;
        has_changed = true;
        sent = {.key = following.key,
                .epoch = following.epoch,
                .offset = position.offset,
                .last_epoch = position.last_epoch,
                .log_start = partition.log_start_offset(),
                .slot = following.slot,
                .following = &following};
    }
    has_changed |= count != sent_.size();
    sent_.resize(count);
    if (count > 0 && has_changed) build(request_.change());
    if (count == 0 && next != Instant::never()) wake_.arm_at(next);
    return count > 0;
}

void ReplicaFetcher::build(FetchRequest& request) const {
    const BrokerOptions& options = context_.options;
    request.replica_id = options.id.value;
    request.replica_state = {.replica_id = options.id.value, .replica_epoch = sent_epoch_.value};
    request.max_wait_ms =
        static_cast<std::int32_t>(options.config.replica_fetch_wait_max.ns / 1'000'000);
    request.min_bytes = options.config.replica_fetch_min_bytes;
    request.max_bytes = options.config.replica_fetch_response_max_bytes;
    const bool is_fenced = options.fixes.has(Fix::kafka_7395) && options.fixes.has(Fix::kip_101);
    // The topics of the previous request are overwritten, which keeps their memory.
    std::size_t topics = 0;
    for (const Sent& sent : sent_) {
        if (topics == 0 || request.topics[topics - 1].topic_id != sent.key.topic_id) {
            if (topics == request.topics.size()) request.topics.emplace_back();
            FetchRequest::FetchTopic& topic = request.topics[topics++];
            if (topic.topic_id != sent.key.topic_id)
                topic.topic = context_.replicas.at(sent.slot).name().topic;
            topic.topic_id = sent.key.topic_id;
            topic.partitions.clear();
        }
        FetchRequest::FetchPartition& asked = request.topics[topics - 1].partitions.emplace_back();
        asked.partition = sent.key.partition;
        if (is_fenced) asked.current_leader_epoch = sent.epoch.value;
        asked.fetch_offset = sent.offset.value;
        asked.last_fetched_epoch = sent.last_epoch.value;
        asked.log_start_offset = sent.log_start.value;
        asked.partition_max_bytes = options.config.replica_fetch_max_bytes;
    }
    request.topics.resize(topics);
}

void ReplicaFetcher::fetch() {
    if (in_flight_ || stopped_) return;
    const Endpoint* endpoint = live_endpoint(context_.image, leader_);
    if (endpoint == nullptr) {
        // It is fenced: metadata with another leader is on its way, or it comes back.
        if (!following_.empty()) wake_.arm(context_.options.config.replica_fetch_backoff);
        return;
    }
    if (!choose_partitions()) return;
    in_flight_ = true;
    context_.client.send_again(
        *endpoint, request_,
        {.timeout = context_.options.config.replica_socket_timeout, .quiet = quiet_});
}

void ReplicaFetcher::on_answer(const Answer<FetchResponse>& answer) {
    ASSERT(in_flight_);
    in_flight_ = false;
    if (stopped_) return;
    if (!answer || answer->error_code != ErrorCode::none) {
        quiet_ = false;
        wake_.arm(context_.options.config.replica_fetch_backoff);
        return;
    }
    for (const Sent& sent : sent_) context_.replicas.at(sent.slot).prefetch();
    bool news = false;
    // The answer has the order of the request; there may be thousands.
    auto asked = sent_.cbegin();
    for (const auto& topic : answer->responses)
        for (const auto& data : topic.partitions) {
            while (asked != sent_.cend() && (asked->key.partition != data.partition_index ||
                                             asked->key.topic_id != topic.topic_id))
                ++asked;
            if (asked == sent_.cend()) break;
            news |= take(*asked++, data);
        }
    quiet_ = !news;
    fetch();
}

bool ReplicaFetcher::take(const Sent& sent, const FetchResponse::PartitionData& data) {
    // Metadata may have overtaken the answer: it is of an epoch that we do not follow any more.
    Following* following = has_removed_ ? find(sent.key, sent.epoch) : sent.following;
    if (following == nullptr) return true;
    Partition& partition = context_.replicas.at(following->slot);
    if (partition.leader_epoch() != sent.epoch || partition.role() != ReplicaRole::follower ||
        partition.log_end_offset() != sent.offset)
        return true;
    if (data.error_code != ErrorCode::none) {
        on_refused(*following, partition, data.error_code);
        return true;
    }
    if (data.diverging_epoch.epoch >= 0) {
        truncate(*following, partition, data);
        return true;
    }
    const BytesView records = data.records ? data.records->view() : BytesView{};
    const Offset hw_before = partition.high_watermark();
    const Offset start_before = partition.log_start_offset();
    if (records.empty() && following->was_fetched && Offset{data.high_watermark} == hw_before &&
        Offset{data.log_start_offset} <= start_before) {
        context_.replicas.settle(partition);
        return false;
    }
    const auto taken = partition.take_fetched({.records = records,
                                               .leader_hw = Offset{data.high_watermark},
                                               .leader_log_start = Offset{data.log_start_offset}});
    if (!taken) delay(*following);
    following->is_in_sync = partition.log_end_offset() >= Offset{data.high_watermark};
    following->has_matched = true;
    context_.replicas.follower_throttle().record(partition, records.size());
    if (!records.empty() || !std::exchange(following->was_fetched, true))
        following_.splice(following_.end(), following_, places_.at(sent.key));
    context_.replicas.settle(partition);
    return !taken || !records.empty() || partition.high_watermark() != hw_before ||
           partition.log_start_offset() != start_before;
}

void ReplicaFetcher::truncate(Following& following, Partition& partition,
                              const FetchResponse::PartitionData& data) {
    if (!context_.options.fixes.has(Fix::kafka_14704)) {
        // Waiting consumers then read records that are about to be truncated.
        static_cast<void>(
            partition.take_fetched({.records = {},
                                    .leader_hw = Offset{data.high_watermark},
                                    .leader_log_start = partition.log_start_offset()}));
        context_.replicas.settle(partition);
        if (partition.role() != ReplicaRole::follower) return;
    }
    const EpochEnd end{.epoch = LeaderEpoch{data.diverging_epoch.epoch},
                       .end = Offset{data.diverging_epoch.end_offset}};
    if (!partition.truncate_on_divergence(end)) delay(following);
    context_.replicas.settle(partition);
}

void ReplicaFetcher::on_refused(Following& following, Partition& partition, ErrorCode error) {
    switch (error) {
        case ErrorCode::offset_out_of_range:
            following.is_blocked = true;
            ask_offsets({partition.topic_id(), partition.name().partition});
            return;
        case ErrorCode::fenced_leader_epoch:
            // The leader is ahead of us: nothing can be fetched before we know its epoch too.
            following.is_blocked = true;
            return;
        default: delay(following); return;
    }
}

void ReplicaFetcher::delay(Following& following) {
    following.is_blocked = false;
    following.ready_at = context_.env.clock().now() + context_.options.config.replica_fetch_backoff;
    if (!in_flight_ && !wake_.armed()) wake_.arm_at(following.ready_at);
}

void ReplicaFetcher::ask_offset(const Key& key, std::int64_t which,
                                OnAnswer<ListOffsetsResponse> done) {
    const Following& following = at(key);
    const Endpoint* endpoint = live_endpoint(context_.image, leader_);
    if (endpoint == nullptr) {
        delay(at(key));
        return;
    }
    ListOffsetsRequest request{.replica_id = context_.options.id.value};
    request.topics.push_back({.name = context_.replicas.at(following.slot).name().topic,
                              .partitions = {{.partition_index = key.partition,
                                              .current_leader_epoch = following.epoch.value,
                                              .timestamp = which}}});
    context_.client.send<ListOffsetsRequest>(*endpoint, std::move(request), std::move(done));
}

void ReplicaFetcher::ask_offsets(const Key& key) {
    const LeaderEpoch epoch = at(key).epoch;
    ask_offset(key, latest_offset, [this, key, epoch](Answer<ListOffsetsResponse> answer) {
        on_offsets(key, epoch, answer);
    });
}

void ReplicaFetcher::on_offsets(const Key& key, LeaderEpoch epoch,
                                const Answer<ListOffsetsResponse>& latest) {
    Following* following = find(key, epoch);
    if (stopped_ || following == nullptr) return;
    const auto end = offset_in(latest);
    if (!end) {
        delay(*following);
        return;
    }
    ask_offset(key, earliest_offset,
               [this, key, epoch, end = *end](Answer<ListOffsetsResponse> answer) {
                   on_offsets(key, epoch, end, answer);
               });
}

void ReplicaFetcher::on_offsets(const Key& key, LeaderEpoch epoch, Offset end,
                                const Answer<ListOffsetsResponse>& earliest) {
    Following* following = find(key, epoch);
    if (stopped_ || following == nullptr) return;
    const auto start = offset_in(earliest);
    Partition& partition = context_.replicas.at(following->slot);
    if (!start || partition.leader_epoch() != epoch || !partition.truncate_to_leader(*start, end)) {
        delay(*following);
        return;
    }
    following->is_blocked = false;
    following->ready_at = context_.env.clock().now();
    context_.replicas.settle(partition);
    if (!in_flight_) fetch();
}

/// Who leaves in good order copies no more where it is out of the ISR already
/// (ReplicaManager.applyLocalFollowersDelta).
bool ReplicaFetchers::is_given_up(const Partition& partition) const {
    if (!context_.is_leaving()) return false;
    const PartitionRegistration* known =
        context_.image.find_partition({partition.topic_id(), partition.name().partition});
    return known == nullptr || !contains(known->isr, context_.options.id);
}

void ReplicaFetchers::update(const Partition& partition) {
    const bool follow = partition.role() == ReplicaRole::follower &&
                        partition.leader() != no_broker && !is_given_up(partition);
    for (const auto& [leader, fetcher] : fetchers_)
        if (!follow || leader != partition.leader()) fetcher->remove(partition);
    if (!follow) return;
    auto& fetcher = fetchers_[partition.leader()];
    if (!fetcher) fetcher = std::make_unique<ReplicaFetcher>(context_, partition.leader());
    if (!fetcher->follows(partition)) fetcher->add(partition);
}

void ReplicaFetchers::stop() {
    for (const auto& [leader, fetcher] : fetchers_) fetcher->stop();
}

}  // namespace brokerscope::core
