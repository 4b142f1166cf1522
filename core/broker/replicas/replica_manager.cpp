#include "core/broker/replicas/replica_manager.h"

#include "core/base/assert.h"

#include <utility>

namespace brokerscope::core {

namespace {

QuotaRate::Windows throttle_windows(const BrokerConfig& config) {
    return {config.replication_quota_window_num, config.replication_quota_window_size};
}

}  // namespace

ReplicaManager::ReplicaManager(Env& env, const BrokerOptions& options, LogDirs& logs,
                               const MetadataImage& image, OnNews on_news, OnPlaced on_placed)
    : env_(env),
      options_(options),
      logs_(logs),
      image_(image),
      on_news_(std::move(on_news)),
      on_placed_(std::move(on_placed)),
      context_{.env = env,
               .self = options.id,
               .membership = *this,
               .fixes = options.fixes,
               .lag_time_max = options.config.replica_lag_time_max},
      leader_throttle_(env.clock(), options.id, &TopicConfig::leader_throttled,
                       throttle_windows(options.config)),
      follower_throttle_(env.clock(), options.id, &TopicConfig::follower_throttled,
                         throttle_windows(options.config)),
      shrink_timer_(env.clock(), [this] { shrink_isrs(); }),
      checkpoint_timer_(env.clock(), [this] { checkpoint(); }),
      producer_timer_(env.clock(), [this] { remove_expired_producers(); }),
      retention_timer_(env.clock(), [this] { retain(); }),
      flush_timer_(env.clock(), [this] { flush_old_logs(); }) {}

void ReplicaManager::start() {
    shrink_timer_.arm(options_.config.replica_lag_time_max / 2);
    checkpoint_timer_.arm(options_.config.replica_high_watermark_checkpoint_interval);
    producer_timer_.arm(options_.config.producer_id_expiration_check_interval);
    retention_timer_.arm(options_.config.log_initial_task_delay);
}

void ReplicaManager::stop() {
    shrink_timer_.disarm();
    producer_timer_.disarm();
    retention_timer_.disarm();
    flush_timer_.disarm();
    checkpoint();
    checkpoint_timer_.disarm();
    for (const auto& partition : partitions_) partition->stop();
}

Eligibility ReplicaManager::eligibility(BrokerId broker) const {
    const BrokerRegistration* registration = image_.find_broker(broker);
    if (registration == nullptr) return {};
    return {.is_alive = registration->is_active(), .registered = registration->epoch};
}

void ReplicaManager::set_strays_aside() {
    for (const Log* log : logs_.logs()) {
        const PartitionRegistration* known = image_.find_partition(
            TopicIdPartition{logs_.topic_id(*log), log->partition().partition});
        if (known == nullptr || !contains(known->replicas, options_.id)) logs_.set_aside(*log);
    }
}

bool ReplicaManager::apply_all() {
    may_lead_ = true;
    return apply_image();
}

bool ReplicaManager::follow_all() {
    may_lead_ = false;
    return apply_image();
}

bool ReplicaManager::apply_image() {
    apply_broker_config();
    set_strays_aside();
    if (logs_.has_twins()) return false;
    for (const auto& [id, topic] : image_.topics())
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            const auto number = static_cast<std::int32_t>(i);
            if (contains(topic.partitions[i].replicas, options_.id) &&
                logs_.find({topic.name, number}) == nullptr)
                missed_.insert({id, number});
            apply(topic, number);
        }
    return true;
}

void ReplicaManager::apply(const MetadataDelta& delta) {
    for (const auto& [id, name] : delta.removed_topics) stop_topic(id);
    if (delta.default_configs) apply_broker_config();
    for (const std::string& topic : delta.topic_configs) apply_config(topic);
    if (delta.default_configs)
        for (const auto& [name, topic] : topics_) apply_config(name);
    for (const TopicIdPartition& changed : delta.partitions)
        if (const TopicImage* topic = image_.find_topic(changed.topic_id))
            apply(*topic, changed.partition);
}

