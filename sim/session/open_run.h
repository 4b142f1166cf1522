#pragma once
// The run behind a recording that has no end yet. It stores every event as it happens, because idle
// traffic can be folded only in hindsight.

#include "core/trace/event_sink.h"
#include "sim/events/record_index.h"
#include "sim/judge/trace/trace_store.h"
#include "sim/run/account_so_far.h"
#include "sim/run/run.h"

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace brokerscope::sim {

class OpenRun final : private trace::EventSink {
public:
    explicit OpenRun(scenario::Scenario scenario);
    ~OpenRun() override;
    OpenRun(const OpenRun&) = delete;
    OpenRun& operator=(const OpenRun&) = delete;

    /// Runs up to and including `time`, but stops after about `events` events. True if it got
    /// there.
    bool run_until(core::Instant time, std::uint64_t events = UINT64_MAX);
    /// Carries out an entry of `faults` one nanosecond from now. Pre: it is valid.
    void add_fault(std::string_view entry);

    Run& run() { return run_; }
    trace::EventId last_event() const { return last_; }
    const TraceStore& store() const { return store_; }
    const RecordIndex& records() const { return records_; }
    const std::vector<scenario::Fault>& added_faults() const { return added_; }

    /// Since when the end of some record may differ from the latest `account`.
    std::optional<core::Instant> changed_since() const { return changed_since_; }
    /// With dated harms. It takes time for every record.
    AccountSoFar account();

private:
    void on_event(const trace::Event& event) override;

    Run run_;
    TraceStore store_;
    RecordIndex records_;
    std::vector<scenario::Fault> added_;
    /// The first event of each instant at which the account may have changed.
    std::vector<std::pair<trace::EventId, core::Instant>> times_;
    trace::EventId last_ = trace::no_event;
    std::optional<core::Instant> changed_since_;
};

}  // namespace brokerscope::sim
