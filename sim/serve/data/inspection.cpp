#include "sim/serve/data/inspection.h"

#include "core/log/checkpoint_file.h"
#include "core/log/log_manager.h"
#include "core/log/segment.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <deque>
#include <numeric>

namespace brokerscope::sim::data {

namespace {

constexpr std::string_view topic_id_opening = "version: 0\ntopic_id: ";
constexpr std::string_view start_offsets_checkpoint = "log-start-offset-checkpoint";

using CheckpointOffsets = std::map<core::TopicPartition, core::Offset>;

core::Offset checkpointed(const CheckpointOffsets& offsets, const core::TopicPartition& partition) {
    const auto found = offsets.find(partition);
    return found == offsets.end() ? core::Offset{0} : found->second;
}

struct StoredDirectory {
    std::string path;
    core::BrokerId broker;
    bool exists = false;
    bool is_clean = false;
    CheckpointOffsets high_watermarks = {};
    CheckpointOffsets recovery_points = {};
    CheckpointOffsets starts = {};
    std::set<std::string> folders = {};
};

/// Of a batch that compaction has not changed.
struct BatchStamp {
    core::Offset offset;
    core::LeaderEpoch epoch;
    std::uint32_t crc = 0;
};

struct StoredReplica {
    const StoredDirectory* directory = nullptr;
    bool is_eligible = false;  ///< to lead, so it must have every committed record
    ScanRules rules;
    ReplicaScan scan;
    std::string topic_id = {};
    std::vector<BatchStamp> batches = {};
    /// Why its log is not that of this partition. Then `scan` is empty.
    std::string foreign = {};

    void disown(std::string why) {
        foreign = std::move(why);
        scan = {.folder = std::string(scan.folder), .exists = true};
    }
    bool is_torn_by_kill() const { return scan.is_torn && !directory->is_clean; }
};

struct StoredPartition {
    core::TopicPartition name;
    AckedRange required;
    bool is_recorded = false;  ///< `required` is from the file, and not from the replicas
    std::vector<StoredReplica> replicas = {};
};

class PartitionInspector {
public:
    PartitionInspector(FolderReader& reader, const scenario::Cluster& cluster, bool keeps_ranges)
        : reader_(reader), cluster_(cluster), keeps_ranges_(keeps_ranges) {}

    Inspection run() {
        for (const scenario::Broker& broker : cluster_.brokers)
            for (const std::string& path : log_directories(broker)) read_directory(broker, path);
        const bool was_killed = std::ranges::any_of(
            directories_, [](const auto& one) { return one.exists && !one.is_clean; });
        inspect_metadata(reader_, cluster_, was_killed, found_);
        read_ranges();
        std::vector<StoredPartition> partitions = list_partitions();
        std::vector<StoredReplica*> replicas;
        for (StoredPartition& partition : partitions)
            for (StoredReplica& replica : partition.replicas) replicas.push_back(&replica);
        reader_.for_each(replicas.size(), [&](std::size_t i) {
            StoredReplica& replica = *replicas[i];
            replica.rules.on_batch = [&](const core::BatchView& batch) {
                if (batch.record_count() > batch.last_offset_delta() && !batch.has_delete_horizon())
                    replica.batches.push_back(
                        {batch.base_offset(), batch.leader_epoch(), batch.crc()});
            };
            replica.scan = scan_replica(reader_, std::string(replica.scan.folder), replica.rules);
            replica.topic_id = topic_id_in(replica.scan.folder);
        });
        for (StoredPartition& partition : partitions) decide(partition);
        for (const StoredDirectory& directory : directories_) {
            check_unknown_topics(directory);
            check_start_offsets(directory);
        }
        for (const auto& [path, count] : refilled_)
            found_.notes.push_back(
                fmt::format("{} is missing; restored its {} replica{} from the other brokers",
                            reader_.shown(path), count, count == 1 ? "" : "s"));
        found_.is_whole &= found_.losses.empty();
        return std::move(found_);
    }

private:
    CheckpointOffsets read_offsets(const std::string& directory, std::string_view name) const {
        CheckpointOffsets offsets;
        for (const auto& entry :
             reader_.checkpoint_entries(fmt::format("{}/{}", directory, name), 3))
            offsets[{entry[0], static_cast<std::int32_t>(core::number_of(entry[1]).value_or(0))}] =
                core::Offset{core::number_of(entry[2]).value_or(0)};
        return offsets;
    }

