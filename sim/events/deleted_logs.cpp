#include "sim/events/deleted_logs.h"

#include <algorithm>
#include <ranges>
#include <utility>
#include <variant>

namespace brokerscope::sim {

namespace trace = core::trace;

bool DeletedLogs::on_event(const trace::Event& event) {
    const trace::Payload& payload = event.payload;
    if (!strays_.empty() && is_about_stray(event)) return true;
    if (const auto* sent = std::get_if<trace::MessageSent>(&payload)) {
        if (sent->api == core::ApiKey::broker_registration && sent->kind == trace::Kind::request)
            brokers_[sent->from].is_loading = false;
    } else if (const auto* loaded = std::get_if<trace::LogRecovered>(&payload)) {
        note_loaded(event.node, loaded->partition);
    } else if (const auto* offline = std::get_if<trace::ReplicaOffline>(&payload)) {
        brokers_[event.node].logs[offline->partition].is_offline = true;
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
            for (Log& log : broker->second.logs | std::views::values)
                log.is_loaded = log.is_offline = false;
        }
    }
    if (deleted_ == 0) return false;
    return trace::visit_fact(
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
    const Log old = broker.logs[partition];
    const bool leaves_stray = old.is_offline && old.is_deleted;
    if (leaves_stray) strays_[{node, partition}] = {};
    if (leaves_stray || (!broker.is_loading && !old.is_loaded)) remove(node, partition);
    broker.logs[partition].is_loaded = true;
}

bool DeletedLogs::is_about_stray(const trace::Event& event) {
    for (auto at = strays_.begin(); at != strays_.end(); ++at) {
        const auto [node, partition] = at->first;
        Stray& stray = at->second;
        if (node != event.node) continue;
        const auto* appended = std::get_if<trace::BatchAppended>(&event.payload);
        const auto* loaded = std::get_if<trace::LogRecovered>(&event.payload);
        const auto* removed = std::get_if<trace::LogDeleted>(&event.payload);
        if (std::holds_alternative<trace::NodeStarted>(event.payload)) stray.is_loaded = false;
        if (appended != nullptr && appended->partition == partition)
            stray.new_end = appended->base_offset + appended->count;
        if (loaded != nullptr && loaded->partition == partition && brokers_[node].is_loading &&
            !stray.is_loaded) {
            stray.is_loaded =
                brokers_[node].logs[partition].is_loaded || loaded->log_end_offset != stray.new_end;
            return stray.is_loaded;
        }
        if (removed != nullptr && removed->partition == partition && stray.is_loaded) {
            strays_.erase(at);
            return true;
        }
    }
    return false;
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
