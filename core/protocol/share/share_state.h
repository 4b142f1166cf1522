#pragma once
// The requests that brokers send to a share coordinator.

#include "core/protocol/message.h"
#include "core/protocol/share/share_parts.h"

namespace brokerscope::core {

struct InitializeShareGroupStateRequest {
    static constexpr ApiKey api = ApiKey::initialize_share_group_state;
    using Response = struct InitializeShareGroupStateResponse;

    struct Partition {
        std::int32_t partition = 0;
        std::int32_t state_epoch = 0;
        std::int64_t start_offset = 0;

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition);
            codec.field(self.state_epoch);
            codec.field(self.start_offset);
        }
    };

    std::string group_id = {};
    std::vector<ShareTopic<Partition>> topics = {};

    bool operator==(const InitializeShareGroupStateRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.topics);
    }
};

struct InitializeShareGroupStateResponse {
    static constexpr ApiKey api = ApiKey::initialize_share_group_state;

    using Partition = SharePartitionResult;

    std::vector<ShareTopic<Partition>> results = {};

    bool operator==(const InitializeShareGroupStateResponse&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.results); }
};

struct ReadShareGroupStateRequest {
    static constexpr ApiKey api = ApiKey::read_share_group_state;
    using Response = struct ReadShareGroupStateResponse;

    struct Partition {
        std::int32_t partition = 0;
        std::int32_t leader_epoch = 0;

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition);
            codec.field(self.leader_epoch);
        }
    };

    std::string group_id = {};
    std::vector<ShareTopic<Partition>> topics = {};

    bool operator==(const ReadShareGroupStateRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.topics);
    }
};

struct ReadShareGroupStateResponse {
    static constexpr ApiKey api = ApiKey::read_share_group_state;

    struct Partition {
        std::int32_t partition = 0;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message = {};
        std::int32_t state_epoch = 0;
        std::int64_t start_offset = 0;
        std::vector<StateBatch> state_batches = {};

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition);
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.state_epoch);
            codec.field(self.start_offset);
            codec.field(self.state_batches);
        }
    };

    std::vector<ShareTopic<Partition>> results = {};

    bool operator==(const ReadShareGroupStateResponse&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.results); }
};

struct WriteShareGroupStateRequest {
    static constexpr ApiKey api = ApiKey::write_share_group_state;
    using Response = struct WriteShareGroupStateResponse;

    struct Partition {
        std::int32_t partition = 0;
        std::int32_t state_epoch = 0;
        std::int32_t leader_epoch = 0;
        std::int64_t start_offset = 0;
        std::int32_t delivery_complete_count = -1;
        std::vector<StateBatch> state_batches = {};

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition);
            codec.field(self.state_epoch);
            codec.field(self.leader_epoch);
            codec.field(self.start_offset);
            codec.field(self.delivery_complete_count, since(1));
            codec.field(self.state_batches);
        }
    };

    std::string group_id = {};
    std::vector<ShareTopic<Partition>> topics = {};

    bool operator==(const WriteShareGroupStateRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.topics);
    }
};

struct WriteShareGroupStateResponse {
    static constexpr ApiKey api = ApiKey::write_share_group_state;

    using Partition = SharePartitionResult;

    std::vector<ShareTopic<Partition>> results = {};

    bool operator==(const WriteShareGroupStateResponse&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.results); }
};

struct DeleteShareGroupStateRequest {
    static constexpr ApiKey api = ApiKey::delete_share_group_state;
    using Response = struct DeleteShareGroupStateResponse;

    struct Partition {
        std::int32_t partition = 0;

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) { codec.field(self.partition); }
    };

    std::string group_id = {};
    std::vector<ShareTopic<Partition>> topics = {};

    bool operator==(const DeleteShareGroupStateRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.topics);
    }
};

struct DeleteShareGroupStateResponse {
    static constexpr ApiKey api = ApiKey::delete_share_group_state;

    using Partition = SharePartitionResult;

    std::vector<ShareTopic<Partition>> results = {};

    bool operator==(const DeleteShareGroupStateResponse&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.results); }
};

struct ReadShareGroupStateSummaryRequest {
    static constexpr ApiKey api = ApiKey::read_share_group_state_summary;
    using Response = struct ReadShareGroupStateSummaryResponse;

    struct Partition {
        std::int32_t partition = 0;
        std::int32_t leader_epoch = 0;

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition);
            codec.field(self.leader_epoch);
        }
    };

    std::string group_id = {};
    std::vector<ShareTopic<Partition>> topics = {};

    bool operator==(const ReadShareGroupStateSummaryRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.group_id);
        codec.field(self.topics);
    }
};

struct ReadShareGroupStateSummaryResponse {
    static constexpr ApiKey api = ApiKey::read_share_group_state_summary;

    struct Partition {
        std::int32_t partition = 0;
        ErrorCode error_code = ErrorCode::none;
        std::optional<std::string> error_message = {};
        std::int32_t state_epoch = 0;
        std::int32_t leader_epoch = 0;
        std::int64_t start_offset = 0;
        std::int32_t delivery_complete_count = -1;

        bool operator==(const Partition&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.partition);
            codec.field(self.error_code);
            codec.field(self.error_message);
            codec.field(self.state_epoch);
            codec.field(self.leader_epoch);
            codec.field(self.start_offset);
            codec.field(self.delivery_complete_count, since(1));
        }
    };

    std::vector<ShareTopic<Partition>> results = {};

    bool operator==(const ReadShareGroupStateSummaryResponse&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.results); }
};

}  // namespace brokerscope::core
