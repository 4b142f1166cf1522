// The snapshot files of the metadata log (KafkaMetadataLog.scala). See metadata_log.h.
//
// A snapshot is written to a `.part` file, synced and renamed, so a `.checkpoint` file is complete.

#include "core/base/assert.h"
#include "core/raft/metadata_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace brokerscope::core {

namespace {

constexpr std::string_view checkpoint_suffix = ".checkpoint";

/// From `00000000000000004711-0000000003.checkpoint`.
std::optional<LogPosition> snapshot_named(std::string_view name) {
    constexpr std::size_t dash = 20;
    constexpr std::size_t dot = 31;
    if (name.size() != dot + checkpoint_suffix.size() || !name.ends_with(checkpoint_suffix))
        return std::nullopt;
    LogPosition id;
    if (std::from_chars(&name[0], &name[dash], id.end.value).ptr != &name[dash] ||
        std::from_chars(&name[dash + 1], &name[dot], id.epoch.value).ptr != &name[dot])
        return std::nullopt;
    return id;
}

StorageResult<Bytes> read_snapshot_file(Storage& storage, const std::string& path) {
    auto file = storage.open(path, OpenMode::existing);
    if (!file) return std::unexpected(file.error());
    return (*file)->read(0, (*file)->size());
}

StorageResult<void> write_snapshot_file(Storage& storage, const std::string& path,
                                        BytesView bytes) {
    const std::string part = path + ".part";
    auto file = storage.open(part, OpenMode::create_or_open);
    if (!file) return std::unexpected(file.error());
    if (auto done = (*file)->truncate(0); !done) return done;
    if (auto done = (*file)->write(0, bytes); !done) return done;
    if (auto done = (*file)->sync(); !done) return done;
    return storage.rename(part, path);
}

WallTime last_timestamp_in(BytesView snapshot) {
    const auto header = BatchIterator{snapshot}.next();
    return header ? header->max_timestamp() : WallTime{0};
}

}  // namespace

std::string MetadataLog::path_of(LogPosition snapshot) const {
    return fmt::format("{}/{:020}-{:010}{}", log_->directory(), snapshot.end.value,
                       snapshot.epoch.value, checkpoint_suffix);
}

std::optional<LogPosition> MetadataLog::earliest_snapshot() const {
    return snapshots_.empty() ? std::nullopt : std::optional{snapshots_.front().id};
}

std::optional<LogPosition> MetadataLog::latest_snapshot() const {
    return snapshots_.empty() ? std::nullopt : std::optional{snapshots_.back().id};
}

RaftLog::Result<void> MetadataLog::recover_snapshots() {
    Storage& storage = env_.storage();
    const auto names = storage.list(log_->directory());
    if (!names) return std::unexpected(from_storage(names.error()));
    for (const std::string& name : *names) {
        if (name.ends_with(".checkpoint.part"))
            if (const auto removed = storage.remove(log_->directory() + '/' + name); !removed)
                return std::unexpected(from_storage(removed.error()));
        const auto id = snapshot_named(name);
        if (!id) continue;
        const auto bytes = read_snapshot_file(storage, path_of(*id));
        if (!bytes) return std::unexpected(from_storage(bytes.error()));
        snapshots_.push_back({*id, std::ssize(*bytes), last_timestamp_in(*bytes)});
    }
    if (snapshots_.empty()) {
        if (log_start_offset() > Offset{0}) return std::unexpected(LogError::corrupt);
        return {};
    }
    const LogPosition latest = snapshots_.back().id;
    const bool continues_snapshot =
        log_start_offset() == latest.end ||
        (latest.end <= log_end_offset() && log_->epochs().epoch_at(latest.end - 1) == latest.epoch);
    if (!continues_snapshot) return restart_at_latest_snapshot();
    while (snapshots_.front().id.end < log_start_offset())
        if (auto deleted = delete_oldest_snapshot(); !deleted) return deleted;
    return {};
}

RaftLog::Result<Bytes> MetadataLog::read_snapshot(LogPosition snapshot) {
    if (std::ranges::count(snapshots_, snapshot, &StoredSnapshot::id) == 0) return Bytes{};
    auto bytes = read_snapshot_file(env_.storage(), path_of(snapshot));
    if (!bytes) return std::unexpected(from_storage(bytes.error()));
    return *std::move(bytes);
}

RaftLog::Result<void> MetadataLog::store_snapshot(LogPosition snapshot, BytesView bytes) {
    auto stored = write_snapshot_file(env_.storage(), path_of(snapshot), bytes);
    if (stored) stored = env_.storage().sync_directory(log_->directory());
    if (!stored) return std::unexpected(from_storage(stored.error()));
    if (latest_snapshot() != snapshot)
        snapshots_.push_back({snapshot, std::ssize(bytes), last_timestamp_in(bytes)});
    return {};
}

RaftLog::Result<void> MetadataLog::install_snapshot(LogPosition snapshot, BytesView bytes) {
    if (auto stored = store_snapshot(snapshot, bytes); !stored) return stored;
    return restart_at_latest_snapshot();
}

RaftLog::Result<void> MetadataLog::restart_at_latest_snapshot() {
    const Offset start = snapshots_.back().id.end;
    if (auto emptied = log_->truncate_fully_and_start_at(start, start); !emptied) return emptied;
    while (snapshots_.size() > 1)
        if (auto deleted = delete_oldest_snapshot(); !deleted) return deleted;
    return {};
}

RaftLog::Result<void> MetadataLog::delete_oldest_snapshot() {
    ASSERT(snapshots_.size() > 1, "the latest snapshot stays");
    const auto removed = env_.storage().remove(path_of(snapshots_.front().id));
    if (!removed) return std::unexpected(from_storage(removed.error()));
    snapshots_.erase(snapshots_.begin());
    return {};
}

RaftLog::Result<void> MetadataLog::delete_old_snapshots(std::int64_t bytes_max, Duration age_max) {
    while (snapshots_.size() > 1) {
        std::int64_t bytes = log_->size_bytes();
        for (const StoredSnapshot& snapshot : snapshots_) bytes += snapshot.bytes;
        const std::int64_t age_ms =
            env_.clock().wall().value - snapshots_.front().last_timestamp.value;
        const bool is_too_large = bytes_max >= 0 && bytes > bytes_max;
        const bool is_too_old = age_max >= Duration{} && age_ms > age_max.ns / milliseconds(1).ns;
        if (!is_too_large && !is_too_old) break;
        const auto reason = is_too_large ? trace::StartMove::size : trace::StartMove::time;
        if (auto moved = log_->advance_start(snapshots_[1].id.end, reason); !moved) return moved;
        if (auto deleted = delete_oldest_snapshot(); !deleted) return deleted;
        // With a high watermark of 0, only the segments before the new start are deleted.
        Result<bool> has_more = true;
        while (has_more && *has_more) has_more = log_->retain_step(Offset{0});
        if (!has_more) return std::unexpected(has_more.error());
    }
    return {};
}

}  // namespace brokerscope::core
