#include "sim/judge/account/sections.h"

#include <ranges>

namespace brokerscope::sim {

Sections::Sections(const scenario::Scenario& run_scenario, const Evidence& run_evidence,
                   std::span<const Scope> scopes, const CheckResults& checks,
                   const Incidents& run_incidents, std::span<const FaultRow> faults)
    : scenario(run_scenario),
      evidence(run_evidence),
      incidents(run_incidents),
      sends_(scenario, evidence, incidents, checks),
      records_(intended_records(scenario, evidence, sends_, faults)) {
    for (const Scope& scope : scopes)
        if (scope.whole == nullptr) add_reader(scope, scopes, checks);
    add_logs();
    put_in_order();
}

std::string_view Sections::topic_of(PartitionIndex partition) const {
    return evidence.names.text(evidence.history.partitions()[partition].topic);
}

std::span<const UnbatchedRecords> Sections::unbatched_in(std::string_view topic) const {
    const auto found = records_.unbatched.find(topic);
    if (found == records_.unbatched.end()) return {};
    return found->second;
}

void Sections::add_reader(const Scope& group, std::span<const Scope> scopes,
                          const CheckResults& checks) {
    const bool is_real = std::ranges::any_of(group.rule.nodes, [&](trace::Name node) {
        return scenario.is_real(evidence.names.text(node));
    });
    std::map<std::string_view, std::vector<const ReaderEnds*>> by_topic;
    for (const Scope& scope : group.rule.parts.empty() ? std::span(&group, 1) : scopes) {
        if (&scope == &group ? !group.rule.parts.empty() : scope.whole != &group.rule) continue;
        const ReaderEnds* worker =
            &workers_.emplace_back(evidence, scope, sends_, checks, is_real, scopes);
        for (const trace::Partition partition : scope.rule.assigned) {
            std::vector<const ReaderEnds*>& workers =
                by_topic[evidence.names.text(partition.topic)];
            if (workers.empty() || workers.back() != worker) workers.push_back(worker);
        }
    }
    PartitionsByTopic partitions;
    for (const PartitionIndex partition : group.partitions)
        partitions[topic_of(partition)].push_back(partition);
    for (auto& [topic, workers] : by_topic) {
        const auto only_polls = [](const ReaderEnds* one) { return !one->scope().rule.processes; };
        if (!std::ranges::all_of(workers, only_polls)) std::erase_if(workers, only_polls);
        sections_.push_back({std::string(topic), group.name, std::move(workers),
                             std::move(partitions[topic]), unbatched_in(topic)});
    }
}

/// For the records that no reader is assigned.
void Sections::add_logs() {
    std::vector<bool> is_read(records_.by_partition.size());
    std::set<std::string, std::less<>> read_topics;
    for (const Section& section : sections_) {
        read_topics.insert(section.topic);
        for (const PartitionIndex partition : section.partitions) is_read[partition] = true;
    }
    PartitionsByTopic topics;
    for (const std::string& topic : records_.unbatched | std::views::keys) topics[topic];
    // Even an empty output topic is where its processor's inputs should have arrived.
    for (const scenario::Client& client : scenario.clients)
        if (client.consumer && !client.consumer->process.emit.empty())
            topics[client.consumer->process.emit];
    for (PartitionIndex partition = 0; partition < is_read.size(); ++partition)
        if (!is_read[partition]) topics[topic_of(partition)].push_back(partition);
    for (auto& [topic, partitions] : topics) {
        const bool has_reader = read_topics.contains(topic);
        if (has_reader && partitions.empty()) continue;
        sections_.push_back(
            {.topic = std::string(topic),
             .partitions = std::move(partitions),
             .unbatched = has_reader ? std::span<const UnbatchedRecords>() : unbatched_in(topic)});
    }
}

void Sections::put_in_order() {
    std::map<std::string_view, std::size_t> declared;
    for (const scenario::Topic& topic : scenario.cluster.topics)
        declared.emplace(topic.name, declared.size());
    std::ranges::stable_sort(sections_, {}, [&](const Section& section) {
        const auto known = declared.find(section.topic);
        return known == declared.end() ? declared.size() : known->second;
    });
    std::size_t entries = 0;
    for (Section& section : sections_)
        if (total_of(section) > 0) section.entry = entries++;
}

std::int64_t Sections::total_of(const Section& section) const {
    std::int64_t total = 0;
    for (const UnbatchedRecords& some : section.unbatched) total += some.count;
    for (const PartitionIndex partition : section.partitions)
        total += records_.by_partition[partition].count;
    return total;
}

std::vector<const ReaderEnds*> Sections::workers_of(const Section& section,
                                                    PartitionIndex partition) {
    std::vector<const ReaderEnds*> assigned = section.workers;
    std::erase_if(assigned, [&](const ReaderEnds* one) {
        return !one->scope().partitions.contains(partition);
    });
    return assigned.empty() ? section.workers : assigned;
}

RecordEnd Sections::in_log(RecordSlot record) const {
    if (evidence.occurrences(record).count > 1 || records_.emitted_again.contains(record))
        return RecordEnd::repeated;
    const RecordEnd end = sends_.of(record);
    return end == RecordEnd::once ? sends_.if_processed(record) : end;
}

}  // namespace brokerscope::sim
