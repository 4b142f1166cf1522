// Stalls, and who waited for whom.

#include "experiment.h"

namespace brokerscope::sim::cause::test {
namespace {

using For = Wait::For;

/// The longest stall of one subject, and its waits.
struct Stalled {
    Stalled(const std::string& body, std::string_view who) : run(body) {
        const auto found = std::ranges::find(run.outcome.stalls, who, &Stall::name);
        if (found == run.outcome.stalls.end()) throw std::runtime_error("no stall");
        stall = *found;
        waits = find_waits(run.reader, run.reruns.scenario, stall);
    }
    std::int64_t seconds() const { return stall.length().ns / 1'000'000'000; }

    /// Follows a chain of reasons that starts with the longest wait.
    const Wait& chain(std::initializer_list<For> reasons) const {
        const Wait* wait = &waits.at(0);
        if (wait->reason != *reasons.begin()) throw std::runtime_error("another wait is longest");
        for (const For reason : std::span(reasons).subspan(1)) {
            const auto next = std::ranges::find(wait->because, reason, &Wait::reason);
            if (next == wait->because.end()) throw std::runtime_error("the chain ends early");
            wait = &*next;
        }
        return *wait;
    }
    std::string_view kind_of_first_event(const Wait& wait) {
        return trace::kind_of(run.reader.at(run.reader.lower_bound(wait.events.at(0))).payload);
    }

    Experiment run;
    Stall stall;
    std::vector<Wait> waits;
};

std::string replicated_shop(const std::string& faults) {
    return R"(
cluster:
  brokers: 2
  topics: {orders: {replicas: [[1, 2]], config: {min.insync.replicas: 2}}}
clients:
  shop: {send: {topic: orders, count: 20, every: 500ms}}
expect: {}
faults: )" +
           faults;
}

std::string two_workers(const std::string& process, const std::string& faults) {
    return R"(
cluster: {brokers: 1, topics: {jobs: {partitions: 2}}}
clients:
  feeder:
    send: [{topic: jobs, partition: 0, start: 8s}, {topic: jobs, partition: 1, count: 30, every: 1s}]
  a-first:
    consumer: {group.id: workers, auto.offset.reset: earliest}
    subscribe: jobs
    process: )" +
           process + R"(
  second:
    consumer: {group.id: workers, auto.offset.reset: earliest, session.timeout.ms: 20s}
    subscribe: jobs
expect: {}
faults: )" +
           faults;
}

TEST(Stalls, ARebalanceWaitsForTheBusyMember) {
    Stalled group(two_workers("{takes: 100s}", "[{at: 12s, do: {shutdown: second}, for: 1s}]"),
                  "workers");
    EXPECT_EQ(group.stall.partition, "jobs/1");
    EXPECT_NEAR(static_cast<double>(group.seconds()), 96, 2);
    EXPECT_TRUE(group.stall.recovered);
    const Wait& late = group.chain({For::member_to_rejoin});
    EXPECT_EQ(late.whom, "a-first");
    EXPECT_EQ(late.setting, "max.poll.interval.ms");
    EXPECT_EQ(group.kind_of_first_event(late), "group.rebalancing");
    EXPECT_EQ(group.chain({For::member_to_rejoin, For::processing}).partition, "jobs/0");
}

TEST(Stalls, ADeadMemberKeepsItsPartitionUntilItsSessionExpires) {
    Stalled group(two_workers("{takes: 1ms}", "[{at: 12s, do: {crash: second}, for: 60s}]"),
                  "workers");
    EXPECT_EQ(group.chain({For::session_timeout}).value, "20000");
    EXPECT_EQ(group.chain({For::session_timeout, For::down}).fault, 0);
    const Preventions found = group.run.preventions(harm_of(group.stall));
    const auto shorter = [](const Attempt& one) {
        return one.change.rows.front() == "short-session";
    };
    EXPECT_TRUE(std::ranges::any_of(found.fixes, shorter) ||
                std::ranges::any_of(found.others, [&](const Attempt& one) {
                    return shorter(one) && one.result == Attempt::Result::reduces;
                }));
}

/// `clock` keeps the run going for a minute.
std::string transactional_shop(const std::string& send) {
    return R"(
cluster: {brokers: 1, topics: {orders: {}, ticks: {}}}
clients:
  clock: {send: {topic: ticks, count: 60, every: 1s}}
  billing:
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0]
    process: {takes: 1ms}
  shop:
    producer: {transactional.id: shop}
    send: )" +
           send + "\nexpect: {}\n";
}

TEST(Stalls, NobodyWaitsForAMarkerOrAnAbortedRecord) {
    for (const std::string end : {"commit", "abort"}) {
        const Stalled reader(
            transactional_shop("{topic: orders, count: 3, transaction: {end: " + end + "}}"),
            "billing");
        EXPECT_EQ(reader.seconds(), 0) << end;
    }
}

