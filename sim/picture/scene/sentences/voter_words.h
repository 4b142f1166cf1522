#pragma once
// What a controller of a quorum is doing, in a word or two.

#include "sim/judge/view/cluster_view.h"
#include "sim/language/catalog.h"

namespace brokerscope::sim::scene {

/// For a controller whose process exists.
inline Translatable voter_words(const NodeView& node, const ClusterView& view) {
    switch (node.voter.value_or(trace::VoterState::unattached)) {
        case trace::VoterState::leader:
            if (&node == view.active_controller()) return msg("a controller", "active");
            return msg("deposed");
        case trace::VoterState::follower: return msg("standby");
        case trace::VoterState::candidate: return msg("candidate");
        case trace::VoterState::resigned: return msg("resigned");
        case trace::VoterState::prospective:
        case trace::VoterState::unattached: break;
    }
    return msg("no leader");
}

}  // namespace brokerscope::sim::scene
