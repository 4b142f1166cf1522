#pragma once
// Why a partition or a consumer group cannot make progress at this moment.

#include "sim/teach/sandbox/model/deployment.h"
#include "sim/teach/sandbox/model/playthrough.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::sandbox {

struct Blockage {
    enum class Cause : std::uint8_t {
        no_leader,
        leader_unavailable,    ///< and the controller has not noticed yet
        follower_unavailable,  ///< and still in the ISR, so the high watermark waits for it
        no_controller,         ///< to elect a leader or to shrink the ISR
        rejects_writes,        ///< the ISR is below min.insync.replicas, with acks=all
        holds_watermark,       ///< the same without acks=all: writes are not readable (KIP-966)
        stale_metadata,        ///< a producer still tries a former leader, which is unavailable
        no_consumers,
        member_unavailable,  ///< and its session has not timed out yet
        no_coordinator,
    };
    Cause cause = Cause::no_leader;
    std::string node = {};  ///< whose return would help; empty: none
    int in_sync = 0;        ///< if that is below min.insync.replicas
    friend bool operator==(const Blockage&, const Blockage&) = default;
};

struct Blockages {
    std::vector<std::optional<Blockage>> partitions;
    std::vector<std::optional<Blockage>> groups;
};

/// An entry for each partition and each group of `topic`.
Blockages blockages_of(const Playthrough& run, const Deployment& deployment, const Topic& topic);

}  // namespace brokerscope::sim::sandbox
