// audit: what can go wrong with real configuration files, and which change prevents it.

#include "core/base/printable.h"
#include "core/base/shell_word.h"
#include "sim/audit/scan.h"
#include "sim/audit/snapshot/snapshot.h"
#include "sim/cli/audit/audited_paths.h"
#include "sim/cli/command.h"
#include "sim/cli/output_files.h"
#include "sim/platform/crew.h"
#include "sim/platform/system.h"
#include "sim/scenario/config_files/text.h"
#include "sim/scenario/input/input_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

struct AuditFlags {
    std::vector<std::string> paths;
    std::string faults;
    std::string save;
    std::string html, sarif, junit;
    std::string baseline, new_baseline;
    std::string servers, command_config, snapshot;
    std::vector<std::string> excluded;
    std::string unit;
    std::string client;
    std::vector<std::string> profiles;
    std::vector<std::string> definitions;
    bool only_reports = false;
    bool lists = false;
    bool initializes = false;
    audit::AuditOptions options{.workers = workers_of_this_machine()};
};

/// Of this process and the workers that have exited. Unlike real time, it does not depend on load.
std::int64_t cpu_seconds_used() {
    return (platform::cpu_ns() + platform::workers_cpu_ns()) / 1'000'000'000;
}

std::expected<audit::ScanPlan, std::string> plan_audit(const AuditFlags& flags,
                                                       audit::AuditOptions options) {
    if (!flags.faults.empty()) {
        auto models = scenario::parse_fault_models(flags.faults);
        if (!models) return std::unexpected("--faults: " + models.error());
        options.models = std::move(*models);
    }
    config_files::ReadOptions read{.profiles = flags.profiles};
    for (const std::string& definition : flags.definitions) {
        const std::size_t sign = definition.find('=');
        if (sign == std::string::npos) return std::unexpected("--define: expected NAME=VALUE");
        read.variables.insert_or_assign(definition.substr(0, sign), definition.substr(sign + 1));
    }
    if (flags.paths.empty() && flags.servers.empty())
        return std::unexpected("audit needs files, a folder such as \".\", or --bootstrap-server");
    AuditedPaths paths(flags.excluded);
    for (const std::string& path : flags.paths)
        if (const auto added = paths.add(path); !added)
            return std::unexpected(core::printable(added.error()));
    if (!flags.servers.empty()) {
        const auto text =
            snapshot::take(flags.servers, flags.command_config, [] { return !was_interrupted(); });
        if (!text || was_interrupted())
            return std::unexpected(text ? "interrupted" : core::printable(text.error()));
        if (!flags.snapshot.empty() && !write_output_file(flags.snapshot, *text))
            return std::unexpected("the snapshot was not saved");
        paths.sources.push_back({std::string(audit::live_cluster), *text});
    }
    auto units = config_files::resolve_units(
        paths.sources,
        {read, flags.client, paths.root(), std::bind_front(&AuditedPaths::open, &paths),
         !flags.excluded.empty() || !flags.profiles.empty() || !paths.has_folder()});
    if (!units) return std::unexpected(units.error());
    return audit::ScanPlan::make(*std::move(units), std::move(options),
                                 !paths.has_folder() && flags.servers.empty(), flags.unit);
}

/// With several configurations, the names of the files start with the unit and topic.
bool save_findings(audit::Scan& scan, const std::string& folder) {
    bool could_write = true;
    std::set<std::string> prefixes;
    for (audit::UnitAudit& one : scan.audits) {
        std::string prefix = config_files::dotted_words(
                                 one.unit + " " + (one.topics.empty() ? "" : one.topics.front()))
                                 .substr(0, 150) +
                             ".";
        if (prefixes.contains(prefix)) prefix += fmt::format("{}.", prefixes.size());
        prefixes.insert(prefix);
        for (audit::Finding& finding : one.audit.findings) {
            if (finding.scenario_text.empty()) continue;
            finding.scenario_path =
                save_scenario(folder, (scan.audits.size() > 1 ? prefix : "") + finding.name(),
                              finding.scenario_text);
            could_write &= !finding.scenario_path.empty();
        }
    }
    return could_write;
}

