#include "sim/judge/trace/batch_identifier.h"

#include "core/base/hash.h"
#include "core/base/log_hash.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

std::uint64_t in_partition(std::uint64_t hash, trace::Partition partition) {
    return core::hash_step(core::hash_step(hash, partition.topic.value),
                           static_cast<std::uint64_t>(partition.index));
}

std::uint64_t request_key(trace::Name client, std::int32_t correlation_id,
                          trace::Partition partition) {
    const auto request = static_cast<std::uint32_t>(correlation_id);
    return in_partition(core::hash_step(std::uint64_t{client.value} << 32U, request), partition);
}

}  // namespace

trace::ContentHash BatchIdentifier::key_of(trace::EventId event) {
    constexpr std::uint64_t seed = 0x6576'656e'7473;
    return trace::ContentHash{core::hash_step(seed, event.value)};
}

trace::ContentHash BatchIdentifier::key_of(trace::Partition partition, core::Offset base,
                                           core::LeaderEpoch epoch, trace::ContentHash content) {
    return trace::ContentHash{in_partition(core::log_hash_of(base, epoch, content), partition)};
}

BatchIdentifier::Id BatchIdentifier::on_sent(const trace::Event& event,
                                             const trace::BatchSent& fact, Id retried) {
    Id batch = retried;
    if (batch == unknown) {
        batch = static_cast<Id>(identities_.size());
        const bool is_first = first_.find(fact.content.value) == unknown;
        identities_.push_back(
            is_first ? fact.content
                     : trace::ContentHash{core::hash_step(fact.content.value, event.id.value)});
    }
    add_content(batch, fact.partition, fact.content);
    requested_.set(request_key(event.node, fact.correlation_id, fact.partition), batch);
    publish(key_of(event.id), batch, fact.content);
    return batch;
}

BatchIdentifier::Id BatchIdentifier::on_recompressed(Place place, const trace::Event& event,
                                                     const trace::BatchRecompressed& fact) {
    const Id batch =
        being_written(place, event.node, fact.partition, fact.base_offset, fact.content);
    if (batch != unknown) add_content(batch, fact.partition, fact.stored);
    publish(key_of(event.id), batch, fact.content);
    return batch;
}

BatchIdentifier::Id BatchIdentifier::on_appended(Place place, const trace::Event& event,
                                                 const trace::BatchAppended& fact) {
    const trace::ContentHash position =
        key_of(fact.partition, fact.base_offset, fact.epoch, fact.content);
    Id batch = fact.role == trace::Role::leader ? being_written(place, event.node, fact.partition,
                                                                fact.base_offset, fact.content)
                                                : stored_.find(position.value);
    if (batch == unknown) batch = latest_with(fact.partition, fact.content);
    if (batch == unknown) return unknown;
    stored_.set(position.value, batch);
    publish(position, batch, fact.content);
    publish(key_of(event.id), batch, fact.content);
    return batch;
}

BatchIdentifier::Id BatchIdentifier::on_compacted(const trace::Event& event,
                                                  const trace::RecordsCompacted& fact, Id held) {
    const Id batch = held != unknown ? held : latest_with(fact.partition, fact.content);
    if (batch != unknown && fact.left != trace::ContentHash{})
        add_content(batch, fact.partition, fact.left);
    publish(key_of(event.id), batch, fact.content);
    return batch;
}

trace::ContentHash BatchIdentifier::on_read(const trace::Event& event, trace::Partition partition,
                                            core::Offset base, core::LeaderEpoch epoch,
                                            trace::ContentHash content) {
    Id batch = stored_.find(key_of(partition, base, epoch, content).value);
    if (batch == unknown) batch = latest_with(partition, content);
    publish(key_of(event.id), batch, content);
    return identity(batch, content);
}

/// The batch has this content, as it was sent or as it is stored.
void BatchIdentifier::add_content(Id batch, trace::Partition partition,
                                  trace::ContentHash content) {
    const Id first = first_.find(content.value);
    if (first == unknown) {
        first_.set(content.value, batch);
        if (identities_[batch] != content) aliases_.emplace(content, identities_[batch]);
        return;
    }
    const std::uint64_t key = in_partition(content.value, partition);
    if (first != batch || latest_.find(key) != unknown) latest_.set(key, batch);
}

/// The best guess without a request or a log position: the leader crashed before it reported them.
BatchIdentifier::Id BatchIdentifier::latest_with(trace::Partition partition,
                                                 trace::ContentHash content) const {
    const Id latest = latest_.find(in_partition(content.value, partition));
    return latest != unknown ? latest : first_.find(content.value);
}

/// Among several batches with this content, the `produce.handled` that follows names the request.
BatchIdentifier::Id BatchIdentifier::being_written(Place place, trace::Name leader,
                                                   trace::Partition partition, core::Offset base,
                                                   trace::ContentHash content) {
    const Id latest = latest_.find(in_partition(content.value, partition));
    if (latest == unknown) return first_.find(content.value);
    if (!ahead_) ahead_.emplace(reader_);
    // One append emits few events: a segment roll, flushes, the high watermark.
    constexpr std::size_t distance_max = 256;
    const std::size_t end = std::min(std::size_t{place} + distance_max, ahead_->size());
    for (std::size_t next = place + 1; next < end; ++next) {
        const trace::Event& event = ahead_->at(next);
        const auto* handled = std::get_if<trace::ProduceHandled>(&event.payload);
        if (handled == nullptr || event.node != leader) continue;
        if (handled->partition != partition || handled->base_offset != base) break;
        const Id batch =
            requested_.find(request_key(handled->client, handled->correlation_id, partition));
        return batch != unknown ? batch : latest;
    }
    return latest;
}

/// Only an answer that the content would not give takes memory.
void BatchIdentifier::publish(trace::ContentHash key, Id batch, trace::ContentHash content) {
    if (batch != unknown && batch != first_.find(content.value))
        aliases_.insert_or_assign(key, identities_[batch]);
}

}  // namespace brokerscope::sim
