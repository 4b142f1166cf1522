// disk: a node's simulated disk as real files, for every tool that reads files.

#include "core/base/printable.h"
#include "sim/cli/command.h"
#include "sim/cli/output_files.h"
#include "sim/judge/trace/event_text.h"
#include "sim/run/run.h"
#include "sim/scenario/format/forms.h"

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
    if (folder.empty()) {
        report_problem("--out is empty. Name a new or empty directory.");
        return false;
    }
    std::error_code error;
    if (!std::filesystem::exists(folder, error) || std::filesystem::is_empty(folder, error))
        return true;
    report_problem(fmt::format(
        "--out {} already exists and is not empty. Name a new or empty directory.", folder));
    return false;
}

bool write_bytes(const std::filesystem::path& path, core::BytesView content) {
    std::error_code error;
    std::filesystem::create_directories(path.parent_path(), error);
    return write_output_file(path.generic_string(), core::as_text(content));
}

/// Half an image would look like a disk that lost files. Pre: `folder` was empty.
void remove_image(const std::filesystem::path& folder, const std::vector<std::string>& paths) {
    std::error_code ignored;
    for (const std::string& path : paths)
        for (std::filesystem::path part = path; part.has_relative_path(); part = part.parent_path())
            std::filesystem::remove(folder / part, ignored);  // only files and empty directories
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
    const std::vector<std::string> paths = paths_of(world, node);
    for (const std::string& path : paths) {
        const core::Bytes content = *world.disk(node, path).read(path);
        if (was_interrupted() || !write_bytes(std::filesystem::path(options.out) / path, content)) {
            remove_image(options.out, paths);
            return exit_not_as_expected;
        }
        files += common.json
                     ? fmt::format("{}{{\"path\": {}, \"bytes\": {}}}", files.empty() ? "" : ", ",
                                   json_string(path), content.size())
                     : fmt::format("{:>10}  {}\n", content.size(), core::printable(path));
    }
    if (common.json)
        print(fmt::format("{{\"node\": {}, \"durable\": {}, \"files\": [{}]}}\n",
                          json_string(options.node), options.durable, files));
    else if (!common.quiet)
        print(files.empty()
                  ? fmt::format("the disk of {} is empty\n", core::printable(options.node))
                  : files);
    return exit_ok;
}

int export_disk(const Common& common, const DiskOptions& options) {
    const auto at = scenario::parse_instant(options.at);
    if (!at) {
        report_problem(fmt::format("--at {}: expected a time, such as 1.5s", options.at));
        return exit_bad_input;
    }
    const auto scenario = load(options.choice);
    if (!scenario || !is_free(options.out)) return exit_bad_input;
    const std::vector<std::string> ids = scenario->node_ids();
    if (std::ranges::find(ids, options.node) == ids.end()) {
        const std::vector<std::string_view> known(ids.begin(), ids.end());
        report_problem(fmt::format("there is no node \"{}\"{}", options.node,
                                   scenario::did_you_mean(options.node, known)));
        return exit_bad_input;
    }
    Run run(*scenario, {.store_trace = false});
    // By slices of virtual time, so that an interruption is noticed.
    while (run.now() < *at && !was_interrupted())
        if (!run.run_until(std::min(*at, run.now() + core::milliseconds(100)))) break;
    if (was_interrupted()) return exit_interrupted;
    if (!run.error().empty()) {
        report_problem(run.error());
        return exit_bad_input;
    }
    if (run.has_ended() && run.now() < *at)
        report_problem(fmt::format(
            "the run ended at {}, before --at. Writing the disk as it was at that time.",
            format_time(run.now())));
    const NodeId node = run.world().node(options.node);
    if (options.durable) run.world().power_loss(node);
    return write_disk(common, options, run.world(), node);
}

}  // namespace

void add_disk(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command = app.add_subcommand("disk", "Write a node's simulated disk to real files");
    auto options = std::make_shared<DiskOptions>();
    options->choice.add_to(*command);
    command->add_option("--node", options->node, "The node whose disk to write, such as broker-1")
        ->required();
    command->add_option("--at", options->at, "The virtual time of the snapshot, such as 1.5s")
        ->required();
    command->add_option("--out", options->out, "A new or empty directory for the files")
        ->required();
    command->add_flag(
        "--durable", options->durable,
        "Write only data that would survive a power loss (default: include the page cache)");
    command->callback([&common, &exit, options] { exit = export_disk(common, *options); });
}

}  // namespace brokerscope::sim::cli
