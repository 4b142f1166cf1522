#include "core/controller/committed_metadata.h"

#include "core/controller/metadata_events.h"
#include "core/raft/snapshot_format.h"

#include <utility>

namespace brokerscope::core {

CommittedMetadata::CommittedMetadata(Env& env, const BrokerConfig& config, MetadataLog& log,
                                     bool is_only_voter)
    : env_(env),
      config_(config),
      log_(log),
      is_only_voter_(is_only_voter),
      snapshot_at_(env.clock().now()),
      cleaned_at_(env.clock().now()) {}

bool CommittedMetadata::recover() {
    if (!is_only_voter_) return log_.recover_snapshots() && load_snapshot(false);
    bool is_consistent = true;
    MetadataDelta unused;
    position_ = log_.log_end();
    const auto read = log_.for_each(Offset{}, end(), [&](Offset, const MetadataRecord& record) {
        is_consistent = image_.apply(record, unused);
        return is_consistent;
    });
    return read && is_consistent;
}

bool CommittedMetadata::load_snapshot(bool fetched) {
    const auto snapshot = log_.latest_snapshot();
    if (!snapshot || snapshot->end <= end()) return true;
    const auto bytes = log_.read_snapshot(*snapshot);
    auto image = bytes ? decode_snapshot(*bytes) : std::nullopt;
    if (!image) return false;
    image_ = *std::move(image);
    position_ = *snapshot;
    bytes_since_snapshot_ = 0;
    env_.tracer().emit(trace::SnapshotLoaded{snapshot->end, snapshot->epoch, fetched});
    return true;
}

void CommittedMetadata::expect(Offset base, LeaderEpoch epoch, Bytes batch,
                               MetadataRecords records) {
    expected_.push_back({base, epoch, std::move(batch), std::move(records)});
}

bool CommittedMetadata::advance_to(Offset high_watermark) {
    if (high_watermark <= end()) return true;
    if (!load_snapshot(true)) return false;
    while (!expected_.empty() && expected_.front().base == end() && end() < high_watermark) {
        const Expected next = std::move(expected_.front());
        expected_.pop_front();
        const auto batch = BatchIterator{next.batch}.next();
        if (!batch || !apply(batch->stamped(next.base, next.epoch), next.records)) return false;
    }
    const auto read = log_.for_each_batch(end(), high_watermark,
                                          [this](const BatchView& batch) -> RaftLog::Result<bool> {
                                              const auto records = metadata_records_in(batch);
                                              if (!records || !apply(batch, *records))
                                                  return std::unexpected(LogError::corrupt);
                                              return true;
                                          });
    return read && (is_only_voter_ || maintain_snapshots());
}

bool CommittedMetadata::apply(const BatchView& batch, const MetadataRecords& records) {
    position_ = {batch.leader_epoch(), batch.next_offset()};
    last_timestamp_ = batch.max_timestamp();
    bytes_since_snapshot_ += static_cast<std::int64_t>(batch.size());
    if (!changes_metadata(records)) return true;
    if (!is_only_voter_)
        env_.tracer().emit(trace::MetadataCommitted{batch.base_offset(), batch.record_count(),
                                                    position_.epoch, content_hash(batch)});
    MetadataDelta unused;
    return fold_and_tell(records, image_, unused, env_.tracer());
}

/// SnapshotGenerator.publishLogDelta, and the cleaner of KafkaRaftClient, which runs once a minute.
bool CommittedMetadata::maintain_snapshots() {
    const Instant now = env_.clock().now();
    const Duration interval = config_.metadata_log_max_snapshot_interval;
    const bool is_due =
        bytes_since_snapshot_ >= config_.metadata_log_max_record_bytes_between_snapshots ||
        (bytes_since_snapshot_ > 0 && interval > Duration{} && now - snapshot_at_ >= interval);
    if (is_due) {
        const Bytes bytes = encode_snapshot(image_, position_.epoch, last_timestamp_);
        if (!log_.store_snapshot(position_, bytes)) return false;
        env_.tracer().emit(trace::SnapshotWritten{end(), position_.epoch, std::ssize(bytes)});
        bytes_since_snapshot_ = 0;
        snapshot_at_ = now;
    }
    if (now - cleaned_at_ < seconds(60)) return true;
    cleaned_at_ = now;
    return log_
        .delete_old_snapshots(config_.metadata_max_retention_bytes, config_.metadata_max_retention)
        .has_value();
}

}  // namespace brokerscope::core
