// A command passes only for what it has measured or run.

#include "tests/inputs/command_folder.h"
#include "tests/support/paths.h"

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

using EarnedPass = CommandFolder;

TEST_F(EarnedPass, AnElectionAtStartupIsNotReached) {
    EXPECT_EQ(run("run a.yaml --set 'expect={reaches: [leader.elected]}'").exit, 1);
    EXPECT_EQ(run("run a.yaml --set 'expect={reaches: [record.sent]}'").exit, 0);
}

TEST_F(EarnedPass, ALatencyWithoutSamplesIsNotJudged) {
    const std::string options =
        R"( a.yaml --set 'expect={metrics: {consume.latency.p99: "<= 1s"}}')";
    for (const std::string command : {"run", "sweep --seeds 1..2"}) {
        const Output output = run(command + options);
        EXPECT_EQ(output.exit, 1);
        EXPECT_THAT(output.text, HasSubstr("nothing was measured"));
        EXPECT_THAT(output.text, HasSubstr("verdict: inconclusive"));
    }
}

TEST_F(EarnedPass, AllOfNoRecordsIsNotJudged) {
    EXPECT_THAT(run("run a.yaml --set duration=1s --set settle=none --set "
                    "clients.shop.send.start=5s --set expect.acked=100%")
                    .text,
                HasSubstr("verdict: inconclusive"));
}

TEST_F(EarnedPass, AVariantCanSetAPartOfItsOwnExpectation) {
    write("v.yaml", read("a.yaml") + "variants: [{name: v, set: {expect.acked: 9}, expect: {}}]\n");
    EXPECT_EQ(run("run v.yaml --variant v").exit, 1);
}

TEST_F(EarnedPass, AnInboxThatExpiresIsNoGuarantee) {
    EXPECT_THAT(
        run("run -v a.yaml --set 'expect={dup-effect: 0}' --set 'clients.billing={consumer: "
            "{group.id: g}, subscribe: orders, process: {sink: {sqlite: p, inbox: "
            "insert-first, ttl: 1s}}}'")
            .text,
        HasSubstr("not guaranteed, because inbox entries expire"));
}

TEST_F(EarnedPass, ALossThatAnEarlierFaultOverrulesIsVacuous) {
    const std::string when = "{when: {message.sent: {api: Produce, kind: request}}, do: ";
    EXPECT_THAT(
        run("run a.yaml --set 'faults=[" + when + "{delay: {by: 1ms}}}, " + when + "lose}]'").text,
        HasSubstr("verdict: vacuous"));
}

TEST_F(EarnedPass, AFaultThatSettlingEndsIsMarked) {
    const std::string command = "run a.yaml --set 'faults=[{at: 1s, do: {pause: broker-1}, ";
    EXPECT_THAT(run(command + "for: 1s}]'").text, testing::Not(HasSubstr("cut short")));
    EXPECT_THAT(run(command + "until: {topic.deleted: {}}}]'").text, HasSubstr("cut short"));
}

TEST_F(EarnedPass, ACommitOnClosingIsAllowedHoweverTheProcessEnds) {
    const std::string closes = R"(scenario: c
title: C
duration: 20s
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop: {producer: {}, send: {topic: orders, count: 5}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    subscribe: orders
    process: {effect: charge, commit: auto, fails: [{record: shop/3}]}
expect: {guarantee: none}
faults:
  - {at: 10s, do: {shutdown: billing}}
)";
    for (const char* then : {"", "  - {when: {offsets.committed: {}}, do: {crash: billing}}"}) {
        write("c.yaml", closes + then);
        const Output output = run("run -v c.yaml");
        EXPECT_EQ(output.exit, 0) << output.text;
        EXPECT_THAT(output.text, HasSubstr("auto-commits an unprocessed record"));
    }
}

TEST_F(EarnedPass, ADeadLetterTopicGivesUpTheOrderOfItsRecords) {
    write("d.yaml", R"(scenario: d
title: D
duration: 20s
cluster: {brokers: 1, topics: {orders: {}, repairs: {}}}
clients:
  shop: {producer: {}, send: {topic: orders, count: 5, key: one}}
  billing:
    consumer: {group.id: billing, auto.offset.reset: earliest}
    assign: [orders/0]
    process: {effect: charge, commit: auto, fails: [{record: shop/3, until: 2s}],
              on.error: {dead-letter: repairs}}
faults: [{at: 2s, do: {crash: billing}, for: 1s}]
expect: {guarantee: none, order-key: ">= 0"}
)");
    for (const std::string change : {"", "--set 'faults=[]' --set expect.order-key=0"}) {
        const Output output = run("run -v d.yaml " + change);
        EXPECT_EQ(output.exit, 0) << output.text;
        EXPECT_THAT(output.text,
                    testing::ContainsRegex("failed records go to a dead-letter topic"));
    }
}

