#include "sim/live/crash_test/trial_folders.h"

#include "core/base/printable.h"
#include "sim/live/crash_test/outcome.h"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <deque>
#include <filesystem>
#include <fstream>

namespace brokerscope::sim::crash_test {

namespace fs = std::filesystem;

namespace {

constexpr std::streamoff output_bytes = 16 << 10;
constexpr std::size_t output_lines = 15;
constexpr std::size_t line_bytes = 300;

}  // namespace

std::expected<std::string, std::string> make_temporary_folder() {
    const char* named = std::getenv("TMPDIR");
    const std::string parent = named != nullptr && *named != '\0' ? named : "/tmp";
    std::error_code ignored;
    std::string path = (fs::absolute(parent, ignored) / "brokerscope-XXXXXX").string();
    if (::mkdtemp(path.data()) != nullptr) return path;
    return std::unexpected(fmt::format("cannot create a folder in {}: {}; set TMPDIR",
                                       core::printable(parent), std::strerror(errno)));
}

void remove_folder(const std::string& folder) {
    std::error_code ignored;
    fs::remove_all(folder, ignored);
}

std::string last_output(const std::string& folder) {
    std::ifstream file(fs::path(folder) / output_file, std::ios::ate);
    file.seekg(std::max<std::streamoff>(0, file.tellg() - output_bytes));
    std::deque<std::string> lines;
    bool is_all_ours = true;
    for (std::string line; std::getline(file, line);) {
        is_all_ours = is_all_ours && line.starts_with("[brokerscope: ");
        std::ranges::replace(line, '\t', ' ');
        if (line.size() > line_bytes) line = line.substr(0, line_bytes) + "…";
        lines.push_back(core::printable(line));
        if (lines.size() > output_lines) lines.pop_front();
    }
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    return is_all_ours ? "" : text;
}

std::string keep_trial(const std::string& folder, const Fault& fault, const std::string& out) {
    std::ofstream(fs::path(folder) / trial_file) << to_trial_file(fault);
    std::error_code error;
    fs::path kept = fs::path(out) / name_of(fault);
    // A folder that is not a trial is the user's.
    for (int number = 2; fs::exists(kept, error) && !fs::exists(kept / trial_file, error); ++number)
        kept = fs::path(out) / fmt::format("{}.{}", name_of(fault), number);
    fs::remove_all(kept, error);
    fs::rename(folder, kept, error);
    if (error) {
        // `out` is on another file system. The program's own files come last: some cannot be
        // copied.
        fs::create_directory(kept, error);
        for (const char* name : {trial_file, output_file, recording_file, work_folder})
            fs::copy(fs::path(folder) / name, kept / name,
                     fs::copy_options::recursive | fs::copy_options::copy_symlinks, error);
    }
    fs::permissions(kept, fs::perms::owner_all, error);
    return fs::exists(kept / trial_file, error) ? kept.string() : "";
}

}  // namespace brokerscope::sim::crash_test
