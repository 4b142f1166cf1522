#include "sim/world/app/service.h"

#include "sim/scenario/draw.h"

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;

Service::Service(core::Env& env, core::Clock& work_clock, const scenario::Service& spec)
    : env_(env),
      work_clock_(work_clock),
      spec_(spec),
      effect_(env.tracer().intern(spec.effect.empty() ? spec.id : spec.effect)),
      begin_(env.clock(), [this] { begin_what_may(); }),
      finish_(work_clock, [this] { finish_what_is_done(); }) {}

void Service::on_start() { env_.network().listen(service_port); }

void Service::on_frame(core::ConnectionId connection, core::Frame frame) {
    auto request = decode_call(frame);
    if (!request) return env_.network().close(connection);
    Call call{connection, std::move(*request)};
    const bool must_wait = !waiting_.empty() || env_.clock().now() < next_begin_;
    if (must_wait && std::ssize(waiting_) >= spec_.queue) {
        env_.tracer().emit(trace::CallRefused{env_.tracer().intern(call.request.client),
                                              trace::RecordNumber{call.request.record}});
        return answer(call, core::ErrorCode::throttling_quota_exceeded);
    }
    waiting_.push_back(std::move(call));
    begin_what_may();
}

void Service::begin_what_may() {
    const core::Instant now = env_.clock().now();
    while (!waiting_.empty() && next_begin_ <= now) {
        if (spec_.rate > 0)
            next_begin_ = std::max(next_begin_, now) + core::seconds(1) / spec_.rate;
        Call call = std::move(waiting_.front());
        waiting_.pop_front();
        begin(std::move(call));
    }
    if (!waiting_.empty() && !begin_.armed()) begin_.arm_at(next_begin_);
}

void Service::begin(Call call) {
    const core::Duration time = draw(spec_.takes, env_.random("process"));
    in_work_.emplace(work_clock_.now() + time, std::move(call));
    finish_what_is_done();
}

void Service::finish_what_is_done() {
    while (!in_work_.empty() && in_work_.begin()->first <= work_clock_.now()) {
        const Call call = std::move(in_work_.begin()->second);
        in_work_.erase(in_work_.begin());
        env_.tracer().emit(trace::ServiceEffect{env_.tracer().intern(call.request.client),
                                                trace::RecordNumber{call.request.record}, effect_});
        answer(call, core::ErrorCode::none);
    }
    if (!in_work_.empty()) finish_.arm_at(in_work_.begin()->first);
}

void Service::answer(const Call& call, core::ErrorCode error) {
    env_.network().send(call.connection, encode(CallAnswer{call.request.correlation_id, error}));
}

}  // namespace brokerscope::sim
