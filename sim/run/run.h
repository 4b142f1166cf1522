#pragma once
// One execution of a scenario: a function of (scenario, seed, edits), told as a trace.
//
//   -10s boot ──▶ 0 story ──▶ settle ──▶ audit ──▶ ended
//                 faults act   they end   what can still be read
//
// The story ends when its own end is reached (`until`: by default quiet, nothing left to do), or
// with its duration. Then faults end, as `settle` says, and everything that was promised must come
// to rest; then an auditor reads every partition. The checks listen all the way and change nothing:
// a run without them has the same trace.

#include "sim/events/impairments.h"
#include "sim/judge/verdict/report.h"
#include "sim/run/boot.h"
#include "sim/run/builder.h"
#include "sim/run/disk_figures.h"
#include "sim/run/edits.h"
#include "sim/run/ending/committed_audit.h"
#include "sim/run/ending/rest.h"
#include "sim/run/guests/guests.h"
#include "sim/run/observers.h"
#include "sim/run/operator.h"
#include "sim/scenario/scenario.h"
#include "sim/world/fault/injector.h"
#include "sim/world/node/world.h"

#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim {

class RecordCounts;
class RecordList;
struct RecordContent;

struct RunOptions {
    bool record = true;       ///< false: no trace and no hash (benchmarks compare)
    bool store_trace = true;  ///< false: only its hash
    bool run_checks = true;   ///< false: no history, no invariants, and no verdict
    /// What a person did, in order; faults with `AtInstant`.
    std::vector<scenario::Fault> edits;
    /// Told each event; may be null.
    core::trace::EventSink* listener = nullptr;
    FrameTap* tap = nullptr;
    /// Who carries answers to programs from outside, if the scenario is open to them (`came`);
    /// null: nobody is there.
    GuestCarrier* carrier = nullptr;
    bool keep_inputs = false;  ///< of programs from outside: see `inputs_from_outside`
};

class Run final : private core::trace::EventSink {
public:
    /// `scenario` is kept; its seed is the run's.
    explicit Run(scenario::Scenario scenario, RunOptions options = {});
    ~Run() override;
    Run(const Run&) = delete;
    Run& operator=(const Run&) = delete;

    /// Delivers one input. False once the run has ended.
    bool step();
    /// Runs all that is due up to and including `until`. False once the run has ended.
    bool run_until(core::Instant until);
    /// Runs to the end. `go_on` is asked every few thousand events; false stops there.
    void finish(const std::function<bool()>& go_on = {});

    bool has_ended() const { return phase_ == trace::Phase::ended; }
    trace::Phase phase() const { return phase_; }
    /// Why the run has ended without a result, as `WHAT: DETAILS`: the cluster was not up by time
    /// 0, or virtual time stands still. Otherwise it is empty.
    const std::string& error() const { return error_; }

    /// Does an edit behind everything of this instant, one nanosecond later, and returns it with
    /// its stamp.
    scenario::Fault edit(scenario::Action action, scenario::End end);
    /// The same for a whole fault, which keeps its ID, so that `heal` can name it.
    scenario::Fault add_fault(scenario::Fault fault);

    /// A program from outside does something now. Pre: this run is open to them.
    void receive(const GuestInput& input);
    const std::vector<StampedGuestInput>& inputs_from_outside() const { return received_; }
    /// Keeps only the last of them, on which the encoding of the next depends.
    void forget_inputs() {
        if (!received_.empty()) received_.erase(received_.begin(), received_.end() - 1);
    }
    /// Null unless this is a server with a limit on its history.
    const RecordCounts* counts() const { return counts_.get(); }
    /// It has passed that limit, so `history` and `invariants` no longer change.
    bool only_counts() const { return counts_ && is_past_history_; }
    /// Ends without settling, which would abort the open transactions. Pre: it has `counts`.
    void end_with_open_transactions();
    /// See `Injector::add_triggered`. Pre: no edits, and `fault` changes no topic, setting or
    /// number of clients.
    void add_triggered(const scenario::Fault& fault, const trace::Event& event);
    /// Acts as if `fault` had been the scenario's last from the start. The same preconditions hold,
    /// and its `at` is later than now.
    void add_timed(const scenario::Fault& fault);
    /// Goes behind all that this instant holds: there the stamp alone says where an edit or an
    /// input stands.
    core::Instant next_stamp();
    /// A row a fault so far, those of edits behind the scenario's.
    const std::vector<FaultRow>& faults() const { return injector_->ledger(); }
    /// Somebody will ask for `match` from now on.
    void prepare(const scenario::EventMatch& match) {
        if (match.record) records_.begin();
    }
    /// Does `event` fit `match`, by what is known now?
    bool matches(const scenario::EventMatch& match, const trace::Event& event) {
        return injector_->matches(match, event);
    }
    /// `name`, or else that of the topic with this ID: a request has one or the other.
    std::string topic_name(const std::string& name, const core::Uuid& id) const;
    /// The scenario's own clients have no work left, and all that they wrote is replicated.
    bool is_at_rest() { return rest_->is_story_over(); }
    /// Null: nobody comes from there.
    const Guests* guests() const { return guests_.get(); }
    /// The scenario with whoever came from outside, and the topics that they made.
    scenario::Scenario whole_scenario() const;
    /// The same, and what was asked for from outside among its faults: what a verdict rests on.
    scenario::Scenario judged_scenario() const;

