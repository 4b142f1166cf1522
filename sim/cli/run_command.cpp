// run: what happened to whom, each check with expected and found, the verdict; with --compare the
// figures of several runs.

#include "core/base/printable.h"
#include "sim/cli/account_file.h"
#include "sim/cli/command.h"
#include "sim/cli/compared_runs.h"
#include "sim/cli/output_files.h"
#include "sim/cli/verdict.h"
#include "sim/judge/account/record_list.h"
#include "sim/language/speech.h"
#include "sim/run/run.h"
#include "sim/run/run_progress.h"
#include "sim/scenario/format/forms.h"
#include "sim/session/confirmed.h"
#include "sim/session/stored_run.h"
#include "sim/tell/report/report_text.h"
#include "sim/tell/report/side_by_side.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

/// What is saved of the run itself, and not of its variants.
struct RunFiles {
    std::string trace;
    AccountFile account;
};

struct RunFlags {
    ScenarioChoice choice;
    bool all_variants = false;
    std::vector<std::string> compare;
    RunFiles files;
    std::string until;
};

/// The replay line that an assertion of the core prints before the process ends.
std::string& replay_line() {
    static std::string line;
    return line;
}

void report_assertion(std::string_view) {
    if (!replay_line().empty()) complain("replay: " + replay_line());
}

struct Finished {
    Report report;
    int exit = exit_ok;
    std::string kafka;  ///< the version that had the same outcome, or empty
};

void tell_run(const Common& common, const ScenarioChoice& choice, const Finished& finished,
              std::string_view before) {
    ReportNotes notes{.explain_command = choice.command_line("explain")};
    if (const Speech say(common.language); !finished.kafka.empty())
        notes.confirmation = say(
            "Confirmed on Apache Kafka {} (sent, stored and consumed records).", finished.kafka);
    tell(common, finished.report, before, notes);
}

void show_progress(Progress& progress, const RunProgress& estimate, Run& run) {
    const std::int64_t sent = run.history().counts().sent;
    progress.show(
        estimate.share_done(run.now(), sent).value_or(0),
        fmt::format("{:.1f} s of virtual time, {} records sent",
                    static_cast<double>(std::max<std::int64_t>(run.now().ns, 0)) / 1e9, sent));
}

std::optional<Finished> run_one(const Common& common, const RunFiles& files,
                                const ScenarioChoice& choice, const LoadedScenario& loaded,
                                core::Instant until) {
    ScenarioChoice seeded = choice;
    seeded.seed = loaded.scenario.seed;
    replay_line() = seeded.command_line("run");
    const bool lists_records = !files.account.path.empty();
    Run run(loaded.scenario, {.store_trace = !files.trace.empty() || lists_records});
    const RunProgress estimate(loaded.scenario, until);
    Progress progress(common, choice.name);
    const auto go_on = [&] {
        if (progress.is_due()) show_progress(progress, estimate, run);
        return !was_interrupted();
    };
    if (until == core::Instant::never())
        run.finish(go_on);
    else
        while (run.now() < until && go_on())
            if (!run.run_until(std::min(until, run.now() + core::milliseconds(100)))) break;
    if (!run.error().empty()) {
        complain(fmt::format("{}: {}", core::printable(loaded.path), run.error()));
        return std::nullopt;
    }
    RecordList records;
    Finished finished{lists_records ? run.report(records) : run.report()};
    finished.exit = was_interrupted() ? int{exit_interrupted} : exit_code(finished.report);
    if (finished.report.verdict == RunVerdict::invariant_broken)
        complain("replay: " + replay_line());
    const bool is_partial = finished.report.verdict == RunVerdict::incomplete || !run.has_ended();
    if (!is_partial) finished.kafka = Confirmations().version_for(fingerprint(loaded.scenario));
    if (!files.trace.empty() && !(is_partial && keeps_existing_file(files.trace))) {
        run.recorder().finish();
        TraceHeader header = trace_header(loaded, choice);
        add_findings(run, header);
        const auto saved = save_trace(files.trace, header, run.recorder().store());
        if (!saved) {
            report_problem(saved.error());
            finished.exit = std::max(finished.exit, int{exit_not_as_expected});
        }
    }
    if (lists_records && !(is_partial && keeps_existing_file(files.account.path))) {
        run.recorder().finish();
        if (!files.account.write(run, finished.report, records))
            finished.exit = std::max(finished.exit, int{exit_not_as_expected});
    }
    return finished;
}

std::optional<Finished> load_and_run(const Common& common, const RunFiles& files,
                                     const ScenarioChoice& choice, core::Instant until) {
    const auto loaded = load_with_text(choice);
    if (!loaded || !has_room(*loaded)) return std::nullopt;
    return run_one(common, files, choice, *loaded, until);
}

struct Column {
    SideRun run;
    ScenarioChoice choice;
    LoadedScenario loaded;
};