    void read_directory(const scenario::Broker& broker, const std::string& path) {
        const std::vector<std::string> folders = reader_.folders_in(path);
        directories_.push_back(
            {.path = path,
             .broker = broker.node_id,
             .exists = reader_.exists(path),
             .is_clean = reader_.exists(fmt::format("{}/{}", path, core::LogManager::clean_marker)),
             .high_watermarks = read_offsets(path, "replication-offset-checkpoint"),
             .recovery_points = read_offsets(path, "recovery-point-offset-checkpoint"),
             .starts = read_offsets(path, start_offsets_checkpoint),
             .folders = {folders.begin(), folders.end()}});
    }

    void read_ranges() {
        if (!keeps_ranges_) return;
        stored_ = read_acknowledged_offsets(reader_.root());
        const std::string path = reader_.shown(std::string(acknowledged_file));
        if (found_.metadata.brokers().empty() && !stored_.ranges.empty())
            found_.losses.push_back(fmt::format(
                "{} lists partitions, but the folders with the cluster metadata are missing",
                path));
        else if (!stored_.is_intact && !found_.metadata.brokers().empty())
            found_.notes.push_back(path +
                                   " is missing or damaged, so the replicas were only compared "
                                   "with each other and with their checkpoints");
    }

    std::string topic_id_in(const std::string& folder) const {
        const std::string text = reader_.text_of(folder + "/partition.metadata").value_or("");
        return text.starts_with(topic_id_opening) ? text.substr(topic_id_opening.size(), 22) : "";
    }

    std::vector<StoredPartition> list_partitions() const {
        std::vector<StoredPartition> partitions;
        for (const auto& [id, topic] : found_.metadata.topics()) {
            std::int32_t index = 0;
            for (const core::PartitionRegistration& state : topic.partitions) {
                StoredPartition partition{{topic.name, index++}, {core::to_string(id)}};
                const auto stored = stored_.ranges.find(partition.name);
                partition.is_recorded = stored != stored_.ranges.end() &&
                                        stored->second.topic_id == partition.required.topic_id;
                if (partition.is_recorded) partition.required = stored->second;
                for (const core::BrokerId broker : state.replicas)
                    add_replica(partition, state, broker);
                partitions.push_back(std::move(partition));
            }
        }
        return partitions;
    }

    void add_replica(StoredPartition& partition, const core::PartitionRegistration& state,
                     core::BrokerId broker) const {
        const std::string name =
            fmt::format("{}-{}", partition.name.topic, partition.name.partition);
        const StoredDirectory* home = nullptr;
        for (const StoredDirectory& directory : directories_)
            if (directory.broker == broker &&
                (home == nullptr || directory.folders.contains(name) ||
                 (!directory.exists && !home->folders.contains(name))))
                home = &directory;
        if (home == nullptr) return;  // DataFolder rejects a cluster that lacks a broker
        partition.replicas.push_back(
            {.directory = home,
             .is_eligible = core::contains(state.isr, broker) ||
                            core::contains(state.elr, broker) ||
                            core::contains(state.last_known_elr, broker),
             .rules = {.committed_end = partition.is_recorded
                                            ? partition.required.end
                                            : checkpointed(home->high_watermarks, partition.name),
                       .epoch_max = state.leader_epoch,
                       .trusted_end = home->is_clean
                                          ? core::Offset{INT64_MAX}
                                          : checkpointed(home->recovery_points, partition.name)},
             .scan = {.folder = home->path + '/' + name}});
    }

    /// The folder is from an earlier topic of the same name.
    bool is_obsolete(const StoredReplica& replica) const {
        return found_.deleted_topic_ids.contains(replica.topic_id);
    }

    /// Damage changes a few characters of a topic ID. Another topic's ID has few in common.
    void disown_foreign_replicas(StoredPartition& partition) const {
        const std::string& own = partition.required.topic_id;
        for (StoredReplica& replica : partition.replicas) {
            const std::string& id = replica.topic_id;
            const auto is_base64 = [](unsigned char c) {
                return std::isalnum(c) != 0 || c == '-' || c == '_';
            };
            if (is_obsolete(replica) || id.size() != own.size() ||
                !std::ranges::all_of(id, is_base64) ||
                std::inner_product(id.begin(), id.end(), own.begin(), 0, std::plus{},
                                   std::equal_to{}) > std::ssize(id) / 2)
                continue;
            replica.disown(fmt::format(
                "belongs to another data folder or topic: it has the topic ID {} instead of {}", id,
                own));
        }
    }

