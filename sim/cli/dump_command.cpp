// dump: files of a log directory, one by one or a folder of them, as lines.

#include "core/base/printable.h"
#include "sim/cli/command.h"
#include "sim/picture/export/dump.h"
#include "sim/serve/data/acknowledged_offsets.h"
#include "sim/serve/data/description.h"
#include "sim/serve/data/identity.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <memory>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;

/// A data folder of `serve` has these next to Kafka's files.
bool is_servers_own(const fs::path& file) {
    const std::string name = file.filename().generic_string();
    return name == data::description_file || name == data::acknowledged_file ||
           name == data::identity_file || name == ".wipes";
}

/// The files that `paths` name, those of a folder by name. Nothing, and told, if one cannot be had.
std::optional<std::vector<std::string>> files_under(const std::vector<std::string>& paths) {
    std::vector<std::string> files;
    for (const std::string& path : paths) {
        std::error_code error;
        if (!fs::is_directory(path, error)) {
            files.push_back(path);
            continue;
        }
        std::vector<std::string> inside;
        fs::recursive_directory_iterator entry(path, error);
        for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error))
            if (entry->is_regular_file(error) && !is_servers_own(entry->path()))
                inside.push_back(entry->path().generic_string());
        if (error || inside.empty()) {
            report_problem(fmt::format(
                "{}: {}", path,
                error ? "cannot read this directory" : "there is no file in this folder"));
            return std::nullopt;
        }
        std::ranges::sort(inside);
        files.insert(files.end(), inside.begin(), inside.end());
    }
    return files;
}

int dump_files(const Common& common, const std::vector<std::string>& paths) {
    const auto files = files_under(paths);
    if (!files) return exit_bad_input;
    const bool many = files->size() > 1;
    int exit = exit_ok;
    for (const std::string& path : *files) {
        if (was_interrupted() || !can_print()) break;
        constexpr std::size_t segment_bytes_max = std::size_t{2} << 30;
        const auto content = read_file(path, segment_bytes_max);
        if (!content) return exit_bad_input;
        if (many && !common.json) print(fmt::format("==> {} <==\n", core::printable(path)));
        const DumpOutcome outcome =
            dump(std::filesystem::path(path).filename().generic_string(), core::as_bytes(*content),
                 common.json ? DumpFormat::json : DumpFormat::lines,
                 [&](std::string_view line) {
                     print((common.json ? std::string(line) : core::printable(line)) + "\n");
                 },
                 {.path = path, .in_every_object = many});
        if (outcome == DumpOutcome::damaged) exit = std::max(exit, int{exit_not_as_expected});
        if (outcome == DumpOutcome::unrecognised) exit = std::max(exit, int{exit_bad_input});
    }
    return exit;
}

}  // namespace

void add_dump(CLI::App& app, const Common& common, int& exit) {
    CLI::App* command =
        app.add_subcommand("dump", "Decode segments, indexes, batches, checkpoints and snapshots");
    auto paths = std::make_shared<std::vector<std::string>>();
    command->add_option("FILE", *paths, "Files from a Kafka log directory, or the directory itself")
        ->required();
    command->callback([&common, &exit, paths] { exit = dump_files(common, *paths); });
}

}  // namespace brokerscope::sim::cli
