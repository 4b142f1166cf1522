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

}  // namespace

void write_account_csv(const RunRecords& run, const RecordQuery& query,
                       const std::function<core::Instant(core::trace::EventId)>& time_of,
                       const std::function<void(std::string_view)>& write) {
    write("record,key,topic,partition,offset,reader,effect,class,time\n");
    run.list.select(query, [&](const RecordRow& row) {
        const AccountEntry& entry = run.account[row.entry];
        const RecordClass of = class_of(row.end);
        write(fmt::format("{},{},{},{},{},{},{},{},{}\n", csv_field(name_of(row.origin, run.names)),
                          csv_field(query.content_of(row.origin).key.value_or("")),
                          csv_field(entry.topic), figure(row.partition), figure(row.offset.value),
                          csv_field(entry.reader), csv_field(entry.effect),
                          record_class_names[std::to_underlying(of)],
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
