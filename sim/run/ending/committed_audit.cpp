#include "sim/run/ending/committed_audit.h"

#include "core/protocol/coordinator_partition.h"
#include "core/protocol/groups/group_records.h"
#include "core/record/control.h"
#include "core/record/record.h"
#include "sim/run/ending/disk_audit.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace brokerscope::sim {

namespace {

using core::offsets_topic;

/// Nothing: no offset is committed.
using Committed = std::optional<core::Offset>;
/// What may be answered for each partition of each group.
using Replayed = std::map<std::string, std::map<core::TopicPartition, std::vector<Committed>>>;

struct StoredOffset {
    core::OffsetCommitKey key;
    Committed committed;
    core::Offset at;
};

std::optional<StoredOffset> offset_in(const core::RecordView& record) {
    if (!record.key) return std::nullopt;
    const auto key = core::decode_group_key(*record.key);
    const auto* const of = key ? std::get_if<core::OffsetCommitKey>(&*key) : nullptr;
    if (of == nullptr) return std::nullopt;
    StoredOffset stored{*of, std::nullopt, record.offset};
    if (record.value)
        if (const auto value = core::decode_group_value(*key, *record.value))
            stored.committed = core::Offset{std::get<core::OffsetCommitValue>(*value).offset};
    return stored;
}

/// Reads the log below `end`; what lies below `began` was committed before anybody was asked. An
/// offset in a transaction counts from its commit marker on, unless a later record has replaced it.
void replay(const std::vector<core::StoredFile>& files, core::Offset began, core::Offset end,
            Replayed& offsets) {
    core::Bytes scratch;
    std::map<core::ProducerId, std::vector<StoredOffset>> pending;
    std::map<std::pair<std::string, core::TopicPartition>, core::Offset> latest;
    const auto take = [&](const StoredOffset& stored, core::Offset from) {
        const core::TopicPartition partition{stored.key.topic, stored.key.partition};
        core::Offset& at =
            latest.try_emplace({stored.key.group, partition}, stored.at).first->second;
        if (from >= end || stored.at < at) return;
        at = stored.at;
        auto& told = offsets[stored.key.group][partition];
        if (from < began)
            told.clear();
        else if (told.empty())
            told.emplace_back();
        told.push_back(stored.committed);
    };
    const auto meet = [&](const core::BatchView& batch) {
        if (const auto marker = core::read_marker(batch)) {
            for (const StoredOffset& stored : std::exchange(pending[marker->producer_id], {}))
                if (marker->commit) take(stored, batch.base_offset());
        } else if (!batch.is_control()) {
            (void)core::for_each_record(batch, scratch, [&](const core::RecordView& record) {
                const auto stored = offset_in(record);
                if (stored && batch.is_transactional())
                    pending[batch.producer_id()].push_back(*stored);
                else if (stored)
                    take(*stored, stored->at);
            });
        }
        return std::optional<std::string>{};
    };
    (void)core::inspect_stored_log(files, {.judges_index = false, .meet = meet});
}

std::string text(Committed committed) {
    return committed ? fmt::format("{}", committed->value) : "nothing";
}

}  // namespace

CommittedAudit::CommittedAudit(World& world, const Invariants& invariants)
    : world_(world), invariants_(invariants) {
    const trace::Name* const topic = world.names().find(offsets_topic);
    if (topic == nullptr) return;
    for (std::int32_t i = 0; invariants.knows({*topic, i}); ++i) {
        began_.push_back(invariants.leaders_watermark({*topic, i}));
        known_.push_back(invariants.watermarks({*topic, i}));
        deposed_[i] = invariants.deposed_leader_of({*topic, i});
    }
}

std::vector<CommittedAudit::Difference> CommittedAudit::differences(
    const CommittedOffsets& answered) const {
    Replayed stored;
    std::set<std::int32_t> leaderless;
    for (std::size_t i = 0; i < began_.size(); ++i) {
        const core::TopicPartition name{std::string(offsets_topic), static_cast<std::int32_t>(i)};
        const trace::Partition partition{*world_.names().find(offsets_topic), name.partition};
        const auto leader = invariants_.leader_of(partition);
        if (!leader) {
            leaderless.insert(name.partition);
            continue;
        }
        const NodeId node = world_.node(world_.names().text(*leader));
        // A coordinator that has taken over since then starts from its own high watermark.
        const auto own = known_[i].find(*leader);
        const core::Offset oldest =
            own == known_[i].end() ? began_[i] : std::min(began_[i], own->second);
        replay(stored_files(world_, node, name), oldest, invariants_.high_watermark(partition),
               stored);
    }
    std::vector<Difference> found;
    for (const auto& [group, offsets] : answered) {
        const auto partitions = static_cast<std::int32_t>(began_.size());
        const std::int32_t home =
            partitions > 0 ? core::coordinator_partition(group, partitions) : -1;
        if (leaderless.contains(home)) continue;
        auto& replayed = stored[group];
        for (const auto& [partition, offset] : offsets) replayed[partition];
        for (const auto& [partition, told] : replayed) {
            const auto answer = offsets.find(partition);
            const Committed committed =
                answer == offsets.end() ? Committed{} : Committed{answer->second};
            const Committed last = told.empty() ? Committed{} : told.back();
            if (committed == last || std::ranges::find(told, committed) != told.end()) continue;
            found.push_back({fmt::format("the coordinator of group {} reports {} as committed for "
                                         "{}, but its log has {}",
                                         group, text(committed), to_string(partition), text(last)),
                             home < 0 ? std::nullopt : deposed_.at(home)});
        }
    }
    return found;
}

}  // namespace brokerscope::sim
