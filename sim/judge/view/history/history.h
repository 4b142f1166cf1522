#pragma once
// What a picture needs beyond the `ClusterView`: which records each message carries, and what
// clients and coordinators have done so far. Every entry has its event, so one history serves any
// moment up to its latest, and a seek backward costs nothing.

#include "sim/events/record_id.h"
#include "sim/judge/view/cluster_view.h"
#include "sim/judge/view/series.h"

#include <string>
#include <tuple>

namespace brokerscope::sim {

/// One partition's records in a Produce request, in its response, or in a Fetch response.
struct Cargo {
    static constexpr std::int64_t named_max = 3;

    trace::Partition partition;
    std::vector<RecordId> records;  ///< the first `named_max`; not empty
    std::int64_t count = 0;
    core::Offset offset{-1};  ///< of the first, in a Fetch response
    std::int32_t attempt = 1;
    core::ErrorCode error = core::ErrorCode::none;
    trace::ContentHash content = {};  ///< of the batch, in a Produce request
};

struct History {
    enum class Step : std::uint8_t {
        sent,
        acked,
        retried,
        failed,
        unknown,  ///< it failed, but may be in the log
        dropped,  ///< it was in the buffer when its producer crashed
    };
    struct Records {
        RecordId first;
        std::int32_t count = 0;
        core::ErrorCode error = core::ErrorCode::none;
    };
    /// A record in a consumer.
    struct Delivery {
        RecordId record;
        trace::Partition partition;
        core::Offset offset;
        trace::Name node;
        std::int32_t worker = 0;
        core::Instant began = {};  ///< its processing
    };
    struct Polled {
        Delivery delivery;
        std::size_t oldest = 0;  ///< when it was polled, all entries before this index were gone
        trace::EventId taken = trace::no_event;
        trace::EventId gone = trace::no_event;
    };
    struct Row {
        RecordId record;
        bool is_undone = false;
    };
    struct Call {
        trace::RecordNumber record;
        trace::EventId answer = trace::no_event;
        core::Instant answered = {};
        bool has_failed = false;
    };
    struct MetadataBatch {
        core::Offset base;
        std::int32_t count = 0;
        core::LeaderEpoch epoch;
        bool is_committed = false;
    };
    struct LostMessage {
        MessageView message;
        trace::EventId event;
        core::Instant time;
    };
    /// Records that a broker has not appended or rejected yet, or that a consumer has fetched.
    struct Arrival {
        trace::Message message;
        std::size_t cargo = 0;  ///< its place among those of the message
        trace::EventId event;
        core::Instant time;
        trace::EventId gone = trace::no_event;  ///< only from a broker
    };
    using ClientPartition = std::pair<trace::Name, trace::Partition>;
    /// A reader is a group, or a consumer without one.
    using ReaderPartition = std::pair<std::string, trace::Partition>;
    using Batch = std::tuple<trace::Partition, core::Offset, core::LeaderEpoch>;

    std::map<trace::MessageId, std::vector<Cargo>> cargo;
    std::vector<LostMessage> lost;
    std::vector<Arrival> arrivals;
    Series<ClientPartition, std::monostate> fetch_resets;  ///< what it had fetched is discarded

    std::map<trace::Name, std::vector<std::uint64_t>> keys;  ///< hashes, by record number
    std::map<Batch, core::Sequence> sequences;               ///< of each batch's first record
    std::map<Batch, trace::Partition> strays;  ///< where a batch in the wrong log was sent to
    Series<std::pair<trace::Name, Step>, Records> sends;
    Series<ClientPartition, core::ErrorCode> retry_errors;  ///< until a batch is acked
    Series<ClientPartition, core::BrokerId> believed_leaders;
    Series<trace::Partition, core::ErrorCode> produce_errors;
    Series<trace::Partition, core::Offset> deduplicated;

    Series<trace::Name, Polled> polled;  ///< only of consumers that process records
    /// The last thing that a reader does with a record: its side effect, its processing or its
    /// poll.
    Series<ReaderPartition, Delivery> handled;
    Series<ReaderPartition, Delivery> recognized;  ///< found in the deduplication table
    Series<trace::Name, core::ErrorCode> commit_errors;
    /// What a consumer does between its records. Automatic commits are not among it.
    enum class Turn : std::uint8_t { started, committing, committed, ended };
    Series<trace::Name, Turn> turns;
    Series<trace::Name, Row> rows;                            ///< by table
    Series<std::pair<trace::Name, trace::Name>, Call> calls;  ///< by caller and service

    /// A member of a classic group waits from its JoinGroup request until its next heartbeat.
    enum class Join : std::uint8_t { none, waiting };
    Series<trace::Name, trace::GroupRebalancing> rebalances;  ///< by group
    /// By group: the client that holds the partition; empty while none does.
    Series<std::pair<trace::Name, trace::Partition>, trace::Name> owners;
    Series<trace::Name, Join> joins;   ///< by client
    Series<trace::Name, bool> frozen;  ///< whether its process is paused

    Series<trace::Name, trace::TxnChanged> transactions;  ///< by transactional ID
    Series<trace::Name, trace::VoteCast> votes;           ///< granted, by voter; no pre-votes
    Series<trace::Name, MetadataBatch> metadata;          ///< by controller
    Series<std::monostate, std::pair<trace::Name, core::LeaderEpoch>> quorum_leaders;

    /// 0: it has none.
    std::uint64_t key_of(RecordId record) const;
    /// Why the producer retries a batch that is still in its buffer; `none`: it retries none.
    core::ErrorCode retry_error(const ProducerView& producer, trace::EventId now) const;
};

/// The records in a producer's buffer, which stay there until they are acked or have failed.
std::vector<RecordId> buffered_records(const ProducerView& producer);

}  // namespace brokerscope::sim