void ReplicaManager::apply(const TopicImage& topic, std::int32_t index) {
    const PartitionRegistration& registration = topic.partitions[static_cast<std::size_t>(index)];
    Partition* partition = find(topic.id, index);
    if (!contains(registration.replicas, options_.id)) {
        missed_.erase({topic.id, index});
        if (partition != nullptr) remove(*partition);
        return;
    }
    const Uuid& assigned = registration.directory(options_.id);
    if (partition == nullptr) partition = create(topic, index, assigned);
    if (partition == nullptr || !partition->is_served()) return;
    const bool must_wait = !may_lead_ && registration.leader == options_.id;
    partition->apply({.replicas = registration.replicas,
                      .isr = registration.isr,
                      .leader = must_wait ? no_broker : registration.leader,
                      .leader_epoch = registration.leader_epoch,
                      .partition_epoch = registration.partition_epoch});
    settle(*partition);
    if (logs_.find(partition->name()) == nullptr) return;
    const Uuid& actual = logs_.directory_of(partition->name()).id;
    if (actual != assigned) on_placed_({topic.id, index}, actual);
}

Partition* ReplicaManager::create(const TopicImage& topic, std::int32_t index,
                                  const Uuid& directory) {
    const TopicPartition name{topic.name, index};
    Log* const log = logs_.find_or_create(name, topic.id, config_of(topic.name), directory,
                                          missed_.contains({topic.id, index}));
    if (log == nullptr) {
        // A part of it may be in the directory that has failed.
        missed_.insert({topic.id, index});
        return nullptr;
    }
    const auto slot = static_cast<PartitionSlot>(partitions_.size());
    partitions_.push_back(std::make_unique<Partition>(context_, name, topic.id, slot, *log,
                                                      logs_.high_watermark(name)));
    const auto entry = topics_.try_emplace(topic.name).first;
    Topic& known = entry->second;
    if (known.id != topic.id) by_id_.erase(known.id);
    known.id = topic.id;
    by_id_[topic.id] = entry;
    const auto at = static_cast<std::size_t>(index);
    if (known.partitions.size() <= at) known.partitions.resize(at + 1, nullptr);
    known.partitions[at] = partitions_.back().get();
    return partitions_.back().get();
}

/// Nobody finds its partitions any more when those who wait are told.
void ReplicaManager::stop_topic(const Uuid& id) {
    const auto known = by_id_.extract(id);
    if (known.empty()) return;
    const auto topic = topics_.extract(known.mapped());
    ASSERT(!topic.empty());
    for (Partition* partition : topic.mapped().partitions) {
        if (partition == nullptr) continue;
        partition->end();
        settle(*partition);
        logs_.remove(partition->name());
    }
}

void ReplicaManager::remove(Partition& partition) {
    const TopicPartition& name = partition.name();
    topics_.at(name.topic).partitions[static_cast<std::size_t>(name.partition)] = nullptr;
    partition.leave();
    settle(partition);
    logs_.remove(name);
}

void ReplicaManager::leave_failed_logs() {
    for (const auto& partition : partitions_) {
        if (!partition->is_served() || logs_.find(partition->name()) != nullptr) continue;
        partition->fail();
        settle(*partition);
    }
}

Partition* ReplicaManager::find(std::string_view topic, std::int32_t partition) {
    const auto found = topics_.find(topic);
    return found == topics_.end() ? nullptr : found->second.find(partition);
}

Partition* ReplicaManager::find(const Uuid& topic_id, std::int32_t partition) {
    const auto found = by_id_.find(topic_id);
    return found == by_id_.end() ? nullptr : found->second->second.find(partition);
}

TopicConfig ReplicaManager::config_of(const std::string& topic) const {
    return resolve_topic_config(options_.config.topic, dynamic_config_, image_.topic_config(topic));
}

