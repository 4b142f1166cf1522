// audit: what can go wrong with real configuration files, and which change prevents it.

#include "sim/app/cli/command.h"
#include "sim/app/cli/output_files.h"
#include "sim/experiment/audit/audit.h"
#include "sim/experiment/sweep/crew.h"

#include <fmt/format.h>

#include <sys/resource.h>

#include <algorithm>
#include <filesystem>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

struct AuditFlags {
    std::vector<std::string> paths;
    std::string faults;
    std::string save;
    std::string html;
    std::vector<std::string> profiles;
    std::vector<std::string> definitions;
    bool librdkafka = false;
    audit::AuditOptions options{.workers = workers_of_this_machine()};
};

/// Of this process and the workers that have exited. Unlike real time, it does not depend on load.
std::int64_t cpu_seconds_used() {
    std::int64_t microseconds = 0;
    for (const int who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
        rusage usage{};
        ::getrusage(who, &usage);
        for (const timeval& time : {usage.ru_utime, usage.ru_stime})
            microseconds += (time.tv_sec * 1'000'000) + time.tv_usec;
    }
    return microseconds / 1'000'000;
}

/// Prints every error, and returns nothing if there was one.
std::optional<std::vector<config_files::ConfigFile>> read_audited_files(const AuditFlags& flags) {
    config_files::ReadOptions options{.profiles = flags.profiles};
    for (const std::string& definition : flags.definitions) {
        const std::size_t sign = definition.find('=');
        if (sign == std::string::npos) {
            report_problem("--define: expected NAME=VALUE");
            return std::nullopt;
        }
        options.variables.insert_or_assign(definition.substr(0, sign), definition.substr(sign + 1));
    }
    std::vector<config_files::ConfigFile> files;
    if (flags.librdkafka) options.kind = config_files::FileKind::librdkafka;
    for (const std::string& path : flags.paths) {
        auto file = config_files::read_config_file(path == "-" ? "/dev/stdin" : path, options);
        if (file)
            files.push_back(std::move(*file));
        else
            complain(file.error());
    }
    if (files.size() < flags.paths.size()) return std::nullopt;
    return files;
}

bool save_findings(audit::Audit& result, const std::string& folder) {
    bool could_write = true;
    for (audit::Finding& finding : result.findings) {
        if (finding.scenario_text.empty()) continue;
        const std::string path =
            (std::filesystem::path(folder) / (finding.name() + ".yaml")).string();
        if (keeps_existing_file(path)) continue;
        if (write_output_file(path, finding.scenario_text))
            finding.scenario_path = path;
        else
            could_write = false;
    }
    return could_write;
}

int report_audit(const Common& common, const AuditFlags& flags, audit::Audit& result) {
    bool is_good = flags.save.empty() || save_findings(result, flags.save);
    if (!flags.html.empty() && !keeps_existing_file(flags.html))
        is_good = write_output_file(flags.html, to_html(result)) && is_good;
    if (common.json)
        print(to_json(result));
    else if (!common.quiet)
        print(to_text(result, common.colour, common.verbose));
    for (const audit::Requirement& required : result.required) {
        if (required.holds.value_or(false)) continue;
        if (common.quiet) report_problem(required.text);
        is_good = false;
    }
    if (!result.defects.empty()) return exit_broken;
    return is_good ? exit_ok : exit_not_as_expected;
}

int run_audit(const Common& common, const AuditFlags& flags) {
    audit::AuditOptions options = flags.options;
    options.language = common.language;
    if (!flags.faults.empty()) {
        auto models = scenario::parse_fault_models(flags.faults);
        if (!models) {
            report_problem("--faults: " + models.error());
            return exit_bad_input;
        }
        options.models = std::move(*models);
    }
    const auto files = read_audited_files(flags);
    if (!files) return exit_bad_input;
    std::error_code error;
    if (!flags.save.empty()) std::filesystem::create_directories(flags.save, error);
    if (error) {
        report_problem(fmt::format("{}: {}", flags.save, error.message()));
        return exit_bad_input;
    }
    const auto cpu_seconds_max = static_cast<std::int64_t>(
        55 * std::max(options.runs, audit::default_runs) / audit::default_runs);
    auto progress = std::make_unique<Progress>(common, "audit");
    options.go_on = [&](double done, std::uint64_t runs) {
        if (progress->is_due()) progress->show(done, fmt::format("{} runs", runs));
        return !was_interrupted() && cpu_seconds_used() < cpu_seconds_max;
    };
    auto result = audit::audit(*files, options);
    progress.reset();
    if (!result) {
        complain(result.error());
        return exit_bad_input;
    }
    if (!result->is_complete && !was_interrupted())
        report_problem(
            fmt::format("the audit stopped at its limit of {} s of CPU time. Audit fewer "
                        "models at a time with --faults.",
                        cpu_seconds_max));
    return report_audit(common, flags, *result);
}

}  // namespace

void add_audit(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("audit", "Find what can go wrong with real Kafka configuration files");
    auto flags = std::make_shared<AuditFlags>();
    const auto add_list_option = [&](const std::string& name, std::vector<std::string>& values,
                                     const std::string& help) {
        return command->add_option(name, values, help)->delimiter(',')->allow_extra_args(false);
    };
    command
        ->add_option("FILE", flags->paths,
                     "Broker, client, Spring Boot, Compose, Strimzi or topic files")
        ->required();
    command->add_option("--faults", flags->faults,
                        "Fault models, with commas: one-broker, one-rack, network, clients, power");
    add_list_option("--require", flags->options.required,
                    "Exit with 1 unless these guarantees hold")
        ->check(CLI::IsMember(std::vector<std::string>(audit::guarantee_names.begin(),
                                                       audit::guarantee_names.end())));
    command->add_option("--save", flags->save,
                        "Save a minimal scenario for each finding in this directory");
    command->add_option("--html", flags->html, "Write the report to this file as one HTML page");
    command->add_option("--topic", flags->options.topic,
                        "Audit this topic instead of the least durable one");
    add_list_option("--profile", flags->profiles, "The active Spring profiles");
    command
        ->add_option("--define", flags->definitions,
                     "The value of a placeholder: NAME=VALUE (repeatable)")
        ->allow_extra_args(false);
    add_list_option("--ignore", flags->options.ignored, "Treat these keys as not set");
    command->add_flag("--librdkafka", flags->librdkafka,
                      "Client properties are for librdkafka, not Java");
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
    command->add_option("--jobs", flags->options.workers, "The number of worker processes")
        ->check(CLI::Range(1, 1024))
        ->capture_default_str();
    command->callback([&common, &exit, flags] { exit = run_audit(common, *flags); });
}

}  // namespace brokerscope::sim::cli
