// While a fault is being aimed, the stage says where it would do harm. Here the fault is then used,
// to see whether it does.

#include "tests/sim/screen/sandbox/player.h"

namespace brokerscope::tests {
namespace {

using namespace sim::sandbox;

struct Trial {
    std::string tool, node, warning, score;
    Settings settings = {};
};

struct Outcomes {
    int warned_and_harmed = 0, only_warned = 0, only_harmed = 0;
};

Outcomes outcomes_of(const Trial& trial) {
    constexpr int moments = 16;
    Outcomes outcomes;
    for (int moment = 0; moment < moments; ++moment) {
        Script script;
        script.start.topics.front().settings = trial.settings;
        SandboxPlayer player{Controls(script)};
        player.controls.advance(0.01 + moment * 0.127);
        player.press({"button:" + trial.tool});
        const bool warns = player.described("node:" + trial.node).contains(trial.warning);
        EXPECT_TRUE(!warns || player.texts().contains(trial.warning));
        player.press({"node:" + trial.node});
        player.wait(12);
        if (!trial.tool.starts_with("drop")) player.press({"button:restart", "node:" + trial.node});
        player.wait(30);
        const bool harms = player.score(trial.score) > 0;
        outcomes.warned_and_harmed += warns && harms ? 1 : 0;
        outcomes.only_warned += warns && !harms ? 1 : 0;
        outcomes.only_harmed += !warns && harms ? 1 : 0;
    }
    return outcomes;
}

TEST(Aiming, a_warning_is_mostly_followed_by_its_harm_and_harm_is_mostly_announced) {
    for (const Trial& trial : std::vector<Trial>{
             {"crash", "broker-1", "may lose", "lost"},
             {"isolate", "broker-1", "may lose", "lost"},
             {"power-loss", "broker-1", "may lose", "lost", {.replication_factor = 1}},
             {"crash", "broker-1", "may lose", "lost", {.acks = Acks::none}},
             {"drop-response", "producer-1", "may duplicate", "duplicated"},
             {"drop-request", "producer-1", "may lose", "lost", {.acks = Acks::none}},
             {"crash", "consumer-1", "may lose", "lost", {.commit = CommitMode::before}},
             {"crash", "consumer-1", "may duplicate", "duplicated"},
             {"crash",
              "consumer-1",
              "may duplicate",
              "duplicated",
              {.commit = CommitMode::automatic}}}) {
        const Outcomes outcomes = outcomes_of(trial);
        EXPECT_GT(outcomes.warned_and_harmed, 2 * (outcomes.only_warned + outcomes.only_harmed))
            << trial.tool << " " << trial.node << " " << trial.score << ", warned in vain "
            << outcomes.only_warned << " times, commit mode "
            << static_cast<int>(trial.settings.commit);
    }
}

TEST(Aiming, safe_settings_get_no_warning) {
    const Settings safe{.min_insync_replicas = 2, .acks = Acks::all, .idempotence = true};
    for (const Trial& trial :
         std::vector<Trial>{{"crash", "broker-1", "may", "lost", safe},
                            {"drop-response", "producer-1", "may", "duplicated", safe}}) {
        const Outcomes outcomes = outcomes_of(trial);
        EXPECT_EQ(outcomes.warned_and_harmed + outcomes.only_warned + outcomes.only_harmed, 0);
    }
}

}  // namespace
}  // namespace brokerscope::tests
