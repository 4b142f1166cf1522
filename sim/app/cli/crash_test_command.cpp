// crash-test: runs a real program under one fault at a time, and finds one that breaks it.

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/app/cli/command.h"
#include "sim/app/cli/output_files.h"
#include "sim/app/cli/program_files.h"
#include "sim/experiment/sweep/crew.h"
#include "sim/live/crash_test/report.h"
#include "sim/scenario/forms.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <sstream>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;
using crash_test::Seconds;

struct CrashTestFlags {
    ScenarioChoice choice;
    std::vector<std::string> program;
    std::vector<std::string> at_least_once;
    std::vector<std::string> exactly_once;
    int instances = 1;
    std::string budget = "2min";
    std::optional<int> jobs;
    std::optional<std::size_t> count;
    std::string settle;
    std::string patience;
    std::string out;
    std::string junit;
    std::string only;
    bool keeps_going = false;
};

/// The program starts in another folder. Links are not followed: a virtual environment's Python is
/// one.
std::string absolute_if_file(const std::string& word) {
    std::error_code error;
    if (word.empty() || word.starts_with('/') || !fs::exists(word, error)) return word;
    return fs::absolute(word.starts_with("./") ? word.substr(2) : word, error).string();
}

bool is_in_path(const std::string& name) {
    const char* path = std::getenv("PATH");
    std::istringstream folders(path != nullptr ? path : "");
    for (std::string folder; std::getline(folders, folder, ':');)
        if (::access((fs::path(folder) / name).c_str(), X_OK) == 0) return true;
    return false;
}

std::vector<std::string> command_of(std::vector<std::string> words) {
    // A folder named `node` or `go` does not hide that command.
    const bool is_command = !words.front().contains('/') && is_in_path(words.front());
    std::transform(words.begin() + (is_command ? 1 : 0), words.end(),
                   words.begin() + (is_command ? 1 : 0), absolute_if_file);
    return words;
}

std::string repeat_command(const CrashTestFlags& flags, const crash_test::Spec& spec,
                           const std::string& trial_file) {
    std::vector<std::string> words{"brokerscope", "crash-test",
                                   absolute_if_file(flags.choice.name)};
    const auto add = [&](const char* option, const std::string& value) {
        if (!value.empty()) words.insert(words.end(), {option, value});
    };
    add("--variant", flags.choice.variant);
    add("--seed", flags.choice.seed ? std::to_string(*flags.choice.seed) : "");
    for (const std::string& set : flags.choice.sets) add("--set", set);
    for (const std::string& what : flags.at_least_once) add("--at-least-once", what);
    for (const std::string& what : flags.exactly_once) add("--exactly-once", what);
    add("--instances", flags.instances > 1 ? std::to_string(flags.instances) : "");
    add("--jobs", flags.jobs == 1 ? "1" : "");
    add("--settle", flags.settle);
    add("--patience", flags.patience);
    add("--only", absolute_if_file(trial_file));
    words.emplace_back("--");
    words.insert(words.end(), spec.command.begin(), spec.command.end());
    std::ranges::transform(words, words.begin(), core::shell_word);
    return fmt::format("{}", fmt::join(words, " "));
}

/// Leaves `into` as it is if `text` is empty.
bool read_time(std::string_view option, const std::string& text, Seconds& into) {
    if (text.empty()) return true;
    const auto time = scenario::parse_duration(text);
    if (!time || time->ns <= 0) {
        report_problem(
            fmt::format("{} {}: expected a duration above zero, such as 30s", option, text));
        return false;
    }
    into = static_cast<Seconds>(time->ns) / 1e9;
    return true;
}

bool add_checks(const std::vector<std::string>& all, bool is_exactly_once, crash_test::Spec& spec) {
    for (const std::string& what : all) {
        const crash_test::ResultCheck check{what, is_exactly_once};
        const bool is_valid = check.is_topic() ? scenario::is_topic_name(check.argument())
                                               : what.starts_with(crash_test::command_prefix) &&
                                                     !check.argument().empty();
        if (!is_valid) {
            report_problem(fmt::format("{} {}: expected topic:NAME or cmd:COMMAND",
                                       is_exactly_once ? "--exactly-once" : "--at-least-once",
                                       what));
            return false;
        }
        spec.checks.push_back(check);
    }
    return true;
}

std::optional<crash_test::Spec> spec_of(const Common& common, const CrashTestFlags& flags) {
    crash_test::Spec spec;
    if (!add_checks(flags.at_least_once, false, spec) ||
        !add_checks(flags.exactly_once, true, spec) ||
        !read_time("--settle", flags.settle, spec.settle) ||
        !read_time("--patience", flags.patience, spec.patience))
        return std::nullopt;
    ScenarioChoice choice = flags.choice;
    auto loaded = load_with_text(choice);
    if (!loaded) return std::nullopt;
    if (!loaded->scenario.faults.empty() && !common.quiet)
        report_problem("the scenario's own faults are left out");
    // As --set, so that the recordings leave them out, too.
    choice.sets.insert(choice.sets.end(), {"faults=[]", "expect={}"});
    loaded = load_with_text(choice);
    if (!loaded || !has_room(*loaded)) return std::nullopt;
    spec.header = trace_header(*loaded, choice);
    spec.scenario = std::move(loaded->scenario);
    spec.command = command_of(flags.program);
    spec.instances = flags.instances;
    spec.language = common.language;
    return spec;
}

