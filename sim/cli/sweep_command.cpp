// sweep: many seeds at once. merge: what several machines found.

#include "sim/cli/command.h"
#include "sim/search/crew.h"
#include "sim/search/ordinary_scenario.h"
#include "sim/search/sweep.h"
#include "sim/session/library.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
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
    complain(fmt::format("brokerscope: {}", why));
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

/// Replaces the file at once, so that whoever stops us finds the old one or the new one whole.
bool write_file(const std::string& path, std::string_view text) {
    std::error_code ignored;
    const bool is_special = fs::exists(path, ignored) && !fs::is_regular_file(path, ignored);
    const std::string target = is_special ? path : path + ".new";
    std::ofstream out(target, std::ios::binary);
    out << text;
    out.close();
    std::error_code failed;
    if (out && !is_special) fs::rename(target, path, failed);
    if (out && !failed) return true;
    if (!is_special) fs::remove(target, ignored);
    complain(fmt::format("brokerscope: {}: cannot be written", path));
    return false;
}

std::expected<Tally, std::string> read_tally_file(const std::string& path) {
    std::ifstream in(path, std::ios::binary);
    const std::string text((std::istreambuf_iterator<char>(in)), std::istreambuf_iterator<char>());
    if (!in) return std::unexpected(path + ": cannot be read");
    auto tally = read_tally(text);
    if (!tally) return std::unexpected(path + ": " + tally.error());
    return tally;
}

