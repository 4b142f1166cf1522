#include "sim/crash_test/workspace.h"

#include "sim/judge/trace/files/whole_file.h"

#include <fmt/format.h>

#include <fstream>
#include <ranges>

namespace brokerscope::sim::crash_test {

namespace fs = std::filesystem;

namespace {

constexpr std::uintmax_t copied_bytes_max = 16 << 20;
constexpr std::uintmax_t copied_folder_bytes_max = 4 << 20;

bool is_small_folder(const fs::path& folder, std::uintmax_t bytes_max) {
    constexpr std::uintmax_t entry_bytes = 8 << 10;
    std::uintmax_t bytes = 0;
    std::error_code error;
    for (fs::recursive_directory_iterator entry(folder, error), end;
         !error && entry != end && bytes <= bytes_max; entry.increment(error))
        bytes += entry_bytes + (entry->is_regular_file(error) ? entry->file_size(error) : 0);
    return !error && bytes <= bytes_max;
}

/// Windows allows symbolic links only in Developer Mode.
void link_or_copy(const fs::directory_entry& entry, const fs::path& to, const std::string& output) {
    std::error_code ignored;
    if (entry.is_directory(ignored))
        fs::create_directory_symlink(entry, to, ignored);
    else
        fs::create_symlink(entry, to, ignored);
    if (fs::is_symlink(to, ignored)) return;
    if (is_small_folder(entry, copied_bytes_max))
        return fs::copy(entry, to, fs::copy_options::recursive, ignored);
    std::ofstream(output, std::ios::app) << fmt::format(
        "[brokerscope: cannot link {} into the trial's folder; allow symbolic links, or use "
        "--cwd]\n",
        to.filename().generic_string());
}

}  // namespace

Workspace::Workspace(const Spec& spec, const TrialPlan& plan, Relay& relay,
                     const std::string& folder)
    : spec_(spec), plan_(plan), relay_(relay), folder_(folder), work_(folder + "/" + work_folder) {}

std::expected<void, std::string> Workspace::prepare(const Server& server) {
    std::error_code ignored;
    fs::create_directory(work_, ignored);
    values_ = {{"bootstrap", server.bootstrap_servers()},
               {"host", server.endpoints().front().host},
               {"broker-port", std::to_string(server.endpoints().front().port)},
               {"folder", work_},
               {"trial", std::to_string(plan_.number)}};
    if (spec_.security.tls) values_["tls"] = spec_.security.tls_folder;
    for (const auto& [user, password] : spec_.security.passwords)
        values_["password:" + user] = password;
    for (const auto& [name, address] : spec_.proxies) {
        const auto target = parse_address(fill_text(address, lookup_));
        const auto port =
            target ? relay_.listen(name, *target) : std::unexpected("expected HOST:PORT");
        if (!port)
            return std::unexpected(fmt::format("--proxy {}={}: {}", name, address, port.error()));
        values_["proxy:" + name] = fmt::format("127.0.0.1:{}", *port);
        values_["proxy-port:" + name] = std::to_string(*port);
    }
    for (const auto& [name, contents] : spec_.templates) {
        const std::string path = work_ + "/" + name;
        if (auto written = write_whole_file(path, fill_text(contents, lookup_)); !written)
            return written;
        mirrored_[path] = fs::last_write_time(path, ignored);
    }
    return {};
}

void Workspace::mirror_project() {
    // Hooks run in the project, and may prepare files there for the program.
    const HookCommands& hooks = spec_.hooks;
    const bool has_hooks =
        !hooks.with.empty() || !(hooks.setup + hooks.ready + hooks.drive).empty();
    mirror(spec_.project, work_, [&](const fs::path& folder) {
        const bool has_trials = work_.starts_with(folder.generic_string() + "/");
        return !has_hooks && !has_trials && !folder.filename().string().starts_with('.') &&
               is_small_folder(folder, copied_folder_bytes_max);
    });
}

void Workspace::mirror(const fs::path& from, const fs::path& to,
                       const std::function<bool(const fs::path&)>& is_copied) {
    std::error_code error, ignored;
    for (fs::directory_iterator entry(from, error), end; !error && entry != end;
         entry.increment(error)) {
        const fs::path copy = to / entry->path().filename();
        if (fs::exists(fs::symlink_status(copy, ignored))) continue;
        // A program can depend on where a link leads, as Python does in a virtual environment.
        const bool is_link = entry->is_symlink(ignored);
        if (entry->is_regular_file(ignored) && entry->file_size(ignored) <= copied_bytes_max &&
            (!is_link || to == work_)) {
            fs::copy_file(entry->path(), copy, ignored);
            fs::last_write_time(copy, entry->last_write_time(ignored), ignored);
        } else if (entry->is_directory(ignored) && !is_link && is_copied(*entry)) {
            fs::create_directory(copy, ignored);
            mirror(*entry, copy, [](const fs::path&) { return true; });
        } else {
            link_or_copy(*entry, copy, folder_ + "/" + output_file);
        }
        mirrored_[copy] = fs::last_write_time(copy, ignored);
    }
}

void Workspace::remove_mirror() {
    std::error_code ignored;
    // A folder comes after its files, and stays if one of them does.
    for (const auto& [copy, modified] : mirrored_ | std::views::reverse)
        if (!fs::is_regular_file(fs::symlink_status(copy, ignored)) ||
            fs::last_write_time(copy, ignored) == modified)
            fs::remove(copy, ignored);
    mirrored_.clear();
}

std::optional<std::string> Workspace::value_of(const std::string& name) {
    if (const auto known = values_.find(name); known != values_.end()) return known->second;
    if (!name.starts_with("port:") || name == "port:") return std::nullopt;
    return values_[name] = std::to_string(relay_.reserve_port());
}

Launch Workspace::launch_of(std::vector<std::string> command, const std::string& output) {
    Launch launch{.command = std::move(command),
                  .folder = spec_.cwd.empty() ? work_ : fill_text(spec_.cwd, lookup_),
                  .environment = {{"KAFKA_BOOTSTRAP_SERVERS", values_["bootstrap"]},
                                  {"BROKERSCOPE_TRIAL", work_},
                                  // Otherwise SIGKILL takes the last lines of its output with it.
                                  {"PYTHONUNBUFFERED", "1"}},
                  .output = folder_ + "/" + output,
                  .errors = folder_ + "/" + output};
    for (const auto& [name, value] : spec_.environment)
        launch.environment.emplace_back(name, fill_text(value, lookup_));
    return launch;
}

Launch Workspace::program(const std::string& service) {
    std::vector<std::string> words = !service.empty() ? shell_command(spec_.services.at(service))
                                     : plan_.mirrors_project ? spec_.typed_command
                                                             : spec_.command;
    for (std::size_t i = 0; i < words.size(); ++i)
        if (spec_.fills_code || words[i].find_first_of(" \n'\"") == std::string::npos)
            words[i] =
                is_script(words, i) ? fill_script(words[i], lookup_) : fill_text(words[i], lookup_);
    return launch_of(std::move(words), output_file);
}

Launch Workspace::query(const std::string& script) {
    Launch launch = launch_of(
        shell_command(spec_.fills_code ? fill_script(script, lookup_) : script), "query.out");
    launch.errors = folder_ + "/query.err";
    return launch;
}

Launch Workspace::hook(const std::string& name, const std::string& script) {
    Launch launch = launch_of(shell_command(fill_script(script, lookup_)), name + ".txt");
    launch.folder = spec_.project;
    return launch;
}

}  // namespace brokerscope::sim::crash_test
