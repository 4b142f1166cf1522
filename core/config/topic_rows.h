#pragma once
// Every setting of a topic, one row each: Kafka's name, type, default and range, the member of
// TopicConfig that holds it, and what brokers call it (ServerTopicConfigSynonyms.java). A broker's
// table has those names from here. Internal to core/config.

#include "core/config/config_row.h"
#include "core/config/topic_config.h"

#include <array>
#include <optional>

namespace brokerscope::core {

/// A broker's name for a topic's setting, and what differs there.
struct BrokerName {
    std::string_view name = {};
    std::optional<std::string_view> default_text = {};
    std::optional<ConfigType> type = {};
};

struct TopicRow {
    ConfigRow<TopicConfig> setting;
    /// The most wanted first: if it is set, the others mean nothing.
    BrokerName broker = {};
    BrokerName second = {};
    BrokerName third = {};

    constexpr std::array<BrokerName, 3> broker_names() const { return {broker, second, third}; }
};

ConfigResult read_cleanup_policy(TopicConfig& config, const ConfigKey& key, std::string_view text);
ConfigResult read_dirty_ratio(TopicConfig& config, const ConfigKey& key, std::string_view text);
ConfigResult read_gzip_level(TopicConfig& config, const ConfigKey& key, std::string_view text);
ConfigResult read_throttled(TopicConfig& config, const ConfigKey& key, std::string_view text);

namespace topic_table {
using enum ConfigType;
constexpr std::int64_t any = INT64_MIN;
constexpr std::int64_t unlimited = INT64_MAX;

constexpr auto rows = std::to_array<TopicRow>({
    {{"cleanup.policy", text, "delete", read_cleanup_policy}, {"log.cleanup.policy"}},
    {{"compression.gzip.level", count, "-1", read_gzip_level, -1, 9}, {"compression.gzip.level"}},
    {{"compression.lz4.level", count, "9",
      field<&TopicConfig::compression_levels, &CompressionLevels::lz4>, 1, 17},
     {"compression.lz4.level"}},
    {{"compression.type", choice, "producer", field<&TopicConfig::compression_type>, any, unlimited,
      "uncompressed|zstd|lz4|snappy|gzip|producer"},
     {"compression.type"}},
    {{"compression.zstd.level", count, "3",
      field<&TopicConfig::compression_levels, &CompressionLevels::zstd>, -131'072, 22},
     {"compression.zstd.level"}},
    {{"delete.retention.ms", milliseconds, "86400000", field<&TopicConfig::delete_retention>, 0},
     {"log.cleaner.delete.retention.ms"}},
    {{"file.delete.delay.ms", milliseconds, "60000", field<&TopicConfig::file_delete_delay>, 0},
     {"log.segment.delete.delay.ms"}},
    {{"flush.messages", count, "9223372036854775807", field<&TopicConfig::flush_messages>, 1},
     {"log.flush.interval.messages"}},
    {{"flush.ms", milliseconds, "9223372036854775807", field<&TopicConfig::flush_time>, 0},
     {"log.flush.interval.ms", ""},
     {"log.flush.scheduler.interval.ms"}},
    {{"follower.replication.throttled.replicas", text, "", read_throttled}},
    {{"index.interval.bytes", bytes, "4096", field<&TopicConfig::index_interval_bytes>, 0,
      INT32_MAX},
     {"log.index.interval.bytes"}},
    {{"leader.replication.throttled.replicas", text, "", read_throttled}},
    {{"local.retention.bytes", bytes, "-2"}, {"log.local.retention.bytes"}},
    {{"local.retention.ms", milliseconds, "-2"}, {"log.local.retention.ms"}},
    {{"max.compaction.lag.ms", milliseconds, "9223372036854775807",
      field<&TopicConfig::max_compaction_lag>, 1},
     {"log.cleaner.max.compaction.lag.ms"}},
    {{"max.message.bytes", bytes, "1048588", field<&TopicConfig::max_message_bytes>, 0, INT32_MAX},
     {"message.max.bytes"}},
    {{"message.timestamp.after.max.ms", milliseconds, "3600000",
      field<&TopicConfig::message_timestamp_after_max>, 0},
     {"log.message.timestamp.after.max.ms"}},
    {{"message.timestamp.before.max.ms", milliseconds, "9223372036854775807",
      field<&TopicConfig::message_timestamp_before_max>, 0},
     {"log.message.timestamp.before.max.ms"}},
    {{"message.timestamp.type", choice, "CreateTime", field<&TopicConfig::message_timestamp_type>,
      any, unlimited, "CreateTime|LogAppendTime"},
     {"log.message.timestamp.type"}},
    {{"min.cleanable.dirty.ratio", text, "0.5", read_dirty_ratio},
     {"log.cleaner.min.cleanable.ratio"}},
    {{"min.compaction.lag.ms", milliseconds, "0", field<&TopicConfig::min_compaction_lag>, 0},
     {"log.cleaner.min.compaction.lag.ms"}},
    {{"min.insync.replicas", count, "1", field<&TopicConfig::min_insync_replicas>, 1, INT32_MAX},
     {"min.insync.replicas"}},
    {{"preallocate", boolean, "false"}, {"log.preallocate"}},
    {{"remote.log.copy.disable", boolean, "false"}},
    {{"remote.log.delete.on.disable", boolean, "false"}},
    {{"remote.storage.enable", boolean, "false"}},
    {{"retention.bytes", bytes, "-1", field<&TopicConfig::retention_bytes>},
     {"log.retention.bytes"}},
    {{"retention.ms", milliseconds, "604800000", field<&TopicConfig::retention_time>, -1},
     {"log.retention.ms", ""},
     {"log.retention.minutes", "", minutes},
     {"log.retention.hours", "168", hours}},
    {{"segment.bytes", bytes, "1073741824", field<&TopicConfig::segment_bytes>, 14, INT32_MAX},
     {"log.segment.bytes"}},
    {{"segment.index.bytes", bytes, "10485760", field<&TopicConfig::segment_index_bytes>, 4,
      INT32_MAX},
     {"log.index.size.max.bytes"}},
    {{"segment.jitter.ms", milliseconds, "0", field<&TopicConfig::segment_jitter>, 0},
     {"log.roll.jitter.ms", ""},
     {"log.roll.jitter.hours", "0", hours}},
    {{"segment.ms", milliseconds, "604800000", field<&TopicConfig::segment_time>, 1},
     {"log.roll.ms", ""},
     {"log.roll.hours", "168", hours}},
    {{"unclean.leader.election.enable", boolean, "false",
      field<&TopicConfig::unclean_leader_election_enable>},
     {"unclean.leader.election.enable"}},
});
}  // namespace topic_table

inline constexpr auto& topic_rows = topic_table::rows;

}  // namespace brokerscope::core
