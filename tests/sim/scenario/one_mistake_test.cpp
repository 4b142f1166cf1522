// One mistake, one message: its cause, its own place, and what to write instead. None of these may
// bring a second message about something that nobody did wrong.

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
    {"  brokers: 3", "\tbrokers: 3",
     "f:4:1: the indentation contains a tab; YAML allows only spaces"},
    {"  brokers: 3\n  topics:", "\tbrokers: 3\n\ttopics:",
     "f:4:1: the indentation contains a tab (on 2 lines); YAML allows only spaces"},
    {"brokers: 3", "brokers：3", "f:4:10: \"：\" (a full-width colon): write \"brokers: 3\""},
    {"cluster:\n", "cluster：\n", "f:3:8: \"：\" (a full-width colon): write \"cluster: \""},
    {"topic: orders", "topic：orders",
     "f:10:12: \"topic：orders\" is read as one word: write \"topic: orders\", with a colon and a "
     "space"},
    {"topic: orders, count", "topic: orders，count",
     "f:10:25: \"，\" (a full-width comma): write \", \""},
    {"[orders/0, orders/1]", "[orders/0，orders/1]",
     "f:13:14: \"orders/0，orders/1\" is not a partition such as orders/0: it contains \"，\" (a "
     "full-width comma)"},
    {"brokers: 3", "brokers:\u00a03",
     "f:4:11: a no-break space after the colon: write \"brokers: 3\""},
    {"  brokers: 3", "\u00a0 brokers: 3",
     "f:4:1: the indentation contains a no-break space; use ordinary spaces"},
    {"key: \"customer-{n % 5}\"", "key: “customer-{n % 5}”",
     "f:10:56: \"“\" (a curly quote): write an ordinary \""},
};
INSTANTIATE_TEST_SUITE_P(Typing, OneMistake, testing::ValuesIn(typing));

const std::vector<Mistake> quotes = {
    {"count: 10,", "count: 10, value: order {n},",
     "f:10:45: a value that contains brackets needs quotes: write \"order {n}\""},
    {"count: 10,", "count: 10, value: {n},",
     "f:10:45: a value that contains brackets needs quotes: write \"{n}\""},
    {"title: {en: Small, zh: 小}", "title: Loss: the hard way",
     "f:2:8: a value that contains a colon needs quotes: write \"Loss: the hard way\""},
    {"en: Small,", "en: Loss: the hard way,",
     "f:2:13: a value that contains a colon needs quotes: write \"Loss: the hard way\""},
    {"en: Small,", "en: Why is it lost?,",
     "f:2:13: a value that contains a question mark and is inside brackets needs quotes: write "
     "\"Why is it lost?\""},
    {"title: {en: Small, zh: 小}", "title: \"A \"small\" one\"",
     "f:2:11: this quote ends the string, but more text follows; inside a string, write a quote as "
     "\\\""},
    {"title: {en: Small, zh: 小}", "title: \"Small",
     "f:2:8: this quote is never closed; add the closing quote, and indent any continuation lines"},
    {"title: {en: Small, zh: 小}", "title: [draft] Small",
     "f:2:8: a value that starts with \"[\" needs quotes: write \"[draft] Small\""},
    {"title: {en: Small, zh: 小}", "title: @home",
     "f:2:8: a value that starts with \"@\" needs quotes: write \"@home\""},
    {"title: {en: Small, zh: 小}", "title: \"C:\\kafka\"",
     "f:2:11: \"\\k\" is not a valid escape in double quotes: write \\\\k, or use single quotes"},
    {"lost-acked: 0", "lost-acked: >= 1",
     "f:21:15: a value that starts with \">\" needs quotes: write \">= 1\""},
    {"lost-acked: 0", "lost-acked: > 1",
     "f:21:15: a value that starts with \">\" needs quotes: write \"> 1\""},
    {"crash: leader(orders/0)", "crash: follower(orders/0, 2)",
     "f:18:17: inside {} or [], a value that contains a comma needs quotes: write "
     "\"follower(orders/0, 2)\""},
    {"brokers: 3", "brokers: 3\n  network: {latency: uniform(1ms, 5ms)}",
     "f:5:22: inside {} or [], a value that contains a comma needs quotes: write \"uniform(1ms, "
     "5ms)\""},
};
INSTANTIATE_TEST_SUITE_P(Quotes, OneMistake, testing::ValuesIn(quotes));

