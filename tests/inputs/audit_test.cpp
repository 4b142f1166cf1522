// `brokerscope audit`: exit codes, saved files, and text that must not get out.

#include "tests/inputs/command_folder.h"

#include <nlohmann/json.hpp>

namespace brokerscope::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class AuditCommand : public CommandFolder {};

TEST_F(AuditCommand, a_finding_replays_and_its_fix_passes_the_gate) {
    const std::string secret =
        "sasl.jaas.config=x.PlainLoginModule required \\\n password=\"hunter2\";\n";
    write("<b>.properties", secret + "acks=1\n");
    const std::string gate =
        "audit '<b>.properties' --faults one-broker --runs 8 --require at-least-once ";
    const Output failed = run(gate + "--save out --html page.html --json 2>/dev/null");
    EXPECT_EQ(failed.exit, 1);
    const auto loss = nlohmann::json::parse(failed.text)["findings"][0];
    EXPECT_EQ(loss["possible"], true);
    EXPECT_EQ(loss["scenario"], "out/loss-one-broker.yaml");
    ASSERT_EQ(loss["fix"].size(), 1U);
    EXPECT_EQ(loss["fix"][0]["line"], 3);

    const Output replay = run("run out/loss-one-broker.yaml");
    EXPECT_EQ(replay.exit, 1);
    EXPECT_THAT(replay.text, HasSubstr("but the scenario expects lost-acked: 0"));
    EXPECT_THAT(failed.text + read("out/* page.html"), Not(HasSubstr("hunter2")));
    EXPECT_THAT(read("page.html"), HasSubstr("&lt;b&gt;.properties"));

    write("<b>.properties", secret + loss["fix"][0]["set"].get<std::string>());
    const Output passed = run(gate + "--lang zh -v");
    EXPECT_EQ(passed.exit, 0) << passed.text;
    EXPECT_THAT(passed.text, HasSubstr("未发现 (8)"));
}

TEST_F(AuditCommand, bad_input_exits_with_2) {
    write("notes.txt", "hello\n");
    write("p.properties", "acks=1\n");
    const Output unknown = run("audit notes.txt");
    EXPECT_EQ(unknown.exit, 2);
    EXPECT_THAT(unknown.text, HasSubstr("Strimzi"));
    for (const char* arguments :
         {"missing", "a.yaml", "p.properties --faults fire", "p.properties --require luck",
          "p.properties --html p.properties"})
        EXPECT_EQ(run(std::string("audit ") + arguments).exit, 2) << arguments;
    EXPECT_EQ(read("p.properties"), "acks=1\n");
}

}  // namespace
}  // namespace brokerscope::test
