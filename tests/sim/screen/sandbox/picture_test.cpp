// What the sandbox's picture shows at each size, and for a large cluster.

#include "sim/picture/scene/drawing/text_metrics.h"
#include "tests/sim/screen/sandbox/player.h"

#include <gmock/gmock.h>

namespace brokerscope::tests {
namespace {

using namespace sim::sandbox;
using testing::HasSubstr;
using testing::Not;

class SandboxPicture : public testing::Test, public SandboxPlayer {
protected:
    void lose_a_record() {
        controls.advance(0.8);
        press({"button:isolate", "node:broker-1"});
        wait(16);
        ASSERT_GT(score("lost"), 0);
    }
    std::ptrdiff_t count(std::string_view prefix) const {
        return std::ranges::count_if(picture().entities, [&](const sim::scene::Entity& one) {
            return one.id.starts_with(prefix);
        });
    }
};

TEST_F(SandboxPicture, the_first_screen_has_few_controls_and_reveals_the_rest) {
    // The link to the course does nothing to the cluster.
    const auto buttons = [&] {
        return count("button:") - count("button:score:") - 1 +
               std::ranges::count(blocks(), sim::ui::Block::Kind::button, &sim::ui::Block::kind);
    };
    EXPECT_LE(buttons(), 27);
    press({"button:more"});
    EXPECT_GE(buttons(), 45);
}

TEST_F(SandboxPicture, by_hand_only_the_users_records_are_sent) {
    press({"button:sending:by-hand", "button:reset"});
    wait(30);
    EXPECT_EQ(count("record:"), 0);
    press({"button:send:producer-1"});
    wait(10);
    EXPECT_EQ(score("sent"), 1);
    press({"button:score:processed"});
    EXPECT_THAT(texts(), HasSubstr("Record #1 is number 1 of producer-1. Its key is “alice”."));
    EXPECT_EQ(saved_report().verdict, sim::RunVerdict::as_expected);
    EXPECT_TRUE(
        break_it(controls.sandbox().deployment().setup(), [](auto, auto) { return true; }).found);
}

TEST_F(SandboxPicture, a_pause_after_a_loss_rings_only_the_lost_record) {
    lose_a_record();
    press({"button:play"});
    const sim::scene::DrawList list = picture();
    std::vector<std::string> ringed;
    const sim::scene::Rect axis = list.find("time")->bounds;  // its cursor is yellow too
    for (const sim::scene::Item& item : list.items)
        if (item.fill.colour == sim::scene::light_theme().attention &&
            !axis.contains(item.rect.centre()))
            ringed.push_back(list.hit(item.rect.centre())->description);
    EXPECT_THAT(ringed, testing::ElementsAre(testing::StartsWith("lost")));
}

TEST_F(SandboxPicture, twelve_partitions_show_length_and_lag_and_no_texts_overlap) {
    for (int i = 0; i < 10; ++i) press({"button:partitions:+"});
    wait(12);
    EXPECT_THAT(texts(), HasSubstr("\nlag "));
    const auto* log = run().view().log_of({*run().view().names().find("orders"), 0});
    EXPECT_THAT(texts(), HasSubstr(fmt::format("\n{}\n", log->log_end.value)));
    std::vector<sim::scene::Item> earlier;
    for (sim::scene::Item item : picture().items) {
        if (item.text.empty()) continue;
        const double width = sim::scene::text_width(item.text, item.style);
        const double before = (item.rect.width - width) * static_cast<int>(item.style.align) / 2;
        item.rect = {item.rect.x + before, item.rect.centre().y - item.style.size / 2, width,
                     item.style.size};
        for (const sim::scene::Item& other : earlier)
            EXPECT_FALSE(other.rect.intersects(item.rect)) << item.text << " on " << other.text;
        earlier.push_back(item);
    }
}

TEST_F(SandboxPicture, a_large_cluster_marks_its_harm_and_a_click_shows_the_record) {
    Script script{.start = {.brokers = 20}};
    script.start.topics[0].settings = {.partitions = 100, .replication_factor = 1};
    controls = Controls(script);
    const LiveAccount::Record first =
        run().account().record(run().account().records_in(sim::Score::sent).front());
    const sim::trace::Partition partition{*run().view().names().find("orders"), first.partition};
    const std::string leader =
        "node:" + broker_name(run().view().partition(partition)->leader.value);
    press({"button:power-loss", leader, "button:restart", leader});
    wait(20);
    ASSERT_GT(score("lost"), 0);
    press({"button:dismiss", fmt::format("partition:{}#sign", first.partition)});
    EXPECT_EQ(count("node:broker"), 1);
    EXPECT_THAT(texts(), HasSubstr("acked, but lost"));
    answer();
    EXPECT_THAT(texts(), HasSubstr("was acknowledged, and then lost"));
    press({"button:zoom-out"});
    EXPECT_EQ(count("node:broker"), 20);
    press({"button:zoom-in"});
    EXPECT_THAT(texts(), HasSubstr("acked, but lost"));
}

TEST_F(SandboxPicture, one_partition_has_stacked_replicas_with_its_watermarks) {
    wait(10);
    EXPECT_THAT(texts(), Not(HasSubstr("High watermark")));
    press({"partition:1"});
    EXPECT_EQ(picture().find("node:broker-1")->bounds.x, picture().find("node:broker-2")->bounds.x);
    const sim::trace::Partition orders{*run().view().names().find("orders"), 1};
    EXPECT_THAT(texts(), HasSubstr(fmt::format("High watermark {}\n",
                                               run().view().log_of(orders)->hw.value)));
    EXPECT_THAT(texts(), HasSubstr(fmt::format("Committed offset {}\n",
                                               run()
                                                   .view()
                                                   .groups()
                                                   .front()
                                                   .partition(orders)
                                                   ->committed.value_or(core::Offset{-1})
                                                   .value)));
    controls.press("button:cancel");
    EXPECT_EQ(count("partition:"), 2);
}

TEST_F(SandboxPicture, the_lost_record_is_in_view_at_every_size) {
    lose_a_record();
    for (const sim::scene::Size size : {sim::scene::Size{1366, 430}, {960, 270}, {390, 0}}) {
        const sim::scene::DrawList list = picture("en", size);
        const sim::scene::Rect seen{0, 0, size.width, size.height > 0 ? size.height : 600};
        for (const char* id : {"node:broker-1", "node:broker-2"})
            EXPECT_TRUE(seen.contains(list.find(id)->bounds)) << id << " at " << size.width;
        EXPECT_TRUE(std::ranges::any_of(list.entities, [](const sim::scene::Entity& one) {
            return one.description.starts_with("lost, partition");
        }));
    }
    for (const sim::scene::Item& item : picture().items)
        EXPECT_GE(item.style.size, 14) << item.text;
}

TEST_F(SandboxPicture, a_phone_has_room_for_every_layer) {
    press({"button:more", "button:layers"});
    const sim::scene::DrawList list = controls.picture({sim::scene::light_theme(), "en", {390, 0}});
    EXPECT_LE(list.find("mark:layers")->bounds.bottom(), list.size.height);
    EXPECT_TRUE(controls.status().waits_on_stage);
}

TEST_F(SandboxPicture, presenter_mode_enlarges_the_records) {
    const auto card_height = [&](std::string_view theme) {
        const auto list = controls.picture({sim::scene::theme_named(theme), "en", {1920, 820}});
        return std::ranges::find(list.entities, sim::scene::EntityKind::record,
                                 &sim::scene::Entity::kind)
            ->bounds.height;
    };
    EXPECT_GT(card_height("projector"), 1.25 * card_height("light"));
}

TEST_F(SandboxPicture, with_reduced_motion_messages_stand_still) {
    const auto cards = [&] {
        std::vector<sim::scene::Item> items = picture().items;
        std::erase_if(items,
                      [](const auto& one) { return one.kind != sim::scene::Item::Kind::polygon; });
        return items;
    };
    controls.advance(0.05);
    for (const bool reduces : {false, true}) {
        controls.set_preferences({.reduces_motion = reduces});
        const auto before = cards();
        controls.advance(0.01);
        EXPECT_EQ(cards() == before, reduces);
    }
}

TEST_F(SandboxPicture, a_screen_reader_gets_leaders_the_isr_and_offsets) {
    EXPECT_EQ(described("node:broker-1"), "Leader of orders/1. Follower in the ISR of orders/0.");
    EXPECT_THAT(described("partition:0"), HasSubstr("Leader: broker-2. ISR: 1, 2. Log end offset"));
    EXPECT_THAT(picture().entities,
                testing::Contains(testing::Field(&sim::scene::Entity::description,
                                                 "partition 0, offset 3, on broker-2")));
    press({"node:consumer-1"});
    EXPECT_THAT(texts(), HasSubstr("Reads orders/0 and 1."));
}

TEST_F(SandboxPicture, every_layer_in_the_menu_changes_the_picture) {
    press({"button:more", "button:controllers:+", "button:idempotence:on"});
    controls.advance(30);
    controls.press("button:layers");
    int layers = 0;
    for (const sim::scene::Entity& button : picture().entities) {
        const bool shows = button.id.starts_with("button:show:");
        if (!shows && !button.id.starts_with("button:hide:")) continue;
        controls.press("button:cancel");
        bool differs = button.id.ends_with("causes");  // nothing is stalled
        for (int frame = 0; frame < 40 && !differs; ++frame) {
            controls.advance(0.1);
            const sim::scene::DrawList before = picture();
            controls.press(button.id);
            differs = picture() != before;
            controls.press((shows ? "button:hide:" : "button:show:") + button.id.substr(12));
            ASSERT_TRUE(picture() == before) << button.id;
        }
        EXPECT_TRUE(differs) << button.id;
        ++layers;
    }
    EXPECT_EQ(layers, 16);
}

}  // namespace
}  // namespace brokerscope::tests
