#include "sim/teach/lesson/play/tags.h"

#include "core/base/printable.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/differences.h"
#include "sim/scenario/transactions.h"
#include "sim/teach/lesson/model/challenge_words.h"
#include "sim/teach/lesson/model/contains.h"
#include "sim/teach/lesson/model/figure_value.h"
#include "sim/teach/lesson/play/setting_names.h"
#include "sim/tell/report/figure_words.h"
#include "sim/tell/scene/bilingual.h"
#include "sim/tell/scene/harm_marks.h"
#include "sim/tell/scene/recap.h"
#include "sim/tell/scene/record_label.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace brokerscope::sim::lesson {

namespace {

using scene::Bilingual;
using scene::NoteTag;

template <class... Values>
std::string filled(Bilingual words, std::string_view language, const Values&... values) {
    return fmt::format(fmt::runtime(words.in(language)), values...);
}

/// The defaults of a client that only one run has are no differences.
bool has_client_of(const scenario::Scenario& run, std::string_view path) {
    return !path.starts_with("clients.") ||
           std::ranges::any_of(run.clients, [&](const scenario::Client& client) {
               return path.starts_with(fmt::format("clients.{}.", client.family));
           });
}

Bilingual commit_words(scenario::Commit::When when) {
    using enum scenario::Commit::When;
    switch (when) {
        case automatic: return {"automatically", "自动"};
        case after: return {"after processing", "在处理之后"};
        case before: return {"before processing", "在处理之前"};
        case stored: return {"after storing", "在存表之后"};
        case with_output: return {"in its database", "到自己的数据库"};
        case never: return {"never", "从不"};
        case in_transaction: return {"in the transaction", "在事务中"};
    }
    UNREACHABLE("a commit without words");
}

bool has_own_profile(const scenario::Client& client) {
    return !client.profile.empty() && client.profile != "java-4.1" &&
           client.profile != scenario::Client::java;
}

void add_habits(Tags& tags, const scenario::Client& client, std::string_view language) {
    const auto add = [&](Bilingual name, std::string value) {
        add_tag(tags, {.name = filled(name, language, client.family), .value = std::move(value)});
    };
    if (has_own_profile(client)) add({"{} uses", "{} 使用"}, client.profile);
    if (client.producer && client.producer->send.size() == 1)
        if (const scenario::Send& send = client.producer->send.front();
            send.count >= 20 && send.every > core::Duration{})
            add({"{} sends every", "{} 发送间隔"}, time_words(send.every));
    if (client.consumer && scenario::reads_committed(client) &&
        std::ranges::count(tags, "isolation.level=", &NoteTag::name) == 0)
        add({"{} uses", "{} 使用"}, "read_committed");
    if (!client.consumer || !client.consumer->process.given) return;
    const scenario::Process& process = client.consumer->process;
    if (process.sink && process.sink->inbox != scenario::Sink::Inbox::none)
        add({"{} has a", "{} 有"}, filled({"deduplication table", "去重表"}, language));
    if (process.sink && process.sink->ttl)
        add({"{} keeps IDs for", "{} 的去重 ID 保留"}, time_words(*process.sink->ttl));
    if (process.threads > 1)
        add({"{} has", "{} 有"}, filled(process.threads_by == scenario::ThreadsBy::key
                                            ? Bilingual{"{} threads, by key", "{} 个线程，按键分配"}
                                            : Bilingual{"{} threads", "{} 个线程"},
                                        language, process.threads));
    if (!client.consumer->group().empty())
        add({"{} commits", "{} 提交偏移量："}, filled(commit_words(process.commit.when), language));
}

/// Records whose timestamp is not the time at which they are sent.
void add_timestamps(Tags& tags, const scenario::Client& client, std::string_view language) {
    if (!client.producer) return;
    for (const scenario::Send& send : client.producer->send)
        if (send.timestamp_shift > core::Duration{})
            add_tag(
                tags,
                {NoteTag::Kind::change,
                 filled({"timestamp of what {} sends from {} on:", "{} 从 {} 起所发消息的时间戳："},
                        language, client.family, time_words(send.start)),
                 filled({"{} in the future", "{} 之后"}, language,
                        time_words(send.timestamp_shift))});
}

std::string name_of_value(const Value& value, const scenario::Scenario& run,
                          std::string_view language) {
    const std::string partition = core::to_string(value.partition);
    const std::string where = value.node.empty() ? partition : value.node;
    using enum Value::Kind;
    switch (value.kind) {
        case leader: return filled({"leader of {}", "{} 的 leader"}, language, partition);
        case isr: return filled({"ISR of {}", "{} 的 ISR"}, language, partition);
        case hw: return filled({"high watermark of {}", "{} 的高水位"}, language, where);
        case leo: return filled({"log end offset of {}", "{} 的日志末端"}, language, where);
        case epoch: return filled({"leader epoch of {}", "{} 的 leader epoch"}, language, where);
        case position: return filled({"position of {}", "{} 的消费位置"}, language, where);
        case committed:
            return filled({"committed offset of {}", "{} 已提交的偏移量"}, language, value.group);
        case lag: return filled({"lag of {}", "{} 的积压"}, language, value.group);
        case offset:
            return filled({"offset of {}", "{} 的偏移量"}, language,
                          scene::numbered(scene::RecordLabels(run).of(value.record.client,
                                                                      value.record.number)));
        case count:
        case figure: break;
    }
    return figure_words(value.name, language);
}

struct Table {
    std::optional<core::Duration> ttl;  ///< of its deduplication IDs
    std::vector<RecordId> rows;
    std::map<RecordId, core::Instant> first_written;
    std::vector<RecordId> expired;
};

std::map<std::string_view, Table> tables_at(const Recording& run, trace::EventId event) {
    std::map<std::string_view, Table> tables;
    for (const scenario::Client& client : run.scenario().clients) {
        if (client.consumer && client.consumer->process.sink)
            tables[client.consumer->process.sink->table].ttl = client.consumer->process.sink->ttl;
        if (client.producer)
            for (const scenario::DatabaseSpec& database : client.producer->database)
                tables[database.topic];
    }
    core::Instant now;
    TraceReader reader(run.store());
    for (std::size_t place = 0; !tables.empty() && place < reader.size(); ++place) {
        const trace::Event& one = reader.at(place);
        if (one.id > event) break;
        now = one.time;
        if (const auto* row = std::get_if<trace::RowWritten>(&one.payload)) {
            Table& table = tables[run.names().text(row->table)];
            table.rows.push_back({row->client, row->record});
            table.first_written.emplace(table.rows.back(), now);
        }
        if (const auto* row = std::get_if<trace::RowUndone>(&one.payload))
            std::erase(tables[run.names().text(row->table)].rows,
                       RecordId{row->client, row->record});
    }
    for (auto& [name, table] : tables)
        for (const auto& [record, time] : table.first_written)
            if (table.ttl && now - time >= *table.ttl) table.expired.push_back(record);
    return tables;
}

}  // namespace

