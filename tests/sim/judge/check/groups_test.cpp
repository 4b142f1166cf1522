// What is judged of groups, told by hand: commits that go back or ahead, a partition with two
// owners.

#include "tests/support/check_story.h"

#include <gtest/gtest.h>

namespace brokerscope::sim::test {
namespace {

class GroupChecks : public ::testing::Test {
protected:
    /// `billing-1`, the only member of its group, has polled the first record.
    GroupChecks() {
        story_.join("billing-1", "billing");
        story_.emit("billing-1", trace::PartitionAcquired{.group = story_.name("billing"),
                                                          .generation = 1,
                                                          .partition = story_.partition()});
        story_.send("shop", 1);
        story_.poll("billing-1", 0, "shop", 1);
    }
    void commit(std::int64_t offset, std::string_view client = "billing-1") {
        story_.emit(client, trace::CommitSent{.group = story_.name("billing"),
                                              .partition = story_.partition(),
                                              .offset = Offset{offset}});
        story_.emit("broker-1", trace::OffsetsCommitted{.group = story_.name("billing"),
                                                        .partition = story_.partition(),
                                                        .offset = Offset{offset},
                                                        .generation = 1,
                                                        .client = story_.name(client)});
    }
    void give(std::string_view member, std::int32_t generation) {
        story_.emit("broker-1", trace::PartitionAssigned{.group = story_.name("billing"),
                                                         .generation = generation,
                                                         .partition = story_.partition(),
                                                         .member = story_.name(member),
                                                         .client = story_.name(member)});
    }
    std::int64_t found(std::string_view check) {
        for (const auto& [name, result] : story_.judge())
            if (name == check) return result.found;
        return -1;
    }
    CheckStory story_;
};

TEST_F(GroupChecks, a_commit_behind_an_earlier_one_is_a_regress) {
    commit(6);
    commit(10);
    EXPECT_EQ(found("commit-regress"), 0);
    commit(6);
    EXPECT_EQ(found("commit-regress"), 1);
}

TEST_F(GroupChecks, an_administrator_may_set_a_group_back) {
    commit(10);
    commit(0, "admin");
    commit(1);
    EXPECT_EQ(found("commit-regress"), 0);
}

TEST_F(GroupChecks, a_commit_beyond_a_record_in_work_is_ahead) {
    commit(0);
    EXPECT_EQ(found("commit-ahead"), 0);
    commit(1);
    EXPECT_EQ(found("commit-ahead"), 1);
}

TEST_F(GroupChecks, a_partition_has_one_owner_in_a_generation) {
    give("billing-1", 1);
    give("billing-2", 2);
    EXPECT_EQ(story_.invariants().broken(Invariant::  ///< equal logs have equal producer states
                                         group),
              0);
    give("billing-1", 2);
    EXPECT_EQ(story_.invariants().broken(Invariant::  ///< equal logs have equal producer states
                                         group),
              1);
}

TEST_F(GroupChecks, a_deleted_topic_excuses_only_its_first_two_owners) {
    story_.join("billing-2", "billing");
    story_.emit("controller-1", trace::TopicDeleted{.topic = story_.partition().topic});
    std::int32_t generation = 1;
    const auto violations_once_taken_by = [&](std::string_view member) {
        story_.emit(member, trace::PartitionAcquired{.group = story_.name("billing"),
                                                     .generation = ++generation,
                                                     .partition = story_.partition()});
        return story_.invariants().broken(Invariant::group);
    };
    for (const char* member : {"billing-1", "billing-2"})
        story_.emit("broker-1", trace::MemberJoined{.group = story_.name("billing"),
                                                    .client = story_.name(member)});
    EXPECT_EQ(violations_once_taken_by("billing-2"), 0);
    EXPECT_EQ(violations_once_taken_by("billing-1"), 0);
    EXPECT_EQ(violations_once_taken_by("billing-2"), 1);
}

}  // namespace
}  // namespace brokerscope::sim::test
