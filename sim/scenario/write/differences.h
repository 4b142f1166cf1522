#pragma once
// In which settings two scenarios differ, Kafka's defaults included: what a person has to know who
// sees their figures side by side.

#include "sim/scenario/scenario.h"

#include <string>
#include <vector>

namespace brokerscope::sim::scenario {

struct Difference {
    std::string path;    ///< as `set` writes it: `clients.shop.producer."linger.ms"`
    std::string first;   ///< as YAML; empty: not there
    std::string second;  ///< the same
    friend bool operator==(const Difference&, const Difference&) = default;
};

/// In the order of the first one's file. Texts, seed and expectations are no settings.
std::vector<Difference> differences(const Scenario& first, const Scenario& second);

}  // namespace brokerscope::sim::scenario
