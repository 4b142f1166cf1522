#include "core/log/producer_state.h"

#include "core/base/crc32c.h"
#include "core/base/hash.h"
#include "core/base/mutant.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

constexpr std::int16_t snapshot_version = 1;
constexpr std::size_t checksum_at = 2;
constexpr std::size_t checksummed_from = 6;
constexpr std::size_t header_bytes = 10;
constexpr std::size_t entry_bytes = 46;

/// `sequence` moved back by `count`, wrapping as `advance` does.
Sequence retreat(Sequence sequence, std::int32_t count) {
    const std::int64_t first = std::int64_t{sequence.value} - count;
    return Sequence{static_cast<std::int32_t>(first < 0 ? first + INT32_MAX + 1 : first)};
}

bool follows(Sequence last, Sequence next) {
    if (last == no_sequence) return next == Sequence{0};
    return next == advance(last, 1);
}

/// Writes and reads the fields of a snapshot one after the other.
struct Cursor {
    std::byte* at;
    template <class Int>
    void put(Int value) {
        store_big_endian(at, value);
        at += sizeof(Int);
    }
};
struct Reader {
    const std::byte* at;
    template <class Int>
    Int get() {
        const Int value = load_big_endian<Int>(at);
        at += sizeof(Int);
        return value;
    }
};

void put_entry(Cursor& to, ProducerId id, const ProducerState& state) {
    const BatchMetadata* last = state.last();
    to.put(id.value);
    to.put(state.epoch.value);
    to.put(last ? last->last_sequence.value : no_sequence.value);
    to.put(last ? last->last_offset.value : std::int64_t{-1});
    to.put(last ? last->offset_delta : std::int32_t{0});
    to.put(state.last_timestamp.value);
    to.put(state.coordinator_epoch);
    to.put(state.txn_first_offset.value_or(Offset{-1}).value);
}

bool get_entry(Reader& from, ProducerId& id, ProducerState& state) {
    id = ProducerId{from.get<std::int64_t>()};
    state.epoch = ProducerEpoch{from.get<std::int16_t>()};
    const Sequence last_sequence{from.get<std::int32_t>()};
    const Offset last_offset{from.get<std::int64_t>()};
    const auto delta = from.get<std::int32_t>();
    state.last_timestamp = WallTime{from.get<std::int64_t>()};
    state.coordinator_epoch = from.get<std::int32_t>();
    if (const auto first = from.get<std::int64_t>(); first >= 0)
        state.txn_first_offset = Offset{first};
    if (id.value < 0 || delta < 0 || last_sequence < no_sequence) return false;
    if (last_offset < Offset{} || last_sequence == no_sequence) return true;
    if (last_offset < Offset{delta}) return false;
    state.add(
        {retreat(last_sequence, delta), last_sequence, last_offset, delta, state.last_timestamp});
    return true;
}

}  // namespace

void ProducerState::add(const BatchMetadata& batch) {
    if (batch_count == batches_max) {
        std::ranges::copy(batches.begin() + 1, batches.end(), batches.begin());
        --batch_count;
    }
    batches[batch_count++] = batch;
}

const BatchMetadata* ProducerState::find(Sequence first, Sequence last) const {
    for (std::size_t i = 0; i < batch_count; ++i)
        if (batches[i].first_sequence == first && batches[i].last_sequence == last)
            return &batches[i];
    return nullptr;
}

std::expected<std::optional<BatchMetadata>, LogError> ProducerStateManager::check(
    const BatchView& batch, const TransactionProof& proof) const {
    ASSERT(batch.is_idempotent());
    const auto known = producers_.find(batch.producer_id());
    const ProducerState* state = known == producers_.end() ? nullptr : &known->second;
    const ProducerEpoch epoch = batch.producer_epoch();
    if (state != nullptr && epoch == state->epoch && !proof.is_coordinator) {
        const BatchMetadata* same = state->find(batch.base_sequence(), batch.last_sequence());
        if (same) return *same;
    }
    if (state != nullptr && epoch < state->epoch)
        return std::unexpected(LogError::invalid_producer_epoch);
    const bool is_open = state != nullptr && state->txn_first_offset;
    if (batch.is_transactional() && proof.is_required && !(is_open && epoch == state->epoch)) {
        const auto verification = verifications_.find(batch.producer_id());
        if (verification == verifications_.end() || verification->second.guard != proof.guard)
            return std::unexpected(LogError::invalid_txn_state);
    }
    if (!proof.is_coordinator)
        if (auto in_order = check_sequence(batch, state); !in_order)
            return std::unexpected(in_order.error());
    if (is_open && !batch.is_transactional()) return std::unexpected(LogError::invalid_txn_state);
    return std::nullopt;
}