/// The run itself and all that it is compared with, none of them twice. Complains, and returns
/// nothing, if one of them is no valid scenario.
std::optional<std::vector<Column>> columns_of(const RunFlags& options) {
    std::vector<ComparedRun> wanted;
    const std::string& variant = options.choice.variant;
    wanted.push_back({variant.empty() ? "story" : variant, options.choice});
    for (const std::string& written : options.compare)
        wanted.push_back(compared_with(options.choice, written));
    std::vector<Column> columns;
    for (std::size_t i = 0; i < wanted.size(); ++i) {
        auto loaded = load_with_text(wanted[i].choice);
        if (!loaded || !has_room(*loaded)) return std::nullopt;
        if (i == 0 && options.all_variants)
            for (const scenario::VariantInfo& one : loaded->scenario.variants)
                wanted.push_back(compared_with(options.choice, one.name));
        const bool is_there = std::ranges::any_of(columns, [&](const Column& column) {
            return column.loaded.scenario == loaded->scenario;
        });
        if (is_there) continue;
        const scenario::Scenario& first =
            columns.empty() ? loaded->scenario : columns.front().loaded.scenario;
        SideRun run{wanted[i].name, {}, scenario::differences(first, loaded->scenario)};
        columns.push_back({std::move(run), wanted[i].choice, std::move(*loaded)});
    }
    return columns;
}

constexpr int other_seeds = 2;

/// Judged is only the run itself: what it is compared with need not come out as the file expects.
int compare(const Common& common, const RunFlags& options, core::Instant until) {
    auto columns = columns_of(options);
    if (!columns) return exit_bad_input;
    if (columns->size() < 2) {
        report_problem("--compare needs a variant or a setting that differs from the run itself");
        return exit_bad_input;
    }
    int exit = exit_ok;
    SideRuns all;
    for (Column& column : *columns) {
        const bool is_first = all.runs.empty();
        const auto finished = run_one(common, is_first ? options.files : RunFiles{}, column.choice,
                                      column.loaded, until);
        if (!finished) return exit_bad_input;
        if (finished->exit == exit_interrupted) return exit_interrupted;
        if (is_first || finished->exit == exit_broken) exit = std::max(exit, finished->exit);
        column.run.report = finished->report;
        all.runs.push_back(std::move(column.run));
    }
    // How much is chance.
    Column& first = columns->front();
    for (int i = 0; i < other_seeds; ++i) {
        ++first.loaded.scenario.seed;
        const auto finished = run_one(common, {}, first.choice, first.loaded, until);
        if (!finished) return exit_bad_input;
        if (finished->exit == exit_interrupted) return exit_interrupted;
        if (finished->exit == exit_broken) exit = exit_broken;
        all.again.push_back(finished->report);
    }
    if (common.json)
        print(to_json(all, 1) + "\n");
    else if (!common.quiet)
        print(to_text(all, common.language, common.colour, common.verbose));
    if (exit != exit_ok) complain(to_line(all.runs.front().report, common.language));
    return exit;
}

int run(const Common& common, const RunFlags& options) {
    core::Instant until = core::Instant::never();
    if (!options.until.empty()) {
        const auto time = scenario::parse_duration(options.until);
        if (!time) {
            report_problem(
                fmt::format("--until {}: expected a duration, such as 1.5s", options.until));
            return exit_bad_input;
        }
        until = core::Instant{0} + *time;
    }
    if (!options.files.account.check()) return exit_bad_input;
    core::set_assert_reporter(report_assertion);
    if (!options.compare.empty()) return compare(common, options, until);
    const auto story = load_and_run(common, options.files, options.choice, until);
    if (!story) return exit_bad_input;
    int exit = story->exit;
    std::vector<Report> variants;
    tell_run(common, options.choice, *story, "");
    if (options.all_variants) {
        const auto scenario = load(options.choice);
        if (!scenario) return exit_bad_input;
        for (const scenario::VariantInfo& variant : scenario->variants) {
            if (was_interrupted()) break;
            ScenarioChoice choice = options.choice;
            choice.variant = variant.name;
            const auto finished = load_and_run(common, {}, choice, until);
            if (!finished) return exit_bad_input;
            exit = std::max(exit, finished->exit);
            tell_run(common, choice, *finished, "\n");
            variants.push_back(finished->report);
        }
    }
    if (common.json) print(to_json(story->report, variants, 1) + "\n");
    return exit;
}

}  // namespace

void add_run(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("run", "Run a scenario and check the results");
    auto options = std::make_shared<RunFlags>();
    options->choice.add_to(*command);
    command
        ->add_flag("--all-variants", options->all_variants,
                   "Run the base scenario and all its variants")
        ->excludes("--variant");
    command
        ->add_option("--compare", options->compare,
                     "Compare metrics with a variant, or with changed settings: "
                     "PATH=VALUE;PATH=VALUE (repeatable)")
        ->allow_extra_args(false);
    command->add_option("--trace", options->files.trace, "Save the trace to this file");
    options->files.account.add_to(*command);
    command->add_option("--until", options->until, "Stop at this virtual time");
    command->callback([&common, &exit, options] { exit = run(common, *options); });
}

}  // namespace brokerscope::sim::cli
