#pragma once
// The events of a trace that belong to a few records.
//
// A record is its sender and its number. It is followed into a batch, from the batch into a
// request, and from the request to the offset and leader epoch at which a leader wrote it. Bytes
// are never compared, because different records can have equal bytes.

#include "sim/judge/trace/trace_index.h"

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace brokerscope::sim::narrative {

/// Where a leader wrote a record.
struct Placement {
    trace::Partition partition;
    core::Offset offset{-1};
    core::LeaderEpoch epoch;
};

/// An event about one of the records.
struct Touch {
    Place place = no_place;
    std::size_t record = 0;   ///< index into `Trail::fates`
    core::Offset offset{-1};  ///< of the record, if the event shows one
};

/// What became of a record over the whole run.
struct Fate {
    RecordId id;
    std::string label;           ///< `shop/3`
    trace::Partition partition;  ///< of its last send; no topic if it never reached a batch
    bool has_key = false;
    std::int32_t sends = 0;     ///< calls of send()
    std::int32_t attempts = 0;  ///< Produce requests
    bool acknowledged = false;
    Place first = no_place;
    Place last_send = 0;
    std::vector<Placement> writes;
    std::vector<Placement> readable;  ///< at the end of the run, and not aborted
    std::vector<trace::Name> polled_by;
    std::set<trace::Name> processed_by;
    bool is_aborted = false;  ///< the final log has it in an aborted transaction
    std::set<std::tuple<trace::Partition, core::Offset, core::LeaderEpoch>> polled_copies;
};

struct Trail {
    std::vector<Fate> fates;
    std::vector<Touch> touches;  ///< in trace order
    /// The brokers that ever hosted each partition.
    std::map<trace::Partition, std::set<trace::Name>> replicas;
    /// The groups that each client joined or committed for, first use first.
    std::map<trace::Name, std::vector<trace::Name>> groups;
};

/// `found_at`: where a consumer found the first record, if no request to that partition had it.
Trail follow_records(TraceReader& reader, const std::vector<RecordId>& records,
                     const std::optional<Placement>& found_at = std::nullopt);

/// The records that processors sent to `topic` as results of `source`, in order.
std::vector<RecordId> outputs_of(TraceReader& reader, RecordId source, trace::Name topic);

/// The record that a leader last wrote at `offset`, up to the event at `until`.
std::optional<RecordId> record_written_at(TraceReader& reader, trace::Partition partition,
                                          core::Offset offset, Place until);

}  // namespace brokerscope::sim::narrative
