#pragma once
// AlterClientQuotas: how much of the brokers a client may use (KIP-546). Keys and their units are
// Kafka's: `producer_byte_rate`, `consumer_byte_rate`, `request_percentage`.

#include "core/protocol/admin/quota_entity.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct AlterClientQuotasRequest {
    static constexpr ApiKey api = ApiKey::alter_client_quotas;
    using Response = struct AlterClientQuotasResponse;

    struct OpData {
        WIRE_FIELDS(OpData,
            (std::string, key)
            (double, value)
            (bool, remove)  ///< then `value` means nothing
        )
    };

    struct EntryData {
        WIRE_FIELDS(EntryData,
            (std::vector<QuotaEntityData>, entity)
            (std::vector<OpData>, ops)
        )
    };

    WIRE_FIELDS(AlterClientQuotasRequest,
        (std::vector<EntryData>, entries)
        (bool, validate_only)
    )
};

struct AlterClientQuotasResponse {
    static constexpr ApiKey api = ApiKey::alter_client_quotas;

    struct EntryData {
        WIRE_FIELDS(EntryData,
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message)
            (std::vector<QuotaEntityData>, entity, FROM_REQUEST(entity))
        )
    };

    WIRE_FIELDS(AlterClientQuotasResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<EntryData>, entries, FROM_REQUEST(entries))
    )
};

}  // namespace brokerscope::core
