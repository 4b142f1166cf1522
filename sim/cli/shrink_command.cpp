// shrink: the smallest scenario that still breaks the same check.

#include "sim/cli/command.h"
#include "sim/search/crew.h"
#include "sim/search/shrink.h"

#include <fmt/format.h>

#include <fstream>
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
    const auto shrunk =
        sim::shrink(std::move(*loaded),
                    {.check = options.check, .workers = options.jobs, .go_on = [&](auto runs) {
                         progress.show(0, fmt::format("{} smaller ones tried", runs));
                         return !was_interrupted();
                     }});
    if (!shrunk) {
        complain(fmt::format("brokerscope: nothing to shrink: {}", shrunk.error()));
        return was_interrupted() ? exit_interrupted : exit_not_as_expected;
    }
    if (!common.quiet)
        complain(fmt::format("still finds {}; {} scenarios tried", shrunk->found, shrunk->runs));
    if (options.out.empty()) {
        print(shrunk->text);
        return exit_ok;
    }
    std::ofstream out(options.out, std::ios::binary);
    out << shrunk->text;
    out.close();
    if (out) return exit_ok;
    complain(fmt::format("brokerscope: {}: cannot be written", options.out));
    return exit_not_as_expected;
}

}  // namespace

void add_shrink(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("shrink", "the smallest scenario that still breaks the same check");
    auto options = std::make_shared<ShrinkFlags>();
    options->choice.add_to(*command);
    command->add_option("--check", options->check,
                        "the check or invariant that must go on finding");
    command->add_option("--out", options->out, "write the scenario here");
    command->add_option("--jobs", options->jobs, "processes at a time")
        ->check(CLI::Range(1, 1024))
        ->capture_default_str();
    command->callback([&common, &exit, options] { exit = shrink(common, *options); });
}

}  // namespace brokerscope::sim::cli
