#pragma once
// A member of a group of the classic protocol, as its coordinator knows it
// (ClassicGroupMember.java).

#include "core/base/strong.h"
#include "core/base/time.h"
#include "core/protocol/groups/join_group.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

/// The coordinator's number for a request that waits for its answer.
using Ticket = Id<struct TicketTag, std::uint64_t>;

struct ClassicMember {
    using Protocols = std::vector<JoinGroupRequest::JoinGroupRequestProtocol>;

    std::optional<std::string> instance_id;  ///< group.instance.id: a static member (KIP-345)
    std::string client_id;
    /// The client that took its place with the same group.instance.id; empty: none. `client_id`
    /// stays that of the first (ClassicGroup.replaceStaticMember).
    std::string successor;
    Duration session_timeout;
    Duration rebalance_timeout;
    Protocols protocols;  ///< in the order of its liking
    SharedBytes assignment;
    std::optional<Ticket> joining;  ///< its JoinGroup waits
    std::optional<Ticket> syncing;  ///< its SyncGroup waits
    /// Has not seen the end of a join phase yet: that it waits does not keep it for ever.
    bool is_new = false;
    Instant session_end = Instant::never();

    bool is_static() const { return instance_id.has_value(); }
    /// Whose process it is now.
    const std::string& client() const { return successor.empty() ? client_id : successor; }
    /// Its metadata for `protocol`; nothing if it does not speak it.
    SharedBytes metadata(std::string_view protocol) const {
        for (const auto& spoken : protocols)
            if (spoken.name == protocol) return spoken.metadata;
        return {};
    }
};

}  // namespace brokerscope::core
