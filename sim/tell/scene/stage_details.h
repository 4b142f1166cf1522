#pragma once
// What the stage draws only when a lesson asks for it.

#include "core/base/types.h"
#include "core/trace/field_types.h"

#include <map>
#include <tuple>

namespace brokerscope::sim::scene {

struct StageDetails {
    /// A batch in any replica: its partition, its base offset and its leader epoch.
    using Batch = std::tuple<core::trace::Partition, core::Offset, core::LeaderEpoch>;

    bool producer_ids = false;
    bool transaction_coordinators = false;
    bool group_coordinators = false;
    std::map<Batch, core::Sequence> sequences;  ///< of each batch's first record
    /// Batches in the wrong log, with the partition that they were sent to.
    std::map<Batch, core::trace::Partition> strays;
    friend bool operator==(const StageDetails&, const StageDetails&) = default;
};

}  // namespace brokerscope::sim::scene
