// How a leader is elected, announces itself and resigns. See raft.h.

#include "core/base/mutant.h"
#include "core/raft/raft.h"

#include <algorithm>
#include <functional>

namespace brokerscope::core {

namespace {

/// The first successor runs immediately, and each further one waits twice as long as the previous
/// one, so that they do not split the vote (KafkaRaftClient.strictExponentialElectionBackoffMs).
Duration successor_backoff(const std::vector<BrokerId>& successors, BrokerId self, Duration max) {
    const auto rank = std::ranges::find(successors, self) - successors.begin();
    if (rank == 0) return {};
    const auto from_last = std::min<std::int64_t>(std::ssize(successors) - rank, 32);
    return max / (std::int64_t{1} << from_last);
}

}  // namespace

void Raft::become_prospective(Instant now) {
    enter(State::prospective, election_, election_deadline(now));
}

void Raft::abandon_pre_vote(Instant now, bool is_rejected) {
    if (find_peer(leader()) != nullptr) return become_follower(now, epoch(), leader());
    enter(State::unattached, election_, is_rejected ? election_deadline(now) : deadline_);
}

void Raft::count_vote(Instant now, Peer& peer, bool granted) {
    peer.has_granted = granted;
    const auto grants =
        static_cast<std::size_t>(std::ranges::count(peers_, true, &Peer::has_granted)) + 1;
    const auto open =
        static_cast<std::size_t>(std::ranges::count(peers_, false, &Peer::has_replied));
    if (grants < majority()) {
        // A candidate that has lost waits for its timeout.
        if (state_ == State::prospective && grants + open < majority()) abandon_pre_vote(now, true);
    } else if (state_ == State::prospective) {
        enter(State::candidate, {.epoch = LeaderEpoch{epoch().value + 1}, .voted = config_.self},
              election_deadline(now));
    } else {
        become_leader(now, epoch());
    }
}

void Raft::become_leader(Instant now, LeaderEpoch epoch) {
    std::vector granting{config_.self};
    for (const Peer& peer : peers_)
        if (peer.has_granted) granting.push_back(peer.id);
    enter(State::leader, {.leader = config_.self, .epoch = epoch},
          is_only_voter() ? Instant::never() : now + check_quorum_timeout());
    if (has_failed_) return;
    const LogPosition end = log_.log_end();
    trace::QuorumElected elected{
        .epoch = epoch, .log_end_offset = end.end, .last_epoch = end.epoch};
    for (const BrokerId voter : granting) elected.voters.push_back(voter);
    report(elected);
    epoch_start_ = end.end;
    announce_at_ = now;
    replicas_.clear();
    for (const Peer& peer : peers_) replicas_[peer.id] = {};
    if (succeeded(log_.append_leader_change({config_.self, config_.voters, granting}, epoch)) &&
        succeeded(log_.flush()))
        advance_high_watermark();
}

void Raft::resign(Instant now) {
    successors_.clear();
    for (const Peer& peer : peers_) successors_.push_back(peer.id);
    std::ranges::stable_sort(successors_, std::greater{},
                             [this](BrokerId id) { return replicas_.at(id).log_end; });
    enter(State::resigned, election_, election_deadline(now));
}

ErrorCode Raft::check_sender(BrokerId sender, LeaderEpoch epoch) {
    if (epoch < election_.epoch) return ErrorCode::fenced_leader_epoch;
    // There would be no next epoch after the greatest one.
    if (sender < BrokerId{0} || epoch.value == INT32_MAX) return ErrorCode::invalid_request;
    return find_peer(sender) == nullptr ? ErrorCode::inconsistent_voter_set : ErrorCode::none;
}

bool Raft::would_grant(const RaftVote& vote) const {
    const bool is_up_to_date = vote.log_end >= log_.log_end();
    // A voter that is in contact with a leader protects it from those that are not.
    if (vote.pre_vote) return is_up_to_date && !is_leader() && !has_fetched_;
    if (mutated(Mutant::votes_twice) && state_ == State::candidate) return is_up_to_date;
    if (state_ != State::unattached && state_ != State::prospective) return false;
    if (election_.voted != no_broker) return election_.voted == vote.candidate;
    return is_up_to_date && leader() == no_broker;
}

RaftResponse Raft::on_request(Instant now, const RaftVote& vote) {
    const LogPosition& theirs = vote.log_end;
    const bool is_possible = vote.pre_vote ? theirs.epoch <= vote.epoch : theirs.epoch < vote.epoch;
    if (!is_possible || theirs.end < Offset{0} || theirs.epoch < LeaderEpoch{0})
        return response_with(ErrorCode::invalid_request);
    if (const ErrorCode error = check_sender(vote.candidate, vote.epoch); error != ErrorCode::none)
        return response_with(error);
    learn_of(now, vote.epoch, no_broker);
    const bool is_granted = !has_failed_ && would_grant(vote);
    if (is_granted && !vote.pre_vote && election_.voted == no_broker) {
        election_.voted = vote.candidate;
        succeeded(log_.store_state(election_));
        deadline_ = election_deadline(now);
    }
    report(trace::VoteCast{vote.candidate, vote.epoch, vote.pre_vote, is_granted});
    RaftResponse response = response_with(ErrorCode::none);
    response.vote_granted = is_granted && !has_failed_;
    return response;
}

RaftResponse Raft::on_request(Instant now, const RaftBeginEpoch& begin) {
    const ErrorCode error = check_sender(begin.leader, begin.epoch);
    if (error == ErrorCode::none) learn_of(now, begin.epoch, begin.leader);
    return response_with(error);
}

RaftResponse Raft::on_request(Instant now, const RaftEndEpoch& end) {
    const ErrorCode error = check_sender(end.leader, end.epoch);
    if (error != ErrorCode::none) return response_with(error);
    learn_of(now, end.epoch, end.leader);
    if (state_ == State::follower && leader() == end.leader)
        deadline_ =
            now + successor_backoff(end.successors, config_.self, config_.election_backoff_max);
    return response_with(ErrorCode::none);
}

}  // namespace brokerscope::core
