#include "sim/experiment/rerun/timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <type_traits>

namespace brokerscope::sim::cause {

namespace {

/// Repetitions within this time are recorded once.
constexpr core::Duration resolution = core::milliseconds(100);
/// A step may move by this much, or by half of the time since the first step.
constexpr core::Duration least_tolerance = core::seconds(3);

std::optional<TimelineRecorder::Key> key_of(const trace::Event& event) {
    const std::string_view kind = trace::kind_of(event.payload);
    if (kind.starts_with("message.") || kind.starts_with("fault.")) return std::nullopt;
    trace::Name topic, reason;
    int state = 0;
    core::ErrorCode error = core::ErrorCode::none;
    const auto read = [&]<class Value>(std::string_view field, const Value& value) {
        if constexpr (std::is_same_v<Value, trace::Partition>) topic = value.topic;
        if constexpr (std::is_same_v<Value, core::ErrorCode>) error = value;
        if constexpr (std::is_same_v<Value, trace::Name>)
            if (field == "reason" || field == "policy") reason = value;
        if constexpr (std::is_enum_v<Value>)
            if (field == "reason" || field == "state") state = static_cast<int>(value);
    };
    trace::visit_fields(event.payload, read);
    return TimelineRecorder::Key(event.payload.index(), event.node, topic, error, reason, state);
}

std::string text_of(const TimelineRecorder::Key& key, const trace::NameTable& names) {
    const auto& [kind, node, topic, error, reason, state] = key;
    const std::string_view name = names.text(node);
    return fmt::format("{} {} {} {} {} {}", trace::kind_names[kind],
                       name.substr(0, name.find_last_not_of("0123456789") + 1), names.text(topic),
                       core::to_string(error), names.text(reason), state);
}

}  // namespace

std::optional<Milestone> milestone_of(const trace::Event& event, const trace::NameTable& names) {
    const auto key = key_of(event);
    if (!key) return std::nullopt;
    return Milestone{event.time, text_of(*key, names)};
}

bool Timeline::has_sequence(const std::vector<Milestone>& steps) const {
    if (steps.empty()) return true;
    if (!std::ranges::all_of(steps, [&](const Milestone& step) { return has(step); })) return false;
    const Milestone& first = *std::ranges::min_element(steps, {}, &Milestone::time);
    return std::ranges::any_of(times_.at(first.what), [&](core::Instant start) {
        return std::ranges::all_of(steps, [&](const Milestone& step) {
            const core::Duration distance = step.time - first.time;
            const core::Duration tolerance = std::max(least_tolerance, distance / 2);
            const std::vector<core::Instant>& times = times_.at(step.what);
            const auto next = std::ranges::lower_bound(times, start + distance - tolerance);
            return next != times.end() && *next <= start + distance + tolerance;
        });
    });
}

void TimelineRecorder::on_event(const trace::Event& event) {
    const auto key = key_of(event);
    if (!key) return;
    std::vector<core::Instant>& times = times_[*key];
    if (times.empty() || event.time - times.back() >= resolution) times.push_back(event.time);
}

Timeline TimelineRecorder::finish(const trace::NameTable& names) && {
    Timeline timeline;
    for (const auto& [key, times] : times_) {
        std::vector<core::Instant>& all = timeline.times_[text_of(key, names)];
        const auto added = all.insert(all.end(), times.begin(), times.end());
        std::ranges::inplace_merge(all, added);
    }
    return timeline;
}

}  // namespace brokerscope::sim::cause
