#include "sim/run/run_progress.h"

#include "sim/scenario/read/limits.h"

#include <algorithm>
#include <variant>

namespace brokerscope::sim {

namespace {

/// An idle second of a small cluster costs about as much as this many records.
constexpr double records_per_idle_second = 100;

// Times are in seconds here: sums and products of a scenario's durations may overflow an integer.
double in_seconds(core::Duration duration) { return static_cast<double>(duration.ns) / 1e9; }
double in_seconds(core::Instant instant) { return static_cast<double>(instant.ns) / 1e9; }

double last_send_time(const scenario::Send& send, core::Duration bound) {
    const std::int64_t intervals =
        std::max<std::int64_t>(scenario::planned_records(send, bound) - 1, 0);
    return in_seconds(send.start) + in_seconds(send.every) * static_cast<double>(intervals);
}

/// For a fault that waits for an event, the earliest time at which it can end.
double end_time(const scenario::Fault& fault, core::Duration bound) {
    double time = 0;
    if (const auto* at = std::get_if<scenario::AtInstant>(&fault.trigger))
        time = in_seconds(at->at) + (at->drawn ? in_seconds(at->drawn->first) : 0);
    else if (const auto* again = std::get_if<scenario::Repeatedly>(&fault.trigger))
        time = in_seconds(again->to);
    else
        time = in_seconds(std::get<scenario::OnEvent>(fault.trigger).by);
    if (const auto* length = std::get_if<scenario::Latency>(&fault.end))
        time += in_seconds(length->first);
    if (const auto* forward = std::get_if<scenario::ClockForward>(&fault.action.what))
        time += in_seconds(forward->over);
    if (const auto* more = std::get_if<scenario::SendMore>(&fault.action.what))
        time += last_send_time(more->entry, bound);
    return time;
}

/// How long a consumer takes for its share of the records that are sent to its topics.
double processing_time(const scenario::Scenario& scenario, const scenario::Client& reader,
                       const scenario::ConsumerSpec& consumer) {
    const auto& takes = consumer.process.takes;
    const auto usual = std::ranges::find_if(takes, [](const auto& one) { return !one.record; });
    if (usual == takes.end()) return 0;
    const auto reads = [&](const std::string& topic) {
        return std::ranges::count(consumer.subscribe, topic) > 0 ||
               std::ranges::count(consumer.assign, topic, &core::TopicPartition::topic) > 0;
    };
    double records = 0;
    double workers = 0;
    for (const scenario::Client& client : scenario.clients) {
        if (client.family == reader.family) workers += consumer.process.threads;
        if (!client.producer) continue;
        for (const scenario::Send& send : client.producer->send)
            if (reads(send.topic))
                records += static_cast<double>(scenario::planned_records(send, scenario.duration));
    }
    return in_seconds(usual->is.first) * records / workers;
}

}  // namespace

RunProgress::RunProgress(const scenario::Scenario& scenario, core::Instant stop)
    : bound_(std::min(scenario.duration, stop - core::Instant{})),
      waits_for_event_(scenario.until.has_value()) {
    double end = 0;
    for (const scenario::Client& client : scenario.clients) {
        if (client.dormant) continue;
        const double work =
            client.consumer ? processing_time(scenario, client, *client.consumer) : 0;
        end = std::max(end, in_seconds(client.start) + work);
        if (!client.producer) continue;
        for (const scenario::Send& send : client.producer->send) {
            expected_records_ += scenario::planned_records(send, bound_);
            end = std::max(end, last_send_time(send, scenario.duration));
        }
    }
    for (const scenario::Fault& fault : scenario.faults)
        end = std::max(end, end_time(fault, scenario.duration));
    expected_time_ =
        end < in_seconds(bound_) ? core::Duration{static_cast<std::int64_t>(end * 1e9)} : bound_;
}

std::optional<double> RunProgress::share_done(core::Instant now, std::int64_t sent) const {
    const core::Duration passed = std::max(now - core::Instant{}, core::Duration{});
    if (waits_for_event_ || passed >= bound_) return std::nullopt;
    const double done = in_seconds(passed) * records_per_idle_second + static_cast<double>(sent);
    const double time_left = in_seconds(std::max(expected_time_ - passed, core::Duration{}));
    const auto unsent = static_cast<double>(std::max<std::int64_t>(expected_records_ - sent, 0));
    double left = time_left * records_per_idle_second + unsent;
    if (left <= 0) return std::nullopt;
    // Records that are overdue, because the producer is throttled or blocked, continue at the rate
    // so far.
    if (passed > expected_time_) {
        if (sent == 0) return std::nullopt;
        const double wait = std::min(in_seconds(passed) * unsent / static_cast<double>(sent),
                                     in_seconds(bound_ - passed));
        left += wait * records_per_idle_second;
    }
    return done / (done + left);
}

}  // namespace brokerscope::sim
