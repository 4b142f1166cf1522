#include "sim/lessons/challenge/exploration.h"

#include "sim/language/speech.h"
#include "sim/lessons/challenge/acts_done.h"
#include "sim/lessons/challenge/challenge.h"
#include "sim/lessons/challenge/placements.h"
#include "sim/lessons/model/challenge_words.h"
#include "sim/lessons/model/prepared_lesson.h"
#include "sim/platform/crew.h"
#include "sim/run/run.h"
#include "sim/scenario/write/writer.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace brokerscope::sim::lesson {

namespace {

using scenario::Fault;

/// When an act is done; nothing if an event triggers it.
std::optional<core::Instant> instant_of(const Fault& act) {
    const auto* at = std::get_if<scenario::AtInstant>(&act.trigger);
    return at == nullptr ? std::nullopt : std::optional(at->at);
}

class Explorer {
public:
    Explorer(const Try& challenge, const Recording& undisturbed,
             const std::function<bool(const Exploration&)>& go_on, std::uint64_t runs_max)
        : challenge_(challenge),
          undisturbed_(undisturbed),
          go_on_(go_on),
          scenario_(undisturbed.scenario()),
          own_faults_(scenario_.faults.size()),
          first_(placements_of(challenge.allowed, undisturbed, core::Instant{0}, challenge.on)) {
        scenario_.expect = challenge.goal;
        std::ranges::stable_sort(first_, {}, instant_of);
        found_.planned = first_.size();
        for (std::int32_t depth = 1; depth < challenge_.acts_max; ++depth)
            found_.planned *= first_.size() + 1;
        stride_ = found_.planned / std::max<std::uint64_t>(runs_max, 1) + 1;
    }

    Exploration explore() {
        const std::uint64_t pieces = (first_.size() + stride_ - 1) / stride_;
        found_.complete = stride_ == 1;
        std::optional<std::uint64_t> reached;
        do_apart(
            pieces, workers_of_this_machine(), [&](std::uint64_t piece) { return attempt(piece); },
            [&](const PieceDone* done) {
                if (done != nullptr) take(*done, reached);
                const bool on = !reached && (!go_on_ || go_on_(found_));
                if (!on) found_.complete = false;
                return on;
            });
        if (reached) keep(*try_from({act_of(*reached)}));
        return std::move(found_);
    }

private:
    const Fault& act_of(std::uint64_t piece) const { return first_[piece * stride_]; }

    /// In a worker: how many runs it took, and `!` if one reached the goal.
    std::string attempt(std::uint64_t piece) {
        const Fault& act = act_of(piece);
        if (challenge_.acts_max == 1 && instant_of(act)) return forked(act) ? "1!" : "1";
        runs_ = 0;
        const bool reached = try_from({act}).has_value();
        return std::to_string(runs_) + (reached ? "!" : "");
    }

    void take(const PieceDone& done, std::optional<std::uint64_t>& reached) {
        // A run that fails an assertion proves nothing.
        if (done.died) found_.complete = false;
        const Fault& act = act_of(done.piece);
        found_.trying = scenario::name_of(act.action);
        found_.trying_at = instant_of(act);
        found_.runs += done.died ? 1 : std::stoull(done.text);
        if (!done.died && done.text.ends_with('!')) reached = done.piece;
    }

    /// Pieces come in the order of time, so that this worker's own world only goes on.
    bool forked(const Fault& act) {
        if (world_ == nullptr)
            world_ = std::make_unique<Run>(scenario_, RunOptions{.store_trace = false});
        world_->run_until(*instant_of(act) - core::nanoseconds(1));
        bool reached = false;
        do_apart(
            1, 1,
            [&](std::uint64_t) {
                world_->edit(act.action, act.end);
                world_->finish();
                return std::string(reaches(world_->report()) ? "!" : "");
            },
            [&](const PieceDone* done) {
                ASSERT(done == nullptr || !done->died, "a forked world failed");
                reached = done != nullptr && !done->text.empty();
                return true;
            });
        if (!workers_are_copies()) world_.reset();
        return reached;
    }

    /// These acts, and more behind them as long as more are allowed: those that reach the goal.
    std::optional<std::vector<Fault>> try_from(const std::vector<Fault>& acts) {
        scenario::Scenario changed = scenario_;
        changed.faults.insert(changed.faults.end(), acts.begin(), acts.end());
        Run run(changed, {.store_trace = false});
        run.finish();
        ++runs_;
        if (reaches(run.report())) return acts;
        if (std::ssize(acts) == challenge_.acts_max) return std::nullopt;
        const auto disturbed = recording_of(acts);
        const std::vector<Fault> next = placements_of(
            challenge_.allowed, *disturbed, moment_of(acts.back(), *disturbed), challenge_.on);
        std::vector<Fault> more = acts;
        more.emplace_back();
        for (std::size_t i = 0; i < next.size(); i += stride_) {
            more.back() = next[i];
            if (auto reached = try_from(more)) return reached;
        }
        return std::nullopt;
    }

