#include "sim/platform/files.h"

#include <fmt/format.h>

#include <fcntl.h>
#include <io.h>
#include <windows.h>
#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <random>

namespace brokerscope::sim::platform {

namespace {

constexpr DWORD share_all = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
constexpr DWORD read_write = GENERIC_READ | GENERIC_WRITE;
constexpr std::size_t transfer_max = 1 << 30;

/// Sets errno from the last error, and returns false.
bool fail() {
    switch (GetLastError()) {
        case ERROR_FILE_NOT_FOUND:
        case ERROR_PATH_NOT_FOUND: errno = ENOENT; break;
        case ERROR_FILE_EXISTS:
        case ERROR_ALREADY_EXISTS: errno = EEXIST; break;
        case ERROR_DISK_FULL:
        case ERROR_HANDLE_DISK_FULL: errno = ENOSPC; break;
        case ERROR_ACCESS_DENIED:
        case ERROR_WRITE_PROTECT: errno = EACCES; break;
        case ERROR_SHARING_VIOLATION: errno = EBUSY; break;
        case ERROR_INVALID_NAME: errno = EINVAL; break;
        case ERROR_FILENAME_EXCED_RANGE: errno = ENAMETOOLONG; break;
        default: errno = EIO;
    }
    return false;
}

std::wstring wide(const std::string& path) { return std::filesystem::path(path).wstring(); }

File open_handle(const std::string& path, DWORD access, DWORD share, DWORD creation,
                 DWORD flags = 0) {
    const HANDLE handle =
        CreateFileW(wide(path).c_str(), access, share, nullptr, creation, flags, nullptr);
    if (handle != INVALID_HANDLE_VALUE)
        return File(_open_osfhandle(reinterpret_cast<std::intptr_t>(handle), _O_BINARY));
    fail();
    return File();
}

// NOLINTNEXTLINE(performance-no-int-to-ptr): the C library returns handles so
HANDLE handle_of(int descriptor) { return reinterpret_cast<HANDLE>(_get_osfhandle(descriptor)); }

OVERLAPPED overlapped_at(std::int64_t position) {
    OVERLAPPED at{};
    at.Offset = static_cast<DWORD>(position);
    at.OffsetHigh = static_cast<DWORD>(position >> 32);
    return at;
}

bool copy_contents(const File& from, const File& to) {
    core::Bytes piece(std::size_t{1} << 16);
    for (std::int64_t at = 0, count = 0; from && to; at += count) {
        count = from.read(at, piece);
        if (count <= 0) return count == 0 && to.resize(at);
        if (!to.write(at, {piece.data(), static_cast<std::size_t>(count)})) break;
    }
    return false;
}

std::string unique_name(const std::string& prefix) {
    std::random_device random;
    return fmt::format("{}{:08x}{:08x}", prefix, random(), random());
}

}  // namespace

File File::open(const std::string& path, Mode mode, bool) {
    return open_handle(path, mode == Mode::append ? FILE_APPEND_DATA | SYNCHRONIZE : read_write,
                       share_all,
                       mode == Mode::create_new ? CREATE_NEW
                       : mode == Mode::create   ? OPEN_ALWAYS
                                                : OPEN_EXISTING);
}

File File::duplicate(int descriptor) { return File(_dup(descriptor)); }

/// An open file cannot be replaced, nor its folder renamed, so this is a copy.
File File::preserve(const std::string& path) {
    File copy = open_handle(unique_name(temporary_folder() + "/brokerscope-"), read_write, 0,
                            CREATE_NEW, FILE_FLAG_DELETE_ON_CLOSE | FILE_ATTRIBUTE_TEMPORARY);
    if (!copy_contents(open(path, Mode::existing), copy)) return File();
    return copy;
}

File File::lock_folder(const std::string& path, bool waits) {
    for (;; Sleep(10)) {
        File lock = open_handle(fmt::format("{}/{}", path, lock_file), GENERIC_READ, 0, OPEN_ALWAYS,
                                FILE_ATTRIBUTE_HIDDEN);
        if (lock || errno != EBUSY) return lock;
        errno = EWOULDBLOCK;
        if (!waits) return lock;
    }
}

File File::claim(const std::string& path) {
    File lock = open_handle(path, read_write, 0, OPEN_ALWAYS,
                            FILE_FLAG_DELETE_ON_CLOSE | FILE_ATTRIBUTE_HIDDEN);
    if (!lock && errno == EBUSY) errno = EWOULDBLOCK;
    return lock;
}

bool File::write(std::int64_t position, core::BytesView bytes, core::BytesView rest) const {
    for (DWORD count = 0; !bytes.empty(); bytes = bytes.subspan(count), position += count) {
        OVERLAPPED at = overlapped_at(position);
        if (!WriteFile(handle_of(descriptor_), bytes.data(),
                       static_cast<DWORD>(std::min(bytes.size(), transfer_max)), &count, &at))
            return fail();
    }
    return rest.empty() || write(position, rest);
}

std::int64_t File::read(std::int64_t position, std::span<std::byte> into) const {
    std::int64_t done = 0;
    for (DWORD count = 1; count > 0 && !into.empty(); into = into.subspan(count), done += count) {
        OVERLAPPED at = overlapped_at(position + done);
        if (!ReadFile(handle_of(descriptor_), into.data(),
                      static_cast<DWORD>(std::min(into.size(), transfer_max)), &count, &at))
            return GetLastError() == ERROR_HANDLE_EOF || fail() ? done : -1;
    }
    return done;
}

bool File::resize(std::int64_t size) const {
    FILE_END_OF_FILE_INFO end{.EndOfFile = {.QuadPart = size}};
    return SetFileInformationByHandle(handle_of(descriptor_), FileEndOfFileInfo, &end,
                                      sizeof end) ||
           fail();
}

bool File::sync() const { return FlushFileBuffers(handle_of(descriptor_)) || fail(); }

/// A file inherits its folder's permissions.
void File::copy_owner_and_mode(const std::string&) const {}

std::optional<FileIdentity> identity_of(const std::string& path) {
    const HANDLE handle =
        CreateFileA(path.c_str(), 0, share_all, nullptr, OPEN_EXISTING, 0, nullptr);
    if (handle == INVALID_HANDLE_VALUE) return std::nullopt;
    BY_HANDLE_FILE_INFORMATION about{};
    const bool is_known =
        GetFileType(handle) == FILE_TYPE_DISK && GetFileInformationByHandle(handle, &about);
    CloseHandle(handle);
    if (!is_known) return std::nullopt;
    return FileIdentity(about.dwVolumeSerialNumber,
                        std::uint64_t{about.nFileIndexHigh} << 32 | about.nFileIndexLow);
}

bool may_write(const std::string& path) { return _waccess(wide(path).c_str(), W_OK) == 0; }

bool rename(const std::string& from, const std::string& to) {
    // A virus scanner keeps a new file open for a moment.
    for (int attempts = 50;
         !MoveFileExW(wide(from).c_str(), wide(to).c_str(), MOVEFILE_REPLACE_EXISTING); Sleep(20)) {
        fail();
        if (--attempts == 0 || (errno != EBUSY && errno != EACCES)) return false;
    }
    return true;
}

/// NTFS journals its names, and has no such call.
bool sync_folder(const std::string&) { return true; }

std::string create_unique_folder(const std::string& prefix) {
    const std::string path = unique_name(prefix);
    return CreateDirectoryW(wide(path).c_str(), nullptr) || fail() ? path : "";
}

bool overwrite(const std::string& path, const File& source) {
    const File target = File::open(path, File::Mode::existing);
    return target && target.resize(std::max(target.size(), source.size())) &&
           copy_contents(source, target);
}

std::string temporary_folder() {
    const char* named = std::getenv("TMPDIR");
    std::error_code ignored;
    return (named != nullptr && *named != '\0'
                ? std::filesystem::path(named)
                : (std::filesystem::temp_directory_path(ignored) / "").parent_path())
        .generic_string();
}

}  // namespace brokerscope::sim::platform
