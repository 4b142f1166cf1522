// The part of a situation that is about attempts to connect.

#include "sim/experiment/rerun/situation.h"

#include <algorithm>

namespace brokerscope::sim::cause {

std::optional<std::int32_t> Situation::silencer(trace::Name from, trace::Name to) {
    // Faults on messages do not affect a handshake, and none of them hits this request.
    const Obstacle* link = between(from, to, core::ApiKey::api_versions);
    const scenario::Fault* spec =
        link == nullptr || link->message ? nullptr : scenario_.fault(link->mark.fault.value_or(-1));
    if (spec != nullptr && scenario::name_of(spec->action) != scenario::Slow::word)
        return link->mark.fault;
    return node(to).is_off ? node(to).changed.fault : std::nullopt;
}

/// An attempt hangs until its timeout, whenever the fault ends and whatever happens meanwhile.
void Situation::blame_attempts() {
    for (auto& [client, attempts] : failed_attempts)
        for (auto one = std::ranges::upper_bound(attempts, time_, {}, &Connecting::to);
             one != attempts.end() && one->to - time_ <= Connecting::longest; ++one)
            if (const auto fault = one->fault ? std::nullopt : silencer(client, one->broker);
                fault && one->from <= time_)
                one->fault = fault;
            else if (fault && one->to - time_ <= Connecting::first)
                one->earlier_fault = fault;
}

const Situation::Connecting* Situation::doomed_attempt(trace::Name from, trace::Name to) {
    const std::vector<Connecting>& attempts = failed_attempts[from];
    const auto next =
        std::ranges::find(std::ranges::upper_bound(attempts, time_, {}, &Connecting::to),
                          attempts.end(), to, &Connecting::broker);
    return next != attempts.end() && (next->fault || next->earlier_fault) ? &*next : nullptr;
}

}  // namespace brokerscope::sim::cause
