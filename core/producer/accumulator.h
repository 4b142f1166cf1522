#pragma once
// What a producer has taken and not yet brought to an end: records in batches, batches in a queue a
// partition, and the memory that they take (RecordAccumulator.java, BufferPool.java of Kafka).
//
//   append ─▶ partitioner ─▶ the open batch of a queue ─▶ sent and answered by Producer ─▶ end
//
// It sends nothing and knows nothing of outcomes.

#include "core/client/client_profile.h"
#include "core/client/cluster_metadata.h"
#include "core/config/producer_config.h"
#include "core/producer/partition_queue.h"

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

class Accumulator {
public:
    using Topic = Id<struct ProducerTopicTag, std::uint32_t>;
    enum class Appended : std::uint8_t {
        yes,
        yes_and_wake,  ///< a batch is new or full: there may be something to send
        blocked,       ///< the cluster knows no such topic or partition, or there is no memory
        queue_full,    ///< librdkafka does not wait for memory
    };

    /// `config` and `metadata` outlive it.
    Accumulator(Env& env, const ProducerConfig& config, Fixes fixes, ClientProfile profile,
                ClusterMetadata& metadata);

    /// The topic of this name.
    Topic topic(std::string_view name);
    /// All partitions that are known, in the order in which they became so; and their sequences.
    const std::vector<PartitionQueue*>& queues() const { return queues_; }
    const std::vector<PartitionSequence*>& sequences() const { return sequences_; }
    /// The queues that may have a batch, by place. Most queues of a wide topic have none.
    const std::vector<PartitionQueue*>& busy_queues() const { return busy_; }
    /// The first of them from `place` on, or null.
    PartitionQueue* next_busy(std::size_t place) const;
    /// Pre: every incomplete batch is in its queue.
    void forget_idle_queues();
    /// The queues whose leader is `node`, in the order of `queues`. Valid until the next call.
    const std::vector<PartitionQueue*>& led_by(BrokerId node);
    /// The cluster was asked again: topics in use may have more partitions.
    void learn_partitions();
    /// Sequences of topics that the cluster says do not exist begin anew.
    void forget_missing_topics();
    /// Tells the partitioners how much waits where. What waits for a broker of `slow` gets no more.
    void weigh_partitions(const std::set<BrokerId>& slow);

    Appended append(Topic to, const ProducerRecord& record);
    /// Tells the trace of the records that were appended since it was last told.
    void report_sent();

    /// A record found no memory: every batch goes at once, until `forget_shortage`.
    bool is_short_of_memory() const { return is_short_of_memory_; }
    void forget_shortage() { is_short_of_memory_ = false; }

    /// All batches that there are now go without lingering.
    void flush() { flush_upto_ = last_batch_; }
    bool is_flushing(const ProducerBatch& batch) const {
        return batch.number().value <= flush_upto_;
    }
    bool is_flushed() const { return incomplete_.empty() || *incomplete_.begin() > flush_upto_; }
    /// Batches without an outcome.
    std::size_t incomplete() const { return incomplete_.size(); }

    /// `batch` has its outcome, or was split: its memory is free.
    void end(const ProducerBatch& batch);
    /// `batch` is to be given up while its request may still lie here unwritten: its memory is used
    /// again only after `on_late_answer`. Before KAFKA-19012 it was used at once.
    void keep_until_answered(ProducerBatch& batch);
    /// True: the batch was kept, and its memory is free now.
    bool on_late_answer(trace::BatchNumber batch);

    /// The records of `batch` in batches of batch.size, which may be the same batch again. They are
    /// in no queue yet.
    std::deque<std::unique_ptr<ProducerBatch>> split(const PartitionQueue& queue,
                                                     const ProducerBatch& batch);

private:
    void learn_partitions(ProducerTopic& topic);
    static bool has_partition_for(const ProducerTopic& topic, const ProducerRecord& record);
    std::vector<std::int32_t> available(const ProducerTopic& topic) const;
    PartitionQueue& choose(ProducerTopic& topic, const ProducerRecord& record, bool& sticky);
    ProducerBatch* open_batch(PartitionQueue& queue, const ProducerRecord& record);
    std::shared_ptr<Bytes> take_buffer();
    void report(const PartitionQueue& queue, const ProducerBatch& batch,
                trace::RecordNumber record);

    Env& env_;
    const ProducerConfig& config_;
    Fixes fixes_;
    /// librdkafka counts the bytes of each value (rd_kafka_curr_msgs_add). The Java client counts
    /// whole batches.
    bool counts_values_;
    ClusterMetadata& metadata_;
    std::map<std::string, Topic, std::less<>> topics_by_name_;
    std::vector<std::unique_ptr<ProducerTopic>> topics_;
    std::vector<PartitionQueue*> queues_;
    std::vector<PartitionSequence*> sequences_;
    std::vector<PartitionQueue*> busy_;  ///< by place
    std::map<BrokerId, std::vector<PartitionQueue*>> by_leader_;
    std::pair<std::int64_t, std::size_t>
        sorted_for_;  ///< the metadata revision and number of queues
    std::int64_t last_batch_ = 0;
    std::int64_t flush_upto_ = 0;
    std::set<std::int64_t> incomplete_;
    std::size_t memory_used_ = 0;
    bool is_short_of_memory_ = false;
    /// What was given up before its request was answered takes until then.
    std::map<trace::BatchNumber, std::size_t> memory_until_answered_;
    /// Without KAFKA-19012: buffers of batch.size bytes to be used again, the oldest first.
    std::deque<std::shared_ptr<Bytes>> free_buffers_;
    trace::RecordSent unreported_;  ///< a run of records not yet told to the trace
};

}  // namespace brokerscope::core
