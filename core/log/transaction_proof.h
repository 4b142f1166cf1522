#pragma once
// Why a leader may append the first batch of a transaction (KIP-890; VerificationGuard.java).
//
// The leader asks the coordinator first, and a marker can arrive while it waits. So it takes a
// guard from the log before it asks. A marker invalidates the guard, and the append then fails.

#include <cstdint>

namespace brokerscope::core {

struct TransactionProof {
    std::uint64_t guard = 0;  ///< 0: none
    bool is_required = true;  ///< transaction.partition.verification.enable
    bool is_coordinator =
        false;  ///< a group coordinator's batches have no sequence numbers to check
};

}  // namespace brokerscope::core
