#pragma once
// What a controller of a quorum is doing, in a word or two.

#include "sim/judge/view/cluster_view.h"
#include "sim/tell/scene/bilingual.h"

namespace brokerscope::sim::scene {

/// For a controller whose process exists.
inline Bilingual voter_words(const NodeView& node, const ClusterView& view) {
    switch (node.voter.value_or(trace::VoterState::unattached)) {
        case trace::VoterState::leader:
            if (&node == view.active_controller()) return {"active", "当前"};
            return {"deposed", "已被取代"};
        case trace::VoterState::follower: return {"standby", "备用"};
        case trace::VoterState::candidate: return {"candidate", "候选"};
        case trace::VoterState::resigned: return {"resigned", "已辞职"};
        case trace::VoterState::prospective:
        case trace::VoterState::unattached: break;
    }
    return {"no leader", "无 leader"};
}

}  // namespace brokerscope::sim::scene
