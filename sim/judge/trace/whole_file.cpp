#include "sim/judge/trace/whole_file.h"

#include "sim/judge/trace/output_target.h"

#include <fmt/format.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#ifndef __EMSCRIPTEN__
#include <sys/sendfile.h>
#endif

#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>

namespace brokerscope::sim {

namespace {

/// A name next to `place` that stays within the file system's limit of 255 bytes.
std::string temporary_name(const std::filesystem::path& place, int attempt) {
    constexpr std::size_t stem_bytes_max = 200;
    const std::string stem = place.filename().string().substr(0, stem_bytes_max);
    const std::string suffix = attempt == 0 ? "" : fmt::format("-{}", attempt);
    return (place.parent_path() / fmt::format("{}.{}{}.part", stem, ::getpid(), suffix)).string();
}

/// Overwrites `place` with the contents of `source` and returns errno, or 0. Space is reserved
/// first and signals wait, so that neither a full disk nor Ctrl-C leaves half a file.
#ifdef __EMSCRIPTEN__
int copy_over(int, const std::string&) { return ENOSYS; }  // files in memory can all be renamed
#else
int copy_over(int source, const std::string& place) {
    const off_t size = ::lseek(source, 0, SEEK_END);
    const int target = ::open(place.c_str(), O_WRONLY | O_CLOEXEC);
    if (target < 0) return errno;
    sigset_t all, before;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_BLOCK, &all, &before);
    int error = 0;
    if (size > 0 && ::fallocate(target, FALLOC_FL_KEEP_SIZE, 0, size) != 0 && errno != EOPNOTSUPP)
        error = errno;
    for (off_t at = 0; error == 0 && at < size;) {
        const ssize_t sent = ::sendfile(target, source, &at, static_cast<std::size_t>(size - at));
        if (sent <= 0) error = sent < 0 ? errno : EIO;
    }
    if (error == 0 && ::ftruncate(target, size) != 0) error = errno;
    if (::close(target) != 0 && error == 0) error = errno;
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
    return error;
}
#endif

}  // namespace

WholeFile::WholeFile(const std::string& path) : WholeFile(path, Access::by_umask) {}

WholeFile::WholeFile(const std::string& path, Access access) : path_(path) {
    if (const auto is_input = output_hooks().is_input; is_input != nullptr && is_input(path)) {
        is_input_ = true;
        error_ = EPERM;
        return;
    }
    const OutputTarget target = find_output_target(path);
    place_ = target.path;
    switch (target.kind) {
        case OutputTarget::Kind::file: open_temporary(access); break;
        case OutputTarget::Kind::descriptor:
            (void)std::fflush(stdout);  // earlier output comes first
            adopt(::fcntl(target.descriptor, F_DUPFD_CLOEXEC, 0));
            break;
        case OutputTarget::Kind::stream:
            adopt(::open(place_.c_str(), O_WRONLY | O_APPEND | O_NOCTTY | O_CLOEXEC));
            break;
    }
}

WholeFile::~WholeFile() {
    if (!beside_.empty()) ::unlink(beside_.c_str());
    forget_temporary();
}

void WholeFile::note_error() {
    if (error_ == 0) error_ = errno != 0 ? errno : EIO;
}

void WholeFile::adopt(int descriptor) {
    if (descriptor >= 0) file_.reset(::fdopen(descriptor, "wb"));
    if (file_) return;
    note_error();
    if (descriptor >= 0) ::close(descriptor);
}

void WholeFile::open_temporary(Access access) {
    struct stat old{};
    replaces_ = ::stat(place_.c_str(), &old) == 0;
    // A rename would ignore that the file is write-protected.
    if (replaces_ && ::faccessat(AT_FDCWD, place_.c_str(), W_OK, AT_EACCESS) != 0)
        return note_error();
    const mode_t mode = replaces_ || access == Access::owner_only ? 0600 : 0666;
    constexpr int attempts_max = 100;
    int descriptor = -1;
    int error = EEXIST;
    for (int attempt = 0; error == EEXIST && attempt < attempts_max; ++attempt) {
        beside_ = temporary_name(place_, attempt);
        if (const auto add = output_hooks().add_temporary) add(beside_);
        descriptor = ::open(beside_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
        error = descriptor < 0 ? errno : 0;
        if (descriptor < 0) forget_temporary();
    }
    if (replaces_ && (error == EACCES || error == EPERM || error == EROFS)) {
        copies_in_place_ = true;
        file_.reset(std::tmpfile());
        if (!file_) note_error();
        return;
    }
    error_ = error;
    if (!is_good()) return;
    if (replaces_) {
        // Best effort: only root can give a file away, and some file systems have no modes.
        if (::fchown(descriptor, old.st_uid, old.st_gid) != 0)
            (void)!::fchown(descriptor, static_cast<uid_t>(-1), old.st_gid);
        ::fchmod(descriptor, old.st_mode & 0777);
    }
    adopt(descriptor);
}

void WholeFile::forget_temporary() {
    const auto drop = output_hooks().drop_temporary;
    if (drop != nullptr && !beside_.empty()) drop(beside_);
    beside_.clear();
}

bool WholeFile::write(core::BytesView bytes) {
    if (!is_good() || bytes.empty()) return is_good();
    errno = 0;
    if (std::fwrite(bytes.data(), 1, bytes.size(), file_.get()) != bytes.size()) note_error();
    return is_good();
}

std::expected<void, std::string> WholeFile::finish() {
    errno = 0;
    if (is_good() && std::fflush(file_.get()) != 0) note_error();
    if (is_good() && copies_in_place_) error_ = copy_over(::fileno(file_.get()), place_);
    // Some file systems report a full disk only now. The old file must outlive that.
    if (is_good() && replaces_ && !copies_in_place_ && ::fsync(::fileno(file_.get())) != 0 &&
        errno != EINVAL)
        note_error();
    if (file_ && std::fclose(file_.release()) != 0) note_error();
    if (is_good() && !beside_.empty()) {
        if (std::rename(beside_.c_str(), place_.c_str()) != 0) note_error();
        if (is_good()) forget_temporary();
    }
    if (is_good()) return {};
    const char* const why = is_input_ ? "it is an input of this command" : std::strerror(error_);
    return std::unexpected(fmt::format("{}: cannot write: {}", path_, why));
}

std::expected<void, std::string> write_whole_file(const std::string& path,
                                                  std::string_view content) {
    WholeFile file(path);
    (void)file.write(core::as_bytes(content));
    return file.finish();
}

}  // namespace brokerscope::sim
