// Checks the options of `crash-test`, and reads the files that they name. See crash_test_flags.h.

#include "core/base/printable.h"
#include "sim/cli/crash_test/crash_test_flags.h"
#include "sim/crash_test/placeholders.h"
#include "sim/crash_test/relay.h"
#include "sim/platform/files.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/input/encoding.h"
#include "sim/scenario/input/input_file.h"
#include "sim/scenario/yaml/yaml_text.h"
#include "sim/serve/control/control_records.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <ranges>
#include <sstream>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;
using crash_test::Spec;
using Texts = CrashTestFlags::Texts;

/// Every trial holds the input on three replicas and in its recording.
constexpr std::size_t input_bytes_max = 16 << 20;

/// For a program that starts in another folder.
std::vector<std::string> command_of(std::vector<std::string> words) {
    // A folder named `node` or `go` does not hide that command.
    const bool is_command =
        !fs::path(words.front()).has_parent_path() && platform::is_in_path(words.front());
    std::transform(words.begin() + (is_command ? 1 : 0), words.end(),
                   words.begin() + (is_command ? 1 : 0), absolute_if_file);
    return words;
}

/// Leaves `into` as it is if `text` is empty.
bool read_time(const CrashTestFlags& flags, const char* option, const std::string& text,
               crash_test::Seconds& into) {
    if (text.empty()) return true;
    const auto time = scenario::parse_duration(text);
    if (!time || time->ns <= 0)
        return flags.reject(option, text, "expected a duration above zero, such as 30s");
    into = static_cast<double>(time->ns) / 1e9;
    return true;
}

bool add_checks(const CrashTestFlags& flags, bool is_exactly_once, Spec& spec) {
    for (const std::string& what : is_exactly_once ? flags.exactly_once : flags.at_least_once) {
        spec.checks.push_back({what, is_exactly_once});
        if (const std::string mistake = spec.checks.back().mistake(); !mistake.empty())
            return flags.reject(is_exactly_once ? "--exactly-once" : "--at-least-once", what,
                                mistake);
    }
    return true;
}

/// `form` is such as `NAME=VALUE`. All names have the characters of a topic's.
bool read_named(const CrashTestFlags& flags, const std::string& option, const Texts& texts,
                std::string_view form, crash_test::Variables& into) {
    const bool is_variable = option == "--env";
    for (const std::string& text : texts) {
        const std::size_t equals = text.find('=');
        if (equals == std::string::npos || !scenario::is_topic_name(text.substr(0, equals)) ||
            (equals + 1 == text.size() && !is_variable))
            return flags.reject(option, text, fmt::format("expected {}", form));
        if (!into.insert_or_assign(text.substr(0, equals), text.substr(equals + 1)).second &&
            !is_variable)
            return flags.reject(option, text, "this name is given twice");
    }
    return true;
}

/// A JSON document that is spread over lines has one record for each element of its array, or else
/// is one record. Returns them on a line each, and any other text as it is.
std::string with_one_record_per_line(std::string text) {
    const auto is_shallow = [](int depth, auto, const auto&) { return depth < 100; };
    const auto document = nlohmann::ordered_json::parse(text, is_shallow, false);
    if (!document.is_structured() || text.find('\n') > text.find_last_of("]}")) return text;
    if (document.is_object()) return document.dump();
    text.clear();
    for (const auto& element : document)
        text += (element.is_string() && !element.get_ref<const std::string&>().contains('\n')
                     ? element.get<std::string>()
                     : element.dump()) +
                "\n";
    return text;
}

std::expected<void, std::string> read_lines(const std::string& path, bool is_json,
                                            std::vector<StoredRecord>& into) {
    const auto bytes = read_input_file(path, input_bytes_max);
    if (!bytes) return std::unexpected("cannot read: " + bytes.error());
    std::istringstream lines(with_one_record_per_line(scenario::decode_text(*bytes)));
    int number = 0;
    for (std::string line; std::getline(lines, line);) {
        ++number;
        if (line.ends_with('\r')) line.pop_back();
        if (line.empty()) continue;
        auto record =
            is_json ? parse_record(line)
                    : StoredRecord{.partition = -1, .timestamp = core::WallTime{-1}, .value = line};
        if (!record)
            return std::unexpected(fmt::format("{}:{}: {}. For one value per line, use --input.",
                                               path, number, record.error()));
        into.push_back(*std::move(record));
    }
    if (into.empty()) return std::unexpected("the file has no records");
    return {};
}

