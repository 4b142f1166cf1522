#pragma once
// Finds the records of a run by what a person knows of them.

#include "sim/picture/stage/options.h"
#include "sim/session/recording.h"

#include <functional>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// A record, for one of its readers.
struct FoundRecord {
    std::string name;            ///< `till/10`
    std::string text;            ///< its key and value, its place, and what became of it
    std::string partition = {};  ///< empty: it reached none
    trace::EventId event = trace::no_event;  ///< that decided its end

    /// Zooms to it, and rings it.
    stage::Options staging() const;
};

struct FoundRecords {
    static constexpr std::size_t listed_max = 50;

    std::string summary;
    std::vector<FoundRecord> list = {};
};

/// Those whose name, key or value is `text`, or else those whose key or value contains it. A trace
/// has only the hashes of keys, so this reruns the scenario. It is safe on any thread.
FoundRecords find_records(const Recording& recording, const std::string& text,
                          std::string_view language, const std::function<bool()>& go_on = {});

}  // namespace brokerscope::sim
