#pragma once
// One voter of the controller quorum: Kafka's variant of Raft (KIP-595) with pre-votes (KIP-996)
// and snapshots (KIP-630), after KafkaRaftClient.java and QuorumState.java. The voters are static.
//
//   unattached ──timeout──▶ prospective ──pre-votes──▶ candidate ──votes──▶ leader
//       ▲                     ▲     ▲                      │                  │ no majority
//       fetches, │      follower ──────┘     └───────timeout────────┘                  ▼ or
//       shutdown └────────────────────────timeout, next epoch──────────────────── resigned
//
// Any state becomes follower when it learns of a new leader, and unattached when it learns of a new
// epoch without one. The leader does not push records: followers fetch, and each Fetch acknowledges
// the previous one.
//
// It has no clock and no network. The owner passes in the time and the messages, calls `poll` after
// each input and at `next_poll`, and sends what `poll` returns. Votes and records are durable
// before any message mentions them. tests/core/raft/raft_test.cpp shows each rule at work.

#include "core/base/random.h"
#include "core/base/time.h"
#include "core/raft/raft_log.h"
#include "core/trace/tracer.h"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace brokerscope::core {

struct RaftConfig {
    BrokerId self = no_broker;
    std::vector<BrokerId> voters;  ///< including `self`
    // controller.quorum.*.ms
    Duration election_timeout = milliseconds(1000);
    Duration election_backoff_max = milliseconds(1000);
    Duration fetch_timeout = milliseconds(2000);
    Duration retry_backoff = milliseconds(20);
};

/// What the leader knows about a replica that fetches from it.
struct ReplicaProgress {
    Offset log_end{-1};
    std::optional<Instant> last_fetch;
    std::optional<Instant> last_caught_up;
    Offset leader_end_at_last_fetch{-1};
};

class Raft {
public:
    using State = trace::VoterState;

    /// `log`, `random` and `tracer` outlive it.
    Raft(RaftConfig config, RaftLog& log, RandomStream& random, Tracer& tracer);

    /// Resumes from the stored state. The only voter of a quorum is its leader on return.
    void start(Instant now);
    /// A leader resigns, and no new election is started.
    void begin_shutdown(Instant now);

    /// Acts on the timeouts that have expired, and returns the requests to send.
    std::vector<RaftCall> poll(Instant now);
    /// Valid after `poll`.
    Instant next_poll() const { return next_poll_; }
    /// `response` is empty if the request failed or timed out.
    void on_response(Instant now, const RaftCall& call,
                     const std::optional<RaftResponse>& response);

    RaftResponse on_request(Instant now, const RaftVote& vote);
    RaftResponse on_request(Instant now, const RaftBeginEpoch& begin);
    RaftResponse on_request(Instant now, const RaftEndEpoch& end);
    RaftResponse on_request(Instant now, const RaftFetchSnapshot& fetch);
    /// A Fetch takes three steps, because its response can wait until there is news.
    void on_fetch(Instant now, const RaftFetch& fetch);
    bool has_news_for(const RaftFetch& fetch) const;
    RaftResponse respond_to(const RaftFetch& fetch);

    /// Appends one batch and makes it durable. Pre: this voter is the leader.
    void append(BytesView batch);

    State state() const { return state_; }
    bool is_leader() const { return state_ == State::leader; }
    bool is_only_voter() const { return config_.voters.size() == 1; }
    LeaderEpoch epoch() const { return election_.epoch; }
    BrokerId leader() const { return election_.leader; }
    /// Everything before it is committed. It never falls while the process lives.
    Offset high_watermark() const { return high_watermark_; }
    /// Only then does a leader know that its high watermark covers all earlier epochs.
    bool has_committed_own_epoch() const { return is_leader() && high_watermark_ > epoch_start_; }
    /// Of the other voters and the observers. Pre: this voter is the leader.
    const std::map<BrokerId, ReplicaProgress>& replicas() const { return replicas_; }
    /// The disk failed, or the leader contradicted what was committed. The process must exit
    /// without sending anything more.
    bool has_failed() const { return has_failed_; }

private:
    /// Another voter. Every change of state resets this, so older responses are ignored.
    struct Peer {
        BrokerId id;
        std::uint64_t call = 0;  ///< the request in flight; 0: none
        Instant retry_at{INT64_MIN};
        bool has_replied = false;  ///< to the Vote, BeginQuorumEpoch or EndQuorumEpoch
        bool has_granted = false;
        bool has_fetched = false;  ///< since the leader last counted a majority
    };
    struct Download {
        LogPosition snapshot;
        Bytes bytes;
    };

    // raft.cpp: states, timeouts and requests in flight
    void enter(State state, const QuorumState& election, Instant deadline);
    void become_unattached(Instant now, LeaderEpoch epoch);
    void become_follower(Instant now, LeaderEpoch epoch, BrokerId leader);
    void learn_of(Instant now, LeaderEpoch epoch, BrokerId leader);
    void on_timeout(Instant now);
    std::optional<RaftRequest> request_for(const Peer& peer) const;
    Instant election_deadline(Instant now);
    RaftResponse response_with(ErrorCode error) const;
    Peer* find_peer(BrokerId id);
    std::size_t majority() const { return (config_.voters.size() / 2) + 1; }
    void report(const trace::Payload& event);
    template <class Value>
    bool succeeded(const RaftLog::Result<Value>& result) {
        has_failed_ |= !result.has_value();
        return result.has_value();
    }

    // raft_election.cpp
    void become_prospective(Instant now);
    void abandon_pre_vote(Instant now, bool is_rejected);
    void become_leader(Instant now, LeaderEpoch epoch);
    void resign(Instant now);
    ErrorCode check_sender(BrokerId sender, LeaderEpoch epoch);
    bool would_grant(const RaftVote& vote) const;
    void count_vote(Instant now, Peer& peer, bool granted);

    // raft_replication.cpp
    ErrorCode check_fetcher(LeaderEpoch epoch) const;
    RaftResponse validate(const RaftFetch& fetch) const;
    void note_contact(Instant now, BrokerId replica);
    void advance_high_watermark();
    Duration check_quorum_timeout() const { return config_.fetch_timeout * 3 / 2; }
    void on_fetched(const RaftResponse& response);
    void on_snapshot_part(const RaftResponse& response);

    RaftConfig config_;
    RaftLog& log_;
    RandomStream& random_;
    Tracer& tracer_;
    State state_ = State::unattached;
    QuorumState election_;  ///< as stored
    /// The election timeout; of a follower, the fetch timeout; of a leader, the check of the
    /// quorum.
    Instant deadline_ = Instant::never();
    Instant next_poll_ = Instant::never();
    std::vector<Peer> peers_;
    std::uint64_t calls_ = 0;
    Offset high_watermark_{0};
    bool is_shutting_down_ = false;
    bool has_failed_ = false;

    // As the leader
    Offset epoch_start_{0};
    Instant announce_at_ = Instant::never();
    std::map<BrokerId, ReplicaProgress> replicas_;
    std::vector<BrokerId> successors_;  ///< after resigning

    // As a follower, or unattached
    bool has_fetched_ = false;
    std::optional<Download> download_;
    BrokerId probed_ = no_broker;  ///< the voter that an unattached one asks for the leader
    Instant probe_at_{INT64_MIN};
};

}  // namespace brokerscope::core