bool add_files(const CrashTestFlags& flags, Spec& spec) {
    for (const bool is_json : {false, true})
        for (const std::string& text : is_json ? flags.records : flags.inputs) {
            const char* option = is_json ? "--records" : "--input";
            crash_test::Variables one;
            if (!read_named(flags, option, {text}, "TOPIC=FILE", one)) return false;
            const auto& [topic, path] = *one.begin();
            if (const auto read = read_lines(path, is_json, spec.inputs[topic]); !read)
                return flags.reject(option, text, read.error());
        }
    for (const std::string& path : flags.templates) {
        const auto bytes = read_input_file(path, input_bytes_max);
        if (!bytes) return flags.reject("--template", path, "cannot read: " + bytes.error());
        known_secrets().find_in(*bytes);
        if (!spec.templates.emplace(fs::path(path).filename().generic_string(), *bytes).second)
            return flags.reject("--template", path, "another template has the same file name");
    }
    return true;
}

/// Every text but the program's and the queries' that may have placeholders.
std::string option_texts(const CrashTestFlags& flags, const Spec& spec) {
    const crash_test::HookCommands& hooks = flags.hooks;
    std::string all =
        flags.run + flags.cwd + hooks.setup + hooks.ready + hooks.drive + hooks.teardown;
    for (const Texts* texts : {&hooks.with, &flags.services, &flags.environment, &flags.proxies})
        for (const std::string& text : *texts) all += " " + text;
    for (const auto& [name, contents] : spec.templates) all += " " + contents;
    return all;
}

bool check_proxies(const CrashTestFlags& flags, const Spec& spec) {
    const auto any_value = [](const std::string&) { return std::optional<std::string>("1"); };
    for (const auto& [name, address] : spec.proxies)
        if (!crash_test::parse_address(crash_test::fill_text(address, any_value)))
            return flags.reject("--proxy", fmt::format("{}={}", name, address),
                                "expected NAME=HOST:PORT");
    std::string unknown;
    crash_test::fill_text(
        fmt::format("{} {}", option_texts(flags, spec), fmt::join(flags.program, " ")),
        [&](const std::string& name) {
            if ((name.starts_with("proxy:") || name.starts_with("proxy-port:")) &&
                !spec.proxies.contains(name.substr(name.find(':') + 1)))
                unknown = name;
            return std::nullopt;
        });
    if (unknown.empty() || !spec.fills_code) return true;
    report_problem(fmt::format("{{{}}} needs --proxy {}=HOST:PORT", unknown,
                               unknown.substr(unknown.find(':') + 1)));
    return false;
}

bool add_programs(const CrashTestFlags& flags, Spec& spec) {
    if (!flags.run.empty() && !flags.program.empty())
        return flags.reject("--run", flags.run,
                            "the program is also named after --; give only one");
    std::error_code error;
    spec.project =
        fs::weakly_canonical(fs::absolute(fs::path(flags.file).parent_path() / ".", error), error)
            .generic_string();
    spec.cwd = flags.cwd;
    if (!flags.cwd.empty() && !flags.cwd.starts_with("{folder}"))
        spec.cwd = fs::weakly_canonical(fs::absolute(flags.cwd, error), error).generic_string();
    // The setup may create it.
    if (!flags.cwd.empty() && !flags.cwd.contains('{') && flags.hooks.setup.empty() &&
        !fs::is_directory(spec.cwd, error))
        return flags.reject("--cwd", flags.cwd, "there is no such folder");
    spec.needs_project = !flags.run.empty() || !flags.services.empty();
    spec.typed_command = flags.run.empty() ? flags.program : platform::shell_command(flags.run);
    spec.command =
        spec.needs_project || !flags.cwd.empty() ? spec.typed_command : command_of(flags.program);
    spec.hooks = flags.hooks;
    spec.fills_code = !option_texts(flags, spec).empty();
    return read_named(flags, "--service", flags.services, "NAME=COMMAND", spec.services) &&
           read_named(flags, "--env", flags.environment, "NAME=VALUE", spec.environment) &&
           read_named(flags, "--proxy", flags.proxies, "NAME=HOST:PORT", spec.proxies) &&
           check_proxies(flags, spec);
}

