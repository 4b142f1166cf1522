#pragma once
// Kafka puts the partitions of a Produce or Fetch request into a map (KafkaApis.scala). So the last
// entry for a partition replaces earlier ones, and a topic without partitions disappears.

#include "core/base/flat_map.h"
#include "core/protocol/partitions/fetch.h"
#include "core/protocol/partitions/produce.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <string_view>
#include <utility>

namespace brokerscope::core {

template <class Topic, class Part>
void drop_repeated_partitions(std::vector<Topic>& topics, std::string Topic::* name,
                              std::vector<Part> Topic::* parts, std::int32_t Part::* index) {
    if (topics.size() == 1 && (topics.front().*parts).size() == 1) return;
    std::map<std::pair<std::string_view, Uuid>, FlatMap> by_topic;
    for (Topic& topic : std::views::reverse(topics)) {
        FlatMap& seen = by_topic[{topic.*name, topic.topic_id}];
        std::ranges::reverse(topic.*parts);
        std::erase_if(topic.*parts, [&](const Part& part) {
            const std::size_t before = seen.size();
            seen.set(static_cast<std::uint32_t>(part.*index), 0);
            return seen.size() == before;
        });
        std::ranges::reverse(topic.*parts);
    }
    std::erase_if(topics, [&](const Topic& topic) { return (topic.*parts).empty(); });
}

inline void drop_repeated_partitions(ProduceRequest& request) {
    using Topic = ProduceRequest::TopicProduceData;
    drop_repeated_partitions(request.topic_data, &Topic::name, &Topic::partition_data,
                             &ProduceRequest::PartitionProduceData::index);
}

inline void drop_repeated_partitions(FetchRequest& request) {
    using Topic = FetchRequest::FetchTopic;
    drop_repeated_partitions(request.topics, &Topic::topic, &Topic::partitions,
                             &FetchRequest::FetchPartition::partition);
}

}  // namespace brokerscope::core
