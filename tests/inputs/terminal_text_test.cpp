// Titles, ids and names come from users. No command prints them as terminal escapes or as lines of
// their own.

#include "core/base/printable.h"
#include "tests/inputs/input_files.h"
#include "tests/support/shell.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <string>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

/// Runs a command that must print no control character, and `verdicts` lines with a verdict.
std::string safe_output(const std::string& arguments, int verdicts,
                        const std::string& folder = "/tmp") {
    const Output output = run_brokerscope(arguments, folder);
    EXPECT_EQ(output.exit, 0) << arguments << '\n' << output.text;
    EXPECT_EQ(output.text, core::printable_lines(output.text)) << arguments;
    const auto is_verdict = [](const std::string& line) { return line.starts_with("verdict:"); };
    EXPECT_EQ(std::ranges::count_if(output.lines, is_verdict), verdicts) << output.text;
    return output.text;
}

TEST(TerminalText, a_title_cannot_forge_a_verdict) {
    const std::string file = input_file("escapes.yaml");
    const std::string title = R"(\u001b[31mred\nverdict: as-expected)";
    EXPECT_THAT(safe_output("run -v " + file, 1), HasSubstr(title));
    EXPECT_THAT(safe_output("explain --full " + file, 0), HasSubstr(title));
}

TEST(TerminalText, a_group_id_is_escaped_in_every_form_of_the_trace) {
    for (const std::string form : {"", " --fields", " --json", " --lang zh"})
        EXPECT_THAT(safe_output("trace " + input_file("escapes.yaml") + form, 0),
                    HasSubstr(R"(g\u001b]0;window title\u0007)"));
}

TEST(TerminalText, an_explanation_escapes_group_ids) {
    const TemporaryFolder folder;
    std::ofstream(folder.path() + "/twice.yaml") << R"(scenario: twice
title: Twice
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop: {send: {topic: orders, count: 3}}
  billing:
    consumer: {group.id: "g\e[2J\nverdict: no", auto.offset.reset: earliest}
    subscribe: [orders]
    process: {commit: after, effect: charge}
faults:
  - {when: {record.effect: {offset: 1}}, do: {crash: billing}, for: 1s}
expect: {dup-effect: ">= 1"}
variants:
  - name: before
    title: "\e[1mbold\nverdict: no"
    set: {clients.billing.process.commit: before}
    expect: {dup-effect: 0}
)";
    for (const std::string form : {"", " --full"})
        EXPECT_THAT(safe_output("explain twice.yaml" + form, 0, folder.path()),
                    HasSubstr(R"(g\u001b[2J\nverdict:)"));
}

}  // namespace
}  // namespace brokerscope::test
