// Released functions that the product itself no longer calls give the right values.

#include "sim/compat/fates.h"
#include "sim/compat/record_story.h"
#include "sim/run/committed_audit.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "sim/session/library.h"
#include "sim/session/recording.h"

#include <gmock/gmock.h>

namespace brokerscope::sim {
namespace {

using testing::HasSubstr;

scenario::Scenario library_scenario(const std::string& id, std::vector<std::string> sets = {}) {
    return scenario::load_file(find_scenario(id).value(), {.sets = std::move(sets)}).value();
}

RecordStory story_of(const scenario::Scenario& scenario, std::string_view record) {
    const auto run = Recording::make(scenario);
    TraceReader reader(run->store());
    const std::vector<scenario::Scenario> variants;
    return tell_records({reader, run->graph(), run->report(), run->scenario(), variants},
                        {parse_record(record, run->names()).value()}, "en");
}

Attempt first_attempt(const std::string& kind, const std::string& action) {
    const std::string faults = "faults=[{when: {message.sent: {api: Produce, kind: " + kind +
                               "}, nth: 3}, do: " + action + "}]";
    return story_of(library_scenario("dup-lost-response", {faults}), "shop/3")
        .records.at(0)
        .attempts.at(0);
}

TEST(ReleasedStory, an_attempt_says_what_a_fault_did_to_it) {
    const Attempt response = first_attempt("response", "lose");
    EXPECT_TRUE(response.answer_lost && !response.request_lost && !response.touched);
    const Attempt request = first_attempt("request", "lose");
    EXPECT_TRUE(!request.answer_lost && request.request_lost && !request.touched);
    const Attempt rejected = first_attempt("request", "{answer: NOT_ENOUGH_REPLICAS}");
    EXPECT_TRUE(!rejected.answer_lost && rejected.touched);
    for (const Attempt& attempt : {response, request, rejected}) EXPECT_EQ(attempt.fault, 0);
}

TEST(ReleasedStory, an_election_says_where_the_new_leader_starts) {
    const RecordStory story = story_of(library_scenario("loss-acks1-crash"), "shop/1");
    const Election& election = story.elections.at(0);
    EXPECT_GT(election.started.value().time, election.mark.time);
    EXPECT_GT(election.log_end, story.records.at(0).copies.at(0).offset);
}

TEST(ReleasedStory, names_a_segment_whose_directory_entry_was_lost) {
    EXPECT_FALSE(story_of(library_scenario("disk-dir-entry"), "shop/1").unnamed.empty());
    EXPECT_TRUE(story_of(library_scenario("disk-power-all"), "shop/1").unnamed.empty());
}

TEST(ReleasedStory, a_record_has_only_its_own_effects_when_its_offset_is_reused) {
    const RecordFacts facts = story_of(library_scenario("topic-recreated"), "shop/1").records.at(0);
    ASSERT_EQ(facts.effects.size(), 1u);
    EXPECT_GE(facts.effects.front().taken, facts.polled.at(0).mark.time);
}

TEST(ReleasedStory, a_phrase_is_whole_with_its_released_values) {
    EXPECT_EQ(
        say(Phrase::answer_lost, "en", {{"fault", "Fault 0"}, {"client", "shop"}}),
        "Fault 0 hits this very answer: it is lost with its connection, and shop never sees it.");
}

TEST(ReleasedCompare, serves_callers_of_both_releases) {
    sim::Run run(library_scenario("group-basics"));
    run.finish();
    const CommittedAudit audit(run.world(), run.invariants());
    CommittedOffsets wrong;
    wrong["billing"][{"orders", 0}] = core::Offset{4711};

    const std::vector<std::string> sentences = audit.compare(wrong);
    ASSERT_THAT(sentences, testing::Contains(HasSubstr("4711")));
    EXPECT_TRUE(audit.compare(wrong) == sentences);
    EXPECT_EQ(audit.compare(wrong).front().substr(1), sentences.front().substr(1));
    std::vector<std::string> seen;
    for (std::string& sentence : audit.compare(wrong)) seen.push_back(std::move(sentence));
    EXPECT_EQ(std::exchange(seen, {}), sentences);

    const std::vector<CommittedAudit::Difference> differences = audit.compare(wrong);
    EXPECT_EQ(differences.front().what, sentences.front());
    for (CommittedAudit::Difference& one : audit.compare(wrong)) seen.push_back(one.what);
    EXPECT_EQ(std::exchange(seen, {}), sentences);
    for (auto& [what, deposed] : audit.compare(wrong)) seen.push_back(deposed ? "" : what);
    EXPECT_EQ(seen, sentences);
    const auto [what, deposed] = audit.compare(wrong).front();
    EXPECT_EQ(what, sentences.front());
}

TEST(Fates, only_records_that_ended_otherwise_differ) {
    const Fates first{{"shop/1", {1, {{"charge", 1}}}}, {"shop/2", {2, {{"charge", 2}}}}};
    const Fates second{{"shop/1", {1, {{"charge", 1}}}}, {"shop/2", {1, {}}}, {"shop/3", {1, {}}}};
    const std::vector<Difference> found = differences_of(first, second);
    ASSERT_EQ(found.size(), 2u);
    EXPECT_EQ(found[0].record, "shop/2");
    EXPECT_EQ(found[0].first.effects.at("charge"), 2);
    EXPECT_EQ(found[1].record, "shop/3");
    EXPECT_EQ(found[1].first, Fate{});
}

TEST(Fates, differences_are_sorted_by_number) {
    const Fates some{{"shop/10", {1}}, {"shop/7", {1}}, {"app/12", {1}}};
    std::vector<std::string> names;
    for (const Difference& row : differences_of(some, {})) names.push_back(row.record);
    EXPECT_EQ(names, (std::vector<std::string>{"app/12", "shop/7", "shop/10"}));
}

}  // namespace
}  // namespace brokerscope::sim
