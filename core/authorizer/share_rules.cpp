// Authorization of the requests about the records and offsets of share groups (KafkaApis.scala).
#include "core/authorizer/rules.h"

namespace brokerscope::core {

namespace {

using DescribedOffsets = DescribeShareGroupOffsetsResponse;

/// The handler checks the topics, because a session has some that the request does not name.
template <class Body>
void authorize_share_session(Screen<Body>& screen) {
    const auto& group = screen.body.group_id;
    if (group && !screen.rights.on_group(*group))
        screen.deny({.error_code = ErrorCode::group_authorization_failed});
    screen.may_use_topic = std::bind_front(&Rights::on_topic_or_log, screen.rights);
}

template <class Body>
void authorize_share_state(Screen<Body>& screen) {
    if (screen.rights.on_cluster()) return;
    ResponseOf<Body> response;
    for (const auto& [topic, parts] : screen.body.topics)
        for (const auto& part : parts)
            add_partition(
                response.results, topic,
                {part.partition, ErrorCode::cluster_authorization_failed, authorization_failed});
    screen.deny(std::move(response));
}

template <class Body>
void authorize_offset_change(Screen<Body>& screen, const auto& fill_denial) {
    if (!screen.rights.on_group(screen.body.group_id))
        return screen.deny({0, ErrorCode::group_authorization_failed, authorization_failed});
    screen.take_out(screen.body.topics, &ResponseOf<Body>::responses,
                    [&](const auto& topic, auto& result) {
                        result.name = topic.name;
                        fill_denial(topic, result);
                        return !screen.rights.on_topic(topic.name);
                    });
}

/// A denied topic gets an error if the request named it, and is omitted otherwise.
void hide_denied_offsets(const Rights& rights, bool were_named,
                         std::vector<DescribedOffsets::Topic>& topics) {
    const auto is_denied = [&](const auto& topic) { return !rights.on_topic(topic.name); };
    if (!were_named) std::erase_if(topics, is_denied);
    for (DescribedOffsets::Topic& topic : topics) {
        if (!is_denied(topic)) continue;
        topic.topic_id = {};
        for (auto& partition : topic.partitions)
            partition = {.partition_index = partition.partition_index,
                         .start_offset = -1,
                         .error_code = ErrorCode::topic_authorization_failed,
                         .error_message = authorization_failed};
    }
}

}  // namespace

void authorize(Screen<ShareFetchRequest>& screen) { authorize_share_session(screen); }
void authorize(Screen<ShareAcknowledgeRequest>& screen) { authorize_share_session(screen); }
void authorize(Screen<InitializeShareGroupStateRequest>& screen) { authorize_share_state(screen); }
void authorize(Screen<ReadShareGroupStateRequest>& screen) { authorize_share_state(screen); }
void authorize(Screen<WriteShareGroupStateRequest>& screen) { authorize_share_state(screen); }
void authorize(Screen<DeleteShareGroupStateRequest>& screen) { authorize_share_state(screen); }
void authorize(Screen<ReadShareGroupStateSummaryRequest>& screen) { authorize_share_state(screen); }

void authorize(Screen<DescribeShareGroupOffsetsRequest>& screen) {
    screen.take_out(screen.body.groups, &DescribedOffsets::groups,
                    [&](const auto& group, auto& result) {
                        result = {.group_id = group.group_id,
                                  .error_code = ErrorCode::group_authorization_failed};
                        return !screen.rights.on_group(group.group_id);
                    });
    screen.amend([asked = screen.body.groups](const Rights& rights, DescribedOffsets& response) {
        for (std::size_t i = 0; i < asked.size(); ++i)
            hide_denied_offsets(rights, asked[i].topics.has_value(), response.groups.at(i).topics);
    });
}

void authorize(Screen<AlterShareGroupOffsetsRequest>& screen) {
    authorize_offset_change(screen, [&](const auto& topic, auto& result) {
        // Kafka reveals the ID even to a client that may not describe the topic.
        if (const TopicImage* known = screen.rights.access.image().find_topic(topic.name))
            result.topic_id = known->id;
        for (const auto& partition : topic.partitions)
            result.partitions.push_back({partition.partition_index,
                                         ErrorCode::topic_authorization_failed,
                                         authorization_failed});
    });
}

void authorize(Screen<DeleteShareGroupOffsetsRequest>& screen) {
    authorize_offset_change(screen, [](const auto&, auto& result) {
        result.error_code = ErrorCode::topic_authorization_failed;
        result.error_message = authorization_failed;
    });
}

}  // namespace brokerscope::core
