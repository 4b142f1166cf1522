#pragma once
// What lies in a topic right now, as consumers would read it, told by the files of its leaders.
// While a partition has no leader, its most complete replica stands in.
// Nobody is asked, and nothing in the world changes.

#include "core/base/time.h"
#include "core/base/types.h"
#include "sim/scenario/topic_spec.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope::sim {

class Run;

struct StoredRecord {
    std::int32_t partition = 0;
    core::Offset offset;
    core::WallTime timestamp;
    std::optional<std::string> key;
    std::optional<std::string> value;
    std::vector<std::pair<std::string, std::optional<std::string>>> headers;
};

/// At most `records_max` of them, partition by partition, below each high watermark.
std::vector<StoredRecord> content_of(Run& run, const scenario::Topic& topic,
                                     std::size_t records_max);

struct ContentChoice {
    std::size_t records_max = SIZE_MAX;
    /// The partitions to read, each from this offset on; empty: all from their beginning.
    std::map<std::int32_t, core::Offset> from = {};
    /// Omits aborted transactions, and stops at the first open one.
    bool reads_committed = false;
    bool includes_open = false;  ///< with `reads_committed`: does not stop there
};
std::vector<StoredRecord> content_of(Run& run, const scenario::Topic& topic,
                                     const ContentChoice& choice);

/// 0 if the run does not know the partition.
core::Offset high_watermark_of(Run& run, const core::TopicPartition& partition);

}  // namespace brokerscope::sim
