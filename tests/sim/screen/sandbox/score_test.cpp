// The score of a running sandbox is the account of its run so far.

#include "sim/session/recording.h"
#include "tests/sim/screen/sandbox/player.h"
#include "tests/support/pipeline_scenario.h"

namespace brokerscope::tests {
namespace {

using namespace sim::sandbox;
using sim::Score;
using sim::Scores;

/// Sends and faults at random. Then every node gets back, and the cluster settles. `watch` sees the
/// sandbox after each short while.
Sandbox settled_sandbox(std::uint64_t seed, const std::function<void(const Sandbox&)>& watch = {}) {
    auto random = core::RandomStream::named(seed, "settled sandbox");
    const auto from_1_to = [&](std::uint64_t most) {
        return 1 + static_cast<int>(random.below(most));
    };
    Script script{.start = {.brokers = 3}, .seed = seed};
    TopicSetup& topic = script.start.topics[0];
    topic.groups = random.below(2) == 0 ? std::vector{2} : std::vector{1, 1};
    topic.settings = {.partitions = from_1_to(2),
                      .replication_factor = from_1_to(3),
                      .acks = static_cast<Acks>(random.below(3)),
                      .commit = static_cast<CommitMode>(random.below(3)),
                      .sends_by_hand = true,
                      .share_groups = random.below(4) == 0 ? 1 : 0};
    topic.settings.idempotence = topic.settings.acks == Acks::all && random.below(2) == 0;
    Sandbox sandbox(script);
    sandbox.run().set_real_time(true);
    const auto wait = [&](core::Duration time) {
        for (const core::Instant end = sandbox.now() + time; sandbox.now() < end;) {
            sandbox.advance(
                sim::in_seconds(std::min(end - sandbox.now(), core::milliseconds(100))));
            while (sandbox.is_catching_up()) sandbox.advance(0);
            if (watch) watch(sandbox);
        }
    };
    wait(core::seconds(14));
    const std::array nodes{"broker-1",   "broker-2",   "broker-3",
                           "producer-1", "consumer-1", "consumer-2"};
    std::set<std::string> hit;
    for (int step = 0; step < 40; ++step) {
        const std::string node = nodes.at(random.below(nodes.size()));
        if (random.below(4) != 0)
            sandbox.perform(Send{"producer-1", fmt::format("k{}", step % 3)});
        else if (hit.erase(node) > 0)
            sandbox.perform(Restart{node});
        else if (!sandbox.perform(Strike{static_cast<Fault>(random.below(6)), node}))
            hit.insert(node);
        wait(core::milliseconds(std::array{1, 20, 300, 4000}.at(random.below(4))));
    }
    for (const std::string& node : hit) {
        sandbox.perform(Restart{node});
        wait(core::seconds(1));
    }
    // A JoinGroup request to a broker that lost power waits for max.poll.interval.ms.
    wait(core::seconds(360));
    return sandbox;
}

TEST(SandboxScore, equals_the_account_once_it_has_settled) {
    std::int64_t harmed = 0;
    for (const std::uint64_t seed : test::property_seeds(25)) {
        const Sandbox sandbox = settled_sandbox(seed);
        const std::string text = sandbox.scenario_text();
        SCOPED_TRACE(fmt::format("seed {}\n{}", seed, text));
        const Scores live = sandbox.account().scores();
        const auto saved = sim::Recording::make(sim::scenario::load(text, "saved.yaml").value());
        const sim::HarmCounts listed =
            sim::count_harm(saved->harms(), core::trace::EventId{UINT64_MAX - 1});
        EXPECT_EQ(live[Score::lost], listed.lost);
        EXPECT_EQ(live[Score::duplicated], listed.duplicated);
        EXPECT_EQ(live[Score::out_of_order], listed.out_of_order);
        EXPECT_EQ(live[Score::failed], listed.failed + listed.dropped);
        EXPECT_EQ(live[Score::sent], saved->report().counts.sent);
        EXPECT_EQ(live[Score::acked], saved->report().counts.acked);
        harmed += listed.any() ? 1 : 0;
    }
    EXPECT_GT(harmed, 3);
}

TEST(SandboxScore, counts_records_that_a_share_group_skips_at_reused_offsets) {
    const Sandbox sandbox = settled_sandbox(1033);
    const auto saved =
        sim::Recording::make(sim::scenario::load(sandbox.scenario_text(), "saved.yaml").value());
    ASSERT_GT(saved->report().account.front().count(sim::RecordClass::skipped), 0);
    EXPECT_EQ(sandbox.account().scores()[Score::lost],
              sim::count_harm(saved->harms(), core::trace::EventId{UINT64_MAX - 1}).lost);
}

// Another replica may still take over, so only the final audit decides that it is lost.
TEST(SandboxScore, is_that_of_the_saved_file_at_the_same_moment_after_a_corruption) {
    for (const char* node : {"node:broker-1", "node:broker-2"}) {
        SandboxPlayer player;
        for (const char* entity : {"button:other", node, "use:act:disk.corrupt"})
            player.controls.press(entity);
        player.controls.press(player.controls.menu("en").entries.at(0).entity);
        player.wait(30);
        const std::string text = player.controls.sandbox().scenario_text();
        ASSERT_TRUE(text.contains("disk.corrupt")) << text;
        const auto saved = sim::Recording::make(sim::scenario::load(text, "saved.yaml").value());
        Scores recorded = sim::RunScores(*saved).at(
            sim::Playhead(saved).position_at(player.controls.sandbox().now()).event);
        recorded[Score::acked] = player.acked();
        EXPECT_EQ(recorded.counts, player.controls.sandbox().account().scores().counts) << text;
    }
}

// A producer that has only just come back, or is blocked in send(), still has records to make up
// for. So each step leaves it the time to catch up.
TEST(SandboxScore, has_the_records_of_the_saved_file_even_if_a_producer_is_down) {
    for (const std::uint64_t seed : test::property_seeds(25)) {
        auto random = core::RandomStream::named(seed, "saved sandbox");
        Sandbox sandbox(Script{.seed = seed});
        for (int step = 0; step < 6; ++step) {
            const char* node = random.below(3) == 0 ? "consumer-1" : "producer-1";
            if (random.below(3) == 0)
                sandbox.perform(Restart{node});
            else
                sandbox.perform(Strike{static_cast<Fault>(random.below(6)), node});
            sandbox.seek(sandbox.now() + core::milliseconds(random.below(2) == 0 ? 4200 : 9300));
        }
        const std::string text = sandbox.scenario_text();
        const auto saved = sim::Recording::make(sim::scenario::load(text, "saved.yaml").value());
        const Scores live = sandbox.account().scores();
        const Scores end = sim::RunScores(*saved).at(core::trace::EventId{UINT64_MAX - 1});
        EXPECT_EQ(end[Score::sent], live[Score::sent]) << "seed " << seed << "\n" << text;
        for (const Score score : {Score::processed, Score::lost, Score::duplicated})
            EXPECT_GE(end[score], live[score]) << "seed " << seed << "\n" << text;
    }
}

// A record in flight, or in the hands of a consumer that has committed it, is not lost yet.
TEST(SandboxScore, counts_every_sent_record_and_never_takes_back_a_loss) {
    // A committed offset that fails validation, a seek before a revocation, two owners at once,
    // retries of records that a share group has skipped, and a share group that loses its state.
    std::vector<std::uint64_t> seeds{1053, 1098, 1101, 1062, 1141};
    seeds.append_range(test::property_seeds(25));
    for (const std::uint64_t seed : seeds) {
        SCOPED_TRACE(fmt::format("seed {}", seed));
        std::vector<sim::Harm> losses;
        settled_sandbox(seed, [&](const Sandbox& sandbox) {
            const LiveAccount& account = sandbox.account();
            ASSERT_EQ(account.scores()[Score::sent], sent_by_producers(sandbox.run()));
            ASSERT_EQ(account.scores()[Score::skipped], 0);
            for (const sim::Harm& loss : std::exchange(losses, {}))
                EXPECT_EQ(account.term_of(loss.record), Score::lost)
                    << fmt::format("#{}, harm {} since {} ns at offset {}, now {} ns\n",
                                   loss.record.number.value, std::to_underlying(loss.kind),
                                   loss.time.ns, loss.offset.value, sandbox.now().ns)
                    << sandbox.scenario_text();
            std::ranges::copy_if(account.harms(), std::back_inserter(losses), &sim::Harm::is_loss);
        });
    }
}

}  // namespace
}  // namespace brokerscope::tests