    bool reaches(const Report& report) const {
        for (const CheckRow& row : report.checks)
            if (row.expected && !row.holds) return false;
        for (const auto& row : report.figures)
            if (!row.holds) return false;
        if (!report.not_reached.empty()) return false;
        std::int64_t used = 0;
        for (std::size_t i = own_faults_; i < report.faults.size(); ++i)
            used += report.faults[i].vacuous() ? 0 : 1;
        return used >= 1;
    }

    void keep(const std::vector<Fault>& acts) {
        found_.counterexample = recording_of(acts);
        for (const Fault& act : acts)
            found_.acts += (found_.acts.empty() ? "" : "\n") + scenario::to_yaml(act);
        found_.done = acts_done_in(*found_.counterexample, own_faults_);
    }

    std::shared_ptr<const Recording> recording_of(const std::vector<Fault>& acts) const {
        scenario::Scenario changed = undisturbed_.scenario();
        changed.faults.insert(changed.faults.end(), acts.begin(), acts.end());
        return Recording::make(std::move(changed));
    }

    /// When an act was done in the run.
    static core::Instant moment_of(const Fault& act, const Recording& recording) {
        if (const auto at = instant_of(act)) return *at;
        const auto& when = std::get<scenario::OnEvent>(act.trigger);
        const StopAt stop{.event = when.event, .nth = 1, .place = {}};
        const auto found = find_stop(stop, recording);
        return found ? found->time : core::Instant{0};
    }

    const Try& challenge_;
    const Recording& undisturbed_;
    const std::function<bool(const Exploration&)>& go_on_;
    scenario::Scenario scenario_;  // with the goal as what is expected
    std::size_t own_faults_;
    std::vector<Fault> first_;  // by time; on messages before all others
    std::uint64_t stride_ = 1;
    std::uint64_t runs_ = 0;      // of one piece
    std::unique_ptr<Run> world_;  // a worker's own, undisturbed
    Exploration found_;
};

}  // namespace

Exploration explore(const Try& challenge, const Recording& undisturbed,
                    const std::function<bool(const Exploration&)>& go_on, std::uint64_t runs_max) {
    return Explorer(challenge, undisturbed, go_on, runs_max).explore();
}

namespace {

/// Each value that is offered and is not the present one, alone.
void try_settings(const Lesson& lesson, const Try& challenge, Exploration& found,
                  const std::function<bool(const Exploration&)>& go_on) {
    for (const SettingChoice& setting : challenge.settings)
        for (std::size_t i = 1; i < setting.values.size(); ++i) {
            auto story = with_settings(lesson, challenge, {setting.path + "=" + setting.values[i]});
            ++found.runs;
            if (!story) continue;
            const std::size_t faults = story->faults.size();
            auto run = Recording::make(std::move(*story));
            if (judge(challenge, *run, faults, 1).reached) {
                found.counterexample = std::move(run);
                found.done = {act_of_setting(setting.path + "=" + setting.values[i])};
                return;
            }
            if (go_on && !go_on(found)) {
                found.complete = false;
                return;
            }
        }
}

/// `crash a node (billing-2) at 14 s`
std::string words_of(const ActDone& act, std::string_view language) {
    if (act.word == "set") return act.target;
    const Speech say(language);
    std::string words = act_words(act.word, language);
    if (!act.target.empty()) words += say(" ({})", act.target);
    return words + say(msg("a moment", " at {}"), time_words(act.at - core::Instant{0}));
}

}  // namespace

Exploration explore(const Lesson& lesson, const Try& challenge, const Recording& undisturbed,
                    const std::function<bool(const Exploration&)>& go_on) {
    Exploration by_settings{.complete = true, .trying = "set"};
    for (const SettingChoice& setting : challenge.settings)
        by_settings.planned += setting.values.size() - 1;
    try_settings(lesson, challenge, by_settings, go_on);
    if (by_settings.counterexample != nullptr || !by_settings.complete || challenge.allowed.empty())
        return by_settings;
    Exploration found = explore(challenge, undisturbed, go_on);
    found.runs += by_settings.runs;
    found.planned += by_settings.planned;
    // Nobody has tried a setting and an act together.
    if (by_settings.planned > 0 && challenge.acts_max > 1) found.complete = false;
    return found;
}

std::string sentence_of(const Exploration& exploration, std::string_view language) {
    const Speech say(language);
    if (exploration.counterexample != nullptr) {
        std::string acts;
        for (const ActDone& act : exploration.done) {
            if (!acts.empty()) acts += say("; ");
            acts += words_of(act, language);
        }
        return say("It can be done: {}.", acts);
    }
    if (exploration.complete)
        return say("Not possible: all {} options were tried.", exploration.runs);
    return say("No solution found in {} runs (out of about {}).", exploration.runs,
               exploration.planned);
}

}  // namespace brokerscope::sim::lesson
