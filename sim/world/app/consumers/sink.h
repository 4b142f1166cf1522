#pragma once
// Where an application puts what comes of processing, beside the effect itself: its own database.
//
// `begin` and `finish` stand around the processing of a record, `store` before a commit that
// promises to do the work later.

#include "core/base/bytes.h"
#include "core/base/time.h"
#include "core/base/types.h"
#include "sim/world/app/record_directory.h"

#include <optional>
#include <span>
#include <vector>

namespace brokerscope::sim {

/// A record that was read, and the business record that it is.
struct WorkItem {
    scenario::RecordName record;
    core::TopicPartition partition;
    core::Offset offset;
    // Only of stored work, and only if the application needs them after a restart.
    std::optional<core::Bytes> key = std::nullopt;
    std::optional<core::Bytes> value = std::nullopt;
    std::optional<core::WallTime> timestamp = std::nullopt;
};

enum class SinkAnswer : std::uint8_t {
    fresh,   ///< nobody had it before
    known,   ///< its business id was there: a repeat, without an effect
    failed,  ///< the disk is full or broken: nothing was written, try again
};

class Sink {
public:
    virtual ~Sink() = default;

    /// Before `item` is processed; `known`: it need not be.
    virtual SinkAnswer begin(const WorkItem& item) = 0;
    /// Writes the effect. `next`: the offset to go on from after a restart, in the same
    /// transaction.
    virtual SinkAnswer finish(const WorkItem& item, std::optional<core::Offset> next) = 0;
    /// Notes work to be done later. False: nothing was noted.
    virtual bool store(std::span<const WorkItem> items) = 0;
    /// What was stored and not finished.
    virtual std::vector<WorkItem> left() = 0;
    /// The offset that `finish` stored last.
    virtual std::optional<core::Offset> position(const core::TopicPartition& partition) = 0;
};

}  // namespace brokerscope::sim
