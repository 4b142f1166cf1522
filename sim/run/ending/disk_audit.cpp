#include "sim/run/ending/disk_audit.h"

#include "core/log/log_manager.h"
#include "core/log/stored_log.h"
#include "sim/run/builder.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim {

std::vector<core::StoredFile> stored_files(World& world, NodeId node,
                                           const core::TopicPartition& partition) {
    const auto directory =
        world.find_log(node, fmt::format("{}-{}", partition.topic, partition.partition));
    if (!directory) return {};
    const Disk& disk = world.disk(node, *directory);
    std::vector<core::StoredFile> files;
    for (const std::string& name : disk.list(*directory)) {
        const InodePointer inode = disk.find(*directory + '/' + name);
        if (inode == nullptr) continue;
        files.push_back({.name = name,
                         .size = inode->content.size(),
                         .read = [inode](std::int64_t position, std::int64_t count) {
                             return inode->content.read(position, count);
                         }});
    }
    return files;
}

namespace {

/// The batches that the trace tells of, met by those of the files.
class ToldLog {
public:
    /// `may_know_less`: the process died, perhaps in the middle of a write that nobody tells of.
    /// What lies below `clean_to` was compacted, maybe.
    ToldLog(const TracedLog& log, core::Offset clean_to, bool may_know_less)
        : start_(std::max(log.start(), clean_to)),
          batches_(log.batches()),
          may_know_less_(may_know_less) {}

    std::optional<std::string> meet(const core::BatchView& batch) {
        // A file may begin with batches that the log no longer shows.
        if (batch.next_offset() <= start_) return std::nullopt;
        pass_over(batch.base_offset());
        if (met_ == batches_.size()) {
            if (may_know_less_) return std::nullopt;
            return fmt::format("the batch at offset {} was never written",
                               batch.base_offset().value);
        }
        const TracedLog::Batch& told = batches_[met_];
        const bool is_same =
            batch.base_offset() == told.base && batch.next_offset() == told.end() &&
            batch.leader_epoch() == told.epoch && core::content_hash(batch) == told.content;
        if (!is_same)
            return fmt::format("the batch differs from the one written at offset {}",
                               told.base.value);
        ++met_;
        return std::nullopt;
    }
    /// The first batch below `end` that no file has.
    std::optional<std::string> missing(core::Offset end) {
        pass_over(start_);
        if (met_ == batches_.size() || batches_[met_].end() > end) return std::nullopt;
        return fmt::format("the batch that was written at offset {} is missing",
                           batches_[met_].base.value);
    }

private:
    /// Files need not have what lies before the log's start, and before `offset`.
    void pass_over(core::Offset offset) {
        while (met_ < batches_.size() && batches_[met_].end() <= std::min(start_, offset)) ++met_;
    }

    core::Offset start_;
    const std::vector<TracedLog::Batch>& batches_;
    bool may_know_less_;
    std::size_t met_ = 0;
};

/// What is wrong with one replica's files, each a sentence part.
std::vector<std::string> judge(const std::vector<core::StoredFile>& files,
                               const Invariants::Storage& left, bool stopped_well) {
    const bool is_whole = left.is_open || stopped_well;
    ToldLog told(left.log, left.clean_to, !is_whole);
    std::vector<std::string> wrong;
    const auto faults = core::inspect_stored_log(
        files, {.log_start = left.log.start(),
                .may_be_torn = !is_whole,
                .judges_index = is_whole,
                .meet = [&told](const core::BatchView& batch) { return told.meet(batch); }});
    // The next start cuts at the first damage, wherever it is.
    if (!left.was_hit)
        for (const core::StoredFault& fault : faults)
            wrong.push_back(
                fmt::format("file {}, byte {}: {}", fault.file, fault.position, fault.what));
    if (!wrong.empty()) return wrong;
    if (auto missing = told.missing(left.was_hit ? left.synced : left.log.end()))
        wrong.push_back(std::move(*missing));
    return wrong;
}

/// Did its last process leave every log directory in good order?
bool has_marker(World& world, NodeId node) {
    return std::ranges::all_of(world.disks(node), [&](DiskId disk) {
        const auto paths = world.disk(disk).paths();
        return std::ranges::any_of(paths, [](const std::string& path) {
            return path.ends_with(core::LogManager::clean_marker);
        });
    });
}

}  // namespace

std::vector<DiskFinding> audit_replicas(World& world, const scenario::Scenario& scenario,
                                        const Invariants& invariants) {
    std::vector<DiskFinding> found;
    for (const scenario::Broker& broker : scenario.cluster.brokers) {
        const NodeId machine = world.node(broker.id);
        const bool stopped_well = has_marker(world, machine);
        const trace::Name* node = world.names().find(broker.id);
        for (const core::TopicPartition& partition : partitions_of(scenario)) {
            const trace::Name* topic = world.names().find(partition.topic);
            if (node == nullptr || topic == nullptr) continue;
            const auto left = invariants.storage_of({*topic, partition.partition}, *node);
            if (!left) continue;
            for (const std::string& wrong :
                 judge(stored_files(world, machine, partition), *left, stopped_well))
                found.push_back({{*topic, partition.partition},
                                 *node,
                                 fmt::format("on the disk of {}, {}, {}", broker.id,
                                             to_string(partition), wrong)});
        }
    }
    return found;
}

std::vector<std::string> audit_disks(World& world, const scenario::Scenario& scenario,
                                     const Invariants& invariants) {
    std::vector<std::string> found;
    for (DiskFinding& finding : audit_replicas(world, scenario, invariants))
        found.push_back(std::move(finding.what));
    return found;
}

std::vector<Unread> batches_on_disks(World& world, const scenario::Scenario& scenario,
                                     const ClientHistory& history) {
    std::vector<Unread> found;
    std::set<PartitionIndex> used;
    for (const BatchState& batch : history.batches()) used.insert(batch.partition);
    for (const PartitionIndex index : used) {
        if (history.audit()[index].readable || history.is_deleted(index)) continue;
        const trace::Partition partition = history.partitions()[index];
        const core::TopicPartition name{std::string(world.names().text(partition.topic)),
                                        partition.index};
        const core::StoredLogRules rules{
            .may_be_torn = true, .judges_index = false, .meet = [&](const core::BatchView& batch) {
                if (!batch.is_control())
                    found.push_back({partition, batch.base_offset(), batch.last_offset_delta() + 1,
                                     core::content_hash(batch)});
                return std::optional<std::string>{};
            }};
        for (const scenario::Broker& broker : scenario.cluster.brokers)
            (void)core::inspect_stored_log(stored_files(world, world.node(broker.id), name), rules);
    }
    return found;
}

}  // namespace brokerscope::sim
