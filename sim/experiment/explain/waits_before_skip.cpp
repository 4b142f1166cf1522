// The time for which a consumer was kept from a record that it then skipped.

#include "sim/experiment/explain/contains.h"
#include "sim/experiment/explain/waits.h"

#include <utility>

namespace brokerscope::sim::narrative {

namespace {

/// The first group that subscribes to the topic in focus; empty if there is none.
std::string first_subscriber(const Focus& focus, const Words& words) {
    if (focus.partitions.empty()) return {};
    const std::string topic = words.name(focus.partitions.begin()->topic);
    for (const scenario::Client& client : words.scenario.clients)
        if (client.consumer && contains(client.consumer->subscribe, topic))
            return client.consumer->group();
    return {};
}

/// The wait of the consumer in focus for the last write of a record.
cause::Stall wait_for(const Placement& at, core::Instant from, const Focus& focus,
                      const Words& words) {
    using Of = cause::Stall::Subject;
    return {.subject = words.consumer(focus.consumer) != focus.consumer ? Of::group : Of::consumer,
            .name = focus.consumer,
            .partition = words.partition(at.partition),
            .from = from};
}

/// The wait of a consumer that skipped a record because it got its first position too late.
std::optional<cause::Stall> late_start(TraceReader& reader, const Words& words, cause::Stall wait,
                                       core::Instant started, core::Instant last_write,
                                       const Focus& focus) {
    // No consumer would have been in time for a record that was written as it started.
    if (focus.needed_faults.empty() && started > wait.from - core::seconds(1)) return std::nullopt;
    // It has been late since it started, and being later than the last write skips no more.
    const core::Instant written = std::exchange(wait.from, started);
    if (wait.length() < core::seconds(1) || last_write <= started) return std::nullopt;
    wait.to = std::min(wait.to, last_write);
    core::Duration explained;
    for (const cause::Wait& one : cause::find_waits(reader, words.scenario, wait))
        // The usual delay is no reason if the record was written before it started.
        if (one.length() >= core::milliseconds(500) &&
            (one.reason != cause::Wait::For::rebalance || one.from < written ||
             one.from > started + core::seconds(1)))
            explained = explained + one.length();
    return explained > wait.length() / 2 ? std::optional(wait) : std::nullopt;
}

bool may_be_due_to_faults(const Focus& focus, const Words& words) {
    return !focus.needed_faults.empty() ||
           (focus.irrelevant_faults.empty() && !words.scenario.faults.empty() &&
            !words.scenario.came.outside);
}

std::optional<cause::Stall> wait_of_consumer(TraceReader& reader, const Focus& focus,
                                             const Words& words) {
    const Trail trail = follow_records(reader, {focus.records.front()});
    const Fate& fate = trail.fates.front();
    const auto is_ours = [&](trace::Name node) {
        return words.name(node) == focus.consumer || words.group_of(node) == focus.consumer;
    };
    const bool may_need_faults = may_be_due_to_faults(focus, words);
    if (fate.writes.empty() || std::ranges::any_of(fate.polled_by, is_ours)) return std::nullopt;
    const Placement& at = fate.writes.back();
    cause::Stall wait = wait_for(at, reader.at(fate.first).time, focus, words);
    // A consumer that starts again without a committed offset skips records however soon it is
    // back.
    bool is_late_start = true;
    std::optional<core::Instant> assigned;
    std::optional<core::Instant> started;
    core::Instant last_write;  // that became visible
    core::Offset visible{0};
    for (Place place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        wait.to = event.time;
        if (!started && std::holds_alternative<trace::NodeStarted>(event.payload) &&
            is_ours(event.node))
            started = event.time;
        if (const auto* got = std::get_if<trace::PartitionAcquired>(&event.payload);
            got && got->partition == at.partition && is_ours(event.node))
            assigned = event.time;
        const bool is_long = wait.length() >= core::seconds(1);
        // A consumer is not late for a record that is not in the log yet.
        if (const auto* batch = std::get_if<trace::BatchAppended>(&event.payload);
            batch && batch->role == trace::Role::leader && batch->partition == at.partition &&
            batch->base_offset <= at.offset)
            wait.from = event.time;
        if (const auto* end = std::get_if<trace::HwAdvanced>(&event.payload);
            end && end->partition == at.partition && end->hw > visible)
            std::tie(visible, last_write) = std::tie(end->hw, event.time);
        // The offset was used before, so the consumer was past it before the record was written.
        if (const auto* poll = std::get_if<trace::RecordPolled>(&event.payload);
            poll && poll->partition == at.partition && is_ours(event.node) &&
            poll->offset <= at.offset && at.offset < poll->offset + poll->count)
            return std::nullopt;
        // After an offset reset, it no longer matters when the group starts.
        if (const auto* commit = std::get_if<trace::OffsetsCommitted>(&event.payload);
            commit && commit->partition == at.partition && commit->offset > at.offset &&
            words.name(commit->group) == focus.consumer)
            return is_long && (may_need_faults || fate.readable.empty()) ? std::optional(wait)
                                                                         : std::nullopt;
        const auto* reset = std::get_if<trace::PositionReset>(&event.payload);
        if (reset && reset->partition == at.partition && is_ours(event.node)) {
            // It owned the partition long before the write, but could not look up its position.
            const bool was_held = assigned && wait.from - *assigned > core::seconds(2) &&
                                  !words.scenario.came.outside;
            if (!may_need_faults) started = assigned;
            if (reset->to > at.offset)
                return is_late_start && (may_need_faults || was_held)
                           ? late_start(reader, words, wait, started.value_or(wait.from),
                                        last_write, focus)
                           : std::nullopt;
            is_late_start = false;
        }
        const auto* start = std::get_if<trace::LogStartAdvanced>(&event.payload);
        if (start && start->partition == at.partition && start->log_start_offset > at.offset) {
            wait.offset = at.offset;
            return is_long ? std::optional(wait) : std::nullopt;
        }
    }
    return std::nullopt;
}

}  // namespace

std::optional<cause::Stall> wait_until_skipped(TraceReader& reader, const Focus& focus,
                                               const Words& words) {
    Focus first = focus;
    if (first.consumer.empty()) first.consumer = first_subscriber(focus, words);
    if (first.records.empty() || first.consumer.empty()) return std::nullopt;
    return wait_of_consumer(reader, first, words);
}

}  // namespace brokerscope::sim::narrative
