#include "sim/search/sweep/seeds.h"

#include <gtest/gtest.h>

#include <cstdlib>

namespace brokerscope::sim {
namespace {

TEST(Seeds, are_read_as_a_person_writes_them) {
    EXPECT_EQ(parse_seeds("1..1000"), (SeedRange{1, 1000}));
    EXPECT_EQ(parse_seeds("7"), (SeedRange{7, 7}));
    for (const char* wrong : {"", "..", "1..", "..3", "5..4", "-1..3", "1...3", "a..b", "1..3x",
                              "1..99999999999999999999999"})
        EXPECT_FALSE(parse_seeds(wrong)) << wrong;
    EXPECT_EQ(parse_shard("2/3"), (Shard{2, 3}));
    for (const char* wrong : {"0/3", "4/3", "1", "1/", "/2", "1/0", "x/y"})
        EXPECT_FALSE(parse_shard(wrong)) << wrong;
}

TEST(Seeds, parts_are_all_together_and_share_nothing) {
    for (const std::uint64_t count : {1u, 5u, 10u, 11u, 100u}) {
        for (const std::uint64_t of : {1u, 2u, 3u, 7u, 16u}) {
            const SeedRange all{5, 4 + count};
            SeedSet together;
            for (std::uint64_t i = 1; i <= of; ++i) {
                const SeedRange part = part_of(all, {i, of});
                EXPECT_LE(part.count(), count / of + 1);
                if (part.count() == 0) continue;
                EXPECT_EQ(shard_of(part.first, all, of), i);
                EXPECT_EQ(shard_of(part.last, all, of), i);
                SeedSet own;
                own.add(part);
                EXPECT_FALSE(together.overlap(own));
                together.add(part);
            }
            EXPECT_EQ(together.ranges(), std::vector{all});
        }
    }
}

TEST(Seeds, a_set_knows_what_is_missing) {
    SeedSet set;
    for (const std::uint64_t seed : {5u, 3u, 9u, 4u, 10u, 1u}) set.add(seed);
    EXPECT_EQ(set.text(), "1, 3..5, 9..10");
    EXPECT_EQ(SeedSet::parse(set.text()), set);
    EXPECT_EQ(set.count(), 6u);
    EXPECT_EQ(set.missing({1, 12}), (std::vector<SeedRange>{{2, 2}, {6, 8}, {11, 12}}));
    EXPECT_TRUE(set.missing({3, 5}).empty());
    set.add({2, 8});
    EXPECT_EQ(set.text(), "1..10");
}

class Launcher : public ::testing::Test {
protected:
    Launcher() { forget(); }
    ~Launcher() override { forget(); }
    static void forget() {
        for (const char* name : {"OMPI_COMM_WORLD_RANK", "OMPI_COMM_WORLD_SIZE", "PMI_RANK",
                                 "PMI_SIZE", "SLURM_PROCID", "SLURM_STEP_NUM_TASKS", "SLURM_NTASKS",
                                 "SLURM_JOB_ID", "SLURM_STEP_ID", "SLURM_PTY_PORT"})
            ::unsetenv(name);
    }
    static void say(const char* name, const char* value) { ::setenv(name, value, 1); }
};

TEST_F(Launcher, says_which_of_how_many_this_is) {
    EXPECT_FALSE(shard_from_environment());
    say("OMPI_COMM_WORLD_RANK", "0");
    say("OMPI_COMM_WORLD_SIZE", "2");
    EXPECT_EQ(shard_from_environment(), (Shard{1, 2}));
    say("OMPI_COMM_WORLD_RANK", "1");
    EXPECT_EQ(shard_from_environment(), (Shard{2, 2}));
}

TEST_F(Launcher, the_script_of_a_slurm_job_is_one_process_and_its_steps_are_several) {
    say("SLURM_JOB_ID", "200505");
    say("SLURM_PROCID", "0");
    say("SLURM_NTASKS", "4");
    EXPECT_FALSE(shard_from_environment());
    say("SLURM_STEP_ID", "0");
    say("SLURM_STEP_NUM_TASKS", "4");
    say("SLURM_PROCID", "3");
    EXPECT_EQ(shard_from_environment(), (Shard{4, 4}));
}

}  // namespace
}  // namespace brokerscope::sim
