// A table of mistakes and what is said about them, exactly.

#include "tests/sim/scenario/files.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scenario {
namespace {

using testing::ElementsAre;

struct Mistake {
    const char* from;
    const char* to;
    std::vector<std::string> errors;
};

class BadFile : public testing::TestWithParam<Mistake> {};

TEST_P(BadFile, says_what_is_wrong_and_where) {
    EXPECT_EQ(errors_in(with(GetParam().from, GetParam().to)), GetParam().errors);
}

const std::vector<Mistake> words_and_keys = {
    {"{auto.offset.reset: earliest}",
     "{group.protocol: consumer, session.timeout.ms: 9s}",
     {"f:12:15: session.timeout.ms: cannot be set when group.protocol=consumer, because the group "
      "coordinator controls it; remove it"}},
    {"scenario: small",
     "scenario: Not_Kebab",
     {"f:1:11: \"Not_Kebab\" is not a name of lowercase letters, digits and dashes"}},
    {"title: {en: Small, zh: 小}\n", "", {"f:1:1: a scenario needs \"title\""}},
    {"cluster:",
     "cluster_:",
     {"f:3:1: unknown key \"cluster_\" in a scenario, did you mean \"cluster\"?"}},
    {"  brokers: 3",
     "  brokers: 0",
     {"f:4:12: a number of brokers: expected 1 to 100, found 0",
      "f:6:49: the replication factor 3 of orders exceeds the number of brokers (1); lower it or "
      "add brokers"}},
    {"  brokers: 3",
     "  brokers: [1, 2]",
     {"f:4:13: expected a broker, found \"1\"", "f:4:16: expected a broker, found \"2\""}},
    {"  brokers: 3",
     "  brokers: 3\n  controllers: {combined: 5}",
     {"f:5:16: 5 combined controllers need as many brokers, but there are 3; add brokers or use "
      "fewer controllers"}},
    {"  brokers: 3",
     "  brokers: 3\n  controllers: 3\n  config: {controller.quorum.fetch.timeout.ms: 400}",
     {"f:6:11: controller.quorum.fetch.timeout.ms is 400, but the quorum leader holds a Fetch for "
      "up to 500 ms, so its followers would keep timing out; raise it above 500"}},
    {"  brokers: 3",
     "  brokers: 3\n  config: {min.insync.replica: 2}",
     {"f:5:12: unknown broker setting \"min.insync.replica\", did you mean "
      "\"min.insync.replicas\"?"}},
    {"  topics:\n    orders: {",
     "  config: {log.cleaner.max.compaction.lag.ms: 1s}\n  topics:\n"
     "    orders: {config: {min.compaction.lag.ms: 2s}, ",
     {"f:7:22: min.compaction.lag.ms: 2000 ms are more than the 1000 ms of "
      "max.compaction.lag.ms"}},
    {"  brokers: 3",
     "  brokers: 3\n  config: {remote.log.storage.system.enable: true}",
     {"f:5:12: remote.log.storage.system.enable is not modeled yet; remove it (there is no tiered "
      "storage; logs keep all records on disk)"}},
    {"  brokers: 3",
     "  brokers: 3\n  without: [KIP-101, KIP-967]",
     {"f:5:22: \"KIP-967\" is not a Kafka fix such as KIP-966, did you mean \"KIP-966\"?"}},
    {"  brokers: 3",
     "  brokers: 3\n  network: {latency: 5 mm}",
     {"f:5:22: \"5 mm\" is not a duration or a distribution such as uniform(1ms, 5ms), "
      "exponential(2ms) or lognormal(p50=1ms, p99=8ms)"}},
    {"  brokers: 3",
     "  brokers: 3\n  cpu: {copies: two}",
     {"f:5:17: the number of memory copies: expected one of zero, four, found \"two\""}},
    {"linger.ms: 5",
     "linger.ms: 5us",
     {"f:9:38: linger.ms: 5us is not a multiple of 1ms, the unit of this setting"}},
    {"acks: all",
     "acks: 1, enable.idempotence: true",
     {"f:9:15: enable.idempotence: requires acks=all"}},
    {"count: 10, every: 10ms",
     "every: 10ms",
     {"f:10:11: the number of records is missing: add \"count\", or use \"to\" with \"every\" or "
      "\"rate\""}},
    {"every: 10ms",
     "every: 10ms, rate: 5/s",
     {"f:10:57: \"every\" and \"rate\" both set the send rate; remove one of them"}},
    {"\"customer-{n % 5}\"",
     "\"customer-{n % m}\"",
     {"f:10:56: \"customer-{n % m}\" is not a template such as \"order {n}\": in {n % m}, "
      "unexpected \"m\"; write {{ for a brace"}},
    {"\"customer-{n % 5}\"",
     "\"{n / (n - 10)}\"",
     {"f:10:56: for n = 10, the expression divides by zero"}},
    {"send: {topic: orders",
     "send: {calls: [stock], topic: orders",
     {"f:10:19: a send entry needs exactly one of \"topic\" and \"calls\"",
      "f:10:20: there is no service \"stock\""}},
    {"send: {topic: orders",
     "send: {parallel: true, topic: orders",
     {"f:10:22: \"parallel\" requires \"calls\""}},
    {"faults:",
     "services:\n  stock: {rate: fast, queu: 3}\n  shop: {}\nfaults:",
     {"f:16:17: \"fast\" is not a rate such as 100/s",
      "f:16:23: unknown key \"queu\" in a service, did you mean \"queue\"?"}},
    {", effect: charge}\nfaults",
     ", on.error: park, effect: charge}\nfaults",
     {"f:14:73: the error policy: expected retry, skip, park-key, stop, release, reject or a map, "
      "found \"park\""}},
    {", effect: charge}\nfaults",
     ", on.error: {dead-leter: orders}, effect: charge}\nfaults",
     {"f:14:74: unknown key \"dead-leter\" in the error policy, did you mean \"dead-letter\"?"}},
    {", effect: charge}\nfaults",
     ", on.error: {dead-letter: order}, effect: charge}\nfaults",
     {"f:14:87: there is no topic \"order\", did you mean \"orders\"?"}},
    {"    assign: [orders/0, orders/1]",
     "    assign: [orders/0, orders/2, payment/0]",
     {"f:13:24: there is no partition orders/2: the partition count of orders is 2, and numbering "
      "starts at 0",
      "f:13:34: there is no topic \"payment\"; known: orders"}},
    {"    assign: [orders/0, orders/1]",
     "    subscribe: [orders]",
     {"f:13:16: \"subscribe\" requires a \"group.id\" in the consumer settings"}},
    {"{auto.offset.reset: earliest}",
     "{group.id: billing, enable.auto.commit: true}\n    subscribe: orders",
     {"f:13:16: \"subscribe\" and \"assign\" cannot be combined; remove one of them"}},
    {", effect: charge}\nfaults",
     ", commit: after, effect: charge}\nfaults",
     {"f:14:71: \"commit\" requires a \"group.id\" in the consumer settings"}},
    {", effect: charge}\nfaults",
     ", commit: {when: afterwards, evry: poll}, effect: charge}\nfaults",
     {"f:14:78: the commit mode: expected one of after, before, stored, with-output, "
      "in-transaction, auto, never, found \"afterwards\"",
      "f:14:90: unknown key \"evry\" in a commit, did you mean \"every\"?"}},
    {"  billing:",
     "    database: {ordres: {rollback: [shopp/1]}}\n  billing:",
     {"f:11:16: there is no topic \"ordres\", did you mean \"orders\"?",
      "f:11:36: there is no producer \"shopp\", did you mean \"shop\"?"}},
    {"record: shop/1",
     "record: shopp/1",
     {"f:14:32: there is no producer \"shopp\", did you mean "
      "\"shop\"?"}},
    {"  billing:",
     "  broker-2:",
     {"f:11:3: \"broker-2\" is the name of another node; choose another name",
      "f:23:24: there is no client \"billing\""}},
    {"expect:\n  lost-acked: 0",
     "expect:\n  lost-aked: 0",
     {"f:21:3: unknown key \"lost-aked\" in a map of expectations, did you mean \"lost-acked\"?"}},
    {"expect:\n  lost-acked: 0",
     "expect:\n  compare: [{metric: produce.troughput, variant: slwo, at.least: 5}]",
     {"f:21:22: unknown metric \"produce.troughput\", did you mean \"produce.throughput\"?",
      "f:21:50: there is no variant \"slwo\", did you mean \"slow\"?",
      "f:21:66: \"5\" is not a factor such as 5x or 1.5x"}},
    {"expect:\n  lost-acked: 0",
     "expect:\n  compare: [{metric: disk.seeks, variant: story}]",
     {"f:21:13: a comparison needs \"at.least\" or \"at.most\", such as at.least: 5x",
      "f:21:43: story is compared with itself; name another variant"}},
    {"expect:\n  lost-acked: 0",
     "expect:\n  metrics: {disk.seeks: 5ms, disk.sync.time: 3, batch.size.p50: \"<= 16KiB\"}",
     {"f:21:25: disk.seeks is a count, not a time; remove the unit",
      "f:21:46: disk.sync.time is a time; compare it with a duration, such as \"<= 20ms\""}},
    {"expect:\n  lost-acked: 0",
     "expect:\n  lost-acked: some",
     {"f:21:15: \"some\" is not a number or a comparison such as \">= 1\", \"<= 2%\" or \"<= "
      "20ms\""}},
    {"expect:\n  lost-acked: 0",
     "expect:\n  dup-effect: {chrage: 0}",
     {"f:21:24: there is no effect, client or topic \"chrage\" to use as a scope of dup-effect, "
      "did you mean \"charge\"?"}},
    {"{name: slow, set: {clients.billing.process.takes: 1s}}",
     "{name: slow, set: {clients.billing.proces.takes: 1s}}",
     {"f:23:24: unknown key \"proces\" in a client, did you mean \"process\"?"}},
    {"{name: slow, set: {clients.billing.process.takes: 1s}}",
     "{name: slow, set: {clients.billing.process.takes: soon}}",
     {"f:23:55: \"soon\" is not a duration or a distribution such as uniform(1ms, 5ms), "
      "exponential(2ms) or lognormal(p50=1ms, p99=8ms)"}},
    {"{name: slow, set: {clients.billing.process.takes: 1s}}",
     "{name: slow, set: {clients.shop.producer.linger.ms: 1}}",
     {"f:23:24: unknown producer setting \"linger\" (a name that contains dots needs double "
      "quotes: \"linger.ms\")"}},
    {"{name: slow, set: {clients.billing.process.takes: 1s}}",
     "{name: slow, set: {clients.billing.consumer.max.poll.records: 1}}",
     {"f:23:24: unknown consumer setting \"max\" (a name that contains dots needs double quotes: "
      "\"max.poll.records\")"}},
};
INSTANTIATE_TEST_SUITE_P(WordsAndKeys, BadFile, testing::ValuesIn(words_and_keys));

constexpr const char* fault = "    at: 1s\n    do: {crash: leader(orders/0)}\n    for: 2s\n";
const std::vector<Mistake> faults = {
    {fault,
     "    do: {crash: broker-1}\n",
     {"f:16:5: a fault needs exactly one of \"at\", \"when\", \"after\" and \"every\", found 0"}},
    {fault,
     "    at: 1s\n    do: {crash: broker-4}\n",
     {"f:18:17: there is no node \"broker-4\", did you mean \"broker-1\"?"}},
    {fault,
     "    at: 1s\n    do: {crash: follower(orders/0, 3)}\n",
     {"f:18:17: \"follower(orders/0\" is not a node such as broker-1 or leader(orders/0): inside "
      "{} or [], a value that contains a comma needs quotes",
      "f:18:36: there is no action \"3)\". The actions are lose, delay, hold, answer, cut, "
      "partition, one-way, isolate, slow, crash, power-loss, pause, shutdown, start, elect, "
      "disk.flush, disk.full, wipe, disk.slow, disk.error, disk.stall, disk.lose-write, "
      "disk.misdirect, disk.corrupt, crash-at, cpu.slow, clock.skew, clock.drift, clock.forward, "
      "heal, scale, create-topic, delete-topic, add-partitions, delete-records, reset-offsets, "
      "expire, set-quota, send, one.of, set-config, reassign"}},
    {fault,
     "    at: 1s\n    do: {crash: \"follower(orders/0, 3)\"}\n",
     {"f:18:17: orders/0 has no follower 3: its replication factor is 3"}},
    {fault,
     "    at: 1s\n    do: {crash: coordinator(group billing)}\n",
     {"f:18:17: there is no group \"billing\""}},
    {fault,
     "    at: 1s\n    do: {crash: coordinator(billing)}\n",
     {"f:18:17: \"coordinator(billing)\" is not a node such as broker-1 or leader(orders/0): write "
      "a coordinator as coordinator(group billing) or coordinator(transaction tx)"}},
    {fault,
     "    at: 1s\n    do: {scale: {client: biling, instances: 2}}\n",
     {"f:18:26: there is no client \"biling\", did you mean \"billing\"?"}},
    {fault,
     "    at: 1s\n    do: {create-topic: {topic: orders, partition: 3}}\n",
     {"f:18:40: unknown key \"partition\" in a new topic, did you mean \"partitions\"?"}},
    {fault,
     "    at: 1s\n    do: {delete-topic: order}\n",
     {"f:18:24: there is no topic \"order\", did you mean \"orders\"?"}},
    {fault,
     "    at: 1s\n    do: {delete-topic: orders}\n"
     "  - at: 2s\n    do: {create-topic: {topic: orders, partitions: 3}}\n",
     {"f:20:24: the deleted topic orders is re-created with its original settings; remove every "
      "key except \"topic\""}},
    {fault,
     "    at: 1s\n    do: {power-loss: {node: broker-1, torn: {partition: orders/2, at: half}}}\n",
     {"f:18:57: there is no partition orders/2: the partition count of orders is 2, and numbering "
      "starts at 0",
      "f:18:71: \"half\" is not a percentage such as 50%"}},
    {fault,
     "    at: 1s\n    do: {power-loss: {node: broker-1, keep: all, torn: {partition: orders/1}}}\n",
     {"f:18:45: \"torn\" loses data, so it conflicts with \"keep: all\"; write \"keep: none\" or "
      "remove \"keep\""}},
    {fault,
     "    at: 1s\n    do: {crash: kafka-server-07}\n",
     {"f:18:17: there is no node \"kafka-server-07\"; known: controller-1, broker-1, "
      "broker-2, broker-3, shop, billing"}},
    {fault,
     "    at: 1s\n    do: {disk.corrupt: {node: broker-1, partition: orders/0, offset: 1}}\n"
     "    for: 2s\n",
     {"f:19:10: disk.corrupt is instantaneous; remove \"for\" or \"until\""}},
    {fault,
     "    at: 1s\n    do: {add-partitions: {topic: orders, to: 1}}\n",
     {"f:18:46: \"to\" must be greater than the initial partition count of orders, which is 2"}},
    {fault,
     "    at: 1s\n    do: {reset-offsets: {group: billing, topic: order, to: soon}}\n",
     {"f:18:33: there is no group \"billing\"",
      "f:18:49: there is no topic \"order\", did you mean \"orders\"?",
      "f:18:60: \"soon\" is not an integer or a duration"}},
    {fault,
     "    at: 1s\n    do: {send: {client: billing, topic: orders}}\n",
     {"f:18:25: there is no producer \"billing\"; known: shop"}},
    {fault,
     "    at: 1s\n    do: {crsh: broker-1}\n",
     {"f:18:10: there is no action \"crsh\", did you mean \"crash\"? The actions are lose, "
      "delay, hold, answer, cut, partition, one-way, isolate, slow, crash, power-loss, pause, "
      "shutdown, start, elect, disk.flush, disk.full, wipe, disk.slow, disk.error, "
      "disk.stall, disk.lose-write, disk.misdirect, disk.corrupt, crash-at, cpu.slow, clock.skew, "
      "clock.drift, clock.forward, heal, scale, create-topic, delete-topic, "
      "add-partitions, delete-records, reset-offsets, expire, set-quota, send, one.of, "
      "set-config, reassign"}},
    {fault,
     "    at: 1s\n    do: {set-quota: {client: shop}}\n",
     {"f:18:21: a quota needs \"producer.byte.rate\", \"consumer.byte.rate\" or "
      "\"request.percentage\""}},
    {fault,
     "    at: 1s\n    do: {set-quota: {client: shoop, producer.byte.rate: 5MB/s}}\n",
     {"f:18:30: there is no client \"shoop\", did you mean \"shop\"?"}},
    {fault,
     "    at: 1s\n    do: {crash: broker-1, pause: broker-2}\n",
     {"f:18:9: an action: expected exactly one, found 2"}},
    {fault,
     "    at: 1s\n    do: lose\n",
     {"f:18:9: lose needs a message filter, or a \"when\" trigger on message.sent or "
      "message.delivered"}},
    {fault,
     "    when: {leader.elect: {}}\n    do: {crash: broker-1}\n",
     {"f:17:12: unknown event \"leader.elect\", did you mean \"leader.elected\"?"}},
    {fault,
     "    when: {lso.advanced: {}}\n    do: {crash: broker-1}\n",
     {"f:17:12: lso.advanced is not modeled yet; remove it"}},
    {fault,
     "    when: {message.sent: {api: Prodcue, form: shop}}\n    do: lose\n",
     {"f:17:32: \"Prodcue\" is not a Kafka API, did you mean \"Produce\"?",
      "f:17:41: message.sent has no field \"form\", did you mean \"from\"?"}},
    {fault,
     "    when: {leader.elected: {leader: shop}}\n    do: {crash: broker-1}\n",
     {"f:17:37: shop is not a broker"}},
    {fault,
     "    when: {record.appended: {record: billing/1}}\n    do: {crash: broker-1}\n",
     {"f:17:38: there is no producer \"billing\"; known: shop"}},
    {fault,
     "    when: {leader.elected: {}, nth: 0}\n    do: {crash: broker-1}\n",
     {"f:17:37: a match number: expected at least 1, found 0"}},
    {fault,
     "    at: 1s\n    do: {elect: {partition: orders/0}}\n    for: 1s\n",
     {"f:19:10: elect is instantaneous; remove \"for\" or \"until\""}},
    {fault,
     "    at: 1s\n    do: {heal: frist}\n",
     {"f:16:5: there is no fault \"frist\", did you mean \"first\"?"}},
    {fault,
     "    at: 1s\n    do: {cut: [broker-1]}\n",
     {"f:18:15: two nodes: expected a list of length 2, found 1"}},
    {fault,
     "    at: 1s\n    from: 2s\n    do: {cut: [broker-1, broker-2]}\n    for: 1s\n    "
     "until: {isr.shrunk: {partition: orders/0}}\n",
     {"f:18:11: \"from\" requires \"every\"",
      "f:21:12: \"for\" and \"until\" cannot be combined; remove one of them"}},
};
INSTANTIATE_TEST_SUITE_P(Faults, BadFile, testing::ValuesIn(faults));

TEST(BadFile, all_errors_come_in_one_go_in_the_order_of_the_file) {
    std::string text = with("brokers: 3", "brokers: three");
    text.replace(text.find("acks: all"), 9, "acks: most");
    text.replace(text.find("lost-acked: 0"), 13, "lost-acked: x");
    const auto errors = errors_in(text);
    ASSERT_EQ(errors.size(), 3u);
    EXPECT_EQ(errors[0], "f:4:12: \"three\" is not an integer");
    EXPECT_TRUE(errors[1].starts_with("f:9:22: acks: ")) << errors[1];
    EXPECT_TRUE(errors[2].starts_with("f:21:15: ")) << errors[2];
}

TEST(BadFile, more_errors_than_anybody_reads_are_cut) {
    std::string text(good_file);
    text += "choices:\n";
    for (int i = 0; i < 1'000; ++i) text += "  - wrong\n";
    const auto errors = errors_in(text);
    EXPECT_EQ(errors.size(), Diagnostics::limit + 1);
    EXPECT_EQ(errors.back(), "f: more errors are not shown");
}

}  // namespace
}  // namespace brokerscope::sim::scenario
