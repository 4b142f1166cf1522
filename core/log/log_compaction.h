#pragma once
// Compaction: of all records with one key the last one stays (Cleaner.java,
// LogCleanerManager.java). Internal to core/log.
//
//   clean                 dirty                  not to be touched
//   ├─────────────────────┼──────────────────────┼──────────────▶
//   0                     from                   to: the active segment, what is not stable,
//                                                or younger than min.compaction.lag.ms
//
// First the dirty part is read, for the last offset of each key. Then all segments up to `to` are
// copied, without what has a later record, into `.cleaned` files; when one is full it takes the
// place of those that it was copied from:
//
//   0.log.cleaned ─▶ 0.log.swap ─▶ the old ones become .deleted ─▶ 0.log
//
// A start removes `.cleaned` files, and goes on where it finds a `.swap`. Offsets never change. The
// last batch of a segment stays, if only as a header, so that the next segment begins where it
// ends.

#include "core/log/cleaned_transactions.h"
#include "core/log/log.h"

#include <map>

namespace brokerscope::core {

/// Behind the name of a file that is being written, and of one that is whole.
inline constexpr std::string_view cleaned_suffix = ".cleaned";
inline constexpr std::string_view swap_suffix = ".swap";

struct Log::Compaction {
    static constexpr std::int64_t step_bytes = 1 << 20;

    Offset to;
    WallTime now;                                        ///< when it began
    std::map<std::string, Offset, std::less<>> last_of;  ///< by key, in the dirty part
    std::size_t read = 0;                                ///< the next segment to look for keys in
    std::size_t first = 0;                               ///< of those that go into one
    std::size_t behind = 0;                              ///< and the one behind the last of them
    std::size_t copied = 0;                              ///< the one that is being copied
    std::int64_t position = 0;                           ///< how far
    std::vector<trace::RecordsCompacted> gone;  ///< told when the cleaned segment takes their place
    std::unique_ptr<Segment> cleaned;           ///< what becomes of them
    CleanedTransactions transactions;  ///< for the pass that is under way: reading, then copying

    /// Behind `bytes` that were read of `segment`, which has `size` of them; then to the next one.
    /// Error: not one batch was whole.
    Done go_on(std::size_t& segment, std::int64_t size, std::size_t bytes) {
        if (bytes == 0 && position < size) return std::unexpected(LogError::corrupt);
        position += static_cast<std::int64_t>(bytes);
        if (position < size) return {};
        ++segment;
        position = 0;
        return {};
    }
};

}  // namespace brokerscope::core
