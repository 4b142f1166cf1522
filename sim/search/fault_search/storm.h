#pragma once
// A storm adds dozens or hundreds of faults to one run, while its traffic continues.
//
// Faults come at random times, and at protocol steps, because a random time rarely hits a window of
// milliseconds. Each fault is written down as it is added, so the scenario with those faults is the
// same run.

#include "sim/run/run.h"
#include "sim/search/fault_search/added_fault.h"
#include "sim/search/fault_search/storm_style.h"

namespace brokerscope::sim {

class Storm final : public core::trace::EventSink {
public:
    static constexpr std::size_t faults_max = 300;

    /// When the last fault may start.
    static core::Instant end_for(const scenario::Scenario& scenario);
    /// The same records, spread from each entry's start until then.
    static scenario::Scenario with_spread_traffic(scenario::Scenario scenario);

    struct Period {
        core::Instant from, to;
    };
    /// The run's last faults are those in `added`, which grows. `may_go_on` is asked after each
    /// one is written down, and before it can act. All references outlive it.
    Storm(Run& run, const AimedPlans& plans, Period period, std::vector<AddedFault>& added,
          std::function<bool()> may_go_on);
    ~Storm() override;
    Storm(const Storm&) = delete;
    Storm& operator=(const Storm&) = delete;

    /// Runs one input. False if the run has ended, was stopped, or has a `breach`.
    bool step();
    bool was_stopped() const { return is_stopped_; }
    /// The place in `added` of a fault that has come to overlap with one of the scenario's own.
    std::optional<std::size_t> breach() const { return breach_; }

private:
    using Stream = StormStyle::Stream;
    /// A stream's faults in one situation.
    struct Attraction {
        std::size_t stream = 0;
        core::Instant due;
    };
    /// A step, its topic, the API of other messages, and the size of the partition's ISR.
    using Situation = std::tuple<ProtocolStep, core::trace::Name, core::ApiKey, std::size_t>;
    /// A period in which something is wrong, and the faults that were added in it.
    struct Trouble {
        std::optional<core::Instant> since = {};
        std::int64_t faults = 0;
    };

    void on_event(const core::trace::Event& event) override;
    void note_progress(const core::trace::Event& event);
    void on_step(const StepOccurrence& occurrence);
    std::vector<Attraction>& attractions_of(const StepOccurrence& occurrence);
    void add_due_faults();
    StepOccurrence random_targets();
    bool add_at_step(const Stream& stream, const StepOccurrence& occurrence,
                     const StepOccurrence& targets);
    bool add_soon(const Stream& stream, const StepOccurrence& targets,
                  std::optional<StepPlace> place);
    std::optional<scenario::Fault> write_down(AddedFault fault);
    core::Duration draw_gap(core::Duration mean);
    bool is_on_messages(const Stream& stream) const;
    bool is_active() const;
    /// `is_urgent`: at a step that earlier faults have brought about.
    bool may_add(bool is_urgent) const;

    Run& run_;
    const std::vector<FaultKind>& kinds_;
    Period period_;
    std::vector<AddedFault>& added_;
    std::function<bool()> may_go_on_;
    std::size_t first_added_;
    scenario::Scenario without_faults_;
    Dice dice_;
    core::RandomStream gaps_;
    FailureLimit limit_;
    StepContext context_;
    StepFinder steps_;
    StormStyle style_;
    std::vector<core::Instant> due_;  ///< for each stream, its next fault at a random time
    std::map<Situation, std::vector<Attraction>> attractions_;
    const core::trace::Event* event_ = nullptr;  ///< while it is being told
    core::trace::EventId last_hit_ = core::trace::no_event;
    core::Instant next_due_;
    /// When the first record is due, until any is acknowledged.
    core::Instant unacknowledged_since_;
    /// The limits do not know of a fault before it fires, so only one waits at a time.
    core::Instant waiting_until_{-1};
    std::map<core::trace::Name, int> stops_;  ///< of each application, by an error
    Trouble stalled_;                         ///< a record waits, and none is acknowledged
    Trouble degraded_;                        ///< a broker is down, or an ISR is not full
    core::Duration longest_trouble_;
    std::size_t breaches_seen_ = 0;
    std::optional<std::size_t> breach_;
    bool is_stopped_ = false;
};

}  // namespace brokerscope::sim