    /// The first offset at which no run of one cluster could have left these two replicas. One
    /// leader writes an offset only once, and two complete logs share what was acknowledged.
    std::optional<core::Offset> contradiction(const StoredPartition& partition,
                                              const StoredReplica& one,
                                              const StoredReplica& other) const {
        for (const StoredReplica* replica : {&one, &other})
            if (!replica->foreign.empty() || is_obsolete(*replica)) return std::nullopt;
        const AckedRange& required = partition.required;
        const bool are_complete = !gap_in(required, one) && !gap_in(required, other);
        auto theirs = other.batches.begin();
        for (const BatchStamp& ours : one.batches) {
            while (theirs != other.batches.end() && theirs->offset < ours.offset) ++theirs;
            // A damaged log can have met a batch at an offset that is not its own.
            if (theirs == other.batches.end() ||
                ours.offset >= std::min(one.scan.last.end, other.scan.last.end))
                break;
            if (theirs->offset == ours.offset && theirs->crc != ours.crc &&
                (theirs->epoch == ours.epoch || (are_complete && ours.offset < required.end)))
                return ours.offset;
        }
        return std::nullopt;
    }

    /// Copies of a data folder have the same IDs, but different records once both have been used.
    void disown_diverged_replicas(StoredPartition& partition) {
        const auto most_usual =
            std::ranges::min_element(partition.replicas, {}, [&](const StoredReplica& one) {
                return std::pair(
                    gap_in(partition.required, one).has_value() || one.batches.empty(),
                    std::ranges::count_if(partition.replicas, [&](const StoredReplica& other) {
                        return contradiction(partition, one, other).has_value();
                    }));
            });
        for (StoredReplica& replica : partition.replicas) {
            const auto offset = contradiction(partition, replica, *most_usual);
            if (!offset) continue;
            replica.disown(fmt::format("has other records than {} from offset {}",
                                       reader_.shown(most_usual->scan.folder), offset->value));
            found_.losses.push_back(
                fmt::format("{} {}. One of them may be from a copy of this data folder",
                            reader_.shown(replica.scan.folder), replica.foreign));
        }
    }

    /// Without a record of the acknowledgments, the replicas themselves are the only evidence.
    void infer_required(StoredPartition& partition) {
        AckedRange& required = partition.required;
        for (StoredReplica& replica : partition.replicas) {
            if (is_obsolete(replica)) continue;
            note_lone_index(replica.scan);
            const ReplicaScan& scan = replica.scan;
            const core::Offset start = checkpointed(replica.directory->starts, partition.name);
            if (!damage_in(partition, replica))
                required.start = std::max(
                    {required.start, scan.start, start <= scan.last.end ? start : core::Offset{0}});
            if (!replica.is_eligible) continue;
            if (scan.last.end > required.end) required.epoch = scan.last.epoch;
            required.end =
                std::max({required.end, scan.last.end,
                          checkpointed(replica.directory->high_watermarks, partition.name)});
        }
        found_.is_whole &= required.end == core::Offset{0} && stored_.is_intact;
    }

    /// Retention and compaction rename a segment before its index, and a kill can come in between.
    static void note_lone_index(ReplicaScan& scan) {
        for (const auto& [name, size] : scan.files) {
            const auto base = core::offset_in_file_name(name, ".index");
            if (!base || scan.damage) continue;
            const std::string segment = core::segment_file_name(*base, ".log");
            const auto first = scan.files.lower_bound(segment);
            if (first == scan.files.end() || !first->first.starts_with(segment))
                scan.damage = {scan.folder + '/' + segment, "is missing"};
        }
    }

    /// What is wrong with its files, whether or not records are missing.
    static std::optional<Damage> damage_in(const StoredPartition& partition,
                                           const StoredReplica& replica) {
        const ReplicaScan& scan = replica.scan;
        if (!replica.foreign.empty()) return Damage{scan.folder, replica.foreign};
        if (scan.last.end > core::Offset{0} && replica.topic_id != partition.required.topic_id)
            return Damage{scan.folder + "/partition.metadata",
                          "does not have the ID of the topic " + partition.name.topic};
        return replica.is_torn_by_kill() ? std::nullopt : scan.damage;
    }

