#pragma once
// What those know who look after others: a group's coordinator of its members, the controller of
// the brokers. Rows for the inspector (facts.h).

#include "sim/screen/inspector/facts.h"

#include <vector>

namespace brokerscope::sim::ui {

/// Appends to a list such as `1, 2, 3`.
void append_number(std::string& list, std::int64_t number);

/// A group at the cursor: how it is, who is in it, how far it has committed and what that leaves.
/// With `client` only what concerns that member.
std::vector<Fact> factsOfGroup(Playhead& run, const Speech& say, const GroupView& group,
                               trace::Name client = {});

/// What the controller has decided: on whom it counts, and who leads.
std::vector<Fact> factsOfController(Playhead& run, const Speech& say);

/// What is wrong with a broker's disks, since when, and what that means.
std::vector<Fact> factsOfDisks(Playhead& run, const Speech& say, trace::Name broker);

}  // namespace brokerscope::sim::ui
