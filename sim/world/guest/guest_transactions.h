#pragma once
// The transactions of a real client, read off the wire. One begins with the first batch or offset
// that a producer sends in it, and ends with the successful response to EndTxn.

#include "core/env/env.h"
#include "core/protocol/transactions/end_txn.h"

#include <cstdint>
#include <map>
#include <string_view>

namespace brokerscope::sim {

class GuestTransactions {
public:
    /// Before a new batch or offset of this producer is traced. Returns the transaction's number.
    std::int64_t on_write(core::Tracer& tracer, std::string_view id, core::ProducerId producer,
                          core::ProducerEpoch epoch);
    /// False if that producer has no transaction open.
    bool on_end(core::Tracer& tracer, const core::EndTxnRequest& request);
    void on_ended(core::Tracer& tracer, const core::EndTxnRequest& request, core::ErrorCode error);

private:
    struct Open {
        std::int64_t number = 0;
        core::ProducerEpoch epoch;
    };
    std::map<core::ProducerId, Open> open_;
    std::int64_t count_ = 0;
};

}  // namespace brokerscope::sim
