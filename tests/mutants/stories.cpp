#include "tests/mutants/stories.h"

#include "core/base/assert.h"

#include <algorithm>
#include <array>

namespace brokerscope::mutants {

namespace {

struct Story {
    std::string_view name;
    std::string_view topic;     ///< settings of `orders`
    std::string_view producer;  ///< settings of `shop`
    std::string_view send;
    std::string_view reader;  ///< all of `billing`
    std::string_view faults;
    std::string_view anyway = "";    ///< checks that find something without a mutant
    std::string_view database = "";  ///< of `shop`
    std::string_view more_topics = "";
    std::string_view controllers = "1";
    std::string_view more_cluster = "";
};

constexpr std::string_view one_partition = "partitions: 1, replicas: [[1, 2, 3]]";
constexpr std::string_view idempotent = "linger.ms: 0";
constexpr std::string_view one_at_a_time =
    "linger.ms: 0, enable.idempotence: false, max.in.flight.requests.per.connection: 1";
constexpr std::string_view twenty = "key: one, count: 20, every: 5ms, start: 500ms";
constexpr std::string_view alone = R"(
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {effect: charge})";

constexpr std::string_view two_partitions = "partitions: 2, replicas: [[1, 2, 3], [1, 2, 3]]";
/// Long enough for a group to change meanwhile.
constexpr std::string_view for_five_seconds =
    "key: 'customer-{n}', count: 100, every: 50ms, start: 500ms";

constexpr std::string_view transactional = "linger.ms: 0, transactional.id: shop-tx";
constexpr std::string_view second_is_aborted =
    "key: 'customer-{n}', count: 30, every: 50ms, start: 1s, "
    "transaction: {records: 10, abort: [2]}";
constexpr std::string_view committed_only = R"(
    consumer: {auto.offset.reset: earliest, isolation.level: read_committed}
    assign: [orders/0, orders/1])";