void add_tag(Tags& tags, NoteTag tag) {
    tag.name = core::printable(tag.name);
    tag.value =
        tag.value == std::to_string(INT64_MAX) ? "Long.MAX_VALUE" : core::printable(tag.value);
    const auto is_same = [&](const NoteTag& other) {
        return other.name == tag.name && other.value == tag.value;
    };
    if (std::ranges::none_of(tags, is_same)) tags.push_back(std::move(tag));
}

void add_differences(Tags& tags, const scenario::Scenario& run, const scenario::Scenario& other,
                     std::string_view text) {
    constexpr std::size_t value_max = 28;
    constexpr std::size_t settings_max = 3;
    Tags found;
    for (const scenario::Difference& one : scenario::differences(run, other)) {
        const bool is_setting = one.path.starts_with("cluster.") ||
                                one.path.starts_with("clients.") ||
                                one.path.starts_with("services.");
        const bool is_plumbing =
            one.path.ends_with(".topic") || one.path.ends_with(".to") ||
            one.path.ends_with(".is") ||
            (one.second.empty() && (one.first == "false" || !has_client_of(other, one.path)));
        // Lists and maps cannot be read in a tag; the variant's title describes them.
        if (!is_setting || is_plumbing || one.first.empty() || one.first.size() > value_max ||
            one.first.find_first_of("{[") != std::string::npos)
            continue;
        std::string value = one.first;
        std::erase(value, '"');
        add_tag(found, {NoteTag::Kind::change, setting_label(one.path), std::move(value)});
    }
    // Two client libraries differ in many defaults, of which this one changes the most.
    std::ranges::stable_partition(
        found, [](const NoteTag& tag) { return tag.name == "enable.idempotence="; });
    std::ranges::stable_partition(found, [&](const NoteTag& tag) {
        return names_setting(text, std::string_view(tag.name).substr(0, tag.name.size() - 1));
    });
    found.resize(std::min(found.size(), settings_max));
    for (NoteTag& tag : found) add_tag(tags, std::move(tag));
}

