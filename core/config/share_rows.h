#pragma once
// A broker's settings for share groups. Internal to core/config.

#include "core/config/broker_config.h"
#include "core/config/config_row.h"

namespace brokerscope::core::share_table {

using enum ConfigType;

template <auto... path>
constexpr auto share_field = field<&BrokerConfig::group, &GroupConfig::share, path...>;

inline constexpr auto rows = std::to_array<ConfigRow<BrokerConfig>>({
    {"group.share.heartbeat.interval.ms", milliseconds, "5000",
     share_field<&ShareConfig::defaults, &ShareSettings::heartbeat_interval>, 1, INT32_MAX},
    {"group.share.min.heartbeat.interval.ms", milliseconds, "5000",
     share_field<&ShareConfig::min, &ShareSettings::heartbeat_interval>, 1, INT32_MAX},
    {"group.share.max.heartbeat.interval.ms", milliseconds, "15000",
     share_field<&ShareConfig::max, &ShareSettings::heartbeat_interval>, 1, INT32_MAX},
    {"group.share.session.timeout.ms", milliseconds, "45000",
     share_field<&ShareConfig::defaults, &ShareSettings::session_timeout>, 1, INT32_MAX},
    {"group.share.min.session.timeout.ms", milliseconds, "45000",
     share_field<&ShareConfig::min, &ShareSettings::session_timeout>, 1, INT32_MAX},
    {"group.share.max.session.timeout.ms", milliseconds, "60000",
     share_field<&ShareConfig::max, &ShareSettings::session_timeout>, 1, INT32_MAX},
    {"group.share.record.lock.duration.ms", milliseconds, "30000",
     share_field<&ShareConfig::defaults, &ShareSettings::lock_duration>, 1000, 3600000},
    {"group.share.min.record.lock.duration.ms", milliseconds, "15000",
     share_field<&ShareConfig::min, &ShareSettings::lock_duration>, 1000, 30000},
    {"group.share.max.record.lock.duration.ms", milliseconds, "60000",
     share_field<&ShareConfig::max, &ShareSettings::lock_duration>, 30000, 3600000},
    {"group.share.assignment.interval.ms", milliseconds, "1000",
     share_field<&ShareConfig::defaults, &ShareSettings::assignment_interval>, 0, INT32_MAX},
    {"group.share.min.assignment.interval.ms", milliseconds, "0",
     share_field<&ShareConfig::min, &ShareSettings::assignment_interval>, 0, INT32_MAX},
    {"group.share.max.assignment.interval.ms", milliseconds, "15000",
     share_field<&ShareConfig::max, &ShareSettings::assignment_interval>, 0, INT32_MAX},
    {"group.share.delivery.count.limit", count, "5",
     share_field<&ShareConfig::defaults, &ShareSettings::delivery_limit>, 2, 10},
    {"group.share.min.delivery.count.limit", count, "2",
     share_field<&ShareConfig::min, &ShareSettings::delivery_limit>, 2, 5},
    {"group.share.max.delivery.count.limit", count, "10",
     share_field<&ShareConfig::max, &ShareSettings::delivery_limit>, 5, 25},
    {"group.share.partition.max.record.locks", count, "2000",
     share_field<&ShareConfig::defaults, &ShareSettings::max_record_locks>, 100, 10000},
    {"group.share.min.partition.max.record.locks", count, "100",
     share_field<&ShareConfig::min, &ShareSettings::max_record_locks>, 100, 2000},
    {"group.share.max.partition.max.record.locks", count, "4000",
     share_field<&ShareConfig::max, &ShareSettings::max_record_locks>, 2000, 10000},
    {"group.share.max.size", count, "200", share_field<&ShareConfig::max_size>, 1, 1000},
    {"group.share.max.share.sessions", count, "2000", share_field<&ShareConfig::max_sessions>, 1,
     INT32_MAX},
    {"share.coordinator.state.topic.num.partitions", count, "50",
     share_field<&ShareConfig::state_partitions>, 1, INT32_MAX},
    {"share.coordinator.state.topic.replication.factor", count, "3",
     share_field<&ShareConfig::state_replication_factor>, 1, INT16_MAX},
    {"share.coordinator.state.topic.min.isr", count, "2", share_field<&ShareConfig::state_min_isr>,
     1, INT16_MAX},
    {"share.coordinator.state.topic.segment.bytes", bytes, "104857600",
     share_field<&ShareConfig::state_segment_bytes>, 1, INT32_MAX},
    {"share.coordinator.snapshot.update.records.per.snapshot", count, "500",
     share_field<&ShareConfig::updates_per_snapshot>, 0, INT32_MAX},
    {"share.coordinator.write.timeout.ms", milliseconds, "5000",
     share_field<&ShareConfig::write_timeout>, 1, INT32_MAX},
});

}  // namespace brokerscope::core::share_table
