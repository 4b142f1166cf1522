#pragma once
// Answers about one run that the allowances need: where a record was written, what hit that
// partition, what a group's position jumped over, and what was still broken at the end.
//
// A record with the number 0 stands for "any record of this client". An answer about it is yes if
// it could be yes for some record.

#include "sim/events/impairments.h"
#include "sim/judge/check/checks.h"
#include "sim/judge/guarantee/circumstances.h"
#include "sim/judge/guarantee/incident_index.h"
#include "sim/judge/guarantee/terms.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

namespace brokerscope::sim {

/// The state of the cluster when the final audit started.
struct RunEnding {
    bool settled = true;  ///< false: the scenario gave the run no time to settle
    Impairments impairments;
    /// Partitions with a running leader and at least min.insync.replicas in sync.
    std::set<trace::Partition> writable;
    /// Partitions without a leader whose replicas have lost data.
    std::vector<LogLoss> losses;
    /// Why Q-conv was not judged, and for which topic.
    std::string unsettled_because = {}, unsettled_topic = {};
};

/// Is one of the ordered `events` in [since, until]?
inline bool has_between(std::span<const trace::EventId> events, trace::EventId since,
                        trace::EventId until) {
    const auto first = std::ranges::lower_bound(events, since);
    return first != events.end() && *first <= until;
}

class RunRecord {
public:
    /// All arguments must outlive it.
    RunRecord(const scenario::Scenario& scenario, const ClientHistory& history,
              const trace::NameTable& names, const Circumstances& circumstances,
              const RunEnding& ending, const Terms& terms);

    const scenario::Scenario& scenario;
    const ClientHistory& history;
    const trace::NameTable& names;
    const Circumstances& circumstances;
    const Incidents& incidents;
    const RunEnding& ending;

    std::string partition_name(trace::Partition partition) const;
    std::string_view topic_of(PartitionIndex partition) const;
    /// The empty name if the run never mentioned this one.
    trace::Name name_of(std::string_view text) const;
    /// The partition of __consumer_offsets that stores the group's offsets.
    trace::Partition offsets_partition(const GroupTerms& group) const;
    const IncidentIndex& found() const { return found_; }
    /// Those during the run, followed by those of partitions that have no leader at its end.
    const std::vector<LogLoss>& losses() const { return losses_; }
    /// How a report words a loss, or a damaged disk.
    Allowance allowance_for(std::size_t index) const;
    Allowance corrupted(const Hit& hit, std::string subject) const;
    /// The failures behind `Allowance::incident`.
    std::vector<Hit> hits_of(std::int32_t incident) const;

    struct Write {
        core::Offset offset;
        const LeaderWrite* batch = nullptr;
    };
    /// Every batch that a leader of this partition appended, in order.
    std::span<const LeaderWrite* const> writes_to(trace::Partition partition) const;
    /// Every time that a leader of this partition appended the record, in order.
    std::vector<Write> writes_of(RecordSlot record, PartitionIndex partition) const;

    /// When a new leader first lacked the acknowledged record. `no_event` if none did.
    trace::EventId dropped_at(RecordSlot record, PartitionIndex partition) const;
    /// The first loss, corruption, topic deletion or late request at or after `event`, anywhere.
    trace::EventId next_incident(trace::EventId event) const;

    // Each of these gives the reason if what it describes happened, and otherwise nothing.

    /// The record was last written by a leader that had not learned of its topic's deletion yet.
    Allowance written_to_deleted_log(RecordSlot record, PartitionIndex partition) const;
    /// The record was written to the partition, and lost or corrupted by `until`.
    Allowance destroyed(RecordSlot record, PartitionIndex partition, trace::EventId until) const;
    /// Before `event`, a leader of the partition or the cluster's metadata was corrupted.
    Allowance corrupted(trace::Partition partition, trace::EventId event) const;
    /// Before `event`, the partition lost committed records at or below `offset`, or a corrupted
    /// replica led it. Without an offset, any loss counts; one before `since` does not.
    Allowance rewritten(trace::Partition partition, std::optional<core::Offset> offset,
                        trace::EventId event, trace::EventId since = trace::EventId{0}) const;
    /// Between `since` and `event`, the group's committed offset for the partition was lost or
    /// expired.
    Allowance offsets_lost(const GroupTerms& group, PartitionIndex partition, trace::EventId event,
                           trace::EventId since = trace::EventId{0}) const;
    /// Between `since` and `event`, such an incident hit the group in this partition.
    Allowance hit_group(IncidentKind kind, const GroupTerms& group, PartitionIndex partition,
                        trace::EventId event, trace::EventId since = trace::EventId{0},
                        std::optional<core::Offset> offset = std::nullopt) const;
    /// Before `event`, the partition's topic was deleted while it had records, or while one of
    /// these clients may have known it.
    Allowance deleted(PartitionIndex partition, std::span<const trace::Name> clients,
                      trace::EventId event) const;
    /// While the record was in flight, its producer's sequence numbers stopped working.
    Allowance sequence_broken(RecordSlot record, PartitionIndex partition,
                              std::span<const IncidentKind> kinds) const;
    /// The disk of one of these applications was corrupted or wiped before `event`.
    Allowance database_lost(std::span<const trace::Name> nodes, trace::EventId event) const;
    /// These clients could not finish before the run ended. They need the partitions in `needed`.
    Allowance unfinished(std::span<const trace::Name> clients,
                         std::span<const trace::Partition> needed) const;

    /// Every time that a member of the group set its position in the partition, in order.
    std::span<const PositionReset> resets_of(const GroupTerms& group,
                                             PartitionIndex partition) const;
    /// The first end of one of the node's processes after `event`, or null.
    const ProcessEnd* end_after(trace::Name node, trace::EventId event) const;
    /// An upper bound of the time between two side effects.
    core::Duration time_between(trace::EventId earlier, trace::EventId later) const;
    /// Has a fault with this action fired before `until`?
    bool has_fired(std::string_view action, trace::EventId until = trace::no_event) const;

private:
    /// Consecutive records of one client in one batch.
    struct WrittenRun {
        RecordSlot first;
        std::int32_t count = 0;
        Write write;  ///< of the first
    };
    struct WriteIndex {
        std::vector<WrittenRun> runs;  ///< by first record
        std::int32_t longest = 0;
    };
    const WriteIndex& index_of(PartitionIndex partition) const;
    bool has_only_deleted_batches(const LeaderWrite& own, const SequenceBreak& reload) const;
    bool is_server(trace::Name node) const { return servers_.contains(node); }

    std::vector<LogLoss> losses_;
    IncidentIndex found_;
    std::set<trace::Name> servers_;
    std::set<trace::EventId> incident_events_{trace::no_event};
    /// Built on demand: most runs have no violation.
    mutable std::map<PartitionIndex, WriteIndex> writes_;
    mutable std::map<trace::Partition, std::vector<const LeaderWrite*>> writes_by_name_;
};

}  // namespace brokerscope::sim
