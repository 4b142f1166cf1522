// The live sandbox has every fault, setting and fix of a document.

#include "sim/screen/sandbox/model/saved_sandbox.h"
#include "sim/screen/sandbox/model/start_settings.h"
#include "tests/sim/screen/sandbox/player.h"

namespace brokerscope::tests {
namespace {

using namespace sim::sandbox;
using testing::HasSubstr;

/// Calls `use` with the presses for each entry of the node's menu, and of the menus behind it.
void for_each_entry(const std::vector<std::string>& presses,
                    const std::function<void(SandboxPlayer&)>& use) {
    SandboxPlayer player;
    Request request = Request::none;
    for (const std::string& entity : presses) request = player.controls.press(entity);
    if (request != Request::choose) {
        SCOPED_TRACE(fmt::format("{}", fmt::join(presses, " ")));
        return use(player);
    }
    const Menu menu = player.controls.menu("en");
    for (const Menu::Entry& entry : menu.entries) {
        // The ways to do one action differ little.
        if (entry.entity.starts_with("use:way:") && &entry != menu.entries.data()) continue;
        std::vector<std::string> longer = presses;
        longer.push_back(entry.entity);
        for_each_entry(longer, use);
    }
}

TEST(SandboxFaults, each_one_of_a_menu_is_saved_and_replays_as_it_was_seen) {
    std::string all;
    for (const char* node : {"node:broker-1", "node:consumer-1"})
        for_each_entry({"button:other", node}, [&](SandboxPlayer& player) {
            ASSERT_EQ(player.controls.sandbox().script().steps.size(), 1U);
            player.wait(6);
            const std::string file = saved_text(player.controls.sandbox().saved());
            all += file;
            const SavedSandbox saved = parse_saved(file).value();
            Playthrough again(Deployment(saved.script).scenario_text(time_max));
            again.go_to(saved.now);
            EXPECT_EQ(history_of(again), history_of(player.run()));
        });
    for (const char* fault : {"disk.full", "disk.corrupt", "cut", "slow", "elect", "partition"})
        EXPECT_THAT(all, HasSubstr(fmt::format("do: {{{}: ", fault)));
}

TEST(SandboxFaults, restart_ends_one_that_lasts) {
    SandboxPlayer player;
    for (const char* entity :
         {"button:other", "node:broker-1", "use:act:disk.stall", "use:way:open"})
        player.controls.press(entity);
    EXPECT_TRUE(player.controls.sandbox().deployment().has_fault("broker-1"));
    player.press({"button:restart", "node:broker-1"});
    EXPECT_THAT(player.controls.sandbox().scenario_text(), HasSubstr("heal: action-1"));
}

TEST(SandboxFaults, one_on_a_disk_or_a_link_is_in_the_picture) {
    SandboxPlayer player;
    for (const char* entity :
         {"button:other", "node:broker-1", "use:act:disk.stall", "use:way:open", "button:other",
          "node:broker-1", "use:link:broker-1~broker-2", "use:act:cut", "use:way:open"})
        player.controls.press(entity);
    player.wait(1);
    const auto picture =
        player.controls.picture({sim::scene::light_theme(), "en", {1366, 520}}, true);
    EXPECT_NE(picture.find("mark:disk:hangs@broker-1"), nullptr);
    EXPECT_NE(picture.find("link:broker-1~broker-2"), nullptr);
}

TEST(SandboxFaults, a_click_on_a_node_leads_to_its_menu_and_the_clock_waits_for_the_choice) {
    SandboxPlayer player;
    player.press({"node:broker-1"});
    ASSERT_TRUE(player.shows("button:actions"));
    ASSERT_EQ(player.controls.press("button:actions"), Request::choose);
    EXPECT_FALSE(player.controls.sandbox().run().playing());
    player.controls.press("use:crash");
    EXPECT_TRUE(player.controls.sandbox().run().playing());
}

TEST(SandboxLinks, one_holds_the_record_of_the_callout) {
    SandboxPlayer player;
    player.wait(5);
    player.press({"button:play", "button:score:sent", "button:score:sent"});
    const Sandbox& own = player.controls.sandbox();
    Controls other;
    other.open(own.script(), own.now(), own.live());
    other.show_again(player.controls.shown());
    other.advance(0.1);
    ASSERT_TRUE(other.focus());
    EXPECT_EQ(other.focus().value().record, player.controls.focus().value().record);
}

TEST(SandboxSettings, one_holds_for_later_clients_and_topics_too) {
    SandboxPlayer player;
    for (const char* path : {R"(clients.producer-1.producer."linger.ms")",
                             R"(cluster.topics.orders.config."flush.messages")"})
        player.controls.edit_settings({sim::ui::Verb::set, "7", path}, "en");
    player.press({"button:acks:all", "button:topics:+"});
    const auto story =
        sim::scenario::load(player.controls.sandbox().scenario_text(), "saved.yaml").value();
    for (const char* producer : {"producer-1", "producer-1-v2", "producer-2"})
        EXPECT_EQ(story.client(producer)->producer->config.at("linger.ms"), "7") << producer;
    for (const char* topic : {"orders", "payments"})
        EXPECT_EQ(story.topic(topic)->config.at("flush.messages"), "7") << topic;
}

TEST(SandboxSettings, a_control_that_contradicts_one_is_refused) {
    const std::array settings{
        std::string(R"(clients.producer-1.producer."max.in.flight.requests.per.connection"=9)")};
    Sandbox sandbox(with_settings({}, settings, "en").value());
    const Settings idempotent{.acks = Acks::all, .idempotence = true};
    EXPECT_EQ(sandbox.perform(Configure{0, idempotent}), Refusal::does_not_fit);
    EXPECT_FALSE(sandbox.can_undo());
}

TEST(SandboxSettings, each_choice_of_the_form_runs_or_is_refused_with_a_reason) {
    int taken = 0;
    for (const char* section : {"topic", "producer", "consumer"})
        for (const sim::SettingSection& one : form_of({}, 0, section, "en").sections)
            for (const sim::SettingField& field : one.fields)
                for (const std::string& choice : field.choices) {
                    SCOPED_TRACE(field.path + "=" + choice);
                    const auto script =
                        with_settings({}, std::array{field.path + "=" + choice}, "en");
                    EXPECT_NE(script.error_or("taken"), "");
                    if (!script) continue;
                    SandboxPlayer player{Controls(*script)};
                    EXPECT_GT(player.counted(sim::Score::sent), 0);
                    EXPECT_FALSE(player.picture().items.empty());
                    ++taken;
                }
    EXPECT_GT(taken, 20);
}

}  // namespace
}  // namespace brokerscope::tests
