#include "sim/cli/output_files.h"

#include "core/base/hash.h"
#include "sim/cli/command.h"
#include "sim/cli/early_exit.h"
#include "sim/judge/trace/files/output_kind.h"
#include "sim/judge/trace/files/output_target.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/platform/files.h"
#include "sim/scenario/input/input_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace brokerscope::sim::cli {

namespace {

namespace fs = std::filesystem;

struct FileOption {
    std::string_view command;  ///< empty: any other
    std::string_view option;
    enum class Use : std::uint8_t {
        read,
        replaced,  ///< if it is of `kind`
        created,   ///< its command rejects whatever exists there
    } use = Use::read;
    OutputKind kind = {};
};

std::span<const FileOption> file_options() {
    using enum FileOption::Use;
    using enum OutputKind;
    static constexpr auto options = std::to_array<FileOption>({
        {"disk", "--out", created},
        {"new", "FILE", created},
        {"serve", "--control", created},
        {"crash-test", "--save", created},
        {"show", "--out", created},
        {"export", "--out", replaced},
        {"shrink", "--out", replaced, scenario},
        {"sweep", "--out", replaced, sweep},
        {"merge", "--out", replaced, sweep},
        {"", "--account", replaced, account},
        {"", "--gradescope", replaced, gradescope},
        {"", "--html", replaced, html},
        {"", "--junit", replaced, junit},
        {"", "--ready-file", replaced, ready_file},
        {"", "--sarif", replaced, sarif},
        {"", "--snapshot", replaced, snapshot},
        {"", "--trace", replaced, trace},
        {"", "--write-baseline", replaced, baseline},
        {"", "--baseline"},
        {"", "--command-config"},
        {"", "--file"},
        {"", "--only"},
        {"", "--roster"},
        {"", "--template"},
        {"", "--users"},
    });
    return options;
}

const FileOption* file_option_of(const CLI::App& command, const CLI::Option& option) {
    for (const FileOption& one : file_options())
        if (one.option == option.get_name() &&
            (one.command.empty() || one.command == command.get_name()))
            return &one;
    return nullptr;
}

/// That of `export` is its `--to`, which CLI11 has checked.
OutputKind kind_written(const CLI::App& command, const FileOption& option) {
    using enum OutputKind;
    if (command.get_name() != "export") return option.kind;
    const std::map<std::string, OutputKind> formats{
        {"pcap", pcap}, {"jsonl", jsonl}, {"sqlite", sqlite},      {"dot", dot},
        {"svg", svg},   {"html", html},   {"markdown", postmortem}};
    return formats.at(command.get_option("--to")->as<std::string>());
}

using platform::FileIdentity;
using platform::identity_of;

struct NamedOutput {
    std::string option;
    std::string path;
    std::optional<OutputKind> kind;  ///< of the file that it may replace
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
    for (const CLI::Option* option : command.get_options()) {
        const FileOption* known = file_option_of(command, *option);
        if (known == nullptr || known->use == FileOption::Use::read) continue;
        for (const std::string& value : option->results())
            if (!value.empty())
                outputs.push_back({option->get_name(), value,
                                   known->use == FileOption::Use::replaced
                                       ? std::optional(kind_written(command, *known))
                                       : std::nullopt});
    }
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
    // Before the kinds are checked, because this is the more exact complaint.
    for (const CLI::App* command : app.get_subcommands())
        for (const CLI::Option* option : command->get_options())
            if (option->get_positional()) std::ranges::for_each(option->results(), protect_input);
    for (auto output = outputs.begin(); output != outputs.end(); ++output) {
        for (auto earlier = outputs.begin(); earlier != output; ++earlier) {
            if (!overwrite_each_other(earlier->path, output->path)) continue;
            report_problem(
                fmt::format("{} {} and {} {} are the same file. Give each output its own file.",
                            earlier->option, earlier->path, output->option, output->path));
            return false;
        }
        const std::string why =
            output->kind ? why_not_replaceable(output->path, *output->kind) : "";
        if (why.empty()) continue;
        report_problem(output->option + " " + why);
        return false;
    }
    return true;
}

bool is_known_file_option(const CLI::App& command, const CLI::Option& option) {
    return file_option_of(command, option) != nullptr;
}

std::expected<platform::File, std::string> claim_output(const std::string& path) {
    if (path.empty() || !is_ordinary_file(path)) return {};
    // The output itself cannot hold the lock, because writing replaces it.
    const fs::path target = find_output_target(path).path;
    const std::string name =
        fmt::format(".brokerscope-{:016x}.lock", core::hash64(target.filename().generic_string()));
    platform::File lock = platform::File::claim((target.parent_path() / name).generic_string());
    // Any other error is one that writing the output reports, or does not mind.
    if (lock || errno != EWOULDBLOCK) return lock;
    return std::unexpected(
        fmt::format("another server is using {}. Stop that server, or choose another file.", path));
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

std::string save_scenario(const std::string& folder, const std::string& stem,
                          std::string_view text) {
    std::string path = (fs::path(folder) / (stem + ".yaml")).generic_string();
    for (int number = 2;
         is_input(path) || !why_not_replaceable(path, OutputKind::scenario).empty() ||
         (was_interrupted() && identity_of(path));
         ++number)
        path = (fs::path(folder) / fmt::format("{}.{}.yaml", stem, number)).generic_string();
    return write_output_file(path, sealed(text)) ? path : "";
}

}  // namespace brokerscope::sim::cli