/// Three brokers, and the topics that the test names.
std::optional<LoadedScenario> default_scenario(const CrashTestFlags& flags, const Spec& spec) {
    std::map<std::string, std::int64_t> partitions;
    for (const crash_test::ResultCheck& check : spec.checks)
        for (const std::string& topic : check.topics()) partitions[topic] = 1;
    for (const std::string& topic : spec.dead_letters) partitions[topic] = 1;
    for (const auto& [topic, records] : spec.inputs)
        partitions[topic] =
            std::int64_t{1} +
            std::max(0, std::ranges::max_element(records, {}, &StoredRecord::partition)->partition);
    for (const std::string& text : flags.topics) {
        const std::string name = text.substr(0, text.find(':'));
        partitions[name] = name == text
                               ? std::max<std::int64_t>(partitions[name], 1)
                               : scenario::parse_integer(text.substr(name.size() + 1)).value_or(0);
        if (scenario::is_topic_name(name) && partitions[name] > 0) continue;
        flags.reject("--topic", text, "expected NAME or NAME:PARTITIONS");
        return std::nullopt;
    }
    scenario::FlowMap topics;
    for (const auto& [name, count] : partitions)
        topics.add(name, fmt::format("{{partitions: {}, replication.factor: 3}}", count));
    std::string text = fmt::format(R"(scenario: cluster
title: Three healthy brokers
cluster:
  brokers: 3
  config: {{default.replication.factor: 3}}
  topics: {}
clients: {{}}
expect: {{}}
)",
                                   topics.text());
    return LoadedScenario{{}, std::move(text), "cluster"};
}

bool add_scenario(const Common& common, const CrashTestFlags& flags, Spec& spec) {
    ScenarioChoice choice = flags.choice;
    flags.security.add_settings(choice);
    if (!choice.name.empty() && !flags.topics.empty())
        return flags.reject("--topic", flags.topics.front(),
                            "add this topic to the scenario instead");
    auto loaded =
        choice.name.empty() ? default_scenario(flags, spec) : read_chosen_scenario(choice);
    if (!loaded) return false;
    const auto fail = [](const std::vector<std::string>& lines) {
        for (const std::string& line : lines) complain(core::printable(line));
        return false;
    };
    const auto load_choice = [&] {
        return scenario::load_to_serve(loaded->text,
                                       choice.name.empty() ? "the default cluster" : loaded->path,
                                       {choice.variant, choice.sets, choice.seed});
    };
    auto served = load_choice();
    if (served && !served->scenario.faults.empty() && !common.quiet)
        report_problem("the scenario's own faults are left out");
    // As --set, so that the recordings leave them out, too.
    choice.sets.insert(choice.sets.end(), {"faults=[]", "expect={}"});
    if (served) served = load_choice();
    if (!served) return fail(served.error().lines());
    for (const std::string& remark : served->scenario.remarks.lines)
        complain(core::printable(remark));
    ListenerFlags ports;
    flags.security.describe(ports);
    auto rules = plan_loopback_ports(*served, ports);
    if (!rules) return fail(rules.error());
    spec.port_rules = *std::move(rules);
    loaded->scenario = std::move(served->scenario);
    if (!has_room(*loaded)) return false;
    spec.header = trace_header(*loaded, choice);
    spec.scenario = std::move(loaded->scenario);
    spec.port = static_cast<std::uint16_t>(flags.port);
    return spec.port + spec.scenario.cluster.brokers.size() - 1 <= UINT16_MAX ||
           flags.reject("--port", std::to_string(flags.port),
                        "the last broker's port would exceed 65535");
}

