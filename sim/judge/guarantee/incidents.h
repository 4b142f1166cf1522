#pragma once
// Facts that are collected during a run, from which the detectors (detectors.h) find its incidents.

#include "core/trace/events.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace trace = core::trace;

/// A failure of one node.
struct Hit {
    enum class Kind : std::uint8_t { crash, power_loss, wipe, disk_failure, corruption };
    Kind kind = Kind::crash;
    trace::Name node;
    trace::EventId event = trace::no_event;
};

/// Without KIP-966, a replica that was only fenced cannot be elected, and counts as failed. This
/// tells whether real failures alone were too many.
inline bool are_too_many(std::span<const Hit> hits, std::int32_t min_insync_replicas) {
    std::set<trace::Name> nodes;
    for (const Hit& hit : hits) nodes.insert(hit.node);
    return std::ssize(nodes) >= min_insync_replicas;
}

/// A batch that a leader appended.
struct LeaderWrite {
    trace::Partition partition;
    core::Offset base_offset;
    std::int32_t count = 0;
    core::LeaderEpoch epoch;
    trace::ContentHash content;
    core::ProducerId producer_id;
    trace::EventId event = trace::no_event;
    trace::Name leader = {};
};

/// A replica that could lack committed records became the leader, or no replica has them anymore.
/// Records that earlier leaders wrote at `from` or later may be gone.
struct LogLoss {
    enum class Cause : std::uint8_t {
        unclean_election,  ///< allowed by the configuration, or forced by a fault
        too_many_failures,
        defect,          ///< an invariant was violated
        minimum_raised,  ///< the controller and the leader had different min.insync.replicas
        elr_cleared,     ///< a complete replica was no longer eligible when the others failed
    };
    trace::Partition partition;
    Cause cause = Cause::defect;
    core::Offset from;
    core::LeaderEpoch epoch;  ///< of the new leader
    trace::EventId event = trace::no_event;
    /// False: the new leader had all committed records, but its predecessor could still acknowledge
    /// more.
    bool lost_records = true;
    std::vector<Hit> hits;  ///< on its replicas, since each was last in sync
};

/// Something that defeats the sequence numbers of an idempotent producer in one partition.
struct SequenceBreak {
    enum class Kind : std::uint8_t {
        first_batch_overtaken,
        retry_forgotten,
        retry_renumbered,
        producer_expired,
        producer_deleted,  ///< a replica rebuilt its producer state after records were deleted
    };
    Kind kind = Kind::first_batch_overtaken;
    core::ProducerId producer_id = core::no_producer_id;  ///< none: any producer
    trace::EventId event = trace::no_event;
    core::Offset log_start;  ///< of `producer_deleted`: only producers without a later batch
};

/// The time during which a broker takes itself for a partition's leader, unless its process ends.
struct Leadership {
    trace::Name node;
    core::LeaderEpoch epoch;
    trace::EventId from = trace::no_event;
    trace::EventId to = trace::no_event;
};

/// The start of the leader that the controller has chosen.
struct LeaderStart {
    trace::EventId event = trace::no_event;
    core::Offset log_end;
};

/// A file that reads differently from what its disk acknowledged, from `hit.event` on.
struct DamagedFile {
    trace::Name file;
    Hit hit;
};

struct ProcessEnd {
    trace::EventId event = trace::no_event;
    bool crashed = false;
};

/// A commit that a consumer sent while it closed with a record that was still failing.
struct ClosingCommit {
    trace::Partition partition;
    core::Offset offset;
    trace::EventId event = trace::no_event;
};

struct Incidents {
    std::vector<LeaderWrite> writes;
    std::vector<LogLoss> losses;
    std::map<trace::Partition, std::vector<LeaderStart>> leader_starts;
    std::map<trace::Partition, std::vector<Leadership>> leaderships;
    std::map<trace::Partition, std::vector<SequenceBreak>> sequence_breaks;
    /// By client and partition: when it sent a new batch with a sequence number that was already in
    /// the log, after a failed batch of the same epoch.
    std::map<std::pair<trace::Name, trace::Partition>, std::vector<trace::EventId>>
        sequences_reused = {};

    std::vector<DamagedFile> damaged_files;
    std::map<trace::Partition, Hit> damaged_replicas;  ///< the first of each partition
    /// Partitions whose damaged replica has been the leader, so that clients and followers read it.
    std::map<trace::Partition, Hit> damaged_leaders;
    std::optional<Hit> damaged_controller;
    std::map<trace::Name, trace::EventId> wiped;

    std::map<trace::Name, std::vector<trace::EventId>> topic_deletions;
    /// By broker and partition: when it last deleted the log of a deleted topic.
    std::map<std::pair<trace::Name, trace::Partition>, trace::EventId> log_deletions;
    std::set<trace::Partition> reassigned;

    std::map<trace::Name, trace::EventId> first_starts;
    /// For each node: how its processes ended, in order.
    std::map<trace::Name, std::vector<ProcessEnd>> process_ends;
    std::map<trace::Name, std::vector<ClosingCommit>> closing_commits;  ///< by consumer
    /// By consumer, partition and offset: when it first failed to process that record.
    std::map<std::tuple<trace::Name, trace::Partition, core::Offset>, trace::EventId>
        first_failures;
    /// By consumer: when it last exceeded max.poll.interval.ms, if it continued after that.
    std::map<trace::Name, trace::EventId> last_overruns;
    /// By client: when a commit was handled, and when the last one that it had overtaken was.
    std::map<trace::Name, std::map<trace::EventId, trace::EventId>> commits_overtaken;
    /// By client and partition: when it sent a batch with another producer epoch than before.
    std::map<std::pair<trace::Name, trace::Partition>, std::vector<trace::EventId>> epoch_changes;
    std::set<trace::Name> busy_at_end;  ///< when the time to settle ran out
    /// By group and partition: when its committed offset expired, in order.
    std::map<std::pair<trace::Name, trace::Partition>, std::vector<trace::EventId>> offsets_expired;
    /// By group, partition and client: the highest offset that it committed. A commit that a new
    /// coordinator found in its log has no client, and counts only if it changed the offset.
    std::map<std::tuple<trace::Name, trace::Partition, trace::Name>, core::Offset> highest_commits;
    /// By fault action: the `batch.failed` events over a response that such a fault had hit.
    std::map<trace::Name, std::set<trace::EventId>> failed_by_fault;
    /// By client and broker: when an OffsetForLeaderEpoch response arrived, in order.
    std::map<std::pair<trace::Name, trace::Name>, std::vector<trace::EventId>> validations;
    /// By action and target, as in `fault.fired`: when such a fault fired, in order.
    std::map<std::pair<trace::Name, trace::Name>, std::vector<trace::EventId>> faults_fired;

    /// Side effects and their times, at most one for each `effect_time_step`.
    std::vector<std::pair<trace::EventId, core::Instant>> effect_times;
    static constexpr core::Duration effect_time_step = core::milliseconds(10);
};

}  // namespace brokerscope::sim
