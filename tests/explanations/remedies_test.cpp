// `explain` loses no fix: every change that it can propose gives a valid scenario.

#include "sim/explain/remedy/fixes.h"
#include "sim/explain/rerun/delivery.h"
#include "sim/scenario/load.h"
#include "sim/scenario/write/writer.h"
#include "sim/search/generate/ordinary_scenario.h"
#include "tests/explanations/explain_command.h"
#include "tests/support/pipeline_scenario.h"

#include <fmt/ranges.h>

#include <ranges>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

sim::cause::Leads every_lead() {
    sim::cause::Leads leads{.symptoms = sim::cause::symptom::any, .clues = {"two-groups"}};
    for (const sim::cause::Remedy& row : sim::cause::remedies())
        for (const auto clue : std::views::split(row.clues, '|'))
            leads.clues.emplace(clue.begin(), clue.end());
    return leads;
}

void expect_valid_changes(const sim::scenario::Scenario& scenario) {
    const std::string text = sim::scenario::to_yaml(scenario);
    const sim::cause::ScenarioSettings settings(scenario);
    for (const sim::cause::Changes& candidate : changes_for(settings, every_lead()))
        for (const sim::cause::Change& change : candidate) {
            const sim::cause::Options options = sim::cause::options_of({change});
            const auto changed = sim::scenario::load(text, scenario.id, {.sets = options});
            EXPECT_TRUE(changed) << fmt::format("{} | {} | {}",
                                                change.remedy != nullptr ? change.remedy->id : "",
                                                changed.error().lines().front(), options);
        }
}

TEST(Remedies, an_aborted_record_that_is_no_longer_repeated_is_no_lost_delivery) {
    using enum sim::RecordEnd;
    const auto report_with = [](sim::RecordEnd end) {
        sim::Report report;
        sim::AccountEntry& entry = report.account.emplace_back();
        entry.total = entry.ends.at(std::to_underlying(end)).count = 1;
        return report;
    };
    const auto is_no_less = [&](sim::RecordEnd before, sim::RecordEnd after) {
        return sim::cause::delivers_no_less({}, report_with(before), report_with(after));
    };
    EXPECT_TRUE(is_no_less(repeated, done_but_aborted));
    EXPECT_FALSE(is_no_less(once, done_but_aborted));
    EXPECT_FALSE(is_no_less(repeated, unprocessed));
}

TEST(Remedies, each_change_gives_a_valid_scenario) {
    for (const char* folder : {"scenarios", "tests/inputs/files/explain"})
        for (const auto& file : std::filesystem::recursive_directory_iterator(source_path(folder)))
            if (file.path().extension() == ".yaml")
                if (const auto scenario = sim::scenario::load_file(file.path()))
                    expect_valid_changes(*scenario);
    for (const std::uint64_t seed : property_seeds(20))
        for (const std::string& text :
             {PipelineScenario(seed, true).text(), sim::ordinary_scenario(seed)})
            expect_valid_changes(sim::scenario::load(text, "random").value());
}

std::string fix_for(const std::string& arguments) {
    return explained_as_json(arguments).value("fix", "");
}

TEST(Remedies, reach_into_short_forms_and_apply_client_by_client) {
    EXPECT_THAT(fix_for("eight-threads.yaml"),
                testing::StartsWith(
                    "Give each key to one worker of billing. Other faults can still cause"));
    EXPECT_THAT(fix_for("crash-behind-a-processor.yaml"),
                HasSubstr("Make billing store each record's ID"));
}

TEST(Remedies, include_what_the_application_did_wrong) {
    EXPECT_THAT(fix_for("queue-survives-rebalance.yaml"),
                HasSubstr("finish its records before it polls"));
    EXPECT_THAT(fix_for("commit-without-epoch.yaml"), HasSubstr("commit the leader epoch"));
    EXPECT_THAT(fix_for("no-key-no-order.yaml"), HasSubstr("Give the records of app a key"));
}

TEST(Remedies, a_missed_count_gets_an_example_and_keeps_the_repeats_that_it_expects) {
    const auto told = explained_as_json("expired-before-restart.yaml");
    EXPECT_THAT(told.value("cause", ""), HasSubstr("Retention deleted"));
    EXPECT_EQ(told["fix"], "Set retention.ms=604800000 on topic prices.");
}

TEST(Remedies, two_changes_that_close_the_gap_come_before_one_that_only_moves_it) {
    EXPECT_THAT(fix_for("../screen/chain.yaml"),
                testing::StartsWith("Set isolation.level=read_committed on mailer. Make invoicer "
                                    "commit its offsets and its results in one transaction."));
}

TEST(Remedies, a_missing_kafka_fix_is_an_upgrade) {
    EXPECT_THAT(fix_for("repl-join-isr-early"), HasSubstr("Upgrade to Kafka 2.0.1 (KAFKA-7128)"));
}

}  // namespace
}  // namespace brokerscope::test