const std::vector<Mistake> signs = {
    {"brokers: 3", "brokers:3", "f:4:11: a space is missing after the colon: write \"brokers: 3\""},
    {"crash: leader", "crash:leader",
     "f:18:10: \"crash:leader(orders/0)\" is read as one word: write \"crash: leader(orders/0)\", "
     "with a colon and a space"},
    {"  - id", "  -id", "f:16:3: a space is missing after the dash: write \"- id:\""},
    {"brokers: 3", "brokers 3", "f:4:3: \"brokers 3\" has no colon; expected \"key: value\""},
    {"count: 10, every", "count: 10 every",
     "f:10:37: a comma is missing before \"every\", or the value with the colon needs quotes"},
    {"linger.ms: 5}", "linger.ms: 5", "f:9:15: this \"{\" is never closed"},
    {"linger.ms: 5}", "linger.ms: 5}}", "f:9:40: unmatched \"}\"; remove it"},
    {"orders/1]", "orders/1}", "f:13:32: \"}\" does not match the \"[\" on line 13: write \"]\""},
    {"cluster:", "// the cluster\ncluster:", "f:3:1: YAML comments start with #"},
    {"    consumer:", "   consumer:",
     "f:13:5: this line is indented by 4, but the line above, indented by 3, already has a value; "
     "align entries of the same level"},
    {"    at: 1s\n    do: {crash: leader(orders/0)}\n    for: 2s\n",
     "    at: 1s\n  do: {crash: broker-1}\n",
     "f:18:3: the entries above are list items; start this line with \"- \", or indent it under "
     "the previous item"},
};
INSTANTIATE_TEST_SUITE_P(Signs, OneMistake, testing::ValuesIn(signs));

const std::vector<Mistake> places = {
    {"    do: {crash: leader(orders/0)}\n    for: 2s\n", "do: {crash: leader(orders/0)}\n",
     "f:18:1: \"do\" is at the wrong level; move it into \"faults\""},
    {"    for: 2s\nexpect:\n  lost-acked: 0\n", "    for: 2s\n    expect:\n      lost-acked: 0\n",
     "f:20:5: \"expect\" is a key of a scenario; move it out to that level"},
    {"do: {crash: leader(orders/0)}", "crash: leader(orders/0)",
     "f:18:5: \"crash\" is at the wrong level; move it into \"do\""},
    {"at: 1s", "when: {leader.elected: {}}\n    nth: 2",
     "f:18:5: \"nth\" is at the wrong level; move it into \"when\""},
    {"at: 1s", "when: {message.sent: {api: Produce}, kind: response}",
     "f:17:42: \"kind\" is a field of message.sent: write {message.sent: {kind: ...}}"},
    {"linger.ms: 5}", "linger.ms: 5}\n    acks: all", "f:10:5: unknown key \"acks\" in a client"},
    {"{acks: all, linger.ms: 5}", "{linger.ms: 5}\n    acks: all",
     "f:10:5: \"acks\" is one of the producer settings; move it into \"producer\""},
    {"  brokers: 3", "  brokers: 3\n  min.insync.replicas: 2",
     "f:5:3: \"min.insync.replicas\" is one of the broker settings; move it into \"config\""},
    {"replication.factor: 3}", "replication.factor: 3, min.insync.replicas: 2}",
     "f:6:52: \"min.insync.replicas\" is one of the topic settings; move it into \"config\""},
    {"{auto.offset.reset: earliest}", "{auto.offset.reset: earliest, acks: all}",
     "f:12:45: unknown consumer setting \"acks\": it is a producer setting"},
    {"  brokers: 3", "  brokers: 3\n  partitions: 3",
     "f:5:3: \"partitions\" is a key of a topic; move it under a name in \"topics\""},
    {"  brokers: 3", "brokers: 3",
     "f:5:3: this line is indented by 2, but the line above, indented by 0, already has a value; "
     "align entries of the same level"},
};
INSTANTIATE_TEST_SUITE_P(Places, OneMistake, testing::ValuesIn(places));

