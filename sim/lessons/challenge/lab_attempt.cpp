#include "sim/lessons/challenge/lab_attempt.h"

#include "sim/lessons/challenge/answer_actions.h"
#include "sim/run/builder.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/screen/actions/aim.h"
#include "sim/search/fault_search/fault_search.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

/// Everything on the menus and the toolbar, except what is done to one message.
std::vector<ActChoice> offered_at(const Recording& run, core::Instant time) {
    TraceReader reader(run.store());
    const StandingRun then(run,
                           reader.at(std::max<std::size_t>(reader.lower_bound(time), 1) - 1).id);
    const Aim aim{run, then.cursor.view};
    std::vector<ActChoice> choices;
    std::vector<std::string> entities;
    for (const std::string& node : run.scenario().node_ids()) {
        entities.push_back("node:" + node);
        for (const stage::Tool tool :
             {stage::Tool::drop_request, stage::Tool::drop_response, stage::Tool::restart})
            if (const auto act = aim.act(tool, entities.back()))
                choices.push_back(act->choices.front());
        for (const std::string& other : run.scenario().node_ids())
            if (other != node) entities.push_back(fmt::format("link:{}~{}", node, other));
    }
    for (const ReplicaView& replica : aim.view.replicas())
        entities.push_back(fmt::format("partition:{}/{}", run.names().text(replica.partition.topic),
                                       replica.partition.index));
    entities.emplace_back();  // the whole cluster
    for (const std::string& entity : entities)
        for (const Act& act : aim.acts(entity))
            std::ranges::copy(act.choices, std::back_inserter(choices));
    return choices;
}

/// A student acts once, and never in the instant of an event.
bool has_time_of_a_click(const scenario::Trigger& trigger) {
    if (const auto* at = std::get_if<scenario::AtInstant>(&trigger))
        return at->at >= core::Instant{0} && !at->drawn;
    const auto* on = std::get_if<scenario::OnEvent>(&trigger);
    return on != nullptr && on->by > core::Duration{} && on->nth.matches.size() == 1;
}

/// With `may_move_end`, the student may have dragged its end to any time.
bool is_offered(const scenario::Fault& action, core::Instant time, const Recording& run,
                bool may_move_end) {
    const auto matches = [&](const ActChoice& choice) {
        scenario::Fault same = action;
        same.action = choice.action;
        if (!may_move_end) same.end = choice.end;
        return to_yaml(same) == to_yaml(action);
    };
    // Between two events of one instant, the toolbar can offer what it does at the start.
    return is_on_one_message(action.action) || std::ranges::any_of(offered_at(run, {}), matches) ||
           std::ranges::any_of(offered_at(run, time), matches);
}

/// Whether the screen offered each fault from number `first` on when it fired.
bool were_offered(const Recording& run, std::size_t first, bool may_move_ends) {
    TraceReader reader(run.store());
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* fired = std::get_if<trace::FaultFired>(&event.payload);
        if (fired != nullptr && std::cmp_greater_equal(fired->fault, first) &&
            !is_offered(*run.scenario().fault(fired->fault), event.time, run, may_move_ends))
            return false;
    }
    return true;
}

bool are_offered(std::vector<std::string> sets, const Try& task) {
    for (const SettingChoice& setting : task.settings)
        for (const std::string& value : std::span(setting.values).subspan(1))
            if (std::erase(sets, setting.path + "=" + value) > 0) break;
    return sets.empty();
}

std::expected<Attempt, std::string> add_search(Attempt attempt, const Search& search,
                                               const OnProgress& go_on) {
    const auto fails = [&](const Report& report) {
        return !std::ranges::all_of(hold_against(search.expect, report), &Finding::holds);
    };
    const auto result =
        search_faults(attempt.run->scenario(),
                      {.models = search.models,
                       .watches = {{"goal", fails}},
                       .seeds = {1, search.runs},
                       .go_on = [&](std::uint64_t done, std::uint64_t total) {
                           return go_on(static_cast<double>(done) / static_cast<double>(total));
                       }});
    if (!result || result->is_interrupted) return std::unexpected(result ? "" : result.error());
    const std::optional<FailingRun>& found = result->found.front();
    if (found)
        attempt.run = Recording::make(found->scenario);
    else if (!result->defects.empty() || result->tried.runs_with_faults == 0)
        return std::unexpected(
            "the fault search proves nothing: " +
            (result->defects.empty() ? "no fault had an effect" : result->defects.front().what));
    Judged& judged = attempt.judged;
    judged.searched_runs = result->tried.runs;
    const std::vector<Finding> findings = hold_against(search.expect, attempt.run->report());
    judged.goal.insert(judged.goal.begin(), findings.begin(), findings.end());
    judged.goal_holds = !found && !fails(attempt.run->report());
    judged.reached = judged.goal_holds && judged.used <= judged.acts_max;
    return attempt;
}

