#pragma once
// How much of a run is done, for progress displays.
//
// The cost of a run has two parts: the records that it sends and the virtual time that passes. The
// scenario says how much of each to expect.

#include "sim/scenario/scenario.h"

#include <cstdint>
#include <optional>

namespace brokerscope::sim {

class RunProgress {
public:
    /// `stop`: when the caller stops the run, if it has not ended by then.
    explicit RunProgress(const scenario::Scenario& scenario,
                         core::Instant stop = core::Instant::never());

    /// From 0 to below 1, when `sent` records have been sent. Nothing if the end is unknown: the
    /// run waits for an event, or continues after everything that the scenario schedules.
    std::optional<double> share_done(core::Instant now, std::int64_t sent) const;

private:
    core::Duration bound_;
    core::Duration expected_time_;
    std::int64_t expected_records_ = 0;
    bool waits_for_event_ = false;
};

}  // namespace brokerscope::sim
