#pragma once
// AddOffsetsToTxn: adds a group's partition of `__consumer_offsets` to a transaction. Transaction
// version 2 does without it.

#include "core/protocol/message.h"

#include <string>

namespace brokerscope::core {

struct AddOffsetsToTxnRequest {
    static constexpr ApiKey api = ApiKey::add_offsets_to_txn;
    using Response = struct AddOffsetsToTxnResponse;

    std::string transactional_id;
    std::int64_t producer_id = 0;
    std::int16_t producer_epoch = 0;
    std::string group_id;

    bool operator==(const AddOffsetsToTxnRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.transactional_id);
        codec.field(self.producer_id);
        codec.field(self.producer_epoch);
        codec.field(self.group_id);
    }
};

struct AddOffsetsToTxnResponse {
    static constexpr ApiKey api = ApiKey::add_offsets_to_txn;

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;

    bool operator==(const AddOffsetsToTxnResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
    }
};

}  // namespace brokerscope::core
