#pragma once
// Many faults in one run. The input is written in parts, and each part meets one fault. The next
// part comes when the program has committed this one, or else a later fault could make it read a
// lost record again, and so hide the loss.

#include "sim/crash_test/faults.h"
#include "sim/crash_test/outcome.h"

#include <string>
#include <vector>

namespace brokerscope::sim::crash_test {

/// The topic with the largest input file. Empty if there is none.
std::string divided_topic(const Spec& spec);
/// 0 if the input of this program cannot be written in parts.
int parts_for(const Spec& spec, const TrialPlan& plan);

/// What a commit passes depends on how many records the program holds, and a broker that stays down
/// would change every later fault.
bool needs_whole_input(const Fault& fault);

/// A storm, and for each of its faults the same one as a trial of its own.
struct DealtStorm {
    Storm faults;
    std::vector<Fault> singles = {};
};
/// Deals them out like cards, so that each storm has faults of many kinds, and so that the early
/// ones meet early parts.
std::vector<DealtStorm> deal_storms(std::vector<Fault> faults, int parts);

/// What may fail with fewer faults: the halves, and then all but one.
std::vector<Storm> smaller_storms(const Storm& faults);

}  // namespace brokerscope::sim::crash_test