int exit_code(const Tally& tally) {
    switch (tally.verdict()) {
        case SweepVerdict::as_expected: return exit_ok;
        case SweepVerdict::vacuous:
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
                complain(fmt::format("{}: {}", what, scenario.replay_of(finding.seeds.front())));
    return junit.empty() || write_file(junit, to_junit(tally));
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
            refuse(fmt::format("no scenario in {}", name));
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
        if (!out_.empty() && time - kept_ > std::chrono::seconds(5)) {
            keep(now.tally);
            kept_ = time;
        }
        return !was_interrupted() && could_write_;
    }
    void keep(const Tally& tally) {
        if (!out_.empty()) could_write_ = write_file(out_, to_json(tally)) && could_write_;
    }
    bool could_write() const { return could_write_; }

private:
    void save(const RunOutcome& outcome) {
        if (options_.save.empty()) return;
        std::string found = outcome.example.empty() ? outcome.what : outcome.example;
        std::ranges::replace(found, '\n', ' ');
        could_write_ =
            write_file(fmt::format("{}/random-{}.yaml", options_.save, outcome.seed),
                       fmt::format("# {}\n{}", found, ordinary_scenario(outcome.seed))) &&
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
std::expected<Tally, std::string> earlier(const std::string& out,
                                          const std::vector<SweptScenario>& scenarios) {
    std::error_code ignored;
    if (out.empty() || !fs::is_regular_file(out, ignored)) return Tally{};
    auto tally = read_tally_file(out);
    if (!tally) return tally;
    for (const SweptScenario& scenario : scenarios) {
        const ScenarioTally* before = tally->find(scenario.name);
        if (before != nullptr && before->content != scenario.content)
            return std::unexpected(
                fmt::format("{}: {} was another scenario then, or another "
                            "product; begin another file",
                            out, scenario.name));
    }
    return tally;
}

int sweep(const Common& common, const SweepFlags& options) {
    if (options.print) {
        print(ordinary_scenario(*options.print));
        return exit_ok;
    }
    if (options.random != options.names.empty())
        return refuse("a sweep is of scenarios and folders, or --random");
    const auto seeds = parse_seeds(options.seeds);
    if (!seeds) return refuse(fmt::format("--seeds {}: not a range (try 1..1000)", options.seeds));
    auto shard = options.shard.empty() ? shard_from_environment() : parse_shard(options.shard);
    if (!options.shard.empty() && !shard)
        return refuse(fmt::format("--shard {}: not a part (try 1/4)", options.shard));
    std::string out = options.out, junit = options.junit;
    const bool is_launched = shard && options.shard.empty() && shard->of > 1;
    if (is_launched) {
        // The launcher gave every process the same words: each needs files of its own.
        const std::string mine = fmt::format(".{}-of-{}", shard->number, shard->of);
        if (!out.empty()) out += mine;
        if (!junit.empty()) junit += mine;
    }
    const auto scenarios = scenarios_of(options);
    if (!scenarios) return exit_bad_input;
    auto tally = earlier(out, *scenarios);
    if (!tally) return refuse(tally.error());
    if (!options.save.empty()) {
        std::error_code error;
        fs::create_directories(options.save, error);
        if (error) return refuse(fmt::format("{}: {}", options.save, error.message()));
    }
    bool could_write = true;
    {
        Bookkeeper books(common, options, out);
        sim::sweep(*scenarios, part_of(*seeds, shard.value_or(Shard{})), options.jobs, *tally,
                   [&](const SweepProgress& now) { return books.go_on(now); });
        books.keep(*tally);
        could_write = books.could_write();
    }
    could_write = tell_tally(common, *tally, junit) && could_write;
    // mpirun ends all processes as soon as one ends with another code than 0. What the others have
    // to do yet would never be done: the verdict is that of `merge`.
    const int found = is_launched && !out.empty() ? int{exit_ok} : exit_code(*tally);
    return could_write ? found : std::max(found, int{exit_not_as_expected});
}

int merge(const Common& common, const std::vector<std::string>& files, const std::string& out,
          const std::string& junit) {
    Tally sum;
    for (const std::string& file : files) {
        const auto tally = read_tally_file(file);
        if (!tally) return refuse(tally.error());
        if (const auto added = sum.add(*tally); !added)
            return refuse(fmt::format("{}: {}", file, added.error()));
    }
    if (!out.empty() && !write_file(out, to_json(sum))) return exit_not_as_expected;
    return tell_tally(common, sum, junit) ? exit_code(sum)
                                          : std::max(exit_code(sum), int{exit_not_as_expected});
}

}  // namespace

void add_sweep(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("sweep", "many seeds of scenarios, on all cores");
    auto options = std::make_shared<SweepFlags>();
    command->add_option("SCENARIO", options->names, "ids, paths, or folders of scenarios");
    command->add_option("--seeds", options->seeds, "A..B")->capture_default_str();
    command->add_option("--variant", options->variant, "a variant of the file");
    command->add_option("--set", options->sets, "PATH=VALUE: changes one value")
        ->allow_extra_args(false);
    command->add_flag("--all-variants", options->all_variants, "the story and all its variants")
        ->excludes("--variant");
    command->add_flag("--random", options->random, "ordinary scenarios, one drawn from each seed");
    command->add_option("--print", options->print, "print the random scenario of this seed");
    command->add_option("--save", options->save, "keep random scenarios that fail in this folder")
        ->needs("--random");
    command->add_option("--jobs", options->jobs, "processes at a time")
        ->check(CLI::Range(1, 1024))
        ->capture_default_str();
    command->add_option("--shard", options->shard,
                        "I/N: only the I-th of N parts; mpirun and srun say it by themselves");
    command->add_option("--out", options->out, "keep the result here; goes on where it stopped");
    command->add_option("--junit", options->junit, "write the result for CI servers");
    command->callback([&common, &exit, options] { exit = sweep(common, *options); });
}

void add_merge(CLI::App& app, const Common& common, int& exit) {
    struct Words {
        std::vector<std::string> files;
        std::string out, junit;
    };
    CLI::App* command = app.add_subcommand("merge", "the results of several sweeps as one");
    auto words = std::make_shared<Words>();
    command->add_option("FILE", words->files, "what `sweep --out` kept")->required();
    command->add_option("--out", words->out, "keep the sum here");
    command->add_option("--junit", words->junit, "write it for CI servers");
    command->callback(
        [&common, &exit, words] { exit = merge(common, words->files, words->out, words->junit); });
}

}  // namespace brokerscope::sim::cli
