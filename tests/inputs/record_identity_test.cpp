// A record is identified by its client and number, whatever its bytes and its offset.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::AllOf;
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
    /// The events that match a fault's trigger on a record.
    std::string trigger(const std::string& event, const std::string& record) const {
        const std::string fault = "  - {when: {" + event + ": {record: " + record +
                                  "}, nth: all}, do: {disk.flush: controller-1}}\n";
        const std::string text = read("s.yaml");
        write("t.yaml", text + (text.contains("faults:") ? "" : "faults:\n") + fault);
        const Output causes = shell(
            "brokerscope trace t.yaml --kind fault.fired | grep disk.flush | "
            "grep -oE '#[0-9]+\\)' | tr -d ')'");
        std::string events;
        for (const std::string& id : causes.lines)
            events += shell("brokerscope trace t.yaml | grep '^" + id + " '").text;
        return events;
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
    const std::string life = run("trace s.yaml --record shop/2").text;
    EXPECT_THAT(life, HasSubstr("jobs/1"));
    EXPECT_THAT(life, Not(HasSubstr("jobs/0")));
    EXPECT_THAT(life, Not(HasSubstr("shop/1")));
    EXPECT_THAT(trigger("batch.appended", "shop/2"),
                AllOf(HasSubstr("jobs/1"), Not(HasSubstr("jobs/0"))));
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
        for (const char* event : {"batch.appended", "record.polled", "record.effect"})
            EXPECT_THAT(trigger(event, "shop-1/1"),
                        AllOf(HasSubstr("offset 1"), Not(HasSubstr("offset 0"))))
                << event;
        EXPECT_EQ(count("--record shop-2/1 --kind batch.sent"), 1u);
        EXPECT_EQ(count("--record shop-2/1 --kind record.effect"), 1u);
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
    EXPECT_EQ(count("--record shop/1 --kind record.effect"), 1u);
    EXPECT_EQ(count("--record shop/2 --kind record.effect"), 2u);
    EXPECT_THAT(trigger("batch.appended", "shop/2"),
                AllOf(HasSubstr("offset 1"), HasSubstr("offset 2"), Not(HasSubstr("offset 0")),
                      Not(HasSubstr("offset 3"))));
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
    EXPECT_THAT(run("trace s.yaml --record shop/1 --kind record.effect").lines,
                ElementsAre(HasSubstr(" 60.")));
    EXPECT_THAT(run("trace s.yaml --record kiosk/1 --kind record.effect").lines,
                ElementsAre(HasSubstr(" 100.")));
    EXPECT_THAT(trigger("record.effect", "shop/1"),
                AllOf(HasSubstr(" 60."), Not(HasSubstr(" 100."))));
}

}  // namespace
}  // namespace brokerscope::test
