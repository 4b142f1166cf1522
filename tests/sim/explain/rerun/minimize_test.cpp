#include "sim/explain/rerun/minimize.h"
#include "core/base/hash.h"

#include <gmock/gmock.h>
#include <numeric>

namespace brokerscope::sim {

namespace {

TEST(Minimize, LeavesASufficientSetFromWhichNothingCanBeDropped) {
    for (std::uint64_t seed = 1; seed <= 500; ++seed) {
        std::vector<std::uint64_t> all(seed % 12);
        std::iota(all.begin(), all.end(), 1);
        // An arbitrary third of the subsets suffices, so the test is far from monotonic.
        const auto suffices = [&](const std::vector<std::uint64_t>& some) {
            std::uint64_t hash = seed;
            for (const std::uint64_t item : some) hash = core::hash_step(hash, item);
            return some == all || hash % 3 == 0;
        };
        const std::vector<std::uint64_t> kept = minimize(all, 1 + seed % 7, suffices);
        ASSERT_TRUE(suffices(kept)) << seed;
        for (const std::uint64_t item : kept) {
            std::vector<std::uint64_t> fewer = kept;
            std::erase(fewer, item);
            ASSERT_FALSE(suffices(fewer)) << seed;
        }
    }
}

TEST(Minimize, FindsOneItemAmongManyWithFewTests) {
    std::vector<int> all(1000);
    std::iota(all.begin(), all.end(), 0);
    int tests = 0;
    const auto has_it = [&](const std::vector<int>& some) {
        ++tests;
        return std::ranges::count(some, 617) > 0;
    };
    EXPECT_THAT(minimize(all, all.size(), has_it), testing::ElementsAre(617));
    EXPECT_LE(tests, 35);
}

}  // namespace

}  // namespace brokerscope::sim
