#pragma once
// All replicas of this broker (Kafka's ReplicaManager): which partitions it has, brought to what
// the metadata says, and the periodic duties: shrinking ISRs, checkpointing high watermarks,
// letting go what logs need not keep.
//
// Whoever did something to a partition calls `settle`, which takes the partition's news and hands
// them to the listener: waiting requests, the sender of ISR proposals.

#include "core/broker/broker.h"
#include "core/broker/replicas/replication_throttle.h"
#include "core/log/log_dirs.h"
#include "core/metadata/metadata_image.h"
#include "core/replica/partition.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

class ReplicaManager final : public Membership {
public:
    using OnNews = std::function<void(Partition&, PartitionNews)>;
    using OnPlaced = std::function<void(const TopicIdPartition&, const Uuid& directory)>;

    /// `image` is this broker's view of the metadata, at all times. `on_placed`: the metadata says
    /// something else of where a replica lies.
    ReplicaManager(Env& env, const BrokerOptions& options, LogDirs& logs,
                   const MetadataImage& image, OnNews on_news, OnPlaced on_placed);

    /// Begins the periodic duties.
    void start();
    /// Brings all partitions to what the image says. Logs of topics that were deleted while this
    /// broker was away are set aside. False: two directories have one log.
    [[nodiscard]] bool apply_all();
    /// The same before the broker is registered. Until `apply_all`, it follows other leaders and
    /// leads nothing.
    [[nodiscard]] bool follow_all();
    /// The same for those that changed.
    void apply(const MetadataDelta& delta);
    /// Log directories have failed: their replicas are served no more.
    void leave_failed_logs();
    /// Checkpoints; after this nothing is done any more.
    void stop();

    /// Null: no replica of it here.
    Partition* find(std::string_view topic, std::int32_t partition);
    Partition* find(const Uuid& topic_id, std::int32_t partition);
    Partition& at(PartitionSlot slot) { return *partitions_[slot]; }
    std::size_t size() const { return partitions_.size(); }

    /// Tells the listener what happened to `partition`.
    void settle(Partition& partition) {
        if (reports_all_ || partition.has_news()) on_news_(partition, partition.take_news());
    }
    /// From now on `settle` calls the listener even if nothing happened.
    void report_all() { reports_all_ = true; }
    void emit_digests();

    ReplicationThrottle& leader_throttle() { return leader_throttle_; }
    ReplicationThrottle& follower_throttle() { return follower_throttle_; }

    Eligibility eligibility(BrokerId broker) const override;

private:
    struct Topic {
        Uuid id;
        std::vector<Partition*> partitions;  ///< by number; null: not here

        Partition* find(std::int32_t number) const {
            const auto at = static_cast<std::size_t>(number);
            return number >= 0 && at < partitions.size() ? partitions[at] : nullptr;
        }
    };

    void apply(const TopicImage& topic, std::int32_t partition);
    Partition* create(const TopicImage& topic, std::int32_t partition, const Uuid& directory);
    void stop_topic(const Uuid& id);
    void remove(Partition& partition);
    void apply_broker_config();
    bool apply_image();
    void set_strays_aside();
    TopicConfig config_of(const std::string& topic) const;
    void apply_config(const std::string& topic);
    void checkpoint();
    void shrink_isrs();
    void remove_expired_producers();
    void retain();
    void flush_old_logs();

    Env& env_;
    const BrokerOptions& options_;
    LogDirs& logs_;
    const MetadataImage& image_;
    OnNews on_news_;
    OnPlaced on_placed_;
    ReplicaContext context_;
    ConfigMap dynamic_config_;  ///< of this broker and of all brokers
    ReplicationThrottle leader_throttle_;
    ReplicationThrottle follower_throttle_;
    std::vector<std::unique_ptr<Partition>> partitions_;  ///< by slot, never reused
    std::map<std::string, Topic, std::less<>> topics_;
    std::map<Uuid, decltype(topics_)::iterator> by_id_;
    /// Replicas that were ours before this process began, and whose logs it did not find.
    std::set<TopicIdPartition> missed_;
    LogDirs::HighWatermarks checkpointed_;
    Timer shrink_timer_;
    Timer checkpoint_timer_;
    Timer producer_timer_;
    Timer retention_timer_;
    Timer flush_timer_;
    std::size_t retained_ = 0;     ///< so many partitions were looked at in this round of retention
    std::size_t flushed_ = 0;      ///< likewise for flush.ms
    bool looked_for_old_ = false;  ///< for flush.ms, at least once
    bool reports_all_ = false;
    bool may_lead_ = true;
    std::vector<Offset> checkpointed_by_slot_;  ///< -1: no replica; to notice a change quickly
};

}  // namespace brokerscope::core
