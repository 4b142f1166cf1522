// A saved sandbox continues where it was, unless its scenario was edited.

#include "sim/screen/sandbox/model/saved_sandbox.h"
#include "sim/screen/sandbox/model/script_json.h"
#include "tests/sim/screen/sandbox/player.h"

namespace brokerscope::tests {
namespace {

using namespace sim::sandbox;

class SandboxFile : public testing::Test, public SandboxPlayer {};

TEST_F(SandboxFile, reopens_at_its_cursor_with_its_reassignments_and_its_future) {
    press({"button:brokers:+"});
    wait(6);
    controls.set_value("a\n# sandbox-script 客户\u2028");
    press({"button:replicas:+", "button:send:producer-1"});
    wait(20);
    press({"button:crash", "node:broker-1", "button:rewind"});
    const std::string file = saved_text(controls.sandbox().saved());
    EXPECT_TRUE(sim::scenario::load(file, "saved.yaml"));
    const auto saved = parse_saved(file);
    ASSERT_TRUE(saved);
    Controls reopened;
    reopened.open(saved->script, saved->now, saved->live);
    EXPECT_EQ(saved_text(reopened.sandbox().saved()), file);
    EXPECT_EQ(history_of(reopened.sandbox().run()), history_of(run()));
}

TEST_F(SandboxFile, has_exactly_the_records_of_the_score_after_producers_were_replaced) {
    press({"button:acks:all"});
    wait(10);
    press({"button:sending:by-hand"});
    wait(30);
    const sim::Report report = saved_report();
    ASSERT_EQ(report.account.size(), 1U);
    EXPECT_EQ(report.account.front().total, score("sent"));
    EXPECT_EQ(report.account.front()[sim::RecordEnd::once].count, score("processed"));
}

TEST_F(SandboxFile, a_rebalance_after_a_new_partition_names_the_topic) {
    press({"button:consumers:+"});
    wait(20);
    press({"button:partitions:+"});
    std::string seen;
    for (int tenth = 0; tenth < 120; ++tenth) {
        controls.advance(0.1);
        seen += texts();
    }
    EXPECT_TRUE(seen.contains("the topics changed"));
    EXPECT_FALSE(seen.contains("joined)"));
}

TEST(SandboxLink, of_every_version_has_the_same_commands) {
    const auto link = [](const std::string& head) {
        return "{" + head +
               R"("brokers":2,"found":[],"seed":1,"steps":[],)"
               R"("topics":[[[2,2,1,"1",false,"after"],1,[1]]]})";
    };
    for (const char* head : {R"("version":3,)", R"("version":4,"behavior_level":2,)"})
        EXPECT_EQ(script_text(parse_script(link(head)).value()),
                  script_text(parse_script(link("")).value()));
    const std::string later = link(R"("version":6,)");
    EXPECT_FALSE(parse_script(later));
    EXPECT_TRUE(is_later_script(later));
}

TEST_F(SandboxFile, survives_an_editor_but_not_an_edit) {
    press({"button:crash", "node:broker-1"});
    std::string file = saved_text(controls.sandbox().saved());
    std::string windows = "\xEF\xBB\xBF# For Monday's class\r\n\r\n";
    for (const char sign : file) windows += sign == '\n' ? "\r\n" : std::string(1, sign);
    EXPECT_TRUE(parse_saved(windows));
    EXPECT_TRUE(parse_saved(file.substr(0, file.size() - 1)));
    EXPECT_FALSE(parse_saved(file.substr(0, file.size() - 9)));
    EXPECT_FALSE(parse_saved(file + "variants: [{name: mine}]\n"));
    EXPECT_FALSE(parse_saved(file.replace(file.find("acks: 1"), 7, "acks: 0")));
    EXPECT_FALSE(parse_saved(controls.sandbox().scenario_text()));
}

}  // namespace
}  // namespace brokerscope::tests
