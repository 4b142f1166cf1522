// A run whose cluster keeps running.

#include "sim/lessons/model/load.h"
#include "sim/lessons/play/player.h"
#include "sim/picture/stage/stage.h"
#include "sim/screen/viewer/viewer.h"
#include "tests/sim/screen/viewer/runs.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

namespace brokerscope::sim {
namespace {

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
    const Continuation longer = continuation_of(*run, at.time, at.event);
    Playhead continued(run_of(longer.text));
    ASSERT_EQ(continued.recording().complaint(), "");
    Viewer().resume(continued, longer);
    EXPECT_EQ(continued.time(), original.time());
    EXPECT_EQ(continued.view().phase(), trace::Phase::story);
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

TEST(Continued, a_lesson_step_continues_with_its_cluster) { continue_steps(20); }
TEST(Continued, DISABLED_all_lesson_steps) { continue_steps(1); }

TEST(Continued, a_finished_scenario_takes_new_records) {
    const RunPtr run = library_run("dup-lost-response");
    const Continuation longer = continuation_of(*run, run->end(), trace::no_event);
    Playhead playhead(run_of(longer.text));
    Viewer viewer;
    viewer.resume(playhead, longer);
    const std::vector<Act> acts = viewer.aim(playhead).acts("node:shop");
    const auto send = std::ranges::find(acts, "send", &Act::id);
    ASSERT_TRUE(send != acts.end() && send->legal());
    const RunPtr more =
        Recording::act(playhead.recording(), playhead.time(), send->choices.front().action);
    EXPECT_EQ(more->report().counts.acked, 6);
}

TEST(ContinuedFile, opens_at_its_moment) {
    std::ostringstream file;
    file << std::ifstream(library_folder() + "/../tests/compat/4fb680f/sandbox/continued.yaml")
                .rdbuf();
    const Continuation saved = parse_continuation(file.str()).value_or(Continuation{});
    Playhead playhead(run_of(saved.text));
    Viewer().resume(playhead, saved);
    EXPECT_EQ(playhead.time(), core::Instant{200'416'641});
    EXPECT_EQ(playhead.recording().report().counts.acked, 6);

    const std::string text = library_run("dup-lost-response")->save();
    const Continuation second =
        parse_continuation(text + "# sandbox-continues 2 1 5 0 +keys\n").value_or(Continuation{});
    EXPECT_EQ(second.time, core::Instant{5});
    EXPECT_THAT(second.layers, testing::ElementsAre("+keys"));
    EXPECT_FALSE(parse_continuation(text + "# sandbox-continues 3 4 200000000 0\n"));
}

}  // namespace
}  // namespace brokerscope::sim
