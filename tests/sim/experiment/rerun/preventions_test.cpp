// Which changes prevent a harm.

#include "experiment.h"

#include "sim/scenario/check_table.h"

#include <gmock/gmock.h>

#include <set>

namespace brokerscope::sim::cause::test {
namespace {

using testing::Contains;
using testing::Field;

std::vector<std::string> sets_of(const Attempt& attempt) {
    std::vector<std::string> sets;
    sets.reserve(attempt.change.settings.size());
    for (const Setting& setting : attempt.change.settings) sets.push_back(setting.set);
    return sets;
}

const Attempt& attempt_with(const std::vector<Attempt>& attempts,
                            const std::vector<std::string_view>& rows) {
    for (const Attempt& attempt : attempts)
        if (attempt.change.rows == rows) return attempt;
    throw std::runtime_error("no attempt with " + std::string(rows.front()));
}

TEST(Preventions, RanksTheGuaranteeFirstAndReportsWhatDidNotHelp) {
    Experiment run(plain_shop(lose_third_response));
    const Preventions found = run.preventions(run.harm("dup-log"));
    ASSERT_EQ(found.fixes.size(), 1U);
    EXPECT_THAT(sets_of(found.fixes.front()),
                testing::ElementsAre("clients.shop.producer.\"enable.idempotence\"=true"));
    EXPECT_TRUE(found.fixes.front().guaranteed);
    EXPECT_EQ(attempt_with(found.others, {"one-in-flight"}).result, Attempt::Result::does_not_help);
    EXPECT_TRUE(found.untried.empty());
}

TEST(Preventions, FindsAPairAndItsCost) {
    Experiment run(R"(
cluster:
  brokers: 3
  config: {replica.lag.time.max.ms: 2000}
  topics: {orders: {replicas: [[1, 2, 3]]}}
clients:
  shop:
    producer: {acks: 1}
    send: {topic: orders, count: 10, every: 1s}
faults:
  - {at: 1500ms, do: {cut: [broker-1, [broker-2, broker-3]]}, for: 11s}
  - {at: 12s, do: {crash: broker-1}, for: 2s}
  - {at: 13s, do: {wipe: broker-1}}
expect: {}
)");
    const Preventions found = run.preventions(run.harm("lost-acked"));
    ASSERT_FALSE(found.fixes.empty());
    const Attempt& best = found.fixes.front();
    EXPECT_THAT(best.change.rows, testing::ElementsAre("acks-all", "min-isr"));
    EXPECT_TRUE(best.guaranteed);
    EXPECT_THAT(best.costs, Contains(Field(&Cost::kind, Cost::Kind::ack_latency)));
    EXPECT_NE(attempt_with(found.others, {"acks-all"}).value, 0);
}

TEST(Preventions, ChangesAllInstancesOfTheGroupConcernedAndNoOther) {
    Experiment run(R"(
cluster:
  config: {min.insync.replicas: 2}
  topics: {orders: {partitions: 2, replication.factor: 3}, unused: {}}
clients:
  shop: {send: {topic: orders, count: 20, every: 500ms, key: "{n}"}}
  billing: {instances: 2, consumer: {group.id: billing}, subscribe: orders}
  stats: {consumer: {group.id: stats}, subscribe: orders}
expect: {}
)");
    const Preventions found = run.preventions(run.harm("lost-delivery", "billing"));
    ASSERT_FALSE(found.fixes.empty());
    EXPECT_THAT(sets_of(found.fixes.front()),
                testing::ElementsAre("clients.billing.consumer.\"auto.offset.reset\"=earliest"));
    EXPECT_TRUE(found.fixes.front().guaranteed);
}

TEST(Preventions, ChangesOnlyTheProducerThatLostRecords) {
    Experiment run(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 3, every: 1s}}
  web: {send: {topic: orders, count: 3, every: 1s}, on.failure: ignore}
faults: [{when: {record.sent: {node: shop}, nth: 2}, do: {crash: shop}, for: 1s}]
expect: {}
)");
    const Preventions found = run.preventions(run.harm("lost-unheard"));
    ASSERT_FALSE(found.fixes.empty());
    EXPECT_THAT(sets_of(found.fixes.front()),
                testing::ElementsAre("clients.shop.\"on.restart\"=resend"));
}

