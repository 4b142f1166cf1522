#include "sim/crash_test/pool/trial_folders.h"

#include "core/base/printable.h"
#include "sim/crash_test/outcome.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/platform/files.h"
#include "sim/scenario/input/input_file.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <deque>
#include <filesystem>
#include <fstream>
#include <set>

namespace brokerscope::sim::crash_test {

namespace fs = std::filesystem;

namespace {

constexpr std::streamoff output_bytes = 16 << 10;
constexpr std::size_t output_lines = 15;
constexpr std::size_t line_bytes = 300;

void remove_colors(std::string& line) {
    for (std::size_t at = 0; (at = line.find("\033[", at)) != std::string::npos;) {
        const std::size_t end = line.find_first_not_of("0123456789;", at + 2);
        if (end != std::string::npos && line[end] == 'm')
            line.erase(at, end + 1 - at);
        else
            ++at;
    }
}

/// After a short write, fs::copy_file reports "Input/output error" even if the disk is full.
std::error_code copy_contents(const fs::path& from, const fs::path& to) {
    std::error_code error;
    errno = 0;
    fs::copy_file(from, to, error);
    return error == std::errc::io_error && errno != 0
               ? std::error_code(errno, std::generic_category())
               : error;
}

/// Leaves out sockets and pipes, which a program may have created, and which have no contents.
std::error_code copy_folder(const fs::path& from, const fs::path& to) {
    std::error_code error;
    for (fs::recursive_directory_iterator entry(from, error), end; !error && entry != end;
         entry.increment(error)) {
        const fs::path target = to / entry->path().lexically_relative(from);
        const fs::file_status status = entry->symlink_status(error);
        if (fs::is_directory(status)) fs::create_directory(target, error);
        if (fs::is_symlink(status)) fs::copy_symlink(entry->path(), target, error);
        if (fs::is_regular_file(status)) error = copy_contents(entry->path(), target);
        if (error) break;
    }
    return error;
}

/// In a kept trial: what else it has, so that a later one can tell whether the user has added to
/// it.
constexpr const char* contents_file = ".contents";

std::string contents_of(const fs::path& folder) {
    std::set<std::string> lines;
    std::error_code error, ignored;
    for (fs::recursive_directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error))
        if (const fs::path path = entry->path().lexically_relative(folder);
            fs::is_regular_file(entry->symlink_status(ignored)) && path != contents_file)
            lines.insert(fmt::format("{} {}\n", path.generic_string(), entry->file_size(ignored)));
    return fmt::format("{}", fmt::join(lines, ""));
}

bool is_untouched_trial(const fs::path& folder) {
    std::ifstream file(folder / contents_file, std::ios::binary);
    return file && std::string(std::istreambuf_iterator<char>(file), {}) == contents_of(folder);
}

}  // namespace

std::expected<std::string, std::string> make_temporary_folder() {
    const std::string parent = platform::temporary_folder();
    std::error_code ignored;
    std::string path = platform::create_unique_folder(
        (fs::absolute(parent, ignored) / "brokerscope-").generic_string());
    if (!path.empty()) return path;
    return std::unexpected(fmt::format("cannot create a folder in {}: {}; set TMPDIR",
                                       core::printable(parent), std::strerror(errno)));
}

void remove_folder(const std::string& folder) {
    std::error_code ignored;
    fs::remove_all(folder, ignored);
}

std::string last_output(const std::string& folder) {
    return last_lines(folder + "/" + output_file);
}

std::string last_lines(const std::string& path) {
    std::ifstream file(path, std::ios::ate);
    file.seekg(std::max<std::streamoff>(0, file.tellg() - output_bytes));
    std::deque<std::string> lines;
    bool is_all_ours = true;
    for (std::string line; std::getline(file, line);) {
        is_all_ours = is_all_ours && line.starts_with("[brokerscope: ");
        if (line.ends_with('\r')) line.pop_back();
        remove_colors(line);
        std::ranges::replace(line, '\t', ' ');
        if (line.size() > line_bytes) line = line.substr(0, line_bytes) + "…";
        lines.push_back(core::printable(line));
        if (lines.size() > output_lines) lines.pop_front();
    }
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    return is_all_ours ? "" : text;
}

std::expected<void, std::string> hide_secrets_in_folder(const std::string& folder,
                                                        const config_files::Secrets& secrets) {
    std::vector<std::string> files;
    std::error_code error;
    // A link leads to the user's own files.
    for (fs::recursive_directory_iterator
             entry(folder, fs::directory_options::skip_permission_denied, error),
         end;
         !error && entry != end; entry.increment(error))
        if (std::error_code ignored; fs::is_regular_file(entry->symlink_status(ignored)))
            files.push_back(entry->path().generic_string());
    for (const std::string& path : files) {
        // A database or the recording would be corrupt if its bytes moved.
        if (read_start_to_update(path, output_bytes).value_or("").contains('\0')) continue;
        const std::string text = read_start_to_update(path, SIZE_MAX).value_or("");
        const std::string shown = secrets.hide(text);
        if (shown == text) continue;
        fs::permissions(path, fs::perms::owner_write, fs::perm_options::add, error);
        if (auto written = write_whole_file(path, shown); !written) return written;
    }
    return {};
}

std::expected<std::string, std::string> keep_trial(const std::string& folder, const Storm& faults,
                                                   const std::string& out, bool has_passed) {
    if (const auto written = write_whole_file(folder + "/" + trial_file, to_trial_file(faults));
        !written)
        return std::unexpected(written.error());
    std::error_code error;
    const std::string name = name_of(faults) + (has_passed ? "-passed" : "");
    fs::path kept = fs::path(out) / name;
    if (const auto written = write_whole_file(folder + "/" + contents_file, contents_of(folder));
        !written)
        return std::unexpected(written.error());
    for (int number = 2; fs::exists(kept, error) && !is_untouched_trial(kept); ++number)
        kept = fs::path(out) / fmt::format("{}.{}", name, number);
    const auto failure = [&](const std::string& why) {
        return std::unexpected(fmt::format("{}: cannot write: {}", kept.generic_string(), why));
    };
    const std::string staged = platform::create_unique_folder(kept.generic_string() + ".part-");
    if (staged.empty()) return failure(std::strerror(errno));
    fs::rename(folder, staged, error);
    const bool is_moved = !error;
    if (!is_moved) error = copy_folder(folder, staged);  // `out` is on another file system
    if (!error) fs::remove_all(kept, error);
    if (!error) fs::rename(staged, kept, error);
    std::error_code ignored;
    if (error) {
        if (is_moved) fs::rename(staged, folder, ignored);
        remove_folder(staged);
        return failure(error.message());
    }
    fs::permissions(kept, fs::perms::owner_all, ignored);
    return kept.generic_string();
}

}  // namespace brokerscope::sim::crash_test
