#pragma once
// What `explain` says about one record of the sandbox.

#include "core/base/time.h"
#include "sim/judge/view/records/harm.h"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::sandbox {

/// The record that the callout is about.
struct Focus {
    std::string record;  ///< `producer-1/7`
    core::Instant time;
    std::string check;  ///< that counts its harm; empty: it has none
};

/// Nodes, partitions and records have the names that the scenario gives them.
struct RecordStory {
    struct Event {
        core::Instant time;
        std::string text;
    };
    std::string cause;  ///< empty: it has no harm, or none was found
    std::vector<Event> events;
    std::string fix;  ///< empty: no rerun has tested one for this record
};

/// Runs and reruns `scenario_text`. Empty if `go_on` returns false.
RecordStory story_of(std::string_view scenario_text, const Focus& focus,
                     const std::string& language, const std::function<bool()>& go_on);

/// The check that counts this kind of harm.
std::string_view check_of(Harm::Kind kind);

}  // namespace brokerscope::sim::sandbox
