#include "sim/judge/trace/files/whole_file.h"

#include "core/base/utf8.h"
#include "sim/judge/trace/files/output_target.h"
#include "sim/platform/files.h"
#include "sim/platform/system.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

namespace brokerscope::sim {

namespace {

/// A name next to `place` that stays within the file system's limit of 255 bytes.
std::string temporary_name(const std::filesystem::path& place, int attempt) {
    constexpr std::size_t stem_bytes_max = 200;
    // Some file systems reject half a UTF-8 character.
    const std::string stem(core::first_bytes(place.filename().generic_string(), stem_bytes_max));
    const std::string suffix = attempt == 0 ? "" : fmt::format("-{}", attempt);
    return (place.parent_path() /
            fmt::format("{}.{}{}.part", stem, platform::this_process(), suffix))
        .generic_string();
}

void restrict_access(const std::string& path, WholeFile::Access access) {
    namespace fs = std::filesystem;
    std::error_code ignored;  // not every file system has permissions
    if (access == WholeFile::Access::owner_only)
        fs::permissions(path, fs::status(path, ignored).permissions() & fs::perms::owner_all,
                        ignored);
}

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
            adopt(platform::File::duplicate(target.descriptor).to_stream());
            break;
        case OutputTarget::Kind::stream:
            adopt(platform::File::open(place_, platform::File::Mode::append).to_stream());
            break;
    }
}

WholeFile::~WholeFile() {
    file_.reset();
    if (!beside_.empty()) platform::remove_file(beside_.c_str());
    forget_temporary();
}

void WholeFile::note_error() {
    if (error_ == 0) error_ = errno != 0 ? errno : EIO;
}

void WholeFile::adopt(std::FILE* stream) {
    file_.reset(stream);
    if (!file_) note_error();
}

void WholeFile::open_temporary(Access access) {
    replaces_ = platform::identity_of(place_).has_value();
    // A rename would ignore that the file is write-protected.
    if (replaces_ && !platform::may_write(place_)) return note_error();

    constexpr int attempts_max = 100;
    platform::File file;
    int error = EEXIST;
    for (int attempt = 0; error == EEXIST && attempt < attempts_max; ++attempt) {
        beside_ = temporary_name(place_, attempt);
        if (const auto add = output_hooks().add_temporary) add(beside_);
        file = platform::File::open(beside_, platform::File::Mode::create_new,
                                    replaces_ || access == Access::owner_only);
        error = file ? 0 : errno;
        if (!file) forget_temporary();
    }
    if (replaces_ && (error == EACCES || error == EPERM || error == EROFS)) {
        copies_in_place_ = true;
        restrict_access(place_, access);
        return adopt(std::tmpfile());
    }
    error_ = error;
    if (!is_good()) return;
    if (replaces_) file.copy_owner_and_mode(place_);
    restrict_access(beside_, access);
    adopt(std::move(file).to_stream());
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
    const auto written = [&] { return platform::File::duplicate(fileno(file_.get())); };
    if (is_good() && copies_in_place_ && !platform::overwrite(place_, written())) note_error();
    // Some file systems report a full disk only now. The old file must outlive that.
    if (is_good() && replaces_ && !copies_in_place_ && !written().sync() && errno != EINVAL)
        note_error();
    if (file_ && std::fclose(file_.release()) != 0) note_error();
    if (is_good() && !beside_.empty()) {
        if (!platform::rename(beside_, place_)) note_error();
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
