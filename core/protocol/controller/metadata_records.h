#pragma once
// The records of the metadata log: each is one change of the cluster's image, in the order in which
// the controller decided (Kafka's metadata/src/main/resources/common/metadata).
//
// A record's value is a frame: uvarint 1, uvarint type, uvarint version, then the fields, always
// with compact lengths and tagged fields (AbstractApiMessageSerde.java). Its key is null.

#include "core/base/types.h"
#include "core/protocol/admin/quota_entity.h"
#include "core/protocol/codec.h"
#include "core/protocol/security/acl_binding.h"

#include <expected>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace brokerscope::core {

struct RegisterBrokerRecord {
    static constexpr std::int16_t record_type = 0;
    static constexpr std::int16_t version_max = 3;

    struct BrokerEndpoint {
        WIRE_FIELDS(BrokerEndpoint,
            (std::string, name)
            (std::string, host)
            (std::uint16_t, port)
            (std::int16_t, security_protocol)
        )
    };

    struct BrokerFeature {
        WIRE_FIELDS(BrokerFeature,
            (std::string, name)
            (std::int16_t, min_supported_version)
            (std::int16_t, max_supported_version)
        )
    };

    WIRE_FIELDS(RegisterBrokerRecord,
        (std::int32_t, broker_id)
        (bool, is_migrating_zk_broker, since(2))
        (Uuid, incarnation_id)
        (std::int64_t, broker_epoch)  ///< the offset of this very record
        (std::vector<BrokerEndpoint>, end_points)
        (std::vector<BrokerFeature>, features)
        (std::optional<std::string>, rack)
        (bool, fenced, every, true)
        (bool, in_controlled_shutdown, since(1))
        (std::vector<Uuid>, log_dirs, tagged(0, since(3)))
    )
};

struct UnregisterBrokerRecord {
    static constexpr std::int16_t record_type = 1;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(UnregisterBrokerRecord,
        (std::int32_t, broker_id)
        (std::int64_t, broker_epoch)
    )
};

struct TopicRecord {
    static constexpr std::int16_t record_type = 2;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(TopicRecord,
        (std::string, name)
        (Uuid, topic_id)
    )
};

struct PartitionRecord {
    static constexpr std::int16_t record_type = 3;
    static constexpr std::int16_t version_max = 2;

    WIRE_FIELDS(PartitionRecord,
        (std::int32_t, partition_id, every, -1)
        (Uuid, topic_id)
        (std::vector<std::int32_t>, replicas)
        (std::vector<std::int32_t>, isr)
        (std::vector<std::int32_t>, removing_replicas)
        (std::vector<std::int32_t>, adding_replicas)
        (std::int32_t, leader, every, -1)  ///< -1 none
        (std::int8_t, leader_recovery_state, tagged(0))
        (std::int32_t, leader_epoch, every, -1)
        (std::int32_t, partition_epoch, every, -1)
        (std::vector<Uuid>, directories, since(1))
        (std::optional<std::vector<std::int32_t>>, eligible_leader_replicas, tagged(1, since(2)))
        (std::optional<std::vector<std::int32_t>>, last_known_elr, tagged(2, since(2)))
    )
};

struct ConfigRecord {
    static constexpr std::int16_t record_type = 4;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(ConfigRecord,
        (std::int8_t, resource_type)  ///< 2 topic, 4 broker, 32 group
        (std::string, resource_name)
        (std::string, name)
        (std::optional<std::string>, value)  ///< null removes it
    )
};

struct PartitionChangeRecord {
    static constexpr std::int16_t record_type = 5;
    static constexpr std::int16_t version_max = 2;

    WIRE_FIELDS(PartitionChangeRecord,
        (std::int32_t, partition_id, every, -1)
        (Uuid, topic_id)
        /// null: unchanged, as in the fields below
        (std::optional<std::vector<std::int32_t>>, isr, tagged(0))
        (std::int32_t, leader, tagged(1), -2)  ///< -2 unchanged, -1 none
        (std::optional<std::vector<std::int32_t>>, replicas, tagged(2))
        (std::optional<std::vector<std::int32_t>>, removing_replicas, tagged(3))
        (std::optional<std::vector<std::int32_t>>, adding_replicas, tagged(4))
        (std::int8_t, leader_recovery_state, tagged(5), -1)  ///< -1 unchanged
        (std::optional<std::vector<std::int32_t>>, eligible_leader_replicas, tagged(6, since(2)))
        (std::optional<std::vector<std::int32_t>>, last_known_elr, tagged(7, since(2)))
        (std::optional<std::vector<Uuid>>, directories, tagged(8, since(1)))
    )
};

