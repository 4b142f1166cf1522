// The strip below a lesson's picture: what it tells of a run, and that it can be read.

#include "sim/tell/scene/recap.h"
#include "sim/tell/scene/stage.h"
#include "sim/tell/scene/stop_notes.h"
#include "tests/sim/tell/scene/film.h"
#include "tests/sim/tell/scene/strict_eye.h"
#include "tests/support/paths.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::sim::scene {
namespace {

std::string scenario_at(const char* path) { return source_path("scenarios/") + path; }

StopNotes notes_at(const Film& film, const Moment& moment, bool is_event,
                   std::string_view language = "en") {
    const Recording& run = film.recording();
    return {.happenings =
                recap({run.scenario(), run.store(), run.index(), run.flights(), run.harms()},
                      {.until = moment.view.last_event(), .is_event = is_event}, language)};
}

bool draws(const DrawList& list, std::string_view words) {
    return std::ranges::any_of(list.items,
                               [&](const Item& item) { return item.text.contains(words); });
}

Look strip_look(double width, const Theme& theme = light_theme()) {
    return {.theme = theme, .size = {width, notes_height({1366, 468}, theme)}};
}

TEST(Recap, the_event_of_the_stop_is_a_callout_below_its_node) {
    Film film(scenario_at("groups/group-zombie-gc.yaml"));
    const Moment moment = film.behind("node.paused");
    const DrawList above = stage(moment, {light_theme(), "en", {1366, 356}});
    const DrawList strip = stop_notes(notes_at(film, moment, true), strip_look(1366), &above);
    const Entity* callout = strip.find("mark:callout");
    ASSERT_NE(callout, nullptr);
    EXPECT_EQ(callout->name, "billing-1 is paused");
    EXPECT_TRUE(callout->bounds.contains(
        Point{above.find("node:billing-1")->bounds.centre().x, callout->bounds.centre().y}));
    EXPECT_TRUE(draws(strip, "billing-1 performs “charge” for #1, #2"));
    EXPECT_FALSE(draws(strip, "rejects")) << "that happens later";
}

TEST(Recap, the_end_of_a_cut_names_its_link) {
    Film film(scenario_at("durability/repl-kip320-consumer-skips.yaml"));
    const StopNotes notes = notes_at(film, film.behind("fault.ended"), true);
    EXPECT_TRUE(draws(stop_notes(notes, strip_look(1366)), "the cut ends: broker-1"));
}

TEST(Stage, a_rejected_call_does_not_wait_in_the_queue) {
    Film film(scenario_at("patterns/flow-peak-shaving.yaml"));
    EXPECT_TRUE(draws(stage(film.behind("call.refused"), {light_theme(), "en", {1366, 356}}),
                      "waiting 100 of 100"));
}

TEST(Recap, a_long_callout_drops_its_time_and_keeps_its_words) {
    const std::string text =
        "send() fails for 3952 records (#1 … #5000): no buffer space or metadata in a long while";
    const StopNotes notes{.happenings = {{.when = "1.000–5.999 s", .text = text, .weight = 1}}};
    EXPECT_TRUE(draws(stop_notes(notes, strip_look(682)), text));
}

TEST(Recap, the_callout_is_news_and_follows_the_text) {
    Film film(scenario_at("transactions/txn-coordinator-failover.yaml"));
    const Recording& run = film.recording();
    const auto callout = [&](const RecapSpan& span) {
        const auto lines = recap(
            {run.scenario(), run.store(), run.index(), run.flights(), run.harms()}, span, "en");
        return std::ranges::max(lines, {}, &Happening::weight).text;
    };
    const trace::EventId poll = film.behind("record.polled").view.last_event();
    EXPECT_TRUE(callout({.until = poll}).contains("committed"));
    EXPECT_TRUE(callout({.until = poll, .words = "a marker"}).contains("marker"));
    const trace::EventId late = film.behind("record.sent", 9).view.last_event();
    EXPECT_TRUE(
        callout({.until = late, .since = trace::EventId{late.value - 1}}).contains("send()"));
}

TEST(Recap, the_callout_does_not_point_through_another_node) {
    const StopNotes notes{.happenings = {{.text = "shop sends #1", .node = "shop", .weight = 1}}};
    DrawList above{.entities = {{.id = "node:shop", .bounds = {20, 20, 100, 80}}}};
    const std::size_t with_pointer = stop_notes(notes, strip_look(682), &above).items.size();
    above.entities.push_back({.id = "node:controller-1", .bounds = {20, 200, 100, 30}});
    const std::size_t without = stop_notes(notes, strip_look(682), &above).items.size();
    EXPECT_LT(without, with_pointer);
    EXPECT_EQ(without, stop_notes(notes, strip_look(682)).items.size());
}

TEST(Recap, shows_failures_that_leave_no_mark_on_the_stage) {
    struct Case {
        const char* file;
        const char* variant;
        const char* words;
    };
    for (const Case& one : {
             Case{"groups/group-zombie-gc.yaml", "", "rejects an offset commit"},
             Case{"duplicates/dup-lost-response.yaml", "idempotence", "does not append #3"},
             Case{"loss/loss-unhandled-failure.yaml", "alarmed", "raises an alarm"},
             Case{"loss/loss-unhandled-failure.yaml", "ignored", "gives up on"},
             Case{"durability/repl-unclean-election.yaml", "clean", "has no leader"},
         }) {
        Film film(scenario_at(one.file), one.variant);
        const StopNotes notes = notes_at(film, film.at(film.end()), false);
        EXPECT_TRUE(draws(stop_notes(notes, strip_look(682)), one.words)) << one.words;
    }
}

TEST(Recap, can_be_read_for_every_scenario) {
    for (const std::string& file : library_files()) {
        Film film(file);
        const Moment end = film.at(film.end());
        for (const std::string_view language : {"en", "zh"}) {
            StopNotes notes = notes_at(film, end, false, language);
            notes.tags = {{NoteTag::Kind::change, "acks=", "all"},
                          {NoteTag::Kind::harm, "lost", "4"}};
            for (const Theme* theme : {&light_theme(), &projector_theme()})
                for (const double width : {200.0, 682.0, 1366.0})
                    EXPECT_EQ(faults_of(stop_notes(notes, strip_look(width, *theme))),
                              std::vector<std::string>{})
                        << file << " " << language << " " << width;
        }
    }
}

TEST(RecordKeys, records_with_one_key_have_one_color_on_the_stage) {
    Film film(scenario_at("basics/order-by-key.yaml"), "round-robin");
    const Recording& run = film.recording();
    const RecordKeys keys = keys_of(run.scenario(), run.store());
    ASSERT_EQ(keys.names.size(), 5U);
    const auto key_of = [&](std::int64_t number) {
        return keys.records.at({*run.names().find("shop"), trace::RecordNumber{number}}).key;
    };
    EXPECT_EQ(key_of(1), key_of(6));
    EXPECT_NE(key_of(1), key_of(2));
    const auto stripes = [&](const RecordKeys* shown) {
        const DrawList list = stage(film.at(film.end()),
                                    {.theme = light_theme(), .size = {1366, 356}, .keys = shown});
        return std::ranges::count_if(list.items, [&](const Item& item) {
            return item.fill.colour == key_colour(key_of(2));
        });
    };
    EXPECT_GE(stripes(&keys) - stripes(nullptr), 12) << "six records, on two replicas each";
}

TEST(Stage, names_side_effects_in_chinese) {
    Film film(scenario_at("duplicates/dup-lost-response.yaml"));
    const DrawList list = stage(film.at(film.end()), {projector_theme(), "zh", {1366, 400}});
    EXPECT_TRUE(draws(list, "扣款"));
    EXPECT_FALSE(draws(list, "charge"));
    EXPECT_NE(list.find("mark:offsets:orders/0@broker-1"), nullptr);
}

}  // namespace
}  // namespace brokerscope::sim::scene
