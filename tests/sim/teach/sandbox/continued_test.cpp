// A lesson step or a scenario that continues as a sandbox.
#include "sim/scenario/load.h"
#include "sim/session/library.h"
#include "sim/teach/lesson/model/load.h"
#include "sim/teach/lesson/play/player.h"
#include "sim/teach/sandbox/continued/continued_screen.h"
#include "sim/tell/stage/stage.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <random>

namespace brokerscope::sim::sandbox {

namespace {

using testing::HasSubstr;
using RunPtr = std::shared_ptr<const Recording>;

bool always() { return true; }

RunPtr library_run(const std::string& id) {
    return Recording::make(scenario::load_file(find_scenario(id).value()).value());
}

/// Presses only what the picture or a menu shows, and does the host's work.
struct Visitor {
    explicit Visitor(const Continuation& from) : screen(from, record(from, always).value()) {}
    Visitor(const RunPtr& run, core::Instant time)
        : Visitor(continuation_of(*run, Playhead(run).position_at(time), {})) {}

    scene::DrawList picture() const { return screen.draw(scene::light_theme(), "en", {1366, 604}); }
    std::string about(const std::string& id) const {
        const scene::DrawList list = picture();
        const scene::Entity* found = list.find(id);
        return found == nullptr ? "" : found->name + " " + found->description;
    }
    Request serve(const std::string& entity) {
        const Request request = screen.press(entity);
        if (request == Request::rerun) screen.show_run(record(screen.wanted(), always));
        if (request == Request::explain)
            screen.show_story(
                story_of(screen.scenario_text(), screen.focus().value_or(Focus{}), "en", always),
                "en");
        return request;
    }
    void press(std::initializer_list<std::string> entities) {
        for (const std::string& entity : entities) {
            EXPECT_NE(about(entity), "") << entity << " is not on the screen";
            serve(entity);
        }
    }
    void choose(std::string_view text) {
        for (const Menu::Entry& entry : screen.menu("en").entries)
            if (entry.text.contains(text)) return void(serve(entry.entity));
        ADD_FAILURE() << "no entry has " << text;
    }
    void watch() {
        for (int i = 0; i < 10'000 && screen.status().is_moving; ++i) screen.advance(1);
    }

    ContinuedScreen screen;
};

/// After the run has settled, messages and the times of restarts may differ.
std::set<std::string> things_at(Playhead& playhead, bool is_exact) {
    std::set<std::string> things;
    for (const scene::Entity& one :
         stage::draw(playhead.moment(), {scene::light_theme(), "en", {1366, 500}}).entities)
        if (is_exact || one.kind == scene::EntityKind::partition)
            things.insert(one.id + ": " + one.description);
    return things;
}

void expect_same_cluster(const RunPtr& run, Position at) {
    Playhead original(run);
    original.seek(at);
    const auto saved =
        parse_continuation(saved_text(continuation_of(*run, at, {}))).value_or(Continuation{});
    const Recorded made = record(saved, always);
    ASSERT_TRUE(made.has_value()) << made.error();
    Playhead continued(*made);
    continued.seek(ContinuedScreen(saved, *made).playhead().position());
    EXPECT_EQ(continued.time(), original.time());
    const bool is_exact = original.view().phase() == trace::Phase::story;
    std::vector<std::string> differences;
    std::ranges::set_symmetric_difference(things_at(original, is_exact),
                                          things_at(continued, is_exact),
                                          std::back_inserter(differences));
    EXPECT_THAT(differences, testing::IsEmpty());
}

void continue_steps(std::size_t every) {
    const lesson::Library library = lesson::load_library(library_folder());
    for (std::size_t i = 0; i < library.lessons.size(); i += every) {
        lesson::LessonPlayer player(lesson::prepare(library.lessons[i]).value());
        for (std::size_t step = 0; step < player.lesson().steps.size(); ++step) {
            SCOPED_TRACE(fmt::format("{} step {}", player.lesson().id, step + 1));
            player.stand_at(step);
            const lesson::Target target = player.target();
            expect_same_cluster(target.recording, {target.stop.event, target.stop.time});
        }
    }
}

void press_at_random(std::size_t every, int presses) {
    const std::vector<LibraryEntry> entries = list_library(library_folder());
    for (std::size_t i = 0; i < entries.size(); i += every) {
        SCOPED_TRACE(entries[i].id);
        std::mt19937_64 random(i);
        const RunPtr run = library_run(entries[i].id);
        const core::Instant time{run->end().ns / 8 * static_cast<std::int64_t>(random() % 9)};
        expect_same_cluster(run, Playhead(run).position_at(time));
        Visitor user(run, time);
        for (int press = 0; press < presses; ++press) {
            std::vector<std::string> ids;
            for (const Menu::Entry& entry : user.screen.menu("en").entries)
                ids.push_back(entry.entity);
            const bool has_menu = !ids.empty();
            for (const scene::Entity& one :
                 (press % 2 == 0 ? user.picture()
                                 : user.screen.draw_upright(scene::light_theme(), "zh", 390))
                     .entities)
                if (!has_menu && one.id.starts_with("button:") != user.screen.status().is_aiming &&
                    one.id != "button:explain")
                    ids.push_back(one.id);
            const std::string id = ids.at(random() % ids.size());
            user.serve(id);
            EXPECT_THAT(user.about("mark:callout"),
                        testing::Not(HasSubstr("change is not possible")))
                << id;
            user.screen.advance(2);
        }
    }
}

TEST(Continued, a_lesson_step_continues_with_its_cluster) { continue_steps(20); }
TEST(Continued, DISABLED_all_lesson_steps) { continue_steps(1); }
TEST(Continued, whatever_it_offers_can_be_done) { press_at_random(30, 20); }
TEST(Continued, DISABLED_all_scenarios) { press_at_random(1, 20); }

TEST(Continued, a_finished_scenario_takes_new_records_and_faults) {
    const RunPtr run = library_run("dup-lost-response");
    Visitor user(run, run->end());
    user.press({"button:drop-response", "node:shop"});
    user.watch();
    user.press({"button:send"});
    user.watch();
    EXPECT_THAT(user.about("mark:score"), HasSubstr("acked 6, lost 0, duplicated 2"));
    user.press({"button:explain"});
    EXPECT_THAT(user.about("mark:callout"), HasSubstr("Record #6 of shop"));
    user.press({"button:dismiss", "button:more"});
    user.choose("enable.idempotence=true");
    user.watch();
    EXPECT_THAT(user.about("mark:score"), HasSubstr("acked 6, lost 0, duplicated 0"));
    user.press({"button:undo", "button:undo"});
    EXPECT_THAT(user.about("mark:score"), HasSubstr("acked 5, lost 0, duplicated 1"));
}

TEST(Continued, a_fault_lasts_until_the_user_ends_it_and_survives_saving) {
    Visitor user(library_run("dup-lost-response"), core::Instant{});
    user.press({"button:crash", "node:broker-2"});
    for (int minute = 0; minute < 5; ++minute) {
        user.watch();
        user.press({"button:play"});
    }
    user.watch();
    EXPECT_GT(user.screen.status().now, core::Instant{} + headroom);
    Visitor later(parse_continuation(user.screen.saved_text()).value_or(Continuation{}));
    EXPECT_EQ(later.screen.status().now, user.screen.status().now);
    EXPECT_THAT(later.about("node:broker-2"), HasSubstr("crashed"));
    later.press({"button:restart", "node:broker-2"});
    later.watch();
    EXPECT_EQ(later.about("node:broker-2"), "broker-2 up");
}

TEST(Continued, an_action_in_the_past_replaces_the_later_ones) {
    Visitor user(library_run("dup-lost-response"), core::Instant{core::milliseconds(300).ns});
    user.press({"button:crash", "node:broker-2"});
    user.serve("button:start");
    user.press({"button:crash", "node:broker-3"});
    user.watch();
    EXPECT_EQ(user.about("node:broker-2"), "broker-2 up");
    EXPECT_THAT(user.about("node:broker-3"), HasSubstr("crashed"));
}

TEST(Continued, one_more_record_of_a_transactional_producer_has_its_own_transaction) {
    const RunPtr run = library_run("txn-basics");
    Visitor user(run, run->end());
    user.press({"button:send"});
    EXPECT_THAT(user.about("mark:callout"), HasSubstr("Send one more record"));
}

TEST(Continued, a_canceled_action_changes_nothing) {
    Visitor user(library_run("dup-lost-response"), core::Instant{core::milliseconds(300).ns});
    const std::string before = user.screen.saved_text();
    ASSERT_EQ(user.screen.press("button:send"), Request::rerun);
    EXPECT_EQ(user.screen.press("button:cancel"), Request::stop_work);
    EXPECT_EQ(user.screen.saved_text(), before);
    EXPECT_FALSE(user.screen.status().can_undo);
}

TEST(ContinuedFile, keeps_its_behavior_level_through_actions) {
    const RunPtr run = library_run("dup-lost-response");
    Continuation from =
        continuation_of(*run, Playhead(run).position_at(core::Instant{200'000'000}), {});
    const std::string first_version = from.scenario + "# sandbox-continues 1 200000000 0\n";
    EXPECT_EQ(parse_continuation(first_version).value().behavior_level,
              core::BehaviorLevel::release_0_3);
    EXPECT_FALSE(parse_continuation(from.scenario + "# sandbox-continues 2 99 200000000 0\n"));

    from.behavior_level = core::BehaviorLevel::release_0_1;
    Visitor user(parse_continuation(saved_text(from)).value());
    user.press({"button:crash", "node:broker-1"});
    const Visitor later(parse_continuation(user.screen.saved_text()).value());
    const Recording& again = later.screen.playhead().recording();
    EXPECT_EQ(again.scenario().cluster.fixes.behavior_level(), from.behavior_level);
    EXPECT_EQ(again.hash(), user.screen.playhead().recording().hash());
}

}  // namespace

}  // namespace brokerscope::sim::sandbox
