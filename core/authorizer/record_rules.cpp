// Authorization of the requests that read and write partitions (KafkaApis.scala).

#include "core/authorizer/rules.h"
#include "core/record/batch.h"

namespace brokerscope::core {

namespace {

constexpr std::int16_t first_record_version_by_id = 13;

bool writes_in_transaction(const ProduceRequest& request) {
    for (const auto& topic : request.topic_data)
        for (const auto& data : topic.partition_data) {
            if (!data.records) continue;
            const auto batch = BatchView::parse(data.records->view());
            if (batch && batch->is_transactional()) return true;
        }
    return false;
}

}  // namespace

/// Never denied as a whole, because there must be no response with acks=0.
void authorize(Screen<ProduceRequest>& screen) {
    const auto& id = screen.body.transactional_id;
    const bool may_write =
        !writes_in_transaction(screen.body) || (id && screen.rights.on_transaction(*id));
    const bool is_by_id = screen.version >= first_record_version_by_id;
    screen.take_out(
        screen.body.topic_data, &ProduceResponse::responses, [&](const auto& topic, auto& result) {
            const ErrorCode error = may_write ? screen.rights.topic_error(topic, is_by_id)
                                              : ErrorCode::transactional_id_authorization_failed;
            if (error == ErrorCode::none) return false;
            result = {topic.name, topic.topic_id};
            for (const auto& data : topic.partition_data)
                result.partition_responses.push_back({data.index, error, -1});
            return true;
        });
}

/// The handler asks for each partition, because a session has some that the request omits.
void authorize(Screen<FetchRequest>& screen) {
    if (screen.body.replica_id < 0 && screen.body.replica_state.replica_id < 0)
        screen.may_use_topic = std::bind_front(&Rights::on_topic_or_log, screen.rights);
    else if (!screen.rights.on_cluster()) {
        screen.rights.access.log_denial();
        screen.may_use_topic = [](std::string_view) { return false; };
    }
}

void authorize(Screen<ListOffsetsRequest>& screen) { screen.take_out_denied_topics(); }

void authorize(Screen<OffsetForLeaderEpochRequest>& screen) {
    if (screen.rights.on_cluster()) return;
    screen.take_out(screen.body.topics, &OffsetForLeaderEpochResponse::topics,
                    [&](const auto& topic, auto& result) {
                        result.topic = topic.topic;
                        for (const auto& partition : topic.partitions)
                            result.partitions.push_back(
                                {ErrorCode::topic_authorization_failed, partition.partition});
                        return !screen.rights.on_topic(topic.topic);
                    });
}

void authorize(Screen<DeleteRecordsRequest>& screen) { screen.take_out_denied_topics(-1); }

void authorize(Screen<DescribeProducersRequest>& screen) {
    screen.take_out(
        screen.body.topics, &DescribeProducersResponse::topics,
        [&](const auto& topic, auto& result) {
            result.name = topic.name;
            for (const std::int32_t partition : topic.partitions)
                result.partitions.push_back(
                    {partition, ErrorCode::topic_authorization_failed, authorization_failed});
            return !screen.rights.on_topic(topic.name);
        });
}

}  // namespace brokerscope::core
