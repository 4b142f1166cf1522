// The invariants when a log gets shorter: truncation, retention, compaction and recovery. See
// invariants.h.

#include "sim/judge/invariant/broker_number.h"
#include "sim/judge/invariant/invariants.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// A replica rebuilds its producer state when it loads or truncates its log. It first deletes the
/// snapshots at or below the log start offset (ProducerStateManager.truncateAndReload).
void note_reload(const trace::Event& event, trace::Partition partition, core::Offset log_start,
                 Incidents& incidents) {
    if (log_start == core::Offset{0}) return;
    incidents.sequence_breaks[partition].push_back(
        {.kind = SequenceBreak::Kind::producer_deleted, .event = event.id, .log_start = log_start});
}

}  // namespace

void Invariants::on(const trace::Event& event, const trace::LogTruncated& fact) {
    if (names_.text(fact.partition.topic) == "__cluster_metadata") return;
    PartitionModel& model = this->model(fact.partition);
    Replica& replica = model.replicas[event.node];
    const bool in_sync = model.isr.contains(number_of_broker(names_.text(event.node)));
    // An empty log that moves its start back removes no record.
    if (in_sync &&
        std::max(fact.to, replica.log.start()) < std::min(model.true_hw, replica.log.end()) &&
        !is_exempt_by_loss(Invariant::trunc, fact.partition, model))
        broke(Invariant::trunc, event,
              fmt::format("{} is in the ISR and truncated {} to offset {}, but records below "
                          "offset {} are committed",
                          node_name(event), name(fact.partition), fact.to.value,
                          model.true_hw.value));
    // The kernel may have written the records to the disk, so this does not depend on a flush.
    const core::Offset end = replica.log.end();
    if (fact.to < end && (!replica.uncut || replica.uncut->log.end() < end))
        replica.uncut = {.log = replica.log, .producers = replica.producers};
    replica.truncate(fact.to);
    const bool begins_anew = fact.to > fact.from;  // behind what its leader has let go
    if (replica.log.end() != fact.to || begins_anew) {
        replica.log.restart_at(fact.to);
        replica.synced = core::Offset{0};  // its new, empty segment is not on the disk yet
    }
    replica.hw = begins_anew ? fact.hw : std::min(replica.hw, fact.to);
    replica.synced = std::min(replica.synced, fact.to);
    note_reload(event, fact.partition, replica.log.start(), circumstances_.incidents);
}

void Invariants::on(const trace::Event& event, const trace::LogStartAdvanced& fact) {
    PartitionModel& model = this->model(fact.partition);
    Replica& replica = model.replicas[event.node];
    if (fact.log_start_offset > replica.hw)
        broke(
            Invariant::log, event,
            fmt::format("{} advanced the log start offset of {} to {}, past its high watermark {}",
                        node_name(event), name(fact.partition), fact.log_start_offset.value,
                        replica.hw.value));
    replica.log.begin_at(fact.log_start_offset);
    // Who never saw those records does not know their producers.
    model.forgets_producers = true;
    if (fact.log_start_offset <= model.kept_from) return;
    model.kept_from = fact.log_start_offset;
    model.starts.emplace(model.kept_from, event.id);
}

/// Replicas are compacted at times of their own: what was is compared no more.
void Invariants::on(const trace::Event& event, const trace::LogShrunk& fact) {
    if (fact.bytes_after == 0) return;
    PartitionModel& model = this->model(fact.partition);
    model.clean_to = std::max(model.clean_to, fact.to);
    model.clean_since = event.id;
    model.forgets_producers = true;
}

void Invariants::on(const trace::Event& event, const trace::LogRecovered& fact) {
    // The metadata log is opened too; it is the controller's, and no partition of the cluster.
    if (names_.text(fact.partition.topic) == "__cluster_metadata") return;
    PartitionModel& model = this->model(fact.partition);
    // A broker may have deleted it just before it died. If it is a replica again, and a wipe or a
    // power loss explains the empty log, that failure still counts.
    const Replica& before = model.replicas[event.node];
    const bool has_lost_all =
        before.storage_lost && before.synced == core::Offset{0} && is_assigned(model, event.node);
    if (fact.log_end_offset == core::Offset{0} && !has_lost_all &&
        !model.isr.contains(number_of_broker(names_.text(event.node))))
        forget_if_removed(model, event.node);
    Replica& replica = model.replicas[event.node];
    replica.running = true;
    if (fact.clean && fact.cut_bytes > 0)
        broke(Invariant::disk, event,
              fmt::format(
                  "{} truncated {} bytes of {} during recovery, although it had shut down cleanly",
                  node_name(event), fact.cut_bytes, name(fact.partition)));
    replica.hw = fact.hw;
    if (!fact.clean) replica.ended_badly = true;
    if (fact.log_end_offset != replica.log.end())
        reopen(event, fact.partition, replica, fact.log_start_offset, fact.log_end_offset);
    // What was let go may come back with the files that had not been renamed.
    if (fact.log_start_offset < replica.log.start()) replica.log.begin_at(fact.log_start_offset);
    replica.storage_lost = false;
    replica.storage_open = true;
    note_reload(event, fact.partition, fact.log_start_offset, circumstances_.incidents);
}

}  // namespace brokerscope::sim
