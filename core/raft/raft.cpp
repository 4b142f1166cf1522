// A voter's states, timeouts and requests in flight. See raft.h.

#include "core/raft/raft.h"

#include "core/base/assert.h"

#include <algorithm>
#include <utility>

namespace brokerscope::core {

Raft::Raft(RaftConfig config, RaftLog& log, RandomStream& random, Tracer& tracer)
    : config_(std::move(config)), log_(log), random_(random), tracer_(tracer) {
    ASSERT(std::ranges::count(config_.voters, config_.self) == 1, "a voter is in its own quorum");
    for (const BrokerId voter : config_.voters)
        if (voter != config_.self) peers_.push_back({.id = voter});
}

void Raft::start(Instant now) {
    const auto stored = log_.load_state();
    if (!succeeded(stored)) return;
    election_ = *stored;
    const LeaderEpoch logged = log_.log_end().epoch;
    if (is_only_voter())
        return become_leader(now, LeaderEpoch{std::max(election_.epoch, logged).value + 1});
    // The previous process may have crashed between an append and its fsync.
    if (!succeeded(log_.flush())) return;
    if (const auto snapshot = log_.latest_snapshot()) high_watermark_ = snapshot->end;
    if (election_.epoch < logged)
        enter(State::unattached, {.epoch = logged}, election_deadline(now));
    else if (election_.leader == config_.self)
        enter(State::resigned, election_, election_deadline(now));
    else if (election_.voted == config_.self && election_.leader == no_broker)
        enter(State::candidate, election_, election_deadline(now));
    else if (find_peer(election_.leader) != nullptr)
        become_follower(now, election_.epoch, election_.leader);
    else
        enter(State::unattached, election_, election_deadline(now));
}

void Raft::begin_shutdown(Instant now) {
    is_shutting_down_ = true;
    if (is_leader()) resign(now);
}

void Raft::enter(State state, const QuorumState& election, Instant deadline) {
    if (election != election_ && !succeeded(log_.store_state(election))) return;
    state_ = state;
    election_ = election;
    deadline_ = deadline;
    for (Peer& peer : peers_) peer = {.id = peer.id};
    announce_at_ = Instant::never();
    has_fetched_ = false;
    download_.reset();
    probed_ = no_broker;
    if (state != State::leader) report(trace::VoterChanged{state, epoch(), leader()});
}

/// A new epoch does not restart a running election timeout. Otherwise a candidate that cannot win
/// would keep the others from ever running (QuorumState.transitionToUnattached).
void Raft::become_unattached(Instant now, LeaderEpoch epoch) {
    const bool has_election_timeout = state_ != State::leader && state_ != State::follower;
    enter(State::unattached, {.epoch = epoch},
          has_election_timeout ? deadline_ : election_deadline(now));
}

void Raft::become_follower(Instant now, LeaderEpoch epoch, BrokerId leader) {
    const BrokerId voted = epoch == election_.epoch ? election_.voted : no_broker;
    enter(State::follower, {.leader = leader, .epoch = epoch, .voted = voted},
          now + config_.fetch_timeout);
}

/// A voter whose disk was replaced can be named as the leader. It does not believe that.
void Raft::learn_of(Instant now, LeaderEpoch epoch, BrokerId leader) {
    const bool is_newer = epoch > election_.epoch;
    if (find_peer(leader) == nullptr) {
        if (is_newer) become_unattached(now, epoch);
    } else if (is_newer || (epoch == election_.epoch && election_.leader == no_broker)) {
        become_follower(now, epoch, leader);
    }
}

void Raft::on_timeout(Instant now) {
    switch (state_) {
        case State::unattached:
        case State::follower:
        case State::candidate: return become_prospective(now);
        case State::prospective: return abandon_pre_vote(now, false);
        case State::leader: return resign(now);
        // The others may still take it for the leader of this epoch, so it leaves the epoch.
        case State::resigned: return become_unattached(now, LeaderEpoch{epoch().value + 1});
    }
}

std::optional<RaftRequest> Raft::request_for(const Peer& peer) const {
    const RaftFetch fetch{config_.self, epoch(), log_.log_end(), high_watermark_};
    if (state_ == State::unattached)
        return peer.id == probed_ ? std::optional<RaftRequest>{fetch} : std::nullopt;
    if (state_ == State::follower) {
        if (peer.id != leader()) return std::nullopt;
        if (!download_) return fetch;
        return RaftFetchSnapshot{config_.self, epoch(), download_->snapshot,
                                 std::ssize(download_->bytes)};
    }
    if (peer.has_replied) return std::nullopt;
    if (state_ == State::leader) return RaftBeginEpoch{config_.self, epoch()};
    if (state_ == State::resigned) return RaftEndEpoch{config_.self, epoch(), successors_};
    return RaftVote{config_.self, epoch(), log_.log_end(), state_ == State::prospective};
}

std::vector<RaftCall> Raft::poll(Instant now) {
    while (!has_failed_ && !is_shutting_down_ && deadline_ <= now) on_timeout(now);
    next_poll_ = Instant::never();
    if (has_failed_ || is_only_voter()) return {};
    if (announce_at_ <= now) {
        announce_at_ = now + std::max(config_.fetch_timeout / 2, milliseconds(1));
        for (Peer& peer : peers_) peer.has_replied = false;
    }
    next_poll_ = std::min(announce_at_, is_shutting_down_ ? Instant::never() : deadline_);
    if (state_ == State::unattached && probed_ == no_broker) {
        if (probe_at_ <= now)
            probed_ = peers_[random_.below(peers_.size())].id;
        else
            next_poll_ = std::min(next_poll_, probe_at_);
    }
    std::vector<RaftCall> calls;
    for (Peer& peer : peers_) {
        auto request = peer.call == 0 ? request_for(peer) : std::nullopt;
        if (!request) continue;
        if (peer.retry_at > now) {
            next_poll_ = std::min(next_poll_, peer.retry_at);
            continue;
        }
        peer.call = ++calls_;
        calls.push_back({peer.call, peer.id, *std::move(request)});
    }
    return calls;
}

void Raft::on_response(Instant now, const RaftCall& call,
                       const std::optional<RaftResponse>& response) {
    Peer* const peer = find_peer(call.to);
    if (has_failed_ || peer == nullptr || peer->call != call.id) return;
    if (response) learn_of(now, response->epoch, response->leader);
    if (has_failed_ || std::exchange(peer->call, 0) != call.id) return;  // the state has changed
    const bool is_gone = response && response->error == ErrorCode::snapshot_not_found;
    const bool is_usable =
        response && response->epoch == epoch() && (response->error == ErrorCode::none || is_gone);
    if (state_ == State::unattached) {
        probed_ = no_broker;
        probe_at_ = now + config_.retry_backoff;
    } else if (!is_usable) {
        peer->retry_at = now + config_.retry_backoff;
    } else if (state_ == State::follower) {
        deadline_ = now + config_.fetch_timeout;
        has_fetched_ = true;
        if (download_)
            on_snapshot_part(*response);
        else
            on_fetched(*response);
    } else {
        peer->has_replied = true;
        if (std::holds_alternative<RaftVote>(call.request))
            count_vote(now, *peer, response->vote_granted);
    }
}

Instant Raft::election_deadline(Instant now) {
    const Duration timeout = std::max(config_.election_timeout, milliseconds(1));
    return now + random_.uniform(timeout, timeout * 2);
}

RaftResponse Raft::response_with(ErrorCode error) const {
    return {.error = error,
            .leader = leader(),
            .epoch = epoch(),
            .high_watermark = has_committed_own_epoch() ? high_watermark_ : Offset{-1},
            .log_start = log_.log_start_offset()};
}

Raft::Peer* Raft::find_peer(BrokerId id) {
    const auto found = std::ranges::find(peers_, id, &Peer::id);
    return found == peers_.end() ? nullptr : &*found;
}

void Raft::report(const trace::Payload& event) {
    if (!is_only_voter() && !has_failed_) tracer_.emit(event);
}

}  // namespace brokerscope::core
