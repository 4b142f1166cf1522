#include "core/raft/metadata_log.h"

#include "core/base/assert.h"
#include "core/base/varint.h"
#include "core/raft/quorum_state.h"
#include "core/record/builder.h"
#include "core/record/control.h"
#include "core/record/record.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::core {

namespace {

/// Read at a time while records are visited.
constexpr std::int64_t chunk_bytes = 1 << 20;

void append_big_endian(Bytes& out, std::integral auto value) {
    std::byte buffer[sizeof(value)];
    store_big_endian(buffer, value);
    out.insert(out.end(), buffer, buffer + sizeof(value));
}

/// LeaderChangeMessage.json, version 0.
Bytes leader_change_message(const LeaderChange& change) {
    Bytes out;
    append_big_endian(out, std::int16_t{0});
    append_big_endian(out, change.leader.value);
    for (const std::span<const BrokerId> voters : {change.voters, change.granting_voters}) {
        append_unsigned_varint(out, static_cast<std::uint32_t>(voters.size() + 1));
        for (const BrokerId voter : voters) {
            append_big_endian(out, voter.value);
            append_unsigned_varint(out, std::uint32_t{0});
        }
    }
    append_unsigned_varint(out, std::uint32_t{0});
    return out;
}

}  // namespace

Bytes metadata_batch(std::span<const MetadataRecord> records, WallTime now) {
    ASSERT(!records.empty());
    BatchBuilder builder{BatchOptions{}};
    for (const MetadataRecord& record : records) {
        const Bytes value = encode_metadata_record(record);
        builder.append({.timestamp = now, .value = BytesView{value}});
    }
    return builder.finish();
}

std::expected<std::vector<MetadataRecord>, LogError> metadata_records_in(const BatchView& batch) {
    std::vector<MetadataRecord> records;
    if (batch.is_control()) return records;
    Bytes scratch;
    auto reader = RecordReader::open(batch, scratch);
    if (!reader) return std::unexpected(LogError::corrupt);
    while (true) {
        const auto next = reader->next();
        if (!next) return std::unexpected(LogError::corrupt);
        if (!*next) return records;
        const RecordView& view = **next;
        if (!view.value) return std::unexpected(LogError::corrupt);
        auto record = decode_metadata_record(*view.value);
        if (!record) return std::unexpected(LogError::corrupt);
        records.push_back(*std::move(record));
    }
}

bool changes_metadata(std::span<const MetadataRecord> records) {
    return std::ranges::any_of(records, [](const MetadataRecord& record) {
        return !std::holds_alternative<NoOpRecord>(record);
    });
}

std::expected<std::unique_ptr<MetadataLog>, LogError> MetadataLog::open(Env& env) {
    std::unique_ptr<MetadataLog> metadata{new MetadataLog(env)};
    LogOptions options;
    options.partition = {std::string(metadata_topic), 0};
    auto log = Log::open(metadata->env_, std::move(options));
    if (!log) return std::unexpected(log.error());
    metadata->log_ = std::move(*log);
    return metadata;
}

LeaderEpoch MetadataLog::last_epoch() const {
    return log_->epochs().latest_epoch().value_or(snapshots_.empty() ? LeaderEpoch{0}
                                                                     : snapshots_.back().id.epoch);
}

LogPosition MetadataLog::end_of_epoch(LeaderEpoch epoch) const {
    const EpochEnd found = log_->epochs().end_offset_for(epoch, log_end_offset());
    if (!found.is_known()) return log_end();
    // The log no longer knows the epochs before its start, but the snapshot does.
    if (!snapshots_.empty() && snapshots_.front().id.end == found.end) return snapshots_.front().id;
    return {found.epoch, found.end};
}

RaftLog::Result<QuorumState> MetadataLog::load_state() {
    const auto state = load_quorum_state(env_.storage(), log_->directory());
    if (!state) return std::unexpected(from_storage(state.error()));
    return *state;
}

