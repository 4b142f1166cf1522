#pragma once
// What a broker is told of its part as the coordinator of groups (GroupCoordinatorConfig.java); in
// its table the names begin with `group.` and `offsets.`.

#include "core/base/time.h"
#include "core/config/config_table.h"
#include "core/config/share_config.h"

#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope::core {

/// Which conversions between the classic protocol and KIP-848 a group with members may make.
enum class MigrationPolicy : std::uint8_t { disabled, upgrade, downgrade, bidirectional };

struct GroupConfig {
    Duration initial_rebalance_delay = milliseconds(3'000);
    std::int32_t max_size = INT32_MAX;
    Duration min_session_timeout = milliseconds(6'000);
    Duration max_session_timeout = milliseconds(1'800'000);
    std::int32_t offset_metadata_max_bytes = 4'096;
    Duration offsets_commit_timeout = milliseconds(5'000);
    Duration offsets_retention = seconds(10'080 * 60);
    Duration offsets_retention_check_interval = milliseconds(600'000);
    std::int32_t offsets_topic_num_partitions = 50;
    std::int16_t offsets_topic_replication_factor = 3;
    std::int32_t offsets_topic_segment_bytes = 104'857'600;
    // Groups of the protocol of KIP-848.
    /// The first is for groups that want no other.
    std::vector<std::string> consumer_assignors = {"uniform", "range"};
    Duration consumer_heartbeat_interval = milliseconds(5'000);
    Duration consumer_min_heartbeat_interval = milliseconds(5'000);
    Duration consumer_max_heartbeat_interval = milliseconds(15'000);
    Duration consumer_session_timeout = milliseconds(45'000);
    Duration consumer_min_session_timeout = milliseconds(45'000);
    Duration consumer_max_session_timeout = milliseconds(60'000);
    // Since Kafka 4.3 (KIP-1263).
    Duration consumer_assignment_interval = milliseconds(1'000);
    Duration consumer_min_assignment_interval = {};
    Duration consumer_max_assignment_interval = milliseconds(15'000);
    std::int32_t consumer_max_size = INT32_MAX;
    MigrationPolicy consumer_migration_policy = MigrationPolicy::bidirectional;

    ShareConfig share = {};

    ConfigResult check() const;
    bool operator==(const GroupConfig&) const = default;
};

}  // namespace brokerscope::core
