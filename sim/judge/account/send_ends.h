#pragma once
// How far each record got on its way into a log, whoever reads it.

#include "sim/judge/account/account.h"
#include "sim/judge/check/evidence.h"
#include "sim/judge/guarantee/incidents.h"
#include "sim/judge/guarantee/terms.h"
#include "sim/scenario/scenario.h"

#include <vector>

namespace brokerscope::sim {

class SendEnds {
public:
    /// All arguments must outlive it.
    SendEnds(const scenario::Scenario& scenario, const Evidence& evidence,
             const Incidents& incidents, const CheckResults& checks);

    /// `once` if consumers could read the record at some time.
    RecordEnd of(RecordSlot record) const;
    /// The end of a record that was processed once: `once`, unless it should not exist.
    RecordEnd if_processed(RecordSlot record) const {
        return has_withdrawals_ ? withdrawal_of(record) : RecordEnd::once;
    }
    /// For a record of `client` that never got to send(), but has a row in its database.
    RecordEnd of_row(const scenario::Client& client, const OwnRowId& id, const OwnRow& row) const;
    /// False for a spare instance that nothing started.
    bool takes_part(const scenario::Client& client) const {
        return sim::takes_part(client, evidence_.names, incidents_);
    }

private:
    RecordEnd undelivered(RecordSlot record, const scenario::ProducerSpec& producer) const;
    RecordEnd undelivered_output(RecordSlot record) const;
    bool has_row(RecordSlot record) const;  ///< committed, in its application's database
    bool is_in_outbox(RecordSlot record, const scenario::ProducerSpec& producer) const;
    RecordEnd withdrawal_of(RecordSlot record) const;
    bool is_aborted(RecordSlot record) const;
    bool is_rolled_back(RecordSlot record) const;
    /// Null if the process that ran at `since` still runs.
    const ProcessEnd* end_after(trace::Name node, trace::EventId since) const;
    void note_batch(const BatchState& batch);

    const Evidence& evidence_;
    const ClientHistory& history_;
    const Incidents& incidents_;
    std::vector<const scenario::Client*> clients_;  ///< by client index; null if unknown
    RecordMarks in_flight_;                         ///< in a process that still runs
    RecordMarks aborted_;                           ///< as its application was told
    RecordMarks behind_abort_;                      ///< a marker aborted a copy of it
    bool has_withdrawals_ = false;  ///< the run has transactions, in Kafka or in a database
    std::map<std::string, RecordMarks> passed_;  ///< by group: inputs that it left unprocessed
};

/// Calls `visit(tally, record)` for the last record of each violation that `wants(kind)`.
void for_each_violation(const ClientHistory& history, const CheckResult& result, auto&& wants,
                        auto&& visit) {
    for (const auto& [kind, tally] : result.kinds)
        if (wants(kind))
            for (const std::int64_t number : tally.numbers)
                if (const RecordSlot record = history.record_of(kind.producer, number))
                    visit(tally, record);
}

inline std::string_view client_of(const Evidence& evidence, RecordSlot record) {
    return evidence.names.text(evidence.history.clients()[record.client].name);
}

/// Counts one more record, and keeps the first as the example.
void count_record(CountedRecords& counted, const Evidence& evidence, RecordSlot record);

}  // namespace brokerscope::sim
