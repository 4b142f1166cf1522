#include "sim/world/guest/guest_batches.h"

#include "core/record/record.h"

#include <algorithm>
#include <ranges>
#include <utility>
#include <vector>

namespace brokerscope::sim {

namespace trace = core::trace;

namespace {

/// What no client sends again any more need not be kept.
constexpr std::size_t open_bytes_max = 64 << 20;
/// As many as a broker knows again (ProducerStateEntry.NUM_BATCHES_TO_RETAIN).
constexpr std::size_t done_max = 5;
constexpr std::size_t done_producers_max = 64;
constexpr std::size_t recent_max = 256;

std::uint64_t hash_of(const std::optional<core::BytesView>& bytes, std::uint64_t seed) {
    return bytes ? core::hash64(*bytes, seed) : core::hash_step(seed, 1);
}

/// Of everything but its timestamp.
std::uint64_t content_of(const core::RecordView& record) {
    std::uint64_t hash = hash_of(record.value, hash_of(record.key, 0));
    record.headers.for_each([&](const core::RecordHeader& header) {
        hash = hash_of(header.value, core::hash64(header.key, hash));
    });
    return hash;
}

/// Takes a copy of the reader, so that the caller's stays at the first record.
std::uint64_t digest_of(core::RecordReader reader) {
    std::uint64_t digest = 0;
    core::RecordView record;
    while (reader.next(record).value_or(false))
        digest = core::hash_step(digest, content_of(record));
    return digest;
}

/// Tells transactions of different producers or epochs apart; 0 outside a transaction.
std::uint64_t scope_of(const core::BatchView& batch) {
    if (!batch.is_transactional()) return 0;
    return core::hash_step(
        core::hash_step(1, static_cast<std::uint64_t>(batch.producer_id().value)),
        static_cast<std::uint64_t>(batch.producer_epoch().value));
}

std::uint64_t hash_of(const core::RecordView& record, const core::BatchView& batch) {
    return core::hash_step(content_of(record), static_cast<std::uint64_t>(record.timestamp.value)) ^
           scope_of(batch);
}

/// Calls `visit(record, hash, number)` for each record of a batch that was read before.
void for_each_numbered(const GuestBatch& batch, auto&& visit) {
    const auto view = core::BatchView::parse(batch.records.view());
    core::Bytes scratch;
    std::int32_t index = 0;
    (void)core::for_each_record(*view, scratch, [&](const core::RecordView& record) {
        visit(record, hash_of(record, *view), batch.contents.record_at(index++));
    });
}

}  // namespace

std::optional<GuestBatches::Place> GuestBatches::place_of(const core::BatchView& batch,
                                                          std::uint64_t digest) {
    if (!batch.is_idempotent()) return std::nullopt;
    return Place{batch.producer_id(), batch.producer_epoch(), batch.base_sequence(),
                 batch.record_count(), digest};
}

bool GuestBatches::has_succeeded(trace::Partition partition,
                                 const std::optional<Place>& place) const {
    const auto done = done_.find(partition);
    return place && done != done_.end() &&
           std::ranges::find(done->second, *place) != done->second.end();
}

std::optional<GuestBatch> GuestBatches::send(core::Tracer& tracer, trace::Partition partition,
                                             const core::SharedBytes& records) {
    const auto view = core::BatchView::parse(records.view());
    if (!view || !view->check()) return std::nullopt;
    core::Bytes scratch;
    auto reader = core::RecordReader::open(*view, scratch);
    if (!reader) return std::nullopt;
    const std::uint64_t digest = view->is_idempotent() ? digest_of(*reader) : 0;
    const std::optional<Place> place = place_of(*view, digest);
    if (has_succeeded(partition, place)) return std::nullopt;
    const core::ContentHash content = core::content_hash(*view);
    if (std::optional<GuestBatch> again = recall(partition, *view, content, place)) {
        tracer.emit(trace::BatchRetried{partition, again->number, again->attempts, again->error});
        ++again->attempts;
        return again;
    }
    GuestBatch batch{.partition = partition,
                     .attempts = 1,
                     .records = records,
                     .content = content,
                     .digest = digest};
    struct Keyed {
        std::int64_t record;
        std::uint64_t key;
        bool deletes;
    };
    std::vector<Keyed> made;
    const bool has_open =
        open_records_.contains(partition) || unconfirmed_.awaits_retry(partition.topic);
    // Of new records without a key there is nothing to tell but how many they are.
    const core::OrdinaryRecords plain{
        .earliest = core::WallTime{0}, .latest = core::WallTime{INT64_MAX}, .have_no_keys = true};
    if (const std::int32_t count = has_open ? 0 : reader->pass_ordinary(plain).count; count > 0) {
        batch.contents.add({next_record_, count, 0});
        next_record_ += count;
    }
    core::RecordView record;
    auto read = reader->next(record);
    for (; read && *read; read = reader->next(record)) {
        std::int64_t number = has_open ? recall_record(partition, hash_of(record, *view)) : 0;
        if (number == 0) {
            number = next_record_++;
            if (has_open && !view->is_transactional())
                unconfirmed_.on_new_record(number, partition.topic, content_of(record));
            if (record.key) made.push_back({number, core::hash64(*record.key), !record.value});
        }
        batch.contents.add({number, 1, batch.contents.count()});
    }
    if (!read) return std::nullopt;
    for (std::size_t i = 0; i < doubted_; ++i)
        if (recent_[i].partition == partition && recent_[i].content == content)
            repeated_.emplace(recent_[i].first, batch.contents.record_at(0));
    batch.number = next_batch_;
    next_batch_ = trace::BatchNumber{next_batch_.value + 1};
    for (const Keyed& one : made) {
        tracer.emit(trace::RecordMade{trace::RecordNumber{one.record}, one.key});
        if (one.deletes) tracer.emit(trace::TombstoneMade{trace::RecordNumber{one.record}});
    }
    for (const RecordRun& run : batch.contents.runs())
        tracer.emit(trace::RecordSent{partition, trace::RecordNumber{run.first}, run.count,
                                      batch.number, run.index});
    return batch;
}

/// The open batch that this one is: the same bytes, or the same place in a producer's sequence.
std::optional<GuestBatch> GuestBatches::recall(trace::Partition partition,
                                               const core::BatchView& batch,
                                               core::ContentHash content,
                                               const std::optional<Place>& place) {
    const auto is_same = [&](const GuestBatch& open) {
        if (open.is_of_earlier_life || open.partition != partition) return false;
        const auto view = core::BatchView::parse(open.records.view());
        return scope_of(*view) == scope_of(batch) &&
               (open.content == content || (place && place == place_of(*view, open.digest)));
    };
    const auto found = std::ranges::find_if(open_, is_same);
    if (found == open_.end()) return std::nullopt;
    GuestBatch again = std::move(*found);
    open_.erase(found);
    open_bytes_ -= again.records.size();
    again.content = content;
    close_records(again);
    return again;
}

std::int32_t GuestBatches::close_records(const GuestBatch& batch) {
    const auto records = open_records_.find(batch.partition);
    if (records == open_records_.end()) return 0;
    std::int32_t closed = 0;
    for_each_numbered(batch, [&](const core::RecordView&, std::uint64_t hash, std::int64_t number) {
        const auto [first, last] = records->second.equal_range(hash);
        const auto one =
            std::find_if(first, last, [&](const auto& entry) { return entry.second == number; });
        if (one == last) return;
        records->second.erase(one);
        ++closed;
    });
    if (records->second.empty()) open_records_.erase(records);
    return closed;
}

/// The first open record of this content, which is no longer open; 0: none.
std::int64_t GuestBatches::recall_record(trace::Partition partition, std::uint64_t hash) {
    const auto records = open_records_.find(partition);
    if (records == open_records_.end()) return 0;
    const auto found = records->second.find(hash);
    if (found == records->second.end()) return 0;
    const std::int64_t number = found->second;
    records->second.erase(found);
    if (records->second.empty()) open_records_.erase(records);
    return number;
}

void GuestBatches::succeed(const GuestBatch& batch) {
    unconfirmed_.confirm(batch.contents);
    const std::optional<Place> place =
        place_of(*core::BatchView::parse(batch.records.view()), batch.digest);
    if (!place) {
        recent_.push_back({batch.partition, batch.content, batch.contents.record_at(0)});
        if (recent_.size() <= recent_max) return;
        recent_.pop_front();
        if (doubted_ > 0) --doubted_;
        return;
    }
    std::deque<Place>& done = done_[batch.partition];
    done.push_back(*place);
    // A broker remembers the last batches of each producer, and several can share a client.id.
    if (std::cmp_greater(std::ranges::count(done, place->producer, &Place::producer), done_max))
        done.erase(std::ranges::find(done, place->producer, &Place::producer));
    if (done.size() > done_max * done_producers_max) done.pop_front();
}

void GuestBatches::put_back(GuestBatch batch, core::ErrorCode error) {
    batch.error = error;
    auto& records = open_records_[batch.partition];
    for_each_numbered(batch, [&](const core::RecordView& record, std::uint64_t hash,
                                 std::int64_t number) {
        records.emplace(hash, number);
        unconfirmed_.add(number, batch.partition.topic, content_of(record), batch.content, error);
    });
    open_bytes_ += batch.records.size();
    open_.push_back(std::move(batch));
    while (open_bytes_ > open_bytes_max) forget_oldest();
}

void GuestBatches::forget_oldest() {
    close_records(open_.front());
    open_bytes_ -= open_.front().records.size();
    open_.pop_front();
}

void GuestBatches::begin_life() {
    next_batch_ = trace::BatchNumber{1};
    for (GuestBatch& batch : open_) batch.is_of_earlier_life = true;
}

void GuestBatches::give_up(core::Tracer& tracer) {
    auto remembered = open_records_;
    // A record that went on in another batch is given up with that one, or has had success there.
    for (const GuestBatch& batch : open_ | std::views::reverse)
        if (!batch.is_of_earlier_life) report_failed(tracer, batch, close_records(batch));
    open_records_ = std::move(remembered);
}

/// With the old protocol, the next transaction can have the same epoch and sequence numbers.
void GuestBatches::end_transaction(core::Tracer& tracer, core::ProducerId producer) {
    const auto is_own = [&](const GuestBatch& batch) {
        return core::BatchView::parse(batch.records.view())->producer_id() == producer;
    };
    for (const GuestBatch& batch : open_ | std::views::reverse) {
        if (!is_own(batch)) continue;
        const std::int32_t count = close_records(batch);
        if (!batch.is_of_earlier_life) report_failed(tracer, batch, count);
        open_bytes_ -= batch.records.size();
    }
    std::erase_if(open_, is_own);
}

/// `count` of its records did not continue in another batch.
void GuestBatches::report_failed(core::Tracer& tracer, const GuestBatch& batch,
                                 std::int32_t count) const {
    if (count == 0) return;
    const bool has_failed =
        count == batch.contents.count() && unconfirmed_.are_rejected(batch.contents);
    tracer.emit(trace::BatchFailed{batch.partition, batch.number, count, batch.error,
                                   has_failed ? trace::Outcome::failed : trace::Outcome::unknown});
}

}  // namespace brokerscope::sim
