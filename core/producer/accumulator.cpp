#include "core/producer/accumulator.h"

#include "core/producer/key_partitioner.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

Accumulator::Accumulator(Env& env, const ProducerConfig& config, Fixes fixes, ClientProfile profile,
                         ClusterMetadata& metadata)
    : env_(env),
      config_(config),
      fixes_(fixes),
      counts_values_(profile == ClientProfile::librdkafka),
      metadata_(metadata) {
    ASSERT(config.batch_size >= 0 && config.buffer_memory >= 0);
}

Accumulator::Topic Accumulator::topic(std::string_view name) {
    const auto known = topics_by_name_.find(name);
    if (known != topics_by_name_.end()) return known->second;
    const Topic id{static_cast<std::uint32_t>(topics_.size())};
    const auto sticky_bytes = static_cast<std::size_t>(config_.batch_size);
    topics_.push_back(std::make_unique<ProducerTopic>(ProducerTopic{
        .name = std::string(name),
        .traced = env_.tracer().intern(name),
        .chooser = PartitionChooser(sticky_bytes, env_.random("producer/partitioner")),
        .partitions = {}}));
    topics_by_name_.emplace(name, id);
    return id;
}

/// A queue stays when its partition is gone: what lies in it fails in its own time.
void Accumulator::learn_partitions(ProducerTopic& topic) {
    while (topic.partitions.size() < topic.metadata->partitions.size()) {
        auto queue = std::make_unique<PartitionQueue>();
        queue->topic = &topic;
        queue->index = static_cast<std::int32_t>(topic.partitions.size());
        queue->name = trace::Partition{topic.traced, queue->index};
        queue->place = queues_.size();
        queues_.push_back(queue.get());
        sequences_.push_back(&queue->sequence);
        topic.partitions.push_back(std::move(queue));
    }
}

void Accumulator::learn_partitions() {
    for (const auto& topic : topics_)
        if (!topic->partitions.empty()) learn_partitions(*topic);
}

void Accumulator::forget_missing_topics() {
    for (const auto& topic : topics_) {
        if (topic->metadata == nullptr ||
            topic->metadata->error != ErrorCode::unknown_topic_or_partition)
            continue;
        for (const auto& queue : topic->partitions)
            if (!queue->sequence.has_in_flight()) queue->sequence = {};
    }
}

std::vector<std::int32_t> Accumulator::available(const ProducerTopic& topic) const {
    std::vector<std::int32_t> with_leader;
    for (const auto& queue : topic.partitions)
        if (metadata_.leader(topic.name, queue->index).leader != no_broker)
            with_leader.push_back(queue->index);
    return with_leader;
}

/// The load statistics of RecordAccumulator.partitionReady: kept once every partition has had a
/// batch.
void Accumulator::weigh_partitions(const std::set<BrokerId>& slow) {
    for (const auto& topic : topics_) {
        if (topic->partitions.size() < 2) continue;
        std::vector<std::int32_t> ids;
        std::vector<std::int32_t> queued;
        if (std::ranges::all_of(topic->partitions, [](const auto& q) { return q->was_used; })) {
            for (const auto& queue : topic->partitions) {
                const BrokerId leader = metadata_.leader(topic->name, queue->index).leader;
                const bool waits_in_vain = !queue->waiting.empty() && slow.contains(leader);
                if (leader == no_broker || waits_in_vain) continue;
                ids.push_back(queue->index);
                queued.push_back(static_cast<std::int32_t>(queue->waiting.size()));
            }
        }
        topic->chooser.set_queues(ids, queued, ids.size() < topic->partitions.size());
    }
}

