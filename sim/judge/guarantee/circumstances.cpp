#include "sim/judge/guarantee/circumstances.h"

#include "sim/events/dispatch.h"

#include <algorithm>
#include <variant>

namespace brokerscope::sim {

namespace {

/// Who has not done anything for so long is not at work: a consumer would have left its group
/// (max.poll.interval.ms).
constexpr core::Duration longest_work = core::seconds(300);

bool is_work(const trace::Payload& payload) {
    return std::holds_alternative<trace::RecordSent>(payload) ||
           std::holds_alternative<trace::RecordPolled>(payload) ||
           std::holds_alternative<trace::RecordProcessed>(payload);
}

// Incidents that one event tells completely.

void note_incident(const trace::Event& event, const trace::BatchAppended& batch, Incidents& all) {
    if (batch.role != trace::Role::leader || batch.control) return;
    all.writes.push_back({batch.partition, batch.base_offset, batch.count, batch.epoch,
                          batch.content, batch.producer_id, event.id, event.node});
}

void note_incident(const trace::Event& event, const trace::ProducersExpired& fact, Incidents& all) {
    all.sequence_breaks[fact.partition].push_back(
        {.kind = SequenceBreak::Kind::producer_expired, .event = event.id});
}

void end_leadership(const trace::Event& event, std::vector<Leadership>& leaderships) {
    const auto last =
        std::ranges::find(leaderships.rbegin(), leaderships.rend(), event.node, &Leadership::node);
    if (last != leaderships.rend()) last->to = std::min(last->to, event.id);
}

void note_incident(const trace::Event& event, const trace::LeaderStarted& fact, Incidents& all) {
    std::vector<Leadership>& leaderships = all.leaderships[fact.partition];
    end_leadership(event, leaderships);
    leaderships.push_back({.node = event.node, .epoch = fact.epoch, .from = event.id});
}

void note_incident(const trace::Event& event, const trace::FollowerStarted& fact, Incidents& all) {
    end_leadership(event, all.leaderships[fact.partition]);
}

void note_incident(const trace::Event& event, const trace::TopicDeleted& fact, Incidents& all) {
    all.topic_deletions[fact.topic].push_back(event.id);
}

void note_incident(const trace::Event&, const trace::ReassignmentEnded& fact, Incidents& all) {
    all.reassigned.insert(fact.partition);
}

void note_incident(const trace::Event& event, const trace::LogDeleted& fact, Incidents& all) {
    if (all.reassigned.contains(fact.partition))
        end_leadership(event, all.leaderships[fact.partition]);
    if (all.topic_deletions.contains(fact.partition.topic))
        all.log_deletions[{event.node, fact.partition}] = event.id;
}

void note_incident(const trace::Event& event, const trace::NodeStarted&, Incidents& all) {
    all.first_starts.try_emplace(event.node, event.id);
}

void note_incident(const trace::Event& event, const trace::NodeStopped&, Incidents& all) {
    all.process_ends[event.node].push_back({event.id, false});
}

void note_incident(const trace::Event& event, const trace::NodeCrashed&, Incidents& all) {
    all.process_ends[event.node].push_back({event.id, true});
}

void note_incident(const trace::Event& event, const trace::OffsetsExpired& fact, Incidents& all) {
    all.offsets_expired[{fact.group, fact.partition}].push_back(event.id);
}

void note_incident(const trace::Event& event, const trace::FaultFired& fact, Incidents& all) {
    all.faults_fired[{fact.action, fact.target}].push_back(event.id);
}

void note_incident(const trace::Event& event, const trace::MessageDelivered& fact, Incidents& all) {
    if (fact.api == core::ApiKey::offset_for_leader_epoch && fact.kind == trace::Kind::response)
        all.validations[{fact.to, fact.from}].push_back(event.id);
}

void note_effect_time(const trace::Event& event, Incidents& all) {
    if (all.effect_times.empty() ||
        event.time - all.effect_times.back().second >= Incidents::effect_time_step)
        all.effect_times.emplace_back(event.id, event.time);
}

void note_incident(const trace::Event& event, const trace::RecordEffect&, Incidents& all) {
    note_effect_time(event, all);
}

void note_incident(const trace::Event& event, const trace::RecordProcessed& fact, Incidents& all) {
    if (fact.failed)
        all.first_failures.try_emplace({event.node, fact.partition, fact.offset}, event.id);
    note_effect_time(event, all);
}

}  // namespace

void CircumstanceFinder::note_phase(const trace::Event& event, trace::Phase next,
                                    Circumstances& circumstances) {
    const bool timed_out =
        phase_ == trace::Phase::settle && event.time - phase_since_ >= settle_limit;
    for (std::uint32_t node = 0; timed_out && node < last_work_.size(); ++node) {
        std::optional<core::Instant> last = last_work_[node];
        if (const auto until = throttled_until_.find(trace::Name{node});
            until != throttled_until_.end())
            last = std::max(last.value_or(until->second), until->second);
        const bool is_processing = node < in_progress_.size() && in_progress_[node] > 0;
        if (!is_processing && (!last || event.time - *last >= longest_work)) continue;
        circumstances.incidents.busy_at_end.insert(trace::Name{node});
    }
    phase_ = next;
    phase_since_ = event.time;
}

void CircumstanceFinder::note_damage(const trace::Event& event, Circumstances& circumstances) {
    const auto expose = [&](trace::Name file, trace::Damage how) {
        if (!circumstances.outside) circumstances.outside = {event.id, event.time, event.node, how};
        circumstances.incidents.damaged_files.push_back(
            {file, {Hit::Kind::corruption, event.node, event.id}});
    };
    if (const auto* damage = std::get_if<trace::DiskDamaged>(&event.payload)) {
        if (damage->how == trace::Damage::flipped)
            expose(damage->file, damage->how);
        else
            damaged_[event.node].try_emplace(damage->file, damage->how);
        return;
    }
    // A machine can also lose power while no process runs on it. The damaged file may have been
    // renamed by then.
    const auto* crash = std::get_if<trace::NodeCrashed>(&event.payload);
    const auto* lost = std::get_if<trace::DiskLost>(&event.payload);
    const bool loses_file = lost != nullptr && lost->file != trace::Name{};
    if (!loses_file && (crash == nullptr || !crash->power)) return;
    if (const auto known = damaged_.extract(event.node))
        for (const auto& [file, how] : known.mapped()) expose(file, how);
}

void CircumstanceFinder::note_work(const trace::Event& event, Circumstances& circumstances) {
    if (last_work_.size() <= event.node.value) last_work_.resize(event.node.value + std::size_t{1});
    last_work_[event.node.value] = event.time;
    // Who never goes on hangs, and that is something else.
    const auto overdue = overdue_.extract(event.node);
    if (!overdue) return;
    circumstances.incidents.last_overruns[event.node] = overdue.mapped();
}

/// A client is also busy while a worker holds a record, and while a broker throttles it.
void CircumstanceFinder::note_waiting(const trace::Event& event) {
    const trace::Payload& payload = event.payload;
    if (const auto* throttled = std::get_if<trace::ClientThrottled>(&payload)) {
        const std::size_t node = throttled->client.value;
        if (last_work_.size() <= node) last_work_.resize(node + 1);
        throttled_until_[throttled->client] =
            event.time + core::milliseconds(throttled->throttle_time_ms);
        return;
    }
    const bool starts = std::holds_alternative<trace::RecordTaken>(payload);
    const bool ends = std::holds_alternative<trace::RecordProcessed>(payload);
    const bool exits = std::holds_alternative<trace::NodeCrashed>(payload) ||
                       std::holds_alternative<trace::NodeStopped>(payload);
    if (!starts && !ends && !exits) return;
    if (in_progress_.size() <= event.node.value)
        in_progress_.resize(event.node.value + std::size_t{1});
    std::int32_t& count = in_progress_[event.node.value];
    count = exits ? 0 : std::max(0, count + (starts ? 1 : -1));
}

/// A commit is handled when it is parked for replication, or gets its response at once. One that is
/// stored at once for a closed connection shows neither, and stays among the queued ones.
void CircumstanceFinder::note_commit(const trace::Event& event, Circumstances& circumstances) {
    constexpr core::ApiKey commit = core::ApiKey::offset_commit;
    const auto compare = [&](trace::Name client, trace::MessageId message) {
        const auto [newest, handled] = last_commit_[client];
        if (message >= newest) return;
        circumstances.incidents.commits_overtaken[client][handled] = event.id;
    };
    const auto on_handled = [&](trace::Name client, std::int32_t correlation_id) {
        const auto queued = queued_commits_.extract({event.node, client, correlation_id});
        if (!queued) return;
        compare(client, queued.mapped());
        last_commit_[client] = std::max(last_commit_[client], {queued.mapped(), event.id});
    };
    if (const auto* request = std::get_if<trace::MessageDelivered>(&event.payload)) {
        if (request->api == commit && request->kind == trace::Kind::request)
            queued_commits_[{event.node, request->from, request->correlation_id}] =
                request->message;
    } else if (const auto* response = std::get_if<trace::MessageSent>(&event.payload)) {
        if (response->api == commit && response->kind == trace::Kind::response)
            on_handled(response->to, response->correlation_id);
    } else if (const auto* parked = std::get_if<trace::RequestParked>(&event.payload)) {
        if (parked->api == commit) on_handled(parked->client, parked->correlation_id);
    } else if (const auto* stored = std::get_if<trace::OffsetsCommitted>(&event.payload)) {
        note_stored(*stored, circumstances.incidents);
        const auto oldest = queued_commits_.lower_bound({event.node, stored->client, INT32_MIN});
        if (oldest != queued_commits_.end() && std::get<0>(oldest->first) == event.node &&
            std::get<1>(oldest->first) == stored->client)
            compare(stored->client, oldest->second);
    } else if (std::holds_alternative<trace::NodeStarted>(event.payload)) {
        std::erase_if(queued_commits_,
                      [&](const auto& queued) { return std::get<0>(queued.first) == event.node; });
    }
}

void CircumstanceFinder::note_touched_response(const trace::Event& event, Incidents& all) {
    if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload)) {
        fault_actions_[fired->fault] = fired->action;
    } else if (const auto* touch = std::get_if<trace::FaultTouched>(&event.payload)) {
        if (touch->what == trace::Touched::message)
            touched_messages_.try_emplace(touch->message, fault_actions_[touch->fault]);
    } else if (const auto* lost = std::get_if<trace::MessageLost>(&event.payload)) {
        touched_messages_.erase(lost->message);
    } else if (const auto* got = std::get_if<trace::MessageDelivered>(&event.payload)) {
        if (const auto hit = touched_messages_.extract(got->message))
            touched_delivery_ = {event.id, hit.mapped()};
    } else if (std::holds_alternative<trace::BatchFailed>(event.payload)) {
        if (event.cause == touched_delivery_.first)
            all.failed_by_fault[touched_delivery_.second].insert(event.id);
    }
}

