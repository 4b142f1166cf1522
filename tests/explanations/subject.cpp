#include "subject.h"

#include "sim/scenario/writer.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <type_traits>

namespace brokerscope::sim::test {

namespace {

template <class Value>
std::optional<Value> field_of(const trace::Event& event, std::string_view wanted) {
    std::optional<Value> found;
    trace::visit_fields(event.payload, [&](std::string_view name, const auto& value) {
        if constexpr (std::is_same_v<std::remove_cvref_t<decltype(value)>, Value>)
            if (name == wanted) found = value;
    });
    return found;
}

/// Kafka stores a group in the partition given by Java's String.hashCode of its ID.
std::int32_t offsets_partition(const scenario::Scenario& scenario, const std::string& group) {
    std::uint32_t hash = 0;
    for (const char letter : group) hash = hash * 31 + static_cast<unsigned char>(letter);
    const auto setting = scenario.cluster.config.find("offsets.topic.num.partitions");
    const int count = setting == scenario.cluster.config.end() ? 50 : std::stoi(setting->second);
    return std::abs(static_cast<std::int32_t>(hash) % count);
}

}  // namespace

Subject::Subject(const Recording& recording, const Explanation& explanation)
    : recording_(recording), explanation_(explanation) {
    for (const scenario::Controller& controller : recording.scenario().cluster.controllers)
        servers_.insert(controller.id);
    for (const FaultTrial& fault : explanation.faults)
        if (fault.main_cause || (fault.role != "irrelevant" && fault.role != "untested"))
            faults_.insert(fault.fault);
    TraceReader reader(recording.store());
    const auto scan = [&](void (Subject::*add)(const trace::Event&)) {
        for (std::size_t place = 0; place < reader.size(); ++place) (this->*add)(reader.at(place));
    };
    scan(&Subject::add_records);
    for (const HarmGroup& harm : explanation.groups)
        if (harm.explained) add_clients(harm);
    add_invariant(reader);
    scan(&Subject::add_servers);
    scan(&Subject::add_faults);
}

std::string Subject::text(trace::Name name) const {
    return std::string(recording_.names().text(name));
}

void Subject::add_records(const trace::Event& event) {
    const auto* sent = std::get_if<trace::RecordSent>(&event.payload);
    for (const std::string& record : explanation_.records) {
        const std::size_t slash = record.rfind('/');
        clients_.insert(record.substr(0, slash));
        if (sent == nullptr || text(event.node) != record.substr(0, slash)) continue;
        const std::int64_t index = std::stoll(record.substr(slash + 1)) - sent->record.value;
        if (index >= 0 && index < sent->count) partitions_.insert(sent->partition);
    }
}

/// Without a record in a partition, the subject is everything that the named client or group uses.
void Subject::add_clients(const HarmGroup& harm) {
    const bool is_wide = partitions_.empty();
    const std::size_t slash = harm.who.rfind('/');
    if (is_wide && !harm.topic.empty()) topics_.insert(harm.topic);
    if (slash != std::string::npos) topics_.insert(harm.who.substr(0, slash));
    const bool is_open = is_wide && topics_.empty();
    for (const scenario::Client& client : recording_.scenario().clients) {
        const bool is_member =
            client.consumer && !harm.who.empty() && client.consumer->group() == harm.who;
        if (is_member) group_ = harm.who;
        if (is_member || client.id == harm.who) clients_.insert(client.id);
        if (!clients_.contains(client.id)) continue;
        names_consumer_ |= client.consumer.has_value();
        if (is_open && client.producer)
            for (const scenario::Send& send : client.producer->send) topics_.insert(send.topic);
        if (!is_open || !client.consumer) continue;
        topics_.insert(client.consumer->subscribe.begin(), client.consumer->subscribe.end());
        for (const core::TopicPartition& one : client.consumer->assign) topics_.insert(one.topic);
    }
}

/// An invariant is about the partition of the event that violates it. Q-conv has no such event: it
/// is about the replicas of all partitions.
void Subject::add_invariant(TraceReader& reader) {
    for (const InvariantRow& row : recording_.report().invariants) {
        if (row.name != explanation_.check || !row.first) continue;
        const trace::Event& event = reader.at(reader.lower_bound(row.first->event));
        if (const auto partition = field_of<trace::Partition>(event, "partition"))
            partitions_.insert(*partition);
        else
            is_whole_cluster_ = std::holds_alternative<trace::RunPhase>(event.payload);
    }
}

void Subject::add_servers(const trace::Event& event) {
    const auto partition = field_of<trace::Partition>(event, "partition");
    const bool is_client = recording_.scenario().client(text(event.node)) != nullptr;
    if (partition && has(*partition) && !is_client) servers_.insert(text(event.node));
    // Whoever writes to the partition, or reads it if no consumer is named, takes part too.
    const bool writes = std::holds_alternative<trace::RecordSent>(event.payload);
    if (partition && has(*partition) && is_client &&
        (writes ? explanation_.records.empty()
                : !names_consumer_ && std::holds_alternative<trace::RecordPolled>(event.payload)))
        clients_.insert(text(event.node));
}

void Subject::add_faults(const trace::Event& event) {
    if (const auto* fired = std::get_if<trace::FaultFired>(&event.payload)) {
        firings_[event.id] = fired->fault;
        // Faults on links and disks have no event on the nodes that they hit.
        const std::string written =
            text(fired->target) + scenario::to_yaml(*recording_.scenario().fault(fired->fault));
        const auto is_named = [&](const std::string& node) { return written.contains(node); };
        const auto has_role = [&](trace::Partition partition) {
            return written.contains(fmt::format("({}/{}", text(partition.topic), partition.index));
        };
        if (std::ranges::any_of(partitions_, has_role) || std::ranges::any_of(servers_, is_named) ||
            std::ranges::any_of(clients_, is_named))
            faults_.insert(fired->fault);
    }
    if (const auto* sent = std::get_if<trace::MessageSent>(&event.payload))
        messages_[sent->message] = static_cast<const trace::Message&>(*sent);
    const auto firing = firings_.find(event.cause);
    if (firing == firings_.end()) return;
    const auto* touched = std::get_if<trace::FaultTouched>(&event.payload);
    const auto hit = touched == nullptr ? messages_.end() : messages_.find(touched->message);
    if (hit != messages_.end() ? has_node(hit->second.from) || has_node(hit->second.to)
                               : has_node(event.node))
        faults_.insert(firing->second);
}

bool Subject::has(trace::Partition partition) const {
    if (is_whole_cluster_ || partitions_.contains(partition)) return true;
    const std::string topic = text(partition.topic);
    if (topic == "__consumer_offsets")
        return !group_.empty() &&
               partition.index == offsets_partition(recording_.scenario(), group_);
    return topics_.contains(topic);
}

bool Subject::has_node(trace::Name node) const {
    return clients_.contains(text(node)) || servers_.contains(text(node));
}

bool Subject::concerns(const trace::Event& event) const {
    const bool is_client = recording_.scenario().client(text(event.node)) != nullptr;
    if (is_client && !clients_.contains(text(event.node))) return false;
    if (const auto group = field_of<trace::Name>(event, "group"); group && names_consumer_)
        return text(*group) == group_;
    // The partition in this event is that of the input.
    if (const auto* derived = std::get_if<trace::RecordDerived>(&event.payload))
        if (std::ranges::count(explanation_.records,
                               fmt::format("{}/{}", text(event.node), derived->record.value)) > 0)
            return true;
    // What a member of the group does with another partition is still about the group.
    if (const auto partition = field_of<trace::Partition>(event, "partition"))
        return has(*partition) || (is_client && names_consumer_ && explanation_.records.empty());
    if (const auto topic = field_of<trace::Name>(event, "topic"))
        return is_whole_cluster_ || topics_.contains(text(*topic)) ||
               std::ranges::count(partitions_, *topic, &trace::Partition::topic) > 0;
    if (const auto fault = field_of<std::int32_t>(event, "fault")) return faults_.contains(*fault);
    if (const auto firing = firings_.find(event.cause); firing != firings_.end())
        return faults_.contains(firing->second);
    if (const auto broker = field_of<core::BrokerId>(event, "broker"))
        return servers_.contains(fmt::format("broker-{}", broker->value));
    const auto from = field_of<trace::Name>(event, "from"), to = field_of<trace::Name>(event, "to");
    if (from && to) {
        const auto is_stranger = [&](trace::Name node) {
            return recording_.scenario().client(text(node)) != nullptr && !has_node(node);
        };
        return !is_stranger(*from) && !is_stranger(*to) && (has_node(*from) || has_node(*to));
    }
    return has_node(event.node);
}

}  // namespace brokerscope::sim::test
