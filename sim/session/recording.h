#pragma once
// A run that has ended, to be looked at from any thread: nothing of it changes any more.
//
// Readers and timelines are the looker's own; what is here is shared. A person's act makes another
// recording, from the same scenario and a longer list of edits. What a trace file holds is looked
// at as it is; only an act in it needs a new run, which may come out another way than the stored
// one.
//
// An *open* recording is the exception: its owner lets it run on while it is looked at, in one
// thread. It has events, records and harms, but no joins, no flights, and of a report only the
// account.

#include "sim/judge/account/record_list.h"
#include "sim/judge/trace/causes/causal_graph.h"
#include "sim/judge/trace/causes/trace_index.h"
#include "sim/judge/trace/files/trace_file.h"
#include "sim/judge/view/cluster_view.h"
#include "sim/judge/view/flights.h"
#include "sim/scenario/scenario.h"
#include "sim/tell/report/report_text.h"

#include <expected>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace brokerscope::sim {

class OpenRun;
class Session;
struct ProgramAccount;
struct StoredRun;

class Recording {
public:
    /// What a trace file holds; nothing is run.
    static std::shared_ptr<const Recording> of(StoredRun stored);
    /// Runs to the end. `go_on` is asked now and then; null if it said no.
    static std::shared_ptr<const Recording> make(scenario::Scenario scenario,
                                                 std::vector<scenario::Fault> edits = {},
                                                 const std::function<bool()>& go_on = {});
    /// What `base` becomes if `action` is done when everything up to and including `moment` has
    /// happened: edits of `base` after `moment` are dropped. What is done to a message that arrives
    /// at `moment` still finds it on its way.
    static std::shared_ptr<const Recording> act(const Recording& base, core::Instant moment,
                                                scenario::Action action, scenario::End end = {},
                                                const std::function<bool()>& go_on = {});

    /// An open one, at time 0.
    static std::shared_ptr<Recording> begin(scenario::Scenario scenario);

    ~Recording();
    Recording(const Recording&) = delete;
    Recording& operator=(const Recording&) = delete;

    bool is_open() const { return open_ != nullptr; }
    /// Pre: it is open.
    OpenRun& open_run() { return *open_; }
    /// Brings the records, the harms and the account of an open one up to its end.
    void count();

    const scenario::Scenario& scenario() const;
    /// Acts of a person, stamped, in order.
    const std::vector<scenario::Fault>& edits() const;
    /// The same for a file or a changed run (portable_actions.h).
    std::vector<scenario::Fault> portable_edits() const;
    /// Empty, or why this run cannot be trusted.
    const std::string& complaint() const { return complaint_; }
    /// Null, or the trace file that this was read from.
    const LoadedTrace* file() const;
    /// Null, unless a crash test has saved it.
    const ProgramAccount* program() const { return program_.get(); }
    /// Empty, or a sentence for who sees it: the trace file is damaged, or this run was made by an
    /// act in a stored one and is another up to there.
    const std::string& notice() const { return notice_; }
    const TraceStore& store() const { return *store_; }
    const trace::NameTable& names() const { return store_->names(); }
    const TraceIndex& index() const { return *index_; }
    /// Nothing for a control record.
    std::optional<RecordId> record_in(trace::Partition partition, const LogBatch& batch,
                                      core::Offset offset) const;
    const CausalGraph& graph() const { return *graph_; }
    const Flights& flights() const { return flights_; }
    /// What happened to each record. Its rows refer to the account of `report`.
    const RecordList& records() const { return records_; }
    std::span<const Harm> harms() const { return records_.harms(); }
    const Report& report() const { return report_; }
    std::uint64_t hash() const { return report_.trace_hash; }
    /// Of its last entry, or how far an open one has run.
    core::Instant end() const;
    /// The scenario with the edits among its faults, as a file; under a title of its own, if there
    /// is one. Pre: it was not served.
    std::string save(const scenario::Text& title = {}) const;
    /// Could real programs take part? What they did answers this very run: no scenario file can say
    /// it, and no other run can be made of it.
    bool was_served() const { return scenario().came.outside != nullptr; }
    /// Writes it as `serve --trace` does. Pre: it was served. Error: a sentence that names the
    /// file.
    std::expected<void, std::string> save_served(const std::string& path) const;

private:
    explicit Recording(std::unique_ptr<Session> ended);
    explicit Recording(StoredRun stored);
    explicit Recording(std::unique_ptr<OpenRun> open);
    /// Everything that is read off the trace.
    void read();
    static std::shared_ptr<const Recording> finish(std::unique_ptr<Session> session,
                                                   const std::function<bool()>& go_on,
                                                   std::string notice = {});

    // It has one of these three.
    std::unique_ptr<Session> session_;
    std::unique_ptr<OpenRun> open_;
    std::unique_ptr<StoredRun> stored_;
    std::unique_ptr<ProgramAccount> program_;
    std::string complaint_;
    std::string notice_;
    const TraceStore* store_;
    std::unique_ptr<TraceIndex> index_;
    std::unique_ptr<CausalGraph> graph_;
    Flights flights_;
    RecordList records_;
    Report report_;
    core::Instant end_;
};

}  // namespace brokerscope::sim
