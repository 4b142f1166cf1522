#include "sim/crash_test/trial/consumption.h"

#include "core/base/printable.h"
#include "sim/session/inspect/topic_content.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim::crash_test {

void Consumption::note_initial_ends() {
    for (const scenario::Topic& topic : trial_.spec.scenario.cluster.topics)
        for (std::int32_t index = 0; index < topic.partitions; ++index)
            initial_ends_[{topic.name, index}] =
                high_watermark_of(trial_.server.run(), {topic.name, index});
}

bool Consumption::note_fetch(Instance& instance, const ClientRequest& request) {
    for (const auto& [partition, number] : request.partitions) {
        const bool is_first =
            instance.life.positions.insert_or_assign(partition, core::Offset{number}).second;
        fetched_to_[partition] = std::max(fetched_to_[partition], core::Offset{number});
        if (Happening* first =
                is_first ? history_.remember(instance, Happening::Kind::position) : nullptr) {
            first->partition = partition;
            first->from = number;
        }
        history_.remember_fetch(instance, partition);
        trial_.outcome.has_jumped_ahead |=
            is_first && number > 0 && trial_.plan.late_topics.contains(partition.topic);
        if (fetched_.insert(partition).second)
            note_start_offset(instance, partition, core::Offset{number});
    }
    const auto has_records = [&](const auto& one) {
        return trial_.groups.has_records_from(one.first, core::Offset{one.second});
    };
    const bool finds_records = std::ranges::any_of(request.partitions, has_records);
    if (finds_records) processing_.note_records(instance);
    return finds_records;
}

/// A ShareFetch has no offsets, and names a partition only when it adds or acknowledges it.
/// Returns true if the group has not finished those partitions.
bool Consumption::note_share_fetch(Instance& instance, const ClientRequest& request) {
    bool finds_records = false;
    for (const auto& [partition, last] : request.partitions) {
        instance.life.positions.try_emplace(partition, core::Offset{0});
        if (fetched_.insert(partition).second)
            note_start_offset(instance, partition, core::Offset{0});
        finds_records |= !trial_.groups.has_committed_all(request.group, partition);
    }
    if (finds_records) processing_.note_records(instance);
    return finds_records;
}

/// At the first Fetch from this partition.
void Consumption::note_start_offset(const Instance& instance, const core::TopicPartition& partition,
                                    core::Offset offset) {
    const std::string& name = partition.topic;
    if (input_.is_unwritten(name))
        return input_.note_late_fetch(
            name, std::ranges::count(fetched_, name, &core::TopicPartition::topic));
    const bool is_at_end = offset >= high_watermark_of(trial_.server.run(), partition) &&
                           !trial_.outcome.written_topics.contains(name);
    if (offset <= core::Offset{0} || !(is_at_end || trial_.spec.has_live_input())) return;
    trial_.outcome.skipped_topics.insert(name);
    if (!trial_.is_reference()) return;
    const bool can_rewind =
        !instance.life.groups.empty() &&
        !std::ranges::includes(trial_.plan.rewound_groups, instance.life.groups) &&
        trial_.plan.may_rewind;
    if (can_rewind ||
        (trial_.spec.inputs.contains(name) && !trial_.plan.late_topics.contains(name)))
        trial_.end_early(Ending::started_at_end);
}

bool Consumption::has_read(const core::TopicPartition& partition) {
    if (!trial_.groups.has_records_from(partition, core::Offset{0})) return true;
    return std::ranges::any_of(instances_, [&](const Instance& instance) {
        const auto position = instance.life.positions.find(partition);
        return position != instance.life.positions.end() &&
               !trial_.groups.has_records_from(partition, position->second);
    });
}

bool Consumption::has_read_all() {
    return !input_.has_unwritten_topics() &&
           std::ranges::all_of(trial_.is_reference() ? fetched_ : trial_.baseline.inputs,
                               [&](const core::TopicPartition& one) { return has_read(one); });
}

