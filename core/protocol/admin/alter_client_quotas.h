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
        std::string key;
        double value = 0;
        bool remove = false;  ///< then `value` means nothing

        bool operator==(const OpData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.key);
            codec.field(self.value);
            codec.field(self.remove);
        }
    };

    struct EntryData {
        std::vector<QuotaEntityData> entity;
        std::vector<OpData> ops;

        bool operator==(const EntryData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.entity);
            codec.field(self.ops);
        }
    };

    std::vector<EntryData> entries;
    bool validate_only = false;

    bool operator==(const AlterClientQuotasRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.entries);
        codec.field(self.validate_only);
    }
};

struct AlterClientQuotasResponse {
    static constexpr ApiKey api = ApiKey::alter_client_quotas;

    struct EntryData {
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;
        std::vector<QuotaEntityData> entity;

        bool operator==(const EntryData&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.entity);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<EntryData> entries;

    bool operator==(const AlterClientQuotasResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.entries);
    }
};

}  // namespace brokerscope::core
