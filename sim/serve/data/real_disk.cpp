#include "sim/serve/data/real_disk.h"

#include "core/base/assert.h"
#include "sim/judge/trace/files/whole_file.h"
#include "sim/platform/files.h"
#include "sim/serve/data/identity.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <fstream>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace fs = std::filesystem;

namespace {

/// A cluster can have more files than a process may keep open.
constexpr std::size_t open_files_max = 256;
constexpr std::int64_t copy_bytes = 1 << 20;
constexpr std::string_view wipes_file = ".wipes";

using Mode = platform::File::Mode;

class RealFile;

class RealDisk final : public DiskBacking {
public:
    RealDisk(const fs::path& node, std::string mount, RealSyncs& syncs,
             std::function<void(const std::string&)> halt)
        : node_(node),
          mount_(std::move(mount)),
          root_(mount_.empty() ? node : place_of(mount_)),
          syncs_(syncs),
          halt_(std::move(halt)) {}

    std::map<std::string, std::int64_t> files() override;
    std::shared_ptr<FileBacking> open(const std::string& path) override;
    void remove(const std::string& path) override;
    void rename(const std::string& from, const std::string& to) override;
    /// Its own name may be new, too.
    void sync_directory(const std::string& path) override {
        if (!syncs_.has_started) return;
        const fs::path folder = (place_of(path) / "").parent_path();
        for (const fs::path& one : {folder, folder.parent_path()})
            require(
                platform::sync_folder(one.generic_string()) || errno == ENOENT || errno == EINVAL,
                path);
    }
    std::int32_t wipes() const override {
        std::int32_t count = 0;
        std::ifstream(root_ / wipes_file) >> count;
        return count;
    }
    void set_wipes(std::int32_t count) override {
        if (const auto done =
                write_whole_file((root_ / wipes_file).generic_string(), std::to_string(count));
            !done)
            halt_(done.error());
    }

private:
    friend RealFile;

    fs::path place_of(const std::string& path) const {
        return node_ / fs::path(path).relative_path();
    }
    void require(bool is_done, const std::string& path) const {
        if (!is_done)
            halt_(fmt::format("{}: {}", place_of(path).generic_string(), std::strerror(errno)));
        ASSERT(is_done, "halt ends the process");
    }
    platform::File open_descriptor(const std::string& path, Mode mode);
    void start_syncs();
    void remove_empty_parents(const std::string& path) const {
        std::error_code ignored;
        for (fs::path at = place_of(path).parent_path();
             at != root_ && at != node_ && fs::is_directory(fs::symlink_status(at, ignored)) &&
             fs::remove(at, ignored);)
            at = at.parent_path();
    }

    fs::path node_;
    std::string mount_;
    fs::path root_;
    RealSyncs& syncs_;
    std::function<void(const std::string&)> halt_;
    std::map<std::string, std::shared_ptr<RealFile>> named_;
    std::size_t opened_ = 0;  ///< since all were closed
};

/// Without a name, it lives on through its descriptor.
class RealFile final : public FileBacking, public std::enable_shared_from_this<RealFile> {
public:
    RealFile(RealDisk& disk, std::string path)
        : disk_(disk), path_(std::move(path)), file_(disk.open_descriptor(path_, Mode::create)) {}

    void write(std::int64_t position, core::BytesView bytes) override {
        is_synced_ = false;
        disk_.require(descriptor().write(position, bytes), path_);
    }
    core::Bytes read(std::int64_t position, std::int64_t count) override {
        core::Bytes bytes(static_cast<std::size_t>(count));
        errno = ENODATA;  // if another program has shortened the file
        disk_.require(descriptor().read(position, bytes) == count, path_);
        return bytes;
    }
    void resize(std::int64_t size) override {
        is_synced_ = false;
        disk_.require(descriptor().resize(size), path_);
    }
    void sync() override {
        if (std::exchange(is_synced_, true)) return;
        if (disk_.syncs_.has_started)
            disk_.require(descriptor().sync(), path_);
        else if (!disk_.syncs_.is_closing && path_.ends_with(".log") &&
                 !path_.contains("__cluster_metadata"))
            disk_.start_syncs();
    }
    void restore(const std::string& path) override {
        RealFile copy(disk_, path);
        const std::int64_t size = descriptor().size();
        for (std::int64_t at = 0; at < size; at += copy_bytes)
            copy.write(at, read(at, std::min(copy_bytes, size - at)));
        path_ = path;
        file_ = std::move(copy.file_);
        disk_.named_[path] = shared_from_this();
    }

private:
    friend RealDisk;

