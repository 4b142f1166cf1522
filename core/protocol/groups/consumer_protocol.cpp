#include "core/protocol/groups/consumer_protocol.h"

#include "core/protocol/decoder.h"
#include "core/protocol/message_codec.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

template <class Fields>
Bytes encode(const Fields& fields, std::int16_t version) {
    ASSERT(0 <= version && version <= Fields::version_max, "nobody writes a version he lacks");
    return protocol_detail::encode_exactly([&]<class Sink>(Sink& sink) {
        sink.integer(version);
        Encoder<Sink>{sink, version, false}.structure(fields);
    });
}

template <class Fields>
std::expected<Fields, DecodeError> decode(const SharedBytes& bytes) {
    Decoder head{bytes, 0, 0, false};
    const auto version = head.integer<std::int16_t>();
    if (head.error()) return std::unexpected(*head.error());
    if (version < 0) return std::unexpected(DecodeError{DecodeFault::unsupported_version, 0});
    Decoder decoder{bytes, head.position(), std::min(version, Fields::version_max), false};
    Fields fields;
    decoder.structure(fields);
    if (decoder.error()) return std::unexpected(*decoder.error());
    return fields;
}

}  // namespace

std::vector<TopicPartitions> by_topic(std::vector<TopicPartition> partitions) {
    std::ranges::sort(partitions);
    std::vector<TopicPartitions> topics;
    for (TopicPartition& partition : partitions) {
        if (topics.empty() || topics.back().topic != partition.topic)
            topics.emplace_back().topic = std::move(partition.topic);
        topics.back().partitions.push_back(partition.partition);
    }
    return topics;
}

std::vector<TopicPartition> one_by_one(std::span<const TopicPartitions> topics) {
    std::vector<TopicPartition> partitions;
    for (const TopicPartitions& topic : topics)
        for (const std::int32_t partition : topic.partitions)
            partitions.push_back({topic.topic, partition});
    return partitions;
}

Bytes encode_subscription(const ConsumerProtocolSubscription& subscription, std::int16_t version) {
    return encode(subscription, version);
}

Bytes encode_assignment(const ConsumerProtocolAssignment& assignment, std::int16_t version) {
    return encode(assignment, version);
}

std::expected<ConsumerProtocolSubscription, DecodeError> decode_subscription(
    const SharedBytes& bytes) {
    return decode<ConsumerProtocolSubscription>(bytes);
}

std::expected<ConsumerProtocolAssignment, DecodeError> decode_assignment(const SharedBytes& bytes) {
    if (bytes.empty()) return ConsumerProtocolAssignment{};
    return decode<ConsumerProtocolAssignment>(bytes);
}

}  // namespace brokerscope::core
