#include "sim/cli/crash_test/crash_test_flags.h"

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/cli/output_files.h"
#include "sim/scenario/yaml/document.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <ranges>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;
using scenario::Node;

/// Their values are NAME=VALUE, and a map in the file.
bool takes_names(std::string_view key) {
    return key == "env" || key == "service" || key == "proxy" || key == "input" ||
           key == "records" || key == "set";
}

/// Paths in the file start from its folder.
std::string rebased(std::string_view key, const std::string& value, const fs::path& folder) {
    std::error_code ignored;
    if (const std::size_t equals = value.find('=');
        (key == "input" || key == "records") && equals != std::string::npos)
        return value.substr(0, equals + 1) + (folder / value.substr(equals + 1)).generic_string();
    const bool is_path = key == "cwd" || key == "template" || key == "save" || key == "out" ||
                         key == "junit" || key == "only" || key == "tls" || key == "users" ||
                         (key == "scenario" && fs::exists(folder / value, ignored));
    return is_path && !value.starts_with("{folder}") ? (folder / value).generic_string() : value;
}

using Values = std::vector<std::pair<std::string, scenario::Place>>;

Values values_of(const scenario::Entry& entry, bool is_list, scenario::Diagnostics& problems) {
    Values values;
    const auto add = [&](const std::string& prefix, const Node& node) {
        if (node.kind == Node::Kind::scalar)
            values.emplace_back(prefix + node.scalar, node.place);
        else if (node.kind == Node::Kind::map)
            problems.add(node.place, R"(expected text; put it in quotes, as in "{bootstrap}")");
        else
            problems.add(
                node.kind == Node::Kind::null ? entry.place : node.place,
                fmt::format("\"{}\" needs one value", prefix.empty() ? entry.key : prefix));
    };
    const Node& node = entry.value;
    if (node.kind == Node::Kind::map && takes_names(entry.key)) {
        for (const scenario::Entry& one : node.entries) add(one.key + "=", one.value);
    } else if (node.kind == Node::Kind::sequence && (is_list || entry.key == "run")) {
        for (const Node& item : node.items) add("", item);
    } else if (node.kind != Node::Kind::null || !is_list) {
        add("", node);
    }
    if (entry.key != "run" || node.kind != Node::Kind::sequence) return values;
    std::string script = "exec";
    for (const auto& [word, place] : values) script += " " + core::shell_word(word);
    return {{script, node.place}};
}

std::map<std::string_view, CLI::Option*> options_by_key(CLI::App& command) {
    std::map<std::string_view, CLI::Option*> options{{"scenario", command.get_option("SCENARIO")}};
    for (CLI::Option* option : command.get_options())
        for (const std::string& name : option->get_lnames())
            if (name != "file" && name != "init" && name != "help") options[name] = option;
    return options;
}

}  // namespace