void add_background(Tags& tags, const Lesson& lesson, const scenario::Scenario& run,
                    std::string_view text, std::string_view language) {
    std::vector<std::pair<std::string, const scenario::Settings*>> all{
        {"broker", &run.cluster.config}};
    for (const scenario::Topic& topic : run.cluster.topics)
        all.emplace_back(topic.name, &topic.config);
    for (const scenario::Client& client : run.clients) {
        if (client.producer) all.emplace_back(client.family, &client.producer->config);
        if (client.consumer) all.emplace_back(client.family, &client.consumer->config);
    }
    const auto add = [&](const std::string& owner, const std::string& name,
                         const std::string& value) {
        if (std::ranges::count(tags, name + "=", &NoteTag::name) > 0) return;
        const bool is_ambiguous = std::ranges::any_of(all, [&](const auto& other) {
            const auto same = other.second->find(name);
            return same != other.second->end() && same->second != value;
        });
        add_tag(tags, {.name = (is_ambiguous ? owner + ": " : "") + name + "=", .value = value});
    };
    const auto add_settings = [&](const auto& is_wanted) {
        for (const auto& [owner, settings] : all)
            for (const auto& [name, value] : *settings)
                if (is_wanted(name)) add(owner, name, value);
    };
    add_settings([&](const std::string& name) { return names_setting(text, name); });
    for (std::size_t i = 0; i < core::fix_count; ++i)
        if (const auto fix = static_cast<core::Fix>(i); run.cluster.fixes.is_taken_out(fix))
            add_tag(tags, {.kind = NoteTag::Kind::change,
                           .name = filled({"without the fix", "尚无修复"}, language),
                           .value = std::string(core::to_string(fix))});
    // A default of another client library would look like a setting that the application made.
    for (const scenario::Client& client : run.clients)
        if (has_own_profile(client) && client.producer)
            std::erase_if(all,
                          [&](const auto& one) { return one.second == &client.producer->config; });
    add_settings([&](const std::string& name) {
        return name != "group.id" && contains(lesson.practice.settings, name);
    });
    if (text.contains("timestamp"))
        for (const scenario::Client& client : run.clients) add_timestamps(tags, client, language);
    for (const scenario::Client& client : run.clients) add_habits(tags, client, language);
}

NoteTag figure_tag(std::string_view name, std::int64_t value, std::string_view language) {
    const bool is_harm = value > 0 && std::ranges::find(check_names, name) != check_names.end();
    return {is_harm ? NoteTag::Kind::harm : NoteTag::Kind::figure, figure_words(name, language),
            figure_text(name, value)};
}

void add_value(Tags& tags, Value value, const Cursor& cursor, std::string_view language) {
    value.plus = 0;
    value.beside = false;
    if (value.kind == Value::Kind::count || value.kind == Value::Kind::figure) {
        if (const auto number = number_at(value, cursor); number && !value.name.empty())
            add_tag(tags, figure_tag(value.name, *number, language));
        return;
    }
    if (std::string text = text_at(value, cursor, language); text != "—")
        add_tag(tags, {NoteTag::Kind::figure,
                       name_of_value(value, cursor.recording.scenario(), language) +
                           filled({":", "："}, language),
                       std::move(text)});
}

void add_tables(Tags& tags, const Recording& run, trace::EventId event, std::string_view language) {
    constexpr std::size_t list_bytes = 30;
    const auto add = [&](Bilingual name, std::string_view table, std::vector<RecordId> rows) {
        std::ranges::sort(rows);
        std::string value = scene::record_list(rows, run.scenario(), run.names());
        if (rows.empty()) value = filled({"empty", "空"}, language);
        if (value.size() > list_bytes) value = filled({"{} rows", "{} 行"}, language, rows.size());
        add_tag(tags, {NoteTag::Kind::figure, filled(name, language, table), std::move(value)});
    };
    for (const auto& [name, table] : tables_at(run, event)) {
        add({"table {}:", "表 {}："}, name, table.rows);
        if (!table.expired.empty()) add({"expired IDs:", "已过期的 ID："}, name, table.expired);
    }
}

void add_keys(Tags& tags, const scene::RecordKeys& keys, const Recording& run,
              trace::EventId event) {
    constexpr std::size_t listed = 3;
    for (std::size_t key = 0; key < keys.names.size(); ++key) {
        std::vector<RecordId> records;
        for (const auto& [record, use] : keys.records)
            if (use.key == key && use.since <= event) records.push_back(record);
        if (records.empty()) continue;
        std::ranges::stable_sort(records, {},
                                 [&](RecordId one) { return keys.records.at(one).since; });
        const bool is_cut = records.size() > listed &&
                            scene::record_list(records, run.scenario(), run.names()).size() > 12;
        if (is_cut) records.resize(listed);
        add_tag(
            tags,
            {NoteTag::Kind::key, keys.names[key] + ":",
             scene::record_list(records, run.scenario(), run.names()) + (is_cut ? " …" : ""), key});
    }
}

}  // namespace brokerscope::sim::lesson
