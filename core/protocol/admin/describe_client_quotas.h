#pragma once
// DescribeClientQuotas: which quotas there are for whom (KIP-546).

#include "core/protocol/admin/quota_entity.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

/// DescribeClientQuotasRequest.java
enum class QuotaMatch : std::int8_t { exact = 0, default_name = 1, any_name = 2 };

struct DescribeClientQuotasRequest {
    static constexpr ApiKey api = ApiKey::describe_client_quotas;
    using Response = struct DescribeClientQuotasResponse;

    struct ComponentData {
        WIRE_FIELDS(ComponentData,
            (std::string, entity_type)
            (QuotaMatch, match_type, every, QuotaMatch::exact)
            (std::optional<std::string>, match)
        )
    };

    WIRE_FIELDS(DescribeClientQuotasRequest,
        (std::vector<ComponentData>, components)
        (bool, strict)  ///< only entities without other parts than these
    )
};

struct DescribeClientQuotasResponse {
    static constexpr ApiKey api = ApiKey::describe_client_quotas;

    struct ValueData {
        WIRE_FIELDS(ValueData,
            (std::string, key)
            (double, value)
        )
    };

    struct EntryData {
        WIRE_FIELDS(EntryData,
            (std::vector<QuotaEntityData>, entity)
            (std::vector<ValueData>, values)
        )
    };

    WIRE_FIELDS(DescribeClientQuotasResponse,
        (std::int32_t, throttle_time_ms)
        (ErrorCode, error_code)
        (std::optional<std::string>, error_message)
        (std::optional<std::vector<EntryData>>, entries)
    )
};

}  // namespace brokerscope::core
