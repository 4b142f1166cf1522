// Rows that an application promised to write beside its records: ghost-effect.

#include "sim/judge/check/evidence.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// Is every partition of the topic that had a record readable? Else a copy may hide there.
bool is_readable(const Evidence& evidence, trace::Name topic) {
    const std::vector<trace::Partition>& partitions = evidence.history.partitions();
    for (PartitionIndex index = 0; index < partitions.size(); ++index)
        if (partitions[index].topic == topic && !evidence.readable(index)) return false;
    return true;
}

/// An order of which no message tells.
void judge_rows_without_record(const Evidence& evidence, const TableRule& rule,
                               CheckResult& result) {
    if (!is_readable(evidence, rule.topic)) return;
    for (const auto& [id, row] : evidence.history.own_rows()) {
        if (id.table != rule.topic || id.client != rule.client || row.written == trace::no_event)
            continue;
        const RecordSlot record = evidence.history.record_of(id.client, id.number);
        if (record && evidence.copies(record).count > 0) continue;
        Witness witness{.records = {}, .offsets = {}, .event = row.written};
        if (record) witness.records.push_back(record);  // else it was never sent
        result.add(std::string(evidence.names.text(rule.client)), witness);
    }
}

/// A message that tells of an order that does not exist.
void judge_records_without_row(const Evidence& evidence, const TableRule& rule,
                               CheckResult& result) {
    evidence.for_each_record([&](RecordSlot record, const RecordState& state) {
        if (evidence.history.clients()[record.client].name != rule.client) return;
        if (state.sent == trace::no_event || evidence.copies(record).count == 0) return;
        if (evidence.history.partitions()[state.partition].topic != rule.topic) return;
        const auto& rows = evidence.history.own_rows();
        const auto row = rows.find({rule.client, rule.topic, record.n});
        if (row != rows.end() && row->second.written != trace::no_event) return;
        result.add(std::string(evidence.names.text(rule.client)),
                   {.records = {record},
                    .partition = state.partition,
                    .offsets = {evidence.copies(record).first},
                    .event = row == rows.end() ? state.sent : row->second.undone});
    });
}

}  // namespace

void judge_rows(const Evidence& evidence, const std::vector<TableRule>& tables,
                CheckResults& results) {
    for (const TableRule& rule : tables) {
        CheckResult& result = results[check_name(Check::ghost_effect)];
        judge_rows_without_record(evidence, rule, result);
        judge_records_without_row(evidence, rule, result);
    }
}

}  // namespace brokerscope::sim
