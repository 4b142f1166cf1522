// The rules of the controller quorum, one story each. In a log, '^' starts an epoch.

#include "tests/core/raft/raft_quorum.h"

#include <gtest/gtest.h>

namespace brokerscope::tests {
namespace {

using core::BrokerId;
using core::ErrorCode;
using core::LeaderEpoch;
using core::milliseconds;
using core::Offset;
using core::seconds;
using State = core::Raft::State;

/// Three voters that have elected a leader, which has committed "a".
class RaftStory : public ::testing::Test {
protected:
    RaftStory() {
        quorum.run_for(seconds(4));
        leader = quorum.leader();
        first = (leader % 3) + 1;
        second = (first % 3) + 1;
        epoch = quorum.raft(leader).epoch();
        write(leader, "a");
    }
    void write(int voter, std::string_view values) {
        for (const char value : values) quorum.append(voter, value);
        quorum.run_for(milliseconds(50));
    }
    /// `candidate` asks `voter` in the next epoch, with a log as long as the leader's.
    core::RaftVote vote_for(int candidate) {
        return {BrokerId{candidate}, LeaderEpoch{epoch.value + 1},
                quorum.node(leader).log.log_end()};
    }
    bool grants(int voter, const core::RaftVote& vote) {
        return quorum.raft(voter).on_request(quorum.now(), vote).vote_granted;
    }

