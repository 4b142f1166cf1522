#pragma once
// A partition of `__consumer_offsets`, to which the group coordinator appends its records.

#include "core/coordinator/coordinator_log.h"
#include "core/group/group_record.h"

#include <expected>
#include <functional>
#include <span>
#include <utility>

namespace brokerscope::core {

/// The transaction that offsets are committed in.
struct CommitTransaction {
    ProducerId producer_id;
    ProducerEpoch producer_epoch;
    TransactionProof proof = {};
};

class GroupLog : public CoordinatorLog {
public:
    /// Both outlive it. `timeout` is offsets.commit.timeout.ms.
    GroupLog(Env& env, Partition& partition, Duration timeout, std::function<void()> on_deadline)
        : CoordinatorLog(env, partition, timeout, std::move(on_deadline)), clock_(env.clock()) {}

    /// Appends the records as one batch; see `append_batch`. Pre: there are records.
    std::expected<Offset, ErrorCode> append(std::span<const GroupRecord> records,
                                            OnStored on_stored,
                                            const CommitTransaction* transaction = nullptr);

private:
    Clock& clock_;
};

}  // namespace brokerscope::core