int report_audit(const Common& common, const AuditFlags& flags, audit::Scan& scan) {
    bool is_good = flags.save.empty() || save_findings(scan, flags.save);
    for (const auto& [path, format] :
         {std::pair(flags.html, &audit::to_html), std::pair(flags.sarif, &audit::to_sarif),
          std::pair(flags.junit, &audit::to_junit),
          std::pair(flags.new_baseline, &audit::to_baseline)})
        if (!path.empty() && !keeps_existing_file(path))
            is_good = write_output_file(path, format(scan)) && is_good;
    audit::TextOptions text{common.colour, common.verbose};
    if (!flags.servers.empty())
        text.connection = "--bootstrap-server " + core::shell_word(flags.servers);
    if (!flags.command_config.empty())
        text.connection += " --command-config " + core::shell_word(flags.command_config);
    if (common.json)
        print(to_json(scan));
    else if (!common.quiet)
        print(to_text(scan, text));
    if (!flags.only_reports && scan.holds() != true) {
        if (common.quiet) report_problem(verdict_of(scan));
        is_good = false;
    }
    if (std::ranges::any_of(scan.audits,
                            [](const audit::UnitAudit& one) { return !one.audit.defects.empty(); }))
        return exit_broken;
    return is_good ? exit_ok : exit_not_as_expected;
}

std::expected<audit::Baseline, std::string> read_baseline(const AuditFlags& flags) {
    if (flags.baseline.empty()) return {};
    const auto text = flags.baseline == flags.new_baseline ? read_file_to_update(flags.baseline)
                                                           : read_input_file(flags.baseline);
    return text ? audit::parse_baseline(*text) : std::unexpected(text.error());
}

int write_audit_file(const Common& common, AuditFlags flags) {
    if (flags.paths.empty()) flags.paths = {"."};
    std::error_code error;
    if (flags.paths.size() > 1 || !std::filesystem::is_directory(flags.paths.front(), error)) {
        complain("--init needs one folder, such as \".\"");
        return exit_bad_input;
    }
    const std::string path =
        config_files::path_from(flags.paths.front() + "/", config_files::audit_file_name);
    if (std::filesystem::exists(std::filesystem::symlink_status(path, error))) {
        report_problem(path + " exists already, and --init never replaces it");
        return exit_bad_input;
    }
    const auto plan = plan_audit(flags, flags.options);
    if (!plan) {
        complain(plan.error());
        return exit_bad_input;
    }
    if (!write_output_file(path, plan->audit_file())) return exit_bad_input;
    if (!common.quiet && !common.json)
        print(fmt::format("Wrote {}. Fill in what the audit cannot know, and commit it.\n",
                          core::printable(path)));
    return exit_ok;
}

int run_audit(const Common& common, const AuditFlags& flags) {
    const auto baseline = read_baseline(flags);
    if (!baseline) {
        report_problem(flags.baseline + ": " + baseline.error());
        return exit_bad_input;
    }
    audit::AuditOptions options = flags.options;
    options.language = common.language;
    options.explains_all =
        common.verbose || common.json || !flags.html.empty() || !flags.save.empty();
    std::int64_t cpu_seconds_max = 0;
    auto progress = std::make_unique<Progress>(common, "audit");
    options.go_on = [&](double done, std::uint64_t runs) {
        if (progress->is_due()) progress->show(done, fmt::format("{} runs", runs));
        return !was_interrupted() && cpu_seconds_used() < cpu_seconds_max;
    };
    const auto plan = plan_audit(flags, options);
    if (!plan) {
        complain(plan.error());
        return exit_bad_input;
    }
    if (flags.lists) {
        print(plan->list(common.json));
        return exit_ok;
    }
    std::error_code error;
    if (!flags.save.empty()) std::filesystem::create_directories(flags.save, error);
    if (error) {
        report_problem(fmt::format("{}: {}", flags.save, error.message()));
        return exit_bad_input;
    }
    cpu_seconds_max =
        cpu_seconds_used() + static_cast<std::int64_t>(55 * plan->searches() *
                                                       std::max(options.runs, audit::default_runs) /
                                                       audit::default_runs);
    audit::Scan scan = plan->run(*baseline);
    progress.reset();
    if (!scan.is_complete && !was_interrupted())
        report_problem(
            fmt::format("the audit stopped at its limit of {} s of CPU time. Audit fewer models at "
                        "a time with --faults.",
                        cpu_seconds_max));
    return report_audit(common, flags, scan);
}

