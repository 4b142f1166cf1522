// A log's transactions: markers, the last stable offset, and the index of aborted ones.

#include "core/base/mutant.h"
#include "core/log/log.h"

#include <algorithm>

namespace brokerscope::core {

std::expected<AppendInfo, LogError> Log::append_marker(const TxnMarker& marker, MarkerRule rule,
                                                       LeaderEpoch epoch) {
    if (auto usable = check_usable(); !usable) return std::unexpected(usable.error());
    if (auto valid = producers_.check(marker, rule); !valid) {
        env_.tracer().emit(trace::MarkerRejected{traced_, marker.producer_id, marker.producer_epoch,
                                                 marker.commit, to_error_code(valid.error())});
        return std::unexpected(valid.error());
    }
    return append_own(marker_batch(marker, env_.clock().wall()), epoch);
}

std::expected<std::uint64_t, LogError> Log::start_verification(ProducerId id, ProducerEpoch epoch,
                                                               Sequence sequence,
                                                               bool bumps_epoch) {
    return producers_.start_verification(id, epoch, sequence, bumps_epoch, env_.clock().wall());
}

Offset Log::last_stable_offset(Offset high_watermark) const {
    if (!producers_.has_transactions()) return high_watermark;  // every idle fetch asks
    const std::optional<Offset> unstable = producers_.first_unstable_offset(high_watermark);
    if (!unstable || mutated(Mutant::lso_ignored)) return high_watermark;
    // Retention does not wait for open transactions.
    return std::min(std::max(*unstable, log_start_), high_watermark);
}

/// Pre: `batch` was the last to update the producer state.
void Log::index_if_aborted(const BatchView& batch, const TxnEffect& effect) {
    if (!effect.marker || effect.marker->commit || !effect.first_offset ||
        mutated(Mutant::aborts_unindexed))
        return;
    aborted_.add(
        segment_base(batch.base_offset()),
        {.producer_id = batch.producer_id(),
         .first_offset = *effect.first_offset,
         .last_offset = batch.base_offset(),
         .last_stable_offset = producers_.first_open_offset().value_or(batch.next_offset())});
}

void Log::emit_effect(const BatchView& batch, const TxnEffect& effect, ContentHash content,
                      trace::Role role) {
    if (effect.opens)
        env_.tracer().emit(trace::TxnOpened{traced_, batch.producer_id(), batch.producer_epoch(),
                                            batch.base_offset(), role});
    if (!effect.marker) return;
    env_.tracer().emit(
        trace::MarkerAppended{.partition = traced_,
                              .offset = batch.base_offset(),
                              .producer_id = batch.producer_id(),
                              .producer_epoch = batch.producer_epoch(),
                              .commit = effect.marker->commit,
                              .coordinator_epoch = effect.marker->coordinator_epoch,
                              .first_offset = effect.first_offset.value_or(Offset{-1}),
                              .content = content,
                              .role = role});
}

Log::Done Log::store_aborted() {
    const auto stored = aborted_.store();
    return stored ? Done{} : fail(stored.error());
}

/// Recovery met a marker without knowing where its transaction began.
Log::Done Log::rebuild_aborted(Offset from) {
    aborted_.truncate_to(from);
    return reload_producers(from);
}

}  // namespace brokerscope::core
