#include "sim/explain/rerun/minimize.h"
#include "core/base/assert.h"

#include <algorithm>
#include <numeric>

namespace brokerscope::sim {

Subset minimize(std::size_t count, std::size_t run_length,
                const FirstSufficient& first_sufficient) {
    ASSERT(run_length > 0 || count == 0);
    Subset kept(count);
    std::iota(kept.begin(), kept.end(), std::size_t{0});
    std::size_t next = 0;  // the runs before this one were just tested, so they come last
    while (run_length > 0 && !kept.empty()) {
        run_length = std::min(run_length, kept.size());
        const std::size_t runs = (kept.size() + run_length - 1) / run_length;
        std::vector<Subset> subsets(runs);
        for (std::size_t run = 0; run < runs; ++run)
            for (std::size_t i = 0; i < kept.size(); ++i)
                if (i / run_length != (next + run) % runs) subsets[run].push_back(kept[i]);
        if (const std::optional<std::size_t> found = first_sufficient(subsets)) {
            ASSERT(*found < runs);
            kept = std::move(subsets[*found]);
            next = (next + *found) % runs;
        } else {
            run_length = run_length == 1 ? 0 : (run_length + 1) / 2;
            next = 0;
        }
    }
    return kept;
}

}  // namespace brokerscope::sim
