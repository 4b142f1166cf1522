#include "core/log/log.h"

#include "core/log/checkpoint_file.h"
#include "core/log/log_compaction.h"
#include "core/log/log_recovery.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::core {

namespace {

std::string directory_of(const LogOptions& options) {
    const std::string name =
        fmt::format("{}-{}", options.partition.topic, options.partition.partition);
    return options.data_directory.empty() ? name : options.data_directory + '/' + name;
}

}  // namespace

Log::Log(Env& env, LogOptions options)
    : env_(env),
      options_(std::move(options)),
      directory_(directory_of(options_)),
      traced_{env.tracer().intern(options_.partition.topic), options_.partition.partition},
      epochs_(env.storage(), directory_ + "/leader-epoch-checkpoint"),
      aborted_(env.storage(), directory_),
      flushed_at_(env.clock().now()),
      flush_timer_(env.clock(), [this] { on_flush_due(); }),
      removal_timer_(env.clock(), [this] { on_removal_due(); }) {}

Log::~Log() = default;

std::expected<std::unique_ptr<Log>, LogError> Log::open(Env& env, LogOptions options) {
    std::unique_ptr<Log> log(new Log(env, std::move(options)));
    if (auto begun = log->begin_recovery(); !begun) return std::unexpected(begun.error());
    return log;
}

bool Log::is_ready() const { return !recovery_ && !failure_; }

std::unexpected<LogError> Log::fail(LogError error) {
    if (error == LogError::io || error == LogError::gone) failure_ = error;
    return std::unexpected(error);
}

Log::Done Log::check_usable() const {
    if (failure_) return std::unexpected(*failure_);
    ASSERT(!recovery_, "a log is used before it was recovered");
    return {};
}

std::string Log::path_of(Offset offset, std::string_view suffix) const {
    return directory_ + '/' + segment_file_name(offset, suffix);
}

Offset Log::recovered_high_watermark() const {
    return std::clamp(options_.high_watermark, log_start_, log_end_);
}

Offset Log::active_segment_base() const { return segments_.back()->base(); }

std::int64_t Log::size_bytes() const {
    std::int64_t size = 0;
    for (const auto& segment : segments_) size += segment->size();
    return size;
}

/// How many batches end at or below `offset`.
std::size_t Log::marks_until(Offset offset) const {
    // Nearly every read is at the end of the log, or one batch before it.
    const std::size_t count = marks_.size();
    if (count >= 2 && offset >= marks_[count - 2].next)
        return offset >= marks_.back().next ? count : count - 1;
    const auto above = std::ranges::upper_bound(marks_, offset, {}, &Mark::next);
    return static_cast<std::size_t>(above - marks_.begin());
}

std::int64_t Log::bytes_until(std::size_t marks) const {
    return marks == 0 ? floor_.end_bytes : marks_[marks - 1].end_bytes;
}

/// Bytes that lie in front of `offset`, counted from where the log once began. Where batches are
/// not known one by one, the index tells about where that is.
std::int64_t Log::bytes_before(Offset offset) const {
    if (offset >= floor_.next) return bytes_until(marks_until(offset));
    const std::size_t at = segment_holding(offset);
    std::int64_t bytes = gone_bytes_;
    for (std::size_t i = 0; i < at; ++i) bytes += segments_[i]->size();
    return bytes + segments_[at]->bytes_before(offset);
}

std::int64_t Log::bytes_between(Offset from, Offset to) const {
    return from < to ? std::max<std::int64_t>(0, bytes_before(to) - bytes_before(from)) : 0;
}

std::uint64_t Log::hash_until(std::size_t marks) const {
    return marks == 0 ? floor_.hash : marks_[marks - 1].hash;
}

std::uint64_t Log::hash_between(Offset from, Offset to) const {
    ASSERT(floor_.next <= from && from <= to);
    return hash_until(marks_until(to)) - hash_until(marks_until(from));
}

std::size_t Log::segment_holding(Offset offset) const {
    if (!segments_.empty() && offset >= segments_.back()->base()) return segments_.size() - 1;
    const auto above = std::ranges::upper_bound(
        segments_, offset, {}, [](const auto& segment) { return segment->base(); });
    ASSERT(above != segments_.begin(), "an offset below the log's start");
    return static_cast<std::size_t>(above - segments_.begin()) - 1;
}

std::expected<ReadResult, LogError> Log::read(const ReadRequest& request) {
    if (auto usable = check_usable(); !usable) return std::unexpected(usable.error());
    if (request.start < log_start_ || request.start > log_end_)
        return std::unexpected(LogError::out_of_range);
    return request.start < floor_.next ? read_unmarked(request) : read_marked(request);
}

