#include "core/controller/topic_deletion.h"

#include <map>
#include <optional>
#include <string>
#include <utility>

namespace brokerscope::core {

namespace {

using DeletionResult = DeleteTopicsResponse::DeletableTopicResult;
/// By name, or by id: the other one is missing.
using Wanted = std::pair<std::optional<std::string>, Uuid>;
/// How often each is named.
using AllWanted = std::map<Wanted, int>;

DeletionResult delete_topic(const MetadataImage& image, const Wanted& wanted,
                            const AllWanted& all) {
    const auto& [name, id] = wanted;
    const auto refuse = [&](ErrorCode error, std::string why) {
        return DeletionResult{name, id, error, std::move(why)};
    };
    if (!name && id.is_zero())
        return refuse(ErrorCode::invalid_request, "Neither topic name nor id were specified.");
    if (name && !id.is_zero())
        return refuse(ErrorCode::invalid_request,
                      "You may not specify both topic name and topic id.");
    if (all.at(wanted) > 1)
        return refuse(ErrorCode::invalid_request,
                      name ? "Duplicate topic name." : "Duplicate topic id.");
    const TopicImage* const topic = name ? image.find_topic(*name) : image.find_topic(id);
    if (topic == nullptr)
        return name ? refuse(ErrorCode::unknown_topic_or_partition,
                             "This server does not host this topic-partition.")
                    : refuse(ErrorCode::unknown_topic_id,
                             "This server does not host this topic ID.");
    if (all.contains(name ? Wanted{std::nullopt, topic->id} : Wanted{topic->name, Uuid{}}))
        return {topic->name, topic->id, ErrorCode::invalid_request,
                "The provided topic name maps to an ID that was already supplied."};
    return {topic->name, topic->id};
}

}  // namespace

DeleteTopicsResponse delete_topics(const MetadataImage& image, const DeleteTopicsRequest& request,
                                   MetadataRecords& records) {
    AllWanted all;
    for (const auto& topic : request.topics) ++all[{topic.name, topic.topic_id}];
    for (const std::string& name : request.topic_names) ++all[{name, Uuid{}}];
    DeleteTopicsResponse response;
    for (const auto& [wanted, times] : all) {
        const DeletionResult result = delete_topic(image, wanted, all);
        // A topic that is given by name and by ID gets one response (ControllerApis.deleteTopics).
        if (!wanted.first && result.name && result.error_code != ErrorCode::none) continue;
        response.responses.push_back(result);
        if (result.error_code == ErrorCode::none)
            records.emplace_back(RemoveTopicRecord{result.topic_id});
    }
    return response;
}

}  // namespace brokerscope::core
