#include "sim/events/produce_queues.h"

#include <algorithm>

namespace brokerscope::sim {

namespace trace = core::trace;

void ProduceQueues::on_event(const trace::Event& event) {
    if (const auto* message = std::get_if<trace::MessageDelivered>(&event.payload)) {
        if (message->api != core::ApiKey::produce || message->kind != trace::Kind::request) return;
        Connection& connection = brokers_[message->to][message->connection];
        connection.client = message->from;
        connection.requests.push_back({event.id, message->correlation_id});
    } else if (const auto* handled = std::get_if<trace::ProduceHandled>(&event.payload)) {
        advance(event.node, {handled->client, handled->correlation_id}, false);
    } else if (const auto* answered = std::get_if<trace::ProduceAnswered>(&event.payload)) {
        advance(event.node, {answered->client, answered->correlation_id}, true);
    } else if (const auto* closed = std::get_if<trace::ConnectionClosed>(&event.payload)) {
        brokers_[closed->to].erase(closed->connection);
    } else if (std::holds_alternative<trace::NodeStarted>(event.payload)) {
        brokers_.erase(event.node);
    }
}

/// A connection is served in order, so all earlier requests are done. With acks=0 that is the only
/// sign of it.
void ProduceQueues::advance(trace::Name broker, Request request, bool is_answered) {
    for (auto& [id, connection] : brokers_[broker]) {
        if (connection.client != request.client) continue;
        auto& requests = connection.requests;
        const auto at =
            std::ranges::find(requests, request.correlation_id, &Delivered::correlation_id);
        if (at == requests.end()) continue;
        requests.erase(requests.begin(), is_answered ? std::next(at) : at);
        connection.is_muted = !is_answered;
        return;
    }
}

/// A request is served on arrival, or from its queue in the order of the connections.
std::vector<ProduceQueues::Request> ProduceQueues::candidates(const trace::Event& event) const {
    const auto broker = brokers_.find(event.node);
    if (broker == brokers_.end()) return {};
    std::vector<Request> ready;
    std::vector<Request> muted;
    for (const auto& [id, connection] : broker->second) {
        const auto& requests = connection.requests;
        const auto cause = std::ranges::lower_bound(requests, event.cause, {}, &Delivered::event);
        if (cause != requests.end() && cause->event == event.cause)
            return {{connection.client, cause->correlation_id}};
        if (!requests.empty())
            (connection.is_muted ? muted : ready)
                .push_back({connection.client, requests[0].correlation_id});
        if (connection.is_muted && requests.size() > 1)
            muted.push_back({connection.client, requests[1].correlation_id});
    }
    ready.insert(ready.end(), muted.begin(), muted.end());
    return ready;
}

}  // namespace brokerscope::sim
