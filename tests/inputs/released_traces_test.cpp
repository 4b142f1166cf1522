// A trace of an earlier release opens as it was stored, and a rerun says that it differs.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

using ReleasedTraces = CommandFolder;

TEST_F(ReleasedTraces, replay_and_export_say_that_this_release_runs_them_differently) {
    for (const std::string name : {"drawn-node", "full-metadata-disk", "log-start-moved"}) {
        const std::string trace = input_file(name + ".trace");
        const Output replay = run("replay " + trace);
        EXPECT_EQ(replay.exit, 1) << name;
        EXPECT_THAT(replay.text, HasSubstr("this trace is from brokerscope 0.1.0, and ")) << name;
        EXPECT_THAT(replay.text, HasSubstr("the trace is intact")) << name;
        const Output exported = run("export " + trace + " --to pcap --out a.pcap");
        EXPECT_EQ(exported.exit, 0) << name << ": " << exported.text;
        EXPECT_THAT(exported.text, HasSubstr("differs from the run that brokerscope 0.1.0"))
            << name;
    }
}

}  // namespace
}  // namespace brokerscope::test
