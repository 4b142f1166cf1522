#include "sim/search/fault_search/search_space.h"

#include "core/base/assert.h"
#include "sim/platform/crew.h"
#include "sim/scenario/fault_models.h"
#include "sim/scenario/guarantees.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/search/fault_search/aimed_attempt.h"
#include "sim/search/fault_search/storm.h"
#include "sim/search/sweep/sweep.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>

namespace brokerscope::sim {

namespace {

/// The survey does not depend on the scenario's own seed, which a search replaces.
constexpr std::uint64_t survey_seed = 1;
/// Marks a worker's result as an error message.
constexpr char survey_error = '!';

std::string text_without_faults(scenario::Scenario scenario,
                                const std::set<std::string>& supervised) {
    scenario.faults.clear();
    for (scenario::Client& client : scenario.clients)
        if (supervised.contains(client.family)) client.restart_after = core::seconds(1);
    return to_yaml(scenario);
}

/// 1 if the scenario meets its expectations as it is, and the number of its inputs.
std::string outcome_in_worker(const scenario::Scenario& scenario) {
    Run run(scenario, {.record = false});
    run.finish();
    return fmt::format("{} {}", is_failure(outcome_of(run).fate) ? 0 : 1, run.inputs());
}

/// The column of the coverage table.
std::string_view column_of(const FaultKind& kind) {
    using Act = FaultKind::Act;
    if (kind.act == Act::power_loss) return "power-off";
    if (kind.act == Act::pause) return "pause";
    if (kind.act == Act::crash || kind.act == Act::shutdown) return "crash";
    if (kind.model == scenario::FaultModel::errors) return "error";
    if (kind.target == FaultKind::Target::message) return "drop";
    return kind.act < Act::lose ? "isolate" : "move";
}

scenario::Scenario load_searched(const std::string& text, std::uint64_t seed) {
    auto loaded = scenario::load(text, "the searched scenario", {.seed = seed});
    ASSERT(loaded.has_value(), "the search has written an invalid fault");
    return std::move(*loaded);
}

}  // namespace

SearchSpace::SearchSpace(scenario::Scenario scenario, SearchPhases phases)
    : scenario_(std::move(scenario)),
      text_(text_without_faults(scenario_, {})),
      plans_(scenario_, phases) {}

std::string SearchSpace::with_faults(std::string start,
                                     const std::vector<AddedFault>& faults) const {
    std::string text = std::move(start);
    if (scenario_.faults.empty() && faults.empty()) return text;
    text += "faults:\n";
    for (const scenario::Fault& fault : scenario_.faults)
        text += fmt::format("  - {}\n", to_yaml(fault));
    for (const AddedFault& fault : faults) text += fmt::format("  - {}\n", fault.entry());
    return text;
}

SearchRun SearchSpace::execute(const FaultPlan& plan, std::uint64_t seed, StepSurvey* survey,
                               const BeforeAttempt& before) const {
    SearchRun searched;
    std::set<std::string> supervised;
    for (std::size_t planned = 0;;) {
        const std::string text =
            with_faults(supervised.empty() ? text_ : text_without_faults(scenario_, supervised),
                        searched.faults);
        if (before && !before(text)) return {};
        scenario::Scenario whole =
            searched.faults.empty() && supervised.empty() ? read_back_ : load_searched(text, seed);
        whole.seed = seed;
        searched.run = std::make_unique<Run>(std::move(whole), RunOptions{.record = false});
        Run& run = *searched.run;
        // `before` is to get every fault in writing before it can crash the process.
        Attempt attempt(run, plans_, plan, planned, searched.faults, survey, !before);
        const auto needs_supervisor = [&] {
            return survey == nullptr && !std::ranges::includes(stopping_anyway_, attempt.stopped());
        };
        while (!attempt.is_decided() && !needs_supervisor() && run.inputs() < inputs_max_ &&
               run.step()) {
        }
        if (needs_supervisor()) {
            // The run stays the same up to here, so the placed faults keep their events.
            const std::size_t known = supervised.size();
            for (const std::string& client : attempt.stopped())
                if (!stopping_anyway_.contains(client)) supervised.insert(client);
            ASSERT(supervised.size() > known, "a supervised client is reported as unsupervised");
            continue;
        }
        searched.stopped = attempt.stopped();
        if (std::optional<AddedFault> fault = attempt.next_fault()) {
            if (fault->released_at) searched.faults.pop_back();
            searched.faults.push_back(std::move(*fault));
            ++planned;
            continue;
        }
        const std::size_t valid = attempt.valid_faults();
        if (valid == searched.faults.size()) return searched;
        // The triggers of later faults were counted in a run that had the invalid one.
        searched.faults.resize(valid);
        planned = plan.size();
    }
}

/// If a fault of the scenario hits another broker during an added one, the storm starts over
/// without that one, and stays calm until then.
SearchRun SearchSpace::run_storm(std::uint64_t seed, const BeforeAttempt& before) const {
    SearchRun searched{.is_storm = true};
    Storm::Period period{core::Instant{0}, Storm::end_for(scenario_)};
    const auto may_go_on = [&] {
        return !before || before(with_faults(storm_text_, searched.faults));
    };
    while (may_go_on()) {
        scenario::Scenario whole =
            searched.faults.empty()
                ? storm_scenario_
                : load_searched(with_faults(storm_text_, searched.faults), seed);
        whole.seed = seed;
        searched.run = std::make_unique<Run>(std::move(whole), RunOptions{.record = false});
        Storm storm(*searched.run, plans_.aimed(), period, searched.faults, may_go_on);
        while (searched.run->inputs() < inputs_max_ && storm.step()) {
        }
        const std::optional<std::size_t> breach = storm.breach();
        if (storm.was_stopped() || !breach) break;
        searched.faults.resize(*breach);
        period.from = std::max(period.from, searched.run->now() + core::nanoseconds(1));
    }
    return searched;
}

SearchRun SearchSpace::run(std::uint64_t seed, const BeforeAttempt& before) const {
    const std::optional<FaultPlan> plan = plans_.plan(seed);
    if (!plan) return run_storm(seed, before);
    return execute(*plan, plans_.phases() == SearchPhases::exhaustive ? scenario_.seed : seed,
                   nullptr, before);
}

SearchRun SearchSpace::run(std::uint64_t seed) const { return run(seed, {}); }

FaultsTried SearchSpace::tried_in(const SearchRun& searched, std::uint64_t seed,
                                  bool has_failed) const {
    FaultsTried tried{.runs = 1};
    const std::vector<FaultRow>& rows = searched.run->faults();
    const std::size_t first = rows.size() - searched.faults.size();
    for (std::size_t i = 0; i < searched.faults.size(); ++i) {
        if (rows[first + i].vacuous()) continue;
        const AddedFault& fault = searched.faults[i];
        const FaultKind& kind = plans_.kinds()[fault.kind];
        tried.runs_with_faults = 1;
        ++tried.by_model[std::string(to_string(kind.model))];
        ++tried.by_kind[kind.name()];
        if (searched.is_storm) ++tried.storm_faults;
        if (fault.place) ++tried.by_step[std::string(to_string(fault.place->step))];
        if (!searched.is_storm && i + 1 < searched.faults.size()) continue;
        CoverageCell cell{.faults = std::string(searched.is_storm ? "storms" : column_of(kind))};
        if (fault.place)
            cell = {fault.place->topic, fault.place->client,
                    std::string(to_string(fault.place->step)), cell.faults};
        tried.cells[cell] = {
            .runs = 1, .failed = has_failed ? 1U : 0U, .first_failed = has_failed ? seed : 0};
    }
    if (searched.is_storm)
        tried.storms = tried.runs_with_faults;
    else if (plans_.phases() == SearchPhases::exhaustive)
        tried.single_faults = seed - 1 < plans_.single_faults() ? 1 : 0;
    else if (!searched.faults.empty())
        (plans_.plan(seed).value_or(FaultPlan{}).size() == 1 ? tried.single_faults
                                                             : tried.sequences) = 1;
    return tried;
}

std::string SearchSpace::survey_in_worker(const FaultPlan& plan) const {
    StepSurvey survey;
    const SearchRun searched = execute(plan, scenario_.seed, &survey, {});
    if (!searched.run->error().empty())
        return fmt::format("{}{}", survey_error, searched.run->error());
    if (searched.faults.size() < plan.size()) survey.clear();
    const bool sends_fail = plan.empty() && has_failed_sends(searched.run->report());
    std::string text =
        fmt::format("{:d} {} {}", sends_fail, searched.run->inputs(), to_words(survey));
    for (const std::string& client : searched.stopped) text += ' ' + client;
    return text;
}

/// Over a hundred faults, most applications stop at some time, so all get a supervisor.
void SearchSpace::prepare_storms(bool spreads_traffic) {
    std::set<std::string> supervised;
    for (const scenario::Client& client : scenario_.clients)
        if (!client.restart_after && !stopping_anyway_.contains(client.family))
            supervised.insert(client.family);
    const scenario::Scenario start =
        spreads_traffic ? Storm::with_spread_traffic(scenario_) : scenario_;
    if (start.clients != scenario_.clients) spread_until_ = Storm::end_for(scenario_);
    storm_text_ = text_without_faults(start, supervised);
    storm_scenario_ = load_searched(with_faults(storm_text_, {}), scenario_.seed);
}

std::expected<SearchSpace, std::string> SearchSpace::survey(
    scenario::Scenario scenario, std::vector<scenario::FaultModel> models, int workers,
    const std::function<bool()>& go_on, SearchPhases phases) {
    if (std::ranges::any_of(scenario.clients, &scenario::Client::is_real))
        return std::unexpected("the scenario needs real clients, which only `serve` can connect");
    std::ranges::sort(models);
    models.erase(std::ranges::unique(models).begin(), models.end());
    scenario.fault_models = std::move(models);
    if (phases != SearchPhases::exhaustive) scenario.seed = survey_seed;
    SearchSpace space(std::move(scenario), phases);
    const bool has_storms = phases == SearchPhases::all || phases == SearchPhases::storms;
    // The scenario must stay within the limits of a file when faults are added.
    const AddedFault filler{.trigger = "at: 1s", .action = "do: {heal: all}"};
    if (const auto full = scenario::load(
            space.with_faults(space.text_, std::vector(has_storms ? Storm::faults_max : 2, filler)),
            "the scenario");
        !full)
        return std::unexpected("no faults can be added: " + full.error().lines().front());
    space.read_back_ = load_searched(space.with_faults(space.text_, {}), space.scenario_.seed);

    const std::vector<FaultPlan> plans = space.plans_.survey_plans();
    // A survey that crashes stays empty. The runs of the search then report the crash.
    std::vector<StepSurvey> surveys(plans.size());
    std::uint64_t inputs_most = 0;
    // Slower traffic must not fail the scenario by itself, as it can with a short retention.
    bool may_spread = false;
    bool sends_fail_anyway = false;
    std::string error;
    const auto note = [&](const PieceDone& done) {
        std::istringstream in(done.text);
        std::uint64_t inputs = 0;
        bool flag = false;
        in >> flag;
        if (done.piece == plans.size()) may_spread = flag;
        if (done.piece == 0) sends_fail_anyway = flag;
        in >> inputs;
        inputs_most = std::max(inputs_most, inputs);
        if (done.piece < plans.size())
            surveys[done.piece] = read_survey(in, space.plans_.kinds().size());
        for (std::string client; done.piece == 0 && in >> client;)
            space.stopping_anyway_.insert(client);
    };
    do_apart(
        plans.size() + (has_storms ? 1 : 0), workers,
        [&](std::uint64_t piece) {
            return piece < plans.size()
                       ? space.survey_in_worker(plans[piece])
                       : outcome_in_worker(Storm::with_spread_traffic(space.read_back_));
        },
        [&](const PieceDone* done) {
            if (done != nullptr && !done->died && done->text.starts_with(survey_error))
                error = done->text.substr(1);
            else if (done != nullptr && !done->died)
                note(*done);
            if (go_on && !go_on()) error = "interrupted";
            return error.empty();
        });
    if (!error.empty()) return std::unexpected(error);
    // Sends that fail only under an added fault are a matter of availability, not of delivery.
    if (!sends_fail_anyway && !scenario::lists(space.scenario_.expect, "failed")) {
        space.scenario_.expect.counts.push_back(
            {"failed", "", {scenario::Comparison::Relation::at_least, 0}});
        space.text_ = text_without_faults(space.scenario_, {});
        space.read_back_ = load_searched(space.with_faults(space.text_, {}), space.scenario_.seed);
    }
    space.plans_.aim(surveys);
    space.inputs_max_ = (inputs_most * 100) + 20'000'000;
    if (has_storms) space.prepare_storms(may_spread);
    return space;
}

std::expected<scenario::Scenario, std::string> SearchSpace::scenario_of(
    std::uint64_t seed, const std::function<bool()>& go_on) const {
    bool is_interrupted = false;
    // The faults of the attempt with this number, or of the last one; empty after a crash.
    const auto text_of_attempt = [&](std::size_t wanted) {
        std::string result;
        const auto work = [&](std::uint64_t) {
            std::string text;
            std::size_t attempts = 0;
            SearchRun searched = run(seed, [&](const std::string& attempted) {
                text = attempted;
                return ++attempts < wanted;
            });
            if (!searched.is_storm || attempts >= wanted ||
                searched.run->report().verdict != RunVerdict::vacuous)
                return text;
            // The storm has passed, but `run` would reject its faults that had no effect.
            auto row = searched.run->faults().end() - std::ssize(searched.faults);
            std::erase_if(searched.faults, [&](const AddedFault&) { return (row++)->vacuous(); });
            return with_faults(storm_text_, searched.faults);
        };
        do_apart(1, 1, work, [&](const PieceDone* done) {
            if (done != nullptr && !done->died) result = done->text;
            is_interrupted = is_interrupted || (go_on && !go_on());
            return !is_interrupted;
        });
        return result;
    };
    std::string text = text_of_attempt(SIZE_MAX);
    // After a crash: the last attempt that can be reached is the one that crashes.
    for (std::size_t reached = 0, step = text.empty() ? 4096 : 0; step > 0 && !is_interrupted;
         step /= 2)
        if (std::string later = text_of_attempt(reached + step); !later.empty()) {
            text = std::move(later);
            reached += step;
        }
    if (text.empty() || is_interrupted) return std::unexpected("interrupted");
    return load_searched(text, plans_.phases() == SearchPhases::exhaustive ? scenario_.seed : seed);
}

}  // namespace brokerscope::sim
