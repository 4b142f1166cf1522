#include "core/share/share_partition.h"

#include "core/base/mutant.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

using trace::ShareCause;

SharePartition::SharePartition(Tracer& tracer, const trace::ShareLoaded& loaded,
                               const Write& stored)
    : tracer_(tracer),
      group_(loaded.group),
      partition_(loaded.partition),
      start_(loaded.start_offset.value) {
    for (const StateBatch& batch : stored) {
        const std::int64_t first = std::max(batch.first_offset, end_offset());
        const std::int64_t end = batch.last_offset + 1;
        if (first < end)
            spans_[first] = {end, first, end, DeliveryState{batch.delivery_state},
                             batch.delivery_count};
    }
    tracer_.emit(loaded);
    advance();
}

std::int32_t SharePartition::complete_count() const {
    std::int64_t count = 0;
    for (const auto& [first, span] : spans_)
        if ((span.pending ? span.pending->state : span.state) > DeliveryState::acquired)
            count += span.end - first;
    return static_cast<std::int32_t>(count);
}

std::optional<std::int64_t> SharePartition::next_offset() const {
    std::int64_t next = start_;
    for (const auto& [first, span] : spans_) {
        if (first > next || span.state == DeliveryState::available) return next;
        if (span.is_held() && mutated(Mutant::share_lock_ignored)) return next;
        next = span.end;
    }
    // Finished records count too, so one unfinished record can hold back the whole partition.
    if (next - start_ >= settings_.max_record_locks) return std::nullopt;
    return next;
}

Instant SharePartition::due() const {
    Instant next = Instant::never();
    for (const auto& [first, span] : spans_)
        if (span.is_held()) next = std::min(next, span.expires);
    return next;
}

bool SharePartition::covers(std::int64_t offset) const {
    const auto after = spans_.upper_bound(offset);
    return after != spans_.begin() && offset < std::prev(after)->second.end;
}

std::ranges::subrange<SharePartition::Spans::iterator> SharePartition::isolate(std::int64_t first,
                                                                               std::int64_t end) {
    ASSERT(first <= end);
    for (const std::int64_t edge : {first, end}) {
        const auto after = spans_.lower_bound(edge);
        if (after == spans_.begin()) continue;
        Span& before = std::prev(after)->second;
        if (before.end <= edge) continue;
        spans_.emplace_hint(after, edge, before);
        before.end = edge;
    }
    return {spans_.lower_bound(first), spans_.lower_bound(end)};
}

SharePartition::Ending SharePartition::release_for(const Span& span, ShareCause cause) const {
    if (mutated(Mutant::share_release_accepts)) return {DeliveryState::acknowledged, cause};
    return {span.deliveries < settings_.delivery_limit ? DeliveryState::available
                                                       : DeliveryState::archived,
            cause};
}

void SharePartition::add_to(Write& write, const Entry& entry, Ending ending) {
    write.push_back({entry.first, entry.second.end - 1, std::to_underlying(ending.state),
                     entry.second.deliveries});
}

std::expected<SharePartition::Write, ErrorCode> SharePartition::acknowledge(
    const ShareMember& member, std::span<const AcknowledgementBatch> batches, Instant now) {
    Write write;
    for (const AcknowledgementBatch& batch : batches) {
        const ErrorCode error = acknowledge(member, batch, now, write);
        if (error == ErrorCode::none) continue;
        complete(write, false);
        return std::unexpected(error);
    }
    return write;
}

ErrorCode SharePartition::acknowledge(const ShareMember& member, const AcknowledgementBatch& batch,
                                      Instant now, Write& write) {
    // This succeeds even if the lock expired and another member has finished the records.
    if (batch.last_offset < start_) return ErrorCode::none;
    std::int64_t first = std::max(batch.first_offset, start_);
    if (spans_.empty() || first < spans_.begin()->first) return ErrorCode::invalid_record_state;
    if (!covers(batch.last_offset)) return ErrorCode::invalid_request;
    const auto& types = batch.acknowledge_types;
    const auto type_at = [&](std::int64_t offset) {
        return types[types.size() == 1 ? 0 : static_cast<std::size_t>(offset - batch.first_offset)];
    };
    while (first <= batch.last_offset) {
        std::int64_t end = types.size() == 1 ? batch.last_offset + 1 : first + 1;
        while (end <= batch.last_offset && type_at(end) == type_at(first)) ++end;
        for (Entry& entry : isolate(first, end))
            if (!entry.second.is_held() || entry.second.holder.id != member.id ||
                !acknowledge(entry, AcknowledgeType{type_at(first)}, now, write))
                return ErrorCode::invalid_record_state;
        first = end;
    }
    return ErrorCode::none;
}