TEST(Preventions, ReportsTheHarmThatAFixIntroduces) {
    Experiment run(R"(
cluster: {config: {min.insync.replicas: 2}, topics: {orders: {replication.factor: 3}}}
clients:
  shop: {send: {topic: orders, count: 10}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0]
    process: {takes: 100ms, effect: charge, commit: before}
faults:
  - {when: {record.processed: {}, nth: 5}, do: {crash: billing}, for: 1s}
expect: {}
)");
    const Preventions found = run.preventions(run.harm("lost-effect"));
    const Attempt& after = attempt_with(found.fixes, {"commit-after"});
    EXPECT_TRUE(after.guaranteed);
    EXPECT_THAT(after.side_effects,
                Contains(Field(&SideEffect::harm, Field(&Harm::name, "dup-effect"))));
    EXPECT_THAT(attempt_with(found.fixes, {"commit-after", "inbox"}).side_effects,
                testing::Not(Contains(Field(&SideEffect::harm, Field(&Harm::name, "dup-effect")))));
}

TEST(Preventions, DoesNotCountAChangeThatOnlyHidesSkippedRecords) {
    Experiment run(R"(
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 20, every: 500ms}}
  billing:
    consumer: {group.id: billing}
    subscribe: orders
    process: {effect: charge, sink: {sqlite: payments}, commit: after}
expect: {}
)");
    const Preventions found = run.preventions(run.harm("lost-effect"));
    EXPECT_EQ(attempt_with(found.others, {"commit-with-output"}).result,
              Attempt::Result::does_not_help);
}

TEST(Preventions, DoesNotCountAVariantThatDodges) {
    const std::string text =
        plain_shop(
            "  - {when: {message.sent: {api: Produce, kind: response}, nth: 2}, do: lose}\n") +
        R"(
variants:
  - {name: no-responses, set: {clients.shop.producer.acks: 0}, expect: {dup-log: 0}}
  - {name: one-order, set: {clients.shop.send.count: 1}, expect: {dup-log: 0}}
)";
    Experiment run(text);
    const std::vector variants{scenario_from(text, "no-responses"),
                               scenario_from(text, "one-order")};
    const Preventions found = run.preventions(run.harm("dup-log"), variants);
    ASSERT_GE(found.others.size(), 2U);
    EXPECT_EQ(found.others[0].change.variant, "no-responses");
    EXPECT_EQ(found.others[0].result, Attempt::Result::avoids_fault);
    EXPECT_THAT(found.others[0].missed_faults, testing::ElementsAre(0));
    EXPECT_EQ(found.others[1].result, Attempt::Result::avoids_work);
}

TEST(Preventions, TriesVariantsForAMissedMetric) {
    const std::string text = R"(
cluster: {brokers: 1, network: {latency: 50ms}, topics: {orders: {}}}
clients:
  shop: {send: {topic: orders, count: 5, every: 1s}}
expect: {metrics: {produce.latency.p50: "<= 20ms"}}
variants:
  - {name: nearby, set: {cluster.network.latency: 1ms}}
)";
    Experiment run(text);
    const std::vector variants{scenario_from(text, "nearby")};
    const Preventions found = run.preventions(run.harm("produce.latency.p50"), variants);
    ASSERT_EQ(found.fixes.size(), 1U);
    EXPECT_EQ(found.fixes.front().change.variant, "nearby");
    EXPECT_THAT(sets_of(found.fixes.front()), testing::ElementsAre("cluster.network.latency=1ms"));
    EXPECT_LE(found.fixes.front().value, core::milliseconds(20).ns);
}

TEST(Preventions, CombinesChangesForAHarmWithTwoCauses) {
    Experiment run(R"(
cluster: {brokers: 1, topics: {orders: {config: {max.message.bytes: 500B}}}}
clients:
  shop:
    producer: {retries: 0}
    send: [{topic: orders, count: 5, every: 1s}, {topic: orders, start: 8s, size: 1KiB}]
expect: {}
faults:
)" + std::string(lose_third_response));
    const Preventions found = run.preventions(run.harm("failed"));
    ASSERT_FALSE(found.fixes.empty());
    EXPECT_THAT(found.fixes.front().change.rows, testing::ElementsAre("retries", "message-size"));
}

TEST(Preventions, ListsWhatTheBudgetDidNotCover) {
    Experiment run(plain_shop(lose_third_response), 0);
    const Preventions found = run.preventions(run.harm("dup-log"));
    EXPECT_EQ(run.lab.reruns(), 0U);
    EXPECT_TRUE(found.fixes.empty());
    ASSERT_FALSE(found.untried.empty());
    EXPECT_THAT(found.untried.front().rows, testing::ElementsAre("idempotence"));
}

