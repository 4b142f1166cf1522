#include "sim/scenario/input/input_file.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <memory>
#include <system_error>

namespace brokerscope::sim {

namespace {

void (*input_watcher)(const std::string&) = nullptr;

/// Reads in pieces, because a pipe has no size.
std::expected<std::string, std::string> read_host_file(const std::string& path,
                                                       std::size_t bytes_max) {
    constexpr std::size_t piece_bytes = std::size_t{64} << 10;
    const auto close = [](std::FILE* open) {
        if (open != stdin) (void)std::fclose(open);
    };
    // Not every system has /dev/stdin. Like that file, this starts over unless it is a pipe.
    const std::unique_ptr<std::FILE, decltype(close)> file(
        path == "/dev/stdin" ? stdin : std::fopen(path.c_str(), "rb"), close);
    if (file.get() == stdin) (void)std::fseek(stdin, 0, SEEK_SET);

    if (!file) return std::unexpected(std::generic_category().message(errno));
    std::string bytes;
    while (bytes.size() < bytes_max && std::feof(file.get()) == 0) {
        const std::size_t size = bytes.size();
        bytes.resize(size + std::min(piece_bytes, bytes_max - size));
        bytes.resize(size + std::fread(bytes.data() + size, 1, bytes.size() - size, file.get()));
        if (std::ferror(file.get()) != 0)
            return std::unexpected(std::generic_category().message(errno));
    }
    return bytes;
}

}  // namespace

std::expected<std::string, std::string> read_input_file(const std::string& path,
                                                        std::size_t bytes_max) {
    if (input_watcher != nullptr) input_watcher(path);
    return read_host_file(path, bytes_max);
}

std::expected<std::string, std::string> read_file_to_update(const std::string& path) {
    return read_host_file(path, std::string::npos);
}

void watch_input_files(void (*on_input)(const std::string& path)) { input_watcher = on_input; }

}  // namespace brokerscope::sim
