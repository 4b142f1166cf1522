#pragma once
// Finds group members that keep asking a former leader for their starting offset.
//
// Such a client has not fetched yet, so its topics are unknown, and no event has the errors of
// ListOffsets. But a member that got its offset would go on to fetch.

#include "sim/explain/rerun/stalls.h"

#include <map>
#include <set>
#include <utility>
#include <vector>

namespace brokerscope::sim::cause {

class StaleLookups {
public:
    void on_event(const trace::Event& event, const trace::NameTable& names);
    /// The longest series of each member with each broker.
    std::vector<Stall> stalls() const;

private:
    struct Series {
        Stall current;
        Stall longest;
    };
    void on_request(const trace::Event& event, const trace::MessageSent& request,
                    const trace::NameTable& names);

    std::set<trace::Name> members_;
    std::map<trace::Partition, trace::Name> leaders_;
    std::map<trace::Name, std::set<trace::Partition>> lost_;        ///< leaderships, by broker
    std::map<std::pair<trace::Name, trace::Name>, Series> series_;  ///< by member and broker
};

}  // namespace brokerscope::sim::cause
