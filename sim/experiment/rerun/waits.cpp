// Who waited for whom: the obstacles at each moment of a stall, joined into intervals.

#include "sim/experiment/rerun/cluster_obstacles.h"
#include "sim/experiment/rerun/obstacles.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

using For = Wait::For;

/// A busy consumer also polls and commits between records, which is no gap in its work.
bool is_unbroken(const Wait& wait, core::Instant time) {
    return time - wait.to <= core::milliseconds(wait.reason == For::processing ? 250 : 0);
}

/// A client that retries meets the same obstacle again and again.
bool may_continue(const Wait& wait, core::Instant time, core::Duration gap_max) {
    // Many quick round trips do not add up to a wait.
    const bool is_round_trip =
        wait.reason == For::response && wait.length() < core::milliseconds(500);
    return is_unbroken(wait, time) || (!is_round_trip && time - wait.to <= gap_max);
}

/// The fault behind these may show only after they have started.
bool is_one_attempt(const Wait& wait) {
    return wait.reason == For::connection || wait.reason == For::response;
}

/// Adds the obstacles of one interval, extending the waits that it continues.
void extend(Waits& all, Waits current, core::Instant from, core::Instant to,
            core::Duration gap_max) {
    for (Wait& wait : current) {
        Waits because = std::exchange(wait.because, {});
        const auto same = std::find_if(all.rbegin(), all.rend(), [&](const Wait& one) {
            // A client that sends again as soon as it has a response is not kept waiting.
            if (one.reason == For::response && one.events != wait.events && one.because.empty() &&
                one.length() < core::milliseconds(20))
                return false;
            // It does not matter which voters are missing from a majority, or who needs a leader.
            if (one.reason == wait.reason &&
                (one.reason == For::quorum ||
                 ((one.reason == For::no_leader || one.reason == For::leader) &&
                  one.whom == wait.whom && one.partition == wait.partition)))
                return may_continue(one, from, gap_max);
            return may_continue(one, from, gap_max) && one.reason == wait.reason &&
                   one.who == wait.who && one.whom == wait.whom && one.request == wait.request &&
                   (one.fault == wait.fault ||
                    (is_one_attempt(one) && one.events == wait.events)) &&
                   ((one.reason != For::rebalance && one.reason != For::session_timeout) ||
                    one.setting == wait.setting) &&
                   (one.offset == wait.offset || one.reason == For::processing);
        });
        if (same != all.rend() &&
            (same->offset != wait.offset || same->partition != wait.partition)) {
            same->offset.reset();
            if (same->partition != wait.partition) same->partition.clear();
        }
        if (same != all.rend() && wait.reason == For::registration && same->setting.empty())
            std::tie(same->setting, same->value) = std::tie(wait.setting, wait.value);
        if (same != all.rend() && is_one_attempt(wait)) {
            if (!same->fault) same->fault = wait.fault;
        } else if (same != all.rend() && same->fault != wait.fault) {
            same->fault.reset();
        }
        if (same != all.rend()) same->is_lost = same->is_lost || wait.is_lost;
        if (same != all.rend() && !is_unbroken(*same, from))
            same->gaps = same->gaps + (from - same->to);
        wait.from = from;
        Wait& joined = same == all.rend() ? all.emplace_back(std::move(wait)) : *same;
        joined.to = to;
        if (joined.spans.empty() || joined.spans.back().second < from)
            joined.spans.emplace_back(from, to);
        joined.spans.back().second = to;
        extend(joined.because, std::move(because), from, to, gap_max);
    }
}

/// A client waits for a response from the moment that it sends the request, even while something
/// else is a better reason for its stall, unless that other reason covers nearly all of the time.
void start_at_requests(Waits& waits, TraceReader& reader, core::Instant earliest) {
    for (Wait& wait : waits) {
        if (wait.reason == For::response && !wait.events.empty())
            if (const std::size_t sent = reader.lower_bound(wait.events.front());
                sent < reader.size() && reader.at(sent).id == wait.events.front() &&
                (wait.from - std::max(reader.at(sent).time, earliest)) / 4 < wait.length())
                wait.from = std::clamp(reader.at(sent).time, earliest, wait.from);
        wait.spans.front().first = wait.from;
        // A restart cannot lose a request that a fault had already dropped.
        for (const Wait& earlier : waits)
            if (wait.reason == For::response && wait.is_lost && wait.because.empty() &&
                earlier.events == wait.events && !earlier.because.empty() &&
                earlier.because.front().is_lost)
                wait.because = {earlier.because.front()};
        start_at_requests(wait.because, reader, wait.from);
    }
    std::ranges::stable_sort(waits, std::greater{}, &Wait::length);
}

/// Keeps the longest waits, and drops those that are too short to explain anything.
void prune(Waits& waits, core::Duration shortest) {
    constexpr std::size_t most = 8;
    std::erase_if(waits, [&](const Wait& wait) { return wait.length() < shortest; });
    std::ranges::stable_sort(waits, std::greater{}, &Wait::length);
    if (waits.size() > most) waits.resize(most);
    for (Wait& wait : waits) prune(wait.because, shortest);
}

