#pragma once
// Offsets that were committed inside a transaction, and wait for its marker
// (OffsetMetadataManager.pendingTransactionalOffsets).

#include "core/group/offset_store.h"

#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace brokerscope::core {

class PendingOffsets {
public:
    struct Pending {
        OffsetCommitKey key;
        OffsetCommitValue value;
        Offset at;  ///< of its record
        Committer by;
        bool is_superseded = false;  ///< by a later record that has taken effect
    };

    void add(ProducerId producer, Pending pending);
    /// The record at `at` has taken effect, so earlier ones for `key` never will.
    void supersede(const OffsetCommitKey& key, Offset at);
    void remove(const OffsetCommitKey& key);
    /// The producer's marker was appended. Returns the offsets that a commit makes effective.
    std::vector<Pending> take(ProducerId producer);

    bool has(std::string_view group, std::string_view topic, std::int32_t partition) const;
    /// Of all open transactions, without duplicates.
    std::vector<OffsetCommitKey> keys_of(std::string_view group) const;

private:
    using Key = std::tuple<std::string, std::string, std::int32_t>;
    static Key key_of(const OffsetCommitKey& key) { return {key.group, key.topic, key.partition}; }

    std::map<Key, std::map<ProducerId, Pending>, std::less<>> by_key_;
    std::map<ProducerId, std::vector<Key>> by_producer_;
};

}  // namespace brokerscope::core
