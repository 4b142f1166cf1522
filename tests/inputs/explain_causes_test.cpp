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

std::string summary_of(const std::string& scenario) {
    const Output output = run_brokerscope("explain --json " + scenario + " 2>/dev/null");
    return nlohmann::json::parse(output.text).at("summary");
}

TEST(ExplainCauses, the_marker_that_decided_a_transaction_is_named) {
    EXPECT_THAT(summary_of("txn-late-marker"),
                testing::HasSubstr("marker at offset 3 of ledger/0 committed bank/3"));
}

TEST(ExplainCauses, offsets_in_the_transaction_prevent_a_second_output) {
    EXPECT_THAT(summary_of("eos-offsets-outside"),
                testing::HasSubstr("commit: in-transaction for billing prevents it"));
}

}  // namespace
}  // namespace brokerscope::test
