#include "sim/screen/viewer/record_finder.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "sim/explain/rerun/trial.h"
#include "sim/language/plural.h"
#include "sim/language/speech.h"
#include "sim/run/run.h"
#include "sim/scenario/format/forms.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

std::string brief(const std::string& bytes) {
    const std::string text = core::printable(bytes);
    const std::string_view start = core::first_characters(text, 40);
    return std::string(start) + (start.size() < text.size() ? "…" : "");
}

FoundRecord found_in(const Recording& recording, const RecordRow& row, const RecordContent& content,
                     const Speech& say) {
    const AccountEntry& entry = recording.report().account.at(row.entry);
    FoundRecord found{.name = to_string(row.record, recording.names()),
                      .event = row.decided != trace::no_event     ? row.decided
                               : row.delivered != trace::no_event ? row.delivered
                                                                  : row.sent};
    if (content.key) found.text += say("key {}, ", brief(*content.key));
    if (content.value) found.text += say("value {}, ", brief(*content.value));
    if (row.partition >= 0) found.partition = fmt::format("{}/{}", entry.topic, row.partition);
    found.text += row.offset.value >= 0 ? say("{} at offset {}", found.partition, row.offset.value)
                                        : say("in no log");
    // In the order of `RecordClass`.
    static constexpr Translatable ends[] = {msg("processed once"),
                                            msg("processed more than once"),
                                            msg("failed"),
                                            msg("aborted"),
                                            msg("dropped"),
                                            msg("lost"),
                                            msg("skipped"),
                                            msg("removed"),
                                            msg("waiting"),
                                            msg("processing not observed"),
                                            msg("processed, but withdrawn")};
    static_assert(std::size(ends) == record_class_names.size());
    const bool is_only_written = entry.work == AccountEntry::Work::written && is_delivered(row.end);
    if (is_only_written && row.end == RecordEnd::once) return found;
    const std::string end = is_only_written && row.end == RecordEnd::repeated
                                ? say("written more than once")
                                : say(ends[std::to_underlying(class_of(row.end))]);
    found.text += entry.reader.empty() ? say(": {}", end) : say(": {} ({})", end, entry.reader);
    return found;
}

}  // namespace

stage::Options FoundRecord::staging() const {
    stage::Options options{.zoom = partition};
    if (const auto record = scenario::parse_record(name)) options.records.push_back(*record);
    options.focus = options.marked = options.records;
    return options;
}

FoundRecords find_records(const Recording& recording, const std::string& text,
                          std::string_view language, const std::function<bool()>& go_on) {
    const Speech say(language);
    std::optional<Run> run;
    std::function<RecordContent(RecordId)> contents;
    if (const std::optional<cause::Reruns> reruns = reruns_of(recording)) {
        run.emplace(reruns->scenario, RunOptions{.record = false}).finish(go_on);
        contents = run->record_contents();
    }
    const auto content_of = [&](RecordId origin) {
        const trace::Name* client =
            run ? run->world().names().find(recording.names().text(origin.client)) : nullptr;
        return client == nullptr ? RecordContent{} : contents({*client, origin.number});
    };
    const std::optional<RecordId> named = parse_record(text, recording.names());
    std::array<FoundRecords, 2> found;  // equal, and containing
    std::array<std::size_t, 2> counts{};
    const auto add = [&](bool is_partial, const RecordRow& row, const RecordContent& content) {
        if (counts[is_partial ? 1 : 0]++ < FoundRecords::listed_max)
            found[is_partial ? 1 : 0].list.push_back(found_in(recording, row, content, say));
    };
    recording.records().select({}, [&](const RecordRow& row) {
        if (row.record.number.value == 0) return;
        const RecordContent content = content_of(row.origin);
        if (named == row.record || named == row.origin || content.key == text ||
            content.value == text)
            add(false, row, content);
        else if (content.key.value_or("").contains(text) ||
                 content.value.value_or("").contains(text))
            add(true, row, content);
    });
    if (!run)
        recording.records().select({.key = text},
                                   [&](const RecordRow& row) { add(false, row, {.key = text}); });
    const std::size_t best = counts[0] > 0 ? 0 : 1;
    FoundRecords& result = found[best];
    result.summary =
        counts[best] > FoundRecords::listed_max
            ? say("The first {0} of {1} matches", FoundRecords::listed_max, counts[best])
        : counts[best] > 0
            ? with_count(say, msgs("{n} match", "{n} matches"),
                         static_cast<std::int64_t>(counts[best]))
            : std::string(run ? say("No record has this in its key or value.")
                              : say("No record has this key. A recording of real clients can be "
                                    "searched only for whole keys."));
    return std::move(result);
}

}  // namespace brokerscope::sim
