// sweep: many seeds at once. merge: what several machines found.

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/cli/command.h"
#include "sim/cli/output_files.h"
#include "sim/cli/search/sweep_scenarios.h"
#include "sim/judge/trace/files/output_kind.h"
#include "sim/platform/crew.h"
#include "sim/scenario/input/input_file.h"
#include "sim/search/generate/ordinary_scenario.h"
#include "sim/search/sweep/cause_text.h"
#include "sim/search/sweep/search_coverage.h"
#include "sim/search/sweep/sweep.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <set>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;

struct SweepFlags {
    SweepSelection selection;
    std::optional<std::string> seeds;
    bool random = false;
    std::optional<std::uint64_t> print;
    std::string save;
    int jobs = workers_of_this_machine();
    std::string shard;
    std::string out;
    std::string junit;
    std::string html;
};

int refuse(std::string_view why) {
    report_problem(why);
    return exit_bad_input;
}

/// Prints an error and returns nothing if the file is not a sweep result.
std::optional<Tally> tally_in(const std::string& path,
                              const std::expected<std::string, std::string>& text) {
    auto tally = text ? read_tally(*text) : std::unexpected("cannot read: " + text.error());
    if (tally) return std::move(*tally);
    report_problem(path + ": " + tally.error());
    return std::nullopt;
}

int exit_code(const Tally& tally) {
    switch (tally.verdict()) {
        case SweepVerdict::as_expected:
            return tally.lacks_shards() ? exit_not_as_expected : exit_ok;
        case SweepVerdict::not_ensured:
        case SweepVerdict::vacuous:
        case SweepVerdict::inconclusive:
        case SweepVerdict::not_as_expected: return exit_not_as_expected;
        case SweepVerdict::invariant_broken: return exit_broken;
    }
    UNREACHABLE("a verdict without an exit code");
}

/// Summary, and a file for CI servers. False: that could not be written.
bool tell_tally(const Common& common, const Tally& tally, const std::string& junit) {
    if (common.json)
        print(to_json(tally));
    else if (!common.quiet)
        print(to_text(tally, common.colour, common.verbose, common.language));
    else
        for (const ScenarioTally& scenario : tally.scenarios) {
            for (const auto& [what, finding] : scenario.findings)
                complain(core::printable(
                    fmt::format("{}: {}", what, scenario.replay_of(finding.seeds.front()))));
            if (scenario.verdict() == SweepVerdict::not_ensured)
                complain(core::printable(scenario.name + ": not-ensured"));
        }
    return junit.empty() || keeps_existing_file(junit) || write_output_file(junit, to_junit(tally));
}

std::optional<SweptScenarios> scenarios_of(const Common& common, const SweepFlags& options) {
    if (!options.random) return select_scenarios(common, options.selection, options.jobs);
    const std::string file = "random-{seed}.yaml";
    return SweptScenarios{
        .list = {swept_ordinary(
            options.save.empty()
                ? fmt::format("brokerscope sweep --print {{seed}} > {0}; brokerscope run {0}", file)
                : "brokerscope run " + core::shell_word(options.save) + "/" + file)}};
}

SeedRange default_seeds(const std::vector<SweptScenario>& scenarios) {
    std::uint64_t last = 0;
    for (const SweptScenario& scenario : scenarios)
        last = std::max(last, scenario.search.models.empty() ? 100 : scenario.search.default_seeds);
    return {1, last};
}

bool write_page(const Common& common, const Tally& tally, const std::string& path) {
    return path.empty() || keeps_existing_file(path) ||
           write_output_file(path, to_html(tally, common.language));
}

/// Keeps `tally` in the file now and then, tells the progress, and saves failed scenarios.
class Bookkeeper {
public:
    Bookkeeper(const Common& common, const SweepFlags& options, std::string out)
        : options_(options),
          out_(std::move(out)),
          progress_(common, "sweep"),
          say_(common.language) {}

