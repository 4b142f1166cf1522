#include "sim/cli/explained_run.h"

#include "core/base/printable.h"
#include "sim/cli/early_exit.h"
#include "sim/cli/trace_source.h"
#include "sim/explain/recorded.h"
#include "sim/explain/rerun/trial.h"
#include "sim/platform/system.h"
#include "sim/session/stored_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <functional>
#include <memory>
#include <thread>

namespace brokerscope::sim::cli {

namespace {

/// What is explained: a run that has ended, with its scenario's other forms.
struct Explained {
    std::shared_ptr<const Recording> recording;
    std::vector<scenario::Scenario> variants;
    decltype(cause::Reruns::load) load = {};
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
    made.load = [text = loaded->text, path = loaded->path, choice](const cause::Options& options) {
        scenario::LoadOptions changed{choice.variant, choice.sets, choice.seed};
        changed.sets.insert(changed.sets.end(), options.begin(), options.end());
        auto rerun = scenario::load(text, path, changed);
        return rerun ? std::optional(std::move(*rerun)) : std::nullopt;
    };
    return made;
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

}  // namespace

std::expected<ExplainedRun, Exit> explain_choice(const Common& common, const ScenarioChoice& choice,
                                                 const Question& question) {
    const auto is_trace = names_trace(choice);
    if (!is_trace) return std::unexpected(exit_bad_input);
    const auto explained = *is_trace ? read_trace_file(choice.name) : run_scenario(choice);
    if (!explained) return std::unexpected(explained.error());
    const Recording& recording = *explained->recording;
    auto progress = std::make_unique<Progress>(common, choice.name);
    const auto go_on = [&, owner = std::this_thread::get_id(),
                        shows = platform::is_terminal(stderr)] {
        if (shows && std::this_thread::get_id() == owner)
            progress->show(0, "rerunning to find the cause");
        return !was_interrupted();
    };
    std::optional<cause::Reruns> reruns = reruns_of(recording, go_on);
    if (reruns) {
        reruns->for_each = run_on_all_cores;
        // The file's own faults may name steps and messages, which differ in a changed run.
        if (!reruns->needs_control) reruns->load = explained->load;
    }
    auto explanation = explain(recording, question, reruns, explained->variants);
    progress.reset();
    if (!explanation) {
        report_problem(explanation.error());
        return std::unexpected(exit_bad_input);
    }
    return ExplainedRun{explained->recording, *std::move(explanation), *is_trace};
}

}  // namespace brokerscope::sim::cli
