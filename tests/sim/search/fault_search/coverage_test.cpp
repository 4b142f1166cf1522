// Whom and what a search hits, and what a pass says about that.

#include "sim/search/fault_search/protocol_steps.h"
#include "sim/search/sweep/step_words.h"
#include "tests/inputs/command_folder.h"

#include <nlohmann/json.hpp>

namespace brokerscope::test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

class SearchCoverage : public CommandFolder {
protected:
    SearchCoverage() {
        shell("cp " + input_file("search") + "/*.yaml .");
        write("one.yaml", R"(scenario: one
title: One order
cluster: {config: {min.insync.replicas: 2}, topics: {orders: {replication.factor: 3}}}
clients: {shop: {on.restart: resend, send: {topic: orders, count: 1}}}
expect: {lost-acked: 0}
)");
    }

    nlohmann::json json_of(const std::string& sweep) const {
        run(sweep + " -q --out result.json");
        return nlohmann::json::parse(shell("cat result.json; rm result.json").text);
    }
};

TEST_F(SearchCoverage, a_busy_topic_does_not_take_all_the_faults) {
    const Output found = run("sweep quiet-weak-topic.yaml --faults one-broker --seeds 121..220 -v");
    EXPECT_THAT(found.text, HasSubstr("then broker-power-loss at acknowledged-on-leader-only"));
    EXPECT_THAT(found.text, HasSubstr("lost-acked is broken"));
}

TEST_F(SearchCoverage, the_controller_is_the_whole_quorum) {
    for (const std::string variant : {"", " --variant other-controller"})
        EXPECT_THAT(
            run("sweep controller-down.yaml --faults network --seeds 1..10 -v" + variant).text,
            HasSubstr("lost-acked found"));
}

TEST_F(SearchCoverage, a_rack_takes_its_controllers_with_it) {
    const std::string sweep =
        "sweep kraft-two-sites --faults one-rack --set faults=[] --set 'expect={}' --print 1";
    EXPECT_THAT(run(sweep).text, ContainsRegex("power-loss: .*broker-., broker-., controller-"));
}

TEST_F(SearchCoverage, every_operation_and_error_has_an_effect) {
    const auto kinds = json_of("sweep one.yaml --faults operations,errors --seeds 1..30")
                           .at("scenarios")[0]["fault_search"]["by_kind"];
    for (const char* kind : {"partition-elect", "partition-reassign", "controller-shutdown",
                             "message-error", "message-fatal-error"})
        EXPECT_TRUE(kinds.contains(kind)) << kind << kinds;
}

TEST_F(SearchCoverage, only_a_whole_exhaustive_search_rules_out_single_faults) {
    const std::string sweep = "sweep one.yaml --exhaustive --faults ";
    const Output whole = run(sweep + "clients");
    EXPECT_EQ(whole.exit, 0);
    EXPECT_THAT(whole.lines.front(), ContainsRegex("[0-9]+ single faults .* will take about"));
    EXPECT_THAT(whole.text, ContainsRegex("No single fault of these kinds, at any of [0-9]+ steps, "
                                          "violates lost-acked with seed 1"));
    for (const std::string rest :
         {"clients --seeds 1..3", "one-broker --set clients.shop.producer.acks=1"})
        EXPECT_THAT(run(sweep + rest).text,
                    testing::AllOf(HasSubstr("Tried "), Not(HasSubstr("No single fault"))));
    EXPECT_EQ(run("sweep one.yaml --exhaustive").exit, 2);
}

TEST(SearchTable, has_words_for_every_step) {
    for (const std::string_view name : sim::protocol_step_names)
        EXPECT_TRUE(std::ranges::any_of(sim::protocol_step_words, [&](const auto& row) {
            return row.first == name;
        })) << name;
}

TEST_F(SearchCoverage, storms_are_counted_in_text_json_and_html_and_add_up_from_shards) {
    const std::string sweep = "sweep narrow-windows.yaml --faults network --seeds 5001..5004";
    const Output whole = run(sweep + " --out whole.json --html whole.html");
    EXPECT_THAT(whole.text, ContainsRegex("Ran 4 storms with [0-9]+ faults"));
    EXPECT_THAT(whole.text, ContainsRegex("Never tried: disk faults, .*client failures"));
    const auto coverage = nlohmann::json::parse(read("whole.json")).at("coverage");
    EXPECT_EQ(coverage["storms"], 4);
    EXPECT_GT(coverage["faults"], 40);
    EXPECT_EQ(coverage["single_faults"]["tried"], 0);
    EXPECT_GT(coverage["single_faults"]["possible"], 100);
    run(sweep + " --shard 1/2 --out a.json");
    run(sweep + " --shard 2/2 --out b.json");
    run("merge b.json a.json --out merged.json --html merged.html");
    EXPECT_EQ(read("merged.json"), read("whole.json"));
    EXPECT_EQ(read("merged.html"), read("whole.html"));
    EXPECT_THAT(read("whole.html"), HasSubstr(">Storms</th>"));
    EXPECT_THAT(read("whole.html"), HasSubstr(": a Produce request is in flight</th>"));
}

TEST_F(SearchCoverage, a_shrunk_storm_has_a_few_faults_and_still_fails) {
    shell("cp " + source_path("tests/sim/search/fault_search/anomalies/kip-966.yaml") + " .");
    EXPECT_THAT(run("sweep kip-966.yaml --faults one-broker,network,clients,operations,errors "
                    "--seeds 138 --save out -v")
                    .text,
                ContainsRegex("a storm of [3-9][0-9] faults"));
    EXPECT_LE(std::stoi(shell("cat out/*.yaml | grep -c 'do:'").text), 8);
    EXPECT_EQ(run("run out/*.yaml").exit, 3);
}

}  // namespace
}  // namespace brokerscope::test
