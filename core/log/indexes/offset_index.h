#pragma once
// The `.index` file of a segment: where in the `.log` file to begin looking for an offset.
//
//   0            4            8
//   | relative   | position   |    big-endian; one entry at most every index.interval.bytes,
//   | offset     |            |    both columns ascend
//
// An entry is the last offset of a batch, relative to the segment's base, and the position at which
// that batch starts. The file is only a help: a reader walks batches from the position it gives,
// and where it is missing or damaged it is made anew. (Kafka also preallocates the active file with
// zeros; ours has its true size, which Kafka's tools read alike.)

#include "core/base/types.h"
#include "core/log/indexes/index_file.h"

#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <vector>

namespace brokerscope::core {

class OffsetIndex {
public:
    static constexpr std::int64_t entry_bytes = 8;

    /// Empty, whatever `file` holds, until `store` or `reconcile`.
    OffsetIndex(std::unique_ptr<File> file, Offset base) : file_(std::move(file)), base_(base) {}

    /// Pre: both are greater than those of the last entry, and fit 31 bits in this segment.
    void append(Offset last_offset, std::int64_t position);
    /// Writes the entries that the file does not have.
    [[nodiscard]] std::expected<void, LogError> store();
    /// Makes the file hold exactly the entries, if it does not already.
    [[nodiscard]] std::expected<void, LogError> reconcile() { return file_.reconcile(encode(0)); }
    /// Takes the entries that the file has. False, and empty, if they cannot be those of a log of
    /// `log_size` bytes.
    [[nodiscard]] std::expected<bool, LogError> load(std::int64_t log_size);
    void clear() { entries_.clear(); }
    [[nodiscard]] std::expected<void, LogError> sync() { return file_.sync(); }
    /// Removes entries whose batch starts at or behind `position`.
    [[nodiscard]] std::expected<void, LogError> truncate_to(std::int64_t position);

    /// A batch to begin at. An entry that was damaged on disk may name one that is not there.
    struct Start {
        std::int64_t position = 0;
        std::optional<Offset> last_offset;  ///< as the entry has it; none: the segment's first
    };
    /// The batch of the last entry at or below `offset`, or the segment's first if all are above.
    Start lookup(Offset offset) const;
    std::int64_t size_bytes() const { return std::ssize(entries_) * entry_bytes; }

private:
    struct Entry {
        std::int32_t relative = 0;
        std::int32_t position = 0;
    };
    Bytes encode(std::size_t first) const;

    IndexFile file_;
    Offset base_;
    std::vector<Entry> entries_;
};

}  // namespace brokerscope::core
