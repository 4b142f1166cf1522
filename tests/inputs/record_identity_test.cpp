// A record is identified by its client and number, whatever its bytes and its offset.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

class RecordIdentity : public CommandFolder {
protected:
    void scenario(const std::string& topic, const std::string& rest) const {
        write("s.yaml",
              "scenario: s\ntitle: Equal bytes\nexpect: {}\ncluster: {brokers: 2, topics: {jobs: " +
                  topic + "}}\nclients:\n" + rest);
    }
    /// The records that the events of a kind name, in order.
    std::vector<std::string> named(const std::string& filter) const {
        return shell("brokerscope trace s.yaml " + filter +
                     " | grep -oE '(shop(-.)?|kiosk)/[0-9]+'")
            .lines;
    }
    std::size_t count(const std::string& filter) const {
        return shell("brokerscope trace s.yaml " + filter + " | grep '^#'").lines.size();
    }
    /// The `content` of all batches is one and the same.
    void expect_equal_bytes() const {
        EXPECT_THAT(shell("brokerscope trace s.yaml --kind batch.sent --fields | "
                          "grep -oE 'content [0-9a-fx]+' | sort -u | wc -l")
                        .lines,
                    ElementsAre("1"));
    }

    static constexpr const char* worker = R"(
  worker:
    consumer: {group.id: workers, auto.offset.reset: earliest}
    subscribe: [jobs]
    process: {effect: run, commit: after}
)";
};

TEST_F(RecordIdentity, equal_bytes_to_two_partitions) {
    scenario("{partitions: 2}", std::string(R"(
  shop:
    producer: {enable.idempotence: false}
    send:
      - {topic: jobs, partition: 0, count: 1, start: 1s, value: job}
      - {topic: jobs, partition: 1, count: 1, start: 1s, value: job}
)") + worker);
    expect_equal_bytes();
    EXPECT_THAT(named("--kind batch.appended"), testing::UnorderedElementsAre("shop/1", "shop/2"));
    const std::string life = run("trace s.yaml --follow shop/2").text;
    EXPECT_THAT(life, HasSubstr("jobs/1"));
    EXPECT_THAT(life, Not(HasSubstr("jobs/0")));
    EXPECT_THAT(life, Not(HasSubstr("shop/1")));
}

TEST_F(RecordIdentity, equal_bytes_from_two_producers_to_one_partition) {
    // The first to send is the second to arrive.
    for (const std::string config : {"", ", config: {compression.type: gzip}"}) {
        scenario("{replication.factor: 2" + config + "}", std::string(R"(
  shop:
    instances: 2
    producer: {enable.idempotence: false, linger.ms: 100}
    send: {topic: jobs, count: 1, start: 1s, value: job}
)") + worker + R"(
faults:
  - {when: {message.sent: {api: Produce, from: shop-1}}, do: {delay: {by: 50ms}}}
)");
        expect_equal_bytes();
        EXPECT_THAT(named("--kind batch.appended"),
                    ElementsAre("shop-2/1", "shop-2/1", "shop-1/1", "shop-1/1"));
        EXPECT_THAT(named("--kind record.polled"), ElementsAre("shop-2/1", "shop-1/1"));
        EXPECT_EQ(count("--follow shop-2/1 --kind batch.sent"), 1u);
        EXPECT_EQ(count("--follow shop-2/1 --kind record.effect"), 1u);
    }
}

TEST_F(RecordIdentity, equal_bytes_twice_from_one_producer_and_a_retry) {
    scenario("{}", std::string(R"(
  shop:
    producer: {enable.idempotence: false, batch.size: 0, max.in.flight.requests.per.connection: 1}
    send: {topic: jobs, count: 3, every: 0s, start: 1s, value: a job too large to share its batch}
)") + worker + R"(
faults:
  - {when: {message.sent: {api: Produce, kind: response}, nth: 2}, do: lose}
)");
    expect_equal_bytes();
    EXPECT_THAT(named("--kind batch.appended"),
                ElementsAre("shop/1", "shop/2", "shop/2", "shop/3"));
    EXPECT_EQ(count("--follow shop/1 --kind record.effect"), 1u);
    EXPECT_EQ(count("--follow shop/2 --kind record.effect"), 2u);
}

/// Offset 0 holds shop/1 in the first epoch and kiosk/1 in the second. The worker polls shop/1 and
/// finishes it after the truncation.
constexpr const char* reused_offset = R"(
  shop:
    producer: {acks: 1, linger.ms: 0}
    send: {topic: jobs, count: 1, start: 20s, value: job}
  kiosk:
    producer: {acks: 1, linger.ms: 0}
    send: {topic: jobs, count: 1, start: 45s, value: job}
  worker:
    consumer: {auto.offset.reset: earliest}
    assign: [jobs/0]
    process: {effect: run, takes: 40s}
faults:
  - {at: 1s, do: {crash: broker-2}, for: 29s}
  - {at: 25s, do: {crash: broker-1}, for: 25s}
)";
constexpr const char* unclean =
    "{replicas: [[1, 2]], config: {unclean.leader.election.enable: true}}";

TEST_F(RecordIdentity, an_offset_that_is_reused_after_a_truncation) {
    scenario(unclean, reused_offset);
    EXPECT_THAT(named("--kind batch.appended"), ElementsAre("shop/1", "kiosk/1", "kiosk/1"));
    EXPECT_THAT(run("trace s.yaml --follow shop/1 --kind record.effect").lines,
                ElementsAre(HasSubstr(" 60.")));
    EXPECT_THAT(run("trace s.yaml --follow kiosk/1 --kind record.effect").lines,
                ElementsAre(HasSubstr(" 100.")));
}

}  // namespace
}  // namespace brokerscope::test
