#include "sim/tell/report/record_list_text.h"

#include "sim/language/speech.h"
#include "sim/tell/report/account_text.h"
#include "sim/tell/report/csv_field.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

std::string name_of(RecordId record, const core::trace::NameTable& names) {
    if (record.number.value == 0) return {};
    return fmt::format("{}/{}", names.text(record.client), record.number.value);
}

std::string figure(std::int64_t value) { return value < 0 ? "" : std::to_string(value); }

std::string seconds(core::Instant time) {
    constexpr std::int64_t per_second = 1'000'000'000;
    const std::int64_t ns = std::max<std::int64_t>(time.ns, 0);
    return fmt::format("{}.{:09}", ns / per_second, ns % per_second);
}

/// By sender and number, because two runs number their clients differently.
using Outcomes = std::map<std::pair<std::string_view, std::int64_t>, std::vector<std::string>>;

Outcomes outcomes_at(const RunRecords& run, core::trace::EventId moment, const Speech& say) {
    Outcomes outcomes;
    const auto add = [&](RecordId origin, std::string text) {
        auto& parts = outcomes[{run.names.text(origin.client), origin.number.value}];
        if (std::ranges::count(parts, text) == 0) parts.push_back(std::move(text));
    };
    run.list.select({.moment = moment}, [&](const RecordRow& row) {
        if (row.end == RecordEnd::unsent || row.origin.number.value == 0) return;
        const AccountEntry& entry = run.account[row.entry];
        std::string text = class_of(row.end) == RecordClass::waiting
                               ? say("waiting")
                               : end_text(entry, row.end, 1, say.language());
        if (run.account.size() > 1 && row.end != RecordEnd::lost)
            text = say("{}: {}", entry.reader.empty() ? entry.topic : entry.reader, text);
        add(row.origin, std::move(text));
    });
    for (const Harm& harm : run.list.harms()) {
        if (harm.since > moment) break;
        if (harm.kind == Harm::Kind::written_twice) add(harm.origin, say("twice in the log"));
        if (harm.is_reordering()) add(harm.origin, say("out of order"));
    }
    return outcomes;
}

/// Calls `visit` for the one row of each business record that decides what became of its work.
void for_each_deciding_row(const RunRecords& run, const EffectEntry& effect, RecordQuery query,
                           const std::function<void(RecordRow)>& visit) {
    const core::trace::EventId moment = std::exchange(query.moment, core::trace::no_event);
    std::set<RecordId> listed;
    const bool has_several_rows = effect.entries.size() > 1;
    run.list.select(query, [&](RecordRow row) {
        const bool is_own = std::ranges::count(effect.entries, row.entry) > 0;
        if (!is_own && effect.sum[RecordEnd::unassigned].count == 0) return;
        const AccountEntry& entry = run.account[row.entry];
        const auto flaw = std::ranges::find_if(effect.flaws, [&](const EffectEntry::Flaw& one) {
            return one.kind == EffectEntry::Flaw::Kind::records &&
                   one.records.records.contains(run.names.text(row.origin.client),
                                                row.origin.number.value);
        });
        if (flaw != effect.flaws.end()) {
            if (flaw->entry != row.entry) return;
            row.end = flaw->end;
        } else if (!is_own) {
            return;
        } else if (entry.work == AccountEntry::Work::called && row.origin.number.value > 0) {
            // A call can fail at a later service, after this one has done its work.
            row.end = RecordEnd::once;
        } else if (has_several_rows && row.origin.number.value > 0) {
            const bool does_the_work = entry.work == effect.sum.work &&
                                       (effect.readers.empty() || entry.reader.empty() ||
                                        std::ranges::count(effect.readers, entry.reader) > 0);
            if (!does_the_work || !is_delivered(row.end)) return;
        }
        if (!has_several_rows || row.origin.number.value == 0 || listed.insert(row.origin).second)
            visit(row.at(moment));
    });
}

}  // namespace

void write_account_csv(const RunRecords& run, const Effects& effects, const RecordQuery& query,
                       const std::function<core::Instant(core::trace::EventId)>& time_of,
                       const std::function<void(std::string_view)>& write) {
    write("record,key,topic,partition,offset,reader,effect,class,time\n");
    for (const EffectEntry& effect : effects)
        for_each_deciding_row(run, effect, query, [&](const RecordRow& row) {
            const AccountEntry& entry = run.account[row.entry];
            const RecordClass of = class_of(row.end);
            write(fmt::format(
                "{},{},{},{},{},{},{},{},{}\n", csv_field(name_of(row.origin, run.names)),
                csv_field(query.content_of(row.origin).key.value_or("")), csv_field(entry.topic),
                figure(row.partition), figure(row.offset.value), csv_field(entry.reader),
                csv_field(effect.sum.effect), record_class_names[std::to_underlying(of)],
                of == RecordClass::waiting ? "" : seconds(time_of(row.decided))));
        });
}

std::vector<RecordDifference> differences_between(const RunRecords& first,
                                                  core::trace::EventId first_moment,
                                                  const RunRecords& second,
                                                  core::trace::EventId second_moment,
                                                  std::string_view language) {
    const Speech say(language);
    Outcomes one = outcomes_at(first, first_moment, say);
    Outcomes other = outcomes_at(second, second_moment, say);
    for (const auto& record : other | std::views::keys) one[record];
    const auto text_of = [&](const std::vector<std::string>& parts) {
        if (parts.empty()) return say("not sent");
        return fmt::format("{}", fmt::join(parts, say(msg("between clauses", ", "))));
    };
    std::vector<RecordDifference> differences;
    for (const auto& [record, parts] : one)
        if (parts != other[record])
            differences.push_back({fmt::format("{}/{}", record.first, record.second),
                                   text_of(parts), text_of(other[record])});
    return differences;
}

}  // namespace brokerscope::sim
