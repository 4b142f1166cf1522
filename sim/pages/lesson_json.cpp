#include "sim/pages/lesson_json.h"

#include "sim/lessons/play/outcome.h"
#include "sim/lessons/play/setting_names.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim::web {

namespace {

// In the order of the enumerators.
constexpr std::array phase_names{"asking", "going", "told", "trying", "finished"};
constexpr std::array kind_names{"choice", "several", "number", "point"};
constexpr std::array tone_names{"plain", "strong", "good", "mistake"};

constexpr Translatable how_to_act = msg(
    "Choose a moment with the timeline or the step buttons. Then pick a fault above the stage, and "
    "click its target.");

Json runs_json(const lesson::Runs& runs) {
    Json json = Json::array();
    for (const lesson::TextRun& run : runs)
        json.push_back({{"text", run.text}, {"term", run.term}});
    return json;
}

Json lines_json(const std::vector<lesson::Line>& lines) {
    Json json = Json::array();
    for (const lesson::Line& line : lines) {
        Json& phrases = json.emplace_back(Json::array());
        for (const lesson::Phrase& phrase : line)
            phrases.push_back({{"runs", runs_json(phrase.runs)},
                               {"tone", tone_names[std::to_underlying(phrase.tone)]}});
    }
    return json;
}

Json settings_json(const lesson::Screen& screen) {
    Json json = Json::array();
    if (screen.phase != lesson::Phase::trying) return json;
    for (const lesson::SettingChoice& setting : screen.choices) {
        std::size_t chosen = 0;
        for (std::size_t i = 0; i < setting.values.size(); ++i)
            if (std::ranges::contains(screen.chosen, setting.path + "=" + setting.values[i]))
                chosen = i;
        json.push_back({{"name", lesson::setting_name(setting.path)},
                        {"values", setting.values},
                        {"chosen", chosen},
                        {"isEnabled", screen.acts_max == 1 || chosen > 0 ||
                                          std::ssize(screen.chosen) < screen.acts_max}});
    }
    return json;
}

Json figures_json(const lesson::Screen& screen) {
    Json json = Json::array();
    // The earlier lines of a lesson's table are in its chart.
    for (const lesson::FigureRow& row : screen.figures)
        if (row.line == screen.figures.front().line)
            json.push_back({{"name", row.name},
                            {"first", row.first},
                            {"second", row.second},
                            {"factor", row.factor}});
    return json;
}

Json ending_json(const lesson::Screen& screen, const Context& context) {
    Json json = Json::array();
    const auto add = [&](const Translatable& title, const lesson::Runs& runs) {
        if (!lesson::plain(runs).empty())
            json.push_back({{"title", context.say(title)}, {"runs", runs_json(runs)}});
    };
    const auto listed = [](const std::vector<std::string>& all) {
        return lesson::Runs{{fmt::format("{}", fmt::join(all, ", ")), {}}};
    };
    add(msg("On a real cluster:"), screen.signs);
    add(msg("Settings:"), listed(screen.settings));
    add(msg("Log messages:"), listed(screen.says));
    add(msg("Simplified here:"), screen.simplified);
    return json;
}

}  // namespace

Json lesson_json(const lesson::Screen& screen, const lesson::Cursor& playhead,
                 const Context& context) {
    const std::string& language = context.say.language();
    Json answers = Json::array();
    for (const lesson::AnswerRow& row : screen.answers)
        answers.push_back({{"text", lesson::plain(row.text)},
                           {"isChosen", row.chosen},
                           {"isCorrect", row.right}});
    Json hints = Json::array();
    for (const lesson::Runs& hint : screen.hints) hints.push_back(runs_json(hint));
    const bool is_over = screen.phase == lesson::Phase::finished;
    return {{"title", screen.title},
            {"phase", phase_names[std::to_underlying(screen.phase)]},
            {"step", screen.step},
            {"steps", screen.steps},
            {"caption", runs_json(is_over ? screen.takeaway : screen.caption)},
            {"question", runs_json(screen.question)},
            {"kind", kind_names[std::to_underlying(screen.kind)]},
            {"answers", std::move(answers)},
            {"hints", std::move(hints)},
            {"hintsLeft", screen.hints_left},
            {"outcome", lines_json(lesson::outcome_lines(screen, playhead, language))},
            {"challenge", lines_json(lesson::challenge_lines(screen, how_to_act.in(language),
                                                             nullptr, language))},
            {"settings", settings_json(screen)},
            {"figures", figures_json(screen)},
            {"ending", ending_json(screen, context)},
            {"isLab", screen.is_lab},
            {"takesActions", !screen.allowed.empty()},
            {"attempts", screen.attempts},
            {"isBeingJudged", screen.being_judged},
            {"isOnOwnRun", screen.yours},
            {"isStopMissing", screen.stop_missing},
            {"canGoBack", screen.can_go_back}};
}

}  // namespace brokerscope::sim::web
