#include "sim/world/database/storage_vfs.h"

#include "sim/world/database/sqlite_lock.h"

#include <algorithm>
#include <memory>
#include <new>
#include <string>

namespace brokerscope::sim {

using core::StorageError;

namespace {

constexpr const char* vfs_name = "brokerscope";
constexpr int path_bytes_max = 512;
/// Noon of 24 November 4714 BC to 1970, the beginning of SQLite's calendar, in milliseconds.
constexpr sqlite3_int64 julian_epoch_ms = 210'866'760'000'000;

std::string_view directory_of(std::string_view path) {
    const std::size_t slash = path.rfind('/');
    return slash == std::string_view::npos ? std::string_view{} : path.substr(0, slash);
}

}  // namespace

/// SQLite allocates it, `open_file` makes it, xClose ends it.
struct StorageVfs::OpenFile : sqlite3_file {
    StorageVfs& vfs;
    std::string path;
    std::unique_ptr<core::File> file;
    /// The name may not be durable yet; the next sync sees to it.
    bool syncs_directory = false;
    bool is_temporary = false;

    static OpenFile& of(sqlite3_file* file) { return *static_cast<OpenFile*>(file); }

    int read(void* into, int count, sqlite3_int64 position);
    int write(const void* from, int count, sqlite3_int64 position);
    int sync();
    int close();
};

int StorageVfs::OpenFile::read(void* into, int count, sqlite3_int64 position) {
    const auto bytes = file->read(position, count);
    if (!bytes) return vfs.code_of(bytes.error(), SQLITE_IOERR_READ);
    auto* const begin = static_cast<std::byte*>(into);
    std::fill(std::copy_n(bytes->data(), bytes->size(), begin), begin + count, std::byte{0});
    return std::ssize(*bytes) == count ? SQLITE_OK : SQLITE_IOERR_SHORT_READ;
}

int StorageVfs::OpenFile::write(const void* from, int count, sqlite3_int64 position) {
    const core::BytesView bytes{static_cast<const std::byte*>(from),
                                static_cast<std::size_t>(count)};
    const auto done = file->write(position, bytes);
    return done ? SQLITE_OK : vfs.code_of(done.error(), SQLITE_IOERR_WRITE);
}

int StorageVfs::OpenFile::sync() {
    if (const auto done = file->sync(); !done) return vfs.code_of(done.error(), SQLITE_IOERR_FSYNC);
    if (!std::exchange(syncs_directory, false)) return SQLITE_OK;
    return vfs.sync_directory_of(path.c_str());
}

int StorageVfs::OpenFile::close() {
    StorageVfs& owner = vfs;
    const std::string name = is_temporary ? path : std::string();
    std::destroy_at(this);
    if (!name.empty()) owner.remove(name.c_str(), false);
    return SQLITE_OK;
}

const sqlite3_io_methods& StorageVfs::io_methods() {
    static constexpr sqlite3_io_methods methods{
        .iVersion = 1,
        .xClose = [](sqlite3_file* file) { return OpenFile::of(file).close(); },
        .xRead = [](sqlite3_file* file, void* into, int count,
                    sqlite3_int64 at) { return OpenFile::of(file).read(into, count, at); },
        .xWrite = [](sqlite3_file* file, const void* from, int count,
                     sqlite3_int64 at) { return OpenFile::of(file).write(from, count, at); },
        .xTruncate =
            [](sqlite3_file* file, sqlite3_int64 size) {
                OpenFile& self = OpenFile::of(file);
                const auto done = self.file->truncate(size);
                return done ? SQLITE_OK : self.vfs.code_of(done.error(), SQLITE_IOERR_TRUNCATE);
            },
        .xSync = [](sqlite3_file* file, int) { return OpenFile::of(file).sync(); },
        .xFileSize =
            [](sqlite3_file* file, sqlite3_int64* size) {
                *size = OpenFile::of(file).file->size();
                return SQLITE_OK;
            },
        .xLock = [](sqlite3_file*, int) { return SQLITE_OK; },
        .xUnlock = [](sqlite3_file*, int) { return SQLITE_OK; },
        .xCheckReservedLock =
            [](sqlite3_file*, int* is_reserved) {
                *is_reserved = 0;
                return SQLITE_OK;
            },
        .xFileControl = [](sqlite3_file*, int, void*) { return SQLITE_NOTFOUND; },
        .xSectorSize = [](sqlite3_file*) { return 4096; },
        // A write that does not survive leaves what lies beside it as it was.
        .xDeviceCharacteristics = [](sqlite3_file*) { return SQLITE_IOCAP_POWERSAFE_OVERWRITE; },
    };
    return methods;
}

StorageVfs::StorageVfs(core::Env& env) : env_(env) {
    vfs_.iVersion = 2;
    vfs_.szOsFile = sizeof(OpenFile);
    vfs_.mxPathname = path_bytes_max;
    vfs_.zName = vfs_name;
    vfs_.pAppData = this;
    vfs_.xOpen = [](sqlite3_vfs* vfs, const char* path, sqlite3_file* file, int flags, int* out) {
        return of(vfs).open_file(path, file, flags, out);
    };
    vfs_.xDelete = [](sqlite3_vfs* vfs, const char* path, int is_synced) {
        return of(vfs).remove(path, is_synced != 0);
    };
    vfs_.xAccess = [](sqlite3_vfs* vfs, const char* path, int, int* answer) {
        bool exists = false;
        const int code = of(vfs).look(path, exists);
        *answer = exists ? 1 : 0;
        return code;
    };
    vfs_.xFullPathname = [](sqlite3_vfs*, const char* path, int size, char* full) {
        const std::string_view name = path;
        if (std::ssize(name) >= size) return SQLITE_CANTOPEN;
        *std::ranges::copy(name, full).out = '\0';
        return SQLITE_OK;
    };
    vfs_.xRandomness = [](sqlite3_vfs* vfs, int count, char* bytes) {
        core::RandomStream& random = of(vfs).env_.random("sqlite");
        std::generate_n(bytes, count, [&] { return static_cast<char>(random.next()); });
        return count;
    };
    // Nobody waits here: there is no lock to wait for.
    vfs_.xSleep = [](sqlite3_vfs*, int microseconds) { return microseconds; };
    vfs_.xCurrentTimeInt64 = [](sqlite3_vfs* vfs, sqlite3_int64* now) {
        *now = julian_epoch_ms + of(vfs).env_.clock().wall().value;
        return SQLITE_OK;
    };
    vfs_.xGetLastError = [](sqlite3_vfs*, int, char*) { return 0; };
}

int StorageVfs::open(const char* path, sqlite3** database) {
    // SQLite finds a VFS by name, in a list that the whole program shares: ours stands in it for as
    // long as this call takes. The database keeps the address.
    const SqliteLock lock;
    int code = sqlite3_vfs_register(&vfs_, 0);
    ASSERT(code == SQLITE_OK);
    constexpr int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX |
                          SQLITE_OPEN_PRIVATECACHE | SQLITE_OPEN_EXRESCODE;
    code = sqlite3_open_v2(path, database, flags, vfs_name);
    sqlite3_vfs_unregister(&vfs_);
    return code;
}

int StorageVfs::code_of(StorageError error, int otherwise) {
    if (error == StorageError::gone) is_gone_ = true;
    return error == StorageError::full ? SQLITE_FULL : otherwise;
}

int StorageVfs::open_file(const char* path, sqlite3_file* file, int flags, int* flags_out) {
    file->pMethods = nullptr;
    const bool is_temporary = path == nullptr;
    const std::string name =
        is_temporary ? "temporary-" + std::to_string(++temporary_files_) : std::string(path);
    const bool creates = (flags & SQLITE_OPEN_CREATE) != 0;
    const bool is_new = (flags & SQLITE_OPEN_EXCLUSIVE) != 0;
    const auto mode = !creates ? core::OpenMode::existing
                      : is_new ? core::OpenMode::create_new
                               : core::OpenMode::create_or_open;
    auto opened = env_.storage().open(name, mode);
    if (!opened) return code_of(opened.error(), SQLITE_CANTOPEN);
    constexpr int journals = SQLITE_OPEN_MAIN_JOURNAL | SQLITE_OPEN_SUPER_JOURNAL;
    auto* const made =
        new (file) OpenFile{{},
                            *this,
                            name,
                            std::move(*opened),
                            creates && (flags & journals) != 0,
                            is_temporary || (flags & SQLITE_OPEN_DELETEONCLOSE) != 0};
    made->pMethods = &io_methods();
    if (flags_out) *flags_out = flags;
    return SQLITE_OK;
}

int StorageVfs::remove(const char* path, bool is_synced) {
    const auto done = env_.storage().remove(path);
    if (!done && done.error() == StorageError::not_found) return SQLITE_IOERR_DELETE_NOENT;
    if (!done) return code_of(done.error(), SQLITE_IOERR_DELETE);
    return is_synced ? sync_directory_of(path) : SQLITE_OK;
}

int StorageVfs::sync_directory_of(const char* path) {
    const auto done = env_.storage().sync_directory(directory_of(path));
    return done ? SQLITE_OK : code_of(done.error(), SQLITE_IOERR_DIR_FSYNC);
}

int StorageVfs::look(const char* path, bool& exists) {
    const auto file = env_.storage().open(path, core::OpenMode::existing);
    if (!file && file.error() != StorageError::not_found)
        return code_of(file.error(), SQLITE_IOERR_ACCESS);
    exists = file && (*file)->size() > 0;
    return SQLITE_OK;
}

}  // namespace brokerscope::sim
