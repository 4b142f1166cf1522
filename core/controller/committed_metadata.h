#pragma once
// A controller's image of the committed part of the metadata log, and its snapshots.
//
// Every voter keeps it, so that it can take over without reading the log again. It never contains
// a record that could still be truncated, and the facts in the trace are reported from here.

#include "core/config/broker_config.h"
#include "core/controller/replication_control.h"
#include "core/metadata/metadata_image.h"
#include "core/raft/metadata_log.h"

#include <deque>

namespace brokerscope::core {

class CommittedMetadata {
public:
    /// All three outlive it.
    CommittedMetadata(Env& env, const BrokerConfig& config, MetadataLog& log, bool is_only_voter);

    // These return false if the log is unreadable or inconsistent, or the disk has failed.

    /// The only voter has committed its whole log. Others start from their latest snapshot.
    [[nodiscard]] bool recover();
    [[nodiscard]] bool advance_to(Offset high_watermark);

    /// The leader has appended this batch, so it need not be read back when it is committed.
    void expect(Offset base, LeaderEpoch epoch, Bytes batch, MetadataRecords records);
    /// The leader has lost its role, and its uncommitted batches may be replaced.
    void forget_expected() { expected_.clear(); }
    /// The only voter has appended the control record of its epoch.
    void skip_to(Offset offset) { position_.end = offset; }

    const MetadataImage& image() const { return image_; }
    Offset end() const { return position_.end; }

private:
    struct Expected {
        Offset base;
        LeaderEpoch epoch;
        Bytes batch;
        MetadataRecords records;
    };

    bool load_snapshot(bool fetched);
    bool apply(const BatchView& batch, const MetadataRecords& records);
    bool maintain_snapshots();

    Env& env_;
    const BrokerConfig& config_;
    MetadataLog& log_;
    bool is_only_voter_;
    MetadataImage image_;
    LogPosition position_;
    WallTime last_timestamp_;
    std::deque<Expected> expected_;
    std::int64_t bytes_since_snapshot_ = 0;
    Instant snapshot_at_;
    Instant cleaned_at_;
};

}  // namespace brokerscope::core
