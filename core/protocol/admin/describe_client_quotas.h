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
        std::string entity_type;
        QuotaMatch match_type = QuotaMatch::exact;
        std::optional<std::string> match;

        bool operator==(const ComponentData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.entity_type);
            codec.field(self.match_type);
            codec.field(self.match);
        }
    };

    std::vector<ComponentData> components;
    bool strict = false;  ///< only entities without other parts than these

    bool operator==(const DescribeClientQuotasRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.components);
        codec.field(self.strict);
    }
};

struct DescribeClientQuotasResponse {
    static constexpr ApiKey api = ApiKey::describe_client_quotas;

    struct ValueData {
        std::string key;
        double value = 0;

        bool operator==(const ValueData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.key);
            codec.field(self.value);
        }
    };

    struct EntryData {
        std::vector<QuotaEntityData> entity;
        std::vector<ValueData> values;

        bool operator==(const EntryData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.entity);
            codec.field(self.values);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::optional<std::vector<EntryData>> entries;

    bool operator==(const DescribeClientQuotasResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.error_message);
        codec.field(self.entries);
    }
};

}  // namespace brokerscope::core