std::optional<crash_test::SearchOptions> options_of(const CrashTestFlags& flags) {
    crash_test::SearchOptions options{.cores = workers_of_this_machine(),
                                      .jobs = flags.jobs,
                                      .count = flags.count,
                                      .keeps_going = flags.keeps_going,
                                      .out = flags.out};
    if (!read_time("--budget", flags.budget, options.budget)) return std::nullopt;
    std::error_code error;
    if (!flags.only.empty()) {
        const std::string path = fs::is_directory(flags.only, error)
                                     ? flags.only + "/" + crash_test::trial_file
                                     : flags.only;
        const auto bytes = read_file(path);
        if (!bytes) return std::nullopt;
        const auto fault = crash_test::read_trial_file(core::as_text(*bytes));
        if (!fault) {
            report_problem(fmt::format("{}: {}", path, fault.error()));
            return std::nullopt;
        }
        options.only = *fault;
    }
    if (flags.out.empty()) return options;
    fs::create_directories(flags.out, error);
    if (!error && ::access(flags.out.c_str(), W_OK) == 0) return options;
    report_problem(fmt::format("--out {}: cannot write to this folder: {}", flags.out,
                               error ? error.message() : "permission denied"));
    return std::nullopt;
}

int tell_problem(const CrashTestFlags& flags, const crash_test::Spec& spec,
                 const crash_test::Problem& problem) {
    std::string text = crash_test::to_text(problem, spec);
    text.pop_back();
    complain("brokerscope: " + text);
    if (!flags.junit.empty()) write_output_file(flags.junit, crash_test::to_junit(problem, spec));
    return problem.is_defect ? exit_broken : exit_bad_input;
}

int crash_test_program(const Common& common, const CrashTestFlags& flags) {
    if (flags.program.empty()) {
        report_problem(
            "name the program after --, as in: crash-test shop.yaml -- python3 billing.py");
        return exit_bad_input;
    }
    const auto spec = spec_of(common, flags);
    const auto options = spec ? options_of(flags) : std::nullopt;
    if (!spec || !options) return exit_bad_input;
    ProgramFiles files(*spec);
    std::size_t write_errors = 0;
    const auto report_write_errors = [&](const crash_test::SearchResult& so_far) {
        while (write_errors < so_far.write_errors.size())
            report_problem(so_far.write_errors[write_errors++]);
    };
    const auto result = [&] {
        Progress progress(common, "crash-test");
        return crash_test::search(*spec, *options, [&](const crash_test::SearchResult& so_far) {
            files.warn_of_changes();
            report_write_errors(so_far);
            if (progress.is_due() && so_far.planned == 0)
                progress.show(0, "running the program without faults");
            else if (progress.is_due())
                progress.show(std::min(0.99, std::max(so_far.duration / options->budget,
                                                      static_cast<double>(so_far.trials.size()) /
                                                          static_cast<double>(so_far.planned))),
                              fmt::format("{} of {} trials", so_far.trials.size(), so_far.planned));
            return !was_interrupted();
        });
    }();
    files.warn_of_changes();
    if (!result)
        return was_interrupted() ? exit_interrupted : tell_problem(flags, *spec, result.error());
    report_write_errors(*result);

    const crash_test::ReportContext context{
        *spec, [&](const std::string& file) { return repeat_command(flags, *spec, file); },
        common.verbose};
    const bool has_passed = result->verdict() == crash_test::SearchVerdict::passed;
    if (common.json)
        print(crash_test::to_json(*result, context));
    else if (!common.quiet)
        print(crash_test::to_text(*result, context));
    else if (!has_passed && !result->is_interrupted)
        complain(crash_test::to_text(*result, context));
    const bool is_written = flags.junit.empty() || keeps_existing_file(flags.junit) ||
                            write_output_file(flags.junit, crash_test::to_junit(*result, context));
    return has_passed && is_written && write_errors == 0 ? exit_ok : exit_not_as_expected;
}

}  // namespace

void add_crash_test(CLI::App& app, const Common& common, int& exit,
                    std::vector<std::string> program) {
    CLI::App* command = app.add_subcommand(
        "crash-test", "Find a fault that makes your program lose or duplicate data");
    auto flags = std::make_shared<CrashTestFlags>();
    flags->choice.add_to(*command);
    command->add_option("PROGRAM", flags->program, "After --: the program and its arguments");
    command
        ->add_option("--at-least-once", flags->at_least_once,
                     "A result that must lose nothing: topic:NAME or cmd:COMMAND (repeatable)")
        ->allow_extra_args(false);
    command
        ->add_option("--exactly-once", flags->exactly_once,
                     "A result that must not have duplicates either (repeatable)")
        ->allow_extra_args(false);
    command
        ->add_option("--count", flags->count,
                     "The number of records or lines that each result must have")
        ->check(CLI::PositiveNumber);
    command->add_option("--instances", flags->instances, "Copies of the program (default: 1)")
        ->check(CLI::Range(1, 16));
    command->add_option("--budget", flags->budget, "Real time for the search (default: 2min)");
    command
        ->add_option("--jobs", flags->jobs, "Trials in parallel (default: enough to use all cores)")
        ->check(CLI::Range(1, 256));
    command->add_flag("--keep-going", flags->keeps_going, "Do not stop at the first failure");
    command->add_option(
        "--settle", flags->settle,
        "Stop a program that has caught up after this much silence (default: 500ms)");
    command->add_option("--patience", flags->patience,
                        "Give up on one that has not after this much silence (default: 10s)");
    command->add_option("--out", flags->out,
                        "Keep failed trials in this folder (default: a temporary one)");
    command->add_option("--junit", flags->junit, "Write a JUnit XML report to this file");
    command->add_option("--only", flags->only, "Repeat the trial in this trial.json");
    command->callback([&common, &exit, flags, program = std::move(program)] {
        flags->program.insert(flags->program.end(), program.begin(), program.end());
        exit = crash_test_program(common, *flags);
    });
}

}  // namespace brokerscope::sim::cli