bool SharePartition::acknowledge(Entry& entry, AcknowledgeType type, Instant now, Write& write) {
    auto& [first, span] = entry;
    Ending ending{DeliveryState::archived, ShareCause::gap};
    switch (type) {
        case AcknowledgeType::gap: break;
        case AcknowledgeType::accept: ending.state = DeliveryState::acknowledged; break;
        case AcknowledgeType::release: ending = release_for(span, ShareCause::released); break;
        case AcknowledgeType::reject: ending.cause = ShareCause::rejected; break;
        case AcknowledgeType::renew:
            if (!settings_.allows_renew) return false;
            span.expires = now + settings_.lock_duration;
            tracer_.emit(trace::ShareRenewed{group_, partition_, Offset{first}, span.end - first,
                                             span.holder.client,
                                             settings_.lock_duration.ns / milliseconds(1).ns});
            return true;
    }
    add_to(write, entry, span.pending.emplace(ending));
    return true;
}

SharePartition::Write SharePartition::release_all(const ShareMember& member) {
    Write write;
    for (Entry& entry : spans_)
        if (Span& span = entry.second; span.is_held() && span.holder.id == member.id)
            add_to(write, entry, span.pending.emplace(release_for(span, ShareCause::closed)));
    return write;
}

void SharePartition::complete(const Write& write, bool is_stored) {
    for (const StateBatch& batch : write)
        for (Entry& entry : isolate(batch.first_offset, batch.last_offset + 1))
            if (const auto ending = std::exchange(entry.second.pending, std::nullopt);
                ending && is_stored)
                end_delivery(entry, *ending);
    advance();
}

SharePartition::Write SharePartition::expire(Instant now) {
    Write write;
    for (Entry& entry : spans_) {
        if (!entry.second.is_held() || entry.second.expires > now) continue;
        const Ending ending = release_for(entry.second, ShareCause::expired);
        add_to(write, entry, ending);
        end_delivery(entry, ending);
    }
    return write;
}

void SharePartition::end_delivery(Entry& entry, Ending ending) {
    auto& [first, span] = entry;
    ASSERT(span.state <= DeliveryState::acquired, "a finished record stays finished");
    span.state = ending.state;
    const trace::Name client = std::exchange(span.holder, {}).client;
    const std::int64_t count = span.end - first;
    if (ending.state == DeliveryState::acknowledged)
        tracer_.emit(trace::ShareAccepted{group_, partition_, Offset{first}, count, client});
    else if (ending.state == DeliveryState::available)
        tracer_.emit(trace::ShareReleased{group_, partition_, Offset{first}, count, client,
                                          span.deliveries, ending.cause});
    else
        tracer_.emit(trace::ShareArchived{group_, partition_, Offset{first}, count, client,
                                          span.deliveries, ending.cause});
}

/// Archives the offsets in [first, end) that are not locked, because the log no longer has them.
void SharePartition::archive_missing(std::int64_t first, std::int64_t end, ShareCause cause) {
    for (auto at = isolate(first, end).begin(); first < end; first = (at++)->second.end) {
        const std::int64_t next = at == spans_.end() ? end : std::min(at->first, end);
        if (first < next) at = spans_.emplace_hint(at, first, Span{next, first, next});
        if (at->second.state == DeliveryState::available)
            end_delivery(*at, {DeliveryState::archived, cause});
    }
}

void SharePartition::skip_to(std::int64_t offset) {
    if (offset <= start_) return;
    archive_missing(start_, offset, ShareCause::deleted);
    for (Entry& entry : isolate(start_, offset))
        if (entry.second.state == DeliveryState::acquired)
            end_delivery(entry, {DeliveryState::archived, ShareCause::deleted});
    advance();
}

void SharePartition::advance() {
    const std::int64_t before = start_;
    for (auto at = spans_.begin();
         at != spans_.end() && at->first == start_ && at->second.state > DeliveryState::acquired;
         at = spans_.erase(at))
        start_ = at->second.end;
    if (start_ != before) tracer_.emit(trace::ShareAdvanced{group_, partition_, Offset{start_}});
}

}  // namespace brokerscope::core