std::expected<void, LogError> ProducerStateManager::check_sequence(
    const BatchView& batch, const ProducerState* state) const {
    const auto out_of_order = std::unexpected(LogError::out_of_order_sequence);
    if (const auto found = verifications_.find(batch.producer_id());
        found != verifications_.end()) {
        const bool has_batches = state != nullptr && state->last() != nullptr;
        if (found->second.bumps_epoch && !has_batches && batch.base_sequence() != Sequence{0})
            return out_of_order;
        // An earlier batch failed its verification, and this one must not overtake it.
        if (batch.base_sequence() > found->second.lowest_sequence) return out_of_order;
    }
    // Nothing is known of it: its state has expired or was truncated away, so that any sequence is
    // as good as another (KIP-360).
    if (state == nullptr) return {};
    const bool is_second = mutated(Mutant::sequence_unchecked_once) && state->batch_count == 1;
    if (mutated(Mutant::sequence_unchecked) || is_second) return {};
    const Sequence last = batch.producer_epoch() == state->epoch && state->last()
                              ? state->last()->last_sequence
                              : no_sequence;
    if (!follows(last, batch.base_sequence())) return out_of_order;
    return {};
}

std::expected<void, LogError> ProducerStateManager::check(const TxnMarker& marker,
                                                          MarkerRule rule) const {
    const auto known = producers_.find(marker.producer_id);
    if (known == producers_.end()) return {};
    const ProducerState& state = known->second;
    const bool needs_higher =
        rule == MarkerRule::higher || (rule == MarkerRule::higher_if_open &&
                                       state.txn_first_offset && state.epoch.value != INT16_MAX);
    if (marker.producer_epoch < state.epoch ||
        (needs_higher && marker.producer_epoch == state.epoch))
        return std::unexpected(LogError::invalid_producer_epoch);
    if (marker.coordinator_epoch < state.coordinator_epoch)
        return std::unexpected(LogError::coordinator_fenced);
    return {};
}

std::expected<std::uint64_t, LogError> ProducerStateManager::start_verification(
    ProducerId id, ProducerEpoch epoch, Sequence sequence, bool bumps_epoch, WallTime now) {
    if (const auto known = producers_.find(id); known != producers_.end()) {
        if (epoch < known->second.epoch) return std::unexpected(LogError::invalid_producer_epoch);
        if (epoch == known->second.epoch && known->second.txn_first_offset) return 0;
    }
    Verification& verification =
        verifications_
            .try_emplace(id, Verification{++last_guard_, epoch, sequence, bumps_epoch, now})
            .first->second;
    if (epoch > verification.epoch ||
        (epoch == verification.epoch && sequence < verification.lowest_sequence)) {
        verification.epoch = epoch;
        verification.lowest_sequence = sequence;
    }
    return verification.guard;
}

TxnEffect ProducerStateManager::update(const BatchView& batch) {
    ASSERT(batch.is_idempotent());
    if (batch.is_control()) return end_transaction(batch);
    ProducerState& state = producers_[batch.producer_id()];
    if (state.epoch != batch.producer_epoch()) {
        state.epoch = batch.producer_epoch();
        state.batch_count = 0;
    }
    state.last_timestamp = batch.max_timestamp();
    if (batch.base_sequence() != no_sequence)
        state.add({batch.base_sequence(), batch.last_sequence(), batch.last_offset(),
                   batch.last_offset_delta(), batch.max_timestamp()});
    if (!batch.is_transactional()) return {};
    verifications_.erase(batch.producer_id());
    if (state.txn_first_offset) return {};
    state.txn_first_offset = batch.base_offset();
    open_.insert(batch.base_offset());
    return {.opens = true};
}

