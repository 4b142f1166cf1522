#include "sim/world/fault/message_partitions.h"

#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/message.h"
#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/produce.h"
#include "core/protocol/transactions/txn_offset_commit.h"
#include "sim/scenario/message_contents.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

class PartitionList {
public:
    explicit PartitionList(const TopicNamer& topic_of) : topic_of_(topic_of) {}

    template <class Request>
    void read(const core::trace::Message& message, const core::SharedBytes& frame) {
        if (message.api != Request::api) return;
        if (message.kind == core::trace::Kind::request) {
            if (const auto request = core::decode_request<Request>(frame)) add(request->body);
        } else if (const auto response =
                       core::decode_response<core::ResponseOf<Request>>(frame, message.version)) {
            add(response->body);
        }
    }

    bool meets(const scenario::FieldCondition& condition) const {
        const auto* topic = std::get_if<std::string>(&condition.value);
        const auto* partition = std::get_if<core::TopicPartition>(&condition.value);
        return std::ranges::any_of(found_, [&](const core::TopicPartition& one) {
            return (topic != nullptr && one.topic == *topic) ||
                   (partition != nullptr && one == *partition);
        });
    }

private:
    void add(const std::string& name, const core::Uuid& id, std::int32_t index) {
        found_.push_back({name.empty() && topic_of_ ? topic_of_(id) : name, index});
    }
    void add(const core::ProduceRequest& request) {
        for (const auto& topic : request.topic_data)
            for (const auto& one : topic.partition_data) add(topic.name, topic.topic_id, one.index);
    }
    void add(const core::ProduceResponse& response) {
        for (const auto& topic : response.responses)
            for (const auto& one : topic.partition_responses)
                add(topic.name, topic.topic_id, one.index);
    }
    void add(const core::FetchRequest& request) {
        for (const auto& topic : request.topics)
            for (const auto& one : topic.partitions)
                add(topic.topic, topic.topic_id, one.partition);
    }
    void add(const core::FetchResponse& response) {
        for (const auto& topic : response.responses)
            for (const auto& one : topic.partitions)
                add(topic.topic, topic.topic_id, one.partition_index);
    }
    template <class Commit>
    void add(const Commit& commit) {
        for (const auto& topic : commit.topics)
            for (const auto& one : topic.partitions)
                add(topic.name, topic.topic_id, one.partition_index);
    }

    const TopicNamer& topic_of_;
    std::vector<core::TopicPartition> found_;
};

}  // namespace

bool has_contents(const std::vector<scenario::FieldCondition>& conditions,
                  const core::trace::Message& message, core::BytesView frame,
                  const TopicNamer& topic_of) {
    if (std::ranges::none_of(conditions, scenario::is_on_contents)) return true;
    const core::SharedBytes bytes(core::Bytes(frame.begin(), frame.end()));
    PartitionList partitions(topic_of);
    partitions.read<core::ProduceRequest>(message, bytes);
    partitions.read<core::FetchRequest>(message, bytes);
    partitions.read<core::OffsetCommitRequest>(message, bytes);
    partitions.read<core::TxnOffsetCommitRequest>(message, bytes);
    return std::ranges::all_of(conditions, [&](const scenario::FieldCondition& condition) {
        return !scenario::is_on_contents(condition) || partitions.meets(condition);
    });
}

}  // namespace brokerscope::sim
