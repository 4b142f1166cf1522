// The part of a situation that is about active faults, and the messages that they hit.

#include "sim/experiment/rerun/situation.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

/// The action that fired, which may be one of the choices of `one.of`.
const scenario::Action* action_called(const scenario::Action& action, std::string_view word) {
    const auto* choice = std::get_if<scenario::OneOf>(&action.what);
    if (choice == nullptr) return scenario::name_of(action) == word ? &action : nullptr;
    for (const scenario::Action& option : choice->actions)
        if (const scenario::Action* found = action_called(option, word)) return found;
    return nullptr;
}

/// The sets of nodes that a network fault separates.
std::vector<scenario::NodeRefs> sides_of(const scenario::Action& action) {
    if (const auto* cut = std::get_if<scenario::Cut>(&action.what)) return {cut->a, cut->b};
    if (const auto* slow = std::get_if<scenario::Slow>(&action.what)) return {slow->a, slow->b};
    if (const auto* way = std::get_if<scenario::OneWay>(&action.what)) return {way->from, way->to};
    if (const auto* split = std::get_if<scenario::PartitionNetwork>(&action.what))
        return split->sides;
    return {};
}

/// The nodes that a fault isolates or slows; null for other faults.
const scenario::NodeRefs* hindered_by(const scenario::Action& action) {
    if (const auto* one = std::get_if<scenario::Isolate>(&action.what)) return &one->node;
    if (const auto* one = std::get_if<scenario::DiskStall>(&action.what)) return &one->node;
    if (const auto* one = std::get_if<scenario::DiskSlow>(&action.what)) return &one->node;
    if (const auto* one = std::get_if<scenario::CpuSlow>(&action.what)) return &one->node;
    return nullptr;
}

/// The nodes whose process a fault ends at once; null for other faults.
const scenario::NodeRefs* killed_by(const scenario::Action& action) {
    if (const auto* one = std::get_if<scenario::Crash>(&action.what)) return &one->node;
    if (const auto* one = std::get_if<scenario::PowerLoss>(&action.what)) return &one->node;
    return nullptr;
}

/// The nodes whose process a fault ends only after a while; null for other faults.
const scenario::NodeRefs* doomed_by(const scenario::Action& action) {
    if (const auto* one = std::get_if<scenario::Shutdown>(&action.what)) return &one->node;
    if (const auto* one = std::get_if<scenario::CrashAt>(&action.what)) return &one->node;
    if (const auto* one = std::get_if<scenario::DiskError>(&action.what)) return &one->node;
    if (const auto* one = std::get_if<scenario::DiskFull>(&action.what)) return &one->node;
    return nullptr;
}

/// Nothing if the action is not one on messages; otherwise whether it has a filter.
std::optional<bool> filters_messages(const scenario::Action& action) {
    if (const auto* one = std::get_if<scenario::Lose>(&action.what)) return one->filter.has_value();
    if (const auto* one = std::get_if<scenario::Hold>(&action.what)) return one->filter.has_value();
    if (const auto* one = std::get_if<scenario::Delay>(&action.what))
        return one->filter.has_value();
    return std::nullopt;
}

bool is_drawn(const scenario::NodeRefs& refs) {
    return std::ranges::count(refs, scenario::NodeRef::Kind::any, &scenario::NodeRef::kind) > 0;
}

}  // namespace

void Situation::on_fault(const trace::Event& event, const trace::FaultFired& fired) {
    firings_[event.id] = fired.fault;
    if (names_.text(fired.action) == scenario::DeleteTopic::word) last_deletion_ = fired.fault;
    const scenario::Fault* fault = scenario_.fault(fired.fault);
    const scenario::Action* action =
        fault == nullptr ? nullptr : action_called(fault->action, names_.text(fired.action));
    if (action == nullptr) return;
    const Mark mark{event.id, fired.fault};
    if (const scenario::NodeRefs* victims = killed_by(*action))
        for (const trace::Name victim :
             is_drawn(*victims) ? std::vector{fired.target} : roles_.resolve(*victims, nullptr))
            if (!node(victim).runs) nodes_[victim].kept_down = mark;
    if (const scenario::NodeRefs* victims = doomed_by(*action)) {
        for (const trace::Name victim :
             is_drawn(*victims) ? std::vector{fired.target} : roles_.resolve(*victims, nullptr))
            if (node(victim).runs) doomed_[{victim, scenario::name_of(*action)}] = fired.fault;
    } else if (const auto* scale = std::get_if<scenario::Scale>(&action->what)) {
        std::int32_t instance = 0;
        for (const scenario::Client& client : scenario_.clients)
            if (client.family == scale->client && ++instance > scale->instances &&
                node(name(client.id)).runs)
                doomed_[{name(client.id), scenario::Shutdown::word}] = fired.fault;
    } else if (const auto filters = filters_messages(*action)) {
        last_firing_ = event.time;
        obstacles_.push_back(
            {.kind = Obstacle::Kind::messages, .mark = mark, .is_single = !*filters});
    } else if (const scenario::NodeRefs* refs = hindered_by(*action)) {
        const bool isolates = std::holds_alternative<scenario::Isolate>(action->what);
        obstacles_.push_back(
            {.kind = isolates ? Obstacle::Kind::isolation : Obstacle::Kind::slowness,
             .mark = mark,
             .a = is_drawn(*refs) ? std::vector{fired.target} : roles_.resolve(*refs, nullptr)});
    } else if (const auto sides = sides_of(*action); std::ranges::any_of(sides, is_drawn)) {
        obstacles_.push_back({.kind = Obstacle::Kind::unknown_link, .mark = mark});
    } else {
        for (std::size_t i = 0; i < sides.size(); ++i)
            for (std::size_t k = i + 1; k < sides.size(); ++k)
                obstacles_.push_back({.mark = mark,
                                      .a = roles_.resolve(sides[i], nullptr),
                                      .b = roles_.resolve(sides[k], nullptr)});
    }
}