constexpr std::array stories{
    Story{"calm", one_partition, idempotent, twenty, alone, ""},
    Story{"two-partitions", two_partitions, one_at_a_time,
          "key: one, count: 20, every: 5ms, start: 500ms, partition: 1", R"(
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0, orders/1]
    process: {effect: charge})",
          ""},
    Story{"late-reader",
          "partitions: 1, replicas: [[1, 2, 3]], config: {index.interval.bytes: 100}", idempotent,
          "key: one, count: 60, every: 5ms, start: 500ms", R"(
    start: 1500ms
    consumer: {auto.offset.reset: earliest}
    assign: [orders/0]
    process: {effect: charge})",
          ""},
    // One batch at a time is on its way: the next number is free for a retry.
    Story{"lost-answer", one_partition, idempotent,
          "key: one, count: 20, every: 20ms, start: 500ms", alone, R"(
  - when: {message.sent: {api: Produce, kind: response, to: shop}, nth: 3}
    do: lose)"},
    Story{"patient", one_partition,
          "linger.ms: 0, enable.idempotence: false, max.in.flight.requests.per.connection: 1, "
          "request.timeout.ms: 1000",
          twenty, alone, ""},
    // Later records wait already when the refusal comes.
    Story{"refused", one_partition, one_at_a_time, "key: one, count: 60, every: 1ms, start: 500ms",
          alone, R"(
  - when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 2}
    do: {answer: NOT_ENOUGH_REPLICAS})"},
    Story{"refused-in-flight", one_partition, idempotent,
          "key: one, count: 60, every: 1ms, start: 500ms", alone, R"(
  - when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 2}
    do: {answer: NOT_ENOUGH_REPLICAS})"},
    Story{"refused-for-good", one_partition, one_at_a_time, twenty, alone, R"(
  - when: {message.delivered: {api: Produce, kind: request, from: shop}, nth: 2}
    do: {answer: INVALID_RECORD})"},
    Story{"no-retries", one_partition,
          "linger.ms: 0, enable.idempotence: false, retries: 0, "
          "max.in.flight.requests.per.connection: 1",
          twenty, alone, R"(
  - when: {message.sent: {api: Produce, kind: response, to: shop}, nth: 3}
    do: lose)"},
    Story{"failover", one_partition, idempotent, "key: one, count: 250, every: 20ms", alone, R"(
  - at: 650ms
    do: {crash: broker-1}
    for: 3s)"},
    // Records that the leader and one follower have are given up before the next leader is elected:
    // others take their offsets.
    Story{"forgotten-tail", one_partition,
          "linger.ms: 0, batch.size: 50, request.timeout.ms: 500, delivery.timeout.ms: 1000",
          "key: one, count: 250, every: 20ms", alone, R"(
  - at: 500ms
    do: {hold: {api: Fetch, kind: response, from: broker-1, to: broker-2}}
    for: 3s
  - at: 650ms
    do: {crash: broker-1}
    for: 4s)"},
    Story{"follower-restarts", one_partition, idempotent, twenty, alone, R"(
  - at: 1s
    do: {crash: broker-2}
    for: 1s)"},
    // Batches of several pages, of which a power loss takes some.
    Story{"torn-tail", one_partition, "linger.ms: 5, batch.size: 20000",
          "key: one, count: 20000, every: 20us, start: 500ms", alone, R"(
  - at: 700ms
    do: {power-loss: broker-2}
    for: 1s)"},
    Story{"follower-catches-up", one_partition, idempotent, "key: one, count: 250, every: 20ms",
          alone, R"(
  - at: 300ms
    do: {crash: broker-2}
    for: 3s)"},
    Story{"outsider", one_partition, idempotent, "key: one, count: 250, every: 20ms", alone, R"(
  - at: 300ms
    do: {hold: {api: Fetch, kind: response, from: broker-1, to: broker-2}}
    for: 3s
  - at: 2s
    do: {crash: broker-1}
    for: 4s)"},
    // The leader of epoch 3 was that of epoch 1 and has kept its log. Broker 3 hears of no election
    // and still follows epoch 1; broker 2 thinks that it leads epoch 2, and lacks the last records.
    // Then broker 3 hears of epoch 2 only, and cuts its log to broker 2's.
    Story{"deaf-broker", one_partition, idempotent,
          "key: one, count: 30, every: 20ms, start: 500ms", alone, R"(
  - at: 1s
    do: {hold: {api: Fetch, kind: response, from: broker-1, to: broker-2}}
    for: 2s
  - at: 1050ms
    do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}
    for: 1200ms
  - at: 1050ms
    do: {hold: {api: Fetch, kind: request, from: broker-1, to: broker-2}}
    for: 500ms
  - at: 1100ms
    do: {elect: {partition: orders/0, leader: broker-2}}
  - at: 1108ms
    do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-2}}
    for: 3s
  - at: 1120ms
    do: {elect: {partition: orders/0, leader: broker-1}}
  - at: 2249ms
    do: {hold: {api: Fetch, kind: response, from: controller-1, to: broker-3}}
    for: 2s)"},
    Story{"members", two_partitions, idempotent,
          "key: 'customer-{n}', count: 40, every: 1ms, start: 500ms", R"(
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: {when: after, every: record}})",
          "", "order-global"},
    // A record fails for a moment, long before the consumer closes.
    Story{"auto-commit", one_partition, idempotent, for_five_seconds, R"(
    consumer: {group.id: billing, auto.offset.reset: earliest, auto.commit.interval.ms: 500}
    assign: [orders/0]
    process: {effect: charge, commit: auto, fails: [{record: shop/1, until: 1s}]})",
          ""},
    Story{"second-member", two_partitions, idempotent, for_five_seconds, R"(
    consumer: {group.id: billing, group.protocol: consumer, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge, commit: after})",
          R"(
  - at: 2s
    do: {scale: {client: billing, instances: 2}})",
          "order-global"},
    Story{"second-classic-member", two_partitions, idempotent, for_five_seconds, R"(
    consumer: {group.id: billing, partition.assignment.strategy: cooperative-sticky,
               auto.offset.reset: earliest}
    subscribe: orders
    process: {takes: 60ms, effect: charge, commit: after})",
          R"(
  - at: 4s
    do: {scale: {client: billing, instances: 2}})",
          "order-global"},
    // The group gives its partition to the other one, which does all the work meanwhile.
    Story{"back-from-a-pause", one_partition, idempotent, twenty, R"(
    instances: 2
    consumer: {group.id: billing, auto.offset.reset: earliest, max.poll.records: 5,
               session.timeout.ms: 1500, heartbeat.interval.ms: 300}
    subscribe: orders
    process: {takes: 1ms, effect: charge, commit: after,
              sink: {sqlite: payments, inbox: insert-first, ttl: 1h}})",
          R"yaml(
  - when: {record.effect: {record: shop/2}}
    do: {pause: "owner(orders/0, billing)"}
    for: 5s)yaml",
          "dup-delivery"},
    // All is read and committed when another broker takes the group over.
    Story{"coordinator-goes", one_partition, idempotent, twenty, R"(
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge, commit: after})",
          R"yaml(
  - at: 6s
    do: {shutdown: "coordinator(group billing)"}
    for: 3s)yaml"},
    // It dies before it has sent anything, however late it hears where the topic is.
    Story{"shop-dies", one_partition, "linger.ms: 100",
          "key: one, count: 5, every: 10ms, start: 1s", alone,
          R"(
  - when: {row.written: {record: shop/5}}
    do: {crash: shop}
    for: 500ms)",
          "", "{orders: {write: outbox, relay.every: 1ms}}"},
    Story{"transactions", "partitions: 2, replicas: [[1, 2, 3], [2, 3, 1]]", transactional,
          second_is_aborted, committed_only, ""},
    Story{"open-at-failover", two_partitions, transactional,
          "key: 'customer-{n}', count: 10, every: 10ms, start: 1s, transaction: {end: never}",
          committed_only, R"(
  - {at: 3s, do: {crash: 'coordinator(transaction shop-tx)'}, for: 3s})",
          "lost-unheard"},
    // It dies with its offsets in an open transaction, which its next process aborts.
    Story{"processor-aborts", one_partition, idempotent, twenty, R"(
    consumer: {group.id: billing, auto.offset.reset: earliest, session.timeout.ms: 2000,
               heartbeat.interval.ms: 300}
    producer: {transactional.id: billing-tx}
    subscribe: orders
    process: {emit: invoices, commit: in-transaction})",
          R"(
  - {when: {txn.ending: {}}, do: {crash: billing}, for: 500ms})",
          "dup-delivery", "", "invoices: {}"},
    // A record is released until it succeeds. Then the leader and the share coordinator restart.
    Story{"share-group", one_partition, idempotent, twenty, R"(
    instances: 2
    share-consumer: {group.id: billing, share.acknowledgement.mode: explicit}
    subscribe: orders
    process: {takes: [{record: shop/3, is: 1s}, 10ms], fails: [{record: shop/3, until: 7500ms}],
              on.error: release, effect: charge})",
          R"(
  - {at: 12s, do: {crash: [broker-1, broker-2, broker-3]}, for: 1s}
  - {at: 17s, do: {send: {client: shop, topic: orders}}})",
          "dup-delivery order-key order-global", "", "", "1", R"(
  version: "4.2"
  groups: {billing: {share.auto.offset.reset: earliest}})"},
    // Both followers time out at the same moment, and run in the same epoch.
    Story{"controller-dies", one_partition, idempotent, twenty, alone, R"yaml(
  - {at: 1s, do: {crash: "controller()"}, for: 8s})yaml",
          "", "", "", "3"},
    // The leader appends a topic that no follower gets, and comes back after the next election.
    Story{"controller-cut-off", one_partition, idempotent, twenty, alone, R"yaml(
  - {at: 1s, do: {cut: ["controller()", "standby(1)"]}, for: 8s}
  - {at: 1s, do: {cut: ["controller()", "standby(2)"]}, for: 8s}
  - {at: 1010ms, do: {create-topic: {topic: in-flight}}})yaml",
          "", "", "", "3"},
};

