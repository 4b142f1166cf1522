#pragma once
// The effects of faults that are still active at some moment, such as the end of a run.

#include "core/trace/field_types.h"

#include <set>
#include <utility>

namespace brokerscope::sim {

struct Impairments {
    using Name = core::trace::Name;

    std::set<Name> down;
    std::set<Name> degraded;  ///< paused, or with a faulty disk, clock or CPU
    /// Links whose messages are lost, delayed or forged. One end of each is a broker, a controller
    /// or a service.
    std::set<std::pair<Name, Name>> links;
};

}  // namespace brokerscope::sim