const std::vector<Mistake> shapes = {
    {"    orders: {partitions: 2, replication.factor: 3}",
     "    - orders: {partitions: 2, replication.factor: 3}",
     "f:6:5: expected a map of topics, found a list: write \"orders:\" without a dash"},
    {"  - id: first\n    at: 1s\n    do: {crash: leader(orders/0)}\n    for: 2s",
     "  id: first\n  at: 1s\n  do: {crash: leader(orders/0)}\n  for: 2s",
     "f:16:3: expected a list of faults, found a map: start each entry with \"- \""},
    {"    for: 2s", "    until: leader.elected",
     "f:19:12: an event needs a map of fields, even an empty one: write {leader.elected: {}}"},
    {"at: 1s", "when: leader.elected",
     "f:17:11: an event needs a map of fields, even an empty one: write {leader.elected: {}}"},
    {"partitions: 2, replication.factor: 3", "partitions: 2, replicas: 3",
     "f:6:29: \"replicas\" lists broker IDs; for the number of replicas, write "
     "\"replication.factor: 3\""},
    {"replication.factor: 3}", "replication.factor: 3}\n    payments: {<<: {partitions: 3}}",
     "f:7:16: merge keys (<<) are not supported; write the entries out, or use an alias for the "
     "whole value"},
    {"{crash: leader(orders/0)}", "crash",
     "f:18:9: \"crash\" needs an argument: write {crash: ...}"},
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
    {"every: 10ms", "every: 1,5s", "f:10:45: inside {}, a comma ends the value: write 1.5s"},
    {"at: 1s", "at: 1,500ms",
     "f:17:9: \"1,500ms\" is not a time such as 3s or -1.5s, or a distribution such as uniform(1s, "
     "5s): write 1500ms or 1.500ms"},
    {"at: 1s", "at: 10",
     "f:17:9: \"10\" is not a time such as 3s or -1.5s, or a distribution such as uniform(1s, 5s): "
     "write 10ms or 10s"},
    {"at: 1s", "at: 5 seconds",
     "f:17:9: \"5 seconds\" is not a time such as 3s or -1.5s, or a distribution such as "
     "uniform(1s, 5s): write 5s"},
    {"count: 10", "count: 1_000", "f:10:34: \"1_000\" is not an integer: write 1000"},
    {"count: 10", "count: 1e3", "f:10:34: \"1e3\" is not an integer: write 1000"},
    {"count: 10,", "count: 10, wait: yes,", "f:10:44: \"yes\" is not true or false: write true"},
    {"linger.ms: 5", "enable.idempotence: on",
     "f:9:47: enable.idempotence: \"on\" is neither true nor false: write true"},
    {"linger.ms: 5", "batch.size: 16kb",
     "f:9:39: batch.size: \"16kb\" is neither an integer nor a size such as 512B, 16KiB, 1MiB or "
     "10GB: write 16KB or 16KiB"},
    {"record: shop/1", "record: shop#1",
     "f:14:32: \"shop#1\" is not a record such as shop/3: write shop/1"},
};
INSTANTIATE_TEST_SUITE_P(Values, OneMistake, testing::ValuesIn(values));

const std::vector<Mistake> pasted = {
    {"scenario: small", "```yaml\nscenario: small",
     "f:1:1: this is a Markdown code fence; remove it and the closing one"},
    {"scenario: small", "scenario: ｓｍａｌｌ",
     "f:1:11: \"ｓｍａｌｌ\" is not a name of lowercase letters, digits and dashes: write small"},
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
