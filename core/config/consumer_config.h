#pragma once
// A consumer's configuration, typed, with Kafka 4.1's defaults. Only what is modelled has a member;
// config_table.h lists the rest.

#include "core/config/client_config.h"
#include "core/config/config_table.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::core {

enum class AutoOffsetReset : std::uint8_t { earliest, latest, none, by_duration };
/// How the members of a group come to their partitions: KIP-848 is `consumer`.
enum class GroupProtocol : std::uint8_t { classic, consumer };
enum class IsolationLevel : std::uint8_t { read_uncommitted = 0, read_committed = 1 };

enum class AcknowledgementMode : std::uint8_t { implicitly, explicitly };
enum class AcquireMode : std::uint8_t { batch_optimized, record_limit };

struct ConsumerConfig {
    ClientConfig client;
    bool allow_auto_create_topics = true;
    Duration auto_commit_interval = milliseconds(5'000);
    AutoOffsetReset auto_offset_reset = AutoOffsetReset::latest;
    Duration auto_offset_reset_age;  ///< by_duration: from the first record that is younger
    bool check_crcs = true;
    Duration default_api_timeout = milliseconds(60'000);
    bool enable_auto_commit = true;  ///< means nothing without a group
    WasSet auto_commit_was_set;      ///< then it must have one
    std::int32_t fetch_max_bytes = 52'428'800;
    Duration fetch_max_wait = milliseconds(500);
    std::int32_t fetch_min_bytes = 1;
    std::string group_id;           ///< empty: no group
    std::string group_instance_id;  ///< empty: a dynamic member
    GroupProtocol group_protocol = GroupProtocol::classic;
    std::string group_remote_assignor;  ///< `uniform`, `range`; empty: the coordinator's choice
    Duration heartbeat_interval = milliseconds(3'000);
    IsolationLevel isolation_level = IsolationLevel::read_uncommitted;
    std::int32_t max_partition_fetch_bytes = 1'048'576;
    Duration max_poll_interval = milliseconds(300'000);
    std::int32_t max_poll_records = 500;
    /// Assignors by the names that members tell each other, the most wanted first: `range`,
    /// `roundrobin`, `sticky`, `cooperative-sticky`.
    std::vector<std::string> partition_assignment_strategy = {"range", "cooperative-sticky"};
    Duration session_timeout = milliseconds(45'000);
    std::string client_rack = {};

    /// The last name that was set and means something in the classic protocol only.
    std::string classic_name_set;

    // Only for a share consumer.
    AcknowledgementMode acknowledgement_mode = AcknowledgementMode::implicitly;
    AcquireMode acquire_mode = AcquireMode::batch_optimized;

    ConfigResult apply(std::string_view name, std::string_view text);
    /// Call it once, after all names are applied: what Kafka refuses when the consumer is made.
    ConfigResult check() const;
    bool operator==(const ConsumerConfig&) const = default;
};

}  // namespace brokerscope::core