void ReplicaManager::apply_broker_config() {
    dynamic_config_ = image_.dynamic_config(options_.id);
    BrokerConfig config;
    // The controller has checked these.
    for (const auto& [name, value] : dynamic_config_) static_cast<void>(config.apply(name, value));
    leader_throttle_.set_limit(config.leader_replication_throttled_rate);
    follower_throttle_.set_limit(config.follower_replication_throttled_rate);
}

void ReplicaManager::apply_config(const std::string& topic) {
    const auto found = topics_.find(topic);
    if (found == topics_.end()) return;
    const TopicConfig config = config_of(topic);
    for (Partition* partition : found->second.partitions) {
        if (partition == nullptr) continue;
        partition->log().set_config(config);
        settle(*partition);
    }
}

void ReplicaManager::emit_digests() {
    for (const auto& partition : partitions_) partition->emit_digest();
}

void ReplicaManager::shrink_isrs() {
    shrink_timer_.arm(options_.config.replica_lag_time_max / 2);
    for (const auto& partition : partitions_) {
        partition->shrink_isr();
        settle(*partition);
    }
}

void ReplicaManager::remove_expired_producers() {
    producer_timer_.arm(options_.config.producer_id_expiration_check_interval);
    for (const auto& partition : partitions_)
        if (partition->role() != ReplicaRole::idle) partition->log().remove_expired_producers();
}

/// What is too old or too much goes a segment an input, so that requests come between
/// (LogManager.cleanupLogs).
void ReplicaManager::retain() {
    // Both begin at log.initial.task.delay.ms (LogManager.startupWithConfigOverrides).
    if (!std::exchange(looked_for_old_, true)) flush_old_logs();
    while (retained_ < partitions_.size()) {
        Partition& partition = *partitions_[retained_];
        // The cleaner applies the retention of compacted logs.
        const bool has_more = partition.role() != ReplicaRole::idle &&
                              !partition.log().config().compacted && partition.retain_step();
        settle(partition);
        if (has_more) {
            retention_timer_.arm(Duration{});
            return;
        }
        ++retained_;
    }
    retained_ = 0;
    retention_timer_.arm(options_.config.log_retention_check_interval);
}

/// A log an input, as the disk takes its time (LogManager.flushDirtyLogs). By default there is one
/// round in the life of a broker: who sets a topic's flush.ms alone waits in vain for the next.
void ReplicaManager::flush_old_logs() {
    while (flushed_ < partitions_.size()) {
        Partition& partition = *partitions_[flushed_++];
        const bool has_flushed = partition.flush_if_old();
        settle(partition);
        if (!has_flushed) continue;
        flush_timer_.arm(Duration{});
        return;
    }
    flushed_ = 0;
    const Duration interval = options_.config.log_flush_scheduler_interval;
    if (interval > Duration{} && interval < Duration{INT64_MAX}) flush_timer_.arm(interval);
}

void ReplicaManager::checkpoint() {
    checkpoint_timer_.arm(options_.config.replica_high_watermark_checkpoint_interval);
    bool has_changed = false;
    checkpointed_by_slot_.resize(partitions_.size(), Offset{-1});
    for (const auto& partition : partitions_) {
        const Offset hw =
            partition->role() == ReplicaRole::idle ? Offset{-1} : partition->high_watermark();
        has_changed |= std::exchange(checkpointed_by_slot_[partition->slot()], hw) != hw;
    }
    if (!has_changed) return;
    LogDirs::HighWatermarks now;
    for (const auto& partition : partitions_)
        if (partition->role() != ReplicaRole::idle)
            now.emplace(partition->name(), partition->high_watermark());
    // The file says the same already: a quiet cluster writes nothing.
    if (now == checkpointed_) return;
    logs_.checkpoint_high_watermarks(now);
    checkpointed_ = std::move(now);
}

}  // namespace brokerscope::core