/// Where the batches are known: only those are read that are returned.
std::expected<ReadResult, LogError> Log::read_marked(const ReadRequest& request) {
    ReadResult nothing{.base_offset = request.start, .next_offset = request.start};
    const std::size_t first = marks_until(request.start);
    const std::size_t behind = marks_until(request.end);
    if (first >= behind) return nothing;

    Segment* segment = segments_[segment_holding(request.start)].get();
    auto position = segment->position_of(request.start);
    if (!position) return fail(position.error());
    // A gap of offsets at a segment's end: what follows is in the next one.
    if (*position == segment->size() && segment != segments_.back().get()) {
        segment = segments_[segment_holding(request.start) + 1].get();
        position = 0;
    }
    const std::int64_t begin = bytes_until(first);
    const std::int64_t first_size = bytes_until(first + 1) - begin;
    std::int64_t limit = std::max<std::int64_t>(0, request.max_bytes);
    if (request.min_one) limit = std::max(limit, first_size);
    limit = std::min(limit, bytes_until(behind) - begin);
    limit = std::min(limit, segment->size() - *position);
    // Only whole batches: the last that ends within the limit.
    const auto last = std::ranges::upper_bound(marks_.begin() + static_cast<std::ptrdiff_t>(first),
                                               marks_.end(), begin + limit, {}, &Mark::end_bytes);
    const auto count = static_cast<std::size_t>(last - marks_.begin());
    if (count <= first) return nothing;
    const std::int64_t whole = bytes_until(count) - begin;
    auto bytes = segment->read(*position, request.may_cut ? limit : whole);
    if (!bytes) return fail(bytes.error());
    if (bytes->size() < batch_header_size) return std::unexpected(LogError::corrupt);
    ReadResult result;
    result.base_offset = Offset{load_big_endian<std::int64_t>(bytes->data())};
    result.next_offset = marks_[count - 1].next;
    ASSERT(result.next_offset > request.start, "a reader that goes on would read this again");
    segment->remember(result.next_offset,
                      *position + std::min<std::int64_t>(whole, std::ssize(*bytes)));
    result.bytes = SharedBytes(std::move(*bytes));
    return result;
}

/// Where this process has not read the log: as much as is wanted, and of it the whole batches.
std::expected<ReadResult, LogError> Log::read_unmarked(const ReadRequest& request) {
    ReadResult result{.base_offset = request.start, .next_offset = request.start};
    if (request.start >= request.end) return result;
    std::size_t at = segment_holding(request.start);
    auto position = segments_[at]->position_of(request.start);
    if (!position) return fail(position.error());
    if (*position == segments_[at]->size() && at + 1 < segments_.size()) {
        ++at;
        position = 0;
    }
    Segment& segment = *segments_[at];
    std::int64_t wanted = std::max<std::int64_t>(0, request.max_bytes);
    if (request.min_one) wanted = std::max<std::int64_t>(wanted, batch_header_size);
    auto bytes = segment.read(*position, wanted);
    if (!bytes) return fail(bytes.error());
    if (request.min_one && bytes->size() >= batch_prefix_size) {
        const std::int64_t first = static_cast<std::int64_t>(batch_prefix_size) +
                                   load_big_endian<std::int32_t>(bytes->data() + 8);
        if (first > std::ssize(*bytes)) bytes = segment.read(*position, first);
        if (!bytes) return fail(bytes.error());
    }
    BatchIterator iterator(*bytes);
    std::size_t whole = 0;
    while (const auto batch = iterator.next()) {
        if (batch->next_offset() > request.end) break;
        if (whole == 0) result.base_offset = batch->base_offset();
        result.next_offset = batch->next_offset();
        whole = iterator.position();
    }
    const auto error = iterator.error();
    const bool is_damaged = error && error->reason != BatchFault::truncated;
    if (whole == 0) {
        if (is_damaged) return std::unexpected(LogError::corrupt);
        return result;
    }
    const bool is_cut = error && !is_damaged && result.next_offset < request.end;
    if (!request.may_cut || !is_cut) bytes->resize(whole);
    segment.remember(result.next_offset, *position + static_cast<std::int64_t>(whole));
    result.bytes = SharedBytes(std::move(*bytes));
    return result;
}

std::expected<std::optional<TimedOffset>, LogError> Log::find_time(WallTime time) {
    if (auto usable = check_usable(); !usable) return std::unexpected(usable.error());
    for (const auto& segment : segments_) {
        if (segment->size() == 0 || segment->largest_timestamp() < time) continue;
        const auto found = segment->find_time(time, log_start_);
        if (!found) return fail(found.error());
        if (*found) return *found;
    }
    return std::nullopt;
}

