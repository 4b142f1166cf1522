#include "sim/judge/account/accounting.h"

#include "sim/judge/account/intended_records.h"
#include "sim/judge/account/last_effects.h"
#include "sim/judge/account/reader_ends.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

class Accountant {
public:
    Accountant(const scenario::Scenario& scenario, const Judgement& judgement,
               const Evidence& evidence, const CheckResults& checks, const Incidents& incidents,
               std::span<const FaultRow> faults)
        : scenario_(scenario),
          evidence_(evidence),
          checks_(checks),
          sends_(scenario, evidence, incidents, checks),
          records_(intended_records(scenario, evidence, sends_, faults)),
          expects_order_(judgement.expected.contains(check_name(Check::order_key)) ||
                         judgement.expected.contains(check_name(Check::order_global))),
          is_read_(records_.by_partition.size()) {}

    /// `scopes` also has the parts of a group whose members do different work.
    void add_reader(const Scope& group, std::span<const Scope> scopes) {
        const bool is_real = std::ranges::any_of(group.rule.nodes, [&](trace::Name node) {
            return scenario_.is_real(evidence_.names.text(node));
        });
        std::vector<ReaderEnds> parts;
        for (const Scope& scope : group.rule.parts.empty() ? std::span(&group, 1) : scopes)
            if (&scope == &group ? group.rule.parts.empty() : scope.whole == &group.rule)
                parts.emplace_back(evidence_, scope, sends_, checks_, is_real);
        PartitionsByTopic topics;
        for (const trace::Partition partition : group.rule.assigned)
            topics[evidence_.names.text(partition.topic)];
        for (const PartitionIndex partition : group.partitions) {
            topics[topic_of(partition)].push_back(partition);
            is_read_[partition] = true;
        }
        for (const auto& [topic, partitions] : topics) {
            read_topics_.insert(topic);
            AccountEntry entry = start_entry(topic);
            entry.reader = group.name;
            add_reads(workers_for(topic, parts), partitions, is_real, entry);
            finish_entry(std::move(entry), partitions);
        }
    }

    /// Adds the records that no reader is assigned.
    Account finish() && {
        PartitionsByTopic topics;
        for (const std::string& topic : records_.unbatched | std::views::keys) topics[topic];
        for (PartitionIndex partition = 0; partition < is_read_.size(); ++partition)
            if (!is_read_[partition]) topics[topic_of(partition)].push_back(partition);
        for (const auto& [topic, partitions] : topics) add_log(topic, partitions);
        std::map<std::string_view, std::size_t> declared;
        for (const scenario::Topic& topic : scenario_.cluster.topics)
            declared.emplace(topic.name, declared.size());
        std::ranges::stable_sort(account_, {}, [&](const AccountEntry& entry) {
            const auto known = declared.find(entry.topic);
            return known == declared.end() ? declared.size() : known->second;
        });
        return std::move(account_);
    }

private:
    using PartitionsByTopic = std::map<std::string_view, std::vector<PartitionIndex>>;
    using Workers = std::vector<const ReaderEnds*>;

    std::string_view topic_of(PartitionIndex partition) const {
        return evidence_.names.text(evidence_.history.partitions()[partition].topic);
    }

    AccountEntry start_entry(std::string_view topic) const {
        const auto unbatched = records_.unbatched.find(topic);
        AccountEntry entry =
            unbatched == records_.unbatched.end() ? AccountEntry{} : unbatched->second;
        entry.topic = topic;
        return entry;
    }

    void finish_entry(AccountEntry entry, std::span<const PartitionIndex> partitions) {
        for (const PartitionIndex partition : partitions)
            entry.total += records_.by_partition[partition].count;
        std::int64_t classified = 0;
        for (std::size_t i = 0; i < record_class_names.size(); ++i)
            classified += entry.count(static_cast<RecordClass>(i));
        ASSERT(classified == entry.total, "every record must be in exactly one class");
        if (entry.total > 0) account_.push_back(std::move(entry));
    }