    bool go_on(const SweepProgress& now) {
        if (now.outcome != nullptr && is_failure(now.outcome->fate)) save(*now.outcome);
        announce_causes(now.tally);
        const Clock::time_point time = Clock::now();
        const double seconds = std::chrono::duration<double>(time - began_).count();
        if (now.done > 0 && now.total > 0)
            progress_.show(
                static_cast<double>(now.done) / static_cast<double>(now.total),
                fmt::format("{:.0f} runs/s, {} failed", static_cast<double>(now.done) / seconds,
                            now.tally.failures()));
        if (time - kept_ > std::chrono::seconds(5)) {
            // A pipe or a log gets only the final result.
            if (is_ordinary_file(out_)) keep(now.tally);
            kept_ = time;
        }
        return !was_interrupted() && could_write_;
    }
    void keep(const Tally& tally) {
        if (!out_.empty()) could_write_ = write_output_file(out_, to_json(tally)) && could_write_;
    }
    bool could_write() const { return could_write_; }

private:
    /// A long sweep need not end before its first finding can be looked at.
    void announce_causes(const Tally& tally) {
        if (!progress_.is_active() || tally.failures() == failures_seen_) return;
        failures_seen_ = tally.failures();
        for (const ScenarioTally& scenario : tally.scenarios)
            for (const auto& [key, found] : scenario.causes)
                if (announced_.emplace(scenario.name, key).second)
                    progress_.note(say_("Found: {}", describe_cause(scenario, found)));
    }

    void save(const RunOutcome& outcome) {
        if (options_.save.empty() || !options_.random) return;
        std::string found = outcome.example.empty() ? outcome.what : outcome.example;
        std::ranges::replace(found, '\n', ' ');
        could_write_ &= !save_scenario(options_.save, fmt::format("random-{}", outcome.seed),
                                       fmt::format("# {}\n{}", core::printable(found),
                                                   ordinary_scenario(outcome.seed)))
                             .empty();
    }

    const SweepFlags& options_;
    std::string out_;
    Progress progress_;
    Speech say_;
    std::uint64_t failures_seen_ = 0;
    std::set<std::pair<std::string, std::string>> announced_;  ///< scenarios and causes
    Clock::time_point began_ = Clock::now();
    Clock::time_point kept_ = began_;
    bool could_write_ = true;
};

/// What `out` has of an earlier part of this sweep.
std::optional<Tally> earlier(const std::string& out, const std::vector<SweptScenario>& scenarios) {
    std::error_code error;
    if (out.empty() || !is_ordinary_file(out) || fs::is_empty(out, error) || error) return Tally{};
    auto tally = tally_in(out, read_file_to_update(out));
    if (!tally) return tally;
    for (const SweptScenario& scenario : scenarios) {
        const ScenarioTally* before = tally->find(scenario.name);
        if (before == nullptr || (before->content == scenario.content &&
                                  before->faults.size() == scenario.faults.size()))
            continue;
        report_problem(
            fmt::format("{}: cannot resume, because {} or the Brokerscope version has changed. Use "
                        "a new --out file.",
                        out, scenario.name));
        return std::nullopt;
    }
    return tally;
}

/// The shard that mpirun or srun assigned. Always reported: nothing on the command line shows that
/// only some of the seeds will run.
std::optional<Shard> shard_from_launcher(SeedRange seeds) {
    const auto shard = shard_from_environment();
    if (!shard && is_interactive_slurm_shell())
        report_problem(
            "this is an interactive Slurm shell (SLURM_PTY_PORT is set), so all seeds will run. "
            "Use --shard to split them.");
    if (!shard || shard->of == 1) return std::nullopt;
    report_problem(
        fmt::format("running shard {}/{} ({} of {} seeds), as set by the MPI or Slurm environment. "
                    "Use --shard 1/1 to run all seeds.",
                    shard->number, shard->of, part_of(seeds, *shard).count(), seeds.count()));
    return shard;
}

