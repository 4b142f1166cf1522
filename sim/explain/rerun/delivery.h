#pragma once
// Compares what two runs delivered. A run that does less work has less harm, which proves nothing.

#include "sim/judge/verdict/report.h"

#include <string_view>

namespace brokerscope::sim::cause {

struct Delivery {
    std::int64_t delivered = 0;  ///< at least once
    std::int64_t total = 0;
    std::int64_t once = 0;
    std::int64_t withdrawn = 0;  ///< processed once, although their transactions were aborted

    std::int64_t missing() const { return total - delivered; }
};

/// The sum over the account's entries for `topic`; over all of them if it is empty. An effect
/// that several readers share counts once.
Delivery delivery_of(const Report& report, std::string_view topic = {});

/// In every topic, except that fewer dead letters may be needed.
bool delivers_no_less(const scenario::Scenario& scenario, const Report& before,
                      const Report& after);

}  // namespace brokerscope::sim::cause
