#pragma once
// What an error does to a transaction, for each client library. The sources are the handlers in
// TransactionManager.java of Kafka 4.1, and rdkafka_txnmgr.c, rdkafka_idempotence.c and
// rdkafka_request.c of librdkafka 2.0.2. A request without a response counts as NETWORK_EXCEPTION.

#include "core/base/api_key.h"
#include "core/base/error_code.h"
#include "core/client/client_profile.h"

#include <cstdint>

namespace brokerscope::core {

enum class TxnReaction : std::uint8_t {
    retry,
    abort,           ///< the application has to abort, and can then continue
    abort_and_bump,  ///< with the old protocol, the producer then asks for a new epoch (KIP-360)
    fatal
};

/// For an error from a transaction or group coordinator. `is_abort`: the request is an EndTxn that
/// aborts.
TxnReaction reaction_to_response(ClientProfile profile, ApiKey api, bool is_abort, ErrorCode error);
/// For a record that was given up. Never `retry`.
TxnReaction reaction_to_failed_send(ClientProfile profile, ErrorCode error);
bool librdkafka_retries_batch(ErrorCode error);

}  // namespace brokerscope::core