PartitionQueue& Accumulator::choose(ProducerTopic& topic, const ProducerRecord& record,
                                    bool& sticky) {
    const auto count = static_cast<std::int32_t>(topic.metadata->partitions.size());
    std::optional<BytesView> key;
    if (record.key && !config_.partitioner_ignore_keys) key = *record.key;
    std::int32_t index = 0;
    if (record.partition) {
        index = *record.partition;
    } else if (config_.partitioner == Partitioner::round_robin) {
        index = topic.chooser.round_robin(count, available(topic));
    } else if (const auto hashed = hashed_partition(config_.key_partitioner, key, count)) {
        index = *hashed;
    } else if (key && config_.key_partitioner == KeyPartitioner::random) {
        // Only records without a key stick to a partition.
        const std::vector<std::int32_t> led = available(topic);
        RandomStream& random = env_.random("producer/partitioner");
        index = led.empty()
                    ? static_cast<std::int32_t>(random.below(static_cast<std::uint64_t>(count)))
                    : led[random.below(led.size())];
    } else {
        sticky = true;
        const auto stick = [&] {
            if (!topic.chooser.has_chosen()) topic.chooser.choose(count, available(topic));
            index = topic.chooser.chosen();
        };
        stick();
        const auto& waiting = topic.partitions[static_cast<std::size_t>(index)]->waiting;
        // Leaving was put off because a batch had room; if it has none any more, leave now.
        if (waiting.empty() || waiting.back()->is_full()) topic.chooser.count(0, true);
        stick();
    }
    return *topic.partitions[static_cast<std::size_t>(index)];
}

ProducerBatch* Accumulator::open_batch(PartitionQueue& queue, const ProducerRecord& record) {
    const auto batch_size = static_cast<std::size_t>(config_.batch_size);
    const std::size_t memory = std::max(batch_size, size_bound(record));
    const std::size_t reserved = counts_values_ ? 0 : memory;
    if (!counts_values_ && std::cmp_greater(memory_used_ + memory, config_.buffer_memory)) {
        is_short_of_memory_ = true;
        return nullptr;
    }
    memory_used_ += reserved;
    queue.was_used = true;
    const auto next = std::ranges::lower_bound(busy_, queue.place, {}, &PartitionQueue::place);
    if (next == busy_.end() || *next != &queue) busy_.insert(next, &queue);
    const bool pooled = !fixes_.has(Fix::kafka_19012) && memory == batch_size;
    const trace::BatchNumber number{++last_batch_};
    incomplete_.insert(number.value);
    queue.waiting.push_back(std::make_unique<ProducerBatch>(
        ProducerBatch::Options{.number = number,
                               .codec = config_.compression_type,
                               .levels = config_.compression_levels,
                               .size_max = batch_size,
                               .created = env_.clock().now(),
                               .buffer = pooled ? take_buffer() : nullptr,
                               .transactional = !config_.transactional_id.empty()}));
    queue.waiting.back()->memory = reserved;
    return queue.waiting.back().get();
}

std::shared_ptr<Bytes> Accumulator::take_buffer() {
    if (free_buffers_.empty())
        return std::make_shared<Bytes>(static_cast<std::size_t>(config_.batch_size));
    std::shared_ptr<Bytes> buffer = std::move(free_buffers_.front());
    free_buffers_.pop_front();
    return buffer;
}

void Accumulator::end(const ProducerBatch& batch) {
    ASSERT(memory_used_ >= batch.memory);
    memory_used_ -= batch.memory;
    if (batch.buffer()) free_buffers_.push_back(batch.buffer());
    incomplete_.erase(batch.number().value);
}

void Accumulator::keep_until_answered(ProducerBatch& batch) {
    if (fixes_.has(Fix::kafka_19012))
        memory_until_answered_[batch.number()] = std::exchange(batch.memory, 0);
}

bool Accumulator::on_late_answer(trace::BatchNumber batch) {
    const auto held = memory_until_answered_.extract(batch);
    if (!held) return false;
    ASSERT(memory_used_ >= held.mapped());
    memory_used_ -= held.mapped();
    return true;
}

std::deque<std::unique_ptr<ProducerBatch>> Accumulator::split(const PartitionQueue& queue,
                                                              const ProducerBatch& batch) {
    const bool halves = batch.is_split && fixes_.has(Fix::kafka_8350);
    const std::size_t size_max =
        halves ? batch.size() / 2 : static_cast<std::size_t>(config_.batch_size);
    auto parts = batch.split(size_max, trace::BatchNumber{last_batch_ + 1});
    last_batch_ += static_cast<std::int64_t>(parts.size());
    queue.topic->compressed_permille = 1000;
    std::int32_t index = 0;
    for (const auto& part : parts) {
        env_.tracer().emit(trace::BatchSplit{queue.name, batch.number(), index,
                                             part->record_count(), part->number()});
        index += part->record_count();
        incomplete_.insert(part->number().value);
        part->is_split = true;
        part->memory = part->size();
        memory_used_ += part->memory;
    }
    if (is_flushing(batch)) flush_upto_ = last_batch_;
    return parts;
}

