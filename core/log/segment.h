#pragma once
// One segment of a log: a `.log` file of batches, its `.index` and its `.timeindex`. It knows
// positions, offsets and times, nothing of leaders, producers or other segments.

#include "core/log/indexes/offset_index.h"
#include "core/log/indexes/time_index.h"
#include "core/record/batch.h"

#include <array>
#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::core {

/// The files of a segment. A crash may leave some of them without the first: nobody misses those.
inline constexpr std::array<std::string_view, 3> segment_suffixes{".log", ".index", ".timeindex"};
/// With the transaction index, which most segments do not have.
inline constexpr std::array<std::string_view, 4> all_segment_suffixes{".log", ".index",
                                                                      ".timeindex", ".txnindex"};
/// Behind the name of a file that is to be removed.
inline constexpr std::string_view deleted_suffix = ".deleted";

/// `00000000000000004711.log`
std::string segment_file_name(Offset base, std::string_view suffix);
/// The 4711 in it; nothing if it is no such name.
std::optional<Offset> offset_in_file_name(std::string_view name, std::string_view suffix);

class Segment {
public:
    /// Opens or makes its files in `directory`, their names with `suffix` behind. The indexes are
    /// empty, whatever their files hold, until they were loaded, or the batches of the log were
    /// noted and `store_index` was called.
    static std::expected<std::unique_ptr<Segment>, LogError> open(Storage& storage,
                                                                  const std::string& directory,
                                                                  Offset base, WallTime now,
                                                                  std::string_view suffix = "");

    Offset base() const { return base_; }
    std::int64_t size() const { return size_; }
    WallTime created() const { return created_; }
    /// Has one of the indexes no room for another entry, if it may have `bytes_max`?
    bool is_index_full(std::int32_t bytes_max) const;
    /// Its largest timestamp, and the last offset of the first batch that has it; -1 if none has.
    const TimedOffset& latest() const { return latest_; }
    /// By which it grows old: its largest timestamp, or that of its making if no record has one.
    WallTime largest_timestamp() const;
    /// How long its first batch has waited when one with `timestamp` comes, in ms; without
    /// timestamps, how long it is there at all (LogSegment.timeWaitedForRoll).
    std::int64_t waited_ms(WallTime timestamp, WallTime now) const;

    /// The largest timestamp of its first batch, read from the file if necessary; -1 if unknown.
    WallTime first_timestamp();

    /// How much earlier than others it is to be the active one no longer (segment.jitter.ms).
    void end_earlier(Duration by) { jitter_ = by; }
    Duration jitter() const { return jitter_; }

    /// Writes whole batches at the end. On `full` the file is cut back to what it was.
    [[nodiscard]] std::expected<void, LogError> append(BytesView batches, BytesView rest = {});
    /// The log has `batch` at `position`: index entries are due once more than `interval` bytes
    /// were written since the last. Pre: batches come in order.
    void note_batch(const BatchView& batch, std::int64_t position, std::int32_t interval);
    /// Writes new index entries to their files; `whole`: makes the files hold exactly them.
    [[nodiscard]] std::expected<void, LogError> store_index(bool whole = false);
    /// Takes the indexes as their files have them: the segment was left synced and whole. False,
    /// and they are empty, if they are damaged.
    [[nodiscard]] std::expected<bool, LogError> load_indexes();
    /// The offset behind its last batch, by the headers from the last index entry on; nothing, and
    /// the indexes are empty, if something else than a batch stands at its end, or they cannot be
    /// those of what is there. The segment may be appended to afterwards.
    [[nodiscard]] std::expected<std::optional<Offset>, LogError> find_end();
    /// Bytes in front of the nearest index entry at or below `offset`.
    std::int64_t bytes_before(Offset offset) const { return index_.lookup(offset).position; }
    /// Nothing will be appended for now: the time index gets its last entry, by which the next
    /// start knows the segment's largest timestamp.
    void complete_time_index() { time_index_.append(latest_); }

    [[nodiscard]] std::expected<Bytes, LogError> read(std::int64_t position, std::int64_t count);
    /// Where the first batch that ends at or behind `offset` starts; the segment's size if there is
    /// none. Walks from the nearest index entry, or from where a reader left off.
    [[nodiscard]] std::expected<std::int64_t, LogError> position_of(Offset offset);
    /// A reader has read up to `offset`, which is at `position`, and will probably go on there.
    void remember(Offset offset, std::int64_t position);
    /// The first record at or behind `from` that is not earlier than `time`, and its own time.
    [[nodiscard]] std::expected<std::optional<TimedOffset>, LogError> find_time(WallTime time,
                                                                                Offset from);

    /// Pre: a batch starts at `position`, or it is the end; `end` is not behind its offset and
    /// behind all that is left.
    [[nodiscard]] std::expected<void, LogError> truncate(std::int64_t position, Offset end);
    /// Syncs its files, as far as anything happened to them since the last time or since it was
    /// opened: the last life may have left something unsynced.
    [[nodiscard]] std::expected<void, LogError> flush();

private:
    struct Hint {
        Offset offset{-1};
        std::int64_t position = 0;
    };

    Segment(std::unique_ptr<File> log, OffsetIndex index, TimeIndex time_index, Offset base,
            WallTime created);

    template <class IsWanted>
    std::expected<std::int64_t, LogError> find_batch(std::int64_t position,
                                                     std::int64_t header_bytes,
                                                     const IsWanted& is_wanted);
    bool is_start_of(const std::byte* header, const OffsetIndex::Start& start) const;
    template <class IsWanted>
    std::expected<std::int64_t, LogError> find_from(Offset offset, std::int64_t header_bytes,
                                                    const IsWanted& is_wanted);
    void note(const TimedOffset& last, std::int64_t position, std::int64_t size,
              std::int32_t interval);
    std::expected<void, LogError> mend_indexes();
    void forget_indexes();
    std::expected<std::optional<Offset>, LogError> walk_to_end();
    std::expected<Bytes, LogError> read_batch(std::int64_t position);

    std::unique_ptr<File> log_;
    OffsetIndex index_;
    TimeIndex time_index_;
    Offset base_;
    WallTime created_;
    Duration jitter_;
    WallTime first_timestamp_{-1};  ///< the largest of its first batch
    TimedOffset latest_;            ///< the largest of all
    std::int64_t size_ = 0;
    std::int64_t bytes_since_entry_ = 0;
    bool is_dirty_ = true;
    std::array<Hint, 4> hints_;
    std::size_t next_hint_ = 0;
};

}  // namespace brokerscope::core
