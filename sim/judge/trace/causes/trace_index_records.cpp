// Events that belong to a record's life without naming its batch. See trace_index_builder.h.

#include "core/base/hash.h"
#include "sim/judge/trace/causes/trace_index_builder.h"

#include <algorithm>

namespace brokerscope::sim {

trace::ContentHash TraceIndexBuilder::identity_of_record(RecordId record) {
    return trace::ContentHash{core::hash_step(core::hash_step(1, record.client.value),
                                              static_cast<std::uint64_t>(record.number.value))};
}

void TraceIndexBuilder::touch_records(RecordId first, std::int32_t count, Place place) {
    for (std::int32_t i = 0; i < count; ++i)
        index_.touches_.push_back(
            {identity_of_record({first.client, first.number + i}), 0, 1, place});
}

/// A batch that never left its producer has no content.
void TraceIndexBuilder::touch_unsent(const Batch& unsent, const Origin& origin) {
    const BatchContents part = unsent.records.part(origin.index, origin.count);
    for (const RecordRun& run : part.runs())
        touch_records({unsent.producer, trace::RecordNumber{run.first}}, run.count, origin.place);
}

void TraceIndexBuilder::on(const trace::RecordRefused& fact) {
    touch_records({event_->node, fact.record}, fact.count, place_);
}
void TraceIndexBuilder::on(const trace::AlarmRaised& fact) {
    touch_records({event_->node, fact.record}, fact.count, place_);
}
void TraceIndexBuilder::on(const trace::CallMade& fact) {
    touch_records({event_->node, fact.record}, 1, place_);
}
void TraceIndexBuilder::on(const trace::CallAnswered& fact) {
    touch_records({event_->node, fact.record}, 1, place_);
}
void TraceIndexBuilder::on(const trace::CallRefused& fact) {
    touch_records({fact.client, fact.record}, 1, place_);
}
void TraceIndexBuilder::on(const trace::ServiceEffect& fact) {
    touch_records({fact.client, fact.record}, 1, place_);
}
void TraceIndexBuilder::on(const trace::RowWritten& fact) {
    touch_records({fact.client, fact.record}, 1, place_);
}
void TraceIndexBuilder::on(const trace::RowUndone& fact) {
    touch_records({fact.client, fact.record}, 1, place_);
}
void TraceIndexBuilder::on(const trace::RecordParked& fact) {
    process(fact.partition, fact.offset, false);
}
void TraceIndexBuilder::on(const trace::RecordRecognised& fact) {
    process(fact.partition, fact.offset, false);
}

void TraceIndexBuilder::on(const trace::MarkerAppended& fact) {
    if (fact.role != trace::Role::leader || fact.first_offset < core::Offset{0}) return;
    const std::vector<Appended>& log = replica(fact.partition, event_->node).log;
    std::size_t joined = 0;
    for (auto at = std::ranges::lower_bound(log, fact.first_offset, {}, &Appended::base);
         at != log.end() && at->base < fact.offset; ++at) {
        if (at->producer != fact.producer_id) continue;
        if (++joined <= fan_in_max) join(at->place, JoinKind::committed);
        touch_appended(*at);
    }
}

/// A rejected batch is in no log, so it is found by its request.
void TraceIndexBuilder::touch_rejected(std::uint64_t request) {
    const std::uint32_t at = requested_.find(request);
    if (at == core::FlatMap::none) return;
    const Batch& sent = batches_[at];
    touch(identifier_.identity(sent.id, sent.content), 0, sent.count);
}

void TraceIndexBuilder::finish() {
    for (const Batch& unsent : batches_)
        if (unsent.tried == no_place)
            for (const Origin& origin : unsent.origins) touch_unsent(unsent, origin);
    const auto by_content = [](const TraceIndex::Span& a, const TraceIndex::Span& b) {
        return std::tie(a.content, a.index, a.record) < std::tie(b.content, b.index, b.record);
    };
    const auto by_record = [](const TraceIndex::Span& a, const TraceIndex::Span& b) {
        return std::tie(a.record, a.content, a.index) < std::tie(b.record, b.content, b.index);
    };
    index_.by_record_ = index_.by_content_;
    std::ranges::sort(index_.by_content_, by_content);
    std::ranges::sort(index_.by_record_, by_record);
    std::ranges::sort(index_.touches_, [](const TraceIndex::Touch& a, const TraceIndex::Touch& b) {
        return std::tie(a.content, a.place, a.index) < std::tie(b.content, b.place, b.index);
    });
}

}  // namespace brokerscope::sim
