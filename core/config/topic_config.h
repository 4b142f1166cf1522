#pragma once
// What a topic is told: how its logs grow, and what its leaders ask of a batch.
//
// A setting is one row of topic_rows.h and one member here. It is resolved once, when a replica is
// made or the configuration changes; everybody below reads the members.

#include "core/base/time.h"
#include "core/config/config_table.h"
#include "core/record/compression.h"

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace brokerscope::core {

/// In which codec a log has its records: the one that their producer chose, or one for all
/// (BrokerCompressionType.java).
enum class LogCompression : std::uint8_t { uncompressed, zstd, lz4, snappy, gzip, producer };

/// The value of `leader.replication.throttled.replicas`, or of the same for followers (KIP-73).
struct ThrottledReplicas {
    bool all = false;
    std::vector<std::pair<std::int32_t, std::int32_t>> listed;  ///< partition and broker

    bool contains(std::int32_t partition, std::int32_t broker) const;
    bool operator==(const ThrottledReplicas&) const = default;
};

struct TopicConfig {
    bool compacted = false;  ///< cleanup.policy holds `compact`
    CompressionLevels compression_levels;
    LogCompression compression_type = LogCompression::producer;
    Duration delete_retention = seconds(86'400);
    bool deletes = true;  ///< cleanup.policy holds `delete`: retention counts
    Duration file_delete_delay = seconds(60);
    std::int64_t flush_messages = INT64_MAX;    ///< sync after so many appended records
    Duration flush_time = Duration{INT64_MAX};  ///< flush.ms: sync if the last was so long ago
    std::int32_t index_interval_bytes = 4'096;
    Duration max_compaction_lag = Duration{INT64_MAX};
    std::int32_t max_message_bytes = 1'048'588;  ///< of a whole batch
    Duration message_timestamp_after_max = seconds(3'600);
    Duration message_timestamp_before_max = Duration{INT64_MAX};
    TimestampType message_timestamp_type = TimestampType::create_time;
    std::int64_t min_cleanable_dirty_ppm = 500'000;  ///< min.cleanable.dirty.ratio, in millionths
    Duration min_compaction_lag;
    std::int32_t min_insync_replicas = 1;
    std::int64_t retention_bytes = -1;           ///< below 0: any size
    Duration retention_time = seconds(604'800);  ///< below 0: for ever
    std::int32_t segment_bytes = 1'073'741'824;
    std::int32_t segment_index_bytes = 10'485'760;
    Duration segment_jitter;  ///< up to so much earlier than segment.ms a segment ends
    Duration segment_time = seconds(604'800);
    bool unclean_leader_election_enable = false;
    ThrottledReplicas leader_throttled = {};
    ThrottledReplicas follower_throttled = {};

    /// How a leader compresses a batch anew that came with the codec `sent`; nothing if it stays as
    /// it is.
    std::optional<Compression> recompression(Codec sent) const;

    /// Sets one name. Errors: unknown, not modelled, not a value of its type, out of its range.
    ConfigResult apply(std::string_view name, std::string_view text);
    /// Call it once, after all names are applied: what Kafka refuses a topic for.
    ConfigResult check() const;
    /// Takes what is said of topics in `settings` of a broker, under the broker's own names.
    void take_from_broker(const ConfigMap& settings);
    bool operator==(const TopicConfig&) const = default;
};

/// A topic's configuration: its own value of each setting, else the one set for all brokers in the
/// metadata, else `broker`: what this process was started with, or Kafka's default.
TopicConfig resolve_topic_config(const TopicConfig& broker, const ConfigMap& cluster,
                                 const ConfigMap& own);

}  // namespace brokerscope::core
