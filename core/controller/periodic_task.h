#pragma once
// A duty of the controller that comes round every so often, whatever happens in between
// (PeriodicTaskControlManager.java). What arises between two rounds waits for the next:
//
//   begin ──period──▶ round ──period──▶ round, more to do ──10 ms──▶ round ──period──▶ …
//
// A round in which there is nothing to do is not run: `expect` says from when on there is.

#include "core/env/timers.h"

#include <functional>

namespace brokerscope::core {

class PeriodicTask {
public:
    /// `run` tells whether it left more to be done. It may call `expect`.
    PeriodicTask(Clock& clock, Duration period, std::function<bool()> run);

    /// The controller is active from now on.
    void begin();
    /// It is not active any more.
    void end();
    /// There is something to do from `moment` on, if not earlier; never: there is not.
    void expect(Instant moment);
    bool is_expected() const { return wanted_ != Instant::never(); }

private:
    void on_round();
    void arm();

    Clock& clock_;
    Duration period_;
    std::function<bool()> run_;
    Instant round_;  ///< the rounds are at this instant and whole periods after it
    Instant wanted_ = Instant::never();
    Timer timer_;
};

}  // namespace brokerscope::core
