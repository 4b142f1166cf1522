#pragma once
// What a partition knows of each idempotent producer: its epoch and its last five batches, by which
// a leader tells a retry from new records and notices a gap (KIP-98, KIP-360;
// ProducerStateManager.java, ProducerAppendInfo.java).
//
// The state is a function of the log: followers follow it without judging, recovery rebuilds it
// from the latest snapshot and the batches behind. A snapshot keeps only the last batch of each
// producer, so that after a restart an older retry is an out-of-order sequence and no longer a
// recognised duplicate. So it is in Kafka.

#include "core/base/time.h"
#include "core/base/types.h"
#include "core/log/log_error.h"
#include "core/log/transaction_proof.h"
#include "core/record/batch.h"
#include "core/record/control.h"

#include <array>
#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <set>

namespace brokerscope::core {

/// A batch that is in the log.
struct BatchMetadata {
    Sequence first_sequence;
    Sequence last_sequence;
    Offset last_offset;
    std::int32_t offset_delta = 0;
    WallTime timestamp{-1};
    Offset base_offset() const { return last_offset - offset_delta; }
    friend bool operator==(const BatchMetadata&, const BatchMetadata&) = default;
};

/// One producer, as the log has seen it.
struct ProducerState {
    static constexpr std::size_t batches_max = 5;

    ProducerEpoch epoch{-1};
    WallTime last_timestamp{-1};
    std::array<BatchMetadata, batches_max> batches{};
    std::uint8_t batch_count = 0;
    std::int32_t coordinator_epoch = -1;                    ///< of its last marker
    std::optional<Offset> txn_first_offset = std::nullopt;  ///< of its open transaction

    /// The latest batch, or nothing before the first.
    const BatchMetadata* last() const {
        return batch_count == 0 ? nullptr : &batches[batch_count - 1];
    }
    void add(const BatchMetadata& batch);
    /// The batch with these sequence numbers among the last five.
    const BatchMetadata* find(Sequence first, Sequence last) const;
};

/// What a batch did to its producer's transaction.
struct TxnEffect {
    bool opens = false;
    std::optional<TxnMarker> marker;
    std::optional<Offset> first_offset;  ///< of the transaction that the marker ended
};

/// Which producer epoch a marker needs.
enum class MarkerRule : std::uint8_t {
    not_lower,
    higher_if_open,  ///< KIP-1228
    higher,          ///< KIP-1228 without KAFKA-19999
};

class ProducerStateManager {
public:
    using Producers = std::map<ProducerId, ProducerState>;

    /// May a client append `batch`? The batch in the log that it repeats, if it is a retry; nothing
    /// if it is new. The order of checks is Kafka's: duplicate, then epoch, then sequence.
    /// Errors: invalid_producer_epoch, out_of_order_sequence, invalid_txn_state. Pre: the batch is
    /// idempotent.
    std::expected<std::optional<BatchMetadata>, LogError> check(
        const BatchView& batch, const TransactionProof& proof = {}) const;
    /// Errors: invalid_producer_epoch, coordinator_fenced.
    std::expected<void, LogError> check(const TxnMarker& marker, MarkerRule rule) const;
    /// The guard for a batch that has to be verified, or 0 if its transaction is open here already.
    /// `bumps_epoch`: transaction version 2. Error: invalid_producer_epoch.
    std::expected<std::uint64_t, LogError> start_verification(ProducerId id, ProducerEpoch epoch,
                                                              Sequence sequence, bool bumps_epoch,
                                                              WallTime now);

    /// `batch` is in the log now, at its stamped offsets. Pre: it is idempotent.
    TxnEffect update(const BatchView& batch);

    /// Where the earliest transaction begins that is open, or whose marker is not below `hw`.
    std::optional<Offset> first_unstable_offset(Offset hw) const;
    /// Where the earliest open transaction begins.
    std::optional<Offset> first_open_offset() const;
    /// Is a transaction open, or is its marker not yet committed?
    bool has_transactions() const { return !open_.empty() || !unreplicated_.empty(); }
    /// Forgets the transactions whose markers are committed.
    void on_high_watermark(Offset hw);

    /// Forgets producers that were last heard of `expiration` or longer before `now`, unless they
    /// have an open transaction.
    void remove_expired(WallTime now, Duration expiration);

    const Producers& producers() const { return producers_; }
    void clear();
    /// Equal for replicas that agree on each producer's epoch and last batch.
    std::uint64_t hash() const;

    /// The file `<offset>.snapshot` of Kafka: version 1, CRC-32C, then one entry a producer.
    Bytes encode_snapshot() const;
    /// Replaces the state. Error: corrupt, and the state is empty.
    std::expected<void, LogError> decode_snapshot(BytesView bytes);

private:
    struct Verification {
        std::uint64_t guard = 0;
        ProducerEpoch epoch;
        Sequence lowest_sequence;
        bool bumps_epoch = false;
        WallTime since;
    };

    std::expected<void, LogError> check_sequence(const BatchView& batch,
                                                 const ProducerState* state) const;
    TxnEffect end_transaction(const BatchView& batch);

    Producers producers_;
    std::set<Offset> open_;                  ///< first offsets
    std::map<Offset, Offset> unreplicated_;  ///< first offset to marker
    std::map<ProducerId, Verification> verifications_;
    std::uint64_t last_guard_ = 0;
};

}  // namespace brokerscope::core
