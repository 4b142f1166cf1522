#pragma once
// A run as a trace file tells it, by whichever product it was made: its scenario, and the verdict
// on its stored events. Nothing is run again.
//
// Some of what a report says is in no event: how much each fault touched in all, and what was found
// on the disks after the end. `add_findings` puts it into the header of a new trace. An older file
// has none of it: its faults are judged by their events, its disks not at all.

#include "sim/judge/trace/files/trace_file.h"
#include "sim/scenario/load.h"
#include "sim/tell/report/report_text.h"

#include <expected>
#include <optional>
#include <string>

namespace brokerscope::sim {

class RecordList;
class Run;

struct StoredRun {
    LoadedTrace trace;
    scenario::Scenario scenario;

    /// All of it is there: it was not stopped before its end, nor is the file cut.
    bool has_ended() const;
    /// Was it made by a product whose trace hashes can be compared with ours?
    bool is_by_this_product() const;
};

/// The scenario that a trace's header holds, in the form that was run; `variant`: in another one.
std::expected<scenario::Scenario, scenario::Diagnostics> scenario_of(
    const TraceHeader& header, const std::string& path,
    const std::optional<std::string>& variant = {});

/// Errors: lines for a person, each with the file's name.
std::expected<StoredRun, std::string> open_run(const std::string& path);

/// The verdict on the stored events.
Report judge(const StoredRun& stored);
/// The same. Lists every record too, unless `list` is null.
Report judge(const StoredRun& stored, RecordList* list);

/// What `run` knows beyond its events.
void add_findings(Run& run, TraceHeader& header);

}  // namespace brokerscope::sim