const Story* find(std::string_view name) {
    const auto* const found = std::ranges::find(stories, name, &Story::name);
    ASSERT(found != stories.end(), "a mutant names its story");
    return found;
}

}  // namespace

std::string_view happens_anyway(std::string_view name) { return find(name)->anyway; }

std::string story(std::string_view name) {
    const Story* const found = find(name);
    std::string text = "scenario: ";
    text += name;
    text += R"(
title: A story for mutants
group: basics
duration: 20s
cluster:
  controllers: )";
    text += found->controllers;
    text += found->more_cluster;
    text += R"(
  brokers: 3
  config: {min.insync.replicas: 2, broker.session.timeout.ms: 1500, broker.heartbeat.interval.ms: 300,
           replica.lag.time.max.ms: 500, replica.fetch.max.bytes: 200,
           group.min.session.timeout.ms: 1000}
  network: {latency: 2ms}
  topics:
    orders: {)";
    text += found->topic;
    text += "}\n    ";
    text += found->more_topics;
    text += R"(
clients:
  shop:
    producer: {)";
    text += found->producer;
    text += R"(}
    send: {topic: orders, value: "order {n}", )";
    text += found->send;
    text += "}\n";
    if (!found->database.empty()) text += "    database: " + std::string(found->database) + '\n';
    text += R"(  billing:)";
    text += found->reader;
    text += '\n';
    if (!found->faults.empty()) {
        text += "faults:";
        text += found->faults;
        text += "\n";
    }
    text += "expect: {}\n";
    return text;
}

}  // namespace brokerscope::mutants