/// Where the scenario does not say which nodes a fault separates, the messages that it hits do.
void Situation::on_touch(const trace::Event& event, const trace::FaultTouched& touched) {
    const auto hit = in_flight_.find(touched.message);
    const auto known = std::ranges::find(obstacles_, event.cause,
                                         [](const Obstacle& one) { return one.mark.event; });
    if (touched.what != trace::Touched::message || hit == in_flight_.end() ||
        known == obstacles_.end())
        return;
    const trace::Message& message = hit->second;
    if (const scenario::Client* client = scenario_.client(names_.text(message.to));
        client != nullptr && client->consumer && message.api == core::ApiKey::join_group)
        groups_[name(client->consumer->group())].lost_handshake = known->mark;
    const bool is_on_messages = known->kind == Obstacle::Kind::messages;
    if (!is_on_messages && known->kind != Obstacle::Kind::unknown_link) return;
    Obstacle learned = *known;
    learned.a = {message.from};
    learned.b = {message.to};
    if (is_on_messages) learned.message = message;
    std::erase_if(obstacles_, [&](const Obstacle& one) {
        return one.mark.event == event.cause &&
               (one.a.empty() || (one.a == learned.a && one.b == learned.b));
    });
    obstacles_.push_back(std::move(learned));
}

void Situation::note_response(const trace::Message& response, bool is_on_the_way) {
    if (response.kind != trace::Kind::response) return;
    for (Request& request : nodes_[response.to].unanswered)
        if (request.message.connection == response.connection &&
            request.message.correlation_id == response.correlation_id)
            request.is_answered = is_on_the_way;
}

bool Situation::on_network_event(const trace::Event& event) {
    const auto end_single = [&](const auto& is_it) {
        return std::erase_if(obstacles_, [&](const Obstacle& one) {
                   return one.is_single && one.message && is_it(*one.message);
               }) > 0;
    };
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload)) {
        in_flight_[sent->message] = static_cast<const trace::Message&>(*sent);
        note_response(*sent, true);
    } else if (const auto* lost = std::get_if<trace::MessageLost>(&event.payload)) {
        if (const auto gone = in_flight_.extract(lost->message))
            note_response(gone.mapped(), false);
    } else if (const auto* got = std::get_if<trace::MessageDelivered>(&event.payload)) {
        in_flight_.erase(got->message);

        return end_single([&](const auto& one) { return one.message == got->message; });
    } else if (const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload)) {
        // The client learns of it only if the fault itself has reset the connection.
        const bool is_noticed =
            event.node == closed->from || event.time - last_firing_ < core::milliseconds(100);
        return is_noticed &&
               end_single([&](const auto& one) { return one.connection == closed->connection; });
    } else if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload)) {
        on_fault(event, *fired);
        return true;
    } else if (const auto* touched = std::get_if<trace::FaultTouched>(&event.payload)) {
        on_touch(event, *touched);
        return true;
    } else if (const auto* ended = std::get_if<trace::FaultEnded>(&event.payload)) {
        for (auto& [name, node] : nodes_) {
            if (node.kept_down.fault == ended->fault) node.kept_down = {};
            if (node.kept_down.fault && node.changed.fault == ended->fault)
                node.changed = node.kept_down;
        }
        std::erase_if(obstacles_,
                      [&](const Obstacle& one) { return one.mark.event == event.cause; });
        return true;
    }
    return false;
}

}  // namespace brokerscope::sim::cause