TEST(ChangeTable, EveryRowGivesAValidAndDifferentScenario) {
    const scenario::Scenario careless = scenario_from(R"(
cluster:
  brokers: 3
  without: [KIP-966]
  config: {producer.id.expiration.ms: 1000, offsets.retention.minutes: 1}
  topics:
    orders:
      partitions: 2
      replication.factor: 2
      config: {unclean.leader.election.enable: true, max.message.bytes: 1KiB, segment.bytes: 1KiB,
               cleanup.policy: compact, retention.ms: 1s}
    audit.log: {replicas: [[1, 2]], config: {min.insync.replicas: 2}}
clients:
  shop:
    profile: librdkafka-1.8
    producer: {acks: 1, retries: 0, linger.ms: 50, batch.size: 100B, buffer.memory: 32KiB,
               partitioner.ignore.keys: true}
    send: [{topic: orders, size: 1MiB}, {topic: audit.log}]
    quota: {producer.byte.rate: 1MB/s}
    database: {orders: {write: queue-first}}
    on.failure: ignore
    close.timeout: 0s
  web: {send: {topic: orders}, on.restart: again}
  billing:
    consumer: {group.id: billing, fetch.min.bytes: 1KiB, session.timeout.ms: 10s,
               max.poll.interval.ms: 5s}
    subscribe: orders
    seek: end
    process: {takes: 1ms, threads: 4, fails: [{record: shop/1}], on.error: skip, on.revoke: nothing,
              sink: {sqlite: payments, ttl: 1s}, commit: stored}
  other:
    consumer: {group.id: billing, partition.assignment.strategy: sticky, enable.auto.commit: true}
    subscribe: orders
    process: {takes: 1ms, sink: {sqlite: other}}
  loner: {assign: [orders/0]}
  strict:
    consumer: {group.id: strict}
    subscribe: orders
    process: {takes: 1ms, commit: {when: after, on.refusal: stop}}
expect: {}
)");
    const scenario::Scenario transactional = scenario_from(R"(
cluster:
  brokers: 3
  features: {transaction.version: 1}
  config: {transaction.partition.verification.enable: false}
  topics: {orders: {}, invoices: {}}
clients:
  shop:
    producer: {transactional.id: shop}
    send: {topic: orders, partition: 0, count: 2, transaction: {end: never}}
  audit: {consumer: {isolation.level: read_committed}, assign: [orders/0]}
  billing:
    consumer: {group.id: billing}
    producer: {transactional.id: billing}
    subscribe: orders
    process: {emit: invoices, commit: after, on.abort: continue}
expect: {}
)");
    const scenario::Scenario moving = scenario_from(R"(
cluster: {brokers: 2, controllers: {combined: 2}, topics: {orders: {replicas: [[1]]}}}
clients: {billing: {consumer: {client.rack: a}, assign: [orders/0]}}
faults: [{at: 1s, do: {reassign: {partition: orders/0, replicas: [2]}}}]
expect: {}
)");
    Outcome outcome;
    outcome.report.faults.push_back({.action = "one.of", .fired = 1});
    outcome.report.counts = {.elections = 2, .rebalances = 2};
    std::vector<Harm> harms = {{.kind = Harm::Kind::failed_sends}};
    for (const std::string_view check : check_names) harms.push_back({.name = std::string(check)});
    std::set<std::string_view> seen;
    const auto try_changes = [&](const scenario::Scenario& original) {
        for (const Harm& harm : harms)
            for (const Change& change : changes_for(original, outcome, harm)) {
                if (change.rows.size() > 1 || !seen.insert(change.rows.front()).second) continue;
                EXPECT_FALSE(with_change(original, change).value_or(original) == original)
                    << change.rows.front();
            }
    };
    try_changes(careless);
    try_changes(moving);
    outcome.report.clients.push_back({.name = "shop", .stopped_by = "PRODUCER_FENCED"});
    try_changes(transactional);
    scenario::Scenario forgetful = transactional;
    forgetful.cluster.config["transactional.id.expiration.ms"] = "3000";
    outcome.report.clients.back().stopped_by = "INVALID_PRODUCER_ID_MAPPING";
    try_changes(forgetful);
    EXPECT_THAT(seen, testing::UnorderedElementsAreArray(change_ids()));
}

}  // namespace
}  // namespace brokerscope::sim::cause::test
