// Awkward scenario files, given to the command.

#include "tests/inputs/input_files.h"
#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class ScenarioText : public testing::Test {
protected:
    /// Runs the command in a folder that has a copy of the sample `file`.
    Output run(const std::string& command, const std::string& file, const std::string& more = "") {
        if (std::filesystem::exists(input_file(file)))
            std::filesystem::copy_file(input_file(file), folder_.path() + "/" + file,
                                       std::filesystem::copy_options::skip_existing);
        return run_brokerscope(command + " " + file + " " + more, folder_.path());
    }

private:
    TemporaryFolder folder_;
};

TEST_F(ScenarioText, an_unclosed_quote_is_bad_input) {
    const Output output = run("run", "unclosed-quote.yaml");
    EXPECT_EQ(output.exit, 2);
    EXPECT_THAT(output.text, HasSubstr("unclosed-quote.yaml:6:8: this quote is never closed"));
}

TEST_F(ScenarioText, shown_control_characters_run_the_same) {
    for (const char* file : {"control-character.yaml", "escapes.yaml"}) {
        const std::string set = R"( --set 'clients.shop.send.key="\x7f\_\0"' )";
        const Output original = run("run", file, set + "--json");
        ASSERT_EQ(original.exit, 0) << original.text;
        for (const char* format : {"> shown", "--json > shown"}) {
            ASSERT_EQ(run("show", file, set + format).exit, 0);
            EXPECT_EQ(run("run", "shown", "--json").text, original.text) << file << format;
        }
    }
}

TEST_F(ScenarioText, a_control_character_can_be_compared_and_shrunk) {
    const std::string file = "control-character.yaml";
    const Output compared = run("run", file, "--compare clients.shop.producer.acks=1");
    EXPECT_EQ(compared.exit, 0) << compared.text;
    const Output shrunk = run("shrink", file, "--set expect.acked=2");
    const Output plain =
        run("shrink", file, "--set expect.acked=2 --set clients.shop.send.value=x");
    EXPECT_EQ(shrunk.exit, plain.exit);
    EXPECT_EQ(shrunk.text, plain.text);
}

TEST_F(ScenarioText, titles_keep_their_spaces) {
    EXPECT_THAT(run("run", "korean-title.yaml").text, HasSubstr("주문 결제 실패"));
    EXPECT_THAT(run("show", "korean-title.yaml").text, HasSubstr("订单 支付"));
}

TEST_F(ScenarioText, pasted_properties_run_once_the_profile_fits) {
    const Output java = run("run", "server-properties.yaml");
    EXPECT_EQ(java.exit, 2);
    EXPECT_EQ(java.lines.size(), 1u) << java.text;
    EXPECT_THAT(java.text, HasSubstr("delivery.timeout.ms"));
    EXPECT_THAT(java.text, Not(HasSubstr("request.timeout.ms")));
    const Output fitting = run_shell("sed 's/^  shop:/&\\n    profile: librdkafka-2.0/' '" +
                                         input_file("server-properties.yaml") + "' | " +
                                         build_path("bin/brokerscope") + " run -",
                                     ".");
    EXPECT_EQ(fitting.exit, 0) << fitting.text;
    EXPECT_THAT(fitting.text, HasSubstr("ignoring 10 settings that have no bearing on delivery"));
}

TEST_F(ScenarioText, a_trace_is_not_mistaken_for_a_scenario) {
    ASSERT_EQ(run("run", "korean-title.yaml", "--trace run.trace").exit, 0);
    const std::pair<const char*, const char*> commands[] = {
        {"run", ""},
        {"show", ""},
        {"sweep", "--seeds 1..2"},
        {"shrink", ""},
        {"disk", "--node broker-1 --at 1s --out image"}};
    for (const auto& [command, more] : commands) {
        const Output output = run(command, "run.trace", more);
        EXPECT_EQ(output.exit, 2) << command;
        EXPECT_THAT(output.text, HasSubstr("a recording or trace, not a scenario")) << command;
        EXPECT_THAT(output.text, HasSubstr("trace, explain, replay, export and gui")) << command;
    }
}

}  // namespace
}  // namespace brokerscope::test
