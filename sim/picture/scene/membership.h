#pragma once
// What a consumer has to do with its group, and how far the group is behind: for every picture that
// shows it.

#include "sim/picture/scene/moment.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scene {

struct Membership {
    const GroupView* group = nullptr;  ///< null: the coordinator does not know it in any group
    std::vector<const GroupPartitionView*> owned;  ///< that it has in this generation
    std::size_t number = 0;  ///< among all members of groups in the scenario, for its colour
};
Membership membership_of(const Moment& moment, std::string_view client);

/// A member's commit has left and is not answered, and there is something to commit here: whoever
/// crashes the member now is too late, as the group goes on behind it.
bool commits_now(const Moment& moment, const GroupPartitionView& partition, core::Offset position);

/// The colour of a member's band; it repeats after six, so a name stands beside it.
Colour band_of(std::size_t number);

/// How far a group is behind in a partition.
struct Lag {
    std::int64_t records = 0;
    core::Duration time;  ///< since the first record that is not committed was written
};
/// Nothing: no commit yet, which is not 0, or no leader.
std::optional<Lag> lag_of(const Moment& moment, const GroupPartitionView& partition);

}  // namespace brokerscope::sim::scene
