#pragma once
// The short report, which the terminal and the web page share. Internal to this module.

#include "sim/audit/scan.h"

namespace brokerscope::sim::audit {

/// Problems that read alike, as one item.
struct SummaryItem {
    Problem::Level level;
    std::string place;  ///< `compose.yml:31`, or `topic orders`
    std::string title;  ///< `error: min-isr-1 [deploy]`
    std::string text;
    std::vector<std::string> fixes;
    std::string replay;                    ///< a command, if the counterexample was saved
    std::vector<std::string> advice = {};  ///< how to get it judged
};

enum class Verdict : std::uint8_t { fail, not_judged, accepted, pass, not_audited };

struct RowResult {
    Verdict verdict = Verdict::pass;
    std::string reason;  ///< the rules that it breaks, or why it was not judged
};

RowResult result_of(const Scan& scan, const InventoryRow& row);

struct TableRow {
    std::array<std::string, 4> cells;  ///< name, library, cluster and verdict
    std::optional<Verdict> verdict;    ///< nothing for a heading
};

/// Applications, and then the rest. Empty if there is only one row, and it is no application of a
/// scanned folder.
std::vector<TableRow> inventory_table(const Scan& scan, bool verbose);
/// With its unit, fixes and advice, for programs that show one problem alone.
std::string message_of(const Scan& scan, const Problem& problem);
/// `a, b and 3 more`.
std::string first_few(std::vector<std::string> items, std::size_t most, const Wording& say);

std::vector<SummaryItem> summary_items(const Scan& scan, const TextOptions& options);
/// What follows the items: what was accepted, the normal risks, and notes.
std::vector<std::string> closing_lines(const Scan& scan, bool verbose);
/// Each change, with its place unless that is the problem's own.
std::vector<std::string> fixes_of(const Problem& problem, const Wording& say);

}  // namespace brokerscope::sim::audit
