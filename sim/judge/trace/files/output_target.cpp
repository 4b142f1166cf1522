#include "sim/judge/trace/files/output_target.h"

#include <charconv>
#include <filesystem>
#include <optional>

namespace brokerscope::sim {

namespace {

/// Entries of /proc/PID/fd look like symbolic links, but they stand for open files. Replacing the
/// file that such an entry names would destroy a redirected log.
std::optional<OutputTarget> as_open_file(const std::filesystem::path& path) {
    namespace fs = std::filesystem;
    const std::string name = path.filename().generic_string();
    const char* const end = name.data() + name.size();
    int descriptor = -1;
    const auto parsed = std::from_chars(name.data(), end, descriptor);
    if (parsed.ec != std::errc{} || parsed.ptr != end) return std::nullopt;
    std::error_code ignored;
    const fs::path directory = fs::canonical(fs::absolute(path, ignored).parent_path(), ignored);
    if (directory == "/dev/fd")
        return OutputTarget{OutputTarget::Kind::descriptor, path.generic_string(), descriptor};
    if (directory.filename() != "fd" || !directory.generic_string().starts_with("/proc/"))
        return std::nullopt;
    const bool is_ours = directory == fs::canonical("/proc/self/fd", ignored) ||
                         directory == fs::canonical("/proc/thread-self/fd", ignored);
    if (is_ours)
        return OutputTarget{OutputTarget::Kind::descriptor, path.generic_string(), descriptor};
    return OutputTarget{OutputTarget::Kind::stream, path.generic_string()};
}

}  // namespace

OutputTarget find_output_target(const std::string& path) {
    namespace fs = std::filesystem;
    constexpr int links_max = 40;  // as in Linux
    // On every system, whether it has this file or not.
    if (path == "/dev/stdout") return {OutputTarget::Kind::descriptor, path, 1};
    fs::path current = path;
    for (int links = 0; links < links_max; ++links) {
        if (const auto open = as_open_file(current)) return *open;
        std::error_code error;
        const fs::file_status status = fs::symlink_status(current, error);
        if (!fs::is_symlink(status)) {
            const bool is_file = !fs::exists(status) || fs::is_regular_file(status);
            return {is_file ? OutputTarget::Kind::file : OutputTarget::Kind::stream,
                    current.generic_string()};
        }
        const fs::path next = fs::read_symlink(current, error);
        if (error) break;
        current = current.parent_path() / next;
    }
    return {OutputTarget::Kind::stream, path};  // opening it reports the error
}

OutputHooks& output_hooks() {
    static OutputHooks hooks;
    return hooks;
}

}  // namespace brokerscope::sim
