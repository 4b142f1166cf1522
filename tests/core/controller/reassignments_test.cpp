#include "tests/core/controller/metadata_bench.h"

namespace brokerscope::core {
namespace {

class Reassignments : public MetadataBench {
protected:
    using Target = std::optional<std::vector<std::int32_t>>;

    void SetUp() override { start_cluster(); }
    ErrorCode move(const Target& target) {
        const AlterPartitionReassignmentsRequest request{.topics = {{"orders", {{0, target}}}}};
        MetadataRecords records;
        const auto response = replication.alter_reassignments(request, records);
        apply(records);
        return response.responses.at(0).partitions.at(0).error_code;
    }
    ErrorCode move_to(std::vector<std::int32_t> brokers) { return move(std::move(brokers)); }
    ErrorCode cancel() { return move(std::nullopt); }
    const PartitionRegistration& orders() { return partition("orders"); }
};

TEST_F(Reassignments, old_replicas_stay_until_the_new_ones_are_in_sync) {
    create("orders", {{1, 2}});
    ASSERT_EQ(move_to({2, 3}), ErrorCode::none);
    EXPECT_EQ(orders().replicas, ids({2, 3, 1}));
    EXPECT_EQ(orders().isr, ids({1, 2}));
    EXPECT_EQ(orders().leader, BrokerId{1});
    ListPartitionReassignmentsRequest all;
    all.topics.reset();
    EXPECT_EQ(replication.list_reassignments(all).topics.size(), 1U);
}

TEST_F(Reassignments, removing_the_leader_elects_another_replica_immediately) {
    create("orders", {{1, 2, 3}});
    ASSERT_EQ(move_to({3, 2}), ErrorCode::none);
    EXPECT_FALSE(orders().is_reassigning());
    EXPECT_EQ(orders().replicas, ids({3, 2}));
    EXPECT_EQ(orders().leader, BrokerId{3});
}

TEST_F(Reassignments, the_only_in_sync_replica_is_not_removed) {
    create("orders", {{1, 2}});
    lose(2);
    ASSERT_EQ(move_to({2}), ErrorCode::none);
    EXPECT_TRUE(orders().is_reassigning());
    EXPECT_EQ(orders().leader, BrokerId{1});
}

TEST_F(Reassignments, canceling_removes_the_new_replicas) {
    create("orders", {{1, 2}});
    EXPECT_EQ(cancel(), ErrorCode::no_reassignment_in_progress);
    ASSERT_EQ(move_to({1, 3}), ErrorCode::none);
    EXPECT_EQ(cancel(), ErrorCode::none);
    EXPECT_EQ(orders().replicas, ids({1, 2}));
    EXPECT_FALSE(orders().is_reassigning());
}

TEST_F(Reassignments, an_invalid_target_changes_nothing) {
    create("orders", {{1, 2}});
    for (const std::vector<std::int32_t>& target : {std::vector<std::int32_t>{}, {1, 1}, {1, 9}})
        EXPECT_EQ(move_to(target), ErrorCode::invalid_replica_assignment);
    EXPECT_EQ(orders().replicas, ids({1, 2}));
}

}  // namespace
}  // namespace brokerscope::core
