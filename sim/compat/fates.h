#pragma once
// What has become of each record by some moment, and whose fate differs between two runs.

#include "sim/judge/trace/trace_index.h"
#include "sim/judge/view/cluster_view.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace brokerscope::sim {

struct Fate {
    std::int64_t copies = 0;                      ///< in the leader's log
    std::map<std::string, std::int64_t> effects;  ///< how often, by name
    friend bool operator==(const Fate&, const Fate&) = default;
};

/// By a record's name, `shop/3`: two runs number their clients differently. Topics of the cluster
/// itself (`__…`) hold no records of a business.
using Fates = std::map<std::string, Fate>;
Fates fates_of(const ClusterView& view, const TraceIndex& index);

struct Difference {
    std::string record;
    Fate first;
    Fate second;
};
/// The records whose fate is not the same, by producer and number.
std::vector<Difference> differences_of(const Fates& first, const Fates& second);

}  // namespace brokerscope::sim