void find_failed_attempts(TraceReader& reader, const Stall& stall, Situation& situation) {
    constexpr core::Duration longest = Situation::Connecting::longest;
    std::map<std::pair<trace::Name, trace::Name>, core::Instant> last_contact;
    for (std::size_t place = reader.lower_bound(stall.from - longest); place < reader.size();
         ++place) {
        const trace::Event& event = reader.at(place);
        if (event.time > stall.to + longest) break;
        if (const auto* got = std::get_if<trace::MessageDelivered>(&event.payload))
            last_contact[{got->to, got->from}] = event.time;
        const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload);
        if (closed != nullptr && closed->reason != trace::CloseCause::timed_out &&
            event.node == closed->from)
            last_contact[{closed->from, closed->to}] = event.time;
        if (closed == nullptr || closed->reason != trace::CloseCause::timed_out) continue;
        const core::Instant contact =
            std::exchange(last_contact[{closed->from, closed->to}], event.time);
        const trace::EventId cause = event.cause;
        auto& attempt = situation.failed_attempts[closed->from].emplace_back(
            closed->to, std::max(contact, event.time - longest), event.time, event.id);
        if (const std::size_t start = reader.lower_bound(cause); start < place)
            attempt.from = std::max(attempt.from, reader.at(start).time);
    }
}

void find_last_connections(TraceReader& reader, const Stall& stall, Situation& situation) {
    if (stall.subject != Stall::Subject::producer) return;
    const trace::Name client = situation.name(stall.name);
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.node != client) continue;
        if (const auto* opened = std::get_if<trace::ConnectionOpened>(&event.payload))
            situation.disconnected[opened->to] = core::Instant::never();
        if (const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload))
            situation.disconnected[closed->to] = event.time;
        if (std::holds_alternative<trace::NodeCrashed>(event.payload) ||
            std::holds_alternative<trace::NodeStopped>(event.payload)) {
            if (event.time >= stall.to) return;
            for (auto& [broker, since] : situation.disconnected) since = event.time;
        }
    }
}

void find_joins(TraceReader& reader, const Stall& stall, Situation& situation) {
    if (stall.subject != Stall::Subject::group) return;
    const trace::Name group = situation.name(stall.name);
    for (std::size_t place = reader.lower_bound(stall.from); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        const auto* joined = std::get_if<trace::MemberJoined>(&event.payload);
        if (joined == nullptr || joined->group != group) continue;
        situation.joins.emplace(event.time, joined->client);
        if (event.time > stall.to) break;
    }
}

void find_learned_leaders(TraceReader& reader, const Stall& stall, Situation& situation) {
    for (std::size_t place = reader.lower_bound(stall.from); place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.time > stall.to) break;
        const auto* news = std::get_if<trace::LeaderLearned>(&event.payload);
        if (news != nullptr &&
            stall.partition == std::string(reader.names().text(news->partition.topic)) + '/' +
                                   std::to_string(news->partition.index))
            situation.leaders_learned[event.node][event.time] =
                situation.broker(news->leader.value);
    }
}

/// The events of one input all have its time, except for messages, which leave after its fsyncs.
void find_syncs(TraceReader& reader, const Stall& stall, Situation& situation) {
    std::map<trace::Name, std::pair<trace::EventId, core::Instant>> last_rows;
    for (std::size_t place = reader.lower_bound(stall.from - core::seconds(30));
         place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.time > stall.to + core::seconds(30)) break;
        if (std::holds_alternative<trace::RowWritten>(event.payload))
            last_rows[event.node] = {event.cause, event.time};
        const auto row = last_rows.find(event.node);
        if (row == last_rows.end() || event.time == row->second.second) continue;
        if (event.cause == row->second.first &&
            std::holds_alternative<trace::MessageSent>(event.payload) &&
            event.time - row->second.second >= core::seconds(1))
            situation.syncing[event.node][event.time] = row->second.second;
        last_rows.erase(row);
    }
}

}  // namespace

std::vector<Wait> find_waits(TraceReader& reader, const scenario::Scenario& scenario,
                             const Stall& stall) {
    Situation situation(scenario, reader.names());
    find_failed_attempts(reader, stall, situation);
    find_last_connections(reader, stall, situation);
    find_syncs(reader, stall, situation);
    find_joins(reader, stall, situation);
    find_learned_leaders(reader, stall, situation);
    const auto obstacles_at = obstacles_of(stall, situation, scenario);
    const core::Duration shortest = stall.length() / 50;
    const core::Duration gap_max = stall.length() / 2;
    Waits all, current;
    core::Instant since = stall.from;  // `current` has held since then
    bool is_stale = true;
    core::Instant changed = stall.from;
    const auto advance = [&](core::Instant time) {
        if (!is_stale || time <= changed) return;
        if (changed > since) extend(all, std::move(current), since, changed, gap_max);
        std::erase_if(all, [&](const Wait& one) {
            return !may_continue(one, changed, gap_max) && one.length() < shortest;
        });
        current = obstacles_at(changed);
        since = changed;
        is_stale = false;
    };
    for (std::size_t place = 0; place < reader.size(); ++place) {
        const trace::Event& event = reader.at(place);
        if (event.time >= stall.to) break;
        advance(event.time);
        if (!situation.on_event(event)) continue;
        is_stale = true;
        changed = std::max(changed, event.time);
    }
    advance(stall.to);
    extend(all, std::move(current), since, stall.to, gap_max);
    prune(all, shortest);
    start_at_requests(all, reader, stall.from);
    return all;
}

}  // namespace brokerscope::sim::cause
