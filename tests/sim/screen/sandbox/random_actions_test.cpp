// A user who presses anything. The sandbox must not crash, its saved file must be the same run, and
// the verdict on that file must find no defect.

#include "core/base/random.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "sim/screen/sandbox/model/saved_sandbox.h"
#include "tests/sim/screen/sandbox/player.h"

#include <set>

namespace brokerscope::tests {
namespace {

using namespace sim::sandbox;

void check_saved_file(SandboxPlayer& player) {
    player.controls.press("button:live");
    while (player.controls.sandbox().is_catching_up()) player.controls.advance(0);
    player.controls.press("button:forward");
    const Sandbox& sandbox = player.controls.sandbox();
    const std::string text = sandbox.scenario_text();
    Playthrough saved(text);
    saved.go_to(sandbox.now());
    ASSERT_EQ(history_of(saved), history_of(sandbox.run())) << text;
    const auto reopened = parse_saved(saved_text(sandbox.saved()));
    ASSERT_TRUE(reopened) << text;
    EXPECT_EQ(Deployment(reopened->script).scenario_text(time_max),
              Deployment(sandbox.script()).scenario_text(time_max));
    // A player may lose records, but only in ways that Kafka allows.
    const sim::Report report = player.saved_report();
    EXPECT_NE(report.verdict, sim::RunVerdict::invariant_broken) << text;
    for (const sim::CheckRow& row : report.checks) EXPECT_TRUE(row.holds) << row.name << text;
}

void press_at_random(std::uint64_t seed, int actions) {
    SandboxPlayer player;
    auto random = core::RandomStream::named(seed, "sandbox user");
    const std::array<sim::scene::Size, 4> sizes{{{1366, 430}, {640, 120}, {1920, 820}, {390, 0}}};
    for (int action = 1; action <= actions && !testing::Test::HasFailure(); ++action) {
        const char* language = random.below(2) == 0 ? "en" : "zh";
        const sim::scene::Size size = sizes[random.below(sizes.size())];
        const sim::scene::DrawList list = player.picture(language, size);
        for (const sim::scene::Item& item : list.items)
            ASSERT_TRUE(sim::scene::has_glyphs(item.text)) << item.text;
        std::set<std::string> ids;
        std::vector<std::string> choices;
        for (const sim::scene::Entity& entity : list.entities) {
            ASSERT_TRUE(ids.insert(entity.id).second) << entity.id << " is there twice";
            const bool is_node = entity.id.starts_with("node:");
            if (entity.id == "button:reset" && random.below(8) != 0) continue;
            if (entity.id.starts_with("record:") && random.below(8) != 0) continue;
            if (is_node == player.controls.status().is_aiming) choices.push_back(entity.id);
        }
        for (const sim::ui::Block& block : player.blocks(language))
            if (!block.action.value.empty() && !player.controls.status().is_aiming)
                choices.push_back(block.action.value);
        choices.emplace_back(random.below(2) == 0 ? "button:cancel" : "button:redo");
        const std::string& choice = choices[random.below(choices.size())];
        // An explanation reruns the whole script, so only short ones get theirs.
        player.controls.press(choice, static_cast<double>(random.below(100)) / 99);
        if (choice.starts_with("button:score:") &&
            player.controls.sandbox().script().steps.size() < 20)
            player.answer(language);
        if (!player.controls.sandbox().run().playing() && random.below(2) == 0)
            player.controls.press("button:play");
        player.controls.advance(static_cast<double>(random.below(30)) / 10);
        if (action % 100 == 0) check_saved_file(player);
    }
}

TEST(SandboxAtRandom, survives_six_hundred_actions) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) press_at_random(seed, 200);
}

TEST(SandboxAtRandom, DISABLED_survives_twenty_thousand_actions) { press_at_random(20, 20'000); }

}  // namespace
}  // namespace brokerscope::tests
