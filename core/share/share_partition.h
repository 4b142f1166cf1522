#pragma once
// The delivery state of one partition's records for one share group, at the partition's leader
// (SharePartition.java).
//
//    available ──acquire──▶ acquired ──accept──▶ acknowledged
//        ▲                   │    └────reject──▶ archived
//        └── release, expiry ┴── the same at the delivery limit ──▲
//
// Locks exist only here. A new leader knows how deliveries ended, but not those in progress.

#include "core/config/share_config.h"
#include "core/protocol/share/share_fetch.h"
#include "core/trace/tracer.h"

#include <map>
#include <ranges>
#include <span>

namespace brokerscope::core {

struct ShareMember {
    trace::Name id;
    trace::Name client;
};

/// The offsets [first, end) of a batch in the log.
struct ShareLogBatch {
    std::int64_t first = 0;
    std::int64_t end = 0;
    bool is_aborted = false;  ///< and the group reads only committed records
};

struct ShareDemand {
    ShareMember member;
    std::int64_t max_records = 0;  ///< exceeded to complete a batch, unless `is_record_limit`
    std::int64_t batch_size = 0;
    bool is_record_limit = false;
};

class SharePartition {
public:
    /// The states to store at the share coordinator.
    using Write = std::vector<StateBatch>;

    /// `tracer` outlives it. `stored` is ordered, as the coordinator returns it.
    SharePartition(Tracer& tracer, const trace::ShareLoaded& loaded, const Write& stored);

    /// Applies to the calls that follow. Existing locks keep their deadlines.
    void configure(const ShareSettings& settings) { settings_ = settings; }

    std::int64_t start_offset() const { return start_; }
    /// No offset from here on has been delivered.
    std::int64_t end_offset() const {
        return spans_.empty() ? start_ : spans_.rbegin()->second.end;
    }
    /// The offsets after the start offset that are accepted or archived, or about to be.
    std::int32_t complete_count() const;
    /// The first offset to deliver; nothing while the in-flight limit allows no more.
    std::optional<std::int64_t> next_offset() const;
    /// When the next lock expires.
    Instant due() const;

    /// Pre: `batches` were read from `next_offset()`, and there is one.
    std::vector<AcquiredRecords> acquire(const ShareDemand& demand,
                                         std::span<const ShareLogBatch> batches, Instant now);

    // These two take effect when `complete` is called for their write. Until then, the records stay
    // locked.

    /// Pre: the batches are well formed. After an error, only renewals have taken effect.
    std::expected<Write, ErrorCode> acknowledge(const ShareMember& member,
                                                std::span<const AcknowledgementBatch> batches,
                                                Instant now);
    Write release_all(const ShareMember& member);
    void complete(const Write& write, bool is_stored);

    /// Takes effect immediately, whether or not its write succeeds.
    Write expire(Instant now);
    /// The log now starts at `offset`.
    void skip_to(std::int64_t offset);

private:
    struct Ending {
        DeliveryState state;
        trace::ShareCause cause;
    };
    /// Consecutive offsets in the same state.
    struct Span {
        std::int64_t end = 0;
        /// The range in which they were first delivered (InFlightBatch), and are delivered again.
        std::int64_t batch_first = 0;
        std::int64_t batch_end = 0;
        DeliveryState state = DeliveryState::available;
        std::int16_t deliveries = 0;
        ShareMember holder = {};
        Instant expires = {};
        std::optional<Ending> pending = {};  ///< is being stored

        bool is_held() const { return state == DeliveryState::acquired && !pending; }
    };
    using Spans = std::map<std::int64_t, Span>;
    using Entry = Spans::value_type;
    class Acquisition;

    /// The spans in [first, end), which are split at both ends if necessary.
    std::ranges::subrange<Spans::iterator> isolate(std::int64_t first, std::int64_t end);
    bool covers(std::int64_t offset) const;
    Ending release_for(const Span& span, trace::ShareCause cause) const;
    ErrorCode acknowledge(const ShareMember& member, const AcknowledgementBatch& batch, Instant now,
                          Write& write);
    bool acknowledge(Entry& entry, AcknowledgeType type, Instant now, Write& write);
    static void add_to(Write& write, const Entry& entry, Ending ending);
    void end_delivery(Entry& entry, Ending ending);
    void archive_missing(std::int64_t first, std::int64_t end, trace::ShareCause cause);
    void advance();

    Tracer& tracer_;
    trace::Name group_;
    trace::Partition partition_;
    ShareSettings settings_;
    std::int64_t start_;
    Spans spans_;  ///< by first offset. An offset without a span is available, with no deliveries.
};

}  // namespace brokerscope::core