TEST_F(EarnedPass, ACommitMayBeLowerThanOneThatTimedOut) {
    const Output output =
        run("run -v " + source_path("tests/inputs/files/timed-out-commit-is-stored.yaml"));
    EXPECT_EQ(output.exit, 0) << output.text;
    EXPECT_THAT(output.text, HasSubstr("a commit that failed but was stored"));
}

TEST_F(EarnedPass, AnOutboxRetriesASendThatTimesOut) {
    write("o.yaml", R"(scenario: o
title: O
cluster: {brokers: 1, topics: {orders: {}}}
clients:
  shop:
    producer: {max.block.ms: 500}
    send: {topic: orders, count: 3}
    database: {orders: {write: outbox}}
faults: [{at: 0s, do: {isolate: shop}, for: 3s}]
expect: {ghost-effect: 0, acked: 3}
)");
    EXPECT_EQ(run("run o.yaml").exit, 0);
}

TEST_F(EarnedPass, EachWitnessHasItsOwnReasonAndPartition) {
    const std::string samples = "run -v " + source_path("tests/inputs/files/explain/");
    EXPECT_THAT(run(samples + "losses-for-two-reasons.yaml").text,
                testing::ContainsRegex("shop/[0-9]+ +#[0-9]+ +.[0-9]+ of this kind: acks=0"));
    EXPECT_THAT(
        run(samples + "inputs-in-two-partitions.yaml --set 'expect.order-key={pipeline: 0}'").text,
        testing::ContainsRegex("at offset [0-9]+ and [a-z]+/[0-9] at offset"));
}

TEST_F(EarnedPass, ARunEndsWhenItsWorkIsDone) {
    for (const std::string name : {"librdkafka-commits-no-reset", "power-loss-during-a-shutdown",
                                   "restarted-before-its-shutdown-ends"}) {
        const Output output =
            run("run " + source_path("tests/inputs/files/explain/") + name + ".yaml");
        EXPECT_EQ(output.exit, 0);
        EXPECT_THAT(output.text, testing::Not(HasSubstr("still activity")));
    }
}

TEST_F(EarnedPass, ASweepOfADirectoryRunsEveryScenario) {
    shell("mkdir -p d/sub && for f in top.yaml sub/b.yaml sub/c.yml; do cp a.yaml d/$f; done");
    write("d/course.yaml", "modules: []\n");
    EXPECT_THAT(run("sweep d --seeds 1..1").text, HasSubstr("3 of 3 scenarios"));
}

TEST_F(EarnedPass, AnInterruptedSweepIsIncomplete) {
    shell(
        "brokerscope sweep a.yaml --seeds 1..100000000 --jobs 1 --out part --junit part.xml & "
        "while kill -0 $! && [ ! -s part ]; do sleep 0.1; done; kill $!; wait");
    EXPECT_THAT(read("part.xml"), HasSubstr("<failure type=\"incomplete\""));
    const Output merged = run("merge part");
    EXPECT_EQ(merged.exit, 1);
    EXPECT_THAT(merged.text, HasSubstr("a.yaml: the sweep is unfinished"));
    EXPECT_THAT(merged.text, HasSubstr("verdict: incomplete"));
}

TEST_F(EarnedPass, ASweepIsNotResumedAgainstAChangedVariant) {
    write("c.yaml", R"(scenario: c
title: C
cluster: {brokers: 1, topics: {orders: {}}}
clients: {shop: {producer: {}, send: {topic: orders, count: 3}}}
expect: {compare: [{metric: batch.records.p50, variant: more, at.most: 1x}]}
variants: [{name: more, set: {clients.shop.send.count: 5}, expect: {}}]
)");
    const std::string sweep = "sweep c.yaml --seeds 1..2 --out c.json";
    EXPECT_EQ(run(sweep).exit, 0);
    shell("sed -i 's/count: 5/count: 6/' c.yaml");
    EXPECT_THAT(run(sweep).text, HasSubstr("cannot resume"));
}

TEST_F(EarnedPass, AnAuditDoesNotVouchForAWeakerTopic) {
    const auto topic = [](const std::string& name, const std::string& more) {
        return "Topic: " + name + "\tPartitionCount: 1\tReplicationFactor: 3\t" +
               "Configs: min.insync.replicas=2" + more + "\n";
    };
    write("topics.txt", topic("logs", ",flush.messages=1") + topic("payments", ""));
    const Output output = run("audit topics.txt --faults power --runs 10 --require at-least-once");
    EXPECT_EQ(output.exit, 1);
    EXPECT_THAT(output.text, HasSubstr("error: no-fsync (topic payments)"));
}

}  // namespace
}  // namespace brokerscope::test
