#include "sim/serve/data/folder_reader.h"

#include "core/log/checkpoint_file.h"
#include "sim/platform/files.h"
#include "sim/platform/system.h"

#include <algorithm>
#include <cstring>
#include <fstream>
#include <future>
#include <memory>
#include <sstream>

namespace brokerscope::sim::data {

namespace fs = std::filesystem;

bool FolderReader::exists(const std::string& path) const {
    std::error_code ignored;
    return fs::exists(root_ / path, ignored);
}

std::map<std::string, std::int64_t> FolderReader::files_in(const std::string& folder) const {
    std::map<std::string, std::int64_t> sizes;
    std::error_code error;
    for (fs::directory_iterator at(root_ / folder, error), end; !error && at != end;
         at.increment(error)) {
        std::error_code no_file;
        if (const std::uintmax_t size = at->file_size(no_file); !no_file)
            sizes[at->path().filename().generic_string()] = static_cast<std::int64_t>(size);
    }
    return sizes;
}

std::vector<std::string> FolderReader::folders_in(const std::string& folder) const {
    std::vector<std::string> names;
    std::error_code error;
    for (fs::directory_iterator at(root_ / folder, error), end; !error && at != end;
         at.increment(error))
        if (std::error_code ignored; at->is_directory(ignored))
            names.push_back(at->path().filename().generic_string());
    std::ranges::sort(names);
    return names;
}

std::optional<std::string> FolderReader::text_of(const std::string& path) const {
    const std::ifstream file(root_ / path, std::ios::binary);
    if (!file) return std::nullopt;
    std::ostringstream text;
    text << file.rdbuf();
    return std::move(text).str();
}

std::vector<std::vector<std::string>> FolderReader::checkpoint_entries(const std::string& path,
                                                                       std::size_t words) const {
    std::istringstream lines(text_of(path).value_or(""));
    std::string version;
    std::string count;
    if (!std::getline(lines, version) || version != "0" || !std::getline(lines, count)) return {};
    std::vector<std::vector<std::string>> entries;
    for (std::string line; std::getline(lines, line);) {
        const std::vector<std::string_view> parts = core::words_of(line);
        // The last two are numbers in every checkpoint.
        if (parts.size() != words || core::number_of(parts[words - 2]).value_or(-1) < 0 ||
            core::number_of(parts.back()).value_or(-1) < 0)
            return {};
        entries.emplace_back(parts.begin(), parts.end());
    }
    if (core::number_of(count) != std::ssize(entries)) return {};
    return entries;
}

core::StoredFile FolderReader::open(const std::string& path, std::int64_t size,
                                    std::string& error) const {
    const auto file = std::make_shared<platform::File>(
        platform::File::open(shown(path), platform::File::Mode::existing));
    if (!*file) error = std::strerror(errno);
    return {.name = path.substr(path.rfind('/') + 1),
            .size = size,
            .read = [this, file, &error](std::int64_t position, std::int64_t count) {
                core::Bytes bytes(static_cast<std::size_t>(count));
                if (is_stopped_ || !*file) return bytes;
                errno = ENODATA;  // if another program has shortened the file
                if (file->read(position, bytes) != count) error = std::strerror(errno);
                bytes_read_ += count;
                return bytes;
            }};
}

void FolderReader::for_each(std::size_t count, const std::function<void(std::size_t)>& work) {
    std::atomic<std::size_t> next = 0;
    const auto take_turns = [&] {
        for (std::size_t index = next++; index < count && !is_stopped_; index = next++) work(index);
    };
    constexpr std::size_t threads_max = 8;
    const auto cores = static_cast<std::size_t>(std::max(1, platform::usable_cores()));
    std::vector<std::future<void>> workers(std::min({count, cores, threads_max}));
    for (std::future<void>& worker : workers) worker = std::async(std::launch::async, take_turns);
    for (std::future<void>& worker : workers) {
        while (worker.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready)
            if (on_progress_ && !on_progress_(bytes_read_)) is_stopped_ = true;
        worker.get();
    }
}

}  // namespace brokerscope::sim::data