RaftLog::Result<void> MetadataLog::store_state(const QuorumState& state) {
    const auto stored = store_quorum_state(env_.storage(), log_->directory(), state);
    if (!stored) return std::unexpected(from_storage(stored.error()));
    return {};
}

RaftLog::Result<void> MetadataLog::append_leader_change(const LeaderChange& change,
                                                        LeaderEpoch epoch) {
    const Bytes message = leader_change_message(change);
    return append_batch(control_batch(ControlType::leader_change, message, env_.clock().wall()),
                        epoch);
}

RaftLog::Result<void> MetadataLog::append_batch(BytesView batch, LeaderEpoch epoch) {
    const auto appended = log_->append_own(batch, epoch);
    if (!appended) return std::unexpected(appended.error());
    return {};
}

RaftLog::Result<SharedBytes> MetadataLog::read_batches(Offset from, std::int64_t bytes_max) const {
    auto batches = read(from, bytes_max);
    if (!batches) return std::unexpected(batches.error());
    return std::move(batches->bytes);
}

LeaderEpoch MetadataLog::epoch() const {
    ASSERT(leading_.has_value());
    return *leading_;
}

std::expected<LeaderEpoch, LogError> MetadataLog::become_leader(BrokerId node) {
    ASSERT(!leading_.has_value());
    const auto state = load_state();
    if (!state) return std::unexpected(state.error());
    const LeaderEpoch own{std::max(state->epoch, last_epoch()).value + 1};
    const std::array voters{node};
    auto done = store_state({node, own});
    if (done) done = append_leader_change({node, voters, voters}, own);
    if (done) done = flush();
    if (!done) return std::unexpected(done.error());
    leading_ = own;
    return own;
}

std::expected<Offset, LogError> MetadataLog::append(std::span<const MetadataRecord> records) {
    const Offset first = log_end_offset();
    auto done = append_batch(metadata_batch(records, env_.clock().wall()), epoch());
    if (done) done = flush();
    if (!done) return std::unexpected(done.error());
    return first;
}

std::expected<ReadResult, LogError> MetadataLog::read(Offset from, std::int64_t bytes_max) const {
    return log_->read(
        {.start = from, .max_bytes = bytes_max, .end = log_end_offset(), .min_one = true});
}

std::expected<void, LogError> MetadataLog::append_fetched(BytesView batches) {
    const auto appended = log_->append_as_follower(batches);
    if (!appended) return std::unexpected(appended.error());
    return {};
}

std::expected<void, LogError> MetadataLog::truncate_to(Offset end) {
    return log_->truncate_to(end, end);
}

Offset MetadataLog::truncation_point(EpochEnd theirs) const {
    return std::min(end_of_epoch(theirs.epoch).end, theirs.end);
}

std::expected<void, LogError> MetadataLog::for_each(Offset from, Offset to,
                                                    const Visit& visit) const {
    return for_each_batch(from, to, [&](const BatchView& batch) -> Result<bool> {
        const auto records = metadata_records_in(batch);
        if (!records) return std::unexpected(records.error());
        Offset offset = batch.base_offset();
        for (const MetadataRecord& record : *records) {
            if (offset >= from && !visit(offset, record)) return false;
            offset = offset + 1;
        }
        return true;
    });
}

RaftLog::Result<void> MetadataLog::for_each_batch(Offset from, Offset to,
                                                  const VisitBatch& visit) const {
    Offset at = from;
    while (at < to) {
        const auto chunk =
            log_->read({.start = at, .max_bytes = chunk_bytes, .end = to, .min_one = true});
        if (!chunk) return std::unexpected(chunk.error());
        if (chunk->bytes.empty()) return {};
        BatchIterator batches{chunk->bytes.view()};
        while (const auto batch = batches.next()) {
            const auto goes_on = visit(*batch);
            if (!goes_on) return std::unexpected(goes_on.error());
            if (!*goes_on) return {};
        }
        ASSERT(chunk->next_offset > at, "a read that returns batches goes on");
        at = chunk->next_offset;
    }
    return {};
}

}  // namespace brokerscope::core
