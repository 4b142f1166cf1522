#pragma once
// The keys and values of the records that simulated applications made. A trace has only hashes, so
// they are made again from the entries of `send`.

#include "sim/judge/account/record_list.h"
#include "sim/run/builder.h"
#include "sim/world/app/producers/record_maker.h"

namespace brokerscope::sim {

class RecordContents {
public:
    /// All arguments outlive it.
    RecordContents(const scenario::Scenario& scenario, const Memories& memories,
                   const trace::NameTable& names)
        : scenario_(scenario), memories_(memories), names_(names) {}

    /// Empty for a record of a real client, and for one that was never made.
    RecordContent operator()(RecordId origin);

private:
    const scenario::Scenario& scenario_;
    const Memories& memories_;
    const trace::NameTable& names_;
    std::map<std::pair<trace::Name, std::uint32_t>, RecordMaker> makers_;  ///< by client and entry
};

}  // namespace brokerscope::sim
