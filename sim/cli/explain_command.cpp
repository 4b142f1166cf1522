// explain: what went wrong in a run, why, and what would have prevented it.

#include "sim/cli/early_exit.h"
#include "sim/cli/explained_run.h"
#include "sim/cli/trace_source.h"
#include "sim/scenario/check_table.h"

#include <algorithm>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

struct ExplainOptions {
    ScenarioChoice choice;
    std::string check;
    std::string record;
    bool full = false;
};

/// Empty if there is no fix, or no scenario file that `run` could change.
std::string rerun_with_fix(ScenarioChoice choice, const ExplainedRun& run) {
    const PlainAnswer& answer = run.explanation.answer;
    if (run.is_from_trace || (answer.settings.empty() && !answer.variant)) return {};
    choice.variant = answer.variant.value_or(choice.variant);
    choice.sets.insert(choice.sets.end(), answer.settings.begin(), answer.settings.end());
    if (answer.outdates_expectations) {
        const std::string& check = run.explanation.measure;
        choice.sets.push_back(std::ranges::contains(check_names, check)
                                  ? "expect={" + check + ": 0}"
                                  : "expect={guarantee: at-least-once}");
    }
    return (choice.name == "-" ? "… | " : "") + choice.command_line("run");
}

int explain_run(const Common& common, const ExplainOptions& options) {
    exit_immediately_on_interruption();
    const bool is_brief = !options.full && !common.json && !common.verbose;
    const auto run = explain_choice(common, options.choice,
                                    {.check = options.check,
                                     .record = options.record,
                                     .language = common.language,
                                     .is_brief = is_brief});
    if (!run) return run.error();
    const Explanation& explanation = run->explanation;
    print(common.json ? to_json(explanation, 1) + "\n"
          : is_brief  ? to_brief_text(explanation, common.language, common.colour,
                                      rerun_with_fix(options.choice, *run))
                      : to_text(explanation, common.language, common.colour));
    return exit_ok;
}

}  // namespace

void add_explain(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("explain", "Explain what a check found and why");
    auto options = std::make_shared<ExplainOptions>();
    options->choice.add_to(*command);
    accept_trace(*command);
    auto* check = command->add_option("--check", options->check,
                                      "What to explain: a check, invariant, count or metric, or "
                                      "failed, stopped, unread, waiting, "
                                      "errors, stall or vacuous");
    command
        ->add_option("--record", options->record,
                     "Explain what happened to one record, such as shop/3")
        ->excludes(check);
    command->add_flag("--full", options->full,
                      "Add every step and rerun, and Kafka's log lines and metrics");
    command->callback([&common, &exit, options] { exit = explain_run(common, *options); });
}

}  // namespace brokerscope::sim::cli
