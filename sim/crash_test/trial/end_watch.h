#pragma once
// Decides when the program is done with its input, or has stalled.

#include "sim/crash_test/trial/supervisor.h"
#include "sim/crash_test/trial/time_skipper.h"

namespace brokerscope::sim::crash_test {

class EndWatch {
public:
    EndWatch(TrialContext& trial, Instances& instances, FaultAim& aim, Activity& activity,
             ProcessingWatch& processing, InputWriter& input, Consumption& consumption,
             Membership& membership, Traffic& traffic, Supervisor& supervisor, TimeSkipper& skipper)
        : trial_(trial),
          instances_(instances),
          aim_(aim),
          activity_(activity),
          processing_(processing),
          input_(input),
          consumption_(consumption),
          membership_(membership),
          traffic_(traffic),
          supervisor_(supervisor),
          skipper_(skipper) {}

    /// Nothing while it may still be at work.
    std::optional<Ending> ending() {
        return trial_.is_reference() ? ending_of_reference() : ending_of_trial();
    }
    /// Whether the next part of the input can follow without waiting for `ending`.
    bool is_part_settled();

private:
    std::optional<Ending> ending_of_reference();
    std::optional<Ending> ending_of_trial();
    bool awaits_group();
    bool has_idle_service() const;
    bool restart_after_fatal_error();

    TrialContext& trial_;
    Instances& instances_;
    FaultAim& aim_;
    Activity& activity_;
    ProcessingWatch& processing_;
    InputWriter& input_;
    Consumption& consumption_;
    Membership& membership_;
    Traffic& traffic_;
    Supervisor& supervisor_;
    TimeSkipper& skipper_;
};

}  // namespace brokerscope::sim::crash_test
