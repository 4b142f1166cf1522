// The stage at many moments of every scenario: everything is in its place and can be read.
//
// BROKERSCOPE_PICTURES=folder writes the pictures in which something is wrong.

#include "sim/picture/stage/stage.h"
#include "sim/picture/export/svg.h"
#include "sim/picture/scene/drawing/sketch.h"
#include "sim/picture/scene/drawing/text_metrics.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/sim/picture/scene/strict_eye.h"
#include "tests/sim/picture/stage/reading.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <map>
#include <set>

namespace brokerscope::sim::scene {
namespace {

const Theme* const themes[] = {&light_theme(), &dark_theme(), &projector_theme()};
constexpr Size sizes[] = {{1280, 720}, {1920, 1080}, {640, 400},
                          {390, 420},  {1000, 450},  {3840, 2160}};

void write(const DrawList& list, const std::string& name) {
    const char* folder = std::getenv("BROKERSCOPE_PICTURES");
    if (folder == nullptr) return;
    std::ofstream(std::string(folder) + "/" + name + ".svg") << to_svg(list);
}

std::string stem(const std::string& file) { return std::filesystem::path(file).stem().string(); }

TEST(Stage, every_text_is_in_its_place_at_every_moment) {
    for (const std::string& file : library_files()) {
        Film film(file);
        for (const Theme* theme : themes)
            for (const std::string_view language : {"en", "zh"})
                for (const Size& size : sizes)
                    for (int i = 0; i < 20; i += &size - sizes < 2 ? 1 : 6) {
                        const core::Instant time{film.end().ns / 40 * i};
                        const DrawList list = stage::draw(film.at(time), {*theme, language, size});
                        const auto faults = faults_of(without_messages(list));
                        EXPECT_TRUE(faults.empty())
                            << stem(file) << " " << theme->name << " " << language << " "
                            << size.width << " at " << time.ns << ": " << faults.front() << " ("
                            << faults.size() << ")";
                        if (!faults.empty()) write(list, "fault");
                    }
    }
}

/// What lies under the middle of a text: the ground and the fills over it.
Colour ground_of(const DrawList& list, std::size_t index) {
    Colour ground = list.ground;
    const Point at = list.items[index].rect.centre();
    for (std::size_t i = 0; i < index; ++i) {
        const Item& item = list.items[i];
        if (item.fill.colour.alpha == 0) continue;
        Rect rect = item.rect;
        for (std::size_t p = 0; p < item.points.size(); ++p) {
            if (p == 0) rect = {item.points[0].x, item.points[0].y, 0, 0};
            const Point q = item.points[p];
            const double right = std::max(rect.right(), q.x), bottom = std::max(rect.bottom(), q.y);
            rect.x = std::min(rect.x, q.x);
            rect.y = std::min(rect.y, q.y);
            rect.width = right - rect.x;
            rect.height = bottom - rect.y;
        }
        if (rect.contains(at)) ground = blend(item.fill.colour, ground);
    }
    return ground;
}

TEST(Stage, every_text_can_be_read_on_its_ground) {
    for (const std::string& file : library_files()) {
        Film film(file);
        for (const Theme* theme : themes)
            for (int i = 0; i < 20; ++i) {
                const DrawList list = stage::draw(film.at(core::Instant{film.end().ns / 40 * i}),
                                                  {*theme, "en", sizes[0]});
                for (std::size_t n = 0; n < list.items.size(); ++n) {
                    if (list.items[n].kind != Item::Kind::text) continue;
                    const double found = contrast(list.items[n].style.colour, ground_of(list, n));
                    EXPECT_GE(found, 4.5) << stem(file) << " " << theme->name << " at " << i << ": "
                                          << list.items[n].text;
                    if (found < 4.5) write(list, "fault");
                }
            }
    }
}

/// Two states are told apart without hue: by lightness, or by a word.
TEST(Stage, states_differ_by_more_than_hue) {
    for (const Theme* theme : themes) {
        EXPECT_GE(contrast(theme->leader, theme->in_sync), 1.8) << theme->name;
        EXPECT_GE(contrast(theme->leader, theme->out_of_sync), 1.8) << theme->name;
        EXPECT_GE(contrast(theme->request, theme->panel), 4.5) << theme->name;
        EXPECT_GE(contrast(theme->violation, theme->panel), 3) << theme->name;
    }
    Film film(source_path("scenarios/durability/repl-unclean-election.yaml"));
    const Moment moment = film.behind("node.crashed");
    const DrawList list = stage::draw(moment, {light_theme(), "en", sizes[0]});
    EXPECT_TRUE(words_in(list).contains("crashed"));
    for (const char* follower : {"node:broker-2", "node:broker-3"})
        EXPECT_TRUE(words_in(list, follower).contains("Out of the ISR"));
}

TEST(Stage, entities_have_one_id_a_name_and_words) {
    for (const std::string& file : library_files()) {
        Film film(file);
        for (int i = 0; i < 20; ++i) {
            const DrawList list = stage::draw(film.at(core::Instant{film.end().ns / 40 * i}),
                                              {light_theme(), "zh", sizes[0]});
            std::set<std::string> ids;
            for (const Entity& entity : list.entities) {
                EXPECT_TRUE(ids.insert(entity.id).second) << stem(file) << ": " << entity.id;
                EXPECT_FALSE(entity.name.empty()) << entity.id;
                EXPECT_FALSE(entity.description.empty()) << entity.id;
            }
        }
    }
}

TEST(Stage, fifty_brokers_can_be_read) {
    auto scenario = scenario::load_file(source_path("scenarios/duplicates/dup-lost-response.yaml"),
                                        {.sets = {"cluster.brokers=50"}});
    ASSERT_TRUE(scenario);
    Film film(Recording::make(std::move(*scenario)));
    for (const Size size : sizes) {
        const DrawList list =
            stage::draw(film.at(core::Instant{6'100'000}), {light_theme(), "en", size});
        const auto faults = faults_of(without_messages(list));
        EXPECT_TRUE(faults.empty()) << size.width << ": " << faults.front();
        if (size.width == 1280) write(list, "fifty");
    }
}

TEST(Stage, each_of_thirty_consumers_can_be_read_and_hit) {
    auto scenario = scenario::load_file(source_path("scenarios/basics/group-basics.yaml"),
                                        {.sets = {"clients.billing.instances=30"}});
    ASSERT_TRUE(scenario);
    Film film(Recording::make(std::move(*scenario)));
    for (const Size size : {Size{960, 412}, Size{1280, 720}, Size{1920, 1080}}) {
        const DrawList list = stage::draw(film.at(core::Instant{}), {light_theme(), "en", size});
        for (int i = 1; i <= 30; ++i) {
            const std::string name = "billing-" + std::to_string(i);
            const Entity* member = list.find("node:" + name);
            ASSERT_NE(member, nullptr) << name;
            EXPECT_GE(member->bounds.height, 16) << name << " at " << size.width;
            const bool named = std::ranges::any_of(list.items, [&](const Item& item) {
                return member->bounds.contains(item.rect.centre()) &&
                       (item.text == name || item.text == std::to_string(i));
            });
            EXPECT_TRUE(named) << name << " at " << size.width;
        }
    }
}

TEST(Stage, five_requests_of_one_moment_are_five_cards) {
    Film film(source_path("scenarios/ordering/order-retry-inflight.yaml"));
    const core::Instant sent = film.behind("batch.sent", 5).time;
    const DrawList flying =
        stage::draw(film.at(sent + core::microseconds(60)), {light_theme(), "en", {1280, 300}});
    std::vector<Rect> dots;
    for (const Entity& entity : flying.entities)
        if (entity.kind == EntityKind::message && entity.name.starts_with("Produce request")) {
            for (const Rect& other : dots)
                EXPECT_GT(std::abs(other.centre().x - entity.bounds.centre().x) +
                              std::abs(other.centre().y - entity.bounds.centre().y),
                          12);
            dots.push_back(entity.bounds);
        }
    EXPECT_EQ(dots.size(), 5u);
}

/// The stage of a lesson in the window at 1280x800, and in the layout for a class.
TEST(Stage, names_roles_and_has_no_legend_in_both_layouts) {
    Film film(source_path("scenarios/duplicates/dup-lost-response.yaml"));
    const Moment moment = film.at(core::Instant{560'000'000});
    const Look looks[] = {{.theme = light_theme(), .size = {1280, 298}},
                          {.theme = projector_theme(), .size = {1280, 438}}};
    for (const Look& look : looks) {
        std::set<std::string> texts;
        for (const Item& item : stage::draw(moment, look).items)
            if (item.kind == Item::Kind::text) texts.insert(item.text);
        for (const char* text : {"Leader", "Follower, in the ISR", "High watermark 6"})
            EXPECT_TRUE(texts.contains(text)) << look.theme.name << ": " << text;
        EXPECT_FALSE(texts.contains("high watermark (HW)"));
    }
}

TEST(Stage, only_a_link_that_is_in_use_is_drawn) {
    Film film(source_path("scenarios/basics/life-of-a-record.yaml"));
    const auto lines = [](const Moment& moment) {
        const DrawList list = stage::draw(moment, {light_theme(), "en", sizes[0]});
        return std::ranges::count_if(list.items, [&](const Item& item) {
            return item.kind == Item::Kind::polyline && item.pen.dash == Dash::dotted;
        });
    };
    EXPECT_EQ(lines(film.at(core::Instant{90'000'000})), 0);
    EXPECT_EQ(lines(film.at(film.behind("batch.sent").time + core::microseconds(200))), 1);
}

TEST(Stage, what_a_person_cuts_is_drawn_cut) {
    Film film(source_path("scenarios/duplicates/dup-lost-response.yaml"));
    const core::Instant then{12'000'000};
    scenario::Cut cut;
    cut.a = {{.name = "broker-1"}};
    cut.b = {{.name = "broker-2"}};
    Film branch(Recording::act(film.recording(), then, {cut}));
    const DrawList list = stage::draw(branch.at(then + core::Duration{1'000'000}),
                                      {light_theme(), "en", {1280, 720}});
    const Entity* link = list.find("link:broker-1~broker-2");
    ASSERT_NE(link, nullptr);
    EXPECT_EQ(link->description, "cut: nothing arrives");
}

bool says(const DrawList& list, std::string_view text) {
    return std::ranges::any_of(list.items, [&](const Item& item) { return item.text == text; });
}

TEST(Stage, a_request_that_waits_stands_at_its_broker) {
    Film film(source_path("scenarios/basics/life-of-a-record.yaml"));
    const Look look{light_theme(), "en", sizes[0]};
    const DrawList waits =
        stage::draw(film.behind("batch.appended", 2), look, {.shown = {stage::Layer::polling}});
    EXPECT_TRUE(says(waits, "shop waits for replicas"));
    EXPECT_TRUE(says(waits, "Fetch from billing waits"));
    for (const char* later : {"hw.advanced", "batch.acknowledged"})
        EXPECT_FALSE(says(stage::draw(film.behind(later), look), "shop waits for replicas"))
            << later;
}

TEST(Stage, an_effect_is_not_taken_for_that_of_another_record) {
    // Offsets 6 and 7 held other orders before: both were charged for, and each once.
    Film film(source_path("scenarios/durability/repl-unclean-election.yaml"));
    const DrawList list = stage::draw(film.at(film.end()), {light_theme(), "en", sizes[0]});
    const Entity* effect = list.find("effect:charge@billing");
    ASSERT_NE(effect, nullptr);
    EXPECT_EQ(effect->description, "Charged: 12");
}

TEST(Stage, a_record_in_a_readers_hands_can_be_pointed_at) {
    Film film(source_path("scenarios/ordering/order-global-triple.yaml"));
    const Moment taken = film.behind("record.taken");
    const DrawList list = stage::draw(taken, {light_theme(), "en", sizes[0]});
    const Entity* record = list.find("record:orders/0@billing#0");
    ASSERT_NE(record, nullptr);
    EXPECT_TRUE(list.find("node:billing")->bounds.contains(record->bounds));
    EXPECT_EQ(list.hit(record->bounds.centre()), record);
    EXPECT_TRUE(record->name.ends_with(" @ billing")) << record->name;
}

TEST(Stage, a_dead_member_reads_no_partition) {
    Film film(source_path("scenarios/basics/group-basics.yaml"), "slow");
    const Look look{light_theme(), "en", sizes[0]};
    const core::Instant crash = film.behind("node.crashed").time;
    const auto has_position = [&](core::Instant time) {
        return words_in(stage::draw(film.at(time), look, {.shown = {stage::Layer::positions}}))
            .contains("Position");
    };
    EXPECT_TRUE(has_position(crash - core::milliseconds(1)));
    EXPECT_FALSE(has_position(crash + core::milliseconds(1)));
}

TEST(Stage, offsets_stand_at_the_leaders_log) {
    Film film(source_path("scenarios/loss/loss-acks1-crash.yaml"));
    const Look look{light_theme(), "en", {1366, 468}};
    EXPECT_NE(stage::draw(film.at(film.end()), look).find("mark:offsets:orders/0@broker-2"),
              nullptr);
}

TEST(Stage, a_dot_never_jumps) {
    Film film(source_path("scenarios/duplicates/dup-lost-response.yaml"));
    std::map<std::string, Point> before;
    for (std::int64_t us = 4000; us < 30000; us += 10) {
        const DrawList list =
            stage::draw(film.at(core::Instant{us * 1000}), {light_theme(), "en", sizes[0]},
                        {.pace = stage::Pace::playing});
        std::map<std::string, Point> now;
        for (const Entity& entity : list.entities)
            if (entity.kind == EntityKind::message) now[entity.id] = entity.bounds.centre();
        for (const auto& [id, at] : now) {
            const auto last = before.find(id);
            if (last == before.end()) continue;
            const double dx = at.x - last->second.x, dy = at.y - last->second.y;
            // A hop of 500 us covers at most half the picture; corners of lanes shift a little.
            EXPECT_LT(dx * dx + dy * dy, 40 * 40) << id << " at " << us;
        }
        before = std::move(now);
    }
}

void expect_golden(const DrawList& list, const std::string& name) {
    const std::string path = source_path("tests/sim/picture/stage/") + name + ".txt";
    if (std::getenv("BROKERSCOPE_REWRITE") != nullptr) std::ofstream(path) << to_text(list);
    std::ifstream file(path);
    const std::string golden{std::istreambuf_iterator<char>(file), {}};
    EXPECT_EQ(to_text(list), golden) << name << ": BROKERSCOPE_REWRITE=1 writes it anew";
}

TEST(Stage, looks_as_it_did) {
    Film film(source_path("scenarios/duplicates/dup-lost-response.yaml"));
    const Look look{light_theme(), "en", {1280, 720}};
    expect_golden(stage::draw(film.at(core::Instant{}), look), "rest");
    expect_golden(stage::draw(film.at(core::Instant{6'100'000}), look), "in-flight");
    expect_golden(stage::draw(film.behind("message.lost"), look), "lost-response");
    Film crash(source_path("scenarios/loss/loss-acks1-crash.yaml"));
    expect_golden(stage::draw(crash.behind("node.crashed"), look), "crashed-leader");
}

}  // namespace
}  // namespace brokerscope::sim::scene
