#include "core/broker/share/share_sessions.h"

namespace brokerscope::core {

void ShareSession::update(const ShareFetchRequest& request) {
    if (request.topics.empty() && request.forgotten_topics_data.empty()) return;
    std::set<TopicIdPartition> kept(partitions.begin(), partitions.end());
    for (const auto& [topic, parts] : request.topics)
        for (const AcknowledgedPartition& part : parts)
            if (const TopicIdPartition id{topic, part.partition_index}; kept.insert(id).second)
                unreported.insert(partitions.emplace_back(id));
    for (const auto& [topic, numbers] : request.forgotten_topics_data)
        for (const std::int32_t number : numbers) kept.erase({topic, number});
    std::erase_if(partitions, [&](const TopicIdPartition& id) { return !kept.contains(id); });
}

std::expected<ShareSessions::Handle, ErrorCode> ShareSessions::open(const std::string& group,
                                                                    const ShareMember& member,
                                                                    ConnectionId connection) {
    by_member_.erase({group, member.id});
    if (std::ssize(by_member_) >= limit_)
        return std::unexpected(ErrorCode::share_session_limit_reached);
    auto session = std::make_shared<ShareSession>(ShareSession{group, member});
    by_member_[{group, member.id}] = by_connection_[connection] = session;
    return session;
}

std::expected<ShareSessions::Handle, ErrorCode> ShareSessions::resume(const std::string& group,
                                                                      const ShareMember& member,
                                                                      std::int32_t epoch) {
    if (epoch == share_opening_epoch)
        return std::unexpected(ErrorCode::invalid_share_session_epoch);
    const auto found = by_member_.find({group, member.id});
    if (found == by_member_.end()) return std::unexpected(ErrorCode::share_session_not_found);
    if (epoch == share_closing_epoch) return found->second;
    if (epoch != found->second->epoch)
        return std::unexpected(ErrorCode::invalid_share_session_epoch);
    found->second->epoch = epoch == INT32_MAX ? 1 : epoch + 1;
    return found->second;
}

void ShareSessions::close(const Handle& session) {
    const auto found = by_member_.find({session->group, session->member.id});
    if (found == by_member_.end() || found->second != session) return;
    by_member_.erase(found);
    for (const auto& [topic, partition] : session->partitions)
        leader_.release({session->group, topic, partition}, session->member);
}

void ShareSessions::on_closed(ConnectionId connection) {
    const auto node = by_connection_.extract(connection);
    if (node.empty()) return;
    close(node.mapped());
    const std::string& group = node.mapped()->group;
    const auto other = by_member_.lower_bound({group, {}});
    if (other == by_member_.end() || other->first.first != group)
        leader_.unload_if([&](const LedSharePartition& led) { return led.key.group_id == group; });
}

}  // namespace brokerscope::core
