// What counts as a stall, and how long it lasts.

#include "experiment.h"

namespace brokerscope::sim::cause::test {
namespace {

/// The longest stall of one subject.
struct Stalled {
    Stalled(const std::string& body, std::string_view who) : run(body) {
        const std::vector<Stall>& stalls = run.original.outcome.stalls;
        const auto found = std::ranges::find(stalls, who, &Stall::name);
        if (found == stalls.end()) throw std::runtime_error("no stall");
        stall = *found;
    }
    std::int64_t seconds() const { return stall.length().ns / 1'000'000'000; }

    Experiment run;
    Stall stall;
};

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
    EXPECT_EQ(reader.run.explained().tried.at(0).settings.at(0),
              "clients.shop.send.0.transaction.records=1");
}

TEST(Stalls, AFailingRecordBlocksItsPartition) {
    Stalled group(
        two_workers("{fails: [{record: feeder/9, until: 40s}, {record: feeder/10, until: 40s}]}",
                    "[]"),
        "workers");
    EXPECT_NEAR(static_cast<double>(group.seconds()), 32, 1);
}

TEST(Stalls, IdleTimeIsNoStall) {
    const Experiment run(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 3, every: 30s}}
  billing: {consumer: {auto.offset.reset: earliest}, assign: [orders/0]}
expect: {}
)");
    ASSERT_FALSE(run.original.outcome.stalls.empty());
    EXPECT_LT(run.original.outcome.stalls.front().length(), core::seconds(1));
    EXPECT_TRUE(harms_of(run.original.outcome).empty());
}

}  // namespace
}  // namespace brokerscope::sim::cause::test