/// Runs this shard's seeds and saves the result. Returns false if a file could not be written.
bool run_shard(const Common& common, const SweepFlags& options, const std::string& out,
               const SweptScenarios& scenarios, SeedRange seeds, Shard shard, Tally& tally) {
    for (const SweptScenario& scenario : scenarios.list) {
        ScenarioTally& own = tally_of(scenario, tally);
        own.add_split({seeds, shard.of});
    }
    {
        Bookkeeper books(common, options, out);
        try {
            sim::sweep(scenarios.list, part_of(seeds, shard), options.jobs, tally,
                       [&](const SweepProgress& now) { return books.go_on(now); });
        } catch (...) {
            books.keep(tally);  // a worker ran out of memory: the finished seeds still count
            throw;
        }
        // Without shards, only an unfinished result has to say which seeds it lacks.
        for (ScenarioTally& own : tally.scenarios)
            std::erase_if(own.splits, [&](const SeedSplit& split) {
                return split.shards == 1 && own.seeds.missing(split.seeds).empty();
            });
        tally.needs_all_shards = was_interrupted();
        books.keep(tally);
        if (!books.could_write()) return false;
    }
    if (options.save.empty() || scenarios.searches.empty() || was_interrupted()) return true;
    const bool could_save =
        save_minimized_failures(common, scenarios, options.save, options.jobs, tally);
    // The result now names the saved files.
    const bool rewrites = !out.empty() && is_ordinary_file(out);
    return (!rewrites || write_output_file(out, to_json(tally))) && could_save;
}

int print_scenario(const Common& common, const SweepFlags& options, std::uint64_t seed) {
    if (options.selection.names.empty() && options.selection.faults)
        return refuse("--faults needs a scenario to add the faults to");
    const auto scenarios = select_scenarios(common, options.selection, options.jobs);
    if (!scenarios) return was_interrupted() ? exit_interrupted : exit_bad_input;
    if (scenarios->searches.empty()) {
        print(ordinary_scenario(seed));
        return exit_ok;
    }
    if (scenarios->list.size() > 1) return refuse("--print takes only one scenario");
    return print_searched_scenario(*scenarios->searches.begin()->second, seed);
}

int sweep(const Common& common, const SweepFlags& options) {
    if (options.print) return print_scenario(common, options, *options.print);
    if (options.random != options.selection.names.empty())
        return refuse(
            "sweep needs either scenarios (IDs, files or directories) or --random, but not both");
    if (options.random && (!options.selection.sets.empty() || !options.selection.variant.empty()))
        report_problem("--set and --variant have no effect with --random");
    const auto chosen = options.seeds ? parse_seeds(*options.seeds) : std::nullopt;
    if (options.seeds && !chosen)
        return refuse(fmt::format("--seeds {}: expected a range, such as 1..1000", *options.seeds));
    auto shard = parse_shard(options.shard);
    if (!options.shard.empty() && !shard)
        return refuse(
            fmt::format("--shard {}: expected I/N with I from 1 to N, such as 1/4", options.shard));
    const auto scenarios = scenarios_of(common, options);
    if (!scenarios) return was_interrupted() ? exit_interrupted : exit_bad_input;
    if (!options.save.empty() && !options.random && scenarios->searches.empty())
        return refuse("--save requires --random or --faults");
    if (!options.html.empty() && scenarios->searches.empty())
        return refuse("--html requires --faults");
    if (options.selection.exhaustive && !common.quiet) print_estimates(common, *scenarios);
    const SeedRange seeds = chosen.value_or(default_seeds(scenarios->list));
    if (options.shard.empty()) shard = shard_from_launcher(seeds);
    if (shard && shard->of > seeds.count())
        return refuse(fmt::format("{} shards need at least as many seeds, but there are {}",
                                  shard->of, seeds.count()));
    std::string out = options.out, junit = options.junit, html = options.html;
    if (shard && options.shard.empty()) {
        // The launcher gave every process the same words: each needs files of its own.
        const std::string mine = fmt::format(".{}-of-{}", shard->number, shard->of);
        for (const auto& [path, kind] :
             {std::pair(&out, OutputKind::sweep), std::pair(&junit, OutputKind::junit),
              std::pair(&html, OutputKind::html)}) {
            if (path->empty() || !is_ordinary_file(*path)) continue;
            *path += mine;
            if (const std::string why = why_not_replaceable(*path, kind); !why.empty())
                return refuse(why);
        }
    }
    auto tally = earlier(out, scenarios->list);
    if (!tally) return exit_bad_input;
    if (!options.save.empty()) {
        std::error_code error;
        fs::create_directories(options.save, error);
        if (error) return refuse(fmt::format("{}: {}", options.save, error.message()));
    }
    bool could_write =
        run_shard(common, options, out, *scenarios, seeds, shard.value_or(Shard{}), *tally);
    could_write = tell_tally(common, *tally, junit) && could_write;
    could_write = write_page(common, *tally, html) && could_write;
    const int found = exit_code(*tally);
    return could_write ? found : std::max(found, int{exit_not_as_expected});
}

