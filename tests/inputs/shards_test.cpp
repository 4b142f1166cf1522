// A sweep never passes silently on only some of its seeds.

#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

using testing::HasSubstr;

using Shards = CommandFolder;

TEST_F(Shards, a_shard_from_the_environment_is_reported) {
    const std::string slurm =
        "SLURM_JOB_ID=1 SLURM_STEP_ID=0 SLURM_PROCID=0 SLURM_STEP_NUM_TASKS=4 ";
    const std::string sweep = "brokerscope sweep a.yaml --seeds 1..8";
    EXPECT_THAT(shell(slurm + sweep + " -q").text, HasSubstr("running shard 1/4 (2 of 8 seeds)"));
    EXPECT_THAT(shell(slurm + sweep + " --shard 1/1").text, HasSubstr("8 runs"));
    const Output interactive = shell(slurm + "SLURM_PTY_PORT=4000 " + sweep);
    EXPECT_THAT(interactive.text, HasSubstr("interactive Slurm shell"));
    EXPECT_THAT(interactive.text, HasSubstr("8 runs"));
}

TEST_F(Shards, merge_names_the_missing_ones) {
    ASSERT_EQ(shell("for i in 1 2 3 4; do "
                    "brokerscope sweep a.yaml --seeds 1..10 --shard $i/4 --out m$i || exit; done")
                  .exit,
              0);
    const Output half = run("merge m1 m3 --out half --junit half.xml");
    EXPECT_EQ(half.exit, 1);
    EXPECT_THAT(half.text, HasSubstr("shards 2, 4 of 4 are missing or unfinished: no results for "
                                     "seeds 4..6, 9..10"));
    EXPECT_THAT(half.text, HasSubstr("verdict: incomplete"));
    EXPECT_THAT(read("half"), HasSubstr("\"verdict\": \"incomplete\""));
    EXPECT_THAT(read("half.xml"), HasSubstr("<failure type=\"incomplete\""));
    EXPECT_EQ(run("merge half m2").exit, 1);
    EXPECT_EQ(run("merge half m2 m4").exit, 0);
}

TEST_F(Shards, a_result_of_the_first_release_still_merges) {
    write("old.json", R"({"product": "0.1.0", "verdict": "as-expected", "runs": 20, "failures": 0,
 "scenarios": [{"name": "a.yaml", "replay": "brokerscope run a.yaml --seed {seed}",
  "content": "8711a86e58139250", "verdict": "as-expected", "runs": 20, "seeds": "1..20",
  "counts": {"as-expected": 20, "idle-fault": 0, "not-as-expected": 0, "invariant-broken": 0,
   "died": 0}, "faults": [{"fault": "0 lose", "struck": 20}], "findings": []}]})");
    const Output output = run("merge old.json");
    EXPECT_EQ(output.exit, 0) << output.text;
    EXPECT_THAT(output.text, HasSubstr("20 runs"));
}

}  // namespace
}  // namespace brokerscope::test
