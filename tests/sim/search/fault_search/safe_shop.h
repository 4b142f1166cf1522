#pragma once
// The scenario that the tests of the fault search start from.

#include "core/base/assert.h"
#include "sim/run/run.h"
#include "sim/scenario/load.h"
#include "tests/support/paths.h"

#include <string>
#include <vector>

namespace brokerscope::sim {

inline const std::string safe_shop_path = source_path("docs/examples/safe-shop.yaml");

inline scenario::Scenario safe_shop(const std::string& variant = "",
                                    const std::vector<std::string>& sets = {}) {
    auto loaded = scenario::load_file(safe_shop_path, {.variant = variant, .sets = sets});
    ASSERT(loaded.has_value(), "the test has written an invalid scenario");
    return std::move(*loaded);
}

inline Report report_of(const scenario::Scenario& scenario) {
    Run run(scenario, {.record = false});
    run.finish();
    return run.report();
}

inline std::int64_t found_by(const Report& report, std::string_view check) {
    std::int64_t found = 0;
    for (const CheckRow& row : report.checks)
        if (row.name == check) found += row.found;
    return found;
}

}  // namespace brokerscope::sim
