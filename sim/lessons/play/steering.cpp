#include "sim/lessons/play/steering.h"

#include <algorithm>

#include "core/base/printable.h"
#include "sim/language/speech.h"
#include "sim/lessons/play/setting_names.h"
#include "sim/lessons/play/solution.h"
#include "sim/scenario/write/differences.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope::sim::lesson {

namespace {

Position position_of(const Stop& stop) { return {stop.event, stop.time}; }

/// First what the action does, as it happens; then quickly to its result.
void play_action(const LessonPlayer& player, Playhead& playhead, const Position& end,
                 bool is_solution) {
    const auto& edits = playhead.recording().edits();
    core::Instant seen = playhead.start();
    if (!edits.empty()) seen = std::get<scenario::AtInstant>(edits.back().trigger).at;
    if (is_solution)
        seen = solution_acts_at(player.prepared(), player.step(), playhead.recording());
    seen = seen + 3 * playhead.hop();
    if (playhead.time() >= seen || seen >= end.time) return playhead.play_to(end, express_pace);
    playhead.play_to(playhead.position_at(seen), 1);
}

}  // namespace

bool steer(const LessonPlayer& player, Playhead& playhead, Steering how) {
    const Target target = player.target();
    const Position stop = position_of(target.stop);
    if (how.shows_all || target.open)
        playhead.clear_horizon();
    else
        playhead.set_horizon(stop);
    if (how.starts_over) playhead.seek(position_of(target.begin));

    const bool goes = player.phase() == Phase::going || player.on_its_way();
    if (player.waits()) {
        playhead.play_to(stop, 1);
    } else if (!goes || target.jump) {
        if (playhead.position() != stop) playhead.seek(stop);
        playhead.pause();
        return goes;
    } else if (playhead.position() == stop) {
        return true;
    } else if (player.on_its_way()) {
        play_action(player, playhead, stop, how.is_solution);
    } else {
        playhead.play_to(stop, factor_of(target.pace));
    }
    return false;
}

bool is_playing_to_stop(const LessonPlayer& player) {
    return !player.waits() && (player.phase() == Phase::going || player.on_its_way());
}

bool arrive(LessonPlayer& player, Playhead& playhead, bool is_solution) {
    const Position stop = position_of(player.target().stop);
    if (player.on_its_way() && playhead.time() < stop.time) {
        play_action(player, playhead, stop, is_solution);
        return false;
    }
    player.arrived();
    return true;
}

Screen screen_of(const LessonPlayer& player, const Glossary& glossary, std::string_view language) {
    const Target own = player.own_target();
    const Stop& stop = player.phase() == Phase::going ? own.begin : own.stop;
    StandingRun standing(*own.recording, stop.event);
    std::optional<StandingRun> beside;
    if (own.beside && player.phase() == Phase::told) {
        beside.emplace(*own.beside, own.stop_beside.event);
        standing.cursor.beside = &beside->cursor;
    }
    return player.screen(standing.cursor, glossary, language);
}

Position position_beside(const LessonPlayer& player, const Playhead& playhead) {
    const Target target = player.target();
    if (target.beside == nullptr) return {};
    if (playhead.position() == position_of(target.stop) ||
        playhead.time() >= target.stop_beside.time)
        return position_of(target.stop_beside);
    TraceReader reader(target.beside->store());
    const std::size_t after = reader.lower_bound(playhead.time() + core::nanoseconds(1));
    return {after == 0 ? trace::no_event : reader.at(after - 1).id, playhead.time()};
}

std::string title_of_run(const LessonPlayer& player, bool second, std::string_view language) {
    const Target target = player.target();
    const std::string& variant = second ? target.variant_beside : target.variant;
    // A lesson that started with a variant has not shown the baseline.
    std::string title = variant.empty() && player.lesson().variant.empty()
                            ? std::string(msg("Original run").in(language))
                            : title_of(player.prepared(), variant, language);
    if (target.beside == nullptr) return title;
    // If one of Kafka's settings sets the two runs apart, each title gives its value.
    std::map<std::string, std::string> settings;
    for (const scenario::Difference& one :
         scenario::differences(target.recording->scenario(), target.beside->scenario()))
        if (one.path.starts_with("clients.") || one.path.starts_with("cluster."))
            settings[std::string(kafka_setting_at(one.path))] = second ? one.second : one.first;
    if (settings.size() != 1) return title;
    auto [name, value] = *settings.begin();
    std::erase(value, '"');
    constexpr std::size_t bytes_max = 56;
    if (name.empty() || value.empty() || names_setting(title, name) ||
        title.size() + name.size() + value.size() > bytes_max)
        return title;
    return fmt::format("{} · {}={}", title, name, core::printable(value));
}

bool can_be_an_answer(std::string_view entity) {
    return entity.starts_with("node:") || entity.starts_with("replica:") ||
           entity.starts_with("record:") || entity.starts_with("partition:");
}

scenario::Text refusal_of(const LessonPlayer& player, const Playhead& playhead,
                          std::string_view act, std::string_view entity) {
    const Try* challenge = player.challenge();
    if (challenge == nullptr || player.phase() != Phase::trying) return {};
    if (!std::ranges::contains(challenge->allowed, act))
        return translations("Not allowed in this challenge.");
    if (!may_strike(*challenge, entity, playhead.view())) {
        const std::string there = fmt::format("{}", fmt::join(challenge->on, ", "));
        return translations("This challenge allows actions only on {}.", there);
    }
    if (player.acts_done(playhead.time()) < challenge->acts_max) return {};
    if (challenge->acts_max == 1)
        return translations("You have used your one action. Press Ctrl+Z to undo it.");
    return translations("You have used all {} actions. Press Ctrl+Z to undo the last one.",
                        challenge->acts_max);
}

double factor_of(Pace pace) {
    return pace == Pace::slow ? 1.0 / 3 : pace == Pace::express ? express_pace : 1;
}

}  // namespace brokerscope::sim::lesson
