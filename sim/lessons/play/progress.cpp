#include "sim/lessons/play/progress.h"

#include "sim/language/speech.h"
#include "sim/lessons/model/lab.h"
#include "sim/lessons/play/marks.h"
#include "sim/lessons/play/progress_json.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace brokerscope::sim::lesson {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::array text_fields{std::pair("name", &Progress::name),
                                 std::pair("student", &Progress::student),
                                 std::pair("track", &Progress::track)};

Json write(const StepRecord& record) {
    Json json;
    json["told"] = record.told;
    if (!record.chosen.empty()) json["chosen"] = record.chosen;
    if (record.number) json["number"] = *record.number;
    if (!record.pointed.empty()) json["pointed"] = record.pointed;
    if (record.right) json["right"] = *record.right;
    if (record.hints > 0) json["hints"] = record.hints;
    if (record.attempts > 0) json["attempts"] = record.attempts;
    if (record.reached) json["reached"] = true;
    if (record.said_impossible) json["said_impossible"] = true;
    if (record.revealed) json["revealed"] = true;
    if (record.lacks_moves) json["lacks_moves"] = true;
    if (!record.moves.actions.empty()) json["actions"] = record.moves.actions;
    if (!record.moves.settings.empty()) json["settings"] = record.moves.settings;
    if (!record.moves.empty() && record.moves.had_cases) json["cases"] = true;
    return json;
}

bool flag(const Json& json, const char* name) {
    const auto at = json.find(name);
    return at != json.end() && at->is_boolean() && at->get<bool>();
}

std::size_t count(const Json& json, const char* name) {
    const auto at = json.find(name);
    return at != json.end() && at->is_number_unsigned() ? at->get<std::size_t>() : 0;
}

StepRecord read(const Json& json) {
    StepRecord record;
    record.told = flag(json, "told");
    if (const auto at = json.find("chosen"); at != json.end() && at->is_array())
        for (const Json& one : *at)
            if (one.is_number_unsigned()) record.chosen.push_back(one.get<std::size_t>());
    if (const auto at = json.find("number"); at != json.end() && at->is_number_integer())
        record.number = at->get<std::int64_t>();
    if (const auto at = json.find("pointed"); at != json.end() && at->is_string())
        record.pointed = at->get<std::string>();
    if (json.contains("right")) record.right = flag(json, "right");
    record.hints = count(json, "hints");
    record.attempts = static_cast<std::int32_t>(count(json, "attempts") % 1'000'000);
    record.reached = flag(json, "reached");
    record.said_impossible = flag(json, "said_impossible");
    record.revealed = flag(json, "revealed");
    record.lacks_moves = flag(json, "lacks_moves");
    for (const auto& [key, into] : {std::pair("actions", &record.moves.actions),
                                    std::pair("settings", &record.moves.settings)})
        for (const Json& one : json.value(key, Json::array()))
            if (one.is_string()) into->push_back(one.get<std::string>());
    record.moves.had_cases = record.moves.empty() || flag(json, "cases");
    return record;
}

/// All that `write` may say of a step.
constexpr std::array<std::string_view, 14> step_keys{
    "told",    "chosen",          "number",   "pointed", "right",    "hints", "attempts",
    "reached", "said_impossible", "revealed", "actions", "settings", "cases", "lacks_moves"};

/// Adds what `from` holds under keys that `into` does not have.
void keep_others(Json& into, const Json& from) {
    if (!from.is_object()) return;
    for (const auto& [key, value] : from.items())
        if (!into.contains(key)) into[key] = value;
}

/// What a newer product noted of a step holds until the step is done anew.
void keep_step(Json& into, const Json& from) {
    if (!from.is_object() || write(read(from)) != into) return;
    for (const auto& [key, value] : from.items())
        if (std::ranges::find(step_keys, key) == step_keys.end()) into[key] = value;
}

void keep_lesson(Json& into, const Json& from) {
    keep_others(into, from);
    const auto steps = from.find("steps");
    if (steps == from.end() || !steps->is_array()) return;
    for (std::size_t i = 0; i < std::min(steps->size(), into["steps"].size()); ++i)
        keep_step(into["steps"][i], (*steps)[i]);
}

}  // namespace

bool Progress::finished(std::string_view lesson) const {
    auto at = lessons.find(lesson);
    if (at == lessons.end()) at = lessons.find(lab_key(lesson, student));
    return at != lessons.end() && at->second.finished;
}

bool Progress::has_failed(std::string_view lab) const {
    const auto at = lessons.find(lab_key(lab, student));
    return at != lessons.end() && !at->second.steps.empty() &&
           at->second.steps.back().right == false;
}

std::size_t Progress::step_reached(std::string_view lesson) const {
    const auto at = lessons.find(lesson);
    return at == lessons.end() || at->second.finished ? 0 : at->second.step;
}