/// Without a baseline: every partition of the topics that it fetches, for one of its groups.
bool Consumption::has_committed_all() {
    for (const auto& [group, partitions] : trial_.baseline.commits)
        for (const core::TopicPartition& partition : partitions)
            if (!trial_.groups.has_committed_all(group, partition)) return false;
    if (!trial_.is_reference()) return true;
    std::set<core::TopicPartition> partitions = fetched_;
    for (const core::TopicPartition& partition : fetched_)
        if (const scenario::Topic* topic = trial_.spec.scenario.topic(partition.topic))
            for (std::int32_t index = 0; index < topic->partitions; ++index)
                partitions.insert({topic->name, index});
    return !partitions.empty() && std::ranges::all_of(partitions, [&](const auto& partition) {
        return std::ranges::any_of(trial_.outcome.groups, [&](const std::string& group) {
            return trial_.groups.has_committed_all(group, partition);
        });
    });
}

std::int64_t Consumption::committed_total() const {
    std::int64_t total = 0;
    for (const std::string& group : trial_.outcome.groups)
        for (const auto& [partition, offset] : trial_.groups.group(group).offsets)
            total += offset.value;
    return total;
}

std::string Consumption::backlog() {
    std::vector<std::string> names;
    for (const core::TopicPartition& partition :
         trial_.is_reference() ? fetched_ : trial_.baseline.inputs)
        if (!has_read(partition)) names.push_back(core::printable(core::to_string(partition)));
    constexpr std::size_t shown_max = 5;
    if (names.size() > shown_max) {
        names.resize(shown_max);
        names.emplace_back("…");
    }
    return fmt::format("{}", fmt::join(names, ", "));
}

std::set<std::string> Consumption::unfinished_topics() {
    std::set<std::string> topics;
    for (const auto& [group, partitions] : trial_.baseline.commits)
        for (const core::TopicPartition& partition : partitions)
            if (trial_.outcome.written_topics.contains(partition.topic) &&
                !trial_.baseline.written_topics.contains(partition.topic) &&
                !trial_.groups.has_committed_all(group, partition))
                topics.insert(partition.topic);
    return topics;
}

void Consumption::complete_baseline() {
    for (const core::TopicPartition& partition : fetched_) {
        if (has_read(partition) || trial_.baseline.is_job) trial_.baseline.inputs.insert(partition);
        for (const std::string& group : trial_.outcome.groups)
            if (trial_.groups.group(group).offsets.contains(partition) &&
                trial_.groups.has_committed_all(group, partition))
                trial_.baseline.commits[group].insert(partition);
    }
    // A topic for retries is empty without faults, so only its reader shows whose work it is.
    for (const Instance& instance : instances_) {
        const std::set<std::string>& groups = instance.life.groups;
        if (groups.size() != 1 || !trial_.baseline.commits.contains(*groups.begin())) continue;
        for (const auto& [partition, position] : instance.life.positions)
            if (!trial_.groups.has_records_from(partition, core::Offset{0}))
                trial_.baseline.commits[*groups.begin()].insert(partition);
    }
}

void Consumption::read_inputs() {
    const auto parts = input_.parts_by_offset();
    const scenario::Scenario whole = trial_.server.run().whole_scenario();
    for (const scenario::Topic& topic : whole.cluster.topics) {
        if (std::ranges::count(fetched_, topic.name, &core::TopicPartition::topic) == 0) continue;
        for (StoredRecord& record :
             content_of(trial_.server.run(), topic, ContentChoice{.reads_committed = true})) {
            const core::TopicPartition partition{topic.name, record.partition};
            const core::Offset offset = record.offset;
            const auto known = parts.find({partition, offset});
            const int part = known == parts.end() ? 0 : known->second;
            if (!fetched_.contains(partition) ||
                (part == 0 && trial_.outcome.written_topics.contains(topic.name) &&
                 offset >= initial_ends_[partition]))
                continue;
            const auto has_passed = [&](const std::string& group) {
                const auto& offsets = trial_.groups.group(group).offsets;
                return offsets.contains(partition) && offsets.at(partition) > offset;
            };
            // One group may be done while another has stalled.
            const bool is_committed =
                std::ranges::any_of(trial_.outcome.groups, has_passed) &&
                std::ranges::all_of(trial_.plan.baseline.commits, [&](const auto& group) {
                    return !group.second.contains(partition) || has_passed(group.first);
                });
            trial_.outcome.inputs.push_back({topic.name, offset.value, std::move(record),
                                             offset < fetched_to_[partition], is_committed, part});
        }
    }
}

}  // namespace brokerscope::sim::crash_test
