// Commits while coordinators die, stop, stand still and lose each other: what was acknowledged is
// there ever after, and what is read was committed.
#include "core/protocol/groups/find_coordinator.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/groups/offset_fetch.h"
#include "tests/core/broker/chaos_cluster.h"

#include <gtest/gtest.h>

namespace brokerscope::tests {
namespace {

using namespace core;

/// One consumer that commits 1, 2, 3 … to one partition, one after the other, and reads in between
/// what is committed. It looks for its coordinator anew whenever it is refused.
class Committer {
public:
    explicit Committer(std::uint64_t seed)
        : cluster_({.seed = seed}, {.group = {.offsets_topic_num_partitions = 1},
                                    .replica_lag_time_max = seconds(5)}) {
        cluster_.start("orders", 1);
    }

    void run() {
        RandomStream& draw = cluster_.draw();
        for (int round = 0; round < 300; ++round) {
            act();
            if (draw.below(8) == 0) cluster_.disturb();
            cluster_.world().run_for(draw.uniform(milliseconds(20), milliseconds(600)));
        }
        cluster_.mend();
        for (int round = 0; round < 20 && read_at_end_ < 0; ++round) {
            is_over_ = true;
            act();
            cluster_.world().run_for(seconds(1));
        }
    }

    std::int64_t acknowledged() const { return acknowledged_; }
    std::int64_t read_at_end() const { return read_at_end_; }
    std::int32_t moves() const { return moves_; }

private:
    void act() {
        if (is_waiting_) return;
        is_waiting_ = true;
        if (coordinator_ < 0)
            find();
        else if (is_over_ || cluster_.draw().below(4) == 0)
            read();
        else
            commit();
    }

    void find() {
        const auto any = static_cast<std::int32_t>(cluster_.draw().below(3)) + 1;
        ask(any, FindCoordinatorRequest{.coordinator_keys = {"billing"}},
            [this](const FindCoordinatorResponse& response) {
                const auto& found = response.coordinators.at(0);
                if (found.error_code != ErrorCode::none) return;
                coordinator_ = found.node_id;
                moves_ += found.node_id != last_;
                last_ = found.node_id;
            });
    }
    void commit() {
        ++attempted_;
        OffsetCommitRequest request{.group_id = "billing"};
        request.topics.push_back({"orders", {{.committed_offset = attempted_}}});
        ask(coordinator_, request,
            [this, offset = attempted_](const OffsetCommitResponse& response) {
                const ErrorCode error = response.topics.at(0).partitions.at(0).error_code;
                if (error == ErrorCode::none)
                    acknowledged_ = offset;
                else
                    coordinator_ = -1;
            });
    }
    void read() {
        OffsetFetchRequest request{.groups = {{.group_id = "billing"}}, .require_stable = true};
        request.groups[0].topics->push_back({"orders", {0}});
        ask(coordinator_, request, [this](const OffsetFetchResponse& response) {
            const auto& group = response.groups.at(0);
            if (group.error_code != ErrorCode::none) {
                coordinator_ = -1;
                return;
            }
            const std::int64_t found = group.topics.at(0).partitions.at(0).committed_offset;
            EXPECT_GE(found, read_) << "what was read before is committed";
            EXPECT_GE(found, acknowledged_ == 0 ? -1 : acknowledged_);
            EXPECT_LE(found, attempted_);
            read_ = found;
            if (is_over_) read_at_end_ = found;
        });
    }
    template <class Request, class OnAnswer>
    void ask(std::int32_t to, const Request& request, OnAnswer on_answer) {
        cluster_.send(to, request,
                      [this, on_answer](const Answer<ResponseOf<Request>>& answer) {
                          is_waiting_ = false;
                          if (answer)
                              on_answer(*answer);
                          else
                              coordinator_ = -1;
                      },
                      {.timeout = seconds(8)});
    }

    ChaosCluster cluster_;
    std::int32_t coordinator_ = -1;
    std::int32_t last_ = -1;
    std::int32_t moves_ = 0;
    bool is_waiting_ = false;
    bool is_over_ = false;
    std::int64_t attempted_ = 0;
    std::int64_t acknowledged_ = 0;
    std::int64_t read_ = -1;
    std::int64_t read_at_end_ = -1;
};

TEST(GroupChaos, acknowledged_commits_outlive_their_coordinators) {
    std::int64_t acknowledged = 0;
    std::int32_t moves = 0;
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        Committer committer(seed);
        committer.run();
        EXPECT_GE(committer.read_at_end(), committer.acknowledged()) << "seed " << seed;
        ASSERT_FALSE(testing::Test::HasFailure()) << "seed " << seed;
        acknowledged += committer.acknowledged();
        moves += committer.moves();
    }
    EXPECT_GT(acknowledged, 500) << "there was something to lose";
    EXPECT_GT(moves, 20) << "and somebody to lose it";
}

}  // namespace
}  // namespace brokerscope::tests
