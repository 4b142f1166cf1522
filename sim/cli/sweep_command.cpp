// sweep: many seeds at once. merge: what several machines found.

#include "core/base/printable.h"
#include "sim/cli/command.h"
#include "sim/cli/output_files.h"
#include "sim/search/crew.h"
#include "sim/search/ordinary_scenario.h"
#include "sim/search/sweep.h"
#include "sim/session/library.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;

struct SweepFlags {
    std::vector<std::string> names;
    std::string seeds = "1..100";
    std::string variant;
    std::vector<std::string> sets;
    bool all_variants = false;
    bool random = false;
    std::optional<std::uint64_t> print;
    std::string save;
    int jobs = workers_of_this_machine();
    std::string shard;
    std::string out;
    std::string junit;
};

int refuse(std::string_view why) {
    report_problem(why);
    return exit_bad_input;
}

/// A word for the shell, in quotes where it needs them.
std::string shell_word(const std::string& word) {
    constexpr std::string_view plain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./,:=+@%";
    if (!word.empty() && word.find_first_not_of(plain) == std::string::npos) return word;
    std::string quoted = "'";
    for (const char c : word) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return quoted + "'";
}

/// Prints an error and returns nothing if the file is not a sweep result.
std::optional<Tally> read_tally_file(const std::string& path) {
    const auto bytes = read_file(path);
    if (!bytes) return std::nullopt;
    auto tally = read_tally(core::as_text(*bytes));
    if (tally) return std::move(*tally);
    report_problem(path + ": " + tally.error());
    return std::nullopt;
}