    core::Instant now() const { return world_.now(); }
    std::uint64_t inputs() const { return world_.inputs(); }
    const scenario::Scenario& scenario() const { return scenario_; }
    const std::vector<scenario::Fault>& edits() const { return options_.edits; }
    World& world() { return world_; }
    /// How many events there were.
    std::uint64_t events() const { return world_.event_count(); }
    Recorder& recorder() { return observers_.recorder(); }
    const ClientHistory& history() { return observers_.history(); }
    const Invariants& invariants() { return observers_.invariants(); }
    /// What faults still affected when the audit started.
    const Impairments& impairments() const { return impairments_; }
    const DiskFigures& disks() const { return disks_; }

    /// The verdict on what happened so far; `incomplete` if the run has not ended. Runs the
    /// variants that the scenario compares it with, if `finish` has not.
    Report report();
    /// The same, and lists every record. The harms in `list` have no times yet.
    Report report(RecordList& list);
    /// Gives the key and value of a business record. Valid as long as this run.
    std::function<RecordContent(RecordId)> record_contents();
    /// The figures of the report that no event tells (docs/reference/trace.md). Pre: the checks
    /// run.
    MetricValues untraced_figures();
    /// All figures of the report. Pre: as above.
    MetricValues figures();
    /// Those of the variants that the scenario compares this run with. Pre: it has ended.
    const std::map<std::string, MetricValues>& figures_of_others();

private:
    void on_event(const trace::Event& event) override;
    Report judge(RecordList* list);
    void run_others(const std::function<bool()>& go_on);
    std::vector<OuterAct> outer_acts();
    void set_rules();
    void look_at_topics();
    void limit_history();
    /// The scenario has parts for real programs: without them nothing is to be judged.
    bool expects_programs() const;
    void take(const GuestInput& input);
    void do_edit(const scenario::Fault& edit);

    trace::EventId enter(trace::Phase phase);
    void begin_boot();
    void begin_story();
    void begin_settling();
    void begin_audit();
    std::vector<core::Endpoint> brokers_in_touch();
    std::vector<std::string> groups_with_offsets() const;
    void judge_disks(trace::EventId ended);
    void end();
    void end_if_stuck();
    void look();  // the periodic look whether a phase is over
    void look_again();
    bool brokers_have_joined() const;
    std::string missing_at_boot() const;
    core::Instant end_or_now() const { return has_ended() ? phase_since_ : world_.now(); }

    scenario::Scenario scenario_;
    RunOptions options_;
    World world_;
    Observers observers_;
    DiskFigures disks_;
    RecordIndex records_;
    RecordDirectory directory_;
    Memories memories_;
    AdminTasks admin_tasks_;
    Operator operator_;
    std::unique_ptr<Injector> injector_;
    std::unique_ptr<Rest> rest_;
    std::unique_ptr<Guests> guests_;
    std::unique_ptr<RecordCounts> counts_;
    std::int64_t records_sent_ = 0;
    /// Also in a replay, which keeps its whole history but must end as the server did.
    bool is_past_history_ = false;
    std::string_view why_only_counts_;
    std::vector<StampedGuestInput> received_;
    std::vector<scenario::Fault> acts_;        ///< that came from outside
    std::vector<scenario::Fault> live_edits_;  ///< made through `edit`
    Impairments impairments_;                  ///< when the audit started
    std::unique_ptr<Edits> edits_;
    Boot boot_;
    std::optional<CommittedAudit> committed_audit_;  ///< while the auditor asks
    std::vector<bool> kinds_seen_;
    trace::Phase phase_ = trace::Phase::boot;
    core::Instant phase_since_;
    bool until_seen_ = false;
    bool reached_duration_ = false;
    std::string error_;
    std::map<std::string, MetricValues> others_;  ///< by variant
    bool is_given_up_ = false;                    ///< `finish` was told to stop
};

}  // namespace brokerscope::sim
