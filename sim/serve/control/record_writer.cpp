#include "sim/serve/control/record_writer.h"

#include "core/producer/partition_chooser.h"
#include "core/protocol/message.h"
#include "core/protocol/partitions/metadata.h"
#include "core/protocol/partitions/produce.h"
#include "core/record/builder.h"
#include "sim/serve/control/own_request.h"
#include "sim/serve/server.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <span>

namespace brokerscope::sim {

namespace {

using core::ErrorCode;

// Every simulated release has these versions.
constexpr std::int16_t metadata_version = 5;
constexpr std::int16_t produce_version = 5;
constexpr std::size_t batch_bytes = 256 << 10;
constexpr std::chrono::seconds retry_limit{15};
constexpr std::chrono::milliseconds backoff{20};

std::optional<core::BytesView> view_of(const std::optional<std::string>& bytes) {
    if (!bytes) return std::nullopt;
    return core::as_bytes(*bytes);
}

class TopicWriter {
public:
    TopicWriter(Server& server, const std::string& topic) : server_(server), topic_(topic) {}

    /// Calls `attempt` until it succeeds, fails for good, or time is up.
    ErrorCode retry(const auto& attempt) {
        const auto deadline = RealTime::Clock::now() + retry_limit;
        while (true) {
            const ErrorCode error = attempt();
            // After other errors the batch may be in the log, and a retry would duplicate it.
            const bool is_safe = error == ErrorCode::unknown_topic_or_partition ||
                                 error == ErrorCode::leader_not_available ||
                                 error == ErrorCode::not_leader_or_follower;
            if (!is_safe || is_unknown_ || RealTime::Clock::now() > deadline) return error;
            for (const auto until = RealTime::Clock::now() + backoff;
                 RealTime::Clock::now() < until;)
                server_.serve_meanwhile(backoff);
        }
    }

    ErrorCode find_leaders() {
        asked_ = (asked_ + 1) % server_.endpoints().size();
        core::MetadataRequest request;
        request.topics.emplace().emplace_back().name = topic_;
        const auto response = ask_broker(server_, asked_, request, metadata_version);
        if (!response || response->topics.empty()) return ErrorCode::leader_not_available;
        const auto& topic = response->topics.front();
        if (topic.error_code != ErrorCode::none) {
            is_unknown_ = topic.error_code == ErrorCode::unknown_topic_or_partition &&
                          ++unknown_count_ > unknown_count_max;
            return topic.error_code;
        }
        for (const auto& partition : topic.partitions)
            leaders_[partition.partition_index] = partition.leader_id;
        return ErrorCode::none;
    }
    std::int32_t partitions() const { return static_cast<std::int32_t>(leaders_.size()); }

    /// Writes the first of `records`, as many as fit into a batch, and removes them from the span.
    ErrorCode write_batch(std::span<StoredRecord*>& records) {
        core::BatchBuilder builder({});
        std::size_t count = 0;
        for (; count < records.size() && (count == 0 || builder.size() < batch_bytes); ++count) {
            const StoredRecord& record = *records[count];
            std::vector<core::RecordHeader> headers;
            headers.reserve(record.headers.size());
            for (const auto& [name, value] : record.headers)
                headers.push_back({name, view_of(value)});
            builder.append({record.timestamp, view_of(record.key), view_of(record.value), headers});
        }
        const std::int32_t partition = records.front()->partition;
        core::ProduceRequest request{.acks = -1, .timeout_ms = 5'000};
        request.topic_data.push_back(
            {.name = topic_, .partition_data = {{partition, core::SharedBytes(builder.finish())}}});
        core::Offset offset;
        const ErrorCode error = retry([&] {
            const ErrorCode sent = send(request, partition, offset);
            if (sent != ErrorCode::none) find_leaders();
            return sent;
        });
        if (error != ErrorCode::none) return error;
        for (std::size_t i = 0; i < count; ++i)
            records[i]->offset = offset + static_cast<std::int64_t>(i);
        records = records.subspan(count);
        return error;
    }

private:
    /// An automatically created topic appears well within so many requests.
    static constexpr int unknown_count_max = 50;

    ErrorCode send(const core::ProduceRequest& request, std::int32_t partition,
                   core::Offset& offset) {
        const auto& brokers = server_.run().scenario().cluster.brokers;
        const auto leader = std::ranges::find(
            brokers, fmt::format("broker-{}", leaders_[partition]), &scenario::Broker::id);
        const auto position = static_cast<std::size_t>(leader - brokers.begin());
        if (leader == brokers.end() || !server_.run().guests()->is_listening(position))
            return ErrorCode::leader_not_available;
        const auto response = ask_broker(server_, position, request, produce_version);
        if (!response || response->responses.empty() ||
            response->responses.front().partition_responses.empty())
            return ErrorCode::network_exception;
        const auto& result = response->responses.front().partition_responses.front();
        offset = core::Offset{result.base_offset};
        return result.error_code;
    }

    Server& server_;
    const std::string& topic_;
    std::map<std::int32_t, std::int32_t> leaders_;
    std::size_t asked_ = 0;
    int unknown_count_ = 0;
    bool is_unknown_ = false;
};

}  // namespace

std::expected<void, std::string> produce(Server& server, const std::string& topic,
                                         std::vector<StoredRecord>& records) {
    TopicWriter writer(server, topic);
    if (const ErrorCode error = writer.retry([&] { return writer.find_leaders(); });
        error != ErrorCode::none || writer.partitions() == 0)
        return std::unexpected(
            fmt::format("cannot write to {}: {}", topic, core::to_string(error)));
    const core::WallTime now{server.run().scenario().came.time_zero.value +
                             server.run().now().ns / core::milliseconds(1).ns};
    std::map<std::int32_t, std::vector<StoredRecord*>> by_partition;
    std::int32_t turn = 0;
    for (StoredRecord& record : records) {
        if (record.partition >= writer.partitions())
            return std::unexpected(fmt::format("{} has no partition {}", topic, record.partition));
        if (record.partition < 0)
            record.partition = record.key ? core::partition_of_key(core::as_bytes(*record.key),
                                                                   writer.partitions())
                                          : turn++ % writer.partitions();
        if (record.timestamp.value < 0) record.timestamp = now;
        by_partition[record.partition].push_back(&record);
    }
    std::size_t written = 0;
    for (auto& [partition, all] : by_partition) {
        for (std::span<StoredRecord*> left(all); !left.empty();)
            if (const ErrorCode error = writer.write_batch(left); error != ErrorCode::none)
                return std::unexpected(
                    fmt::format("cannot write to {}/{}: {}; {} of {} records were acknowledged",
                                topic, partition, core::to_string(error),
                                written + all.size() - left.size(), records.size()));
        written += all.size();
    }
    return {};
}

}  // namespace brokerscope::sim
