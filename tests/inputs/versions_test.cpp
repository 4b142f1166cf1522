// A version means one program, and stored inputs are run only by a program that can follow them.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::HasSubstr;
using testing::Not;

using Versions = CommandFolder;

TEST_F(Versions, this_build_does_not_have_the_number_of_a_release) {
    const std::string version = run("--version | cut -d ' ' -f 2").lines.at(0);
    const std::string releases = read(source_path("docs/releases.md"));
    ASSERT_THAT(releases, HasSubstr("| 0.4.0 | `"));
    EXPECT_THAT(releases, Not(HasSubstr("| " + version + " | `")))
        << "raise the version in CMakeLists.txt";
}

TEST_F(Versions, a_sweep_of_an_earlier_release_is_not_resumed) {
    const std::string samples = source_path("tests/compat/9b65f67/");
    ASSERT_EQ(shell("cp -r " + samples + "sweep " + samples + "scenarios .").exit, 0);
    const std::string before = read("sweep/merged.json");
    const Output output =
        run("sweep scenarios/dup-lost-response.yaml --seeds 1..8 --out sweep/merged.json");
    EXPECT_EQ(output.exit, 2) << output.text;
    EXPECT_EQ(read("sweep/merged.json"), before);
}

}  // namespace
}  // namespace brokerscope::test
