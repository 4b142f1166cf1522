#pragma once
// What the transaction coordinator is given by its broker.

#include "core/base/fixes.h"
#include "core/config/transaction_config.h"
#include "core/env/env.h"
#include "core/record/control.h"
#include "core/transaction/transaction_metadata.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace brokerscope::core {

class Partition;

/// The markers of one transaction. The coordinator owns it, and the broker stops sending when it is
/// gone.
struct MarkerJob {
    TxnMarker marker;
    std::int16_t transaction_version = 0;
    PartitionSet partitions;  ///< that still need it
    /// Not called if a leader rejects the marker as stale: somebody else has taken over.
    std::function<void()> on_written;
};

/// Outlives the coordinator's shards.
struct TransactionContext {
    Env& env;
    const TransactionConfig& config;
    std::int16_t transaction_version = 2;  ///< the cluster's feature level
    Fixes fixes;
    Instant started;  ///< the broker
    /// Called last in an input in which the partition was appended to.
    std::function<void(Partition&)> settle;
    NextProducerId next_producer_id;
    /// Never calls back during the call.
    std::function<void(const std::shared_ptr<MarkerJob>&)> send_markers;
};

/// Who sent a request about which transactional ID.
struct TxnCaller {
    std::string transactional_id;
    trace::Name client;
    ApiKey api = ApiKey::none;
};

/// Called once, at once or later. With success, the producer is the one to use from now on.
using TxnReply = std::function<void(ErrorCode, TxnProducer)>;

}  // namespace brokerscope::core
