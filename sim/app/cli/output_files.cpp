#include "sim/app/cli/output_files.h"

#include "sim/app/cli/command.h"
#include "sim/judge/trace/output_target.h"
#include "sim/judge/trace/whole_file.h"
#include "sim/session/library.h"

#include <fmt/format.h>

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;

enum class FileRole : std::uint8_t { none, input, scenario, output };

FileRole role_of(std::string_view command, std::string_view option) {
    if (option == "SCENARIO" || option == "ID") return FileRole::scenario;
    if (option == "FILE") return command == "new" ? FileRole::output : FileRole::input;
    if (option == "--course") return FileRole::input;
    // Elsewhere --record names a Kafka record.
    if (option == "--record") return command == "serve" ? FileRole::output : FileRole::none;
    for (const std::string_view name :
         {"--out", "--trace", "--junit", "--html", "--ready-file", "--control"})
        if (option == name) return FileRole::output;
    return FileRole::none;
}

/// Device and inode: equal for every spelling of a path and for all links to a file.
using FileIdentity = std::pair<dev_t, ino_t>;

std::optional<FileIdentity> identity_of(const std::string& path) {
    struct stat status{};
    if (::stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return std::nullopt;
    return FileIdentity{status.st_dev, status.st_ino};
}

/// The files that this command reads, with their names for messages.
std::map<FileIdentity, std::string>& input_files() {
    static std::map<FileIdentity, std::string> files;
    return files;
}

const std::string* find_input(const std::string& path) {
    const auto identity = identity_of(path);
    const auto found = identity ? input_files().find(*identity) : input_files().end();
    return found == input_files().end() ? nullptr : &found->second;
}

void add_input_file(const std::string& path) {
    if (const auto identity = identity_of(path)) input_files().emplace(*identity, path);
}

/// A directory stands for the YAML files in it and one level below it.
void add_input(const std::string& path) {
    add_input_file(path == "-" ? "/dev/stdin" : path);
    std::error_code error;
    if (!fs::is_directory(path, error)) return;
    for (const LibraryEntry& entry : list_library(path)) add_input_file(entry.path);
    for (fs::directory_iterator entry(path, error), end; !error && entry != end;
         entry.increment(error))
        if (entry->path().extension() == ".yaml" || entry->path().extension() == ".yml")
            add_input_file(entry->path().string());
}

struct NamedOutput {
    std::string option;
    std::string path;
};

void collect_files(const CLI::App& command, std::vector<NamedOutput>& outputs) {
    for (const CLI::Option* option : command.get_options()) {
        const FileRole role = role_of(command.get_name(), option->get_name());
        for (const std::string& value : option->results()) {
            if (role == FileRole::none || value.empty()) continue;
            if (role == FileRole::output) {
                outputs.push_back({option->get_name(), value});
                continue;
            }
            const bool may_be_id = role == FileRole::scenario;
            add_input(may_be_id ? find_scenario(value).value_or(value) : value);
            // A trace or a directory takes precedence over a library scenario of the same name.
            std::error_code ignored;
            if (fs::is_directory(value, ignored) || (identity_of(value) && is_trace_file(value)))
                add_input(value);
        }
    }
    for (const CLI::App* subcommand : command.get_subcommands())
        collect_files(*subcommand, outputs);
}

bool overwrite_each_other(const std::string& one, const std::string& other) {
    if (!is_ordinary_file(one) && !is_ordinary_file(other)) return false;
    if (const auto identity = identity_of(one)) return identity == identity_of(other);
    const auto resolved = [](const std::string& path) {
        std::error_code error;
        const fs::path absolute = fs::absolute(find_output_target(path).path, error);
        const fs::path canonical = fs::weakly_canonical(absolute, error);
        return error ? absolute : canonical;
    };
    return resolved(one) == resolved(other);
}

}  // namespace

bool check_output_files(const CLI::App& app) {
    std::vector<NamedOutput> outputs;
    input_files().clear();
    collect_files(app, outputs);
    output_hooks().is_input = [](const std::string& path) { return find_input(path) != nullptr; };
    for (auto output = outputs.begin(); output != outputs.end(); ++output) {
        if (const std::string* input = find_input(output->path)) {
            report_problem(
                fmt::format("{} {} would overwrite the input {}. Choose another output file.",
                            output->option, output->path, *input));
            return false;
        }
        for (auto earlier = outputs.begin(); earlier != output; ++earlier) {
            if (!overwrite_each_other(earlier->path, output->path)) continue;
            report_problem(
                fmt::format("{} {} and {} {} are the same file. Give each output its own file.",
                            earlier->option, earlier->path, output->option, output->path));
            return false;
        }
    }
    return true;
}

bool is_ordinary_file(const std::string& path) {
    return find_output_target(path).kind == OutputTarget::Kind::file;
}

bool keeps_existing_file(const std::string& path) {
    if (!was_interrupted() || !is_ordinary_file(path)) return false;
    std::error_code error;
    if (fs::is_empty(path, error) || error) return false;
    report_problem(fmt::format("{} was left unchanged, because the new result is partial", path));
    return true;
}

bool write_output_file(const std::string& path, std::string_view content) {
    WholeFile file(path);
    (void)file.write(core::as_bytes(content));
    const auto written = file.finish();
    if (!written) report_problem(written.error());
    return written.has_value();
}

}  // namespace brokerscope::sim::cli
