#pragma once
// The figures of several runs side by side, the most telling first: checks that found more in one
// than in another, then figures by how many times as much one run has as another.
//
// How much of a difference is chance, the first run tells, made again with other seeds: what lies
// within their range, or a tenth beside it, tells nothing.

#include "sim/scenario/write/differences.h"
#include "sim/tell/report/report_text.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct SideRun {
    std::string name;
    Report report;
    std::vector<scenario::Difference> settings;  ///< that differ from those of the first run
};

struct SideRuns {
    std::vector<SideRun> runs;  ///< at least two
    std::vector<Report> again;  ///< the first one with other seeds
};

struct SideRow {
    std::string name;                  ///< as in a report: `produce.latency.p99_ns`, `lost-acked`
    std::vector<std::int64_t> values;  ///< a run each; 0 where it has no such figure
    /// How far each is beyond what chance does to the first one, in thousandths; 0: not at all.
    std::vector<std::int64_t> beyond;
    bool tells() const { return weight() > 0; }
    std::int64_t weight() const;
};

/// Heaviest first, then by name.
std::vector<SideRow> put_side_by_side(const SideRuns& all);

/// The first run's report with the others under `variants`, as `--all-variants` has them, and the
/// table under `compared`.
std::string to_json(const SideRuns& all, int indent = -1);
/// For a terminal; beside a value of a later run stands how many times the first one's it is.
/// `verbose`: also the rows that tell less.
std::string to_text(const SideRuns& all, std::string_view language, bool colour, bool verbose);

}  // namespace brokerscope::sim
