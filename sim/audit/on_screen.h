#pragma once
// The audit as the GUI and the web app offer it: of files that a user has pasted or dropped.

#include "sim/audit/scan.h"

namespace brokerscope::sim::audit {

/// A failure that can be watched.
struct Replay {
    std::string name;
    std::string check;  ///< whose problem it shows
    std::string text;   ///< of its scenario
};

/// `client` is a client library, or empty to detect it. Throws what `ScanPlan::run` throws.
std::expected<Scan, std::string> scan_sources(const std::vector<config_files::Source>& files,
                                              const std::string& client, AuditOptions options);

std::vector<Replay> replays_of(const Scan& scan);

}  // namespace brokerscope::sim::audit
