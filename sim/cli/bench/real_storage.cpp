#include "sim/cli/bench/real_storage.h"
#include "sim/platform/files.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>
#include <utility>

namespace brokerscope::sim {

namespace {

namespace fs = std::filesystem;

core::StorageError error_of(int number) {
    switch (number) {
        case ENOENT:
        case ENOTDIR: return core::StorageError::not_found;
        case EEXIST: return core::StorageError::exists;
        case ENOSPC: return core::StorageError::full;
        default: return core::StorageError::io;
    }
}

std::unexpected<core::StorageError> failed() { return std::unexpected(error_of(errno)); }
std::unexpected<core::StorageError> failed(const std::error_code& error) {
    return std::unexpected(error_of(error.default_error_condition().value()));
}

class StoredFile final : public core::File {
public:
    explicit StoredFile(platform::File file) : file_(std::move(file)), size_(file_.size()) {}

    core::StorageResult<void> write(std::int64_t position, core::BytesView bytes,
                                    core::BytesView rest) override {
        if (!file_.write(position, bytes, rest)) return failed();
        if (!bytes.empty() || !rest.empty())
            size_ = std::max<std::int64_t>(size_, position + std::ssize(bytes) + std::ssize(rest));
        return {};
    }
    core::StorageResult<core::Bytes> read(std::int64_t position, std::int64_t count) override {
        core::Bytes bytes(
            static_cast<std::size_t>(std::clamp<std::int64_t>(size_ - position, 0, count)));
        if (file_.read(position, bytes) != std::ssize(bytes)) return failed();
        return bytes;
    }
    core::StorageResult<void> truncate(std::int64_t size) override {
        if (!file_.resize(size)) return failed();
        size_ = size;
        return {};
    }
    core::StorageResult<void> sync() override {
        if (!file_.sync()) return failed();
        return {};
    }
    std::int64_t size() const override { return size_; }

private:
    platform::File file_;
    std::int64_t size_;
};

}  // namespace

std::string RealStorage::real_path(std::string_view path) const {
    ASSERT(!path.starts_with('/') && path.find("..") == std::string_view::npos,
           "a path below the root");
    return path.empty() ? root_ : root_ + '/' + std::string(path);
}

core::StorageResult<std::unique_ptr<core::File>> RealStorage::open(std::string_view path,
                                                                   core::OpenMode mode) {
    const std::string real = real_path(path);

    if (mode != core::OpenMode::existing) {
        std::error_code error;
        fs::create_directories(fs::path(real).parent_path(), error);
        if (error) return failed(error);
    }
    using Mode = platform::File::Mode;
    auto file = platform::File::open(real, mode == core::OpenMode::existing     ? Mode::existing
                                           : mode == core::OpenMode::create_new ? Mode::create_new
                                                                                : Mode::create);
    if (!file) return failed();
    return std::make_unique<StoredFile>(std::move(file));
}

core::StorageResult<void> RealStorage::remove(std::string_view path) {
    if (!platform::remove_file(real_path(path).c_str())) return failed();
    return {};
}

core::StorageResult<void> RealStorage::rename(std::string_view from, std::string_view to) {
    if (!platform::rename(real_path(from), real_path(to))) return failed();
    return {};
}

core::StorageResult<void> RealStorage::remove_directory(std::string_view path) {
    std::error_code error;
    fs::remove_all(real_path(path), error);
    if (error) return failed(error);
    return {};
}

core::StorageResult<std::vector<std::string>> RealStorage::list(std::string_view directory) {
    std::vector<std::string> names;
    std::error_code error;
    fs::directory_iterator entry(real_path(directory), error);
    for (; !error && entry != fs::directory_iterator(); entry.increment(error))
        names.push_back(entry->path().filename().generic_string());
    if (error && error_of(error.default_error_condition().value()) != core::StorageError::not_found)
        return failed(error);
    std::ranges::sort(names);
    return names;
}

core::StorageResult<void> RealStorage::sync_directory(std::string_view directory) {
    if (!platform::sync_folder(real_path(directory))) return failed();
    return {};
}

}  // namespace brokerscope::sim
