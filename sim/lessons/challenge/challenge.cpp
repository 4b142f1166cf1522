#include "sim/lessons/challenge/challenge.h"

#include "sim/lessons/model/lab.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/screen/actions/acts.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace brokerscope::sim::lesson {

namespace {

/// Is everything that a fault struck at one of these nodes? Of a message it may be either end.
bool strikes_only(const Recording& recording, std::size_t fault,
                  const std::vector<std::string>& nodes) {
    const auto is_one = [&](trace::Name node) {
        return std::ranges::contains(nodes, recording.names().text(node));
    };
    TraceReader reader(recording.store());
    trace::EventId fired = trace::no_event;
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (const auto* begun = std::get_if<trace::FaultFired>(&event.payload);
            begun != nullptr && std::cmp_equal(begun->fault, fault))
            fired = event.id;
        if (const auto* touched = std::get_if<trace::FaultTouched>(&event.payload);
            touched != nullptr && std::cmp_equal(touched->fault, fault)) {
            const Flight* flight = recording.flights().find(touched->message);
            if (flight != nullptr && !is_one(flight->from) && !is_one(flight->to)) return false;
        }
        const bool is_node = std::holds_alternative<trace::NodeCrashed>(event.payload) ||
                             std::holds_alternative<trace::NodeStopped>(event.payload) ||
                             std::holds_alternative<trace::NodePaused>(event.payload) ||
                             std::holds_alternative<trace::NodeStarted>(event.payload);
        if (is_node && fired != trace::no_event && event.cause == fired && !is_one(event.node))
            return false;
    }
    return true;
}

}  // namespace

std::expected<scenario::Scenario, std::string> with_settings(const Lesson& lesson,
                                                             const Try& challenge,
                                                             const std::vector<std::string>& sets) {
    auto changed = scenario::load_file(
        lesson.path, {.variant = challenge.variant, .sets = sets_of(lesson, sets)});
    if (!changed) return std::unexpected(changed.error().lines().front());
    return std::move(*changed);
}

/// Actions that keep a thing from its work until they end.
constexpr std::array<std::string_view, 8> lasting{"crash",   "power-loss", "pause", "shutdown",
                                                  "isolate", "cut",        "slow",  "one-way"};

/// Is the result there already at this moment? What checks find is seen in the picture, and has to
/// be the same; of counts, which go on, only whether it is enough. Metrics have no moment.
bool is_told_by(const Stop& stop, const scenario::Expect& goal, const std::vector<Finding>& found,
                const Recording& recording) {
    const StandingRun then(recording, stop.event);
    const auto count = [&](const scenario::Expectation& wanted) {
        const Value value{.kind = Value::Kind::count, .name = wanted.name, .scope = wanted.scope};
        return number_at(value, then.cursor).value_or(0);
    };
    std::size_t row = 0;
    for (const scenario::Expectation& wanted : goal.checks)
        if (count(wanted) != found[row++].found) return false;
    const std::int64_t sent = recording.report().counts.sent;
    for (const scenario::Expectation& wanted : goal.counts)
        if (wanted.must.holds(count(wanted), sent) != found[row++].holds) return false;
    return true;
}

Judged judge(const Try& challenge, const Recording& recording, std::size_t own_faults,
             std::size_t changed_settings) {
    Judged judged;
    judged.used = static_cast<std::int32_t>(changed_settings);
    judged.acts_max = challenge.acts_max;
    judged.goal = hold_against(challenge.goal, recording);
    judged.goal_holds = std::ranges::all_of(judged.goal, &Finding::holds);
    std::vector<scenario::Fault> acts = recording.scenario().faults;
    acts.erase(acts.begin(),
               acts.begin() + std::min(std::ssize(acts), static_cast<std::ptrdiff_t>(own_faults)));
    acts.insert(acts.end(), recording.edits().begin(), recording.edits().end());
    bool all_allowed = true;
    for (std::size_t i = 0; i < acts.size(); ++i) {
        ActUse use{.word = std::string(scenario::name_of(acts[i].action)),
                   .yaml = scenario::to_yaml(acts[i])};
        const std::size_t row = own_faults + i;
        use.allowed = std::ranges::contains(challenge.allowed, use.word) &&
                      (challenge.on.empty() || strikes_only(recording, row, challenge.on));
        const std::vector<FaultRow>& ledger = recording.report().faults;
        use.vacuous = row >= ledger.size() || ledger[row].vacuous();
        use.is_undone = !use.vacuous && std::ranges::contains(lasting, use.word) &&
                        std::holds_alternative<std::monostate>(acts[i].end);
        if (!use.vacuous) ++judged.used;
        all_allowed = all_allowed && use.allowed;
        judged.acts.push_back(std::move(use));
    }
    if (const auto before = before_return(recording);
        before && std::ranges::any_of(judged.acts, &ActUse::is_undone) &&
        is_told_by(*before, challenge.goal, judged.goal, recording))
        judged.shown_at = before;
    // One run cannot meet a challenge with a search (lab_attempt.h).
    judged.reached = !challenge.search && judged.goal_holds && all_allowed && judged.used >= 1 &&
                     judged.used <= challenge.acts_max;
    return judged;
}

