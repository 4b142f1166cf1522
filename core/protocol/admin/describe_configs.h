#pragma once
// DescribeConfigs: the settings of topics and brokers, with where each comes from.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeConfigsRequest {
    static constexpr ApiKey api = ApiKey::describe_configs;
    using Response = struct DescribeConfigsResponse;

    struct DescribeConfigsResource {
        std::int8_t resource_type = 0;
        std::string resource_name;
        std::optional<std::vector<std::string>> configuration_keys;

        bool operator==(const DescribeConfigsResource&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.resource_type);
            codec.field(self.resource_name);
            codec.field(self.configuration_keys);
        }
    };

    std::vector<DescribeConfigsResource> resources;
    bool include_synonyms = false;
    bool include_documentation = false;

    bool operator==(const DescribeConfigsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.resources);
        codec.field(self.include_synonyms);
        codec.field(self.include_documentation, since(3));
    }
};

struct DescribeConfigsResponse {
    static constexpr ApiKey api = ApiKey::describe_configs;

    struct DescribeConfigsResult {
        struct DescribeConfigsResourceResult {
            struct DescribeConfigsSynonym {
                std::string name;
                std::optional<std::string> value;
                std::int8_t source = 0;

                bool operator==(const DescribeConfigsSynonym&) const = default;
                static void describe(auto& codec, auto& self) {
                    codec.field(self.name);
                    codec.field(self.value);
                    codec.field(self.source);
                }
            };

            std::string name;
            std::optional<std::string> value;
            bool read_only = false;
            std::int8_t config_source = -1;
            bool is_sensitive = false;
            std::vector<DescribeConfigsSynonym> synonyms;
            std::int8_t config_type = 0;
            std::optional<std::string> documentation;

            bool operator==(const DescribeConfigsResourceResult&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.name);
                codec.field(self.value);
                codec.field(self.read_only);
                codec.field(self.config_source);
                codec.field(self.is_sensitive);
                codec.field(self.synonyms);
                codec.field(self.config_type, since(3));
                codec.field(self.documentation, since(3));
            }
        };

        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;
        std::int8_t resource_type = 0;
        std::string resource_name;
        std::vector<DescribeConfigsResourceResult> configs;

        bool operator==(const DescribeConfigsResult&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.resource_type);
            codec.field(self.resource_name);
            codec.field(self.configs);
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<DescribeConfigsResult> results;

    bool operator==(const DescribeConfigsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.results);
    }
};

}  // namespace brokerscope::core
