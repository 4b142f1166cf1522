// `CommittedAudit::compare`, for callers of releases 0.1.0 and 0.2.0.

#include "sim/run/committed_audit.h"

#include <algorithm>

namespace brokerscope::sim {

CommittedAudit::Comparison::operator std::vector<std::string>() const { return {begin(), end()}; }

CommittedAudit::Comparison::operator std::vector<Difference>() const { return {begin(), end()}; }

bool CommittedAudit::Comparison::operator==(const std::vector<std::string>& sentences) const {
    return std::equal(begin(), end(), sentences.begin(), sentences.end());
}

CommittedAudit::Comparison CommittedAudit::compare(const CommittedOffsets& answered) const {
    Comparison comparison;
    for (const Difference& one : differences(answered)) comparison.push_back({one.what, one});
    return comparison;
}

}  // namespace brokerscope::sim
