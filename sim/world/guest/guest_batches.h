#pragma once
// Which business records a program from outside sends: `my-app/3` is the third that it sent first.
//
// A library tells nobody when it sends something again; its bytes do. A batch that had no success
// is kept until it has. An equal one (or one with its sequence number and records) is the same
// batch, sent again, also after a success. Other records with a used sequence number are new,
// although a broker drops them as a retry. A record that is equal in topic, key, value, headers and
// timestamp to one without success is that record, in whatever batch it comes: librdkafka puts back
// what failed among what is new.
// Neither holds across transactions: an application that repeats one sends new records.

#include "core/base/error_code.h"
#include "core/env/env.h"
#include "core/record/batch.h"
#include "sim/events/batch_contents.h"
#include "sim/world/guest/unconfirmed_records.h"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>

namespace brokerscope::sim {

struct GuestBatch {
    core::trace::Partition partition;
    core::trace::BatchNumber number;
    std::int32_t attempts = 0;
    core::SharedBytes records;
    core::ContentHash content;
    BatchContents contents;
    core::ErrorCode error = core::ErrorCode::none;  ///< why it had no success so far
    /// With idempotence: of its records without their timestamps, which a retry may renew.
    std::uint64_t digest = 0;
    bool is_of_earlier_life = false;  ///< its records may come again, but in a batch of this one
};

/// What a program has sent in all its process lives.
class GuestBatches {
public:
    /// Tells the batch in `records` as sent to `partition`, with all that is new in it; nothing if
    /// it is no batch that a broker would take, or one that had success.
    std::optional<GuestBatch> send(core::Tracer& tracer, core::trace::Partition partition,
                                   const core::SharedBytes& records);
    void succeed(const GuestBatch& batch);
    /// It had no success, or nobody will say: its program may send it again.
    void put_back(GuestBatch batch, core::ErrorCode error);
    /// The transaction of this producer has ended, so what had no success in it is given up.
    void end_transaction(core::Tracer& tracer, core::ProducerId producer);
    /// A new process numbers its batches from 1.
    void begin_life();
    /// The program seems gone, and what had no success ends without an outcome. It is remembered: a
    /// library that waits long between two connections comes back with it.
    void give_up(core::Tracer& tracer);
    const UnconfirmedRecords& unconfirmed() const { return unconfirmed_; }
    /// A client that closes a connection after a timeout may not have read its last responses.
    void doubt_recent_responses() { doubted_ = recent_.size(); }
    /// The first record of each acknowledged batch that then came again, and that of its
    /// repetition.
    const std::map<std::int64_t, std::int64_t>& repeated() const { return repeated_; }

private:
    /// Where in a producer's sequence a batch stands, and what it has there.
    struct Place {
        core::ProducerId producer;
        core::ProducerEpoch epoch;
        core::Sequence first;
        std::int32_t count = 0;
        std::uint64_t digest = 0;
        friend bool operator==(const Place&, const Place&) = default;
    };
    /// Nothing without idempotence.
    static std::optional<Place> place_of(const core::BatchView& batch, std::uint64_t digest);
    bool has_succeeded(core::trace::Partition partition, const std::optional<Place>& place) const;
    std::optional<GuestBatch> recall(core::trace::Partition partition, const core::BatchView& batch,
                                     core::ContentHash content, const std::optional<Place>& place);
    std::int64_t recall_record(core::trace::Partition partition, std::uint64_t hash);
    /// Its records are open no more. Returns how many were.
    std::int32_t close_records(const GuestBatch& batch);
    void report_failed(core::Tracer& tracer, const GuestBatch& batch, std::int32_t count) const;
    void forget_oldest();

    core::trace::BatchNumber next_batch_{1};
    std::int64_t next_record_ = 1;
    std::deque<GuestBatch> open_;  ///< without success, in the order in which that was known
    std::size_t open_bytes_ = 0;
    std::map<core::trace::Partition, std::deque<Place>> done_;  ///< the last ones with success
    /// Of the records in `open_`, made when one is looked for: hash to number, a partition at a
    /// time.
    std::map<core::trace::Partition, std::multimap<std::uint64_t, std::int64_t>> open_records_;
    UnconfirmedRecords unconfirmed_;
    struct Acknowledged {
        core::trace::Partition partition;
        core::ContentHash content;
        std::int64_t first = 0;
    };
    std::deque<Acknowledged> recent_;  ///< without idempotence, oldest first
    std::size_t doubted_ = 0;          ///< so many of them came before the end of a connection
    std::map<std::int64_t, std::int64_t> repeated_;
};

}  // namespace brokerscope::sim
