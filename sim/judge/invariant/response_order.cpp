#include "sim/judge/invariant/response_order.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <variant>

namespace brokerscope::sim {

std::optional<std::string> ResponseOrder::on_event(const trace::Event& event) {
    if (const auto* request = std::get_if<trace::MessageDelivered>(&event.payload)) {
        if (request->api != core::ApiKey::produce || request->kind != trace::Kind::request)
            return std::nullopt;
        const auto [known, is_new] = exchanges_.try_emplace({request->to, request->from});
        if (is_new || known->second.connection != request->connection)
            known->second = {.connection = request->connection};
        known->second.pending.push_back(request->correlation_id);
    } else if (const auto* decided = std::get_if<trace::ProduceAnswered>(&event.payload)) {
        const auto known = exchanges_.find({event.node, decided->client});
        if (known == exchanges_.end()) return std::nullopt;
        Exchange& exchange = known->second;
        const std::int32_t id = decided->correlation_id;
        const bool is_new = exchange.due.empty() || exchange.due.back() != id;
        if (is_new && std::ranges::find(exchange.pending, id) != exchange.pending.end())
            exchange.due.push_back(id);
    } else if (const auto* response = std::get_if<trace::MessageSent>(&event.payload)) {
        if (response->api != core::ApiKey::produce || response->kind != trace::Kind::response)
            return std::nullopt;
        const auto known = exchanges_.find({response->from, response->to});
        if (known == exchanges_.end() || known->second.connection != response->connection)
            return std::nullopt;
        std::vector<std::int32_t>& due = known->second.due;
        const std::int32_t id = response->correlation_id;
        const bool was_decided = std::ranges::find(due, id) != due.end();
        const std::int32_t oldest = due.empty() ? id : due.front();
        std::erase_if(due, [&](std::int32_t one) { return one <= id; });
        std::deque<std::int32_t>& pending = known->second.pending;
        if (const auto done = std::ranges::find(pending, id); done != pending.end())
            pending.erase(pending.begin(), std::next(done));
        if (was_decided && oldest < id)
            return fmt::format("{} responded to Produce request {} from {}, but not to request {}",
                               names_.text(response->from), id, names_.text(response->to), oldest);
    }
    return std::nullopt;
}

}  // namespace brokerscope::sim
