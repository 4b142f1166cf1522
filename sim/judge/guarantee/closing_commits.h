#pragma once
// Finds the commits that a consumer sends when it closes while a record is still failing. No event
// marks the start of close(), but only its commits follow the last attempt at such a record.

#include "sim/judge/guarantee/incidents.h"

#include <map>
#include <set>
#include <utility>

namespace brokerscope::sim {

class ClosingCommitFinder {
public:
    /// Keeps `all.closing_commits` up to date.
    void on_event(const trace::Event& event, Incidents& all);

private:
    struct Failures {
        std::set<std::pair<trace::Partition, core::Offset>> records;
        std::size_t commits = 0;  ///< since the last attempt
    };

    std::map<trace::Name, Failures> failing_;  ///< by consumer, since its last poll
};

}  // namespace brokerscope::sim