int exit_code(const Tally& tally) {
    switch (tally.verdict()) {
        case SweepVerdict::as_expected:
            return tally.lacks_shards() ? exit_not_as_expected : exit_ok;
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
        print(to_text(tally, common.colour, common.verbose));
    else
        for (const ScenarioTally& scenario : tally.scenarios)
            for (const auto& [what, finding] : scenario.findings)
                complain(core::printable(
                    fmt::format("{}: {}", what, scenario.replay_of(finding.seeds.front()))));
    return junit.empty() || keeps_existing_file(junit) || write_output_file(junit, to_junit(tally));
}

/// A folder's scenarios: those that lie in it, or a library's, which lie one below. A name that is
/// no folder stands for itself.
std::vector<std::string> scenarios_in(const std::string& name) {
    std::error_code error;
    if (!fs::is_directory(name, error)) return {name};
    std::vector<std::string> paths;
    for (const LibraryEntry& entry : list_library(name)) paths.push_back(entry.path);
    if (!paths.empty()) return paths;
    for (const auto& entry : fs::directory_iterator(name, error))
        if (entry.path().extension() == ".yaml" || entry.path().extension() == ".yml")
            paths.push_back(entry.path().string());
    std::ranges::sort(paths);
    return paths;
}

/// The story, and with `--all-variants` all that the file has; false if it is no scenario.
bool add_scenario(const std::string& name, const SweepFlags& options,
                  std::vector<SweptScenario>& scenarios) {
    std::vector<std::string> variants = {options.variant};
    for (std::size_t i = 0; i < variants.size(); ++i) {
        auto loaded =
            load({.name = name, .variant = variants[i], .sets = options.sets, .seed = {}});
        if (!loaded) return false;
        if (options.all_variants && i == 0)
            for (const scenario::VariantInfo& variant : loaded->variants)
                variants.push_back(variant.name);
        std::string words = shell_word(name);
        if (!variants[i].empty()) words += " --variant " + shell_word(variants[i]);
        for (const std::string& set : options.sets) words += " --set " + shell_word(set);
        const bool is_there =
            std::ranges::find(scenarios, words, &SweptScenario::name) != scenarios.end();
        if (!is_there)
            scenarios.push_back(swept(std::move(*loaded), words,
                                      fmt::format("brokerscope run {} --seed {{seed}}", words)));
    }
    return true;
}

std::optional<std::vector<SweptScenario>> scenarios_of(const SweepFlags& options) {
    std::vector<SweptScenario> scenarios;
    if (options.random) {
        const std::string file = "random-{seed}.yaml";
        scenarios.push_back(swept_ordinary(
            options.save.empty()
                ? fmt::format("brokerscope sweep --print {{seed}} > {0}; brokerscope run {0}", file)
                : "brokerscope run " + shell_word(options.save) + "/" + file));
        return scenarios;
    }
    for (const std::string& name : options.names) {
        const std::vector<std::string> found = scenarios_in(name);
        if (found.empty()) {
            refuse(fmt::format("there is no scenario in {}", name));
            return std::nullopt;
        }
        for (const std::string& each : found)
            if (!add_scenario(each, options, scenarios)) return std::nullopt;
    }
    return scenarios;
}

/// Keeps `tally` in the file now and then, tells how far it is, saves scenarios that failed.
class Bookkeeper {
public:
    Bookkeeper(const Common& common, const SweepFlags& options, std::string out)
        : options_(options), out_(std::move(out)), progress_(common, "sweep") {}

    bool go_on(const SweepProgress& now) {
        if (now.outcome != nullptr && is_failure(now.outcome->fate)) save(*now.outcome);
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
    void save(const RunOutcome& outcome) {
        if (options_.save.empty()) return;
        std::string found = outcome.example.empty() ? outcome.what : outcome.example;
        std::ranges::replace(found, '\n', ' ');
        could_write_ =
            write_output_file(
                fmt::format("{}/random-{}.yaml", options_.save, outcome.seed),
                fmt::format("# {}\n{}", core::printable(found), ordinary_scenario(outcome.seed))) &&
            could_write_;
    }

    const SweepFlags& options_;
    std::string out_;
    Progress progress_;
    Clock::time_point began_ = Clock::now();
    Clock::time_point kept_ = began_;
    bool could_write_ = true;
};

/// What `out` has of an earlier part of this sweep.
std::optional<Tally> earlier(const std::string& out, const std::vector<SweptScenario>& scenarios) {
    std::error_code error;
    if (out.empty() || !is_ordinary_file(out) || fs::is_empty(out, error) || error) return Tally{};
    auto tally = read_tally_file(out);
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
               const std::vector<SweptScenario>& scenarios, SeedRange seeds, Shard shard,
               Tally& tally) {
    for (const SweptScenario& scenario : scenarios) {
        ScenarioTally& own = tally_of(scenario, tally);
        if (shard.of > 1) own.add_split({seeds, shard.of});
    }
    Bookkeeper books(common, options, out);
    try {
        sim::sweep(scenarios, part_of(seeds, shard), options.jobs, tally,
                   [&](const SweepProgress& now) { return books.go_on(now); });
    } catch (...) {
        books.keep(tally);  // a worker ran out of memory: the finished seeds still count
        throw;
    }
    books.keep(tally);
    return books.could_write();
}

int sweep(const Common& common, const SweepFlags& options) {
    if (options.print) {
        print(ordinary_scenario(*options.print));
        return exit_ok;
    }
    if (options.random != options.names.empty())
        return refuse(
            "sweep needs either scenarios (IDs, files or directories) or --random, but not both");
    const auto seeds = parse_seeds(options.seeds);
    if (!seeds)
        return refuse(fmt::format("--seeds {}: expected a range, such as 1..1000", options.seeds));
    auto shard = options.shard.empty() ? shard_from_launcher(*seeds) : parse_shard(options.shard);
    if (!options.shard.empty() && !shard)
        return refuse(
            fmt::format("--shard {}: expected I/N with I from 1 to N, such as 1/4", options.shard));
    std::string out = options.out, junit = options.junit;
    const bool is_launched = shard && options.shard.empty();
    if (is_launched) {
        // The launcher gave every process the same words: each needs files of its own.
        const std::string mine = fmt::format(".{}-of-{}", shard->number, shard->of);
        for (std::string* path : {&out, &junit})
            if (!path->empty() && is_ordinary_file(*path)) *path += mine;
    }
    const auto scenarios = scenarios_of(options);
    if (!scenarios) return exit_bad_input;
    auto tally = earlier(out, *scenarios);
    if (!tally) return exit_bad_input;
    if (!options.save.empty()) {
        std::error_code error;
        fs::create_directories(options.save, error);
        if (error) return refuse(fmt::format("{}: {}", options.save, error.message()));
    }
    bool could_write =
        run_shard(common, options, out, *scenarios, *seeds, shard.value_or(Shard{}), *tally);
    could_write = tell_tally(common, *tally, junit) && could_write;
    // mpirun ends all processes as soon as one ends with another code than 0. What the others have
    // to do yet would never be done: the verdict is that of `merge`.
    const int found =
        is_launched && !out.empty() && is_ordinary_file(out) ? int{exit_ok} : exit_code(*tally);
    return could_write ? found : std::max(found, int{exit_not_as_expected});
}

int merge(const Common& common, const std::vector<std::string>& files, const std::string& out,
          const std::string& junit) {
    Tally sum{.needs_all_shards = true};
    for (const std::string& file : files) {
        const auto tally = read_tally_file(file);
        if (!tally) return exit_bad_input;
        if (const auto added = sum.add(*tally); !added)
            return refuse(fmt::format("{}: {}", file, added.error()));
    }
    for (const ScenarioTally& scenario : sum.scenarios)
        for (const std::string& missing : describe_missing_shards(scenario))
            report_problem(fmt::format("{}: {}", scenario.name, missing));
    if (!out.empty() && !write_output_file(out, to_json(sum))) return exit_not_as_expected;
    return tell_tally(common, sum, junit) ? exit_code(sum)
                                          : std::max(exit_code(sum), int{exit_not_as_expected});
}

}  // namespace

void add_sweep(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("sweep", "Run scenarios with many seeds on all cores");
    auto options = std::make_shared<SweepFlags>();
    command->add_option("SCENARIO", options->names, "Library scenario IDs, files or directories");
    command->add_option("--seeds", options->seeds, "The range of seeds: FIRST..LAST")
        ->capture_default_str();
    command->add_option("--variant", options->variant, "Use this variant of the scenario");
    command
        ->add_option("--set", options->sets,
                     "Override one value of the scenario: PATH=VALUE (repeatable)")
        ->allow_extra_args(false);
    command
        ->add_flag("--all-variants", options->all_variants,
                   "Run the base scenario and all its variants")
        ->excludes("--variant");
    command->add_flag("--random", options->random, "Generate a random scenario from each seed");
    command->add_option("--print", options->print,
                        "Print the random scenario for this seed and exit");
    command->add_option("--save", options->save, "Save failing random scenarios in this directory")
        ->needs("--random");
    command->add_option("--jobs", options->jobs, "The number of worker processes")
        ->check(CLI::Range(1, 1024))
        ->capture_default_str();
    command->add_option("--shard", options->shard,
                        "Run only shard I of N: I/N (automatic under mpirun and srun)");
    command->add_option("--out", options->out,
                        "Save the result to this file, and resume from it if it exists");
    command->add_option("--junit", options->junit, "Write a JUnit XML report to this file");
    command->callback([&common, &exit, options] { exit = sweep(common, *options); });
}

void add_merge(CLI::App& app, const Common& common, int& exit) {
    struct Words {
        std::vector<std::string> files;
        std::string out, junit;
    };
    CLI::App* command = app.add_subcommand("merge", "Combine the results of several sweeps");
    auto words = std::make_shared<Words>();
    command->add_option("FILE", words->files, "Result files from sweep --out")->required();
    command->add_option("--out", words->out, "Save the combined result to this file");
    command->add_option("--junit", words->junit, "Write a JUnit XML report to this file");
    command->callback(
        [&common, &exit, words] { exit = merge(common, words->files, words->out, words->junit); });
}

}  // namespace brokerscope::sim::cli
