#include "sim/scenario/input/input_file.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <system_error>

namespace brokerscope::sim {

namespace {

void (*input_watcher)(const std::string&) = nullptr;

/// 0 for a pipe, which has none.
std::uintmax_t size_of_file(const std::string& path) {
    std::error_code error;
    const std::uintmax_t size = std::filesystem::file_size(path, error);
    return error ? 0 : size;
}

}  // namespace

std::expected<std::string, std::string> read_start_to_update(const std::string& path,
                                                             std::size_t bytes) {
    const auto close = [](std::FILE* open) {
        if (open != stdin) (void)std::fclose(open);
    };
    // Not every system has /dev/stdin. Like that file, this starts over unless it is a pipe.
    const std::unique_ptr<std::FILE, decltype(close)> file(
        path == "/dev/stdin" ? stdin : std::fopen(path.c_str(), "rb"), close);
    if (file.get() == stdin) (void)std::fseek(stdin, 0, SEEK_SET);

    if (!file) return std::unexpected(std::generic_category().message(errno));
    constexpr std::uintmax_t piece_bytes = 64 << 10;
    std::string content;
    // One more byte finds the end of a regular file in the first read.
    for (std::uintmax_t wanted = size_of_file(path) + 1;
         content.size() < bytes && std::feof(file.get()) == 0; wanted = piece_bytes) {
        const std::size_t size = content.size();
        content.resize(size +
                       static_cast<std::size_t>(std::min<std::uintmax_t>(wanted, bytes - size)));
        content.resize(size +
                       std::fread(content.data() + size, 1, content.size() - size, file.get()));
        if (std::ferror(file.get()) != 0)
            return std::unexpected(std::generic_category().message(errno));
    }
    return content;
}

std::expected<std::string, std::string> read_file_to_update(const std::string& path,
                                                            std::size_t bytes_max) {
    if (size_of_file(path) <= bytes_max)
        if (auto content = read_start_to_update(path, bytes_max + 1);
            !content || content->size() <= bytes_max)
            return content;
    return std::unexpected("the file exceeds the limit of " + std::to_string(bytes_max >> 20) +
                           " MiB");
}

std::expected<std::string, std::string> read_input_file(const std::string& path,
                                                        std::size_t bytes_max) {
    if (input_watcher != nullptr) input_watcher(path);
    return read_file_to_update(path, bytes_max);
}

std::expected<std::string, std::string> read_input_start(const std::string& path,
                                                         std::size_t bytes) {
    if (input_watcher != nullptr) input_watcher(path);
    return read_start_to_update(path, bytes);
}

void watch_input_files(void (*on_input)(const std::string& path)) { input_watcher = on_input; }

}  // namespace brokerscope::sim
