// Texts of lessons: values, links, and what is said about bad ones.

#include "sim/judge/view/view_timeline.h"
#include "tests/sim/lessons/lessons.h"
#include "tests/support/paths.h"

namespace brokerscope::sim::lesson {
namespace {

/// The caption at the `nth` event of a kind in the lesson's run.
std::string at(std::string_view text, trace::EventId event, std::string_view language = "en") {
    const auto caption = parse_caption(text);
    if (!caption) return caption.error();
    const Recording& recording = *the_prepared()->runs[0];
    const StandingRun run(recording, event);
    return plain(runs_of(*caption, &run.cursor, the_glossary(), language));
}

trace::EventId at_stop(std::size_t step) { return the_prepared()->steps[step].stop->event; }

TEST(Caption, values_are_those_of_the_cluster_at_the_cursor) {
    EXPECT_EQ(at("leader {leader(orders/0)}, isr {isr(orders/0)}", at_stop(0)),
              "leader broker-1, isr broker-1, broker-2, broker-3");
    EXPECT_EQ(
        at("{leo(orders/0)} {leo(orders/0) - 1} {hw(orders/0) + 2} {epoch(orders/0)}", at_stop(0)),
        "3 2 5 0");
    EXPECT_EQ(at("{leo(broker-2, orders/0)}", at_stop(3)), "6");
    EXPECT_EQ(at("{position(billing, orders/0)}", at_stop(3)), "6");
    EXPECT_EQ(at("{offset(shop/3)} {offset(shop/5)}", at_stop(0)), "2 —");
}

TEST(Caption, a_comparison_tells_of_the_run_at_the_right_too) {
    const Recording& recording = *the_prepared()->runs[0];
    const StandingRun later(recording, at_stop(3));
    StandingRun run(recording, at_stop(0));
    const auto caption = parse_caption("{leo(orders/0)}, {right: leo(orders/0) + 1}");
    ASSERT_TRUE(caption) << caption.error();
    EXPECT_EQ(plain(runs_of(*caption, &run.cursor, the_glossary(), "en")), "3, —");
    run.cursor.beside = &later.cursor;
    EXPECT_EQ(plain(runs_of(*caption, &run.cursor, the_glossary(), "en")), "3, 7");
}

TEST(Caption, counts_are_of_what_has_happened_so_far) {
    EXPECT_EQ(at("{count(retries)} {count(dup-log)}", at_stop(0)), "0 0");
    EXPECT_EQ(at("{count(retries)} {count(dup-log)}", at_stop(1)), "1 0");
    EXPECT_EQ(at("{count(dup-log)} {count(dup-effect, charge)}", at_stop(2)), "1 0");
    EXPECT_EQ(at("{count(dup-log)} {count(dup-effect, charge)} {count(acked, shop)}", at_stop(3)),
              "1 1 5");
}

TEST(Caption, a_group_has_its_committed_offset_and_its_lag) {
    const std::string file = source_path("scenarios/duplicates/dup-crash-before-commit.yaml");
    const auto prepared = prepare(load_lessons(read_file(file), file)->front());
    ASSERT_TRUE(prepared) << prepared.error();
    const Recording& recording = *(*prepared)->runs[0];
    TraceReader reader(recording.store());
    ViewTimeline timeline(reader);
    const auto told = [&](trace::EventId event) {
        const Cursor cursor{recording, timeline.seek(event)};
        return plain(runs_of(*parse_caption("{committed(billing, orders/0)} {lag(billing)}"),
                             &cursor, the_glossary(), "en"));
    };
    EXPECT_EQ(told(reader.at(0).id), "— —");
    EXPECT_EQ(told(reader.at(reader.size() - 1).id), "5 0");
}

TEST(Caption, a_share_consumer_has_no_position) {
    const std::string file = source_path("scenarios/groups/share-lock-expires.yaml");
    const auto prepared = prepare(load_lessons(read_file(file), file)->front());
    ASSERT_TRUE(prepared) << prepared.error();
    const Recording& recording = *(*prepared)->runs[0];
    TraceReader reader(recording.store());
    const StandingRun run(recording, reader.at(reader.size() - 1).id);
    const auto caption =
        parse_caption("{position(billing-1, orders/0)} {committed(billing, orders/0)}");
    ASSERT_TRUE(caption) << caption.error();
    EXPECT_EQ(plain(runs_of(*caption, &run.cursor, the_glossary(), "en")), "— 3");
}

TEST(Caption, links_carry_their_term_and_its_name) {
    const auto caption = parse_caption("The [[high-watermark]] and the [[isr|set]].");
    ASSERT_TRUE(caption);
    const Runs english = runs_of(*caption, nullptr, the_glossary(), "en");
    ASSERT_EQ(english.size(), 5u);
    EXPECT_EQ(english[1], (TextRun{"high watermark", "high-watermark"}));
    EXPECT_EQ(english[3], (TextRun{"set", "isr"}));
    EXPECT_EQ(plain(runs_of(*caption, nullptr, the_glossary(), "zh")), "The 高水位 and the set.");
}

TEST(Caption, what_is_wrong_is_said) {
    const auto fault = [](std::string_view text) {
        const auto caption = parse_caption(text);
        return caption ? std::string() : caption.error();
    };
    EXPECT_EQ(fault("{leo(orders/0)"), "{ is not closed");
    EXPECT_EQ(fault("}"), "} has no matching {");
    EXPECT_EQ(fault("{loe(orders/0)}"), "unknown value \"loe\", did you mean \"leo\"?");
    EXPECT_EQ(fault("{leo(orders)}"), "leo: \"orders\" is not a partition such as orders/0");
    EXPECT_EQ(fault("{leo(orders/0) * 2}"),
              "\"* 2\" is not supported: a value can only be followed by + or - and an integer");
    EXPECT_EQ(fault("{committed(orders/0)}"), "committed: takes a group and a partition");
    EXPECT_EQ(fault("{lag()}"), "lag: takes a group");
    EXPECT_EQ(fault("{leader(orders/0) + 1}"),
              "leader is not a number, so it cannot be used with + or -");
    EXPECT_EQ(fault("[[No]]"), "\"No\" is not a glossary ID such as high-watermark");
}

}  // namespace
}  // namespace brokerscope::sim::lesson
