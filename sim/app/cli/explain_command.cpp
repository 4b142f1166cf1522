// explain: what went wrong in a run, why, and what would have prevented it.

#include "core/base/printable.h"
#include "sim/app/cli/command.h"
#include "sim/app/cli/early_exit.h"
#include "sim/app/cli/trace_source.h"
#include "sim/experiment/explain/explanation.h"
#include "sim/experiment/rerun/trial.h"
#include "sim/run/acts_from_outside.h"
#include "sim/session/recording.h"
#include "sim/session/stored_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <functional>
#include <memory>
#include <thread>

namespace brokerscope::sim::cli {

namespace {

struct ExplainOptions {
    ScenarioChoice choice;
    std::string check;
    std::string record;
};

/// What is explained: a run that has ended, with its scenario's other forms.
struct Explained {
    std::shared_ptr<const Recording> recording;
    std::vector<scenario::Scenario> variants;
};

/// The scenario's other forms: each variant, and the story itself where a variant is asked for.
std::vector<scenario::Scenario> other_forms(
    const scenario::Scenario& scenario,
    const std::function<std::expected<scenario::Scenario, scenario::Diagnostics>(
        const std::string& variant)>& load) {
    std::vector<std::string> names{""};
    for (const scenario::VariantInfo& variant : scenario.variants) names.push_back(variant.name);
    std::vector<scenario::Scenario> variants;
    for (const std::string& name : names) {
        if (name == scenario.variant) continue;
        auto variant = load(name);
        if (variant) variants.push_back(std::move(*variant));
    }
    return variants;
}

/// A trace file explains the run that it holds, by its stored events.
std::expected<Explained, Exit> read_trace_file(const std::string& path) {
    auto stored = read_intact_trace(path);
    if (!stored) return std::unexpected(stored.error());
    if (!stored->has_ended())
        report_problem(
            fmt::format("warning: the run in {} was stopped early. Records that were still in "
                        "flight may be reported as lost, and later findings are missing.",
                        path));
    auto variants = other_forms(stored->scenario, [&](const std::string& variant) {
        return scenario_of(stored->trace.header, path, variant);
    });
    return Explained{Recording::of(std::move(*stored)), std::move(variants)};
}

std::expected<Explained, Exit> run_scenario(const ScenarioChoice& choice) {
    const auto loaded = load_with_text(choice);
    if (!loaded) return std::unexpected(exit_bad_input);
    Explained made;
    made.recording = Recording::make(loaded->scenario, {}, [] { return !was_interrupted(); });
    if (!made.recording) return std::unexpected(exit_bad_input);
    if (!made.recording->complaint().empty()) {
        complain(fmt::format("{}: {}", core::printable(loaded->path), made.recording->complaint()));
        return std::unexpected(exit_bad_input);
    }
    made.variants = other_forms(loaded->scenario, [&](const std::string& variant) {
        return scenario::load(loaded->text, loaded->path, {variant, choice.sets, choice.seed});
    });
    return made;
}

/// Titles, IDs and names in an explanation come from users and clients.
Explanation with_printable_text(Explanation explanation) {
    const auto escape = [](std::string& text) { text = core::printable(text); };
    for (std::string* text : {&explanation.scenario, &explanation.variant, &explanation.title,
                              &explanation.check, &explanation.headline, &explanation.summary})
        escape(*text);
    for (std::vector<Sentence>* part :
         {&explanation.story, &explanation.why, &explanation.prevention, &explanation.logs_note})
        for (Sentence& sentence : *part) escape(sentence.text);
    for (HarmGroup& group : explanation.groups) escape(group.text);
    for (LogLine& line : explanation.logs) escape(line.text);
    for (MetricMove& metric : explanation.metrics) {
        escape(metric.node);
        escape(metric.mbean);
    }
    return explanation;
}

/// Calls `job(0)` to `job(count - 1)` on as many threads as there are cores.
void run_on_all_cores(std::size_t count, const std::function<void(std::size_t)>& job) {
    std::atomic<std::size_t> next = 0;
    const auto work = [&] {
        try {
            for (std::size_t index = next++; index < count; index = next++) job(index);
        } catch (...) {
            exit_on_exception();
        }
    };
    const std::size_t threads = std::min<std::size_t>(count, std::thread::hardware_concurrency());
    std::vector<std::jthread> workers;
    for (std::size_t i = 1; i < threads; ++i) workers.emplace_back(work);
    work();
}

int explain_run(const Common& common, const ExplainOptions& options) {
    exit_immediately_on_interruption();
    const auto is_trace = names_trace(options.choice);
    if (!is_trace) return exit_bad_input;
    const auto explained =
        *is_trace ? read_trace_file(options.choice.name) : run_scenario(options.choice);
    if (!explained) return explained.error();
    const Recording& recording = *explained->recording;
    TraceReader reader(recording.store());
    const scenario::Scenario whole = with_acts(recording.scenario());
    std::optional<cause::Reruns> reruns = reruns_of(recording, [] { return !was_interrupted(); });
    if (reruns) reruns->for_each = run_on_all_cores;
    const auto explanation =
        explain({.reader = reader,
                 .graph = recording.graph(),
                 .report = recording.report(),
                 .scenario = whole,
                 .variants = explained->variants,
                 .reruns = reruns ? &*reruns : nullptr},
                {.check = options.check, .record = options.record, .language = common.language});
    if (!explanation) {
        report_problem(explanation.error());
        return exit_bad_input;
    }
    print(common.json ? to_json(*explanation, 1) + "\n"
                      : to_text(with_printable_text(*explanation), common.language, common.colour));
    return exit_ok;
}

}  // namespace

void add_explain(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("explain", "Explain what a check found and why");
    auto options = std::make_shared<ExplainOptions>();
    options->choice.add_to(*command);
    accept_trace(*command);
    auto* check = command->add_option(
        "--check", options->check,
        "What to explain: a check, invariant, count or metric, or failed, stopped, unread, stall "
        "or vacuous");
    command
        ->add_option("--record", options->record,
                     "Explain what happened to one record, such as shop/3")
        ->excludes(check);
    command->callback([&common, &exit, options] { exit = explain_run(common, *options); });
}

}  // namespace brokerscope::sim::cli
