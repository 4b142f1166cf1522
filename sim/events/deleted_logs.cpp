#include "sim/events/deleted_logs.h"

#include <algorithm>
#include <ranges>
#include <utility>
#include <variant>

namespace brokerscope::sim {

namespace trace = core::trace;

bool DeletedLogs::on_event(const trace::Event& event) {
    const trace::Payload& payload = event.payload;
    if (const auto* sent = std::get_if<trace::MessageSent>(&payload)) {
        if (sent->api == core::ApiKey::broker_registration && sent->kind == trace::Kind::request)
            brokers_[sent->from].is_loading = false;
    } else if (const auto* loaded = std::get_if<trace::LogRecovered>(&payload)) {
        note_loaded(event.node, loaded->partition);
    } else if (const auto* removed = std::get_if<trace::LogDeleted>(&payload)) {
        return remove(event.node, removed->partition);
    } else if (const auto* topic = std::get_if<trace::TopicDeleted>(&payload)) {
        for (Broker& broker : brokers_ | std::views::values)
            for (auto& [partition, log] : broker.logs)
                if (partition.topic == topic->topic && !std::exchange(log.is_deleted, true))
                    ++deleted_;
    } else if (std::holds_alternative<trace::NodeStarted>(payload)) {
        if (const auto broker = brokers_.find(event.node); broker != brokers_.end()) {
            broker->second.is_loading = true;
            for (Log& log : broker->second.logs | std::views::values) log.is_loaded = false;
        }
    }
    if (deleted_ == 0) return false;
    return std::visit(
        [&](const auto& fact) {
            if constexpr (requires { fact.partition.topic; })
                return is_deleted(event.node, fact.partition);
            else
                return false;
        },
        payload);
}

void DeletedLogs::note_loaded(trace::Name node, trace::Partition partition) {
    Broker& broker = brokers_[node];
    const bool is_created = !broker.is_loading && !broker.logs[partition].is_loaded;
    if (is_created) remove(node, partition);
    broker.logs[partition].is_loaded = true;
}

bool DeletedLogs::remove(trace::Name node, trace::Partition partition) {
    const bool was_deleted = is_deleted(node, partition);
    if (was_deleted) --deleted_;
    brokers_[node].logs.erase(partition);
    return was_deleted;
}

bool DeletedLogs::is_deleted(trace::Name node, trace::Partition partition) const {
    const auto broker = brokers_.find(node);
    if (broker == brokers_.end()) return false;
    const auto log = broker->second.logs.find(partition);
    return log != broker->second.logs.end() && log->second.is_deleted;
}

bool DeletedLogs::has_any_on(const std::function<bool(trace::Name)>& counts) const {
    if (deleted_ == 0) return false;
    return std::ranges::any_of(brokers_, [&](const auto& entry) {
        const Broker& broker = entry.second;
        const auto is_left = [&](const Log& log) {
            return log.is_deleted && (log.is_loaded || broker.is_loading);
        };
        return counts(entry.first) &&
               std::ranges::any_of(broker.logs | std::views::values, is_left);
    });
}

}  // namespace brokerscope::sim