void add_scan_options(CLI::App& command, AuditFlags& flags) {
    command
        .add_option("--exclude", flags.excluded,
                    "Skip the files that match, as in .gitignore (repeatable)")
        ->allow_extra_args(false);
    command.add_option("--unit", flags.unit, "Audit only this unit");
    CLI::Option* list = command.add_flag(
        "--list", flags.lists, "Show the units, their values and origins, without simulating");
    command.add_option("--sarif", flags.sarif, "Write the findings to this file as SARIF 2.1.0");
    command.add_option("--junit", flags.junit, "Write a test case for each unit to this file");
    command.add_option("--baseline", flags.baseline, "Accept the findings in this file");
    command.add_option("--write-baseline", flags.new_baseline,
                       "Write the findings to this file, for --baseline");
    // A gate must not pass because nothing was simulated.
    list->excludes("--require", "--sarif", "--junit", "--write-baseline", "--html", "--save");
    CLI::Option* init =
        command.add_flag("--init", flags.initializes,
                         "Write brokerscope.audit.yaml with a row for each application");
    init->excludes("--require", "--sarif", "--junit", "--write-baseline", "--html", "--save",
                   "--list", "--unit", "--topic");
    CLI::Option* live =
        command.add_option("--bootstrap-server", flags.servers,
                           "Read a live cluster at HOST:PORT; nothing in it is changed");
    init->excludes(live);
    command
        .add_option("--command-config", flags.command_config,
                    "Client properties with its TLS and SASL settings")
        ->needs(live);
    command
        .add_option("--snapshot", flags.snapshot, "Save its settings to this file, without secrets")
        ->needs(live);
}

}  // namespace

void add_audit(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand(
        "audit",
        "Find what can go wrong with the Kafka settings of a repository or a live cluster");
    auto flags = std::make_shared<AuditFlags>();
    const auto add_list_option = [&](const std::string& name, std::vector<std::string>& values,
                                     const std::string& help) {
        return command->add_option(name, values, help)->delimiter(',')->allow_extra_args(false);
    };
    command->add_option("PATH", flags->paths,
                        "Configuration files, folders to scan, or - for standard input");
    command->add_option("--faults", flags->faults,
                        "Fault models, with commas: one-broker, one-rack, network, clients, power, "
                        "operations, errors");
    add_list_option("--require", flags->options.required,
                    "The guarantees that must hold (default: at-least-once)")
        ->check(CLI::IsMember(std::vector<std::string>(audit::guarantee_names.begin(),
                                                       audit::guarantee_names.end())));
    command->add_flag("--report-only", flags->only_reports, "Exit with 0 whatever the audit finds");
    command->add_option("--save", flags->save,
                        "Save a minimal scenario for each finding in this directory");
    command->add_option("--html", flags->html, "Write the report to this file as one HTML page");
    command->add_option("--topic", flags->options.topic, "Audit only this topic");
    add_list_option("--profile", flags->profiles, "The active profiles of the applications");
    command->add_option("--define", flags->definitions, "The value of a placeholder (repeatable)")
        ->allow_extra_args(false);
    add_list_option("--ignore", flags->options.ignored, "Treat these keys as not set");
    command->add_option("--client", flags->client, "The library that reads plain client properties")
        ->check(CLI::IsMember(std::vector<std::string>(config_files::client_libraries.begin(),
                                                       config_files::client_libraries.end())));
    command->add_flag_callback(
        "--librdkafka", [flags] { flags->client = "librdkafka"; },
        "The same as --client librdkafka");
    command->add_option_function<std::string>(
        "--kafka",
        [flags](const std::string& version) {
            flags->options.release = core::release_from(version);
            if (!flags->options.release)
                throw CLI::ValidationError("--kafka",
                                           "choose one of " + core::list_release_lines());
        },
        "The brokers' version of Kafka, instead of what the files state");
    command->add_option("--runs", flags->options.runs, "The number of runs in each search")
        ->check(CLI::Range(1, 1'000'000))
        ->capture_default_str();
    command
        ->add_option("--jobs", flags->options.workers,
                     "The number of worker processes (default: one for each core)")
        ->check(CLI::Range(1, 1024));
    add_scan_options(*command, *flags);
    command->callback([&common, &exit, flags] {
        exit = flags->initializes ? write_audit_file(common, *flags) : run_audit(common, *flags);
    });
}

}  // namespace brokerscope::sim::cli
