// An explanation as text for a terminal, and as JSON.

#include "core/base/printable.h"
#include "sim/experiment/explain/catalog.h"
#include "sim/experiment/explain/explanation.h"
#include "sim/experiment/explain/wrapped_text.h"
#include "sim/tell/report/figure_text.h"
#include "sim/tell/report/thousandths.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <utility>

namespace brokerscope::sim {

namespace {

using narrative::Message;

constexpr std::size_t width = 98;

/// What stays in one piece at the front of `text`: up to a space, or an ideograph with the signs
/// that must not begin a line, and those that must not end one.
std::string_view piece_of(std::string_view text) {
    for (const std::string_view opening : {"（", "“"})
        if (text.starts_with(opening) && text.size() > opening.size())
            return text.substr(0, opening.size() + piece_of(text.substr(opening.size())).size());
    constexpr std::string_view closing[] = {"，", "。", "：", "；", "、", "）", "”", "？", "！"};
    std::size_t end = 0;
    while (end < text.size() && text[end] != ' ') {
        const auto byte = static_cast<unsigned char>(text[end]);
        const bool ideograph = byte >= 0xe3 && byte < 0xf0;
        if (ideograph && end > 0) break;
        end += byte < 0x80 ? 1 : byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4;
        if (ideograph) break;
    }
    for (bool more = true; std::exchange(more, false);)
        for (const std::string_view sign : closing)
            if (text.substr(end).starts_with(sign)) {
                end += sign.size();
                more = true;
            }
    return text.substr(0, end);
}

/// Makes `raw` printable and breaks it at spaces and between ideographs; lines after the first
/// start with `indent` spaces.
std::string wrap(std::string_view raw, std::size_t first_column, std::size_t indent) {
    const std::string escaped = core::printable(raw);
    std::string_view text = escaped;
    std::string out;
    std::size_t column = first_column;
    bool space = false;
    while (!text.empty()) {
        const std::string_view piece = piece_of(text);
        const std::size_t size = columns_of(piece) + (space ? 1 : 0);
        if (column > indent && column + size > width) {
            out += "\n" + std::string(indent, ' ');
            column = indent + size - (space ? 1 : 0);
        } else {
            if (space) out += ' ';
            column += size;
        }
        out += piece;
        text.remove_prefix(piece.size());
        space = text.starts_with(' ');
        if (space) text.remove_prefix(1);
    }
    return out + "\n";
}

std::string clock_text(core::Instant time) {
    const std::int64_t us = time.ns / 1'000;
    if (us > -1'000'000 && us < 10'000'000) return thousandths_text(us) + " ms";
    return thousandths_text(us / 1'000) + " s";
}

/// As Kafka's log4j prints it, in UTC.
std::string log_time(core::WallTime time_zero, core::Instant time) {
    const std::int64_t ms = time_zero.value + time.ns / 1'000'000;
    return fmt::format("[{:%F %T},{:03}]", fmt::gmtime(ms / 1'000), ms % 1'000);
}

std::string event_list(const std::vector<trace::EventId>& events) {
    std::string text;
    for (const trace::EventId event : events)
        text += fmt::format("{}#{}", text.empty() ? "" : " ", event.value);
    return text.empty() ? "" : " [" + text + "]";
}

/// All text goes through `wrap`, `plain` or `strong`, which make users' text printable.
class Page {
public:
    Page(std::string_view language, bool colour) : language_(language), colour_(colour) {}

    void title(Message message) {
        text_ += "\n" + strong(narrative::say(message, language_)) + "\n";
    }
    void headline(const Explanation& explanation) {
        const std::string variant = explanation.variant.empty() ? "" : " · " + explanation.variant;
        text_ += strong(explanation.scenario) +
                 core::printable(variant + "  " + explanation.title) + "\n\n";
        const bool has_label = !explanation.check.empty() &&
                               !explanation.headline.starts_with(explanation.check + ' ');
        if (has_label) text_ += strong(explanation.check) + ": ";
        const std::size_t column = has_label ? explanation.check.size() + 2 : 0;
        text_ += wrap(explanation.summary.empty() ? explanation.headline : explanation.summary,
                      column, 0);
    }
    void sentence(const Sentence& sentence, bool marks) {
        const std::string mark = marks && sentence.on_chain ? "*" : " ";
        const std::string time = sentence.time ? clock_text(*sentence.time) : "";
        text_ += fmt::format("{} {:>11}  ", mark, time);
        text_ += wrap(sentence.text + event_list(sentence.events), 15, 15);
    }
    void paragraph(const Sentence& sentence) {
        text_ += "  " + wrap(sentence.text + event_list(sentence.events), 2, 4);
    }
    void log(const LogLine& line, core::WallTime time_zero) {
        std::string text = fmt::format("{} {} {} ({})", log_time(time_zero, line.time), line.level,
                                       line.text, line.source);
        if (line.repeats > 0)
            text +=
                " " + narrative::say(Message::logs_repeated, language_, {{"count", line.repeats}});
        plain(text);
    }
    void metric(const MetricMove& move) {
        plain(fmt::format("{:<12} {:<34} {} → {} → {}   ({})", move.node, move.name, move.before,
                          move.highest, move.after, move.mbean));
    }
    void plain(std::string_view line) { text_ += fmt::format("  {}\n", core::printable(line)); }
    std::string text() && { return std::move(text_); }

private:
    std::string strong(std::string_view text) const {
        return fmt::format("{}{}{}", colour_ ? "\x1b[1m" : "", core::printable(text),
                           colour_ ? "\x1b[0m" : "");
    }
    std::string_view language_;
    bool colour_;
    std::string text_;
};

using Json = nlohmann::ordered_json;

Json json_of(const std::vector<Sentence>& sentences) {
    Json list = Json::array();
    for (const Sentence& sentence : sentences) {
        Json json;
        json["time_ns"] = sentence.time ? Json(sentence.time->ns) : Json(nullptr);
        json["text"] = sentence.text;
        json["events"] = Json::array();
        for (const trace::EventId event : sentence.events) json["events"].push_back(event.value);
        json["on_chain"] = sentence.on_chain;
        list.push_back(std::move(json));
    }
    return list;
}

Json json_of(const Shift& shift) {
    return {{"name", shift.name}, {"before", shift.before}, {"after", shift.after}};
}

Json json_of(const ChangeTrial& trial) {
    Json json;
    json["settings"] = trial.settings;
    json["variant"] = trial.variant ? Json(*trial.variant) : Json(nullptr);
    json["result"] = trial.result;
    json["harm"] = json_of(trial.harm);
    json["guaranteed"] = trial.guaranteed;
    json["costs"] = Json::array();
    json["side_effects"] = Json::array();
    for (const Shift& cost : trial.costs) json["costs"].push_back(json_of(cost));
    for (const Shift& effect : trial.side_effects) json["side_effects"].push_back(json_of(effect));
    return json;
}

void add_experiments(const Explanation& explanation, Json& json) {
    json["needed_faults"] = Json::array();
    json["faults"] = Json::array();
    for (const FaultTrial& trial : explanation.faults) {
        if (trial.main_cause) json["needed_faults"].push_back(trial.fault);
        Json entry;
        entry["fault"] = trial.fault;
        entry["description"] = trial.description;
        entry["role"] = trial.role;
        entry["without"] = trial.without ? Json(*trial.without) : Json(nullptr);
        json["faults"].push_back(std::move(entry));
    }
    json["tried"] = Json::array();
    for (const ChangeTrial& trial : explanation.tried) json["tried"].push_back(json_of(trial));
    json["groups"] = Json::array();
    for (const HarmGroup& group : explanation.groups) {
        Json entry;
        entry["check"] = group.check;
        entry["who"] = group.who;
        entry["topic"] = group.topic;
        entry["cause"] = group.cause;
        entry["count"] = group.count;
        entry["explained"] = group.explained;
        entry["text"] = group.text;
        json["groups"].push_back(std::move(entry));
    }
}

}  // namespace

std::string wrapped(std::string_view text, std::size_t first_column, std::size_t indent) {
    return wrap(text, first_column, indent);
}

std::string to_text(const Explanation& explanation, std::string_view language, bool colour) {
    Page page(language, colour);
    page.headline(explanation);
    bool marks = false;
    for (const Sentence& sentence : explanation.story) marks = marks || sentence.on_chain;
    if (!explanation.story.empty()) page.title(Message::title_story);
    for (const Sentence& sentence : explanation.story) page.sentence(sentence, marks);
    if (marks) page.plain(narrative::say(Message::title_marks, language));
    if (!explanation.why.empty()) page.title(Message::title_why);
    for (const Sentence& sentence : explanation.why) page.paragraph(sentence);
    if (!explanation.prevention.empty()) page.title(Message::title_prevention);
    for (const Sentence& sentence : explanation.prevention) page.paragraph(sentence);
    if (explanation.groups.size() > 1) {
        page.title(Message::title_groups);
        for (const HarmGroup& group : explanation.groups) page.paragraph({.text = group.text});
    }
    if (!explanation.logs.empty() || !explanation.logs_note.empty())
        page.title(Message::title_logs);
    for (const LogLine& line : explanation.logs) page.log(line, explanation.time_zero);
    for (const Sentence& sentence : explanation.logs_note) page.paragraph(sentence);
    if (!explanation.metrics.empty()) page.title(Message::title_metrics);
    for (const MetricMove& move : explanation.metrics) page.metric(move);
    return std::move(page).text();
}

std::string to_json(const Explanation& explanation, int indent) {
    Json json;
    json["scenario"] = explanation.scenario;
    json["variant"] = explanation.variant.empty() ? Json(nullptr) : Json(explanation.variant);
    json["check"] = explanation.check.empty() ? Json(nullptr) : Json(explanation.check);
    json["records"] = explanation.records;
    json["headline"] = explanation.headline;
    json["summary"] = explanation.summary;
    json["story"] = json_of(explanation.story);
    json["why"] = json_of(explanation.why);
    json["prevention"] = json_of(explanation.prevention);
    json["logs"] = Json::array();
    for (const LogLine& line : explanation.logs) {
        Json entry;
        entry["time_ns"] = line.time.ns;
        entry["node"] = line.node;
        entry["level"] = line.level;
        entry["text"] = line.text;
        entry["source"] = line.source;
        entry["event"] = line.event.value;
        entry["repeats"] = line.repeats;
        json["logs"].push_back(std::move(entry));
    }
    json["logs_note"] = json_of(explanation.logs_note);
    json["metrics"] = Json::array();
    for (const MetricMove& move : explanation.metrics)
        json["metrics"].push_back({{"node", move.node},
                                   {"name", move.name},
                                   {"mbean", move.mbean},
                                   {"before", move.before},
                                   {"highest", move.highest},
                                   {"after", move.after}});
    add_experiments(explanation, json);
    return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

}  // namespace brokerscope::sim
