#pragma once
// Where a fault that is being aimed would do harm now. It goes by the present state and the
// clients' settings, without running anything, so it says "may" and never calls a node safe.

#include "sim/picture/stage/source.h"

namespace brokerscope::sim::stage {

struct Exposure {
    enum class Kind : std::uint8_t { loss, duplicate };

    std::string node;
    Kind kind = Kind::loss;
    std::int64_t records = 0;  ///< 0: it would hit records that are still to come

    std::string text(const Source& source) const;
};

/// The worst for each node that `tool` can be used on.
std::vector<Exposure> exposures(const Source& source, Tool tool);

/// From this offset on, a follower in the ISR neither has the leader's records nor is about to get
/// them. Nothing: the leader is alone in the ISR.
std::optional<core::Offset> first_unreplicated(const Source& source, const ReplicaView& leader);

}  // namespace brokerscope::sim::stage
