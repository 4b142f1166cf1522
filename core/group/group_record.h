#pragma once
// One record of `__consumer_offsets`, read or to be written.

#include "core/protocol/groups/group_records.h"

#include <optional>

namespace brokerscope::core {

/// Without a value: the key is forgotten.
struct GroupRecord {
    GroupRecordKey key;
    std::optional<GroupRecordValue> value;
};

}  // namespace brokerscope::core
