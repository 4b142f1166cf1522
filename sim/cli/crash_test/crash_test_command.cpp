// crash-test: runs a real program under faults, and finds one that breaks it.

#include "core/base/shell_word.h"
#include "sim/cli/crash_test/crash_test_flags.h"
#include "sim/cli/crash_test/program_files.h"
#include "sim/cli/output_files.h"
#include "sim/crash_test/first_test_file.h"
#include "sim/crash_test/report/report.h"
#include "sim/platform/system.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <set>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;

/// The command line without the options that only steer a search.
std::vector<std::string> typed_words(const CLI::App& command, const CrashTestFlags& flags) {
    std::vector<std::string> words{"brokerscope", "crash-test"};
    if (!flags.choice.name.empty()) words.push_back(absolute_if_file(flags.choice.name));
    const std::set<std::string> left_out{"--budget", "--junit", "--keep-going",
                                         "--only",   "--save",  "--skip"};
    for (const CLI::Option* option : command.get_options())
        if (option->nonpositional() && !left_out.contains(option->get_name()))
            for (const std::string& value : option->results()) {
                if (option->get_expected_max() == 0)
                    words.push_back(option->get_name() + "=" + value);
                else
                    words.insert(words.end(), {option->get_name(), value});
            }
    return words;
}

/// The program also gets our environment and the project's `.env`, and may print them.
void note_secrets(const CLI::App& command, const CrashTestFlags& flags) {
    config_files::Secrets& secrets = known_secrets();
    for (const CLI::Option* option : command.get_options())
        for (const std::string& value : option->results()) secrets.find_in(value);
    secrets.find_in(fmt::format("{}", fmt::join(flags.program, " ")));
    std::vector<std::string> variables = platform::environment_variables();
    for (const auto* more : {&flags.environment, &flags.program})
        variables.insert(variables.end(), more->begin(), more->end());
    const std::string file = (fs::path(flags.file).parent_path() / ".env").generic_string();
    const std::string text = is_ordinary_file(file) ? read_file_to_update(file).value_or("") : "";
    secrets.find_in(text);
    for (const std::string_view line : config_files::tokens(text, "\r\n"))
        variables.emplace_back(line);
    for (const std::string_view variable : variables)
        if (const std::size_t equals = variable.find('=');
            equals != variable.npos && !variable.substr(0, equals).contains(' '))
            secrets.add_variable(variable.substr(0, equals), variable.substr(equals + 1));
}

std::string repeat_command(std::vector<std::string> words, const CrashTestFlags& flags,
                           const crash_test::Spec& spec, bool mirrors_project,
                           const std::string& trial_file) {
    const bool needs_folder =
        mirrors_project || spec.fills_code || !flags.file.empty() || !spec.inputs.empty();
    words.insert(words.end(), {"--only", absolute_if_file(trial_file)});
    if (!flags.program.empty()) {
        words.emplace_back("--");
        std::ranges::copy(needs_folder ? spec.typed_command : spec.command,
                          std::back_inserter(words));
    }
    for (std::size_t i = 1; i < words.size(); ++i)
        if (const std::size_t colon = words[i].find(':');
            words[i - 1] == "--user" && colon != std::string::npos)
            words[i].replace(colon + 1, std::string::npos, "PASSWORD");
    for (std::size_t i = 1; i < words.size(); ++i)
        if (words[i - 1] != "--only") words[i] = spec.secrets.hide(words[i]);
    std::ranges::transform(words, words.begin(), core::shell_word);
    std::error_code ignored;
    return fmt::format(
        "{}{}",
        needs_folder ? "cd " + core::shell_word(fs::current_path(ignored).generic_string()) + " && "
                     : "",
        fmt::join(words, " "));
}

int write_first_test_file(const Common& common) {
    const std::string path = crash_test::default_test_file;
    std::error_code ignored;
    if (fs::exists(fs::symlink_status(path, ignored))) {
        report_problem(path + " already exists. Edit it, or rename it first.");
        return exit_bad_input;
    }
    if (!write_output_file(path, crash_test::first_test_file("."))) return exit_not_as_expected;
    if (common.json)
        print_document({{"file", path}});
    else if (!common.quiet)
        print(
            fmt::format("Wrote {0}. Check its start command, add your input, and run:\n  "
                        "brokerscope crash-test --file {0}\n",
                        path));
    return exit_ok;
}

int tell_problem(const CrashTestFlags& flags, const crash_test::Spec& spec,
                 const crash_test::Problem& problem) {
    std::string text = crash_test::to_text(problem, spec);
    text.pop_back();
    complain("brokerscope: " + text);
    if (!flags.junit.empty()) write_output_file(flags.junit, crash_test::to_junit(problem, spec));
    return problem.is_defect ? exit_broken : exit_bad_input;
}

int crash_test_program(const Common& common, CLI::App& command, CrashTestFlags& flags) {
    const std::vector<std::string> typed = typed_words(command, flags);
    if (!flags.file.empty() && !flags.read_test_file(command)) return exit_bad_input;
    if (flags.program.empty() && flags.run.empty() && flags.services.empty()) {
        report_problem(flags.file.empty()
                           ? "name the program after --, as in: crash-test shop.yaml -- python3 "
                             "billing.py. Or give a test file with --file; --init writes one."
                           : flags.file + ": add the start command, as in \"run: npm start\"");
        return exit_bad_input;
    }
    note_secrets(command, flags);
    const auto spec = spec_of(common, flags);
    const auto options = spec ? search_options_of(flags, *spec) : std::nullopt;
    if (!spec || !options) return exit_bad_input;
    ProgramFiles files(*spec);
    std::size_t write_errors = 0;
    const auto report_write_errors = [&](const crash_test::SearchResult& so_far) {
        while (write_errors < so_far.write_errors.size())
            report_problem(so_far.write_errors[write_errors++]);
    };
    auto result = [&] {
        Progress progress(common, "crash-test");
        return crash_test::search(*spec, *options, [&](const crash_test::SearchResult& so_far) {
            files.warn_of_changes();
            report_write_errors(so_far);
            if (progress.is_due() && so_far.planned == 0)
                progress.show(0, "running the program without faults");
            else if (progress.is_due() && so_far.duration > options->budget)
                progress.show(
                    0, fmt::format("{} trials; finishing the required ones", so_far.trials.size()));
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
    result->shared_files = files.changed();

    const crash_test::ReportContext context{
        *spec,
        [&](const std::string& file) {
            return repeat_command(typed, flags, *spec, result->mirrors_project, file);
        },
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
    flags->add_to(*command);
    command->callback([&common, &exit, command, flags, program = std::move(program)] {
        flags->program.insert(flags->program.end(), program.begin(), program.end());
        exit = flags->initializes ? write_first_test_file(common)
                                  : crash_test_program(common, *command, *flags);
    });
}

}  // namespace brokerscope::sim::cli
