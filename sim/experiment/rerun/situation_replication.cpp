// The part of a situation that is about followers and the controller quorum.

#include "sim/experiment/rerun/situation.h"

#include <algorithm>

namespace brokerscope::sim::cause {

std::optional<trace::Name> Situation::voter_missing_from_majority() {
    const std::vector<trace::Name>& voters = roles_.controllers();
    std::vector<trace::Name> missing;
    for (const trace::Name voter : voters)
        if (!node(voter).runs || node(voter).paused || isolation(voter) != nullptr)
            missing.push_back(voter);
    if (voters.size() < 2 || missing.size() * 2 < voters.size()) return std::nullopt;
    return missing.back();
}

void Situation::on_replica_fetch(const trace::Event& event) {
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload);
        sent != nullptr && sent->api == core::ApiKey::fetch && sent->kind == trace::Kind::request)
        nodes_[sent->from].fetches[sent->to] = {static_cast<const trace::Message&>(*sent), event.id,
                                                nodes_[sent->to].incarnation};
    if (const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload))
        std::erase_if(nodes_[event.node].fetches, [&](const auto& one) {
            return one.second.message.connection == closed->connection;
        });
    if (const auto* got = std::get_if<trace::MessageDelivered>(&event.payload);
        got != nullptr && got->api == core::ApiKey::fetch && got->kind == trace::Kind::response)
        nodes_[event.node].fetches.erase(got->from);
    else if (got != nullptr && got->api == core::ApiKey::fetch)
        nodes_[got->from].heard_by[got->to] = event.cause;
    if (const auto* batch = std::get_if<trace::BatchAppended>(&event.payload))
        nodes_[event.node].appended[batch->partition] = {batch->base_offset + batch->count,
                                                         event.id};
}

bool Situation::has_reported(trace::Name follower, trace::Partition partition) {
    const Log& state = log(partition);
    const auto last = node(follower).appended.find(partition);
    return last != node(follower).appended.end() && last->second.first > state.hw &&
           last->second.second > state.elected &&
           nodes_[follower].heard_by[state.leader] > last->second.second;
}

const Situation::Obstacle* Situation::cut_between_voters() {
    const std::vector<trace::Name>& voters = roles_.controllers();
    const auto is_up = [&](trace::Name voter) { return node(voter).runs && !node(voter).paused; };
    const Obstacle* found = nullptr;
    for (const trace::Name voter : voters) {
        std::size_t reached = 0;
        for (const trace::Name other : voters) {
            if (!is_up(voter) || !is_up(other)) continue;
            const Obstacle* cut =
                voter == other ? nullptr : between(voter, other, core::ApiKey::fetch);
            const scenario::Fault* spec =
                cut == nullptr ? nullptr : scenario_.fault(cut->mark.fault.value_or(-1));
            if (spec != nullptr && (cut->kind == Obstacle::Kind::isolation ||
                                    scenario::name_of(spec->action) == "cut"))
                found = cut;
            else
                ++reached;
        }
        if (reached * 2 > voters.size()) return nullptr;
    }
    return found;
}

}  // namespace brokerscope::sim::cause
