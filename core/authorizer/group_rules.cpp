// Authorization of the requests about groups and their members (KafkaApis.scala).

#include "core/authorizer/rules.h"

namespace brokerscope::core {

namespace {

constexpr std::int16_t first_join_version_with_null_protocol = 7;
constexpr std::int16_t first_find_version_of_many = 4;
constexpr std::int16_t first_find_version_with_share = 6;

template <class Body>
void require_group(Screen<Body>& screen) {
    if (!screen.rights.on_group(screen.body.group_id))
        screen.deny({.error_code = ErrorCode::group_authorization_failed});
}

template <class Body>
void describe_allowed_groups(Screen<Body>& screen, std::vector<std::string>& ids) {
    screen.amend([](const Rights& rights, ResponseOf<Body>& response) {
        for (auto& group : response.groups)
            rights.access.narrow(group.authorized_operations, ResourceType::group, group.group_id);
    });
    screen.take_out(ids, &ResponseOf<Body>::groups, [&](const auto& id, auto& result) {
        result = {.error_code = ErrorCode::group_authorization_failed, .group_id = id};
        return !screen.rights.on_group(id);
    });
}

bool has_hidden_topic(const Rights& rights, const auto& group) {
    const auto is_denied = [&](const auto& topic) { return !rights.on_topic(topic.topic_name); };
    return std::ranges::any_of(group.members, [&](const auto& member) {
        if constexpr (requires { member.target_assignment; })
            if (std::ranges::any_of(member.target_assignment.topic_partitions, is_denied))
                return true;
        return std::ranges::any_of(member.assignment.topic_partitions, is_denied);
    });
}

template <class Body>
void require_subscription(Screen<Body>& screen) {
    require_group(screen);
    screen.may_use_topic = std::bind_front(&Rights::on_topic, screen.rights);
    const auto& topics = screen.body.subscribed_topic_names;
    const auto may_use = [&](const std::string& name) { return screen.rights.on_topic(name); };
    if (!screen.denial && topics && !std::ranges::all_of(*topics, may_use))
        screen.deny({.error_code = ErrorCode::topic_authorization_failed});
}

template <class Body>
void describe_visible_groups(Screen<Body>& screen) {
    describe_allowed_groups(screen, screen.body.group_ids);
    screen.amend([](const Rights& rights, ResponseOf<Body>& response) {
        for (auto& group : response.groups)
            if (has_hidden_topic(rights, group))
                group = {ErrorCode::topic_authorization_failed,
                         "The group has topics that the client may not describe.", group.group_id};
    });
}

}  // namespace

void authorize(Screen<FindCoordinatorRequest>& screen) {
    // The handler rejects the other key types.
    const auto error_of = [&](const std::string& key) {
        if (screen.body.key_type == 0 && !screen.rights.on_group(key))
            return ErrorCode::group_authorization_failed;
        if (screen.body.key_type == 1 && !screen.rights.on_transaction(key))
            return ErrorCode::transactional_id_authorization_failed;
        if (screen.body.key_type == 2 && screen.version >= first_find_version_with_share &&
            !screen.rights.on_cluster())
            return ErrorCode::cluster_authorization_failed;
        return ErrorCode::none;
    };
    if (screen.version < first_find_version_of_many) {
        if (const ErrorCode error = error_of(screen.body.key); error != ErrorCode::none)
            screen.deny({.error_code = error,
                         .error_message = authorization_failed,
                         .node_id = -1,
                         .port = -1});
        return;
    }
    screen.take_out(screen.body.coordinator_keys, &FindCoordinatorResponse::coordinators,
                    [&](const auto& key, auto& result) {
                        result = {
                            .key = key, .node_id = -1, .port = -1, .error_code = error_of(key)};
                        return result.error_code != ErrorCode::none;
                    });
}

void authorize(Screen<JoinGroupRequest>& screen) {
    require_group(screen);
    if (screen.denial && screen.version >= first_join_version_with_null_protocol)
        screen.denial->protocol_name.reset();
}

void authorize(Screen<SyncGroupRequest>& screen) { require_group(screen); }
void authorize(Screen<HeartbeatRequest>& screen) { require_group(screen); }
void authorize(Screen<LeaveGroupRequest>& screen) { require_group(screen); }

void authorize(Screen<ConsumerGroupHeartbeatRequest>& screen) { require_subscription(screen); }
void authorize(Screen<ShareGroupHeartbeatRequest>& screen) { require_subscription(screen); }

void authorize(Screen<DescribeGroupsRequest>& screen) {
    describe_allowed_groups(screen, screen.body.groups);
}

void authorize(Screen<ConsumerGroupDescribeRequest>& screen) { describe_visible_groups(screen); }
void authorize(Screen<ShareGroupDescribeRequest>& screen) { describe_visible_groups(screen); }

void authorize(Screen<ListGroupsRequest>& screen) {
    if (screen.rights.on_cluster()) return;
    screen.amend([](const Rights& rights, ListGroupsResponse& response) {
        std::erase_if(response.groups,
                      [&](const auto& group) { return !rights.on_group(group.group_id); });
    });
}

void authorize(Screen<DeleteGroupsRequest>& screen) {
    screen.take_out(screen.body.groups_names, &DeleteGroupsResponse::results,
                    [&](const auto& id, auto& result) {
                        result = {id, ErrorCode::group_authorization_failed};
                        return !screen.rights.on_group(id);
                    });
}

}  // namespace brokerscope::core
