// shrink: the smallest scenario that still breaks the same check.

#include "core/base/printable.h"
#include "sim/cli/command.h"
#include "sim/cli/output_files.h"
#include "sim/judge/trace/files/output_kind.h"
#include "sim/platform/crew.h"
#include "sim/search/fault_search/fault_sweep.h"
#include "sim/search/sweep/shrink.h"

#include <fmt/format.h>

#include <memory>

namespace brokerscope::sim::cli {

namespace {

struct ShrinkFlags {
    ScenarioChoice choice;
    std::string check;
    std::string out;
    int jobs = workers_of_this_machine();
};

int shrink(const Common& common, const ShrinkFlags& options) {
    auto loaded = load(options.choice);
    if (!loaded) return exit_bad_input;
    Progress progress(common, "shrink " + options.choice.name);
    ShrinkOptions shrinking{
        .check = options.check, .workers = options.jobs, .go_on = [&](auto runs) {
            progress.show(0, fmt::format("{} candidates tried", runs));
            return !was_interrupted();
        }};
    if (!loaded->fault_models.empty()) shrinking = within_fault_models(std::move(shrinking));
    const auto shrunk = sim::shrink(std::move(*loaded), shrinking);
    if (!shrunk) {
        if (was_interrupted()) return exit_interrupted;
        report_problem(fmt::format("nothing to shrink: {}", shrunk.error()));
        return exit_not_as_expected;
    }
    const std::string found = core::printable(shrunk->found);
    if (!common.quiet)
        complain(fmt::format(
            "the minimized scenario still {} ({} candidates tried)",
            shrunk->is_unjudged ? "leaves " + found + " not judged" : "triggers " + found,
            shrunk->runs));
    const bool has_file = !options.out.empty() && !keeps_existing_file(options.out);
    const bool is_saved = has_file && write_output_file(options.out, sealed(shrunk->text));
    if (common.json)
        print_document({{"found", shrunk->found},
                        {"judged", !shrunk->is_unjudged},
                        {"candidates", shrunk->runs},
                        {"interrupted", was_interrupted()},
                        {"file", is_saved ? nlohmann::ordered_json(options.out) : nullptr},
                        {"scenario", shrunk->text}});
    else if (!has_file)
        print(shrunk->text);
    return has_file && !is_saved ? exit_not_as_expected : exit_ok;
}

}  // namespace

void add_shrink(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("shrink", "Minimize a scenario that fails a check");
    auto options = std::make_shared<ShrinkFlags>();
    options->choice.add_to(*command);
    command->add_option("--check", options->check,
                        "The check or invariant that the result must still trigger");
    command->add_option("--out", options->out,
                        "Write the minimized scenario to this file (default: stdout)");
    command
        ->add_option("--jobs", options->jobs,
                     "The number of worker processes (default: one for each core)")
        ->check(CLI::Range(1, 1024));
    command->callback([&common, &exit, options] { exit = shrink(common, *options); });
}

}  // namespace brokerscope::sim::cli
