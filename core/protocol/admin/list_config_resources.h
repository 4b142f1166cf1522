#pragma once
// ListConfigResources: lists the resources that have a configuration (KIP-1142). Version 0 lists
// only client metrics subscriptions.

#include "core/protocol/message.h"

#include <string>
#include <vector>

namespace brokerscope::core {

struct ListConfigResourcesRequest {
    static constexpr ApiKey api = ApiKey::list_config_resources;
    using Response = struct ListConfigResourcesResponse;

    std::vector<std::int8_t> resource_types;  ///< empty: all

    bool operator==(const ListConfigResourcesRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.resource_types, since(1)); }
};

struct ListConfigResourcesResponse {
    static constexpr ApiKey api = ApiKey::list_config_resources;

    struct Resource {
        std::string resource_name;
        std::int8_t resource_type = 16;

        bool operator==(const Resource&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.resource_name);
            codec.field(self.resource_type, since(1));
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::vector<Resource> config_resources;

    bool operator==(const ListConfigResourcesResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.config_resources);
    }
};

}  // namespace brokerscope::core