    void count(AccountEntry& entry, RecordEnd end, RecordSlot record) const {
        count_record(entry.ends[static_cast<std::size_t>(end)], evidence_, record);
    }

    bool examines_order(const AccountEntry& entry) const {
        return expects_order_ || entry[RecordEnd::repeated].count > 0;
    }

    /// The parts of a group that read the topic. Polls count only if none of them processes it.
    Workers workers_for(std::string_view topic, const std::vector<ReaderEnds>& parts) const {
        Workers workers;
        for (const ReaderEnds& part : parts)
            if (std::ranges::any_of(part.scope().rule.assigned, [&](trace::Partition partition) {
                    return evidence_.names.text(partition.topic) == topic;
                }))
                workers.push_back(&part);
        const auto only_polls = [](const ReaderEnds* one) { return !one->scope().rule.processes; };
        if (!std::ranges::all_of(workers, only_polls)) std::erase_if(workers, only_polls);
        ASSERT(!workers.empty());
        return workers;
    }

    void add_reads(const Workers& workers, std::span<const PartitionIndex> partitions, bool is_real,
                   AccountEntry& entry) const {
        const ScopeRule& rule = workers.front()->scope().rule;
        entry.work = rule.processes ? AccountEntry::Work::processed : AccountEntry::Work::polled;
        if (workers.size() == 1) entry.effect = rule.effect;
        for (const PartitionIndex partition : partitions) {
            Workers assigned = workers;
            std::erase_if(assigned, [&](const ReaderEnds* one) {
                return !one->scope().partitions.contains(partition);
            });
            if (assigned.empty()) assigned = workers;
            records_.for_each(partition, [&](RecordSlot record) {
                // Every side effect has to happen, so the worst one counts.
                RecordEnd worst = RecordEnd::once;
                for (const ReaderEnds* worker : assigned)
                    worst = std::max(worst, worker->of(record));
                count(entry, worst, record);
                if (assigned.front()->was_redelivered(record))
                    count_record(entry.redelivered, evidence_, record);
            });
        }
        if (is_real || !examines_order(entry)) return;
        for (const ReaderEnds* worker : workers)
            judge_last_effects(evidence_, worker->scope(), partitions, entry);
    }

    void add_log(std::string_view topic, std::span<const PartitionIndex> partitions) {
        AccountEntry entry = read_topics_.contains(topic)
                                 ? AccountEntry{.topic = std::string(topic)}
                                 : start_entry(topic);
        if (topic.empty()) entry.work = AccountEntry::Work::called;
        for (const PartitionIndex partition : partitions)
            records_.for_each(partition, [&](RecordSlot record) {
                const bool is_repeated = evidence_.occurrences(record).count > 1 ||
                                         records_.emitted_again.contains(record);
                count(entry, is_repeated ? RecordEnd::repeated : sends_.of(record), record);
            });
        if (examines_order(entry)) judge_last_writes(evidence_, partitions, entry);
        finish_entry(std::move(entry), partitions);
    }

    const scenario::Scenario& scenario_;
    const Evidence& evidence_;
    const CheckResults& checks_;
    SendEnds sends_;
    IntendedRecords records_;
    bool expects_order_;
    std::vector<bool> is_read_;  ///< by partition
    std::set<std::string_view> read_topics_;
    Account account_;
};

}  // namespace

ChecksAndAccount check_and_account(const scenario::Scenario& scenario, const Judgement& judgement,
                                   const Incidents& incidents, std::span<const FaultRow> faults) {
    const Evidence evidence(judgement);
    const std::vector<Scope> scopes = scopes_with_parts(judgement);
    ChecksAndAccount result{.checks = judge(judgement, evidence, scopes)};
    Accountant accountant(scenario, judgement, evidence, result.checks, incidents, faults);
    for (const Scope& scope : scopes)
        if (scope.whole == nullptr) accountant.add_reader(scope, scopes);
    result.account = std::move(accountant).finish();
    return result;
}

}  // namespace brokerscope::sim