bool may_strike(const Try& challenge, std::string_view entity, const ClusterView& view) {
    if (challenge.on.empty()) return true;
    const std::size_t colon = entity.find(':');
    if (colon == std::string_view::npos) return true;
    const std::string_view kind = entity.substr(0, colon);
    const std::string_view rest = entity.substr(colon + 1);
    if (kind == "link") {
        const std::size_t middle = rest.find('~');
        return std::ranges::contains(challenge.on, rest.substr(0, middle)) ||
               (middle != std::string_view::npos &&
                std::ranges::contains(challenge.on, rest.substr(middle + 1)));
    }
    if (kind == "message") {
        std::int64_t number = 0;
        std::from_chars(rest.data(), rest.data() + rest.size(), number);
        const MessageView* flying = view.message(trace::MessageId{number});
        return flying == nullptr ||
               std::ranges::contains(challenge.on, view.names().text(flying->message.from)) ||
               std::ranges::contains(challenge.on, view.names().text(flying->message.to));
    }
    const std::string node = node_under(entity);
    return !node.starts_with("node:") || std::ranges::contains(challenge.on, node.substr(5));
}

std::shared_ptr<const Recording> solve(const Try& challenge, const scenario::Scenario& scenario) {
    scenario::Scenario solved = scenario;
    solved.faults.insert(solved.faults.end(), challenge.solution.begin(), challenge.solution.end());
    return Recording::make(std::move(solved));
}

namespace {

/// Is `saved` the story `base` with more faults behind its own?
bool continues(const scenario::Scenario& saved, const scenario::Scenario& base) {
    return saved.id == base.id && saved.cluster == base.cluster && saved.clients == base.clients &&
           saved.seed == base.seed && saved.duration == base.duration &&
           saved.until == base.until && saved.settle == base.settle &&
           saved.versions == base.versions && saved.choices == base.choices &&
           saved.faults.size() >= base.faults.size() &&
           std::equal(base.faults.begin(), base.faults.end(), saved.faults.begin());
}

/// The story with this choice of settings, and how many of them that changes.
struct Chosen {
    scenario::Scenario base;
    std::size_t changed = 0;
};

/// Looks for the choice of settings from which `saved` goes on. `sets` are chosen already.
std::optional<Chosen> base_of(const scenario::Scenario& saved, const Lesson& lesson,
                              const Try& attempt, const std::vector<std::string>& sets = {},
                              std::size_t next = 0) {
    if (next == attempt.settings.size()) {
        auto base = with_settings(lesson, attempt, sets);
        if (!base || !continues(saved, *base)) return std::nullopt;
        return Chosen{std::move(*base), sets.size()};
    }
    const SettingChoice& setting = attempt.settings[next];
    for (std::size_t i = 0; i < setting.values.size(); ++i) {
        std::vector<std::string> more = sets;
        if (i > 0) more.push_back(setting.path + "=" + setting.values[i]);
        if (std::ssize(more) > attempt.acts_max) continue;
        if (auto found = base_of(saved, lesson, attempt, more, next + 1)) return found;
    }
    return std::nullopt;
}

}  // namespace

std::expected<Judged, std::string> judge_file(const Lesson& lesson,
                                              const scenario::Scenario& solution) {
    std::optional<Judged> last;
    for (const Step& step : lesson.steps) {
        const auto* attempt = std::get_if<Try>(&step.what);
        if (attempt == nullptr) continue;
        const auto chosen = base_of(solution, lesson, *attempt);
        if (!chosen) continue;
        const auto recording = Recording::make(solution);
        if (!recording->complaint().empty()) return std::unexpected(recording->complaint());
        last = judge(*attempt, *recording, chosen->base.faults.size(), chosen->changed);
        if (last->reached) break;
    }
    if (!last)
        return std::unexpected(
            fmt::format("the file does not match any challenge in lesson {}. A solution must be "
                        "the challenge's scenario with the student's actions added as faults.",
                        lesson.id));
    return *last;
}

}  // namespace brokerscope::sim::lesson
