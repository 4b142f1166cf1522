#include "sim/crash_test/storms.h"

#include "core/base/assert.h"

#include <algorithm>

namespace brokerscope::sim::crash_test {

std::string divided_topic(const Spec& spec) {
    const auto largest = std::ranges::max_element(
        spec.inputs, {}, [](const auto& one) { return one.second.size(); });
    return largest == spec.inputs.end() ? "" : largest->first;
}

int parts_for(const Spec& spec, const TrialPlan& plan) {
    // One record could neither overtake another nor wait in a buffer.
    constexpr std::size_t part_min = 2;
    const std::string topic = divided_topic(spec);
    const bool is_committed = std::ranges::any_of(plan.baseline.commits, [&](const auto& group) {
        return std::ranges::count(group.second, topic, &core::TopicPartition::topic) > 0;
    });
    if (!is_committed || plan.baseline.is_job || !spec.hooks.drive.empty() ||
        !plan.late_topics.empty() || !plan.share_groups.empty())
        return 0;
    const auto parts = std::min<std::size_t>(spec.inputs.at(topic).size() / part_min, parts_max);
    return parts > 1 ? static_cast<int>(parts) : 0;
}

bool needs_whole_input(const Fault& fault) {
    return fault.kind == FaultKind::broker_down ||
           (fault.kind == FaultKind::kill_after &&
            (fault.step.role() == "OffsetCommit" || fault.step.role() == "EndTxn"));
}

std::vector<DealtStorm> deal_storms(std::vector<Fault> faults, int parts) {
    ASSERT(parts > 0);
    // A step of the start needs a restart, which would hide a stall after any other fault.
    std::ranges::stable_sort(faults, {}, [](const Fault& one) {
        return std::pair(one.step.is_starting() ? 0 : std::min(one.step.nth, 2), one.kind);
    });
    const auto size = static_cast<std::size_t>(parts);
    std::vector<DealtStorm> storms((faults.size() + size - 1) / size);
    for (std::size_t i = 0; i < faults.size(); ++i) {
        DealtStorm& storm = storms[i % storms.size()];
        storm.singles.push_back(faults[i]);
        Fault& fault = storm.faults.emplace_back(faults[i]);
        // The first request for a record is often a read, and the second its write.
        fault.step.nth = fault.step.proxy.empty() ? 1 : std::min(fault.step.nth, 2);
        fault.part = static_cast<int>(storm.faults.size());
        fault.parts = parts;
    }
    return storms;
}

std::vector<Storm> smaller_storms(const Storm& faults) {
    if (faults.size() < 2) return {};
    const auto middle = faults.begin() + std::ssize(faults) / 2;
    std::vector<Storm> smaller{{middle, faults.end()}, {faults.begin(), middle}};
    for (std::ptrdiff_t left_out = 0; faults.size() > 2 && left_out < std::ssize(faults);
         ++left_out) {
        Storm& rest = smaller.emplace_back(faults);
        rest.erase(rest.begin() + left_out);
    }
    return smaller;
}

}  // namespace brokerscope::sim::crash_test
