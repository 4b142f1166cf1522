#pragma once
// Real files, where the standard library is not enough. Paths are UTF-8.

#include "core/base/bytes.h"

#include <cstdint>
#include <cstdio>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace brokerscope::sim::platform {

/// An open file, which no child process inherits. A call that fails sets errno.
class File {
public:
    enum class Mode : std::uint8_t {
        existing,
        create,
        create_new,
        append,  ///< only for writing, and the file exists
    };

    /// A negative descriptor is none.
    explicit File(int descriptor = -1) : descriptor_(descriptor) {}
    File(File&& other) noexcept { *this = std::move(other); }
    File& operator=(File&& other) noexcept;
    ~File();

    /// Only its owner may read a new private file. On Windows, the folder decides that.
    static File open(const std::string& path, Mode mode, bool is_private = true);
    static File duplicate(int descriptor);
    /// Creates a private file whose name is `prefix` and some more. It is removed when it closes.
    static File temporary(const std::string& prefix);
    /// Opens a file so that it stays usable after `path` is removed or replaced.
    static File preserve(const std::string& path);
    /// Holds the folder's lock until it closes. EWOULDBLOCK: another process has the lock.
    static File lock_folder(const std::string& path, bool waits);
    /// Creates a lock file, which is removed when it closes. EWOULDBLOCK: another process has it.
    static File claim(const std::string& path);

    explicit operator bool() const { return descriptor_ >= 0; }
    const std::string& temporary_name() const { return temporary_name_; }
    /// Removes a temporary file's name now, if the system allows it, so that a crash leaves
    /// nothing.
    void drop_name();
    /// Hands the file over to a stream for writing; null if that fails.
    std::FILE* to_stream() &&;

    /// Writes all of `bytes`, and then all of `rest`.
    bool write(std::int64_t position, core::BytesView bytes, core::BytesView rest = {}) const;
    /// Returns the count, which is short only at the end of the file, or -1.
    std::int64_t read(std::int64_t position, std::span<std::byte> into) const;
    std::int64_t size() const;
    bool resize(std::int64_t size) const;
    bool sync() const;
    /// As far as this user and the file system allow.
    void copy_owner_and_mode(const std::string& from) const;

private:
    int descriptor_ = -1;
    std::string temporary_name_;
};

/// What `File::lock_folder` creates where a folder itself cannot be locked.
inline constexpr std::string_view lock_file = ".brokerscope-lock";

/// Equal for every spelling of a path and for all links to a file.
using FileIdentity = std::pair<std::uint64_t, std::uint64_t>;
/// Nothing unless it is a regular file.
std::optional<FileIdentity> identity_of(const std::string& path);

// Each of these sets errno if it fails.
bool may_write(const std::string& path);
/// Replaces a file at `to` atomically. Pre: no file at or below either path is open.
bool rename(const std::string& from, const std::string& to);
/// Safe in a signal handler.
bool remove_file(const char* path);
bool sync_folder(const std::string& path);
/// Creates a private folder whose name is `prefix` and some more. Empty if it fails.
std::string create_unique_folder(const std::string& prefix);
/// Overwrites `path` in place, so that neither a full disk nor Ctrl-C leaves half a file.
bool overwrite(const std::string& path, const File& source);

/// $TMPDIR, or the system's folder.
std::string temporary_folder();

}  // namespace brokerscope::sim::platform
