#include "tests/inputs/input_files.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

namespace brokerscope::test {
namespace {

TEST(ExplainCauses, an_early_acknowledgment_is_not_blamed_for_the_loss_of_a_committed_record) {
    const Output output = run_brokerscope(
        "explain --json " + input_file("committed-then-corrupted.yaml") + " 2>/dev/null");
    const std::string summary = nlohmann::json::parse(output.text).at("summary");
    EXPECT_THAT(summary, testing::HasSubstr("a bit flipped"));
    EXPECT_THAT(summary, testing::Not(testing::HasSubstr("before it was committed")));
}

}  // namespace
}  // namespace brokerscope::test
