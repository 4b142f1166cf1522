#pragma once
// The static set of controllers that vote on the metadata log (controller.quorum.voters).

#include "core/base/types.h"
#include "core/env/network.h"

#include <algorithm>
#include <span>

namespace brokerscope::core {

struct Voter {
    BrokerId id = no_broker;
    Endpoint endpoint;
};

/// nullptr if `id` is not a voter.
inline const Voter* find_voter(std::span<const Voter> voters, BrokerId id) {
    const auto found = std::ranges::find(voters, id, &Voter::id);
    return found == voters.end() ? nullptr : &*found;
}

}  // namespace brokerscope::core
