#pragma once
// The share coordinator for one partition of `__share_group_state` (ShareCoordinatorShard.java).
// A read fences the writes of earlier leaders, and a reset fences those of earlier state epochs.

#include "core/config/share_config.h"
#include "core/coordinator/coordinator_loader.h"
#include "core/coordinator/coordinator_log.h"
#include "core/protocol/share/share_state.h"
#include "core/protocol/share/share_state_records.h"

#include <map>

namespace brokerscope::core {

/// What all shards of a broker share; outlives them.
struct ShareShardContext {
    Env& env;
    const ShareConfig& config;
    /// Called last in an input that changed the partition.
    std::function<void(Partition&)> settle;
    /// Nothing if the cluster has no such partition.
    std::function<std::optional<trace::Partition>(const ShareKey&)> find_partition;
    Release release = share_groups_release;
};

/// Gets the result for one partition of a request to a share coordinator.
template <class Request>
using OnShareState = std::function<void(typename Request::Response::Partition)>;

class ShareShard {
public:
    /// Starts to load. Pre: this broker leads `partition`, which outlives the shard.
    ShareShard(ShareShardContext& context, Partition& partition);

    bool is_loading() const { return loader_.is_loading(); }
    /// The high watermark has moved.
    void check() { log_.check(); }
    void resign();

    // Each responds once, when its result is committed. Pre: not loading.
    void handle(const ShareKey& key, const InitializeShareGroupStateRequest::Partition& request,
                const OnShareState<InitializeShareGroupStateRequest>& reply);
    void handle(const ShareKey& key, const ReadShareGroupStateRequest::Partition& request,
                const OnShareState<ReadShareGroupStateRequest>& reply);
    void handle(const ShareKey& key, const WriteShareGroupStateRequest::Partition& request,
                const OnShareState<WriteShareGroupStateRequest>& reply);
    void handle(const ShareKey& key, const DeleteShareGroupStateRequest::Partition& request,
                const OnShareState<DeleteShareGroupStateRequest>& reply);
    void handle(const ShareKey& key, const ReadShareGroupStateSummaryRequest::Partition& request,
                const OnShareState<ReadShareGroupStateSummaryRequest>& reply);

    void forget_topic(const Uuid& topic_id);

private:
    struct Stored {
        ShareStateValue state;
        std::int32_t highest_leader_epoch = -1;  ///< survives a reset of the state
        std::int32_t updates = 0;                ///< since the snapshot
        Offset snapshot_at;
    };
    struct Epochs {
        std::int32_t leader = -1;
        std::int32_t state = -1;
    };

    ErrorCode validate(const ShareKey& key, bool needs_state, Epochs epochs) const;
    void load(const BatchView& batch);
    void apply(const ShareStateRecord& record, Offset at);
    void store(const ShareStateRecord& record, const CoordinatorLog::OnStored& on_stored);
    void update(const ShareKey& key, ShareStateValue change,
                const CoordinatorLog::OnStored& on_stored);
    void trace_reset(const ShareKey& key, std::int64_t start_offset, bool is_late) const;
    void prune();

    ShareShardContext& context_;
    CoordinatorLog log_;
    std::map<ShareKey, Stored> states_;
    CoordinatorLoader loader_;
    Timer prune_timer_;
};

}  // namespace brokerscope::core
