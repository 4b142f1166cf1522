#include "sim/judge/check/inversions.h"
#include "core/base/random.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope::sim {
namespace {

TEST(Standings, count_what_is_not_below_a_bound) {
    core::RandomStream random = core::RandomStream::named(2, "standings");
    std::vector<std::uint64_t> all(200);
    for (std::uint64_t& number : all) number = random.below(50);
    Standings standings(all);
    for (std::size_t added = 0; added < all.size(); ++added) {
        for (std::uint64_t least = 0; least < 52; ++least)
            ASSERT_EQ(standings.count_from(least),
                      std::count_if(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(added),
                                    [&](std::uint64_t number) { return number >= least; }));
        standings.add(all[added]);
    }
}

}  // namespace
}  // namespace brokerscope::sim