std::expected<std::optional<TimedOffset>, LogError> Log::find_latest_time() {
    if (auto usable = check_usable(); !usable) return std::unexpected(usable.error());
    const auto latest = std::ranges::max_element(
        segments_, {}, [](const auto& segment) { return segment->latest().timestamp; });
    const WallTime time = (*latest)->latest().timestamp;
    if (time.value < 0) return std::nullopt;
    // Also below the log start offset, as in UnifiedLog.fetchOffsetByTimestamp.
    const auto found = (*latest)->find_time(time, (*latest)->base());
    if (!found) return fail(found.error());
    return *found;
}

Log::Done Log::add_segment(Offset base) {
    ASSERT(segments_.empty() || segments_.back()->base() < base);
    auto segment = Segment::open(env_.storage(), directory_, base, env_.clock().wall());
    if (!segment) return fail(segment.error());
    (*segment)->end_earlier(draw_jitter());
    segments_.push_back(std::move(*segment));
    return {};
}

/// So that the logs of a broker do not all begin new segments at once
/// (LogConfig.randomSegmentJitter).
Duration Log::draw_jitter() {
    const TopicConfig& config = options_.config;
    const std::int64_t below = std::min(config.segment_jitter, config.segment_time).ns / 1'000'000;
    if (below <= 0) return {};
    RandomStream& stream = env_.random(fmt::format("segment.jitter/{}/{}", options_.partition.topic,
                                                   options_.partition.partition));
    return milliseconds(static_cast<std::int64_t>(stream.below(static_cast<std::uint64_t>(below))));
}

/// From the last to the first, so that whatever is left after a crash is a prefix.
Log::Done Log::remove_segments_from(std::size_t index) {
    while (segments_.size() > index) {
        const Offset base = segments_.back()->base();
        segments_.pop_back();
        for (const std::string_view suffix : segment_suffixes) {
            const auto removed = env_.storage().remove(path_of(base, suffix));
            if (!removed && removed.error() != StorageError::not_found)
                return fail(from_storage(removed.error()));
        }
        aborted_.truncate_to(base);
        if (auto stored = store_aborted(); !stored) return stored;
    }
    return {};
}

Log::Done Log::roll() {
    if (auto usable = check_usable(); !usable) return usable;
    if (active().base() == log_end_) return {};
    active().complete_time_index();
    if (auto stored = active().store_index(); !stored) return fail(stored.error());
    if (auto written = write_snapshot(); !written) return written;
    if (auto added = add_segment(log_end_); !added) return added;
    env_.tracer().emit(trace::SegmentRolled{.partition = traced_, .base_offset = log_end_});
    flush_timer_.arm(Duration{});
    return {};
}

void Log::on_flush_due() {
    if (failure_ || recovery_) return;
    // An error is kept: the next call on the log reports it.
    (void)flush(active_segment_base());
}

std::expected<bool, LogError> Log::flush_if_old() {
    const bool is_due = env_.clock().now() - flushed_at_ >= options_.config.flush_time;
    if (!is_due || recovery_point_ >= log_end_) return false;
    if (auto flushed = flush(); !flushed) return std::unexpected(flushed.error());
    return true;
}

Log::Done Log::flush(Offset offset) {
    if (auto usable = check_usable(); !usable) return usable;
    offset = std::min(offset, log_end_);
    if (offset <= recovery_point_) return {};
    return sync_segments(segment_holding(offset - 1));
}

/// Makes the segments up to `last` durable, also those below the recovery point that were cut: what
/// the power would bring back at the end of one makes all that follow worthless.
Log::Done Log::sync_segments(std::size_t last) {
    for (std::size_t i = 0; i <= last; ++i)
        if (auto synced = segments_[i]->flush(); !synced) return fail(synced.error());
    if (auto synced = aborted_.sync(segments_[last]->base()); !synced) return fail(synced.error());
    // Names: a segment that nobody finds after a power loss was not flushed.
    if (options_.fixes.has(Fix::kafka_3968)) {
        const auto named = env_.storage().sync_directory(directory_);
        if (!named) return fail(from_storage(named.error()));
    }
    const Offset durable = last + 1 < segments_.size() ? segments_[last + 1]->base() : log_end_;
    ASSERT(durable >= recovery_point_);
    if (durable == recovery_point_) return {};
    recovery_point_ = durable;
    flushed_at_ = env_.clock().now();
    env_.tracer().emit(trace::LogFlushed{.partition = traced_, .offset = recovery_point_});
    return {};
}

Log::Done Log::close() {
    if (auto usable = check_usable(); !usable) return usable;
    active().complete_time_index();
    if (auto indexed = active().store_index(); !indexed) return fail(indexed.error());
    if (auto synced = sync_segments(segments_.size() - 1); !synced) return synced;
    flush_timer_.disarm();
    removal_timer_.disarm();
    abort_compaction();
    const auto stored =
        replace_file(env_.storage(), path_of(log_end_, ".snapshot"), producers_.encode_snapshot());
    if (!stored) return fail(stored.error());
    return {};
}

