#include "sim/events/replication.h"

#include "sim/events/dispatch.h"

#include <algorithm>
#include <string>
#include <variant>

namespace brokerscope::sim {

namespace trace = core::trace;

void Replication::on_event(const trace::Event& event) {
    if (is_record_step(event.payload) || deleted_logs_.on_event(event)) return;
    visit_handled(event.payload,
                  [&](const auto& fact) -> decltype(this->on(event, fact)) { on(event, fact); });
}

core::Offset Replication::committed(trace::Partition partition) const {
    const auto known = states_.find(partition);
    return known == states_.end() ? core::Offset{0} : known->second.committed;
}

bool Replication::is_complete() {
    for (State* state : changed_) {
        state->has_changed = false;
        const bool was_open = std::exchange(state->is_open, is_open(*state));
        open_ = open_ + (state->is_open ? 1 : 0) - (was_open ? 1 : 0);
    }
    changed_.clear();
    // Who runs will hear of a deleted topic, and until then answers as if it were there.
    return open_ == 0 &&
           !deleted_logs_.has_any_on([&](trace::Name node) { return running_.contains(node); });
}

bool Replication::elections_have_arrived() const {
    for (const auto& [partition, state] : states_)
        for (const Replica& replica : state.replicas)
            if (replica.runs && replica.epoch < state.elected_epoch &&
                !state.removed.contains(replica.node))
                return false;
    return true;
}

bool Replication::is_leader(const State& state, const Replica& replica) {
    return replica.leads && replica.epoch == state.epoch;
}

bool Replication::is_open(const State& state) const {
    if (state.is_deleted) return false;
    const auto can_join = [&](trace::Name node) {
        const auto known = std::ranges::find(state.replicas, node, &Replica::node);
        return running_.contains(node) && (known == state.replicas.end() || known->runs);
    };
    if (!state.moving_to.empty() && std::ranges::all_of(state.moving_to, can_join)) return true;
    const auto leader = std::ranges::find_if(state.replicas, [&](const Replica& replica) {
        return replica.runs && is_leader(state, replica) && !state.removed.contains(replica.node);
    });
    if (leader == state.replicas.end() || state.committed != leader->log_end) return true;
    return std::ranges::any_of(state.replicas, [&](const Replica& replica) {
        // Offsets may be committed for ever; a follower learns of the last one with the next.
        const bool knows = state.is_internal || replica.hw == leader->log_end;
        return replica.runs && !state.removed.contains(replica.node) &&
               (replica.log_end != leader->log_end || !knows);
    });
}

void Replication::note(State& state) {
    if (!std::exchange(state.has_changed, true)) changed_.push_back(&state);
}

Replication::State& Replication::change(trace::Partition partition) {
    const auto [at, fresh] = states_.try_emplace(partition);
    if (fresh) at->second.is_internal = names_.text(partition.topic).starts_with("__");
    note(at->second);
    return at->second;
}

Replication::Replica& Replication::replica(State& state, trace::Name node) {
    const auto known = std::ranges::find(state.replicas, node, &Replica::node);
    if (known != state.replicas.end()) return *known;
    state.replicas.push_back({.node = node});
    return state.replicas.back();
}

template <class Change>
void Replication::for_each_on(trace::Name node, const Change& change) {
    for (auto& [partition, state] : states_) {
        if (!state.moving_to.empty()) note(state);
        for (Replica& replica : state.replicas)
            if (replica.node == node) {
                change(replica);
                note(state);
            }
    }
}

void Replication::on(const trace::Event& event, const trace::NodeStarted&) {
    running_.insert(event.node);
    for_each_on(event.node, [](Replica& replica) { replica.runs = true; });
}

void Replication::on(const trace::Event& event, const trace::NodeStopped&) {
    running_.erase(event.node);
    for_each_on(event.node, [](Replica& replica) { replica.runs = replica.leads = false; });
}

void Replication::on(const trace::Event& event, const trace::NodeCrashed&) {
    on(event, trace::NodeStopped{});
}

void Replication::on(const trace::Event& event, const trace::ReplicaOffline& fact) {
    Replica& offline = replica(change(fact.partition), event.node);
    offline.runs = offline.leads = false;
}

void Replication::on(const trace::Event&, const trace::LeaderElected& fact) {
    State& state = change(fact.partition);
    state.is_deleted = false;
    state.elected_epoch = fact.epoch;
}

void Replication::on(const trace::Event& event, const trace::LeaderStarted& fact) {
    State& state = change(fact.partition);
    Replica& leader = replica(state, event.node);
    leader = {.node = event.node,
              .log_end = fact.log_end_offset,
              .hw = fact.hw,
              .epoch = fact.epoch,
              .leads = true,
              .runs = true};
    state.epoch = std::max(state.epoch, fact.epoch);
    // What it does not have is gone.
    if (is_leader(state, leader))
        state.committed = std::max(std::min(state.committed, leader.log_end), leader.hw);
}

void Replication::on(const trace::Event& event, const trace::FollowerStarted& fact) {
    replica(change(fact.partition), event.node) = {.node = event.node,
                                                   .log_end = fact.log_end_offset,
                                                   .hw = fact.hw,
                                                   .epoch = fact.epoch,
                                                   .runs = true};
}

void Replication::on(const trace::Event& event, const trace::BatchAppended& fact) {
    Replica& written = replica(change(fact.partition), event.node);
    written.runs = true;
    written.log_end = fact.base_offset + fact.count;
}

void Replication::on(const trace::Event& event, const trace::HwAdvanced& fact) {
    State& state = change(fact.partition);
    Replica& advanced = replica(state, event.node);
    advanced.hw = fact.hw;
    if (is_leader(state, advanced)) state.committed = std::max(state.committed, fact.hw);
}

void Replication::on(const trace::Event& event, const trace::HwLowered& fact) {
    replica(change(fact.partition), event.node).hw = fact.hw;
}

void Replication::on(const trace::Event& event, const trace::LogTruncated& fact) {
    if (names_.text(fact.partition.topic) == "__cluster_metadata") return;
    Replica& cut = replica(change(fact.partition), event.node);
    cut.log_end = fact.to;
    // A follower that is behind its leader's log start offset starts over there.
    cut.hw = fact.to > fact.from ? fact.hw : std::min(cut.hw, fact.to);
}

void Replication::on(const trace::Event& event, const trace::LogRecovered& fact) {
    // The metadata log is opened too; it is the controller's, and no partition of the cluster.
    if (names_.text(fact.partition.topic) == "__cluster_metadata") return;
    Replica& opened = replica(change(fact.partition), event.node);
    opened.runs = true;
    opened.hw = fact.hw;
    opened.log_end = fact.log_end_offset;
}

void Replication::on(const trace::Event&, const trace::TopicDeleted& fact) {
    for (auto& [partition, state] : states_) {
        if (partition.topic != fact.topic) continue;
        note(state);
        state.replicas.clear();
        state.moving_to.clear();
        state.removed.clear();
        state.epoch = state.elected_epoch = core::no_leader_epoch;
        state.committed = core::Offset{0};
        state.is_deleted = true;
    }
}

trace::Name Replication::broker(std::int32_t id) const {
    const trace::Name* name = names_.find("broker-" + std::to_string(id));
    return name != nullptr ? *name : trace::Name{};
}

void Replication::on(const trace::Event&, const trace::ReassignmentStarted& fact) {
    State& state = change(fact.partition);
    state.moving_to.clear();
    for (const std::int32_t id : fact.replicas.view()) {
        state.removed.erase(broker(id));
        if (!fact.removing.contains(core::BrokerId{id})) state.moving_to.push_back(broker(id));
    }
}

void Replication::on(const trace::Event&, const trace::ReassignmentEnded& fact) {
    State& state = change(fact.partition);
    state.moving_to.clear();
    for (const std::int32_t id : fact.removed.view()) state.removed.insert(broker(id));
}

}  // namespace brokerscope::sim
