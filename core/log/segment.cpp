#include "core/log/segment.h"

#include "core/base/mutant.h"
#include "core/log/checkpoint_file.h"
#include "core/record/record.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::core {

namespace {

/// What of a batch's header tells its place: base offset, length, and last offset. Its times come
/// behind.
constexpr std::int64_t place_bytes = 27;
constexpr std::int64_t place_and_time_bytes = 43;
constexpr std::int64_t walk_bytes = 8192;
/// Between the entries of an index that is made anew by the headers alone: Kafka's default.
constexpr std::int32_t mended_interval = 4096;
constexpr std::size_t name_digits = 20;

Offset last_offset_at(const std::byte* header) {
    return Offset{load_big_endian<std::int64_t>(header)} +
           load_big_endian<std::int32_t>(header + 23);
}

std::int64_t batch_size_at(const std::byte* header) {
    return static_cast<std::int64_t>(batch_prefix_size) + load_big_endian<std::int32_t>(header + 8);
}

bool has_magic(const std::byte* header) { return header[16] == std::byte{2}; }

WallTime max_timestamp_at(const std::byte* header) {
    return WallTime{load_big_endian<std::int64_t>(header + 35)};
}

}  // namespace

std::string segment_file_name(Offset base, std::string_view suffix) {
    return fmt::format("{:020}{}", base.value, suffix);
}

std::optional<Offset> offset_in_file_name(std::string_view name, std::string_view suffix) {
    if (name.size() != name_digits + suffix.size() || !name.ends_with(suffix)) return std::nullopt;
    const auto value = number_of(name.substr(0, name_digits));
    if (!value || *value < 0) return std::nullopt;
    return Offset{*value};
}

Segment::Segment(std::unique_ptr<File> log, OffsetIndex index, TimeIndex time_index, Offset base,
                 WallTime created)
    : log_(std::move(log)),
      index_(std::move(index)),
      time_index_(std::move(time_index)),
      base_(base),
      created_(created),
      size_(log_->size()) {}

std::expected<std::unique_ptr<Segment>, LogError> Segment::open(Storage& storage,
                                                                const std::string& directory,
                                                                Offset base, WallTime now,
                                                                std::string_view suffix) {
    std::array<std::unique_ptr<File>, segment_suffixes.size()> files;
    for (std::size_t i = 0; i < files.size(); ++i) {
        const std::string name = segment_file_name(base, segment_suffixes[i]);
        auto file =
            storage.open(fmt::format("{}/{}{}", directory, name, suffix), OpenMode::create_or_open);
        if (!file) return std::unexpected(from_storage(file.error()));
        files[i] = std::move(*file);
    }
    return std::unique_ptr<Segment>(new Segment(std::move(files[0]),
                                                OffsetIndex(std::move(files[1]), base),
                                                TimeIndex(std::move(files[2]), base), base, now));
}

bool Segment::is_index_full(std::int32_t bytes_max) const {
    return index_.size_bytes() + OffsetIndex::entry_bytes > bytes_max ||
           time_index_.size_bytes() + TimeIndex::entry_bytes > bytes_max;
}

WallTime Segment::largest_timestamp() const {
    return latest_.timestamp.value >= 0 ? latest_.timestamp : created_;
}

WallTime Segment::first_timestamp() {
    if (first_timestamp_.value >= 0 || size_ == 0) return first_timestamp_;
    const auto first = read(0, place_and_time_bytes);
    if (first && std::ssize(*first) == place_and_time_bytes)
        first_timestamp_ = max_timestamp_at(first->data());
    return first_timestamp_;
}

std::int64_t Segment::waited_ms(WallTime timestamp, WallTime now) const {
    const WallTime since = first_timestamp_.value >= 0 ? first_timestamp_ : created_;
    const WallTime until = first_timestamp_.value >= 0 ? timestamp : now;
    return until > since ? until.value - since.value : 0;
}

std::expected<void, LogError> Segment::append(BytesView batches, BytesView rest) {
    is_dirty_ = true;
    const auto written = log_->write(size_, batches, rest);
    if (written) {
        size_ += static_cast<std::int64_t>(batches.size() + rest.size());
        return {};
    }
    if (written.error() == StorageError::full) {
        const auto cut = log_->truncate(size_);
        if (!cut) return std::unexpected(from_storage(cut.error()));
    }
    return std::unexpected(from_storage(written.error()));
}

void Segment::note_batch(const BatchView& batch, std::int64_t position, std::int32_t interval) {
    note({.offset = batch.last_offset(), .timestamp = batch.max_timestamp()}, position,
         static_cast<std::int64_t>(batch.size()), interval);
}

/// Of a batch that starts at `position`: where it ends, and its largest timestamp.
void Segment::note(const TimedOffset& last, std::int64_t position, std::int64_t size,
                   std::int32_t interval) {
    if (position == 0) first_timestamp_ = last.timestamp;
    if (last.timestamp > latest_.timestamp) latest_ = last;
    // As LogSegment.append: the batch that is reached when the interval is full gets the entry.
    if (bytes_since_entry_ > interval) {
        index_.append(last.offset, position);
        time_index_.append(latest_);
        bytes_since_entry_ = 0;
    }
    bytes_since_entry_ += size;
}

