#include "sim/platform/files.h"
#include "sim/platform/unix.h"

#include <sys/file.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include <fcntl.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>

namespace brokerscope::sim::platform {

File File::open(const std::string& path, Mode mode, bool is_private) {
    const int flags = mode == Mode::append     ? O_WRONLY | O_APPEND | O_NOCTTY
                      : mode == Mode::existing ? O_RDWR
                      : mode == Mode::create   ? O_RDWR | O_CREAT
                                               : O_RDWR | O_CREAT | O_EXCL;
    return File(::open(path.c_str(), flags | O_CLOEXEC, is_private ? 0600 : 0666));
}

File File::duplicate(int descriptor) { return File(::fcntl(descriptor, F_DUPFD_CLOEXEC, 0)); }

File File::preserve(const std::string& path) { return open(path, Mode::existing); }

File File::lock_folder(const std::string& path, bool waits) {
    File folder(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (folder && ::flock(folder.descriptor_, waits ? LOCK_EX : LOCK_EX | LOCK_NB) != 0)
        return File();
    return folder;
}

File File::claim(const std::string& path) {
    for (;;) {
        File lock = open(path, Mode::create);
        struct stat status{};
        if (!lock || ::flock(lock.descriptor_, LOCK_EX | LOCK_NB) != 0 ||
            ::fstat(lock.descriptor_, &status) != 0)
            return File();
        // Its last owner may have removed it since it was opened.
        if (status.st_nlink == 0) continue;
        lock.temporary_name_ = path;
        return lock;
    }
}

bool File::write(std::int64_t position, core::BytesView bytes, core::BytesView rest) const {
    // The kernel only reads them.
    const auto piece = [](core::BytesView view) {
        return iovec{const_cast<std::byte*>(view.data()), view.size()};
    };
    while (!bytes.empty() || !rest.empty()) {
        const std::array pieces{piece(bytes), piece(rest)};
        const ssize_t written = ::pwritev(descriptor_, pieces.data(), 2, position);
        if (written < 0 && errno == EINTR) continue;
        if (written <= 0) return false;
        position += written;
        const auto done = static_cast<std::size_t>(written);
        rest = rest.subspan(done - std::min(done, bytes.size()));
        bytes = bytes.subspan(std::min(done, bytes.size()));
    }
    return true;
}

std::int64_t File::read(std::int64_t position, std::span<std::byte> into) const {
    std::int64_t done = 0;
    while (!into.empty()) {
        const ssize_t count = ::pread(descriptor_, into.data(), into.size(), position + done);
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return count < 0 ? -1 : done;
        done += count;
        into = into.subspan(static_cast<std::size_t>(count));
    }
    return done;
}

bool File::resize(std::int64_t size) const { return ::ftruncate(descriptor_, size) == 0; }

bool File::sync() const { return ::fsync(descriptor_) == 0; }

void File::copy_owner_and_mode(const std::string& from) const {
    struct stat old{};
    if (::stat(from.c_str(), &old) != 0) return;
    if (::fchown(descriptor_, old.st_uid, old.st_gid) != 0)
        (void)!::fchown(descriptor_, static_cast<uid_t>(-1), old.st_gid);
    ::fchmod(descriptor_, old.st_mode & 0777);
}

std::optional<FileIdentity> identity_of(const std::string& path) {
    struct stat status{};
    if (::stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return std::nullopt;
    return FileIdentity(status.st_dev, status.st_ino);
}

bool may_write(const std::string& path) {
    return ::faccessat(AT_FDCWD, path.c_str(), W_OK, AT_EACCESS) == 0;
}

bool rename(const std::string& from, const std::string& to) {
    return std::rename(from.c_str(), to.c_str()) == 0;
}

bool sync_folder(const std::string& path) {
    const File folder(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    return folder && folder.sync();
}

std::string create_unique_folder(const std::string& prefix) {
    std::string path = prefix + "XXXXXX";
    return ::mkdtemp(path.data()) != nullptr ? path : "";
}

bool overwrite(const std::string& path, const File& source) {
    const int descriptor = ::open(path.c_str(), O_WRONLY | O_CLOEXEC);
    const File target(descriptor);
    const std::int64_t size = source.size();
    if (!target || size < 0 || !reserve_space(descriptor, size)) return false;
    core::Bytes piece(std::size_t{1} << 20);
    sigset_t all, before;
    sigfillset(&all);
    ::pthread_sigmask(SIG_BLOCK, &all, &before);
    bool is_good = true;
    for (std::int64_t at = 0, count = 0; is_good && at < size; at += count) {
        count = source.read(at, piece);
        is_good = count > 0 && target.write(at, {piece.data(), static_cast<std::size_t>(count)});
    }
    is_good = is_good && target.resize(size) && (target.sync() || errno == EINVAL);
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
    return is_good;
}

std::string temporary_folder() {
    const char* named = std::getenv("TMPDIR");
    return named != nullptr && *named != '\0' ? named : "/tmp";
}

}  // namespace brokerscope::sim::platform
