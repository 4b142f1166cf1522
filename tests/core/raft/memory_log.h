#pragma once
// A RaftLog in memory. A record is two bytes, its epoch and its value, and a snapshot is the
// records that it replaces. A power loss takes back everything since the last flush.

#include "core/raft/raft_log.h"

#include <algorithm>
#include <cstdint>
#include <vector>

namespace brokerscope::tests {

class MemoryLog final : public core::RaftLog {
public:
    using Offset = core::Offset;
    using LogPosition = core::LogPosition;
    struct Record {
        std::uint8_t epoch = 0;
        char value = 0;  ///< '^' starts an epoch
        friend bool operator==(const Record&, const Record&) = default;
    };

    /// Including those in the snapshot.
    std::vector<Record> records;
    std::vector<Record> flushed;
    core::QuorumState state;
    bool is_broken = false;

    void lose_power() { records = flushed; }
    /// Replaces the log before `end` with a snapshot.
    void compact(Offset end) { snapshot_ = position_at(end.value); }

    Offset log_start_offset() const override { return snapshot_ ? snapshot_->end : Offset{0}; }
    LogPosition log_end() const override { return position_at(std::ssize(records)); }
    LogPosition end_of_epoch(core::LeaderEpoch epoch) const override {
        return position_at(std::ranges::upper_bound(records, epoch.value, {}, &Record::epoch) -
                           records.begin());
    }
    Result<core::SharedBytes> read_batches(Offset from, std::int64_t bytes_max) const override {
        const std::int64_t count = std::max<std::int64_t>(bytes_max / 2, 1);
        return core::SharedBytes{
            encode(from.value, std::min(from.value + count, std::ssize(records)))};
    }
    Result<void> append_leader_change(const core::LeaderChange&, core::LeaderEpoch epoch) override {
        return append_batch(core::as_bytes("^"), epoch);
    }
    Result<void> append_batch(core::BytesView batch, core::LeaderEpoch epoch) override {
        records.push_back({static_cast<std::uint8_t>(epoch.value), core::as_text(batch).front()});
        return {};
    }
    Result<void> append_fetched(core::BytesView bytes) override {
        for (std::size_t i = 0; i < bytes.size(); i += 2)
            records.push_back(
                {static_cast<std::uint8_t>(bytes[i]), static_cast<char>(bytes[i + 1])});
        return {};
    }
    Result<void> truncate_to(Offset end) override {
        records.resize(static_cast<std::size_t>(end.value));
        return {};
    }
    Result<void> flush() override {
        if (is_broken) return std::unexpected(core::LogError::io);
        flushed = records;
        return {};
    }
    Result<core::QuorumState> load_state() override { return state; }
    Result<void> store_state(const core::QuorumState& next) override {
        if (is_broken) return std::unexpected(core::LogError::io);
        state = next;
        return {};
    }
    std::optional<LogPosition> earliest_snapshot() const override { return snapshot_; }
    std::optional<LogPosition> latest_snapshot() const override { return snapshot_; }
    Result<core::Bytes> read_snapshot(LogPosition snapshot) override {
        return snapshot == snapshot_ ? encode(0, snapshot.end.value) : core::Bytes{};
    }
    Result<void> install_snapshot(LogPosition snapshot, core::BytesView bytes) override {
        snapshot_ = snapshot;
        records.clear();
        const Result<void> appended = append_fetched(bytes);
        return appended ? flush() : appended;
    }

private:
    LogPosition position_at(std::int64_t end) const {
        if (end == 0) return {};
        return {core::LeaderEpoch{records.at(static_cast<std::size_t>(end - 1)).epoch},
                Offset{end}};
    }
    core::Bytes encode(std::int64_t from, std::int64_t to) const {
        core::Bytes bytes;
        for (auto record = records.begin() + from; record != records.begin() + to; ++record) {
            bytes.push_back(static_cast<std::byte>(record->epoch));
            bytes.push_back(static_cast<std::byte>(record->value));
        }
        return bytes;
    }

    std::optional<LogPosition> snapshot_;
};

}  // namespace brokerscope::tests