void Log::forget_marks_from(Offset offset) {
    marks_.resize(marks_until(offset));
    if (offset < floor_.next) forget_marks(segments_.size());
}

/// No batch is known but those that come behind the first `segments`, where the log ends now.
void Log::forget_marks(std::size_t segments) {
    marks_.clear();
    floor_ = {.next = log_end_, .end_bytes = gone_bytes_};
    for (std::size_t i = 0; i < segments; ++i) floor_.end_bytes += segments_[i]->size();
}

/// Where the log ends when it is cut at `position` for the sake of `to`: a batch that holds `to`
/// goes as a whole.
std::expected<Offset, LogError> Log::end_of_cut(Segment& segment, std::int64_t position,
                                                Offset to) {
    if (position == segment.size()) return to;
    const auto head = segment.read(position, batch_prefix_size);
    if (!head) return std::unexpected(head.error());
    if (head->size() < batch_prefix_size) return std::unexpected(LogError::corrupt);
    return std::min(to, Offset{load_big_endian<std::int64_t>(head->data())});
}

Log::Done Log::truncate_to(Offset to, Offset high_watermark) {
    if (auto usable = check_usable(); !usable) return usable;
    if (to >= log_end_) {
        // Who led and never appended anything has an epoch without a record. A leader that does not
        // know it would send us back here for ever (UnifiedLog.truncateTo).
        const bool has_empty_epoch = !epochs_.empty() && epochs_.entries().back().start >= log_end_;
        return has_empty_epoch ? epochs_.truncate_from_end(log_end_) : Done{};
    }
    if (to < segments_.front()->base()) return truncate_fully_and_start_at(to, high_watermark);
    abort_compaction();
    const Offset end_before = log_end_;
    const std::int64_t size_before = size_bytes();
    const std::size_t last = segment_holding(to);
    const auto position = segments_[last]->position_of(to);
    if (!position) return fail(position.error());
    const auto end = end_of_cut(*segments_[last], *position, to);
    if (!end) return fail(end.error());

    // What could be taken for newer than the cut goes first, and durably: a later segment or a
    // snapshot that comes back behind the new end would stand for another history.
    const bool names_change =
        last + 1 < segments_.size() || (!snapshots_.empty() && snapshots_.back() > *end);
    if (auto removed = remove_segments_from(last + 1); !removed) return removed;
    if (auto removed = remove_snapshots_above(*end); !removed) return removed;
    if (names_change) {
        const auto synced = env_.storage().sync_directory(directory_);
        if (!synced) return fail(from_storage(synced.error()));
    }
    if (auto cut = segments_[last]->truncate(*position, *end); !cut) return fail(cut.error());
    aborted_.truncate_to(*end);
    if (auto stored = store_aborted(); !stored) return stored;
    log_end_ = *end;
    log_start_ = std::min(log_start_, log_end_);
    recovery_point_ = std::min(recovery_point_, log_end_);
    forget_marks_from(log_end_);
    ASSERT(recovery_point_ <= log_end_ && size_bytes() <= size_before);
    if (auto cut = epochs_.truncate_from_end(log_end_); !cut) return fail(cut.error());
    if (auto reloaded = reload_producers(); !reloaded) return reloaded;
    env_.tracer().emit(trace::LogTruncated{.partition = traced_,
                                           .to = log_end_,
                                           .from = end_before,
                                           .hw = std::min(high_watermark, log_end_)});
    return {};
}

/// Nothing of the log is left; it goes on at `start`.
Log::Done Log::start_anew_at(Offset start) {
    abort_compaction();
    if (auto removed = remove_segments_from(0); !removed) return removed;
    if (auto removed = remove_snapshots_above(Offset{-1}); !removed) return removed;
    const auto synced = env_.storage().sync_directory(directory_);
    if (!synced) return fail(from_storage(synced.error()));
    if (auto cleared = epochs_.clear(); !cleared) return fail(cleared.error());
    producers_.clear();
    log_start_ = log_end_ = recovery_point_ = start;
    gone_bytes_ = 0;
    forget_marks(0);
    return add_segment(start);
}

Log::Done Log::truncate_fully_and_start_at(Offset start, Offset high_watermark) {
    if (auto usable = check_usable(); !usable) return usable;
    const Offset end_before = log_end_;
    if (auto begun = start_anew_at(start); !begun) return begun;
    env_.tracer().emit(trace::LogTruncated{
        .partition = traced_, .to = start, .from = end_before, .hw = high_watermark});
    return {};
}

}  // namespace brokerscope::core
