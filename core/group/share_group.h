#pragma once
// A share group, as its records in `__consumer_offsets` describe it (ShareGroup.java).

#include "core/base/time.h"
#include "core/group/group_record.h"
#include "core/group/group_topics.h"
#include "core/protocol/share/share_group.h"

#include <map>
#include <set>

namespace brokerscope::core {

using SharePartitionSet = std::map<Uuid, std::set<std::int32_t>>;

struct ShareGroup {
    struct Member {
        ShareGroupMemberMetadataValue metadata;
        ShareGroupTargetAssignmentMemberValue target;
        ShareGroupCurrentMemberAssignmentValue current;
        Instant expires = Instant::never();
    };
    /// Which partitions have a state at the share coordinators. Only initialized ones are assigned.
    struct Partitions {
        SharePartitionSet initializing;
        SharePartitionSet initialized;
        std::set<Uuid> deleting;

        bool operator==(const Partitions&) const = default;
    };

    std::string id;
    ShareGroupMetadataValue metadata = {};
    ShareGroupTargetAssignmentMetadataValue assignment = {};
    std::map<std::string, Member, std::less<>> members = {};
    std::map<std::string, std::int32_t> subscribers = {};  ///< by topic
    Partitions partitions = {};
    Instant initializing_since = {};

    /// Pre: it is a record of this group.
    void apply(const GroupRecord& record);
    std::string_view state() const { return members.empty() ? "Empty" : "Stable"; }
    /// Changes when a subscribed topic is created, deleted or extended. `member` counts as
    /// subscribed to `subscription`.
    std::int64_t topics_hash(const GroupTopics& topics, std::string_view member,
                             const std::vector<std::string>& subscription) const;
    /// Is an initialized partition of a subscribed topic missing from the target assignment?
    bool has_unassigned(const GroupTopics& topics) const;
    /// The records of a new target assignment.
    std::vector<GroupRecord> assign(const GroupTopics& topics, std::int64_t timestamp) const;
    GroupRecord record_of(const Partitions& changed, const GroupTopics& topics) const;
    ShareGroupDescribeResponse::DescribedGroup describe(const GroupTopics& topics) const;
};

}  // namespace brokerscope::core
