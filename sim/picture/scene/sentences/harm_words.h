#pragma once
// The words for harm that no card shows, on the score and on the timeline.

#include "sim/judge/view/records/harm.h"

#include <string>
#include <vector>

namespace brokerscope::sim::scene {

/// `withdrawn`, or for a finding `torn transaction`.
std::string harm_name(const Harm& harm, std::string_view language);

/// As `OtherHarm::is_minor`.
bool is_minor_finding(const Harm& harm);

/// The same in every language. `check` only counts for a finding.
std::string harm_id(Harm::Kind kind, Check check);

struct OtherHarm {
    std::string text;  ///< with its count
    /// By itself it is no harm to a record, such as a redelivery that an inbox may filter out.
    bool is_minor = false;
    std::string id = {};  ///< its `harm_id`
};

/// Everything but the lost, duplicated, reordered and failed records, the most serious first.
std::vector<OtherHarm> other_harms(const HarmCounts& counts, std::string_view language);

}  // namespace brokerscope::sim::scene