int merge(const Common& common, const std::vector<std::string>& files, const std::string& out,
          const std::string& junit, const std::string& html) {
    Tally sum{.needs_all_shards = true};
    for (const std::string& file : files) {
        auto tally = tally_in(file, read_input_file(file));
        if (!tally) return exit_bad_input;
        if (const auto added = sum.add(*tally); !added)
            return refuse(fmt::format("{}: {}", file, added.error()));
    }
    for (const ScenarioTally& scenario : sum.scenarios)
        for (const std::string& missing : describe_missing_shards(scenario))
            report_problem(fmt::format("{}: {}", scenario.name, missing));
    if (!out.empty() && !write_output_file(out, to_json(sum))) return exit_not_as_expected;
    return tell_tally(common, sum, junit) && write_page(common, sum, html)
               ? exit_code(sum)
               : std::max(exit_code(sum), int{exit_not_as_expected});
}

}  // namespace

void add_sweep(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("sweep", "Run scenarios with many seeds on all cores");
    auto options = std::make_shared<SweepFlags>();
    command->add_option("SCENARIO", options->selection.names,
                        "Library scenario IDs, files or directories");
    command->add_option("--seeds", options->seeds,
                        "The range of seeds (default: 1..100, more with --faults)");
    command->add_option("--variant", options->selection.variant,
                        "Use this variant of the scenario");
    command
        ->add_option("--set", options->selection.sets,
                     "Override one value of the scenario (repeatable)")
        ->allow_extra_args(false);
    command
        ->add_flag("--all-variants", options->selection.all_variants,
                   "Run the base scenario and all its variants")
        ->excludes("--variant");
    command->add_flag("--random", options->random, "Generate a random scenario from each seed");
    command
        ->add_option("--faults", options->selection.faults,
                     "Add faults to each run: one-broker, one-rack, network, clients, power, "
                     "operations or errors; several with commas")
        ->excludes("--random");
    command
        ->add_flag("--exhaustive", options->selection.exhaustive,
                   "Try every single fault of the models at every protocol step")
        ->excludes("--random");
    command->add_option("--print", options->print,
                        "Print this seed's random scenario, or its added faults, and exit");
    command->add_option("--save", options->save,
                        "Save failing scenarios in this directory (with --random or --faults)");
    command
        ->add_option("--jobs", options->jobs,
                     "The number of worker processes (default: one for each core)")
        ->check(CLI::Range(1, 1024));
    command->add_option("--shard", options->shard,
                        "Run only shard I of N (automatic under mpirun and srun)");
    command->add_option("--out", options->out,
                        "Save the result to this file, and resume from it if it exists");
    command->add_option("--junit", options->junit, "Write a JUnit XML report to this file");
    command->add_option("--html", options->html,
                        "With --faults: write the coverage table to this page");
    command->callback([&common, &exit, options] { exit = sweep(common, *options); });
}

void add_merge(CLI::App& app, const Common& common, int& exit) {
    struct Words {
        std::vector<std::string> files;
        std::string out, junit, html;
    };
    CLI::App* command = app.add_subcommand("merge", "Combine the results of several sweeps");
    auto words = std::make_shared<Words>();
    command->add_option("FILE", words->files, "Result files from sweep --out")->required();
    command->add_option("--out", words->out, "Save the combined result to this file");
    command->add_option("--junit", words->junit, "Write a JUnit XML report to this file");
    command->add_option("--html", words->html, "Write the coverage of fault searches to this page");
    command->callback([&common, &exit, words] {
        exit = merge(common, words->files, words->out, words->junit, words->html);
    });
}

}  // namespace brokerscope::sim::cli
