#pragma once
// The share-partitions that this broker leads (SharePartitionManager.java): it loads and stores
// their state, reads their records, and expires their locks.

#include "core/broker/share/share_persister.h"
#include "core/share/share_partition.h"

namespace brokerscope::core {

struct LedSharePartition {
    ShareKey key;
    Partition& partition;
    LeaderEpoch leader_epoch;  ///< when it was opened
    std::int32_t state_epoch = 0;
    std::unique_ptr<SharePartition> state = {};  ///< null until it is loaded
    ErrorCode load_error = ErrorCode::none;
    std::unique_ptr<Timer> lock_timer = {};  ///< null unless it is active

    bool is_active() const { return lock_timer != nullptr; }
};

class ShareLeader {
public:
    using Handle = std::shared_ptr<LedSharePartition>;
    using OnDone = std::function<void(ErrorCode)>;

    /// `on_available` is called when waiting fetches may find records in a partition.
    ShareLeader(const ShareContext& context, std::function<void(const Partition&)> on_available)
        : context_(context),
          on_available_(std::move(on_available)),
          reader_(context),
          writer_(context) {}

    /// Starts to load it if necessary.
    std::expected<Handle, ErrorCode> open(const ShareKey& key);
    /// The read that `acquire` would start with; nothing if no record can be acquired.
    static std::optional<FetchQuestion> next_read(LedSharePartition& led,
                                                  const ShareSettings& settings);
    ShareFetchResponse::Partition acquire(LedSharePartition& led, const ShareDemand& demand,
                                          const FetchQuestion& read);
    void acknowledge(const ShareKey& key, const ShareMember& member,
                     std::span<const AcknowledgementBatch> batches, const OnDone& on_done);
    void release(const ShareKey& key, const ShareMember& member);
    void unload_if(const std::function<bool(const LedSharePartition&)>& matches);

private:
    void on_loaded(const Handle& led, const ReadShareGroupStateResponse::Partition& stored);
    ErrorCode reset_start(const LedSharePartition& led, trace::ShareLoaded& loaded) const;
    void store(const Handle& led, const SharePartition::Write& write, bool is_pending,
               const OnDone& on_done);
    void expire(const Handle& led);
    Handle find(const ShareKey& key) const;

    const ShareContext& context_;
    std::function<void(const Partition&)> on_available_;
    SharePersister<ReadShareGroupStateRequest> reader_;
    SharePersister<WriteShareGroupStateRequest> writer_;
    std::map<ShareKey, Handle> led_;
};

}  // namespace brokerscope::core