/// The action with the same effect as `fault`, which may have an event for its trigger and a role
/// for its target.
std::shared_ptr<const Recording> with_click(const Recording& run, const scenario::Fault& fault) {
    scenario::Scenario with_fault = run.scenario();
    with_fault.faults.push_back(fault);
    const auto probe = Recording::make(with_fault, run.edits());
    const std::size_t number = run.scenario().faults.size();
    std::string entity;
    bool has_fired = false;
    core::Instant time;
    TraceReader reader(probe->store());
    for (std::size_t place = 0; place < reader.size() && !entity.starts_with("message:"); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* fired = std::get_if<trace::FaultFired>(&event.payload);
        const auto* touched = std::get_if<trace::FaultTouched>(&event.payload);
        if (fired != nullptr && std::cmp_equal(fired->fault, number)) {
            entity = probe->names().text(fired->target);
            has_fired = true;
            time = event.time;
        } else if (touched != nullptr && std::cmp_equal(touched->fault, number) &&
                   std::set<std::string_view>{"lose", "delay", "hold", "answer"}.contains(
                       name_of(fault.action))) {
            entity = fmt::format("message:{}", touched->message.value);
            if (const Flight* flight = probe->flights().find(touched->message)) time = flight->sent;
        }
    }
    if (!has_fired) return nullptr;
    TraceReader before(run.store());
    const StandingRun then(run, before.at(before.lower_bound(time + core::nanoseconds(1)) - 1).id);
    std::string ignored;
    if (const auto node = scenario::parse_node(entity, ignored);
        node && !entity.starts_with("message:"))
        if (const auto nodes = entities_of({*node}, run, then.cursor.view); nodes.size() == 1)
            entity = nodes.front();
    for (const Act& act : Aim{run, then.cursor.view}.acts(entity))
        if (act.legal() && name_of(act.choices.front().action) == name_of(fault.action))
            for (const ActChoice& choice : act.choices)
                if (choice.end == fault.end)
                    return Recording::act(run, time, choice.action, choice.end);
    for (const ActChoice& choice : offered_at(run, time))
        if (choice.action == fault.action && choice.end == fault.end)
            return Recording::act(run, time, choice.action, choice.end);
    return nullptr;
}

}  // namespace

Moves moves_in(const Recording& run, std::vector<std::string> settings) {
    std::ranges::sort(settings);
    return {.actions = answer_actions(run), .settings = std::move(settings)};
}

std::expected<Attempt, std::string> replay(const Lesson& lab, const Moves& moves,
                                           const OnProgress& go_on) {
    return replay(lab, std::get<Try>(lab.steps.back().what), moves, go_on);
}

std::expected<Attempt, std::string> replay(const Lesson& lesson, const Try& task,
                                           const Moves& moves, const OnProgress& go_on) {
    constexpr std::size_t actions_max = 50;  // those without an effect do not count
    if (!are_offered(moves.settings, task))
        return std::unexpected("the lab does not offer these settings");
    if (moves.actions.size() > actions_max) return std::unexpected("there are too many actions");
    auto story = with_settings(lesson, task, moves.settings);
    if (!story) return std::unexpected(story.error());
    const std::size_t own_faults = story->faults.size();
    const auto not_offered = std::unexpected("the lab does not offer one of the actions");
    for (const std::string& text : moves.actions) {
        const auto action = scenario::load_fault(text, *story);
        if (!action || !has_time_of_a_click(action->trigger) ||
            !std::ranges::contains(task.allowed, name_of(action->action)))
            return not_offered;
        add_growth(*story, action->action);
        story->faults.push_back(*action);
    }
    const auto run = Recording::make(*std::move(story), {}, [&] { return go_on(0); });
    if (run == nullptr || !run->complaint().empty())
        return std::unexpected(run == nullptr ? "" : run->complaint());
    if (!were_offered(*run, own_faults, !lesson.lab)) return not_offered;
    Attempt attempt{judge(task, *run, own_faults, moves.settings.size()), run};
    if (task.search && attempt.judged.goal_holds)
        return add_search(std::move(attempt), *task.search, go_on);
    return attempt;
}

std::shared_ptr<const Recording> with_own_edits(const Recording& replayed, std::size_t actions,
                                                const OnProgress& go_on) {
    scenario::Scenario story = replayed.scenario();
    ASSERT(actions <= story.faults.size());
    const std::size_t own = story.faults.size() - actions;
    std::vector<scenario::Fault> edits;
    std::set<std::size_t> seen;
    TraceReader reader(replayed.store());
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* fired = std::get_if<trace::FaultFired>(&event.payload);
        if (fired == nullptr || std::cmp_less(fired->fault, own)) continue;
        const auto number = static_cast<std::size_t>(fired->fault);
        if (seen.insert(number).second)
            edits.emplace_back(story.faults.at(number)).trigger = scenario::AtInstant{event.time};
    }
    story.faults.resize(own);
    return Recording::make(std::move(story), std::move(edits), [&] { return go_on(0); });
}

std::expected<Moves, std::string> solution_moves(const Lesson& lab) {
    const Try& task = std::get<Try>(lab.steps.back().what);
    const auto story = with_settings(lab, task, task.solution_sets);
    if (!story) return std::unexpected(story.error());
    auto run = Recording::make(*story);
    for (const scenario::Fault& fault : task.solution) {
        run = with_click(*run, fault);
        if (run == nullptr)
            return std::unexpected("no action on the stage has the target and the duration of " +
                                   to_yaml(fault) + "; `for` is 2s, 10s, 60s or left out");
    }
    return moves_in(*run, task.solution_sets);
}

}  // namespace brokerscope::sim::lesson