/// KafkaProducer.waitOnMetadata: what the cluster says now counts, not what it once said.
bool Accumulator::has_partition_for(const ProducerTopic& topic, const ProducerRecord& record) {
    const auto count = std::ssize(topic.metadata->partitions);
    return count > 0 && record.partition.value_or(0) >= 0 && record.partition.value_or(0) < count;
}

Accumulator::Appended Accumulator::append(Topic to, const ProducerRecord& record) {
    ProducerTopic& topic = *topics_.at(to.value);
    if (topic.metadata == nullptr) {
        metadata_.add_topic(topic.name);
        topic.metadata = &metadata_.about(topic.name);
    }
    if (!has_partition_for(topic, record)) {
        metadata_.request_update();
        return Appended::blocked;
    }
    const std::size_t value_bytes = counts_values_ && record.value ? record.value->size() : 0;
    if (counts_values_ && std::cmp_greater(memory_used_ + value_bytes, config_.buffer_memory))
        return Appended::queue_full;
    learn_partitions(topic);
    bool sticky = false;
    PartitionQueue* queue = &choose(topic, record, sticky);
    const bool sticks_by_batch = sticky && !fixes_.has(Fix::kip_794);
    const WallTime timestamp = record.timestamp ? *record.timestamp : env_.clock().wall();
    const std::int32_t permille = topic.compressed_permille;
    ProducerBatch* batch = nullptr;
    std::size_t before = 0;
    const auto try_last_batch = [&] {
        if (queue->waiting.empty()) return false;
        batch = queue->waiting.back().get();
        before = batch->size(permille);
        return batch->try_append(record, timestamp, permille);
    };
    bool is_appended = try_last_batch();
    if (!is_appended && sticks_by_batch) {
        topic.chooser.choose_other(static_cast<std::int32_t>(topic.metadata->partitions.size()),
                                   available(topic));
        queue = topic.partitions[static_cast<std::size_t>(topic.chooser.chosen())].get();
        is_appended = try_last_batch();
    }
    Appended result = Appended::yes;
    if (!is_appended) {
        batch = open_batch(*queue, record);
        if (batch == nullptr) return Appended::blocked;
        before = 0;
        const bool fits = batch->try_append(record, timestamp, permille);
        ASSERT(fits, "an empty batch takes any record");
        result = Appended::yes_and_wake;
    }
    batch->memory += value_bytes;
    memory_used_ += value_bytes;
    if (batch->is_full()) result = Appended::yes_and_wake;
    report(*queue, *batch, record.number);
    if (sticky && !sticks_by_batch)
        topic.chooser.count(batch->size(permille) - before, batch->is_full());
    return result;
}

void Accumulator::report(const PartitionQueue& queue, const ProducerBatch& batch,
                         trace::RecordNumber record) {
    const std::int32_t index = batch.record_count() - 1;
    const bool goes_on = unreported_.count > 0 && unreported_.batch == batch.number() &&
                         unreported_.record + unreported_.count == record;
    if (goes_on) {
        ++unreported_.count;
        return;
    }
    report_sent();
    unreported_ = trace::RecordSent{queue.name, record, 1, batch.number(), index};
}

void Accumulator::report_sent() {
    if (unreported_.count == 0) return;
    env_.tracer().emit(unreported_);
    unreported_.count = 0;
}

PartitionQueue* Accumulator::next_busy(std::size_t place) const {
    const auto next = std::ranges::lower_bound(busy_, place, {}, &PartitionQueue::place);
    return next == busy_.end() ? nullptr : *next;
}

void Accumulator::forget_idle_queues() {
    std::size_t batches = 0;
    std::erase_if(busy_, [&](const PartitionQueue* queue) {
        batches += queue->waiting.size() + queue->sent.size();
        return queue->waiting.empty() && queue->sent.empty();
    });
    ASSERT(batches == incomplete_.size(), "a batch is in no busy queue");
}

const std::vector<PartitionQueue*>& Accumulator::led_by(BrokerId node) {
    const std::pair now(metadata_.revision(), queues_.size());
    if (std::exchange(sorted_for_, now) != now) {
        by_leader_.clear();
        for (PartitionQueue* queue : queues_)
            by_leader_[metadata_.leader(queue->topic->name, queue->index).leader].push_back(queue);
    }
    return by_leader_[node];
}

}  // namespace brokerscope::core
