#pragma once
// A run to look at: of a scenario, made for it, or as a trace file holds it. What is asked of a run
// and not in it is said with what there is: an empty answer would read as "nothing happened".

#include "sim/cli/command.h"
#include "sim/judge/trace/causes/trace_index.h"
#include "sim/run/run.h"
#include "sim/session/stored_run.h"

#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::cli {

class TraceSource {
public:
    /// Runs the scenario, or reads the trace; complains and returns nothing if neither can be had.
    static std::optional<TraceSource> open(const ScenarioChoice& choice);

    const TraceStore& store() const { return run_ ? run_->recorder().store() : *file_->store; }
    /// Null: it was run here.
    const LoadedTrace* file() const { return file_.get(); }
    bool is_damaged() const { return file_ && file_->damage; }

private:
    std::unique_ptr<Run> run_;
    std::unique_ptr<LoadedTrace> file_;
};

/// Updates the help of SCENARIO for a command that also takes a trace file.
void accept_trace(CLI::App& command);

/// Is it a trace file, and nothing asked of it that only a scenario can have? Complains of the
/// latter and then returns nothing.
std::optional<bool> names_trace(const ScenarioChoice& choice);

/// Opens a trace for a command that draws conclusions from it. Prints an error and returns the exit
/// code if the trace is unreadable (2), or truncated or damaged (1).
std::expected<StoredRun, Exit> read_intact_trace(const std::string& path);

/// Complains of the first of `nodes` that the run does not have.
bool know_nodes(TraceReader& reader, const std::vector<std::string>& nodes);
/// The events of a record's life; complains, with what there is, if the run has no such record.
std::optional<std::vector<Place>> life_of(TraceReader& reader, const TraceIndex& index,
                                          const std::string& record);

}  // namespace brokerscope::sim::cli