TEST(Stalls, ShorterTransactionsEndTheWaitForAnOpenOne) {
    Stalled reader(transactional_shop("{topic: orders, count: 21, every: 1s}"), "billing");
    EXPECT_EQ(reader.seconds(), 19);
    const Preventions found = reader.run.preventions(harm_of(reader.stall));
    ASSERT_FALSE(found.fixes.empty());
    EXPECT_EQ(found.fixes.front().change.settings.at(0).set,
              "clients.shop.send.0.transaction={records: 1}");
}

TEST(Stalls, AFailingRecordBlocksItsPartition) {
    Stalled group(
        two_workers("{fails: [{record: feeder/9, until: 40s}, {record: feeder/10, until: 40s}]}",
                    "[]"),
        "workers");
    EXPECT_EQ(group.chain({For::failing_record}).offset, 0);
    EXPECT_NEAR(static_cast<double>(group.seconds()), 32, 1);
}

TEST(Stalls, ADeadLeaderStaysLeaderWhileTheControllerIsDown) {
    Stalled shop(replicated_shop("[{at: 5s, do: {crash: [broker-1, controller-1]}, for: 60s}]"),
                 "shop");
    EXPECT_EQ(shop.chain({For::leader}).whom, "broker-1");
    const Wait& down = shop.chain({For::leader, For::controller, For::down});
    EXPECT_EQ(down.whom, "controller-1");
    EXPECT_EQ(down.length(), core::seconds(60));
    EXPECT_EQ(shop.kind_of_first_event(down), "node.crashed");
}

TEST(Stalls, WritesWaitForAnIsrBelowTheMinimum) {
    Stalled shop(replicated_shop("[{at: 5s, do: {pause: broker-2}, for: 60s}]"), "shop");
    EXPECT_EQ(shop.chain({For::min_isr}).value, "2");
    EXPECT_EQ(shop.chain({For::min_isr, For::paused}).whom, "broker-2");
    EXPECT_EQ(shop.waits.at(1).reason, For::follower);
}

TEST(Stalls, ACutLinkIsNamedWithItsFault) {
    Stalled shop(replicated_shop("[{at: 1s, do: {cut: [shop, broker-2]}, for: 40s},"
                                 " {at: 5s, do: {cut: [shop, leader(orders/0)]}, for: 20s}]"),
                 "shop");
    EXPECT_EQ(shop.chain({For::network}).whom, "broker-1");
    EXPECT_EQ(shop.chain({For::network}).fault, 1);
}

TEST(Stalls, AProducerWaitsForALeaderThatDoesNotKnowItWasReplaced) {
    Stalled shop(R"(
cluster: {brokers: 3, topics: {orders: {replicas: [[1, 2, 3]]}}}
clients:
  shop: {send: {topic: orders, count: 20, every: 500ms}}
faults: [{at: 2s, do: {partition: [[broker-1], [controller-1, broker-2, broker-3]]}, for: 60s}]
expect: {}
)",
                 "shop");
    EXPECT_EQ(shop.chain({For::response}).request, "Produce");
    EXPECT_EQ(shop.chain({For::response}).whom, "broker-1");
    EXPECT_EQ(shop.chain({For::response, For::stale_metadata, For::network}).whom, "controller-1");
}

TEST(Stalls, AProducerKeepsConnectingToAFormerLeaderWithoutPower) {
    Stalled shop(R"(
cluster:
  config: {broker.session.timeout.ms: 2000, broker.heartbeat.interval.ms: 500}
  topics: {orders: {replicas: [[2, 1, 3]]}}
clients:
  shop:
    producer: {bootstrap.servers: "broker-1:9092"}
    send: {topic: orders, start: 2s}
faults: [{at: 1s, do: {power-loss: broker-2}, for: 60s}]
expect: {}
)",
                 "shop");
    // The attempt starts before the election, so it is longer than the wait with stale metadata.
    EXPECT_EQ(shop.chain({For::connection, For::down}).whom, "broker-2");
    EXPECT_GT(shop.chain({For::connection, For::down}).length(), core::seconds(5));
    EXPECT_EQ(shop.waits.at(1).reason, For::stale_metadata);
    EXPECT_GT(shop.waits.at(1).length(), core::seconds(5));
}

TEST(Stalls, IdleTimeIsNoStall) {
    const Experiment run(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 3, every: 30s}}
  billing: {consumer: {auto.offset.reset: earliest}, assign: [orders/0]}
expect: {}
)");
    ASSERT_FALSE(run.outcome.stalls.empty());
    EXPECT_LT(run.outcome.stalls.front().length(), core::seconds(1));
    EXPECT_TRUE(harms_of(run.outcome).empty());
}

}  // namespace
}  // namespace brokerscope::sim::cause::test