    /// Call it before the file loses its name.
    void preserve() {
        file_ = platform::File::preserve(disk_.place_of(path_).generic_string());
        disk_.require(static_cast<bool>(file_), path_);
    }
    const platform::File& descriptor() {
        if (!file_) file_ = disk_.open_descriptor(path_, Mode::existing);
        return file_;
    }

    RealDisk& disk_;
    std::string path_;
    platform::File file_;
    bool is_synced_ = true;
};

platform::File RealDisk::open_descriptor(const std::string& path, Mode mode) {
    if (++opened_ > open_files_max) {
        for (const auto& [name, file] : named_) file->file_ = platform::File();
        opened_ = 0;
    }
    const fs::path place = place_of(path);
    std::error_code error;
    if (mode == Mode::create) fs::create_directories(place.parent_path(), error);
    errno = error.value();
    platform::File file =
        error ? platform::File() : platform::File::open(place.generic_string(), mode);
    require(static_cast<bool>(file), path);
    return file;
}

void RealDisk::start_syncs() {
    syncs_.has_started = true;
    std::error_code error;
    for (fs::recursive_directory_iterator at(syncs_.folder, error), end; !error && at != end;
         at.increment(error)) {
        const std::string path = at->path().generic_string();
        // What cannot be opened for writing is not the server's.
        if (at->is_directory(error))
            (void)platform::sync_folder(path);
        else if (const auto file = platform::File::open(path, Mode::existing); file && !file.sync())
            halt_(fmt::format("{}: {}", path, std::strerror(errno)));
    }
    (void)platform::sync_folder(syncs_.folder.generic_string());
}

std::map<std::string, std::int64_t> RealDisk::files() {
    std::map<std::string, std::int64_t> sizes;
    std::error_code error;
    fs::create_directories(root_, error);
    if (!error)
        for (fs::recursive_directory_iterator at(root_, error), end; !error && at != end;
             at.increment(error))
            if (at->is_regular_file(error) && at->path() != root_ / wipes_file &&
                at->path() != node_ / data::identity_file)
                sizes[(mount_ / at->path().lexically_relative(root_)).generic_string()] =
                    static_cast<std::int64_t>(at->file_size(error));
    errno = error.value();
    require(!error, mount_);
    return sizes;
}

std::shared_ptr<FileBacking> RealDisk::open(const std::string& path) {
    const auto file = std::make_shared<RealFile>(*this, path);
    const bool is_new = named_.emplace(path, file).second;
    ASSERT(is_new);
    return file;
}

void RealDisk::remove(const std::string& path) {
    named_.at(path)->preserve();
    named_.erase(path);
    require(platform::remove_file(place_of(path).generic_string().c_str()), path);
    remove_empty_parents(path);
}

void RealDisk::rename(const std::string& from, const std::string& to) {
    if (const auto replaced = named_.extract(to)) replaced.mapped()->preserve();
    std::vector<std::string> moved;
    if (named_.contains(from)) moved.push_back(from);
    for (auto at = named_.lower_bound(from + '/');
         at != named_.end() && at->first.starts_with(from + '/'); ++at)
        moved.push_back(at->first);
    std::error_code ignored;
    fs::create_directories(place_of(to).parent_path(), ignored);
    if (!named_.contains(from) && fs::is_directory(place_of(to), ignored) &&
        !fs::remove(place_of(to), ignored)) {
        // A simulated disk merges two directories.
        for (const std::string& path : moved) rename(path, to + path.substr(from.size()));
        return;
    }
    for (const std::string& path : moved) named_.at(path)->file_ = platform::File();
    require(platform::rename(place_of(from).generic_string(), place_of(to).generic_string()), to);
    for (const std::string& path : moved) {
        auto entry = named_.extract(path);
        entry.key() = entry.mapped()->path_ = to + path.substr(from.size());
        named_.insert(std::move(entry));
    }
    remove_empty_parents(from);
}

}  // namespace

std::shared_ptr<DiskBacking> make_real_disk(const fs::path& node, std::string mount,
                                            RealSyncs& syncs,
                                            std::function<void(const std::string&)> halt) {
    return std::make_shared<RealDisk>(node, std::move(mount), syncs, std::move(halt));
}

}  // namespace brokerscope::sim
