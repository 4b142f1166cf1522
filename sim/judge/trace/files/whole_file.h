#pragma once
// An output file that is written completely or not at all.
//
//   FILE.1234.part  ── write … write ──▶ finish ──▶ FILE
//
// Data goes to a temporary file that `finish` renames, so a full disk or a crash leaves the old
// file intact. Symbolic links are followed, and a replaced file keeps its permissions. Open
// descriptors (/dev/stdout), FIFOs and devices are written in place; see output_target.h.

#include "core/base/bytes.h"

#include <cstdint>
#include <cstdio>
#include <expected>
#include <memory>
#include <string>
#include <string_view>

namespace brokerscope::sim {

class WholeFile {
public:
    /// With `by_umask`, a replaced file keeps its permissions.
    enum class Access : std::uint8_t { by_umask, owner_only };

    /// Where it cannot be written, `finish` says so, and `is_good` at once.
    explicit WholeFile(const std::string& path);
    WholeFile(const std::string& path, Access access);
    /// Not finished: nothing of it stays.
    ~WholeFile();
    WholeFile(const WholeFile&) = delete;
    WholeFile& operator=(const WholeFile&) = delete;

    bool is_good() const { return error_ == 0; }
    /// False if it failed, now or before.
    bool write(core::BytesView bytes);
    /// Pre: it was not called before. Errors name the file.
    [[nodiscard]] std::expected<void, std::string> finish();

private:
    struct Close {
        void operator()(std::FILE* file) const { (void)std::fclose(file); }
    };
    void note_error();
    void adopt(std::FILE* stream);
    void open_temporary(Access access);
    void forget_temporary();

    std::string path_;    ///< as it was named
    std::string place_;   ///< where it belongs: a link leads there
    std::string beside_;  ///< empty: it is written in its place
    std::unique_ptr<std::FILE, Close> file_;
    bool replaces_ = false;         ///< a regular file exists at `place_`
    bool copies_in_place_ = false;  ///< its directory is read-only: `finish` copies `file_` into it
    bool is_input_ = false;         ///< rejected by `OutputHooks::is_input`
    int error_ = 0;                 ///< errno of the first failure
};

/// Writes `content` as a WholeFile. Errors name the file.
[[nodiscard]] std::expected<void, std::string> write_whole_file(const std::string& path,
                                                                std::string_view content);

}  // namespace brokerscope::sim
