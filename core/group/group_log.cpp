#include "core/group/group_log.h"

#include "core/base/assert.h"
#include "core/record/builder.h"

#include <optional>
#include <utility>

namespace brokerscope::core {

std::expected<Offset, ErrorCode> GroupLog::append(std::span<const GroupRecord> records,
                                                  OnStored on_stored,
                                                  const CommitTransaction* transaction) {
    ASSERT(!records.empty());
    BatchBuilder builder({.transactional = transaction != nullptr});
    CoordinatorAppend how;
    if (transaction != nullptr) {
        builder.set_producer(transaction->producer_id, transaction->producer_epoch, Sequence{0});
        how.proof = transaction->proof;
    }
    const WallTime now = clock_.wall();
    for (const GroupRecord& record : records) {
        const Bytes key = encode_group_key(record.key);
        const Bytes value = record.value ? encode_group_value(*record.value) : Bytes{};
        builder.append({.timestamp = now,
                        .key = key,
                        .value = record.value ? std::optional<BytesView>(value) : std::nullopt});
    }
    return append_batch(builder.finish(), std::move(on_stored), how);
}

}  // namespace brokerscope::core
