// The code on the stage is the scenario's, and its mark is where the client is.

#include "sim/picture/stage/stage.h"
#include "tests/sim/picture/scene/film.h"
#include "tests/sim/picture/stage/reading.h"

#include <gmock/gmock.h>

namespace brokerscope::sim::scene {
namespace {

/// The lines, the marked line and what happens there, as a screen reader gets them.
std::string code_of(const Moment& moment, const std::string& node) {
    const DrawList list =
        stage::draw(moment, {light_theme(), "en", {1366, 700}},
                    {.shown = {stage::Layer::consumer_code, stage::Layer::producer_code}});
    const Entity* code = list.find("mark:code:" + node);
    return code != nullptr ? code->description : "(not drawn)";
}

TEST(ClientCode, follows_a_consumer_through_its_crash) {
    using testing::EndsWith;
    Film film(source_path("scenarios/basics/shop-3-commit.yaml"));
    EXPECT_EQ(code_of(film.at({}), "billing"),
              "for order in poll():;   charge(order);   commit(order.offset + 1). Line 1. Waiting");
    EXPECT_THAT(code_of(film.behind("record.taken", 2), "billing"), EndsWith("2. Working on #2"));
    EXPECT_THAT(code_of(film.behind("record.effect", 2), "billing"), EndsWith("2. Done with #2"));
    EXPECT_THAT(code_of(film.behind("commit.sent", 2), "billing"), EndsWith("3. Committing"));
    EXPECT_THAT(code_of(film.behind("node.crashed"), "billing"),
                EndsWith("2. Stopped here, before the commit"));
    EXPECT_THAT(code_of(film.behind("record.taken", 4), "billing"), EndsWith("2. Working on #3"));
    EXPECT_THAT(code_of(film.at(film.end()), "billing"), testing::HasSubstr("Line 1."));
}

TEST(ClientCode, has_the_commit_where_the_scenario_has_it) {
    const auto lines = [](const char* variant) {
        Film film(source_path("scenarios/duplicates/dup-crash-before-commit.yaml"), variant);
        const std::string code = code_of(film.at({}), "billing-1");
        return code.substr(0, code.find(". Line"));
    };
    EXPECT_EQ(lines(""),
              "orders = poll(); for order in orders:;   charge(order); commit(last.offset + 1)");
    EXPECT_EQ(lines("tell-first"),
              "orders = poll(); commit(last.offset + 1); for order in orders:;   charge(order)");
    EXPECT_EQ(lines("every-record"),
              "for order in poll():;   charge(order);   commit(order.offset + 1)");
    EXPECT_THAT(lines("inbox"),
                testing::HasSubstr("in one transaction:;     if insert(order.id):"));
}

TEST(ClientCode, shows_a_producers_settings_and_what_it_does_after_a_failure) {
    Film film(source_path("scenarios/basics/shop-4-retry.yaml"));
    const Moment failed = film.behind("batch.failed");
    EXPECT_THAT(
        code_of(failed, "shop"),
        testing::StartsWith("for order in orders:;   send(order); on failure: ignore. Line 3"));
    EXPECT_THAT(words_in(stage::draw(failed, {light_theme(), "en", {1366, 700}},
                                     {.shown = {stage::Layer::producer_code}}),
                         "node:shop"),
                testing::HasSubstr("retries=0 enable.idempotence=false"));
}

}  // namespace
}  // namespace brokerscope::sim::scene