    /// Which acknowledged records it lacks.
    std::optional<Damage> gap_in(const AckedRange& required, const StoredReplica& replica) const {
        const ReplicaScan& scan = replica.scan;
        if (required.end == core::Offset{0}) return std::nullopt;
        if (!scan.exists)
            return Damage{replica.directory->exists ? scan.folder : replica.directory->path,
                          "is missing"};
        if (is_obsolete(replica)) return Damage{scan.folder, "belongs to a deleted topic"};
        if (scan.segments.empty()) return Damage{scan.folder, "has no .log file"};
        if (scan.start > required.start)
            return Damage{scan.folder, fmt::format("has no segment for offsets {} to {}",
                                                   required.start.value, scan.start.value - 1)};
        if (scan.last.end < required.end)
            return scan.damage ? *scan.damage
                               : Damage{scan.last_path(),
                                        fmt::format("ends at offset {} instead of {}",
                                                    scan.last.end.value, required.end.value)};
        if (scan.has_batches && scan.last.epoch < required.epoch)
            return Damage{scan.last_path(), "ends with the records of an earlier leader"};
        return std::nullopt;
    }

    /// The replica with the most to offer; null if all belong to a deleted topic.
    const StoredReplica* best_of(const StoredPartition& partition) const {
        const auto rank = [&](const StoredReplica& one) {
            const bool is_complete = !gap_in(partition.required, one);
            return std::tuple{
                !is_obsolete(one), is_complete, is_complete && !damage_in(partition, one),
                one.scan.start <= partition.required.start && one.scan.has_batches, one.scan.last};
        };
        const auto best = std::ranges::max_element(partition.replicas, {}, rank);
        return best == partition.replicas.end() || is_obsolete(*best) ? nullptr : &*best;
    }

    /// Notes a loss if even `best` lacks something, and lowers what is required to what it has.
    void settle_for(StoredPartition& partition, const StoredReplica& best) {
        AckedRange& required = partition.required;
        const ReplicaScan& scan = best.scan;
        std::optional<Damage> lack = gap_in(required, best);
        if (lack && !best.foreign.empty()) lack = damage_in(partition, best);
        // Nothing tells how many records the damage hides, or whether a missing folder had any.
        if (!lack && !partition.is_recorded) lack = damage_in(partition, best);
        if (!lack && !stored_.is_intact && !partition.is_recorded &&
            std::ranges::none_of(partition.replicas,
                                 [](const auto& one) { return one.scan.exists; }))
            lack = Damage{scan.folder, "is missing"};
        if (!lack) return;
        const std::string said = reader_.shown(lack->path) + ' ' + lack->what;
        const std::string lost = lost_offsets(required, scan);
        const std::string name = core::to_string(partition.name);
        if (lost.empty()) {
            found_.losses.push_back(fmt::format("{}. No replica of {} is intact", said, name));
        } else {
            found_.losses.push_back(
                fmt::format("{}. No replica of {} has the acknowledged {}", said, name, lost));
        }
        required.start = std::min(std::max(required.start, scan.start), scan.last.end);
        required.end = scan.last.end;
        required.epoch = scan.last.epoch;
        reported_ = &best;
    }

    static std::string lost_offsets(const AckedRange& required, const ReplicaScan& scan) {
        std::vector<std::string> spans;
        const auto add = [&](core::Offset from, core::Offset to) {
            if (from < to) spans.push_back(fmt::format("{} to {}", from.value, to.value - 1));
        };
        add(required.start, std::min(scan.start, required.end));
        add(std::max(required.start, scan.last.end), required.end);
        return spans.empty() ? "" : fmt::format("offsets {}", fmt::join(spans, " and "));
    }

    void decide(StoredPartition& partition) {
        disown_foreign_replicas(partition);
        disown_diverged_replicas(partition);
        if (!partition.is_recorded) infer_required(partition);
        const StoredReplica* best = best_of(partition);
        if (best == nullptr) return;
        reported_ = nullptr;
        settle_for(partition, *best);
        for (const StoredReplica& replica : partition.replicas) {
            std::optional<Damage> problem = gap_in(partition.required, replica);
            if ((!problem && !is_obsolete(replica)) || !replica.foreign.empty())
                problem = damage_in(partition, replica);
            // The broker would truncate what is left of an acknowledged batch, and keep no copy.
            if (!problem && reported_ != nullptr) problem = replica.scan.damage;
            if (problem)
                restore_replica(partition, replica, *best, *problem);
            else
                keep_replica(replica);
        }
        found_.ranges[partition.name] = partition.required;
    }

