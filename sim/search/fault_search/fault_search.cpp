#include "sim/search/fault_search/fault_search.h"

#include "sim/platform/crew.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/search/fault_search/fault_sweep.h"
#include "sim/search/fault_search/search_space.h"
#include "sim/search/sweep/shrink.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <sstream>

namespace brokerscope::sim {

namespace {

/// Why no watch may judge this run; empty if it may.
std::string defect_of(const Report& report) {
    if (report.verdict == RunVerdict::incomplete) return "the run does not finish";
    for (const InvariantRow& row : report.invariants)
        if (row.broken > 0 && !row.allowed) return row.name;
    return {};
}

/// Whether the same faults break nothing once the brokers have the fixes of the default release.
bool is_bug_of_its_release(scenario::Scenario scenario) {
    if (scenario.cluster.fixes.release() >= core::default_release) return false;
    scenario.cluster.fixes = {};
    Run run(std::move(scenario), {.record = false});
    run.finish();
    return run.error().empty() && defect_of(run.report()).empty();
}

/// A worker's result: a line each for what was tried, the defect and the watches (`+`: it failed),
/// followed by the scenario if a watch failed.
std::string watched_run(const SearchSpace& space, const std::vector<Watch>& watches,
                        std::uint64_t seed) {
    const SearchRun searched = space.run(seed);
    std::string defect, marks;
    if (searched.run->error().empty()) {
        const Report report = searched.run->report();
        defect = defect_of(report);
        if (!defect.empty() && searched.run->has_ended() &&
            is_bug_of_its_release(searched.run->scenario()))
            defect.clear();
        for (const Watch& watch : watches)
            marks += defect.empty() && watch.fails(report) ? '+' : '-';
    } else {
        defect = searched.run->error().substr(0, searched.run->error().find(':'));
    }
    return fmt::format("{}\n{}\n{}\n{}",
                       to_words(space.tried_in(searched, seed, marks.contains('+'))), defect, marks,
                       marks.contains('+') ? to_yaml(searched.run->scenario()) : "");
}

void add_watched_run(const PieceDone& done, std::uint64_t seed, FaultSearchResult& result) {
    if (done.died) {
        ++result.tried.runs;
        result.defects.push_back({seed, done.text});
        return;
    }
    std::istringstream in(done.text);
    result.tried.add(read_faults_tried(in));
    std::string defect, marks, text;
    in.ignore();
    std::getline(in, defect);
    std::getline(in, marks);
    std::getline(in, text, '\0');
    if (!defect.empty()) result.defects.push_back({seed, defect});
    for (std::size_t i = 0; i < marks.size(); ++i) {
        if (marks[i] != '+' || result.found[i]) continue;
        auto failing = scenario::load(text, "the failing run");
        ASSERT(failing.has_value(), "a scenario that has run cannot be read back");
        result.found[i] = FailingRun{seed, done.piece + 1, std::move(*failing)};
    }
}

}  // namespace

std::expected<FaultSearchResult, std::string> search_faults(const scenario::Scenario& scenario,
                                                            const FaultSearchOptions& options) {
    FaultSearchResult result;
    result.found.resize(options.watches.size());
    const auto go_on = [&] {
        if (options.go_on && !options.go_on(result.tried.runs, options.seeds.count()))
            result.is_interrupted = true;
        return !result.is_interrupted;
    };
    const auto space =
        SearchSpace::survey(scenario, options.models, options.workers, go_on, options.phases);
    if (result.is_interrupted) return result;
    if (!space) return std::unexpected(space.error());
    result.aimed_runs = space->plans().last_aimed_seed();
    const auto is_finished = [&] {
        return options.stops_when_all_found && !result.found.empty() &&
               std::ranges::all_of(result.found, [](const auto& one) { return one.has_value(); });
    };
    // Results are added in the order of their seeds, whichever worker finishes first.
    std::map<std::uint64_t, PieceDone> early;
    do_apart(
        options.seeds.count(), options.workers,
        [&](std::uint64_t piece) {
            return watched_run(*space, options.watches, options.seeds.first + piece);
        },
        [&](const PieceDone* done) {
            if (done != nullptr) early.emplace(done->piece, *done);
            while (!is_finished() && early.contains(result.tried.runs)) {
                const auto next = early.extract(result.tried.runs);
                add_watched_run(next.mapped(), options.seeds.first + next.key(), result);
            }
            return !is_finished() && go_on();
        });
    return result;
}

std::expected<ShrunkFailure, std::string> shrink_failure(const scenario::Scenario& failing,
                                                         const Watch& watch,
                                                         const FailureShrinkOptions& options) {
    ShrinkOptions shrinking = within_fault_models(
        {.check = watch.name, .workers = options.workers, .go_on = options.go_on});
    shrinking.hooks.fails = watch.fails;
    shrinking.runs_max = options.runs_max;
    auto shrunk = shrink(failing, shrinking);
    if (!shrunk) return std::unexpected(shrunk.error());
    auto loaded = scenario::load(shrunk->text, "the minimized scenario");
    if (!loaded) return std::unexpected(loaded.error().lines().front());
    return ShrunkFailure{std::move(*loaded), std::move(shrunk->text), shrunk->runs};
}

}  // namespace brokerscope::sim
