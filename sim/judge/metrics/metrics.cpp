#include "sim/judge/metrics/metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

namespace brokerscope::sim {

namespace {

/// `OffsetForLeaderEpoch` -> `offset-for-leader-epoch`.
std::string dashed(std::string_view name) {
    std::string text;
    for (const char c : name) {
        const bool upper = c >= 'A' && c <= 'Z';
        if (upper && !text.empty()) text += '-';
        text += upper ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return text;
}

}  // namespace

Metrics::Metrics(const trace::NameTable& names) : names_(names), traffic_(names) {}

void Metrics::set_available(trace::Partition partition, bool available, core::Instant now) {
    // Before time 0 the cluster boots: nobody waits for it.
    const core::Instant at = std::max(now, core::Instant{0});
    Leadership& state = leaders_.try_emplace(partition, Leadership{.since = at}).first->second;
    if (!state.available && at > state.since) state.unavailable += at - state.since;
    state.available = available;
    state.since = at;
}

void Metrics::on_event(const trace::Event& event) {
    traffic_.on_event(event);
    const auto& payload = event.payload;
    if (const auto* sent = std::get_if<trace::MessageSent>(&payload)) {
        if (sent->kind == trace::Kind::request && event.time >= core::Instant{0})
            ++requests_[sent->api];
    } else if (const auto* idle = std::get_if<trace::Idle>(&payload)) {  // of a stored trace
        if (event.time >= core::Instant{0}) requests_[idle->api] += idle->exchanges;
    } else if (const auto* throttled = std::get_if<trace::ClientThrottled>(&payload)) {
        throttled_ += core::milliseconds(throttled->throttle_time_ms);
    } else if (const auto* made_call = std::get_if<trace::CallMade>(&payload)) {
        ++called_.try_emplace({event.node, made_call->record}, Called{.since = event.time})
              .first->second.open;
    } else if (const auto* answered = std::get_if<trace::CallAnswered>(&payload)) {
        const auto called = called_.find({event.node, answered->record});
        if (called == called_.end()) return;
        --called->second.open;
        called->second.answered = event.time;
        called->second.failed |= answered->error != core::ErrorCode::none;
    } else if (const auto* leads = std::get_if<trace::LeaderStarted>(&payload)) {
        set_available(leads->partition, true, event.time);
        leaders_[leads->partition].leader = event.node;
    } else if (const auto* elected = std::get_if<trace::LeaderElected>(&payload)) {
        set_available(elected->partition, false, event.time);
    } else if (const auto* deleted = std::get_if<trace::TopicDeleted>(&payload)) {
        // Nobody asks for it any more.
        for (auto& [partition, state] : leaders_) {
            if (partition.topic != deleted->topic) continue;
            set_available(partition, true, event.time);
            state.leader = {};
        }
    } else if (std::holds_alternative<trace::NodeCrashed>(payload) ||
               std::holds_alternative<trace::NodeStopped>(payload)) {
        for (auto& [partition, state] : leaders_)
            if (state.available && state.leader == event.node)
                set_available(partition, false, event.time);
    }
}

MetricValues Metrics::values(core::Instant end) const {
    MetricValues values;
    traffic_.put(values);
    Distribution calls;
    for (const auto& [record, called] : called_)
        if (called.open == 0 && !called.failed) calls.add((called.answered - called.since).ns);
    put_latency("call.latency", calls, values);
    for (const auto& [partition, state] : leaders_) {
        core::Duration unavailable = state.unavailable;
        if (!state.available && end > state.since) unavailable += end - state.since;
        values[fmt::format("unavailable.{}/{}_ns", names_.text(partition.topic), partition.index)] =
            unavailable.ns;
    }
    for (const auto& [api, count] : requests_) values["requests." + dashed(to_string(api))] = count;
    if (throttled_ > core::Duration{}) values["throttle.time_ns"] = throttled_.ns;
    return values;
}

}  // namespace brokerscope::sim
