#include "sim/search/generate/ordinary_quorum.h"

#include <fmt/format.h>

#include <string_view>

namespace brokerscope::sim {

std::string OrdinaryQuorum::write_cluster(FlowEntries& config) {
    if (!dice_.chance(10)) return "";
    voters_ = dice_.chance(70) ? 3 : dice_.between(2, 5);
    if (dice_.chance(40))
        config.add(
            "metadata.log.max.record.bytes.between.snapshots: 1KiB, metadata.max.retention.bytes: "
            "0");
    const bool is_combined = voters_ <= cast_.brokers && dice_.chance(25);
    return is_combined ? fmt::format("  controllers: {{combined: {}}}\n", voters_)
                       : fmt::format("  controllers: {}\n", voters_);
}

std::string OrdinaryQuorum::write_faults(std::string faults) {
    if (voters_ == 1) return faults;
    constexpr std::string_view single = "controller-1";
    for (auto at = faults.find(single); at != std::string::npos; at = faults.find(single, at))
        faults.replace(at, single.size(), "controller()");
    if (faults.empty()) faults = "faults:\n";
    const Cast::Flow& flow = cast_.flows.front();
    return faults + write_incident(dice_.between(flow.start, flow.end));
}

std::string OrdinaryQuorum::write_incident(std::int64_t time) {
    static constexpr std::string_view actions[] = {"crash", "power-loss", "pause", "isolate",
                                                   "shutdown"};
    const std::string action = dice_.pick(actions);
    const std::int64_t span = dice_.between(500, 15'000);
    const auto fault = [](std::int64_t at, std::string_view what, std::int64_t lasts) {
        return fmt::format("  - {{at: {}ms, do: {{{}}}, for: {}ms}}\n", at, what, lasts);
    };
    switch (dice_.between(0, 5)) {
        case 0: return fault(time, action + ": standby(1)", span);
        case 1: return fault(time, action + ": [controller(), standby(1)]", span);
        case 2:  // and then its successor
            return fault(time, action + ": controller()", span + 5'000) +
                   fault(time + 5'000, "isolate: controller()", span);
        case 3:  // a decision that only the leader has, when the others elect a new one
            return fault(time, "cut: [controller(), standby(1)]", span + 4'000) +
                   (voters_ > 2 ? fault(time, "cut: [controller(), standby(2)]", span + 4'000)
                                : "") +
                   fmt::format("  - {{at: {}ms, do: {{create-topic: {{topic: in-flight}}}}}}\n",
                               time + 10);
        default: return fault(time, action + ": controller()", span);
    }
}

}  // namespace brokerscope::sim
