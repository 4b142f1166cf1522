#pragma once
// The share sessions of a broker (ShareSessionCache.java). A session ends with its connection.

#include "core/broker/share/share_leader.h"

namespace brokerscope::core {

struct ShareSession {
    std::string group;
    ShareMember member;
    std::int32_t epoch = 1;                         ///< of the next request
    std::vector<TopicIdPartition> partitions = {};  ///< in the order in which they were added
    /// The next response lists these even without records: they are new, or had an error.
    std::set<TopicIdPartition> unreported = {};

    /// Adds and removes the request's partitions.
    void update(const ShareFetchRequest& request);
};

class ShareSessions {
public:
    using Handle = std::shared_ptr<ShareSession>;

    ShareSessions(ShareLeader& leader, std::int32_t limit) : leader_(leader), limit_(limit) {}

    /// Replaces the member's session, whose records stay locked.
    std::expected<Handle, ErrorCode> open(const std::string& group, const ShareMember& member,
                                          ConnectionId connection);
    /// Checks the epoch, and advances it.
    std::expected<Handle, ErrorCode> resume(const std::string& group, const ShareMember& member,
                                            std::int32_t epoch);
    /// Releases the member's records, unless the session has been replaced.
    void close(const Handle& session);
    /// Closes its session. A group without sessions has its share-partitions unloaded, which is how
    /// a leader learns of an offset reset.
    void on_closed(ConnectionId connection);

private:
    ShareLeader& leader_;
    std::int32_t limit_;
    std::map<std::pair<std::string, trace::Name>, Handle> by_member_;
    std::map<ConnectionId, Handle> by_connection_;
};

}  // namespace brokerscope::core
