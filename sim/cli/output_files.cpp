#include "sim/cli/output_files.h"

#include "sim/cli/command.h"
#include "sim/cli/early_exit.h"
#include "sim/judge/trace/files/output_target.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/platform/files.h"
#include "sim/scenario/input/input_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <mutex>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;

bool is_output_option(std::string_view command, std::string_view option) {
    // Elsewhere FILE is an input.
    if (option == "FILE") return command == "new";
    if (option == "--sarif" || option == "--write-baseline" || option == "--snapshot")
        return command == "audit";
    if (option == "--save") return command == "crash-test";
    return option == "--out" || option == "--trace" || option == "--junit" || option == "--html" ||
           option == "--account" || option == "--ready-file" || option == "--control";
}

using platform::FileIdentity;
using platform::identity_of;

struct NamedOutput {
    std::string option;
    std::string path;
};

struct CommandFiles {
    std::mutex mutex;  ///< reruns load scenarios on several threads
    std::set<FileIdentity> inputs;
    std::vector<NamedOutput> outputs;
};

CommandFiles& command_files() {
    static CommandFiles files;
    return files;
}

void collect_outputs(const CLI::App& command, std::vector<NamedOutput>& outputs) {
    for (const CLI::Option* option : command.get_options())
        for (const std::string& value : option->results())
            if (!value.empty() && is_output_option(command.get_name(), option->get_name()))
                outputs.push_back({option->get_name(), value});
    for (const CLI::App* subcommand : command.get_subcommands())
        collect_outputs(*subcommand, outputs);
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

void protect_input(const std::string& path) {
    const auto identity = identity_of(path);
    CommandFiles& files = command_files();
    const std::scoped_lock lock(files.mutex);
    if (!identity || !files.inputs.insert(*identity).second) return;
    for (const NamedOutput& output : files.outputs)
        if (identity_of(output.path) == identity)
            exit_on_bad_input(
                fmt::format("{} {} would overwrite the input {}. Choose another output file.",
                            output.option, output.path, path));
}

bool is_input(const std::string& path) {
    const auto identity = identity_of(path);
    const std::scoped_lock lock(command_files().mutex);
    return identity && command_files().inputs.contains(*identity);
}

bool check_output_files(const CLI::App& app) {
    std::vector<NamedOutput>& outputs = command_files().outputs;
    outputs.clear();
    collect_outputs(app, outputs);
    watch_input_files(protect_input);
    output_hooks().is_input = is_input;
    for (auto output = outputs.begin(); output != outputs.end(); ++output) {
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
    const auto written = write_whole_file(path, content);
    if (!written) report_problem(written.error());
    return written.has_value();
}

}  // namespace brokerscope::sim::cli
