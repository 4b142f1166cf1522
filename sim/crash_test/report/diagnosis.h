#pragma once
// The likely cause of a failed trial, inferred from how it ended and from the history of a record.

#include "sim/crash_test/search.h"

#include <string>

namespace brokerscope::sim::crash_test {

struct Diagnosis {
    std::string why;
    std::string fix;
};
Diagnosis diagnose(const TrialResult& trial, const Spec& spec);

}  // namespace brokerscope::sim::crash_test
