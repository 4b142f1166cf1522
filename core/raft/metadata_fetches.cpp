#include "core/raft/metadata_fetches.h"

#include "core/raft/raft_wire.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

RaftResponse response_of_only_voter(const MetadataLog& log, BrokerId leader) {
    return {.leader = leader, .epoch = log.epoch(), .high_watermark = log.log_end_offset()};
}

}  // namespace

LookedAt look_at_fetch(const FetchRequest& request, const MetadataLog& log, BrokerId leader,
                       std::string_view cluster_id) {
    LookedAt looked;
    const auto fetch = from_wire(request);
    if (!fetch) looked.refusal.error_code = ErrorCode::invalid_request;
    if (request.cluster_id && *request.cluster_id != cluster_id)
        looked.refusal.error_code = ErrorCode::inconsistent_cluster_id;
    if (!fetch || looked.refusal.error_code != ErrorCode::none) return looked;
    RaftResponse response = response_of_only_voter(log, leader);
    const auto [last_epoch, offset] = fetch->log_end;
    if (fetch->epoch >= LeaderEpoch{0} && fetch->epoch != log.epoch()) {
        response.error = fetch->epoch < log.epoch() ? ErrorCode::fenced_leader_epoch
                                                    : ErrorCode::unknown_leader_epoch;
    } else if (offset < Offset{0}) {
        response.error = ErrorCode::offset_out_of_range;
    } else if (const auto end = log.find_divergence(offset, last_epoch)) {
        response.diverging = {end->epoch, end->end};
    } else {
        looked.fetch.emplace();
        looked.fetch->offset = offset;
        looked.fetch->bytes_max = fetch->bytes_max;
        looked.fetch->request = *fetch;
        return looked;
    }
    to_wire(response, looked.refusal);
    return looked;
}

std::expected<FetchResponse, LogError> fetch_response(const ParkedFetch& fetch,
                                                      const MetadataLog& log, BrokerId leader) {
    RaftResponse response = response_of_only_voter(log, leader);
    if (fetch.offset < log.log_end_offset()) {
        auto batches = log.read_batches(fetch.offset, fetch.bytes_max);
        if (!batches) return std::unexpected(batches.error());
        response.bytes = *std::move(batches);
    }
    FetchResponse wire;
    to_wire(response, wire);
    return wire;
}

std::vector<ParkedFetch> MetadataFetches::take_with_news(const Raft& raft) {
    return take_if([&](const ParkedFetch& fetch) { return raft.has_news_for(fetch.request); });
}

std::vector<ParkedFetch> MetadataFetches::take_below(Offset log_end) {
    return take_if([&](const ParkedFetch& fetch) { return fetch.offset < log_end; });
}

std::vector<ParkedFetch> MetadataFetches::take_due(Instant now) {
    return take_if([&](const ParkedFetch& fetch) { return fetch.deadline <= now; });
}

std::vector<ParkedFetch> MetadataFetches::take_if(
    const std::function<bool(const ParkedFetch&)>& is_ready) {
    std::vector<ParkedFetch> taken;
    for (auto at = parked_.begin(); at != parked_.end();) {
        if (!is_ready(at->second)) {
            ++at;
            continue;
        }
        taken.push_back(std::move(at->second));
        at = parked_.erase(at);
    }
    return taken;
}

Instant MetadataFetches::next_deadline() const {
    Instant next = Instant::never();
    for (const auto& [connection, fetch] : parked_) next = std::min(next, fetch.deadline);
    return next;
}

}  // namespace brokerscope::core
