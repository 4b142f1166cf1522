#pragma once
// A coordinator has one shard for each partition of its internal topic that this broker leads.
//
//      key ──hash──▶ partition ──▶ not the leader: NOT_COORDINATOR, and the client looks again
//                                  still loading: COORDINATOR_LOAD_IN_PROGRESS, and it waits

#include "core/base/error_code.h"
#include "core/protocol/coordinator_partition.h"
#include "core/replica/partition.h"

#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <string_view>
#include <utility>

namespace brokerscope::core {

template <class Shard>
class CoordinatorShards {
public:
    /// `partition_count` returns the number of partitions of `topic`, whose text outlives this.
    CoordinatorShards(std::string_view topic, std::function<std::int32_t()> partition_count)
        : topic_(topic), partition_count_(std::move(partition_count)) {}

    /// Creates `Shard(context, partition)` for a new leader, and unloads it with `resign` for a
    /// former one. A leader that is elected again keeps its shard. Other topics are ignored.
    template <class Context>
    void on_role(Context& context, Partition& partition) {
        if (partition.name().topic != topic_) return;
        const std::int32_t index = partition.name().partition;
        if (!partition.is_leader())
            unload(partition);
        else if (!shards_.contains(index))
            shards_.emplace(index, std::make_unique<Shard>(context, partition));
    }

    void unload(const Partition& partition) {
        if (partition.name().topic != topic_) return;
        if (const auto former = shards_.extract(partition.name().partition))
            former.mapped()->resign();
    }

    /// Calls the shard's `check`, so that it can respond to what is committed now.
    void on_watermark(const Partition& partition) {
        if (partition.name().topic != topic_) return;
        const auto known = shards_.find(partition.name().partition);
        if (known != shards_.end()) known->second->check();
    }

    /// The process ends, so no request gets a response.
    void clear() { shards_.clear(); }

    std::int32_t partition_of(std::string_view key) const {
        return coordinator_partition(key, partition_count_());
    }

    std::expected<Shard*, ErrorCode> find(std::string_view key) const {
        return at(partition_of(key));
    }

    std::expected<Shard*, ErrorCode> at(std::int32_t partition) const {
        const auto shard = shards_.find(partition);
        if (shard == shards_.end()) return std::unexpected(ErrorCode::not_coordinator);
        if (shard->second->is_loading())
            return std::unexpected(ErrorCode::coordinator_load_in_progress);
        return shard->second.get();
    }

    /// Pairs of a partition and its shard, including those that are loading.
    auto begin() const { return shards_.begin(); }
    auto end() const { return shards_.end(); }

private:
    std::string_view topic_;
    std::function<std::int32_t()> partition_count_;
    std::map<std::int32_t, std::unique_ptr<Shard>> shards_;
};

}  // namespace brokerscope::core