TxnEffect ProducerStateManager::end_transaction(const BatchView& batch) {
    const std::optional<TxnMarker> marker = read_marker(batch);
    if (!marker) return {};
    ProducerState& state = producers_[marker->producer_id];
    if (state.epoch != marker->producer_epoch) {
        state.epoch = marker->producer_epoch;
        state.batch_count = 0;
    }
    state.last_timestamp = batch.max_timestamp();
    state.coordinator_epoch = marker->coordinator_epoch;
    // With transaction version 2, a verification in the marker's epoch is for the next transaction.
    const auto verification = verifications_.find(marker->producer_id);
    if (verification != verifications_.end() &&
        !(verification->second.bumps_epoch && verification->second.epoch == state.epoch))
        verifications_.erase(verification);
    const std::optional<Offset> first = std::exchange(state.txn_first_offset, std::nullopt);
    if (first) {
        open_.erase(*first);
        unreplicated_[*first] = batch.base_offset();
    }
    return {.marker = marker, .first_offset = first};
}

std::optional<Offset> ProducerStateManager::first_open_offset() const {
    return open_.empty() ? std::nullopt : std::optional(*open_.begin());
}

std::optional<Offset> ProducerStateManager::first_unstable_offset(Offset hw) const {
    for (const auto& [first, marker] : unreplicated_)
        if (marker >= hw) return std::min(first, first_open_offset().value_or(first));
    return first_open_offset();
}

void ProducerStateManager::on_high_watermark(Offset hw) {
    for (auto at = unreplicated_.begin(); at != unreplicated_.end() && at->first < hw;)
        at = at->second < hw ? unreplicated_.erase(at) : std::next(at);
}

void ProducerStateManager::clear() {
    producers_.clear();
    open_.clear();
    unreplicated_.clear();
    verifications_.clear();
}

void ProducerStateManager::remove_expired(WallTime now, Duration expiration) {
    // A timestamp is whatever a client said: no difference to it is formed.
    const WallTime expired{now.value - expiration.ns / 1'000'000};
    std::erase_if(producers_, [&](const auto& entry) {
        return entry.second.last_timestamp <= expired && !entry.second.txn_first_offset;
    });
    std::erase_if(verifications_, [&](const auto& entry) { return entry.second.since <= expired; });
}

std::uint64_t ProducerStateManager::hash() const {
    std::uint64_t state = 0;
    const auto fold = [&state](std::int64_t word) {
        state = hash_step(state, static_cast<std::uint64_t>(word));
    };
    for (const auto& [id, producer] : producers_) {
        const BatchMetadata* last = producer.last();
        fold(id.value);
        fold(producer.epoch.value);
        fold(last ? last->last_sequence.value : no_sequence.value);
        fold(last ? last->last_offset.value : -1);
        if (producer.txn_first_offset) fold(producer.txn_first_offset->value);
    }
    return state;
}

Bytes ProducerStateManager::encode_snapshot() const {
    Bytes bytes(header_bytes + producers_.size() * entry_bytes);
    Cursor to{bytes.data()};
    to.put(snapshot_version);
    to.put(std::int32_t{0});
    to.put(static_cast<std::int32_t>(producers_.size()));
    for (const auto& [id, state] : producers_) put_entry(to, id, state);
    ASSERT(to.at == bytes.data() + bytes.size());
    const std::uint32_t checksum = crc32c(BytesView(bytes).subspan(checksummed_from));
    store_big_endian(bytes.data() + checksum_at, checksum);
    return bytes;
}

std::expected<void, LogError> ProducerStateManager::decode_snapshot(BytesView bytes) {
    clear();
    const auto corrupt = std::unexpected(LogError::corrupt);
    if (bytes.size() < header_bytes) return corrupt;
    Reader from{bytes.data()};
    if (from.get<std::int16_t>() != snapshot_version) return corrupt;
    if (from.get<std::uint32_t>() != crc32c(bytes.subspan(checksummed_from))) return corrupt;
    const auto count = from.get<std::int32_t>();
    if (count < 0 || bytes.size() != header_bytes + static_cast<std::size_t>(count) * entry_bytes)
        return corrupt;
    for (std::int32_t i = 0; i < count; ++i) {
        ProducerId id;
        ProducerState state;
        if (!get_entry(from, id, state)) {
            clear();
            return corrupt;
        }
        producers_.insert_or_assign(id, state);
        if (state.txn_first_offset) open_.insert(*state.txn_first_offset);
    }
    return {};
}

}  // namespace brokerscope::core
