// Rows that an application promised to write beside its records: ghost-effect.

#include "sim/judge/check/evidence.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// An order of which no message tells.
void judge_rows_without_record(const Evidence& evidence, const TableRule& rule,
                               CheckResults& results) {
    const std::string producer(evidence.names.text(rule.client));
    for (const auto& [id, row] : evidence.history.own_rows()) {
        if (id.table != rule.topic || id.client != rule.client || row.written == trace::no_event)
            continue;
        Witness witness{.event = row.written, .topic = rule.topic};
        const RecordSlot record = evidence.history.record_of(id.client, id.number);
        if (record) {  // else it was never sent
            const RecordState& state = evidence.history.state(record);
            if (evidence.is_kept(record) || evidence.is_in_deleted_log(record)) continue;
            if (evidence.may_be_hidden(record)) {
                evidence.add_gap(results, {Check::ghost_effect}, producer, state.partition);
                continue;
            }
            witness.records.push_back(record);
        }
        evidence.add(results, Check::ghost_effect, producer, std::move(witness));
    }
}

/// A message that tells of an order that does not exist.
void judge_records_without_row(const Evidence& evidence, const TableRule& rule,
                               CheckResults& results) {
    const std::string producer(evidence.names.text(rule.client));
    evidence.for_each_record([&](RecordSlot record, const RecordState& state) {
        if (evidence.history.clients()[record.client].name != rule.client) return;
        if (state.sent == trace::no_event) return;
        if (!evidence.is_kept(record) && !evidence.may_be_hidden(record)) return;
        if (evidence.history.partitions()[state.partition].topic != rule.topic) return;
        const auto& rows = evidence.history.own_rows();
        const auto row = rows.find({rule.client, rule.topic, record.n});
        if (row != rows.end() && row->second.written != trace::no_event) return;
        if (!evidence.is_kept(record))
            return evidence.add_gap(results, {Check::ghost_effect}, producer, state.partition);
        Witness witness{.records = {record},
                        .partition = state.partition,
                        .event = row == rows.end() ? state.sent : row->second.undone,
                        .topic = rule.topic};
        if (evidence.copies(record).count > 0) witness.offsets = {evidence.copies(record).first};
        evidence.add(results, Check::ghost_effect, producer, std::move(witness));
    });
}

}  // namespace

void judge_rows(const Evidence& evidence, const std::vector<TableRule>& tables,
                CheckResults& results) {
    for (const TableRule& rule : tables) {
        judge_rows_without_record(evidence, rule, results);
        judge_records_without_row(evidence, rule, results);
    }
}

}  // namespace brokerscope::sim
