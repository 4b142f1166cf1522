// One mistake gets one message, with its place. It brings no second one about something that is
// right.

#include "tests/sim/scenario/files.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scenario {
namespace {

struct Mistake {
    const char* from;  ///< in the good file
    const char* to;
    const char* error;
};

class OneMistake : public testing::TestWithParam<Mistake> {};

TEST_P(OneMistake, is_told_once) {
    EXPECT_THAT(errors_in(with(GetParam().from, GetParam().to)),
                testing::ElementsAre(GetParam().error));
}

const std::vector<Mistake> typing = {
    {"  brokers: 3", "\tbrokers: 3", "f:4:1: invalid YAML: indent with spaces, not tabs"},
    {"  brokers: 3\n  topics:", "\tbrokers: 3\n\ttopics:",
     "f:4:1: invalid YAML: indent with spaces, not tabs"},
    {"brokers: 3", "brokers：3",
     "f:5:9: invalid YAML: mapping values are not allowed in this context after the value from "
     "line 4; line 4 contains \"：\" (a full-width colon)"},
    {"cluster:\n", "cluster：\n",
     "f:4:10: invalid YAML: could not find expected ':' while scanning a simple key from line 3; "
     "line 3 contains \"：\" (a full-width colon)"},
    {"topic: orders", "topic：orders",
     "f:10:12: unknown key \"topic：orders\" in a send entry: it contains \"：\" (a full-width "
     "colon)"},
    {"topic: orders, count", "topic: orders，count",
     "f:10:31: invalid YAML: did not find expected ',' or '}'; line 10 contains \"，\" (a "
     "full-width comma)"},
    {"[orders/0, orders/1]", "[orders/0，orders/1]",
     "f:13:14: \"orders/0，orders/1\" is not a partition such as orders/0: it contains \"，\" (a "
     "full-width comma)"},
    {"brokers: 3", "brokers:\u00a03",
     "f:5:9: invalid YAML: mapping values are not allowed in this context after the value from "
     "line 4; line 4 contains a no-break space"},
    {"  brokers: 3", "\u00a0 brokers: 3",
     "f:5:9: invalid YAML: mapping values are not allowed in this context after the value from "
     "line 4; line 4 contains a no-break space"},
    {"key: \"customer-{n % 5}\"", "key: “customer-{n % 5}”",
     "f:10:66: invalid YAML: did not find expected ',' or '}'; line 10 contains \"“\" (a curly "
     "quote)"},
};
INSTANTIATE_TEST_SUITE_P(Typing, OneMistake, testing::ValuesIn(typing));

const std::vector<Mistake> quotes = {
    {"count: 10,", "count: 10, value: order {n},",
     "f:10:51: invalid YAML: did not find expected ',' or '}'; a value with \"{\" here needs "
     "quotes"},
    {"count: 10,", "count: 10, value: {n},",
     "f:10:45: a value that contains brackets needs quotes: write \"{n}\""},
    {"title: {en: Small, zh: 小}", "title: Loss: the hard way",
     "f:2:12: invalid YAML: mapping values are not allowed in this context; a value with \":\" "
     "here needs quotes"},
    {"en: Small,", "en: Loss: the hard way,",
     "f:2:17: invalid YAML: did not find expected ',' or '}'; a value with \":\" here needs "
     "quotes"},

    {"title: {en: Small, zh: 小}", "title: \"A \"small\" one\"",
     "f:2:12: invalid YAML: did not find expected key while parsing a block mapping from line 1"},
    {"title: {en: Small, zh: 小}", "title: \"Small",
     "f:2:8: this quote is never closed; add the closing quote, and indent any continuation lines"},
    {"title: {en: Small, zh: 小}", "title: [draft] Small",
     "f:2:16: invalid YAML: did not find expected key while parsing a block mapping from line 1"},
    {"title: {en: Small, zh: 小}", "title: @home",
     "f:2:8: invalid YAML: found character that cannot start any token; a value with \"@\" here "
     "needs quotes"},
    {"title: {en: Small, zh: 小}", "title: \"C:\\kafka\"",
     "f:2:11: invalid YAML: found unknown escape character"},
    {"lost-acked: 0", "lost-acked: >= 1",
     "f:21:16: invalid YAML: did not find expected comment or line break"},
    {"lost-acked: 0", "lost-acked: > 1",
     "f:21:17: invalid YAML: did not find expected comment or line break"},

};
INSTANTIATE_TEST_SUITE_P(Quotes, OneMistake, testing::ValuesIn(quotes));

const std::vector<Mistake> signs = {
    {"brokers: 3", "brokers:3",
     "f:5:9: invalid YAML: mapping values are not allowed in this context after the value from "
     "line 4"},
    {"crash: leader", "crash:leader",
     "f:18:10: there is no action \"crash:leader(orders/0)\". The actions are lose, delay, hold, "
     "answer, cut, partition, one-way, isolate, slow, crash, power-loss, pause, shutdown, start, "
     "elect, disk.flush, disk.full, wipe, disk.slow, disk.error, disk.stall, disk.lose-write, "
     "disk.misdirect, disk.corrupt, crash-at, cpu.slow, clock.skew, clock.drift, clock.forward, "
     "heal, scale, create-topic, delete-topic, add-partitions, delete-records, reset-offsets, "
     "expire, set-quota, send, one.of, set-config, reassign"},
    {"  - id", "  -id",
     "f:17:7: invalid YAML: mapping values are not allowed in this context after the value from "
     "line 16"},
    {"brokers: 3", "brokers 3",
     "f:5:9: invalid YAML: mapping values are not allowed in this context after the value from "
     "line 4"},
    {"count: 10, every", "count: 10 every",
     "f:10:42: invalid YAML: did not find expected ',' or '}'; a value with \":\" here needs "
     "quotes"},
    {"linger.ms: 5}", "linger.ms: 5",
     "f:10:9: invalid YAML: did not find expected ',' or '}' while parsing a flow mapping from "
     "line 9"},
    {"linger.ms: 5}", "linger.ms: 5}}", "f:9:40: invalid YAML: did not find expected key"},
    {"orders/1]", "orders/1}", "f:13:32: invalid YAML: did not find expected ',' or ']'"},
    {"cluster:", "// the cluster\ncluster:",
     "f:4:1: invalid YAML: could not find expected ':' while scanning a simple key from line 3"},
    {"    consumer:", "   consumer:",
     "f:13:5: invalid YAML: did not find expected key while parsing a block mapping from line 12"},
    {"    at: 1s\n    do: {crash: leader(orders/0)}\n    for: 2s\n",
     "    at: 1s\n  do: {crash: broker-1}\n",
     "f:18:3: invalid YAML: did not find expected '-' indicator while parsing a block collection "
     "from line 16"},
};
INSTANTIATE_TEST_SUITE_P(Signs, OneMistake, testing::ValuesIn(signs));

const std::vector<Mistake> places = {

    {"do: {crash: leader(orders/0)}", "crash: leader(orders/0)",
     "f:18:5: unknown key \"crash\" in a fault"},
    {"at: 1s", "when: {leader.elected: {}}\n    nth: 2", "f:18:5: unknown key \"nth\" in a fault"},

    {"linger.ms: 5}", "linger.ms: 5}\n    acks: all",
     "f:10:5: unknown key \"acks\" in a client: it is a producer setting, so it belongs in "
     "\"producer\""},
    {"{acks: all, linger.ms: 5}", "{linger.ms: 5}\n    acks: all",
     "f:10:5: unknown key \"acks\" in a client: it is a producer setting, so it belongs in "
     "\"producer\""},
    {"  brokers: 3", "  brokers: 3\n  min.insync.replicas: 2",
     "f:5:3: unknown key \"min.insync.replicas\" in a cluster: it is a broker setting, so it "
     "belongs in \"config\""},
    {"replication.factor: 3}", "replication.factor: 3, min.insync.replicas: 2}",
     "f:6:52: unknown key \"min.insync.replicas\" in a topic: it is a topic setting, so it belongs "
     "in \"config\""},
    {"{auto.offset.reset: earliest}", "{auto.offset.reset: earliest, acks: all}",
     "f:12:45: unknown consumer setting \"acks\": it is a producer setting"},
    {"  brokers: 3", "  brokers: 3\n  partitions: 3",
     "f:5:3: unknown key \"partitions\" in a cluster"},
    {"  brokers: 3", "brokers: 3",
     "f:5:9: invalid YAML: mapping values are not allowed in this context after the value from "
     "line 4"},
};
INSTANTIATE_TEST_SUITE_P(Places, OneMistake, testing::ValuesIn(places));

const std::vector<Mistake> shapes = {
    {"    orders: {partitions: 2, replication.factor: 3}",
     "    - orders: {partitions: 2, replication.factor: 3}",
     "f:6:5: expected a map of topics, found a list"},
    {"  - id: first\n    at: 1s\n    do: {crash: leader(orders/0)}\n    for: 2s",
     "  id: first\n  at: 1s\n  do: {crash: leader(orders/0)}\n  for: 2s",
     "f:16:3: expected a list of faults, found a map"},
    {"    for: 2s", "    until: leader.elected",
     "f:19:12: expected an event, found \"leader.elected\""},
    {"at: 1s", "when: leader.elected", "f:17:11: expected an event, found \"leader.elected\""},
    {"partitions: 2, replication.factor: 3", "partitions: 2, replicas: 3",
     "f:6:39: expected a list of replicas for each partition, found \"3\""},

    {"{crash: leader(orders/0)}", "crash",
     "f:18:9: an action: expected lose, hold or a map, found \"crash\""},
    {"cluster:", "Cluster:",
     "f:3:1: unknown key \"Cluster\" in a scenario, did you mean \"cluster\"?"},
};
INSTANTIATE_TEST_SUITE_P(Shapes, OneMistake, testing::ValuesIn(shapes));

const std::vector<Mistake> actions = {
    {"crash: leader", "kill: leader",
     "f:18:10: there is no action \"kill\", did you mean \"crash\"? The actions are lose, "
     "delay, hold, answer, cut, partition, one-way, isolate, slow, crash, power-loss, pause, "
     "shutdown, start, elect, disk.flush, disk.full, wipe, disk.slow, disk.error, "
     "disk.stall, disk.lose-write, disk.misdirect, disk.corrupt, crash-at, cpu.slow, clock.skew, "
     "clock.drift, clock.forward, heal, scale, create-topic, delete-topic, "
     "add-partitions, delete-records, reset-offsets, expire, set-quota, send, one.of, set-config, "
     "reassign"},
    {"crash: leader", "explode: leader",
     "f:18:10: there is no action \"explode\". The actions are lose, delay, hold, answer, "
     "cut, partition, one-way, isolate, slow, crash, power-loss, pause, shutdown, start, "
     "elect, disk.flush, disk.full, wipe, disk.slow, disk.error, disk.stall, "
     "disk.lose-write, disk.misdirect, disk.corrupt, crash-at, cpu.slow, "
     "clock.skew, clock.drift, clock.forward, heal, scale, create-topic, delete-topic, "
     "add-partitions, "
     "delete-records, reset-offsets, expire, set-quota, send, one.of, set-config, "
     "reassign"},
};
INSTANTIATE_TEST_SUITE_P(Actions, OneMistake, testing::ValuesIn(actions));

const std::vector<Mistake> values = {

    {"at: 1s", "at: 1,500ms",
     "f:17:9: \"1,500ms\" is not a time such as 3s or -1.5s, or a distribution such as uniform(1s, "
     "5s)"},
    {"at: 1s", "at: 10",
     "f:17:9: \"10\" is not a time such as 3s or -1.5s, or a distribution such as uniform(1s, 5s)"},
    {"at: 1s", "at: 5 seconds",
     "f:17:9: \"5 seconds\" is not a time such as 3s or -1.5s, or a distribution such as "
     "uniform(1s, 5s)"},
    {"count: 10", "count: 1_000", "f:10:34: \"1_000\" is not an integer"},
    {"count: 10", "count: 1e3", "f:10:34: \"1e3\" is not an integer"},
    {"count: 10,", "count: 10, wait: yes,", "f:10:44: \"yes\" is not true or false"},
    {"linger.ms: 5", "enable.idempotence: on",
     "f:9:47: enable.idempotence: \"on\" is neither true nor false"},
    {"linger.ms: 5", "batch.size: 16kb",
     "f:9:39: batch.size: \"16kb\" is neither an integer nor a size such as 512B, 16KiB, 1MiB or "
     "10GB"},
    {"record: shop/1", "record: shop#1", "f:14:32: \"shop#1\" is not a record such as shop/3"},
};
INSTANTIATE_TEST_SUITE_P(Values, OneMistake, testing::ValuesIn(values));

const std::vector<Mistake> pasted = {
    {"scenario: small", "```yaml\nscenario: small",
     "f:1:1: invalid YAML: found character that cannot start any token"},
    {"scenario: small", "scenario: ｓｍａｌｌ",
     "f:1:11: \"ｓｍａｌｌ\" is not a name of lowercase letters, digits and dashes"},
    {"title: {en: Small, zh: 小}",
     "title:", "f:2:1: expected a string, or a map of languages, found nothing"},
    {"cluster:", "group: LOSS\ncluster:",
     "f:3:8: \"LOSS\" is not a scenario group, did you mean \"loss\"?"},
};
INSTANTIATE_TEST_SUITE_P(Pasted, OneMistake, testing::ValuesIn(pasted));

const std::vector<Mistake> limits = {
    {"count: 10, every: 10ms", "count: 1000000000",
     "f:10:11: the run would send 1000000000 records, but the limit is 100000000 because all "
     "records stay in memory; send fewer"},
    {"at: 1s", "every: 1ns\n    from: 0s\n    to: 1s",
     "f:16:5: this fault would fire about 1000000000 times, but the limit is 10000000; increase "
     "\"every\" or set an earlier \"to\""},
    {"at: 1s", "every: 1ns",
     "f:16:5: this fault would fire about 600000000000 times, but the limit is 10000000; increase "
     "\"every\" or set an earlier \"to\""},
    {"at: 1s\n    do: {crash: leader(orders/0)}\n    for: 2s",
     "every: 1ms\n    do: {send: {client: shop, topic: orders, count: 1000}}",
     "f:16:5: this fault would exceed the limit of 100000000 records per run; send fewer"},
    {"    send: {topic",
     "    database: {orders: {write: outbox, relay.every: 1us}}\n    send: {topic",
     "f:10:15: the relay would poll the outbox 600000000 times, but the limit is 10000000; "
     "increase \"relay.every\""},
    {"at: 1s", "every: \"uniform(0s, 1ns)\"",
     "f:16:5: this fault would fire about 600000000000 times, but the limit is 10000000; increase "
     "\"every\" or set an earlier \"to\""},
};
INSTANTIATE_TEST_SUITE_P(Limits, OneMistake, testing::ValuesIn(limits));

}  // namespace
}  // namespace brokerscope::sim::scenario