void CircumstanceFinder::note_stored(const trace::OffsetsCommitted& commit, Incidents& all) {
    const auto [last, is_first] = committed_.try_emplace({commit.group, commit.partition});
    const bool is_known = std::exchange(last->second, commit.offset) == commit.offset && !is_first;
    if (is_known && commit.client == trace::Name{}) return;
    core::Offset& highest = all.highest_commits[{commit.group, commit.partition, commit.client}];
    highest = std::max(highest, commit.offset);
}

void CircumstanceFinder::on_event(const trace::Event& event, Circumstances& circumstances) {
    Incidents& all = circumstances.incidents;
    if (is_work(event.payload)) note_work(event, circumstances);
    note_waiting(event);
    closing_commits_.on_event(event, all);
    visit_handled(event.payload,
                  [&](const auto& fact) -> decltype(note_incident(event, fact, all)) {
                      note_incident(event, fact, all);
                  });
    if (is_record_step(event.payload)) return;  // most events, and none that the rest looks at
    note_damage(event, circumstances);
    if (std::holds_alternative<trace::PollOverdue>(event.payload)) overdue_[event.node] = event.id;
    // A consumer can also miss its poll because it keeps retrying a send() that is rejected.
    if (std::holds_alternative<trace::RecordRefused>(event.payload) &&
        overdue_.contains(event.node))
        note_work(event, circumstances);
    if (const auto* next = std::get_if<trace::RunPhase>(&event.payload))
        note_phase(event, next->phase, circumstances);
    note_commit(event, circumstances);
    // With acks=0, an application is done before its request has left, which a slow disk delays.
    if (const auto* request = std::get_if<trace::MessageSent>(&event.payload);
        request != nullptr && phase_ == trace::Phase::audit &&
        request->api == core::ApiKey::produce && request->kind == trace::Kind::request)
        circumstances.incidents.busy_at_end.insert(event.node);
    note_touched_response(event, all);
    if (const auto* sent = std::get_if<trace::BatchSent>(&event.payload);
        sent != nullptr && sent->producer_epoch.value > 0) {
        const std::pair route(event.node, sent->partition);
        if (std::exchange(epochs_[route], sent->producer_epoch) != sent->producer_epoch)
            all.epoch_changes[route].push_back(event.id);
    }
}

}  // namespace brokerscope::sim