void CrashTestFlags::add_to(CLI::App& command) {
    const auto add_list = [&](const char* name, Texts& into, const std::string& help) {
        command.add_option(name, into, help + " (repeatable)")->allow_extra_args(false);
    };
    choice.add_to(command);
    command.get_option("SCENARIO")->required(false);
    command.add_option("PROGRAM", program, "After --: the program and its arguments");
    command.add_option("--file", file, "A YAML test file, whose keys are these options");
    command.add_flag("--init", initializes, "Write a commented brokerscope.crash.yaml here");
    command.add_option("--run", run, "The program as a shell command");
    add_list("--service", services, "Another program to test");
    add_list("--env", environment, "An environment variable, such as BROKERS={bootstrap}");
    command.add_option("--cwd", cwd, "The program's folder (default: a new one for each trial)");
    add_list("--template", templates, "Fill in this file and copy it to {folder}");
    command.add_option("--port", port, "Port of the first broker; implies --jobs 1")
        ->check(CLI::Range(0, 65535));
    add_list("--proxy", proxies, "Inject faults into the connections to this dependency");
    add_list("--with", hooks.with, "A server that runs during each trial");
    command.add_option("--setup", hooks.setup, "A command that resets state before each trial");
    command.add_option("--ready", hooks.ready, "A command that succeeds once the program is ready");
    command.add_option("--drive", hooks.drive, "A command that calls the program, and retries");
    command.add_option("--teardown", hooks.teardown, "A command that cleans up after each trial");
    add_list("--input", inputs, "Input records, with one value per line");
    add_list("--records", records, "Input records, with one JSON record per line");
    add_list("--topic", topics, "Create this topic, without a scenario");
    add_list("--at-least-once", at_least_once,
             "A result that must lose nothing: topic:NAME or cmd:COMMAND");
    add_list("--exactly-once,--effectively-once", exactly_once,
             "A result that must not have duplicates either");
    add_list("--dead-letters", dead_letters,
             "A topic whose records count as handled in any result");
    command
        .add_option(
            "--count", counts,
            "The number of records or lines that each result must have (repeatable: one for each)")
        ->allow_extra_args(false)
        ->check(CLI::PositiveNumber);
    command.add_option("--instances", instances, "Copies of the program (default: 1)")
        ->check(CLI::Range(1, 16));
    command.add_option("--budget", budget, "Real time; required trials always run (default: 2min)");
    command.add_option("--jobs", jobs, "Trials in parallel (default: enough to use all cores)")
        ->check(CLI::Range(1, 256));
    command.add_flag("--keep-going", keeps_going, "Do not stop at the first failure");
    add_list("--skip", skips, "Skip these trials");
    command.add_option("--outage", outage, "How long an outage lasts (default: 15s)");
    command.add_option("--start-timeout", start_timeout, "Time to become ready (default: 2min)");
    command.add_option(
        "--settle", settle,
        "Stop a program that has caught up after this much silence (default: 500ms)");
    command.add_option("--patience", patience,
                       "Give up on a program that has not caught up after this much silence "
                       "(default: 10s)");
    command.add_option("--save", out,
                       "Keep failed trials in this folder (default: a temporary one)");
    command.add_option("--junit", junit, "Write a JUnit XML report to this file");
    command.add_option("--only", only, "Repeat the trial in this trial.json");
    security.add_to(command);
}

bool CrashTestFlags::read_test_file(CLI::App& command) {
    const auto bytes = read_file(file);
    if (!bytes) return false;
    scenario::Diagnostics problems({file});
    const Node document = scenario::parse_document(*bytes, 0, problems).value_or(Node{});
    if (problems.empty() &&
        (document.kind != Node::Kind::map || document.find("cluster") != nullptr))
        return reject("--file", file,
                      "expected a test file with keys such as \"run\"; --init writes one");
    const auto options = options_by_key(command);
    for (const scenario::Entry& entry : document.entries) {
        if (!options.contains(entry.key)) {
            const auto keys = std::views::keys(options);
            problems.add(
                entry.place,
                fmt::format("unknown key \"{}\"{} (see brokerscope crash-test --help)", entry.key,
                            scenario::did_you_mean(entry.key, {keys.begin(), keys.end()})));
            continue;
        }
        CLI::Option& option = *options.at(entry.key);
        const Texts typed = option.results();
        for (const auto& [text, place] :
             values_of(entry, option.get_expected_max() > 1, problems)) {
            const std::string value = rebased(entry.key, text, fs::path(file).parent_path());
            const auto overrides = [&](const std::string& one) {
                return !takes_names(entry.key) ||
                       one.starts_with(value.substr(0, value.find('=') + 1));
            };
            if (std::ranges::any_of(typed, overrides) || (entry.key == "run" && !program.empty()))
                continue;
            option.add_result(value);
            places[{option.nonpositional() ? option.get_name() : "--" + entry.key, value}] =
                fmt::format("{}:{}:{}", file, place.line, place.column);
        }
        try {
            if (option.count() > typed.size()) option.run_callback();
        } catch (const CLI::ParseError& error) {
            problems.add(entry.value.place, error.what());
        }
    }
    for (const std::string& line : problems.lines()) complain(core::printable(line));
    if (!problems.empty() || !check_output_files(command)) return false;
    return !is_input(junit) || reject("--junit", junit, "this would overwrite the test file");
}

bool CrashTestFlags::reject(const std::string& option, const std::string& value,
                            std::string_view why) const {
    if (const auto place = places.find({option, value}); place != places.end())
        complain(core::printable(
            fmt::format("{}: {} {}: {}", place->second, option.substr(2), value, why)));
    else
        report_problem(fmt::format("{} {}: {}", option, value, why));
    return false;
}

}  // namespace brokerscope::sim::cli
