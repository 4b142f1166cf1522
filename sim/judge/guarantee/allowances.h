#pragma once
// Decides whether Kafka allows a violation. It follows the violation's own records, and looks on
// their path for an unmet requirement (requirements.h) or an incident that covers them
// (exceptions.h). Nothing else in the run excuses it.

#include "sim/judge/guarantee/promises.h"
#include "sim/judge/guarantee/run_record.h"
#include "sim/judge/guarantee/terms.h"

#include <map>
#include <string>
#include <string_view>

namespace brokerscope::sim {

/// Is each violation of this check about one group or consumer?
bool is_about_consumers(Check check);

class Allowances {
public:
    /// All arguments must outlive it.
    Allowances(const scenario::Scenario& scenario, const ClientHistory& history,
               const trace::NameTable& names, const Circumstances& circumstances,
               const RunEnding& ending);

    /// Why this violation is allowed; nothing if it breaks a guarantee.
    Allowance of(Check check, const std::string& scope, const Witness& witness) const;
    /// Why some violation of the check would have been allowed in this run; nothing if any would
    /// have broken a guarantee. An empty `scope` means all.
    Allowance of_any(Check check, std::string_view scope) const;
    /// What the settings guarantee, whatever happened in this run.
    const Terms& terms() const { return terms_; }
    const RunRecord& run() const { return run_; }

    /// The same decision, as a report shows it.
    Promise promise(Check check, const Allowance& allowance) const;

private:
    /// A violation with the terms that apply to it. For `of_any` it is hypothetical: its records
    /// have the number 0, and it has no offsets and no event.
    struct Case {
        const Witness& witness;
        const GroupTerms* group = nullptr;        ///< null: it is not about a consumer
        RecordSlot record;                        ///< of a pair, the one that came late
        const ProducerTerms* producer = nullptr;  ///< of `record`; null if unknown
        PartitionIndex partition = core::FlatMap::none;
        bool is_hypothetical = false;
        trace::EventId until = trace::no_event;  ///< nothing later can have caused it

        std::optional<core::Offset> offset() const;
    };
    Allowance decide(Check check, const std::string& scope, const Case& one) const;
    Allowance by_record(Check check, const std::string& scope, const Case& one) const;
    const ProducerTerms* producer_of(RecordSlot record) const;
    std::vector<trace::Name> nodes_of(const GroupTerms& group) const;
    trace::Partition name_of(PartitionIndex partition) const;

    Allowance topic_deleted(const Case& one) const;

    // allowances_loss.cpp
    Allowance lost_acked(const Case& one) const;
    Allowance lost_unheard(const Case& one) const;
    Allowance skipped(const GroupTerms& group, const Case& one) const;
    Allowance lost_effect(const GroupTerms& group, const Case& one) const;
    Allowance commits_unprocessed(const GroupTerms& group, const Case& one) const;
    Allowance unseen(const GroupTerms& group, const Case& one) const;
    Allowance ghost_effect(const std::string& producer, const Case& one) const;
    Allowance inconsistent_offset(const Case& one) const;
    Allowance unsent(trace::Name producer, const Case& one) const;

    // allowances_repeats.cpp
    Allowance written_twice(const Case& one) const;
    Allowance moved_back(const GroupTerms& group, const Case& one) const;
    Allowance dup_effect(const Case& one) const;
    Allowance inbox_failed(const GroupTerms& group, const Case& one) const;
    Allowance commit_regress(const GroupTerms& group, const Case& one) const;
    Allowance reset_overwritten(const GroupTerms& group, const Case& one) const;
    Allowance written_late(const Case& one) const;
    Allowance processed_late(Check check, const GroupTerms& group, const Case& one) const;
    Allowance spread_over_partitions(Check check, const GroupTerms& group, const Case& one) const;
    Allowance inputs_spread(Check check, const GroupTerms& group, const Case& one) const;
    Allowance never_ordered(Check check, const Case& one) const;

    // allowances_transactions.cpp
    Allowance by_transactions(Check check, const Case& one) const;
    Allowance by_transactions_of_record(Check check, const Case& one) const;
    Allowance broken(TransactionIndex index, trace::EventId until) const;
    Allowance logs_damaged(const Transaction& transaction, trace::EventId until) const;
    Allowance late_request(const Transaction& transaction, trace::EventId until) const;
    Allowance any_broken(trace::Name client, trace::EventId until) const;
    Allowance hanging(const Case& one) const;
    Allowance loop_broken(const GroupTerms& group, const Case& one) const;
    Allowance input_gone(const Case& one) const;
    Allowance emitted_twice(std::string_view topic, const Case& one, int depth = 0) const;
    Allowance read_twice(const GroupTerms& group, const Case& one, int depth) const;
    trace::Partition state_partition(const Transaction& transaction) const;

    Terms terms_;
    RunRecord run_;
    std::vector<const ProducerTerms*> producers_;  ///< by client index
    /// Both also by the first incident that does not count.
    mutable std::map<std::pair<TransactionIndex, trace::EventId>, Allowance> broken_;
    mutable std::map<std::pair<trace::Name, trace::EventId>, Allowance> any_broken_;
};

}  // namespace brokerscope::sim
