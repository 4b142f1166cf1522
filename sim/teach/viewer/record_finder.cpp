#include "sim/teach/viewer/record_finder.h"

#include "core/base/printable.h"
#include "sim/experiment/rerun/trial.h"
#include "sim/run/run.h"
#include "sim/scenario/forms.h"
#include "sim/scenario/speech.h"
#include "sim/scenario/utf8.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

std::string brief(const std::string& bytes) {
    const std::string text = core::printable(bytes);
    const std::string_view start = scenario::first_characters(text, 40);
    return std::string(start) + (start.size() < text.size() ? "…" : "");
}

FoundRecord found_in(const Recording& recording, const RecordRow& row, const RecordContent& content,
                     const Speech& say) {
    const AccountEntry& entry = recording.report().account.at(row.entry);
    FoundRecord found{.name = to_string(row.record, recording.names()),
                      .event = row.decided != trace::no_event     ? row.decided
                               : row.delivered != trace::no_event ? row.delivered
                                                                  : row.sent};
    if (content.key) found.text += say.fill("key {}, ", "键 {}，", brief(*content.key));
    if (content.value) found.text += say.fill("value {}, ", "值 {}，", brief(*content.value));
    if (row.partition >= 0) found.partition = fmt::format("{}/{}", entry.topic, row.partition);
    found.text += row.offset.value >= 0 ? say.fill("{} at offset {}", "{} 的偏移量 {}",
                                                   found.partition, row.offset.value)
                                        : std::string(say("in no log", "不在任何日志里"));
    // In the order of `RecordClass`.
    static constexpr Bilingual ends[] = {{"processed once", "处理了一次"},
                                         {"processed more than once", "处理了多次"},
                                         {"failed", "失败"},
                                         {"aborted", "已中止"},
                                         {"dropped", "被丢弃"},
                                         {"lost", "丢失"},
                                         {"skipped", "被跳过"},
                                         {"removed", "已删除"},
                                         {"waiting", "等待中"},
                                         {"processing not observed", "无法观察到处理"},
                                         {"processed, but withdrawn", "已处理，但被撤回"}};
    static_assert(std::size(ends) == record_class_names.size());
    const bool is_only_written = entry.work == AccountEntry::Work::written && is_delivered(row.end);
    if (is_only_written && row.end == RecordEnd::once) return found;
    const std::string_view end =
        is_only_written && row.end == RecordEnd::repeated
            ? say("written more than once", "写入了多次")
            : ends[std::to_underlying(class_of(row.end))].in(say.language());
    found.text += entry.reader.empty() ? say.fill(": {}", "：{}", end)
                                       : say.fill(": {} ({})", "：{}（{}）", end, entry.reader);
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
            ? say.fill("The first {0} of {1} matches", "{1} 个匹配中的前 {0} 个",
                       FoundRecords::listed_max, counts[best])
        : counts[best] > 0
            ? say.fill("{0} match{1}", "{0} 个匹配", counts[best], counts[best] == 1 ? "" : "es")
            : std::string(
                  run ? say("No record has this in its key or value.", "没有消息的键或值包含它。")
                      : say("No record has this key. A recording of real clients can be "
                            "searched only for whole keys.",
                            "没有消息使用这个键。真实客户端的录制只能按完整的键查找。"));
    return std::move(result);
}

}  // namespace brokerscope::sim
