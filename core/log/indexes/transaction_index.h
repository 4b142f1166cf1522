#pragma once
// The aborted transactions of a log, which a read_committed fetch lists so that the consumer can
// skip their records (TransactionIndex.java, AbortedTxn.java).
//
// An entry is in the `.txnindex` file of the segment that has its abort marker. A segment without
// one has no such file. Changes are made in memory, and `store` writes them.

#include "core/base/types.h"
#include "core/env/storage.h"
#include "core/log/log_error.h"

#include <cstddef>
#include <expected>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

inline constexpr std::string_view txn_index_suffix = ".txnindex";

struct AbortedTxn {
    ProducerId producer_id;
    Offset first_offset;
    Offset last_offset;         ///< of its marker
    Offset last_stable_offset;  ///< no transaction that begins below it ends after this one

    friend bool operator==(const AbortedTxn&, const AbortedTxn&) = default;
};

Bytes encode_txn_index(std::span<const AbortedTxn> entries);
/// Nothing if the bytes cannot be the index of the segment that begins at `base`.
std::optional<std::vector<AbortedTxn>> decode_txn_index(BytesView bytes, Offset base);

class TransactionIndex {
public:
    using Done = std::expected<void, LogError>;

    TransactionIndex(Storage& storage, std::string directory);

    /// Reads a segment's file. False: it is damaged, and the segment has to be recovered.
    [[nodiscard]] std::expected<bool, LogError> load(Offset segment);
    /// Pre: its marker is after those of all other entries.
    void add(Offset segment, const AbortedTxn& aborted);
    /// Removes the entries whose markers are at or after `offset`.
    void truncate_to(Offset offset);
    /// Somebody else has removed the segment's file.
    void forget(Offset segment) { files_.erase(segment); }
    /// Somebody else has written and synced the segment's file.
    void adopt(Offset segment, std::vector<AbortedTxn> entries);

    [[nodiscard]] Done store();
    /// Syncs the files of the segments up to and including `segment`.
    [[nodiscard]] Done sync(Offset segment);

    bool has_file(Offset segment) const { return files_.contains(segment); }
    /// Those that may have records in [from, to), by the offset of their marker.
    std::vector<AbortedTxn> between(Offset from, Offset to) const;

private:
    struct Entries {
        std::vector<AbortedTxn> entries;
        std::size_t stored = 0;  ///< the file begins with this many of them
        bool is_changed = false;
        bool is_synced = false;
    };

    std::string path_of(Offset segment) const;
    Done store(Offset segment, Entries& file);

    Storage& storage_;
    std::string directory_;
    std::map<Offset, Entries> files_;
    bool is_changed_ = false;
};

}  // namespace brokerscope::core
