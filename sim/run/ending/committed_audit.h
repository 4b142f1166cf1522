#pragma once
// What groups have committed, told twice at the end of a run: by their coordinators, asked as
// clients ask, and by the records of `__consumer_offsets` on the disks of its leaders, replayed
// here. Both must say the same (I-group).

#include "sim/judge/invariant/invariants.h"
#include "sim/world/app/committed_reader.h"
#include "sim/world/node/world.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

class CommittedAudit {
public:
    /// Made before anybody is asked: what is committed from now on may be in an answer, or not.
    /// Both outlive it.
    CommittedAudit(World& world, const Invariants& invariants);

    struct Difference {
        std::string what;
        /// A former coordinator of the group that still acts as one, and may have responded.
        std::optional<trace::Name> deposed;
    };
    /// Groups that nobody answered for are left out, and those whose
    /// log has lost its leader since.
    std::vector<Difference> differences(const CommittedOffsets& answered) const;

private:
    World& world_;
    const Invariants& invariants_;
    std::vector<core::Offset> began_;  ///< by partition: what its leader knew to be committed
    std::vector<std::map<trace::Name, core::Offset>> known_;      ///< and each of its replicas
    std::map<std::int32_t, std::optional<trace::Name>> deposed_;  ///< by partition, at that time
};

}  // namespace brokerscope::sim
