#pragma once
// DescribeLogDirs: what lies in the log directories of a broker, and how much of it (KIP-113).

#include "core/protocol/message.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope::core {

struct DescribeLogDirsRequest {
    static constexpr ApiKey api = ApiKey::describe_log_dirs;
    using Response = struct DescribeLogDirsResponse;

    struct DescribableLogDirTopic {
        std::string topic;
        std::vector<std::int32_t> partitions;

        bool operator==(const DescribableLogDirTopic&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.topic);
            codec.field(self.partitions);
        }
    };

    std::optional<std::vector<DescribableLogDirTopic>> topics;

    bool operator==(const DescribeLogDirsRequest&) const = default;
    static void describe(auto& codec, auto& self) { codec.field(self.topics); }
};

struct DescribeLogDirsResponse {
    static constexpr ApiKey api = ApiKey::describe_log_dirs;

    struct DescribeLogDirsResult {
        struct DescribeLogDirsTopic {
            struct DescribeLogDirsPartition {
                std::int32_t partition_index = 0;
                std::int64_t partition_size = 0;
                std::int64_t offset_lag = 0;
                bool is_future_key = false;

                bool operator==(const DescribeLogDirsPartition&) const = default;
                static void describe(auto& codec, auto& self) {
                    codec.field(self.partition_index);
                    codec.field(self.partition_size);
                    codec.field(self.offset_lag);
                    codec.field(self.is_future_key);
                }
            };

            std::string name;
            std::vector<DescribeLogDirsPartition> partitions;

            bool operator==(const DescribeLogDirsTopic&) const = default;
            static void describe(auto& codec, auto& self) {
                codec.field(self.name);
                codec.field(self.partitions);
            }
        };

        ErrorCode error_code = ErrorCode::none;
        std::string log_dir;
        std::vector<DescribeLogDirsTopic> topics;
        std::int64_t total_bytes = -1;
        std::int64_t usable_bytes = -1;
        bool is_cordoned = false;

        bool operator==(const DescribeLogDirsResult&) const = default;
        static void describe(auto& codec, auto& self) {
            codec.field(self.error_code);
            codec.field(self.log_dir);
            codec.field(self.topics);
            codec.field(self.total_bytes, since(4));
            codec.field(self.usable_bytes, since(4));
            codec.field(self.is_cordoned, since(5));
        }
    };

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::vector<DescribeLogDirsResult> results;

    bool operator==(const DescribeLogDirsResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code, since(3));
        codec.field(self.results);
    }
};

}  // namespace brokerscope::core
