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
        WIRE_FIELDS(DeleteTopicState,
            (std::optional<std::string>, name)  ///< null: by id
            (Uuid, topic_id)  ///< zero: by name
        )
    };

    WIRE_FIELDS(DeleteTopicsRequest,
        (std::vector<DeleteTopicState>, topics, since(6))
        (std::vector<std::string>, topic_names, until(5))  ///< before there were ids
        (std::int32_t, timeout_ms, every, 60000)
    )
};

struct DeleteTopicsResponse {
    static constexpr ApiKey api = ApiKey::delete_topics;

    struct DeletableTopicResult {
        WIRE_FIELDS(DeletableTopicResult,
            (std::optional<std::string>, name, every.nullable_since(6) | FROM_REQUEST(name))
            (Uuid, topic_id, since(6) | FROM_REQUEST(topic_id))
            (ErrorCode, error_code)
            (std::optional<std::string>, error_message, since(5))
        )
    };

    WIRE_FIELDS(DeleteTopicsResponse,
        (std::int32_t, throttle_time_ms)
        (std::vector<DeletableTopicResult>, responses, FROM_REQUEST(topics))
    )
};

}  // namespace brokerscope::core