    void restore_replica(const StoredPartition& partition, const StoredReplica& replica,
                         const StoredReplica& source, const Damage& problem) {
        found_.plan.replace(replica.scan.folder, source.scan,
                            std::string(topic_id_opening) + partition.required.topic_id);
        if (&replica == reported_) return;
        if (problem.path == replica.directory->path) {
            ++refilled_[problem.path];
            return;
        }
        found_.notes.push_back(
            fmt::format("{} {}; {}", reader_.shown(problem.path), problem.what,
                        &replica == &source
                            ? "kept the valid part, which has every acknowledged record"
                            : "restored the replica from " + reader_.shown(source.scan.folder)));
    }

    void keep_replica(const StoredReplica& replica) {
        const ReplicaScan& scan = replica.scan;
        if (scan.damage && &replica != reported_)
            found_.notes.push_back(
                fmt::format("{} ends with an incomplete batch; truncated it at offset {}",
                            reader_.shown(scan.damage->path), scan.last.end.value));
        if (scan.stale_file.empty()) return;
        for (const auto& [name, size] : scan.files)
            if (is_derived_file(name)) found_.plan.removed.push_back(scan.folder + '/' + name);
        found_.notes.push_back(reader_.shown(scan.stale_file) +
                               " does not match its log; rebuilt it");
    }

    /// A broker would take such a folder for a stray one, and its topic would be gone.
    void check_unknown_topics(const StoredDirectory& directory) {
        for (const std::string& name : directory.folders) {
            const std::size_t dash = name.rfind('-');
            const auto index = core::number_of(name.substr(dash + 1));
            if (dash == std::string::npos || !index || *index > INT32_MAX) continue;
            const core::TopicPartition partition{name.substr(0, dash),
                                                 static_cast<std::int32_t>(*index)};
            const std::string folder = directory.path + '/' + name;
            if (partition.topic == "__cluster_metadata" ||
                found_.metadata.find_partition(partition) != nullptr ||
                found_.deleted_topic_ids.contains(topic_id_in(folder)) ||
                std::ranges::none_of(reader_.files_in(folder), [](const auto& file) {
                    return file.first.ends_with(".log") && file.second > 0;
                }))
                continue;
            found_.plan.set_aside.push_back(folder);
            found_.losses.push_back(
                fmt::format("{} has records, but the cluster metadata has no such partition",
                            reader_.shown(folder)));
        }
    }

    /// A start offset that is too high would make the broker delete records.
    void check_start_offsets(const StoredDirectory& directory) {
        std::string lines;
        bool is_wrong = false;
        for (const auto& [partition, start] : directory.starts) {
            const auto range = found_.ranges.find(partition);
            const core::Offset kept =
                range == found_.ranges.end() ? start : std::min(start, range->second.start);
            is_wrong |= kept != start;
            lines += fmt::format("{} {} {}\n", partition.topic, partition.partition, kept.value);
        }
        if (!is_wrong) return;
        const std::string path = fmt::format("{}/{}", directory.path, start_offsets_checkpoint);
        found_.plan.rewritten[path] = fmt::format("0\n{}\n{}", directory.starts.size(), lines);
        found_.notes.push_back(reader_.shown(path) +
                               " has a start offset that is too high; corrected it");
    }

    FolderReader& reader_;
    const scenario::Cluster& cluster_;
    bool keeps_ranges_;
    std::deque<StoredDirectory> directories_;
    StoredRanges stored_;
    Inspection found_;
    const StoredReplica* reported_ = nullptr;  ///< a sentence of the current partition names it
    std::map<std::string, int> refilled_;      ///< replicas, by missing log directory
};

}  // namespace

std::vector<std::string> log_directories(const scenario::Broker& broker) {
    std::vector<std::string> paths;
    for (const std::string& directory : broker.log_dirs())
        paths.push_back(
            (std::filesystem::path(broker.id) / std::filesystem::path(directory).relative_path())
                .generic_string());
    if (paths.empty()) paths.push_back(broker.id);
    return paths;
}

Inspection inspect(FolderReader& reader, const scenario::Cluster& cluster, bool keeps_ranges) {
    return PartitionInspector(reader, cluster, keeps_ranges).run();
}

}  // namespace brokerscope::sim::data
