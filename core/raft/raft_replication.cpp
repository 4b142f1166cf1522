// How records and snapshots get from the leader to its followers, and are committed. See raft.h.

#include "core/base/assert.h"
#include "core/base/mutant.h"
#include "core/raft/raft.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace brokerscope::core {

namespace {

bool can_continue(const RaftResponse& response) {
    return response.error == ErrorCode::none && !response.diverging && !response.snapshot;
}

}  // namespace

void Raft::append(BytesView batch) {
    ASSERT(is_leader());
    if (succeeded(log_.append_batch(batch, epoch())) && succeeded(log_.flush()))
        advance_high_watermark();
}

/// A record of an earlier epoch can still be overwritten although a majority has it. It is safe
/// only once a record of this epoch follows it there (LeaderState.maybeUpdateHighWatermark).
void Raft::advance_high_watermark() {
    Offset replicated = log_.log_end().end;
    if (!is_only_voter() && !mutated(Mutant::commits_without_majority)) {
        std::vector ends{replicated};
        for (const Peer& peer : peers_) ends.push_back(replicas_.at(peer.id).log_end);
        std::ranges::sort(ends, std::greater{});
        replicated = ends[majority() - 1];
    }
    if (replicated > epoch_start_) high_watermark_ = std::max(high_watermark_, replicated);
}

ErrorCode Raft::check_fetcher(LeaderEpoch epoch) const {
    if (epoch > election_.epoch) return ErrorCode::unknown_leader_epoch;
    if (epoch >= LeaderEpoch{0} && epoch < election_.epoch) return ErrorCode::fenced_leader_epoch;
    return is_leader() ? ErrorCode::none : ErrorCode::not_leader_or_follower;
}

/// The response without its records (ReplicatedLog.validateOffsetAndEpoch).
RaftResponse Raft::validate(const RaftFetch& fetch) const {
    RaftResponse response = response_with(check_fetcher(fetch.epoch));
    const auto [last_epoch, offset] = fetch.log_end;
    if (response.error == ErrorCode::none && offset < Offset{0})
        response.error = ErrorCode::offset_out_of_range;
    if (response.error != ErrorCode::none) return response;
    const Offset start = log_.log_start_offset();
    const auto earliest = log_.earliest_snapshot();
    if (earliest && (offset == Offset{0} || offset < start || last_epoch < earliest->epoch ||
                     (offset == start && last_epoch != earliest->epoch))) {
        response.snapshot = log_.latest_snapshot();
    } else if (offset != Offset{0}) {
        const LogPosition ours = log_.end_of_epoch(last_epoch);
        const bool diverges = ours.epoch != last_epoch || ours.end < offset;
        if (diverges && !(mutated(Mutant::metadata_tail_kept) && offset <= log_.log_end().end))
            response.diverging = ours;
    }
    return response;
}

/// The leader resigns unless a majority keeps fetching (KAFKA-15489).
void Raft::note_contact(Instant now, BrokerId replica) {
    Peer* const peer = find_peer(replica);
    if (peer == nullptr) return;
    peer->has_fetched = true;
    if (std::cmp_less(std::ranges::count(peers_, true, &Peer::has_fetched) + 1, majority())) return;
    for (Peer& counted : peers_) counted.has_fetched = false;
    deadline_ = now + check_quorum_timeout();
}

void Raft::on_fetch(Instant now, const RaftFetch& fetch) {
    if (fetch.replica < BrokerId{0} || !can_continue(validate(fetch))) return;
    ReplicaProgress& replica = replicas_[fetch.replica];
    const Offset leader_end = log_.log_end().end;
    replica.log_end = fetch.log_end.end;
    if (replica.log_end >= leader_end)
        replica.last_caught_up = now;
    else if (replica.last_fetch && replica.log_end >= replica.leader_end_at_last_fetch)
        replica.last_caught_up = replica.last_fetch;
    replica.last_fetch = now;
    replica.leader_end_at_last_fetch = leader_end;
    if (find_peer(fetch.replica) == nullptr) return;
    note_contact(now, fetch.replica);
    advance_high_watermark();
}

/// A single voter sends its high watermark along with the records that it covers.
bool Raft::has_news_for(const RaftFetch& fetch) const {
    const RaftResponse response = validate(fetch);
    return !can_continue(response) || fetch.log_end.end < log_.log_end().end ||
           (!is_only_voter() && fetch.high_watermark < response.high_watermark);
}

RaftResponse Raft::respond_to(const RaftFetch& fetch) {
    RaftResponse response = validate(fetch);
    if (!can_continue(response) || fetch.log_end.end >= log_.log_end().end) return response;
    auto batches = log_.read_batches(fetch.log_end.end, fetch.bytes_max);
    if (succeeded(batches)) response.bytes = *std::move(batches);
    return response;
}

RaftResponse Raft::on_request(Instant now, const RaftFetchSnapshot& fetch) {
    RaftResponse response = response_with(check_fetcher(fetch.epoch));
    if (response.error != ErrorCode::none) return response;
    const auto file = log_.read_snapshot(fetch.snapshot);
    if (!succeeded(file) || file->empty()) return response_with(ErrorCode::snapshot_not_found);
    const std::int64_t size = std::ssize(*file);
    if (fetch.position < 0 || fetch.position >= size)
        return response_with(ErrorCode::position_out_of_range);
    note_contact(now, fetch.replica);
    const auto first = file->begin() + fetch.position;
    const std::int64_t count = std::clamp<std::int64_t>(fetch.bytes_max, 0, size - fetch.position);
    response.snapshot = fetch.snapshot;
    response.snapshot_size = size;
    response.position = fetch.position;
    response.bytes = SharedBytes{Bytes(first, first + count)};
    return response;
}

void Raft::on_fetched(const RaftResponse& response) {
    if (response.diverging) {
        const Offset end =
            std::min(response.diverging->end, log_.end_of_epoch(response.diverging->epoch).end);
        has_failed_ |= end < high_watermark_;
        if (!has_failed_) succeeded(log_.truncate_to(end));
    } else if (response.snapshot) {
        download_ = {.snapshot = *response.snapshot, .bytes = {}};
    } else if (response.bytes.empty() ||
               (succeeded(log_.append_fetched(response.bytes.view())) && succeeded(log_.flush()))) {
        high_watermark_ =
            std::max(high_watermark_, std::min(response.high_watermark, log_.log_end().end));
    }
}

/// If the leader has deleted the snapshot in the meantime, the next Fetch names a newer one.
void Raft::on_snapshot_part(const RaftResponse& response) {
    ASSERT(download_.has_value());
    Download& download = *download_;
    if (response.snapshot != download.snapshot || response.position != std::ssize(download.bytes))
        return download_.reset();
    const BytesView part = response.bytes.view();
    download.bytes.insert(download.bytes.end(), part.begin(), part.end());
    if (std::ssize(download.bytes) < response.snapshot_size) return;
    has_failed_ |= download.snapshot.end < high_watermark_;
    if (!has_failed_ && succeeded(log_.install_snapshot(download.snapshot, download.bytes)))
        high_watermark_ = download.snapshot.end;
    download_.reset();
}

}  // namespace brokerscope::core
