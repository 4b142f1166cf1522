#pragma once
// EndTxn: commits or aborts a transaction. Version 5 also bumps the producer epoch (KIP-890).

#include "core/protocol/message.h"

#include <string>

namespace brokerscope::core {

struct EndTxnRequest {
    static constexpr ApiKey api = ApiKey::end_txn;
    using Response = struct EndTxnResponse;

    std::string transactional_id;
    std::int64_t producer_id = 0;
    std::int16_t producer_epoch = 0;
    bool committed = false;

    bool operator==(const EndTxnRequest&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.transactional_id);
        codec.field(self.producer_id);
        codec.field(self.producer_epoch);
        codec.field(self.committed);
    }
};

struct EndTxnResponse {
    static constexpr ApiKey api = ApiKey::end_txn;

    std::int32_t throttle_time_ms = 0;
    ErrorCode error_code = ErrorCode::none;
    std::int64_t producer_id = -1;
    std::int16_t producer_epoch = -1;

    bool operator==(const EndTxnResponse&) const = default;
    static void describe(auto& codec, auto& self) {
        codec.field(self.throttle_time_ms);
        codec.field(self.error_code);
        codec.field(self.producer_id, since(5));
        codec.field(self.producer_epoch, since(5));
    }
};

}  // namespace brokerscope::core
