// disk: a node's simulated disk as real files, for every tool that reads files.

#include "sim/cli/command.h"
#include "sim/judge/trace/event_text.h"
#include "sim/judge/trace/whole_file.h"
#include "sim/run/run.h"
#include "sim/scenario/forms.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

struct DiskOptions {
    ScenarioChoice choice;
    std::string node;
    std::string at;
    std::string out;
    bool durable = false;
};

/// Mixed with other files it would be no one's disk.
bool is_free(const std::string& folder) {
    std::error_code error;
    if (!std::filesystem::exists(folder, error) || std::filesystem::is_empty(folder, error))
        return true;
    complain(fmt::format("brokerscope: --out {}: is there and not an empty folder", folder));
    return false;
}

bool write_bytes(const std::filesystem::path& path, core::BytesView content) {
    std::error_code error;
    std::filesystem::create_directories(path.parent_path(), error);
    WholeFile file(path.string());
    (void)file.write(content);
    const auto written = file.finish();
    if (!written) complain("brokerscope: " + written.error());
    return written.has_value();
}

/// On all disks of the node.
std::vector<std::string> paths_of(World& world, NodeId node) {
    std::vector<std::string> paths;
    for (const DiskId disk : world.disks(node))
        std::ranges::copy(world.disk(disk).paths(), std::back_inserter(paths));
    return paths;
}

int write_disk(const Common& common, const DiskOptions& options, World& world, NodeId node) {
    std::string files;
    for (const std::string& path : paths_of(world, node)) {
        const core::Bytes content = *world.disk(node, path).read(path);
        if (!write_bytes(std::filesystem::path(options.out) / path, content))
            return exit_not_as_expected;
        files += common.json ? fmt::format("{}{{\"path\": \"{}\", \"bytes\": {}}}",
                                           files.empty() ? "" : ", ", path, content.size())
                             : fmt::format("{:>10}  {}\n", content.size(), path);
    }
    if (common.json)
        print(fmt::format("{{\"node\": \"{}\", \"durable\": {}, \"files\": [{}]}}\n", options.node,
                          options.durable, files));
    else if (!common.quiet)
        print(files.empty() ? fmt::format("the disk of {} is empty\n", options.node) : files);
    return exit_ok;
}

int export_disk(const Common& common, const DiskOptions& options) {
    const auto at = scenario::parse_instant(options.at);
    if (!at) {
        complain(fmt::format("brokerscope: --at {}: not a time (try 1.5s)", options.at));
        return exit_bad_input;
    }
    const auto scenario = load(options.choice);
    if (!scenario || !is_free(options.out)) return exit_bad_input;
    const std::vector<std::string> ids = scenario->node_ids();
    if (std::ranges::find(ids, options.node) == ids.end()) {
        const std::vector<std::string_view> known(ids.begin(), ids.end());
        complain(fmt::format("brokerscope: there is no node \"{}\"{}", options.node,
                             scenario::did_you_mean(options.node, known)));
        return exit_bad_input;
    }
    Run run(*scenario, {.store_trace = false});
    // By slices of virtual time, so that an interruption is noticed.
    while (run.now() < *at && !was_interrupted())
        if (!run.run_until(std::min(*at, run.now() + core::milliseconds(100)))) break;
    if (was_interrupted()) return exit_interrupted;
    if (!run.boot_error().empty()) {
        complain("brokerscope: the cluster was not up by time 0: " + run.boot_error());
        return exit_bad_input;
    }
    if (run.has_ended() && run.now() < *at)
        complain(fmt::format("brokerscope: the run ended at {}; this is the disk as it was then",
                             format_time(run.now())));
    const NodeId node = run.world().node(options.node);
    if (options.durable) run.world().power_loss(node);
    return write_disk(common, options, run.world(), node);
}

}  // namespace

void add_disk(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("disk", "a node's simulated disk, as real files");
    auto options = std::make_shared<DiskOptions>();
    options->choice.add_to(*command);
    command->add_option("--node", options->node, "whose disk")->required();
    command->add_option("--at", options->at, "at which virtual time")->required();
    command->add_option("--out", options->out, "a folder, new or empty")->required();
    command->add_flag("--durable", options->durable,
                      "only what a power loss would leave; else what processes see");
    command->callback([&common, &exit, options] { exit = export_disk(common, *options); });
}

}  // namespace brokerscope::sim::cli
