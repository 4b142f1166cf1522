// Space and time: arrows between columns, and nothing of what is still to come.

#include "sim/picture/scene/charts/space_time.h"

#include "tests/sim/picture/scene/film.h"
#include "tests/support/paths.h"

#include <algorithm>
#include <cmath>

namespace brokerscope::sim::scene {
namespace {

std::vector<trace::Event> story_up_to(const Film& film, const Moment& moment) {
    TraceReader reader(film.recording().store());
    std::vector<trace::Event> story;
    for (std::size_t i = reader.lower_bound(core::Instant{}); i < reader.size(); ++i)
        if (reader.at(i).id <= moment.view.last_event()) story.push_back(reader.at(i));
    return story;
}

class SpaceTimeTest : public testing::Test {
protected:
    DrawList picture(const Moment& moment) {
        return space_time(moment, look, story_up_to(film, moment));
    }
    static const Entity* named(const DrawList& list, std::string_view name) {
        const auto found = std::ranges::find(list.entities, name, &Entity::name);
        return found == list.entities.end() ? nullptr : &*found;
    }
    Film film{source_path("scenarios/duplicates/dup-lost-response.yaml")};
    Look look{.theme = light_theme(), .size = {1280, 800}};
};

TEST_F(SpaceTimeTest, a_lost_answer_ends_half_way_and_the_second_try_says_so) {
    const DrawList list = picture(film.behind("batch.retried"));
    const Entity* request = named(list, "Produce 3: shop → broker-1");
    const Entity* answer = named(list, "Produce response: broker-1 → shop");
    ASSERT_NE(request, nullptr);
    ASSERT_NE(answer, nullptr);
    EXPECT_EQ(request->description, "arrived");
    const DrawList later = picture(film.behind("batch.acknowledged", 3));
    EXPECT_NE(named(later, "Produce 3, try 2: shop → broker-1"), nullptr);
}

TEST_F(SpaceTimeTest, a_lost_message_ends_on_no_lifeline) {
    // Broker 1's lifeline lies halfway between the producer and the leader.
    auto scenario = scenario::load_file(source_path("scenarios/duplicates/dup-lost-response.yaml"),
                                        {.sets = {"cluster.topics.orders.replicas=[[2, 1, 3]]"}});
    ASSERT_TRUE(scenario);
    Film far(Recording::make(std::move(*scenario)));
    const Moment moment = far.behind("batch.retried");
    const DrawList list = space_time(moment, look, story_up_to(far, moment));
    const auto lost = std::ranges::find(list.entities, "lost", &Entity::description);
    ASSERT_NE(lost, list.entities.end());
    const auto arrow = std::ranges::find(list.items, lost - list.entities.begin(), &Item::entity);
    ASSERT_NE(arrow, list.items.end());
    for (const Entity& node : list.entities) {
        if (node.kind != EntityKind::node) continue;
        const double lifeline = node.bounds.x + node.bounds.width / 2;
        EXPECT_GT(std::abs(arrow->points.back().x - lifeline), 20) << node.name;
    }
}

TEST_F(SpaceTimeTest, the_labels_of_responses_are_not_cut) {
    const DrawList list = picture(film.behind("batch.acknowledged", 3));
    int responses = 0;
    for (const Item& item : list.items) {
        if (!item.text.contains(" resp")) continue;
        ++responses;
        EXPECT_FALSE(item.text.ends_with("…")) << item.text;
    }
    EXPECT_GT(responses, 0);
}

TEST_F(SpaceTimeTest, what_is_on_its_way_does_not_tell_whether_it_arrives) {
    const DrawList list = picture(film.behind("message.sent", 1));
    for (const Entity& entity : list.entities)
        if (entity.kind == EntityKind::message) {
            EXPECT_EQ(entity.description, "in flight");
        }
}

TEST_F(SpaceTimeTest, a_truncation_names_its_records_and_metadata_fetches_are_left_out) {
    Film unclean(source_path("scenarios/durability/repl-unclean-election.yaml"));
    const Moment moment = unclean.behind("log.truncated");
    const DrawList list = space_time(moment, look, story_up_to(unclean, moment));
    EXPECT_TRUE(std::ranges::any_of(
        list.items, [](const Item& item) { return item.text.starts_with("truncates shop/7–10"); }));
    for (const Entity& entity : list.entities)
        EXPECT_FALSE(entity.name.starts_with("Fetch response: controller")) << entity.name;
}

TEST_F(SpaceTimeTest, a_truncation_of_records_from_before_the_story_names_their_offsets) {
    Film unclean(source_path("scenarios/durability/repl-unclean-election.yaml"));
    const Moment moment = unclean.behind("log.truncated");
    const std::vector<trace::Event> story = story_up_to(unclean, moment);
    EXPECT_TRUE(to_text(space_time(moment, look, std::span(story).last(20)))
                    .contains("truncates offsets 6–9"));
}

TEST_F(SpaceTimeTest, no_label_is_on_an_arrow) {
    Film unclean(source_path("scenarios/durability/repl-unclean-election.yaml"));
    look.size = {1045, 654};  // in a window of 1366x768
    const Moment moment = unclean.behind("log.truncated");
    const DrawList list = space_time(moment, look, story_up_to(unclean, moment));
    std::vector<Point> on_arrows;
    for (const Item& line : list.items) {
        if (line.kind != Item::Kind::polyline || line.entity < 0) continue;
        for (int i = 0; i <= 100; ++i)
            on_arrows.push_back({std::lerp(line.points[0].x, line.points[1].x, i / 100.0),
                                 std::lerp(line.points[0].y, line.points[1].y, i / 100.0)});
    }
    ASSERT_FALSE(on_arrows.empty());
    for (const Item& label : list.items) {
        if (label.kind != Item::Kind::text) continue;
        EXPECT_FALSE(std::ranges::any_of(on_arrows, [&](Point at) {
            return label.rect.inset(3).contains(at);
        })) << label.text;
    }
}

}  // namespace
}  // namespace brokerscope::sim::scene
