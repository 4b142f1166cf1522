#pragma once
// A service that is called directly: the design without a broker between.
//
//   call ──▶ begins at once, if the rate allows ──▶ takes ──▶ effect, answer
//        ──▶ waits in the queue, `queue` calls long
//        ──▶ refused: the queue is full
//
// What waits or is in work is in memory alone: it is gone with the process.

#include "core/env/env.h"
#include "sim/scenario/scenario.h"
#include "sim/world/app/call_frame.h"

#include <deque>
#include <map>

namespace brokerscope::sim {

class Service final : public core::Handler {
public:
    /// All three outlive it. A call's `takes` passes on `work_clock`.
    Service(core::Env& env, core::Clock& work_clock, const scenario::Service& spec);

    void on_start() override;
    void on_frame(core::ConnectionId connection, core::Frame frame) override;
    void on_shutdown() override { env_.exit(); }
    bool is_idle() const { return waiting_.empty() && in_work_.empty(); }

private:
    struct Call {
        core::ConnectionId connection;
        CallRequest request;
    };

    void begin_what_may();
    void begin(Call call);
    void finish_what_is_done();
    void answer(const Call& call, core::ErrorCode error);

    core::Env& env_;
    core::Clock& work_clock_;
    const scenario::Service& spec_;
    core::trace::Name effect_;
    std::deque<Call> waiting_;
    std::multimap<core::Instant, Call> in_work_;  ///< by when they are done, on the work clock
    core::Instant next_begin_;                    ///< by the rate
    core::Timer begin_;
    core::Timer finish_;
};

}  // namespace brokerscope::sim
