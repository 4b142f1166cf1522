#include "sim/explain/recorded.h"

#include <fmt/format.h>
#include <algorithm>
#include "sim/run/guests/acts_from_outside.h"

namespace brokerscope::sim {

namespace {

/// A record's own life does not tell why another one overtook it. So this makes that reordering the
/// only example of its check. Nothing: the question is not about a reordering of that record.
std::optional<Report> with_reordering(const Recording& recording, const Question& question) {
    const trace::NameTable& names = recording.names();
    const std::optional<RecordId> record = parse_record(question.record, names);
    if (question.check != Check::order_log && question.check != Check::order_key)
        return std::nullopt;
    const auto late =
        question.check == Check::order_log ? Harm::Kind::written_late : Harm::Kind::processed_late;
    const auto harms = recording.harms();
    const auto harm = std::ranges::find_if(
        harms, [&](const Harm& one) { return one.record == record && one.kind == late; });
    if (harm == harms.end()) return std::nullopt;
    Report report = recording.report();
    const auto row = std::ranges::find(report.checks, question.check, &CheckRow::name);
    if (row == report.checks.end()) return std::nullopt;
    const auto own = std::ranges::find_if(row->kinds, [&](const CheckRow::Kind& kind) {
        return std::ranges::contains(kind.numbers, harm->record.number.value) &&
               kind.first.records.back().starts_with(std::string(names.text(harm->record.client)) +
                                                     "/");
    });
    if (own == row->kinds.end()) return std::nullopt;
    const auto partition_name = [&](std::int32_t index) {
        return fmt::format("{}/{}", names.text(harm->partition.topic), index);
    };
    CheckRow::Seen seen{.records = {to_string(harm->other, names), question.record},
                        .partition = partition_name(harm->partition.index),
                        .offsets = {harm->other_offset.value, harm->offset.value},
                        .event = harm->since.value,
                        .consumer = own->first.consumer};
    recording.records().select({}, [&](const RecordRow& one) {
        if (one.record == harm->other && one.partition != harm->partition.index)
            seen.first_partition = partition_name(one.partition);
    });
    std::ranges::rotate(row->kinds.begin(), own, std::next(own));
    for (CheckRow::Kind& kind : row->kinds) {
        kind.first = seen;
        kind.samples.clear();
    }
    return report;
}

}  // namespace

std::expected<Explanation, std::string> explain(const Recording& recording,
                                                const Question& question,
                                                const std::optional<cause::Reruns>& reruns,
                                                const std::vector<scenario::Scenario>& variants) {
    TraceReader reader(recording.store());
    const scenario::Scenario whole = with_acts(recording.scenario());
    const std::optional<Report> narrowed = with_reordering(recording, question);
    Question asked = question;
    if (narrowed) asked.record.clear();
    return explain({.reader = reader,
                    .graph = recording.graph(),
                    .report = narrowed ? *narrowed : recording.report(),
                    .scenario = whole,
                    .variants = variants,
                    .reruns = reruns ? &*reruns : nullptr,
                    .program = recording.program()},
                   asked);
}

}  // namespace brokerscope::sim