/// Parallel trials that share state fill in each other's losses.
bool choose_jobs(const CrashTestFlags& flags, const Spec& spec, std::optional<int>& jobs) {
    if (!jobs && (flags.port != 0 || !flags.hooks.setup.empty())) jobs = 1;
    if (jobs.value_or(1) == 1) return true;
    if (flags.port != 0)
        return flags.reject("--jobs", std::to_string(jobs.value_or(1)),
                            "trials cannot share --port; use 1");
    const std::string texts = option_texts(flags, spec);
    const auto is_named = [&](const char* word) { return texts.contains(word); };
    if (!flags.hooks.setup.empty() &&
        std::ranges::none_of(std::array{"{trial}", "{folder}", "{port:", "BROKERSCOPE_TRIAL"},
                             is_named))
        report_problem(
            "warning: parallel trials may share what --setup resets, which can hide a failure. "
            "Name that state with {trial}, or use --jobs 1.");
    return true;
}

}  // namespace

/// The program starts in another folder. Links are not followed: a virtual environment's Python is
/// one.
std::string absolute_if_file(const std::string& word) {
    std::error_code error;
    if (word.empty() || fs::path(word).is_absolute() || !fs::exists(word, error)) return word;
    return fs::absolute(word.starts_with("./") ? word.substr(2) : word, error).generic_string();
}

std::optional<Spec> spec_of(const Common& common, const CrashTestFlags& flags) {
    Spec spec;
    spec.instances = flags.instances;
    spec.language = common.language;
    spec.dead_letters = flags.dead_letters;
    for (const std::string& topic : flags.dead_letters)
        if (!scenario::is_topic_name(topic)) {
            flags.reject("--dead-letters", topic, "expected the name of a topic");
            return std::nullopt;
        }
    if (!add_checks(flags, false, spec) || !add_checks(flags, true, spec) ||
        !read_time(flags, "--settle", flags.settle, spec.settle) ||
        !read_time(flags, "--patience", flags.patience, spec.patience) ||
        !read_time(flags, "--outage", flags.outage, spec.outage) ||
        !read_time(flags, "--start-timeout", flags.start_timeout, spec.start_timeout) ||
        !add_files(flags, spec) || !add_programs(flags, spec) || !add_scenario(common, flags, spec))
        return std::nullopt;
    auto security = flags.security.open({"127.0.0.1"});
    if (!security) {
        report_problem(security.error());
        return std::nullopt;
    }
    spec.security = *std::move(security);
    spec.client_certificates = flags.security.clients;
    for (const auto& [user, password] : spec.security.passwords) known_secrets().add(password);
    spec.secrets = known_secrets();
    // Alone, --patience also limits the silence before the first request.
    spec.start_patience = flags.start_timeout.empty() && !flags.patience.empty()
                              ? 2 * spec.patience
                              : spec.start_timeout;
    spec.start_timeout = std::max(spec.start_timeout, spec.start_patience);
    return spec;
}

std::optional<crash_test::SearchOptions> search_options_of(const CrashTestFlags& flags,
                                                           const Spec& spec) {
    crash_test::SearchOptions options{.cores = platform::usable_cores(),
                                      .jobs = flags.jobs,
                                      .counts = flags.counts,
                                      .keeps_going = flags.keeps_going,
                                      .out = flags.out};
    if (!read_time(flags, "--budget", flags.budget, options.budget) ||
        !choose_jobs(flags, spec, options.jobs))
        return std::nullopt;
    const auto proxies = std::views::keys(spec.proxies);
    for (const std::string& text : flags.skips) {
        const auto waiver = crash_test::read_waiver(text, {proxies.begin(), proxies.end()});
        if (!waiver) {
            flags.reject("--skip", text, waiver.error());
            return std::nullopt;
        }
        options.waivers.push_back(*waiver);
    }
    std::error_code error;
    if (!flags.only.empty()) {
        const std::string path = fs::is_directory(flags.only, error)
                                     ? flags.only + "/" + crash_test::trial_file
                                     : flags.only;
        const auto bytes = read_file(path);
        if (!bytes) return std::nullopt;
        const auto fault = crash_test::read_trial_file(*bytes);
        if (!fault) {
            report_problem(fmt::format("{}: {}", path, fault.error()));
            return std::nullopt;
        }
        options.only = *fault;
    }
    if (flags.out.empty()) return options;
    fs::create_directories(flags.out, error);
    if (!error && platform::may_write(flags.out)) return options;
    report_problem(fmt::format("--save {}: cannot write to this folder: {}", flags.out,
                               error ? error.message() : "permission denied"));
    return std::nullopt;
}

}  // namespace brokerscope::sim::cli
