// How followers come back to their leader when several partitions have to share one connection.
#include "core/protocol/partitions/produce.h"
#include "core/record/builder.h"
#include "tests/core/broker/chaos_cluster.h"

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <vector>

namespace brokerscope::tests {
namespace {

using namespace core;

/// Broker 1 leads `partitions` of a topic; what is told of them is kept.
class Replication final : public trace::EventSink {
public:
    Replication(const BrokerConfig& config, int partitions)
        : cluster_({.network = {.links = {{"broker-1", "controller-1",
                                           sim::Latency::constant(milliseconds(5))}}}},
                   config) {
        world().subscribe(*this);
        cluster_.start("orders", 1, partitions);
    }
    ~Replication() override { world().unsubscribe(*this); }

    struct Append {
        std::int32_t partition;
        Offset offset;
    };
    std::vector<Append> copied;   ///< by followers
    std::vector<Instant> joined;  ///< when a broker was taken into an ISR
    bool somebody_left = false;   ///< an ISR

    void on_event(const trace::Event& event) override {
        if (const auto* appended = std::get_if<trace::BatchAppended>(&event.payload)) {
            if (appended->role == trace::Role::follower)
                copied.push_back({appended->partition.index, appended->base_offset});
        }
        if (std::holds_alternative<trace::IsrExpanded>(event.payload)) joined.push_back(event.time);
        somebody_left |= std::holds_alternative<trace::IsrShrunk>(event.payload);
    }

    /// One record of `bytes` to a partition; the answer, or nothing if the connection was closed.
    std::optional<ErrorCode> produce(std::int32_t partition, std::size_t bytes = 1000,
                                     std::int32_t leader = 1) {
        BatchBuilder builder({});
        const std::string value(bytes, 'v');
        builder.append({.timestamp = WallTime{1'767'225'600'000}, .value = as_bytes(value)});
        ProduceRequest request{.acks = 1, .timeout_ms = 1000};
        auto& data = request.topic_data.emplace_back();
        data.name = "orders";
        data.partition_data.push_back(
            {.index = partition, .records = SharedBytes(builder.finish())});
        const auto told = std::make_shared<std::optional<ErrorCode>>();
        cluster_.send(leader, request,
                      [told](const Answer<ProduceResponse>& answer) {
                          if (answer)
                              *told = answer->responses.at(0).partition_responses.at(0).error_code;
                      },
                      {.timeout = seconds(1), .version_max = 12});
        world().run_for(milliseconds(50));
        return *told;
    }

    sim::World& world() { return cluster_.world(); }

private:
    ChaosCluster cluster_;
};

/// Partitions that got something go to the end of the next request (AbstractFetcherThread).
TEST(Replication, partitions_that_lag_take_turns) {
    Replication run({.replica_fetch_response_max_bytes = 1500}, 3);
    run.world().network().cut("broker-1", "broker-3");
    for (int round = 0; round < 5; ++round)
        for (std::int32_t partition = 0; partition < 3; ++partition) run.produce(partition);
    run.copied.clear();
    run.world().network().heal_all();
    run.world().run_for(seconds(60));
    ASSERT_EQ(run.copied.size(), 15U);
    for (std::size_t i = 0; i < run.copied.size(); ++i)
        EXPECT_EQ(run.copied[i].offset, Offset{static_cast<std::int64_t>(i / 3)}) << i;
}

/// A proposal that comes while another is on its way leaves with the answer to that one
/// (DefaultAlterPartitionManager).
TEST(Replication, the_next_proposal_waits_only_for_the_last_ones_answer) {
    Replication run({.replica_fetch_response_max_bytes = 1500, .replica_lag_time_max = seconds(5)},
                    2);
    run.world().network().cut("broker-1", "broker-3");
    for (std::int32_t partition = 0; partition < 2; ++partition) run.produce(partition);
    run.world().run_for(seconds(10));
    run.world().network().heal_all();
    run.world().run_for(seconds(60));
    ASSERT_EQ(run.joined.size(), 2U);
    EXPECT_LT(run.joined[1] - run.joined[0], milliseconds(20));
}

/// ReplicaManager.applyLocalFollowersDelta.
TEST(Replication, who_leaves_copies_nothing_that_it_is_not_in_sync_for) {
    Replication run({}, 1);
    const sim::NodeId leaving = run.world().node("broker-1");
    run.world().shutdown(leaving);
    while (!run.somebody_left) run.world().run_for(milliseconds(1));
    EXPECT_EQ(run.produce(0, 1000, 2), ErrorCode::none);
    EXPECT_TRUE(run.world().has_process(leaving));
    EXPECT_EQ(run.copied.size(), 1U) << "by broker 3 alone";
}

/// NetworkReceive.readFrom.
TEST(Replication, a_request_above_socket_request_max_bytes_ends_its_connection) {
    Replication run({.socket_request_max_bytes = 2000}, 1);
    EXPECT_EQ(run.produce(0, 1500), ErrorCode::none);
    EXPECT_EQ(run.produce(0, 2500), std::nullopt);
    EXPECT_EQ(run.produce(0, 1500), ErrorCode::none);
}

}  // namespace
}  // namespace brokerscope::tests
