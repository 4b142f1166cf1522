#pragma once
// DeleteTopics: topics that are to be gone, by name or by id (KIP-516).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DeleteTopicsRequest {
    static constexpr ApiKey api = ApiKey::delete_topics;
    using Response = struct DeleteTopicsResponse;

    struct DeleteTopicState {
        std::optional<std::string> name;  ///< null: by id
        Uuid topic_id;                    ///< zero: by name

        bool operator==(const DeleteTopicState&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name);
            codec.field(self.topic_id);
        }
    };

    std::vector<DeleteTopicState> topics;
    std::vector<std::string> topic_names;  ///< before there were ids
    std::int32_t timeout_ms = 60000;

    bool operator==(const DeleteTopicsRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.topics, since(6));
        codec.field(self.topic_names, until(5));
        codec.field(self.timeout_ms);
    }
};

struct DeleteTopicsResponse {
    static constexpr ApiKey api = ApiKey::delete_topics;

    struct DeletableTopicResult {
        std::optional<std::string> name;
        Uuid topic_id;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;

        bool operator==(const DeletableTopicResult&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.name, every.nullable_since(6));
            codec.field(self.topic_id, since(6));
            codec.field(self.error_code);
            codec.field(self.error_message, since(5));
        }
    };

    std::int32_t throttle_time_ms = 0;
    std::vector<DeletableTopicResult> responses;

    bool operator==(const DeleteTopicsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.responses);
    }
};

}  // namespace brokerscope::core
