#include "sim/cli/command_line.h"

#include "sim/cli/command.h"
#include "sim/cli/command_help.h"
#include "sim/cli/early_exit.h"
#include "sim/cli/output_files.h"
#include "sim/crash_test/pool/trial_worker.h"
#include "sim/language/catalog.h"
#include "sim/platform/system.h"
#include "sim/session/version.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace brokerscope::sim::cli {
namespace {

/// Is `word` a subcommand? Says which is meant if not.
bool knows(const CLI::App& app, const std::string& word) {
    std::vector<std::string> names;
    for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
        names.push_back(command->get_name());
    const std::vector<std::string_view> known(names.begin(), names.end());
    if (std::ranges::find(known, word) != known.end()) return true;
    report_problem("there is no command \"" + word + "\"" + scenario::did_you_mean(word, known) +
                   " (see brokerscope --help)");
    return false;
}

/// All words but `gui`, if that is the command: they are the window's to understand.
std::optional<std::vector<std::string>> words_for_window(int argc, char** argv) {
    std::vector<std::string> words(argv + 1, argv + argc);
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (words[i] == "gui") {
            words.erase(words.begin() + static_cast<std::ptrdiff_t>(i));
            return words;
        }
        if (words[i] == "--lang")
            ++i;
        else if (!words[i].starts_with('-'))
            break;
    }
    return std::nullopt;
}

/// Takes the program of `crash-test` and its arguments off the command line. CLI11 would split a
/// word such as `[a,b]`, and take `run` for a subcommand.
std::vector<std::string> take_program(int& argc, char** argv) {
    const auto is = [](std::string_view word) {
        return [word](const char* one) { return word == one; };
    };
    char** const end = argv + argc;
    char** const separator = std::find_if(argv + 1, end, is("--"));
    if (separator == end || std::none_of(argv + 1, separator, is("crash-test"))) return {};
    argc = static_cast<int>(separator - argv);
    return {separator + 1, end};
}

const CLI::Option* option_named(const CLI::App& app, const std::string& word) {
    if (!word.starts_with('-')) return nullptr;
    for (const CLI::App* command : app.get_subcommands())
        if (const CLI::Option* option = option_named(*command, word)) return option;
    return app.get_option_no_throw(word);
}

/// CLI11 would take `--acls` for the folder in `--data $UNSET --acls`, and so drop that option.
bool has_all_values(const CLI::App& app, const std::vector<std::string>& words) {
    for (std::size_t i = 1; i < words.size() && words[i - 1] != "--"; ++i) {
        const CLI::Option* option = option_named(app, words[i - 1]);
        const std::string next = words[i].substr(0, words[i].find('='));
        if (option == nullptr || option->get_items_expected_min() == 0 ||
            option_named(app, next) == nullptr)
            continue;
        report_problem(
            fmt::format("{} needs a value, but the option {} follows it", words[i - 1], next));
        return false;
    }
    return true;
}

/// Prints what CLI11 reports by exception: a usage error, the help or the version.
int report_parse_result(const CLI::App& app, const CLI::ParseError& result) {
    std::ostringstream out, errors;
    const bool is_error = app.exit(result, out, errors) != 0;
    print(out.str());
    std::string message = errors.str();
    if (message.ends_with('\n')) message.pop_back();
    if (!message.empty()) complain(message);
    return is_error ? exit_bad_input : exit_ok;
}

}  // namespace

int run_command_line(int argc, char** argv) {
    platform::prepare_process();
    watch_for_interruption();
    watch_for_lack_of_memory();
    if (argc == 2) platform::Worker::run_if_asked(crash_test::run_trial_worker, argv[1]);
    // `help run` means `run --help`.
    std::string help_flag = "--help";
    if (argc > 1 && std::string_view(argv[1]) == "help") {
        argv[1] = help_flag.data();
        std::rotate(argv + 1, argv + 2, argv + argc);
    }

    CLI::App app{"Brokerscope: a Kafka-compatible message queue in a deterministic simulator"};
    app.name("brokerscope");
    app.require_subcommand(1);
    app.fallthrough();
    app.allow_windows_style_options(false);  // `/data` is a path on every system

    app.set_help_flag("-h,--help", "Show this help and exit");
    app.set_version_flag("--version", "brokerscope " + std::string(product_version()))
        ->description("Show the version and exit");

    Common common;
    app.add_flag("--json", common.json, "Print one JSON document to stdout");
    app.add_flag("-q,--quiet", common.quiet, "Print only errors");
    app.add_flag("-v,--verbose", common.verbose, "Print more detail");
    const std::vector<std::string> codes(languages().begin(), languages().end());
    app.add_option("--lang", common.language,
                   fmt::format("Set the output language: {}", fmt::join(codes, " or ")))
        ->check(CLI::IsMember(codes));
    common.colour = platform::is_terminal(stdout) && std::getenv("NO_COLOR") == nullptr;

    int exit = exit_ok;
    for (const auto add :
         {add_list,  add_show,   add_schema,  add_lesson, add_run,     add_audit,  add_sweep,
          add_merge, add_shrink, add_explain, add_trace,  add_dump,    add_replay, add_export,
          add_disk,  add_bench,  add_manual,  add_serve,  add_control, add_health, add_self_test})
        add(app, common, exit);
    add_crash_test(app, common, exit, take_program(argc, argv));
    add_gui(app, common, exit);
    describe_commands(app);
    // Runs before the subcommand does.
    app.parse_complete_callback([&] {
        if (!has_all_values(app, {argv + 1, argv + argc}) || !check_output_files(app))
            throw CLI::RuntimeError(exit_bad_input);
    });

    if (const auto words = words_for_window(argc, argv)) return become_window(*words);
    // CLI11 would only say that a subcommand is required.
    if (argc <= 1) {
        complain(app.help() + "\nTo start, try: brokerscope run dup-lost-response");
        return exit_bad_input;
    }
    if (argv[1][0] != '-' && !knows(app, argv[1])) return exit_bad_input;

    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& result) {
        exit = report_parse_result(app, result);
    } catch (...) {
        exit_on_exception();
    }
    if (was_interrupted()) {
        (void)flush_output();
        report_problem("interrupted");
        return exit_interrupted;
    }
    return flush_output() ? exit : std::max(exit, int{exit_not_as_expected});
}

}  // namespace brokerscope::sim::cli
