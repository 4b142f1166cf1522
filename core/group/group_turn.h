#pragma once
// One input of a group: when it came, and what the group leaves to be done.

#include "core/group/classic/classic_member.h"
#include "core/protocol/groups/group_records.h"
#include "core/protocol/groups/sync_group.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

/// A record that a group wants stored, and what becomes true with it.
struct GroupWrite {
    enum class What : std::uint8_t {
        state,        ///< nothing that is not true already
        assignment,   ///< the leader's, for the record's generation
        replacement,  ///< a new process is the static member
    };

    GroupMetadataValue record;
    What what = What::state;
    // Of a replacement: the member's new id, its old one, and what it was before.
    std::string member;
    std::string replaced;
    std::shared_ptr<const ClassicMember> before;
    bool knows_skipping = false;  ///< its client understands SkipAssignment (KIP-814)
};

struct GroupTurn {
    struct Joined {
        Ticket to;
        JoinGroupResponse response;
    };
    struct Synced {
        Ticket to;
        SyncGroupResponse response;
    };

    Instant now;
    WallTime wall;

    std::vector<Joined> joins;
    std::vector<Synced> syncs;
    /// To be appended; `ClassicGroup::on_written` must follow, once.
    std::optional<GroupWrite> write = std::nullopt;
};

}  // namespace brokerscope::core