    RaftQuorum quorum{3};
    int leader = 0;
    int first = 0;  // the followers
    int second = 0;
    LeaderEpoch epoch;
};

TEST(RaftAlone, the_only_voter_leads_at_its_start_and_commits_what_it_appends) {
    RaftQuorum quorum{1};
    quorum.append(1, 'a');
    EXPECT_EQ(quorum.committed(1), "^a");
    quorum.power_off(1);
    quorum.start(1);
    EXPECT_EQ(quorum.raft(1).epoch(), LeaderEpoch{2});
    EXPECT_EQ(quorum.committed(1), "^a^");
    EXPECT_TRUE(quorum.node(1).events.empty());
}

TEST_F(RaftStory, one_voter_is_elected_and_stays_the_leader_while_nothing_fails) {
    quorum.run_for(seconds(60));
    EXPECT_EQ(quorum.leader(), leader);
    for (const int follower : {first, second}) {
        EXPECT_EQ(quorum.raft(follower).state(), State::follower);
        EXPECT_EQ(quorum.raft(follower).epoch(), epoch);
        EXPECT_EQ(quorum.committed(follower), "^a");
    }
}

TEST_F(RaftStory, a_record_is_committed_when_a_majority_has_it) {
    quorum.isolate(first);
    write(leader, "b");
    EXPECT_EQ(quorum.committed(leader), "^ab");
    quorum.isolate(second);
    write(leader, "c");
    EXPECT_EQ(quorum.log(leader), "^abc");
    EXPECT_EQ(quorum.committed(leader), "^ab");
}

TEST_F(RaftStory, committed_records_survive_a_power_loss_of_all_voters) {
    for (const int voter : {1, 2, 3}) quorum.power_off(voter);
    for (const int voter : {first, second}) quorum.start(voter);
    quorum.run_for(seconds(8));
    EXPECT_EQ(quorum.committed(first), "^a^");
}

TEST_F(RaftStory, followers_elect_a_new_leader_after_the_fetch_timeout) {
    quorum.power_off(leader);
    quorum.run_for(milliseconds(1900));
    EXPECT_EQ(quorum.leader(), 0);
    quorum.run_for(seconds(5));
    ASSERT_NE(quorum.leader(), 0);
    EXPECT_GT(quorum.raft(quorum.leader()).epoch(), epoch);
    EXPECT_EQ(quorum.committed(quorum.leader()), "^a^");
}

TEST_F(RaftStory, a_leader_that_no_majority_fetches_from_resigns) {
    quorum.isolate(leader);
    quorum.run_for(milliseconds(2900));
    EXPECT_EQ(quorum.raft(leader).state(), State::leader);
    quorum.run_for(milliseconds(200));
    EXPECT_EQ(quorum.raft(leader).state(), State::resigned);
}

TEST_F(RaftStory, a_deposed_leader_truncates_what_it_could_not_commit) {
    quorum.isolate(leader);
    write(leader, "xyz");
    quorum.run_for(seconds(8));
    write(quorum.leader(), "b");
    quorum.heal();
    quorum.run_for(seconds(5));
    EXPECT_EQ(quorum.log(leader), "^a^b");
    EXPECT_EQ(quorum.committed(leader), "^a^b");
}

TEST_F(RaftStory, pre_votes_keep_an_isolated_voter_from_raising_the_epoch) {
    quorum.isolate(first);
    quorum.run_for(seconds(30));
    quorum.heal();
    quorum.run_for(seconds(5));
    EXPECT_EQ(quorum.leader(), leader);
    EXPECT_EQ(quorum.raft(first).state(), State::follower);
    EXPECT_EQ(quorum.raft(first).epoch(), epoch);
}

TEST_F(RaftStory, a_follower_in_contact_with_its_leader_denies_pre_votes) {
    quorum.cut(leader, first);
    quorum.run_for(seconds(30));
    EXPECT_EQ(quorum.leader(), leader);
    EXPECT_EQ(quorum.raft(leader).epoch(), epoch);
    EXPECT_FALSE(std::get<core::trace::VoteCast>(quorum.node(second).events.back()).granted);
}

TEST_F(RaftStory, a_voter_votes_once_in_an_epoch_even_across_a_power_loss) {
    EXPECT_TRUE(grants(first, vote_for(second)));
    quorum.power_off(first);
    quorum.start(first);
    EXPECT_FALSE(grants(first, vote_for(leader)));
    EXPECT_TRUE(grants(first, vote_for(second))) << "a retry gets the same response";
}

TEST_F(RaftStory, a_voter_that_cannot_store_its_vote_does_not_grant_it) {
    quorum.node(first).log.is_broken = true;
    EXPECT_FALSE(grants(first, vote_for(second)));
    EXPECT_TRUE(quorum.raft(first).has_failed());
}

TEST_F(RaftStory, a_follower_that_cannot_fsync_acknowledges_nothing) {
    quorum.isolate(second);
    quorum.node(first).log.is_broken = true;
    write(leader, "b");
    EXPECT_TRUE(quorum.raft(first).has_failed());
    EXPECT_EQ(quorum.committed(leader), "^a");
}

TEST_F(RaftStory, a_candidate_with_an_older_log_gets_no_vote) {
    core::RaftVote vote = vote_for(second);
    vote.log_end.end = vote.log_end.end - 1;
    EXPECT_FALSE(grants(first, vote));
    vote.log_end = {LeaderEpoch{epoch.value - 1}, Offset{100}};
    EXPECT_FALSE(grants(first, vote)) << "the epoch counts before the length";
}

TEST_F(RaftStory, a_request_of_an_older_epoch_is_fenced_and_learns_the_leader) {
    const core::RaftBeginEpoch stale{BrokerId{second}, LeaderEpoch{epoch.value - 1}};
    const core::RaftResponse response = quorum.raft(first).on_request(quorum.now(), stale);
    EXPECT_EQ(response.error, ErrorCode::fenced_leader_epoch);
    EXPECT_EQ(response.leader, BrokerId{leader});
    EXPECT_EQ(response.epoch, epoch);
}

TEST_F(RaftStory, a_leader_that_shuts_down_hands_over_to_the_most_up_to_date_voter) {
    quorum.isolate(first);
    write(leader, "b");
    quorum.raft(leader).begin_shutdown(quorum.now());
    quorum.run_for(milliseconds(20));
    EXPECT_EQ(quorum.leader(), second);
}

TEST_F(RaftStory, a_leader_that_restarts_does_not_lead_its_epoch_again) {
    quorum.power_off(leader);
    quorum.start(leader);
    EXPECT_EQ(quorum.raft(leader).state(), State::resigned);
    quorum.run_for(seconds(6));
    EXPECT_GT(quorum.raft(quorum.leader()).epoch(), epoch);
}

TEST_F(RaftStory, records_of_an_earlier_epoch_are_committed_only_with_one_of_the_current) {
    quorum.power_off(second);
    quorum.isolate(first);
    write(leader, "b");
    quorum.run_for(seconds(4));
    quorum.heal();
    quorum.fetch_bytes_max = 2;
    bool majority_had_b_alone = false;
    quorum.after_each_input = [&] {
        if (!quorum.raft(leader).is_leader() ||
            quorum.raft(leader).replicas().at(BrokerId{first}).log_end != Offset{3})
            return;
        majority_had_b_alone = true;
        EXPECT_EQ(quorum.committed(leader), "^a");
    };
    quorum.run_for(seconds(10));
    EXPECT_TRUE(majority_had_b_alone);
    EXPECT_EQ(quorum.committed(leader), "^ab^");
}

TEST_F(RaftStory, a_voter_behind_the_start_of_the_log_fetches_the_snapshot) {
    quorum.power_off(first);
    write(leader, "bcde");
    quorum.node(leader).log.compact(Offset{5});
    quorum.start(first);
    quorum.run_for(seconds(1));
    EXPECT_EQ(quorum.node(first).log.log_start_offset(), Offset{5});
    EXPECT_EQ(quorum.committed(first), "^abcde");
}

TEST(RaftOfTwo, neither_voter_can_lead_without_the_other) {
    RaftQuorum quorum{2};
    quorum.run_for(seconds(5));
    ASSERT_NE(quorum.leader(), 0);
    quorum.power_off(3 - quorum.leader());
    quorum.run_for(seconds(60));
    EXPECT_EQ(quorum.leader(), 0);
}

}  // namespace
}  // namespace brokerscope::tests
