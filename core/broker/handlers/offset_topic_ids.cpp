#include "core/broker/handlers/offset_topic_ids.h"

namespace brokerscope::core {

template <class Topic, class Reject>
void OffsetTopicIds::resolve(std::vector<Topic>& topics, Reject reject) {
    if (image_ == nullptr) return;
    for (Topic& topic : topics) {
        if (const TopicImage* const known = image_->find_topic(topic.topic_id)) {
            topic.name = known->name;
            ids_.emplace(topic.name, topic.topic_id);
        } else {
            reject(topic);
        }
    }
    std::erase_if(topics, [](const Topic& topic) { return topic.name.empty(); });
}

template <class Topic>
void OffsetTopicIds::identify(std::vector<Topic>& topics) const {
    if (image_ == nullptr) return;
    for (Topic& topic : topics) {
        if (const auto asked = ids_.find(topic.name); asked != ids_.end())
            topic.topic_id = asked->second;
        else if (const TopicImage* const known = image_->find_topic(topic.name))
            topic.topic_id = known->id;
    }
    std::erase_if(topics, [](const Topic& topic) { return topic.topic_id.is_zero(); });
}

OffsetTopicIds::OffsetTopicIds(const MetadataImage& image, OffsetCommitRequest& request,
                               std::int16_t version)
    : image_(version >= first_offsets_version_with_ids ? &image : nullptr) {
    resolve(request.topics, [this](const auto& topic) {
        auto& rejected = unknown_commits_.emplace_back();
        rejected.topic_id = topic.topic_id;
        for (const auto& partition : topic.partitions)
            rejected.partitions.push_back({partition.partition_index, ErrorCode::unknown_topic_id});
    });
}

OffsetTopicIds::OffsetTopicIds(const MetadataImage& image,
                               OffsetFetchRequest::OffsetFetchRequestGroup& request,
                               std::int16_t version)
    : image_(version >= first_offsets_version_with_ids ? &image : nullptr) {
    if (!request.topics) return;
    resolve(*request.topics, [this](const auto& topic) {
        auto& rejected = unknown_fetches_.emplace_back();
        rejected.topic_id = topic.topic_id;
        for (const std::int32_t partition : topic.partition_indexes)
            rejected.partitions.push_back({.partition_index = partition,
                                           .committed_offset = -1,
                                           .metadata = "",
                                           .error_code = ErrorCode::unknown_topic_id});
    });
}

void OffsetTopicIds::complete(OffsetCommitResponse& response) const {
    identify(response.topics);
    response.topics.insert(response.topics.end(), unknown_commits_.begin(), unknown_commits_.end());
}

void OffsetTopicIds::complete(FetchedGroup& response) const {
    if (response.error_code != ErrorCode::none) return;
    identify(response.topics);
    response.topics.insert(response.topics.end(), unknown_fetches_.begin(), unknown_fetches_.end());
}

}  // namespace brokerscope::core