std::vector<StepRecord> Progress::records_of(const Lesson& lesson) const {
    const auto at = lessons.find(lesson.lab ? lab_key(lesson.id, lesson.lab->student) : lesson.id);
    return at == lessons.end() ? std::vector<StepRecord>{} : at->second.steps;
}

std::string Progress::summary(std::string_view language) const {
    if (lessons.empty()) return {};
    Mark mark{.answers = *this};
    mark.count();
    const auto labs = std::ranges::count_if(lessons, [&](const auto& one) {
        const std::string lab = one.first.substr(0, one.first.find('@'));
        return one.first == lab_key(lab, student) && one.second.finished && !has_failed(lab);
    });
    return Speech(language)(
        msg("So far: {} of {} answers right. Challenges solved: {}. Labs passed: {}."), mark.right,
        mark.answered, mark.reached, labs);
}

void Progress::note(const LessonPlayer& player) {
    const Lesson& lesson = player.lesson();
    LessonProgress& progress =
        lessons[lesson.lab ? lab_key(lesson.id, lesson.lab->student) : lesson.id];
    progress.step = player.finished() ? 0 : player.step();
    progress.steps.resize(std::max(progress.steps.size(), player.records().size()));
    for (std::size_t i = 0; i < player.records().size(); ++i) {
        StepRecord& kept = progress.steps[i];
        StepRecord now = kept.right || kept.reached || kept.revealed ? kept : player.records()[i];
        now.told = kept.told || player.records()[i].told;
        now.hints = std::max(now.hints, kept.hints);
        if (now.attempts == 0) now.moves = kept.moves;
        now.attempts = std::max(now.attempts, kept.attempts);
        kept = std::move(now);
    }
    // Skipping a lab's task does not finish it.
    progress.finished |=
        lesson.lab ? progress.steps.back().reached || progress.steps.back().right.has_value()
                   : player.finished();
}

std::string lab_key(std::string_view lab, std::string_view student) {
    return fmt::format("{}@{}", lab, normal_student_id(student));
}

Lesson as_taken(const Lesson& lesson, const Progress& progress) {
    return lesson.lab ? for_student(lesson, progress.student) : lesson;
}

std::string Progress::to_json() const {
    const Json read = parse_progress_json(file);
    const Json before = read.is_object() ? read : Json::object();
    const Json lessons_before = before.value("lessons", Json::object());
    Json json;
    json["version"] = std::max(progress_format_version, count(before, "version"));
    if (!name.empty()) json["name"] = name;
    json["lessons"] = Json::object();
    for (const auto& [id, progress] : lessons) {
        Json steps = Json::array();
        for (const StepRecord& record : progress.steps) steps.push_back(write(record));
        Json& lesson = json["lessons"][id] = {
            {"finished", progress.finished}, {"step", progress.step}, {"steps", std::move(steps)}};
        if (const auto at = lessons_before.find(id); at != lessons_before.end() && at->is_object())
            keep_lesson(lesson, *at);
    }
    keep_others(json, before);
    for (const auto& [key, field] : text_fields) {
        if ((this->*field).empty())
            json.erase(key);
        else
            json[key] = this->*field;
    }
    return document_text(json);
}

std::expected<Progress, std::string> Progress::from_json(std::string_view text) {
    const Json json = parse_progress_json(text);
    if (json.is_discarded() || !json.is_object() || count(json, "version") < 1)
        return std::unexpected("not a progress file");
    Progress progress;
    progress.file = text;
    progress.format = count(json, "version");
    for (const auto& [key, field] : text_fields)
        if (const auto at = json.find(key); at != json.end() && at->is_string())
            progress.*field = at->get<std::string>();
    const auto lessons = json.find("lessons");
    if (lessons == json.end() || !lessons->is_object()) return progress;
    for (const auto& [id, entry] : lessons->items()) {
        if (!entry.is_object()) continue;
        LessonProgress& lesson = progress.lessons[id];
        lesson.finished = flag(entry, "finished");
        lesson.step = count(entry, "step");
        if (const auto steps = entry.find("steps"); steps != entry.end() && steps->is_array())
            for (const Json& step : *steps)
                if (step.is_object()) lesson.steps.push_back(read(step));
        for (StepRecord& record : lesson.steps)
            record.lacks_moves |= progress.format == 1 && record.reached && record.attempts > 0 &&
                                  record.moves.empty();
    }
    return progress;
}

std::string answer_text(const StepRecord& record) {
    if (!record.chosen.empty()) {
        std::vector<std::size_t> from_one = record.chosen;
        for (std::size_t& chosen : from_one) ++chosen;
        return fmt::format("{}", fmt::join(from_one, " "));
    }
    if (record.number) return fmt::format("{}", *record.number);
    return record.pointed;
}

}  // namespace brokerscope::sim::lesson
