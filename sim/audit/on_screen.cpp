#include "sim/audit/on_screen.h"

namespace brokerscope::sim::audit {

std::expected<Scan, std::string> scan_sources(const std::vector<config_files::Source>& files,
                                              const std::string& client, AuditOptions options) {
    auto units = config_files::resolve_units(files, {.client = client});
    if (!units) return std::unexpected(units.error());
    const auto plan = ScanPlan::make(*std::move(units), std::move(options), true);
    if (!plan) return std::unexpected(plan.error());
    return plan->run();
}

std::vector<Replay> replays_of(const Scan& scan) {
    std::vector<Replay> replays;
    for (const UnitAudit& one : scan.audits) {
        const std::string owner =
            scan.audits.size() == 1
                ? ""
                : " (" + (one.topics.empty() ? one.unit : one.topics.front()) + ")";
        for (const Finding& finding : one.audit.findings)
            if (!finding.scenario_text.empty() && finding.same_as.empty())
                replays.push_back({finding.name() + owner, finding.check, finding.scenario_text});
    }
    return replays;
}

}  // namespace brokerscope::sim::audit