std::expected<void, LogError> Segment::store_index(bool whole) {
    if (auto stored = whole ? index_.reconcile() : index_.store(); !stored) return stored;
    return whole ? time_index_.reconcile() : time_index_.store();
}

std::expected<Bytes, LogError> Segment::read(std::int64_t position, std::int64_t count) {
    ASSERT(position >= 0 && count >= 0);
    return from_storage(
        log_->read(position, std::min(count, std::max<std::int64_t>(0, size_ - position))));
}

/// Where the first batch at or behind `position` starts whose header, of which `header_bytes` are
/// read, is wanted; the segment's size if none is. Pre: a batch starts at `position`.
template <class IsWanted>
std::expected<std::int64_t, LogError> Segment::find_batch(std::int64_t position,
                                                          std::int64_t header_bytes,
                                                          const IsWanted& is_wanted) {
    Bytes window;
    std::int64_t window_at = position;
    while (position < size_) {
        const auto end = window_at + static_cast<std::int64_t>(window.size());
        if (position + header_bytes > end) {
            auto bytes = read(position, walk_bytes);
            if (!bytes) return std::unexpected(bytes.error());
            window = std::move(*bytes);
            window_at = position;
            if (static_cast<std::int64_t>(window.size()) < header_bytes)
                return std::unexpected(LogError::corrupt);
        }
        const std::byte* header = window.data() + (position - window_at);
        if (is_wanted(header)) return position;
        const std::int64_t size = batch_size_at(header);
        if (size < static_cast<std::int64_t>(batch_header_size))
            return std::unexpected(LogError::corrupt);
        position += size;
    }
    return size_;
}

/// Does the log have the batch that an index entry names? `header` is what stands there.
bool Segment::is_start_of(const std::byte* header, const OffsetIndex::Start& start) const {
    const std::int64_t size = batch_size_at(header);
    return last_offset_at(header) == *start.last_offset && has_magic(header) &&
           size >= static_cast<std::int64_t>(batch_header_size) && start.position + size <= size_;
}

/// The same from the nearest index entry at or below `offset` on. An index is taken as its file has
/// it: where the log does not bear an entry out, it is made anew.
template <class IsWanted>
std::expected<std::int64_t, LogError> Segment::find_from(Offset offset, std::int64_t header_bytes,
                                                         const IsWanted& is_wanted) {
    const OffsetIndex::Start start = index_.lookup(offset);
    bool is_right = !start.last_offset;
    const auto found = find_batch(start.position, header_bytes, [&](const std::byte* header) {
        is_right = is_right || is_start_of(header, start);
        return !is_right || is_wanted(header);
    });
    if (is_right) return found;
    if (auto mended = mend_indexes(); !mended) return std::unexpected(mended.error());
    return find_batch(index_.lookup(offset).position, header_bytes, is_wanted);
}

/// Makes both indexes anew, by the headers of the log.
std::expected<void, LogError> Segment::mend_indexes() {
    forget_indexes();
    std::int64_t position = 0;
    Offset last = base_ - 1;
    const auto end = find_batch(0, place_and_time_bytes, [&](const std::byte* header) {
        const Offset before = std::exchange(last, last_offset_at(header));
        if (last <= before || last - base_ > INT32_MAX) return true;
        const std::int64_t size = batch_size_at(header);
        note({.offset = last, .timestamp = max_timestamp_at(header)}, position, size,
             mended_interval);
        position += size;
        return false;
    });
    if (!end) return std::unexpected(end.error());
    if (*end != size_) return std::unexpected(LogError::corrupt);
    complete_time_index();
    return store_index(true);
}

std::expected<std::int64_t, LogError> Segment::position_of(Offset offset) {
    // Nothing need be looked up, unless it is to be seen that the index answers wrongly.
    if (offset <= base_ && !mutated(Mutant::index_off_by_one)) return 0;
    for (const Hint& hint : hints_)
        if (hint.offset == offset) return hint.position;
    return find_from(offset, place_bytes,
                     [&](const std::byte* header) { return last_offset_at(header) >= offset; });
}

/// The batch at `position`, whole.
std::expected<Bytes, LogError> Segment::read_batch(std::int64_t position) {
    auto bytes = read(position, walk_bytes);
    if (!bytes) return bytes;
    if (bytes->size() < batch_header_size) return std::unexpected(LogError::corrupt);
    const std::int64_t size = batch_size_at(bytes->data());
    if (size > static_cast<std::int64_t>(bytes->size())) bytes = read(position, size);
    if (!bytes) return bytes;
    const auto batch = BatchView::parse(*bytes);
    if (!batch || !batch->check()) return std::unexpected(LogError::corrupt);
    bytes->resize(batch->size());
    return bytes;
}