struct FenceBrokerRecord {
    static constexpr std::int16_t record_type = 7;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(FenceBrokerRecord,
        (std::int32_t, id)
        (std::int64_t, epoch)
    )
};

struct UnfenceBrokerRecord {
    static constexpr std::int16_t record_type = 8;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(UnfenceBrokerRecord,
        (std::int32_t, id)
        (std::int64_t, epoch)
    )
};

struct RemoveTopicRecord {
    static constexpr std::int16_t record_type = 9;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(RemoveTopicRecord,
        (Uuid, topic_id)
    )
};

struct FeatureLevelRecord {
    static constexpr std::int16_t record_type = 12;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(FeatureLevelRecord,
        (std::string, name)
        (std::int16_t, feature_level)
    )
};

struct ClientQuotaRecord {
    static constexpr std::int16_t record_type = 14;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(ClientQuotaRecord,
        (std::vector<QuotaEntityData>, entity)
        (std::string, key)
        (double, value)
        (bool, remove)  ///< then `value` means nothing
    )
};

struct ProducerIdsRecord {
    static constexpr std::int16_t record_type = 15;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(ProducerIdsRecord,
        (std::int32_t, broker_id)
        (std::int64_t, broker_epoch, every, -1)
        (std::int64_t, next_producer_id)  ///< the first that no broker was given
    )
};

struct BrokerRegistrationChangeRecord {
    static constexpr std::int16_t record_type = 17;
    static constexpr std::int16_t version_max = 2;

    WIRE_FIELDS(BrokerRegistrationChangeRecord,
        (std::int32_t, broker_id)
        (std::int64_t, broker_epoch)
        (std::int8_t, fenced, tagged(0))  ///< -1 unfenced, 0 unchanged, 1 fenced
        (std::int8_t, in_controlled_shutdown, tagged(1, since(1)))  ///< 0 unchanged, 1 begun
        (std::vector<Uuid>, log_dirs, tagged(2, since(2)))
    )
};

struct NoOpRecord {
    static constexpr std::int16_t record_type = 20;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(NoOpRecord)
};

struct AccessControlEntryRecord {
    static constexpr std::int16_t record_type = 18;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(AccessControlEntryRecord,
        (Uuid, id)
        (AclBinding, acl, flattened)
    )
};

struct RemoveAccessControlEntryRecord {
    static constexpr std::int16_t record_type = 19;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(RemoveAccessControlEntryRecord,
        (Uuid, id)
    )
};

struct UserScramCredentialRecord {
    static constexpr std::int16_t record_type = 11;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(UserScramCredentialRecord,
        (std::string, name)
        (std::int8_t, mechanism)  ///< 1 SCRAM-SHA-256, 2 SCRAM-SHA-512
        (SharedBytes, salt)
        (SharedBytes, stored_key)
        (SharedBytes, server_key)
        (std::int32_t, iterations)
    )
};

struct RemoveUserScramCredentialRecord {
    static constexpr std::int16_t record_type = 22;
    static constexpr std::int16_t version_max = 0;

    WIRE_FIELDS(RemoveUserScramCredentialRecord,
        (std::string, name)
        (std::int8_t, mechanism)  ///< 1 SCRAM-SHA-256, 2 SCRAM-SHA-512
    )
};

using MetadataRecord =
    std::variant<RegisterBrokerRecord, UnregisterBrokerRecord, TopicRecord, PartitionRecord,
                 ConfigRecord, PartitionChangeRecord, FenceBrokerRecord, UnfenceBrokerRecord,
                 RemoveTopicRecord, FeatureLevelRecord, ClientQuotaRecord, ProducerIdsRecord,
                 BrokerRegistrationChangeRecord, NoOpRecord, AccessControlEntryRecord,
                 RemoveAccessControlEntryRecord, UserScramCredentialRecord,
                 RemoveUserScramCredentialRecord>;

/// Kafka's name: `PartitionChangeRecord`.
std::string_view name_of(const MetadataRecord& record);

/// The value of a record in the metadata log, in the record's newest version.
Bytes encode_metadata_record(const MetadataRecord& record);

/// Reads a value from the metadata log, in any version. Errors: all of DecodeFault; unknown_api
/// for a type that is not in the list above.
std::expected<MetadataRecord, DecodeError> decode_metadata_record(BytesView value);

}  // namespace brokerscope::core
