#pragma once
// I-lock and I-accept, for the latest leader of each share-partition. A former leader can still
// deliver records, but the share coordinator rejects their acknowledgments.

#include "core/trace/events.h"
#include "sim/events/offset_set.h"
#include "sim/events/reader_progress.h"

namespace brokerscope::sim {

class ShareLocks {
public:
    struct Violation {
        core::Offset offset;
        bool was_accepted = false;  ///< otherwise it is locked
    };

    /// Only a `share.acquired` can be a violation.
    std::optional<Violation> on_event(const core::trace::Event& event);

private:
    struct Known {
        ShareStart start;
        OffsetSet locked;
        OffsetSet accepted;
        bool is_reset = false;  ///< so a later load may lack accepts
    };

    Known& known(const auto& fact) { return known_[{fact.group, fact.partition}]; }

    std::map<std::pair<core::trace::Name, core::trace::Partition>, Known> known_;
};

}  // namespace brokerscope::sim
