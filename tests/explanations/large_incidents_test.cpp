// Incidents of realistic size, whose reruns do not all fit into the budget.

#include "tests/explanations/explain_command.h"

namespace brokerscope::test {

namespace {

TEST(LargeIncidents, a_cause_agrees_with_the_table_of_reruns) {
    EXPECT_THAT(on_one_line(explained("real-size.yaml --full")),
                testing::HasSubstr("Cause: a shutdown of broker-3 and a shutdown of broker-2."));
}

TEST(LargeIncidents, a_fault_after_the_harm_is_no_cause) {
    const nlohmann::json told = explained_as_json("statefulset-roll.yaml");
    EXPECT_EQ(told.at("needed_faults"), nlohmann::json({0, 1}));
    EXPECT_THAT(told.dump(), testing::Not(testing::HasSubstr("could not be rerun")));
}

}  // namespace

}  // namespace brokerscope::test
