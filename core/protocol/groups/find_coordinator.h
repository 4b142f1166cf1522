#pragma once
// FindCoordinator: which broker answers for a group or a transactional id: the leader of the
// partition that keeps its records (coordinator_partition.h).
//
// Up to version 3 one key and one answer, from 4 on several: each form has fields of its own.

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct FindCoordinatorRequest {
    static constexpr ApiKey api = ApiKey::find_coordinator;
    using Response = struct FindCoordinatorResponse;

    std::string key;                            ///< until version 3
    std::int8_t key_type = 0;                   ///< 0 a group, 1 a transactional id
    std::vector<std::string> coordinator_keys;  ///< from version 4 on

    bool operator==(const FindCoordinatorRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.key, until(3));
        codec.field(self.key_type, since(1));
        codec.field(self.coordinator_keys, since(4));
    }
};

struct FindCoordinatorResponse {
    static constexpr ApiKey api = ApiKey::find_coordinator;

    struct Coordinator {
        std::string key;
        std::int32_t node_id = 0;
        std::string host;
        std::int32_t port = 0;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message;

        bool operator==(const Coordinator&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.key);
            codec.field(self.node_id);
            codec.field(self.host);
            codec.field(self.port);
            codec.field(self.error_code);
            codec.field(self.error_message);
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::optional<std::string> error_message;
    std::int32_t node_id = 0;
    std::string host;
    std::int32_t port = 0;
    std::vector<Coordinator> coordinators;

    bool operator==(const FindCoordinatorResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms, since(1));
        codec.field(self.error_code, until(3));
        codec.field(self.error_message, between(1, 3));
        codec.field(self.node_id, until(3));
        codec.field(self.host, until(3));
        codec.field(self.port, until(3));
        codec.field(self.coordinators, since(4));
    }
};

}  // namespace brokerscope::core
