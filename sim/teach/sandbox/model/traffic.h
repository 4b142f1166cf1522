#pragma once
// The messages that a picture shows: those that carry records, their acks, and offset commits.

#include "sim/judge/view/record_ledger.h"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <vector>

namespace brokerscope::sim::sandbox {

struct Parcel {
    enum class Kind : std::uint8_t { produce, ack, replicate, fetch, commit, commit_ack };
    Kind kind = Kind::produce;
    trace::MessageId message;
    trace::Name from;
    trace::Name to;
    trace::Partition partition;  ///< none for a commit
    RecordId first;
    std::int64_t count = 0;
    core::Offset offset{-1};  ///< of `first`, in a fetch response
    core::ErrorCode error = core::ErrorCode::none;
    core::Instant sent;
    std::optional<core::Instant> dropped;  ///< it stays for a while, to be seen
};

class Traffic {
public:
    /// Pre: `view` and `ledger` have everything up to and including `event`.
    void apply(const trace::Event& event, const ClusterView& view, const RecordLedger& ledger);
    /// A message with records of several partitions is several parcels.
    std::span<const Parcel> parcels() const { return parcels_; }

private:
    using Request = std::tuple<trace::Name, trace::Name, std::int32_t>;  // client, broker, ID

    void note_batch(const trace::Event& event, const trace::BatchSent& sent,
                    const ClusterView& view);
    void send_produce(const trace::Message& message, core::Instant now);
    void send_records(const trace::Message& message, const ClusterView& view,
                      const RecordLedger& ledger);
    core::Offset next_wanted(const ReplicaView& leader, trace::Name reader,
                             const ClusterView& view) const;
    void forget_old(core::Instant now);

    std::vector<Parcel> parcels_;
    std::multimap<Request, Parcel> requests_;
    /// By consumer: the end of what it has been sent, which it may not have polled yet.
    std::map<std::pair<trace::Name, trace::Partition>, core::Offset> fetched_;
};

}  // namespace brokerscope::sim::sandbox
