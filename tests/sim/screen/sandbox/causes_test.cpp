// The sandbox shows why records wait or fail, and what a remedy costs.

#include "core/base/random.h"
#include "sim/picture/stage/blockage.h"
#include "sim/screen/sandbox/controls/staging.h"
#include "sim/screen/sandbox/controls/words.h"
#include "tests/sim/screen/sandbox/player.h"

#include <gmock/gmock.h>

namespace brokerscope::tests {
namespace {

using namespace sim::sandbox;
using testing::HasSubstr;
using testing::Not;

class SandboxCauses : public testing::Test, public SandboxPlayer {
protected:
    struct Blockages {
        std::vector<std::optional<sim::stage::Blockage>> partitions, groups;
    };
    Blockages blockages() const {
        const sim::stage::Options options = staged({}, controls.sandbox(), controls.state(), "en");
        const sim::scene::Moment moment = controls.sandbox().run().moment();
        const sim::stage::Source source(moment, {sim::scene::light_theme()}, options);
        const sim::stage::BlockageFinder finder(source);
        Blockages all;
        for (const auto partition : source.partitions())
            all.partitions.push_back(finder.of(partition, source.cast.topics.front()));
        for (const auto& group : source.cast.readers) all.groups.push_back(finder.of(group));
        return all;
    }
    void start_outage() {
        press({"button:min-isr:+", "button:acks:all"});
        wait(8);
        press({"button:crash", "node:broker-1"});
    }
    void break_it_for_me() {
        controls.end_search(break_it({}, [](auto, auto) { return true; }));
        wait(16);
    }
};

TEST_F(SandboxCauses, a_write_outage_counts_its_sends_and_says_why) {
    start_outage();
    wait(88);
    EXPECT_GT(score("waiting"), 10);
    EXPECT_GT(score("failed"), 10);
    EXPECT_EQ(score("sent"), score("processed") + score("waiting") + score("failed"));
    EXPECT_THAT(texts(), HasSubstr("\nNOT_ENOUGH_REPLICAS\n"));
    EXPECT_THAT(texts(), HasSubstr("\nWrites rejected: 1 in sync, min.insync.replicas is 2\n"));
    EXPECT_THAT(texts(), HasSubstr("in orders/0 and 1"));
    press({"button:score:failed"});
    EXPECT_THAT(texts(), HasSubstr("Its send failed"));

    press({"button:dismiss", "button:restart:broker-1"});
    wait(60);
    EXPECT_THAT(texts(), Not(HasSubstr("rejected")));
    EXPECT_THAT(texts(), Not(HasSubstr("NOT_ENOUGH_REPLICAS")));
    EXPECT_EQ(saved_report().account.front().count(sim::RecordClass::failed), score("failed"));
}

TEST_F(SandboxCauses, a_crashed_producer_drops_its_buffer) {
    start_outage();
    wait(20);
    EXPECT_EQ(score("failed"), 0);
    press({"button:crash", "node:producer-1-v2"});
    wait(2);
    ASSERT_GT(score("failed"), 10);
    EXPECT_EQ(saved_report().account.front().count(sim::RecordClass::dropped), score("failed"));
}

TEST_F(SandboxCauses, a_small_isr_keeps_acks_1_records_from_consumers) {
    press({"button:min-isr:+", "button:crash", "node:broker-1"});
    wait(30);
    const std::int64_t processed = score("processed");
    const std::int64_t before = acked();
    wait(10);
    EXPECT_EQ(score("processed"), processed);
    EXPECT_GT(acked(), before);
    EXPECT_THAT(texts(), HasSubstr("High watermark stuck: 1 in sync"));
}

TEST_F(SandboxCauses, a_record_waits_until_every_group_has_processed_it) {
    press({"button:groups:+"});
    wait(40);
    press({"button:crash", "node:consumer-2"});
    const std::int64_t processed = score("processed");
    wait(30);
    EXPECT_LE(score("processed"), processed + 5);
    EXPECT_THAT(described("group:1"), HasSubstr("No consumer"));
    EXPECT_EQ(described("group:0"), "generation 1, members: 1");
    press({"button:restart:consumer-2", "button:partitions:-"});
    wait(5);
    EXPECT_GT(score("removed"), 20) << "a new topic has replaced theirs";
    EXPECT_EQ(score("sent"), score("processed") + score("waiting") + score("failed") +
                                 score("lost") + score("removed"));
}

TEST_F(SandboxCauses, after_random_faults_exactly_the_stalled_partitions_have_a_reason) {
    int stalled = 0;
    int flowing = 0;
    for (std::uint64_t seed = 1; seed <= 150; ++seed) {
        auto random = core::RandomStream::named(seed, "faults");
        const auto from_1_to = [&](int most) {
            return 1 + static_cast<int>(random.below(static_cast<std::uint64_t>(most)));
        };
        Script script{.start = {.brokers = 3}, .seed = seed};
        Settings& settings = script.start.topics[0].settings;
        settings.replication_factor = from_1_to(3);
        settings.min_insync_replicas = from_1_to(settings.replication_factor);
        settings.acks = static_cast<Acks>(random.below(3));
        script.start.topics[0].groups = {2};
        controls = Controls(script);
        const std::array tools{"crash", "power-loss", "isolate", "pause"};
        const std::array nodes{"broker-1",     "broker-2",   "broker-3",
                               "controller-1", "consumer-1", "consumer-2"};
        for (int fault = from_1_to(3); fault > 0; --fault) {
            controls.press(std::string("button:") + tools[random.below(tools.size())]);
            controls.press(std::string("node:") + nodes[random.below(nodes.size())]);
            controls.press("button:cancel");
            controls.advance(from_1_to(12));
        }
        controls.advance(90);
        const auto effects = [&](int index) {
            return std::ranges::count_if(
                run().account().records_in(sim::Score::sent), [&](sim::RecordId id) {
                    const LiveAccount::Record record = run().account().record(id);
                    return record.partition == index && record.is_processed;
                });
        };
        const std::array before{effects(0), effects(1)};
        controls.advance(70);
        const Blockages found = blockages();
        for (std::size_t i = 0; i < 2; ++i) {
            const bool is_stalled = effects(static_cast<int>(i)) == before[i];
            ++(is_stalled ? stalled : flowing);
            // A group's commit can time out, and then it processes a few more records.
            if (found.groups[0]) continue;
            EXPECT_EQ(found.partitions[i].has_value(), is_stalled)
                << i << " " << controls.sandbox().scenario_text();
        }
    }
    EXPECT_GT(stalled, 50);
    EXPECT_GT(flowing, 50);
}

TEST_F(SandboxCauses, a_healthy_cluster_is_never_called_blocked) {
    for (const char* change : {"button:brokers:+", "button:replicas:+", "button:min-isr:+",
                               "button:acks:all", "button:consumers:+", "button:partitions:+",
                               "button:commit:auto", "button:partitions:-"}) {
        press({change});
        for (int frame = 0; frame < 150; ++frame) {
            controls.advance(0.1);
            ASSERT_THAT(blockages().partitions, testing::Each(std::nullopt)) << change;
            ASSERT_THAT(blockages().groups, testing::Each(std::nullopt)) << change;
        }
    }
}

TEST_F(SandboxCauses, a_tested_fix_is_offered_unasked_and_the_rerun_compares_with_the_original) {
    break_it_for_me();
    EXPECT_THAT(texts(), Not(HasSubstr("Rewind, try"))) << "no rerun has tested it yet";
    answer();
    EXPECT_THAT(texts(), HasSubstr("Rewind, try enable.idempotence=true, acks=all"));
    press({"button:remedy"});
    wait(28);
    EXPECT_THAT(texts(),
                HasSubstr("With enable.idempotence=true, acks=all: 0 lost, instead of 1."));
    EXPECT_FALSE(harm().any());
}

TEST_F(SandboxCauses, a_fix_for_one_problem_leads_to_the_next) {
    press({"button:commit:before"});
    wait(12);
    press({"button:drop-response", "node:producer-1"});
    wait(4);
    while (harm().lost == 0 && controls.sandbox().now() < core::Instant{} + core::seconds(120)) {
        press({"button:crash", "node:consumer-1-v2", "button:restart", "node:consumer-1-v2"});
        for (int i = 0; i < 123; ++i) controls.advance(0.1);
    }
    press({"button:score:duplicated"});
    answer();
    press({"button:remedy"});
    while (!texts().contains("instead of") &&
           controls.sandbox().now() < core::Instant{} + core::seconds(200))
        wait(1);
    EXPECT_THAT(texts(), HasSubstr("0 duplicated, instead of"));
    press({"button:next-problem"});
    answer();
    EXPECT_THAT(texts(), HasSubstr("never processed"));
    EXPECT_THAT(texts(), HasSubstr("Rewind, try"));
}

TEST_F(SandboxCauses, a_fix_that_has_no_control_is_offered_too) {
    Script script;
    script.start.topics[0].settings.commit = CommitMode::automatic;
    controls = Controls(script);
    wait(3);
    press({"button:crash", "node:consumer-1", "button:restart", "node:consumer-1"});
    wait(20);
    press({"button:score:duplicated"});
    answer();
    EXPECT_THAT(texts(), HasSubstr("skip known IDs"));
    EXPECT_THAT(texts(), HasSubstr("\nRewind, try the fix\n"));
    press({"button:remedy"});
    wait(40);
    EXPECT_EQ(score("duplicated"), 0);
}

TEST_F(SandboxCauses, a_removed_group_is_not_waited_for) {
    press({"button:groups:+"});
    wait(20);
    press({"button:groups:-"});
    const std::int64_t before = score("processed");
    wait(40);
    EXPECT_GE(score("processed"), before + 35);
}

TEST_F(SandboxCauses, the_cause_arrives_without_moving_a_button_and_explain_asks_for_the_rest) {
    break_it_for_me();
    const auto last_buttons = [&] {
        const auto line = controls.callout("en").parts.at(0).parts.at(0).parts.at(1).parts;
        return std::pair(line.end()[-2].id, line.back().id);
    };
    const auto before = last_buttons();
    EXPECT_THAT(texts(), HasSubstr("Record #5 is lost."));
    answer();
    EXPECT_EQ(last_buttons(), before);
    EXPECT_THAT(texts(), HasSubstr("#5 was acknowledged, and then lost."));
    EXPECT_THAT(texts(), HasSubstr("producer-1 got its acknowledgment before"));
    EXPECT_EQ(controls.press("button:explain"), Request::explain);
    EXPECT_EQ(controls.focus().value().record, "producer-1/5");
}

TEST_F(SandboxCauses, every_kind_of_harm_has_a_cause_in_both_languages) {
    press({"button:commit:before", "button:drop-response", "node:producer-1"});
    wait(12);
    press({"button:isolate", "node:broker-1"});
    wait(30);
    for (const std::string name : {"lost", "duplicated", "out-of-order"})
        for (const std::string language : {"en", "zh"}) {
            ASSERT_GT(score(name), 0) << name;
            press({"button:score:" + name});
            answer(language);
            EXPECT_EQ(blocks(language).at(1).id, "calloutDetail") << name << texts();
            press({"button:dismiss"});
        }
}

}  // namespace
}  // namespace brokerscope::tests
