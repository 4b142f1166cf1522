#pragma once
// From version 10 on, OffsetCommit and OffsetFetch identify a topic by its ID. The coordinator
// works with names, so the broker translates in both directions (KafkaApis.scala in Kafka 4.2).

#include "core/metadata/metadata_image.h"
#include "core/protocol/groups/offset_commit.h"
#include "core/protocol/groups/offset_fetch.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace brokerscope::core {

inline constexpr std::int16_t first_offsets_version_with_ids = 10;

/// Translates for one request. In an older version it does nothing.
class OffsetTopicIds {
public:
    using FetchedGroup = OffsetFetchResponse::OffsetFetchResponseGroup;

    /// Gives each topic in `request` its name, and takes out those with an unknown ID.
    OffsetTopicIds(const MetadataImage& image, OffsetCommitRequest& request, std::int16_t version);
    OffsetTopicIds(const MetadataImage& image, OffsetFetchRequest::OffsetFetchRequestGroup& request,
                   std::int16_t version);

    /// Gives each topic in `response` its ID, and adds those that were taken out, with
    /// UNKNOWN_TOPIC_ID.
    void complete(OffsetCommitResponse& response) const;
    void complete(FetchedGroup& response) const;

private:
    template <class Topic, class Reject>
    void resolve(std::vector<Topic>& topics, Reject reject);
    template <class Topic>
    void identify(std::vector<Topic>& topics) const;

    const MetadataImage* image_;  ///< null in an older version
    /// As in the request, because a topic may be deleted before the response.
    std::map<std::string, Uuid> ids_;
    std::vector<OffsetCommitResponse::OffsetCommitResponseTopic> unknown_commits_;
    std::vector<OffsetFetchResponse::OffsetFetchResponseTopic> unknown_fetches_;
};

}  // namespace brokerscope::core
