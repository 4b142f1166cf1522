#pragma once
// The file behind an index of a segment: entries of one size, one behind the other. The index has
// all of them in memory, and writes what the file lacks.

#include "core/env/storage.h"
#include "core/log/log_error.h"

#include <cstdint>
#include <expected>
#include <memory>

namespace brokerscope::core {

class IndexFile {
public:
    explicit IndexFile(std::unique_ptr<File> file) : file_(std::move(file)) {}

    /// So much of the index is known to be in the file.
    std::int64_t stored_bytes() const { return stored_; }
    /// Writes what comes behind `stored_bytes`.
    [[nodiscard]] std::expected<void, LogError> append(BytesView missing);
    /// Makes the file hold exactly `all`, if it does not already.
    [[nodiscard]] std::expected<void, LogError> reconcile(BytesView all);
    /// The index has only `size` bytes left.
    [[nodiscard]] std::expected<void, LogError> cut(std::int64_t size);
    /// What the file holds, which is the index from now on.
    [[nodiscard]] std::expected<Bytes, LogError> load();
    /// Syncs the file, if it may have changed since the last time.
    [[nodiscard]] std::expected<void, LogError> sync();

private:
    std::unique_ptr<File> file_;
    std::int64_t stored_ = 0;
    bool is_dirty_ = true;  ///< the last life may have left something unsynced
};

}  // namespace brokerscope::core
