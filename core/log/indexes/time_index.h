#pragma once
// The `.timeindex` file of a segment: from where on to look for a time (KIP-33; TimeIndex.java).
//
//   0                    8            12
//   | timestamp          | relative   |    big-endian; written together with an entry of `.index`,
//   |                    | offset     |    and once more when the segment is closed
//
// An entry says: up to this offset no record is later than this timestamp, and the batch that ends
// there has it. Both columns ascend; a timestamp that is no larger than the last makes no entry.

#include "core/base/time.h"
#include "core/base/types.h"
#include "core/log/indexes/index_file.h"

#include <cstdint>
#include <expected>
#include <memory>
#include <vector>

namespace brokerscope::core {

/// A time, and the last offset of the batch that has it.
struct TimedOffset {
    Offset offset{-1};
    WallTime timestamp{-1};
    friend bool operator==(const TimedOffset&, const TimedOffset&) = default;
};

class TimeIndex {
public:
    static constexpr std::int64_t entry_bytes = 12;

    /// Empty, whatever `file` holds, until `store` or `reconcile`.
    TimeIndex(std::unique_ptr<File> file, Offset base) : file_(std::move(file)), base_(base) {}

    /// Pre: `latest` was not earlier the last time.
    void append(const TimedOffset& latest);
    /// Writes the entries that the file does not have.
    [[nodiscard]] std::expected<void, LogError> store();
    /// Makes the file hold exactly the entries, if it does not already.
    [[nodiscard]] std::expected<void, LogError> reconcile() { return file_.reconcile(encode(0)); }
    /// Takes the entries that the file has. False, and empty, if they cannot be right.
    [[nodiscard]] std::expected<bool, LogError> load();
    void clear() { entries_.clear(); }
    [[nodiscard]] std::expected<void, LogError> sync() { return file_.sync(); }
    /// Removes what is said of `end` and all behind it.
    [[nodiscard]] std::expected<void, LogError> truncate_to(Offset end);

    /// All before the offset that it returns is earlier than `time`: the last entry that is not
    /// later, or the segment's base.
    Offset lookup(WallTime time) const;
    /// The last entry; (base, -1) if there is none.
    TimedOffset last() const;
    std::int64_t size_bytes() const { return std::ssize(entries_) * entry_bytes; }

private:
    struct Entry {
        WallTime timestamp;
        std::int32_t relative = 0;
    };
    Bytes encode(std::size_t first) const;

    IndexFile file_;
    Offset base_;
    std::vector<Entry> entries_;
};

}  // namespace brokerscope::core
