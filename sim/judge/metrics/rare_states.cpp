#include "sim/judge/metrics/rare_states.h"

#include "sim/events/dispatch.h"

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace trace = core::trace;

void RareStates::on_event(const trace::Event& event) {
    if (is_record_step(event.payload)) return;
    visit_handled(event.payload,
                  [&](const auto& fact) -> decltype(this->on(event, fact)) { on(event, fact); });
}

void RareStates::on(const trace::Event& event, const trace::NodeStopped&) {
    leaders_.erase(event.node);
}

void RareStates::on(const trace::Event& event, const trace::NodeCrashed&) {
    leaders_.erase(event.node);
}

void RareStates::on(const trace::Event& event, const trace::VoterChanged&) {
    voters_.insert(event.node);
    leaders_.erase(event.node);
}

void RareStates::on(const trace::Event& event, const trace::QuorumElected&) {
    leaders_.insert(event.node);
    if (leaders_.size() > 1) reached_.emplace(two_leaders);
    if (std::exchange(appended_, core::Offset{-1}) > committed_)
        reached_.emplace(metadata_in_flight);
}

void RareStates::on(const trace::Event&, const trace::MetadataAppended& fact) {
    appended_ = fact.base_offset;
}

void RareStates::on(const trace::Event&, const trace::MetadataCommitted& fact) {
    committed_ = std::max(committed_, fact.base_offset);
}

void RareStates::on(const trace::Event& event, const trace::SnapshotLoaded& fact) {
    if (fact.fetched && voters_.contains(event.node)) reached_.emplace(snapshot_fetched);
}

void RareStates::on(const trace::Event&, const trace::ReassignmentStarted& fact) {
    moving_.insert(fact.partition);
}

void RareStates::on(const trace::Event&, const trace::ReassignmentEnded& fact) {
    moving_.erase(fact.partition);
}

/// The election that completes a move comes after its end, and does not count.
void RareStates::on(const trace::Event&, const trace::LeaderElected& fact) {
    if (fact.first) moving_.erase(fact.partition);
    if (fact.leader != core::no_broker && moving_.contains(fact.partition))
        reached_.emplace(moving_leader);
}

}  // namespace brokerscope::sim
