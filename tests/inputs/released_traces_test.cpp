// Traces of release 0.1.0 replay, although some events and defaults have been corrected since.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::HasSubstr;
using testing::Not;

using ReleasedTraces = CommandFolder;

TEST_F(ReleasedTraces, replay_and_export_despite_corrected_events) {
    for (const std::string name : {"drawn-node", "full-metadata-disk", "log-start-moved"}) {
        const std::string trace = input_file(name + ".trace");
        const Output replay = run("replay " + trace);
        EXPECT_EQ(replay.exit, 0) << name << ": " << replay.text;
        const Output exported = run("export " + trace + " --to pcap --out a.pcap");
        EXPECT_EQ(exported.exit, 0) << name << ": " << exported.text;
        EXPECT_THAT(exported.text, Not(HasSubstr("differs"))) << name;
    }
}

TEST_F(ReleasedTraces, keep_their_topic_defaults_and_their_key_hash) {
    const Output replay = run("replay " + input_file("old-defaults.trace"));
    EXPECT_EQ(replay.exit, 0) << replay.text;
    EXPECT_THAT(replay.text, HasSubstr("replay matches"));
}

}  // namespace
}  // namespace brokerscope::test
