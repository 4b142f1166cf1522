#pragma once
// IncrementalAlterConfigs: some settings of topics and brokers (KIP-339).

#include "core/protocol/admin/altered_resource.h"
#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct IncrementalAlterConfigsRequest {
    static constexpr ApiKey api = ApiKey::incremental_alter_configs;
    using Response = struct IncrementalAlterConfigsResponse;

    struct AlterConfigsResource {
        struct AlterableConfig {
            std::string name;
            std::int8_t config_operation = 0;
            std::optional<std::string> value;

            bool operator==(const AlterableConfig&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.name);
                codec.field(self.config_operation);
                codec.field(self.value);
            }
        };

        std::int8_t resource_type = 0;
        std::string resource_name;
        std::vector<AlterableConfig> configs;

        bool operator==(const AlterConfigsResource&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.resource_type);
            codec.field(self.resource_name);
            codec.field(self.configs);
        }
    };

    std::vector<AlterConfigsResource> resources;
    bool validate_only = false;

    bool operator==(const IncrementalAlterConfigsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.resources);
        codec.field(self.validate_only);
    }
};

struct IncrementalAlterConfigsResponse {
    static constexpr ApiKey api = ApiKey::incremental_alter_configs;

    std::int32_t throttle_time_ms = 0;
    std::vector<AlterConfigsResourceResponse> responses;

    bool operator==(const IncrementalAlterConfigsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.responses);
    }
};

}  // namespace brokerscope::core
