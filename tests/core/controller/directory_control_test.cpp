#include "tests/core/controller/metadata_bench.h"

namespace brokerscope::core {
namespace {

const Uuid left{{7, 1}};
const Uuid right{{7, 2}};

/// Broker 1 has two log directories, the others one each.
class DirectoryDecisions : public MetadataBench {
protected:
    void SetUp() override {
        start_cluster();
        now = now + seconds(10);
        BrokerRegistrationRequest request = registration(1, 11);
        request.log_dirs = {left, right};
        ASSERT_EQ(submit(request).error, ErrorCode::none);
        decide([&](auto& records) { replication.on_unfenced(BrokerId{1}, records); });
        create("orders", {{1, 2}});
        create("payments", {{1, 2}});
        tracer.take();
    }
    ErrorCode assign(const std::string& topic, const Uuid& directory, std::int32_t broker = 1) {
        AssignReplicasToDirsRequest request;
        request.broker_id = broker;
        request.directories.push_back({directory, {{image.find_topic(topic)->id, {{0}}}}});
        MetadataRecords records;
        const auto response = replication.assign_directories(request, records);
        apply(records);
        return response.directories.at(0).topics.at(0).partitions.at(0).error_code;
    }
    void fail(const Uuid& directory) {
        decide([&](auto& records) {
            replication.on_directories_offline(BrokerId{1}, {directory}, records);
        });
    }
};

TEST_F(DirectoryDecisions, only_a_broker_with_one_directory_is_known_to_use_it) {
    EXPECT_EQ(partition("orders").directory(BrokerId{1}), Uuid{});
    EXPECT_EQ(partition("orders").directory(BrokerId{2}), registration(2, 2).log_dirs.front());
    ASSERT_EQ(assign("orders", left), ErrorCode::none);
    EXPECT_EQ(partition("orders").directory(BrokerId{1}), left);
    EXPECT_EQ(assign("orders", left, 3), ErrorCode::not_leader_or_follower);
    EXPECT_EQ(tracer.take(), Told{}) << "nobody leads for it";
}

TEST_F(DirectoryDecisions, a_failed_directory_costs_the_leaders_on_it_and_no_other) {
    ASSERT_EQ(assign("orders", left), ErrorCode::none);
    ASSERT_EQ(assign("payments", right), ErrorCode::none);
    fail(left);
    EXPECT_EQ(tracer.take(),
              (Told{"isr.shrunk removed 1 isr [2]", "leader.elected leader 2 epoch 1 isr [2]"}));
    EXPECT_EQ(partition("payments").leader, BrokerId{1});
    fail(left);
    EXPECT_EQ(tracer.take(), Told{}) << "that is no news";
    // Nobody makes it lead again as long as the disk is away.
    MetadataRecords records;
    EXPECT_EQ(replication.elect_named({"orders", 0}, BrokerId{1}, true, records),
              ErrorCode::eligible_leaders_not_available);
}

TEST_F(DirectoryDecisions, where_a_replica_lay_may_be_told_after_its_disk_has_failed) {
    fail(left);
    EXPECT_EQ(tracer.take(), Told{});
    ASSERT_EQ(assign("orders", left), ErrorCode::none);
    EXPECT_EQ(tracer.take(),
              (Told{"isr.shrunk removed 1 isr [2]", "leader.elected leader 2 epoch 1 isr [2]"}));
}

}  // namespace
}  // namespace brokerscope::core