std::expected<std::optional<TimedOffset>, LogError> Segment::find_time(WallTime time, Offset from) {
    // As LogSegment.findOffsetByTimestamp: the time index says from which offset on to look, the
    // offset index where that is.
    const auto is_wanted = [&](const std::byte* header) {
        return max_timestamp_at(header) >= time && last_offset_at(header) >= from;
    };
    auto found =
        find_from(std::max(time_index_.lookup(time), from), place_and_time_bytes, is_wanted);
    Bytes scratch;
    while (true) {
        if (!found) return std::unexpected(found.error());
        if (*found == size_) return std::nullopt;
        const auto bytes = read_batch(*found);
        if (!bytes) return std::unexpected(bytes.error());
        const auto batch = BatchView::parse(*bytes);
        std::optional<TimedOffset> first;
        const auto read = for_each_record(*batch, scratch, [&](const RecordView& record) {
            if (!first && record.timestamp >= time && record.offset >= from)
                first = TimedOffset{.offset = record.offset, .timestamp = record.timestamp};
        });
        if (!read) return std::unexpected(LogError::corrupt);
        if (first) return first;
        found = find_batch(*found + static_cast<std::int64_t>(batch->size()), place_and_time_bytes,
                           is_wanted);
    }
}

void Segment::remember(Offset offset, std::int64_t position) {
    for (const Hint& hint : hints_)
        if (hint.offset == offset) return;
    hints_[next_hint_] = {offset, position};
    next_hint_ = (next_hint_ + 1) % hints_.size();
}

std::expected<void, LogError> Segment::truncate(std::int64_t position, Offset end) {
    ASSERT(position >= 0 && position <= size_);
    hints_.fill({});
    is_dirty_ = true;
    if (auto cut = index_.truncate_to(position); !cut) return cut;
    if (auto cut = time_index_.truncate_to(end); !cut) return cut;
    auto cut = log_->truncate(position);
    if (!cut) return std::unexpected(from_storage(cut.error()));
    size_ = position;
    bytes_since_entry_ = 0;
    if (position == 0) first_timestamp_ = WallTime{-1};
    if (latest_.offset < end) return {};
    // The latest is gone: it is that of the time index, or one behind it (LogSegment.truncateTo).
    const TimedOffset indexed = latest_ = time_index_.last();
    bool is_right = true;
    const auto walked =
        find_from(indexed.offset, place_and_time_bytes, [&](const std::byte* header) {
            if (max_timestamp_at(header) <= latest_.timestamp) return false;
            latest_ = {.offset = last_offset_at(header), .timestamp = max_timestamp_at(header)};
            // An entry says that nothing up to its offset is later.
            if (latest_.offset <= indexed.offset && indexed.timestamp.value >= 0) is_right = false;
            return false;
        });
    if (!walked) return std::unexpected(walked.error());
    return is_right ? std::expected<void, LogError>{} : mend_indexes();
}

std::expected<void, LogError> Segment::flush() {
    if (is_dirty_) {
        const auto synced = log_->sync();
        if (!synced) return std::unexpected(from_storage(synced.error()));
        is_dirty_ = false;
    }
    if (auto synced = index_.sync(); !synced) return synced;
    return time_index_.sync();
}

std::expected<bool, LogError> Segment::load_indexes() {
    const auto offsets = index_.load(size_);
    if (!offsets) return offsets;
    const auto times = time_index_.load();
    if (!times) return times;
    latest_ = time_index_.last();
    // A closed segment has its latest time there, unless no record has one: then we look.
    const bool has_time = size_ == 0 || latest_.timestamp.value >= 0;
    if (*offsets && *times && has_time) return true;
    forget_indexes();
    return false;
}

void Segment::forget_indexes() {
    index_.clear();
    time_index_.clear();
    latest_ = {};
    bytes_since_entry_ = 0;
}

std::expected<std::optional<Offset>, LogError> Segment::find_end() {
    const auto end = walk_to_end();
    if (end && !*end) forget_indexes();
    return end;
}

std::expected<std::optional<Offset>, LogError> Segment::walk_to_end() {
    if (size_ == 0) return base_;
    const auto first = read(0, place_and_time_bytes);
    if (!first) return std::unexpected(first.error());
    if (std::ssize(*first) < place_and_time_bytes) return std::nullopt;
    first_timestamp_ = max_timestamp_at(first->data());
    const OffsetIndex::Start start = index_.lookup(Offset{INT64_MAX});
    bool is_right = !start.last_offset;
    std::int64_t end = start.position;
    Offset next = base_;
    const auto walked = find_batch(start.position, place_bytes, [&](const std::byte* header) {
        is_right = is_right || is_start_of(header, start);
        end += batch_size_at(header);
        next = last_offset_at(header) + 1;
        return !is_right;
    });
    if (!walked && walked.error() == LogError::corrupt) return std::nullopt;
    if (!walked) return std::unexpected(walked.error());
    // Entries of the time index are appended to as well: none may lie behind the end.
    if (!is_right || end != size_ || latest_.offset >= next) return std::nullopt;
    return next;
}

}  // namespace brokerscope::core
