#pragma once
// What groups have committed, told twice at the end of a run: by their coordinators, asked as
// clients ask, and by the records of `__consumer_offsets` on the disks of its leaders, replayed
// here. Both must say the same (I-group).

#include "sim/judge/invariant/invariants.h"
#include "sim/world/app/committed_reader.h"
#include "sim/world/node/world.h"

#include <string>
#include <vector>

namespace brokerscope::sim {

class CommittedAudit {
public:
    /// Made before anybody is asked: what is committed from now on may be in an answer, or not.
    /// Both outlive it.
    CommittedAudit(World& world, const Invariants& invariants);

    /// What differs, a sentence each. Groups that nobody answered for are left out, and those whose
    /// log has lost its leader since.
    std::vector<std::string> compare(const CommittedOffsets& answered) const;

private:
    World& world_;
    const Invariants& invariants_;
    std::vector<core::Offset> began_;  ///< by partition: what its leader knew to be committed
};

}  // namespace brokerscope::sim
