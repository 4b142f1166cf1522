#pragma once
// Collects what a report lacks for an `Outcome`, from a rerun or from a stored trace alike.

#include "sim/explain/rerun/reruns.h"

namespace brokerscope::sim::cause {

/// By then a new producer has its connections and its producer ID.
inline constexpr core::Duration warm_up = core::seconds(2);

class OutcomeListener final : public trace::EventSink {
public:
    /// `scenario` outlives the listener.
    explicit OutcomeListener(const scenario::Scenario& scenario) : stalls_(scenario) {}
    /// Call before the first event. `names` outlives the listener, and may still grow.
    void set_names(const trace::NameTable& names);
    void on_event(const trace::Event& event) override;

    std::uint64_t work() const { return static_cast<std::uint64_t>(nanoseconds_ / 1000); }
    Rerun finish(Report report) &&;

private:
    struct Send {
        std::int64_t record = 0;
        core::Instant time;
        bool is_warm = false;
    };
    struct Producer {
        core::Instant started;
        std::map<trace::BatchNumber, std::vector<Send>> batches;
        std::vector<core::Duration> latencies;
    };

    void count_work(const trace::Event& event);
    void measure_latencies(const trace::Event& event);
    void count_errors(const trace::Event& event);

    const trace::NameTable* names_ = nullptr;
    StallFinder stalls_;
    Outcome outcome_;
    std::map<trace::Name, Producer> producers_;
    std::map<std::pair<trace::Name, core::ErrorCode>, RepeatedError> errors_;
    std::map<trace::Name, std::map<core::ApiKey, RepeatedError>> unanswered_;
    std::int64_t nanoseconds_ = 3'000'000;  // for preparing the scenario
    std::int64_t partitions_ = 0;
    bool is_over_ = false;
};

/// The run that `reader` has the trace of.
Rerun measure_trace(TraceReader& reader, const scenario::Scenario& scenario, const Report& report);

}  // namespace brokerscope::sim::cause
