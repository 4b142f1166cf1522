#include "sim/explain/kafka_logs/kafka_facts.h"

#include "sim/judge/guarantee/promises.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/client_config.h"
#include "sim/scenario/transactions.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

bool runs_kafka_code(const scenario::Scenario& scenario, std::string_view node) {
    if (scenario.is_real(node)) return false;
    const scenario::Client* client = scenario.client(node);
    return client == nullptr ||
           (client->profile != "sarama" && !client->profile.starts_with("librdkafka"));
}

core::ProducerConfig producer_config_at(const Words& words, trace::Name client) {
    const scenario::Client* known = words.scenario.client(words.names.text(client));
    const auto* settings = known == nullptr ? nullptr : scenario::producer_settings_of(*known);
    if (settings == nullptr) return {};
    return scenario::producer_config_of(*settings, known->profile).value_or(core::ProducerConfig{});
}

std::optional<trace::Message> handled_message(TraceReader& reader, const trace::Event& event) {
    const auto place = reader.resolve(event.cause, event.node);
    if (!place) return std::nullopt;
    const trace::Event& cause = reader.at(*place);
    const auto* message = std::get_if<trace::MessageDelivered>(&cause.payload);
    if (message == nullptr || cause.time != event.time) return std::nullopt;
    return *message;
}

bool is_isr_response(TraceReader& reader, const trace::Event& adopted,
                     const trace::BrokerList& proposed) {
    const trace::BrokerList& isr = std::get<trace::IsrAdopted>(adopted.payload).isr;
    if (!std::ranges::is_permutation(proposed.view(), isr.view())) return false;
    const auto message = handled_message(reader, adopted);
    if (message && message->api == core::ApiKey::alter_partition) return true;
    // A real broker needs time to publish metadata, so the response wins a close race.
    for (std::size_t place = reader.lower_bound(adopted.id); place < reader.size(); ++place) {
        const trace::Event& next = reader.at(place);
        if (next.time - adopted.time > core::milliseconds(1)) break;
        const auto* response = std::get_if<trace::MessageDelivered>(&next.payload);
        if (response && response->to == adopted.node &&
            response->api == core::ApiKey::alter_partition)
            return true;
    }
    return false;
}

void KafkaFacts::apply(const trace::Event& event) {
    const trace::Payload* fact = &event.payload;
    if (const auto* sent = std::get_if<trace::MessageSent>(fact)) {
        if (sent->api == core::ApiKey::consumer_group_heartbeat) clients_.insert(sent->from);
    } else if (const auto* joined = std::get_if<trace::MemberJoined>(fact)) {
        if (clients_.contains(joined->client)) members_[joined->group].insert(joined->member);
    } else if (const auto* left = std::get_if<trace::MemberLeft>(fact)) {
        members_[left->group].erase(left->member);
    } else if (const auto* created = std::get_if<trace::TopicCreated>(fact)) {
        factors_[created->topic] = created->replication_factor;
        std::erase_if(moved_, [&](const auto& one) { return one.first.topic == created->topic; });
    } else if (const auto* started = std::get_if<trace::ReassignmentStarted>(fact)) {
        moved_[started->partition] = {started->replicas.count, started->adding.count};
    } else if (const auto* ended = std::get_if<trace::ReassignmentEnded>(fact)) {
        moved_[ended->partition] = {ended->replicas.count, 0};
    } else if (const auto* fired = std::get_if<trace::FaultFired>(fact)) {
        const scenario::Action* action = action_of(*fired, words_);
        const auto* set = action ? std::get_if<scenario::SetConfig>(&action->what) : nullptr;
        if (set != nullptr && set->config.contains("min.insync.replicas")) knows_min_isr_ = false;
    }
}

std::int32_t KafkaFacts::replication_factor(trace::Partition partition) const {
    if (const auto moved = moved_.find(partition); moved != moved_.end())
        return moved->second.all - moved->second.adding;
    const auto factor = factors_.find(partition.topic);
    return factor == factors_.end() ? 0 : factor->second;
}

/// Partition.effectiveMinIsr
std::int32_t KafkaFacts::min_isr(trace::Partition partition) const {
    const std::int32_t initial = words_.min_isr(partition);
    const auto moved = moved_.find(partition);
    if (!words_.scenario.cluster.fixes.has(core::Fix::kafka_15583)) return initial;
    // A re-created topic may have fewer replicas than the scenario declares.
    if (const std::int32_t factor = replication_factor(partition); moved == moved_.end())
        return factor > 0 ? std::min(initial, factor) : initial;
    const std::string topic = words_.name(partition.topic);
    if (words_.scenario.topic(topic) == nullptr) return std::min(initial, moved->second.all);
    const auto configured =
        scenario::parse_integer(topic_setting(words_.scenario, topic, "min.insync.replicas", "1"));
    return std::min(static_cast<std::int32_t>(configured.value_or(1)), moved->second.all);
}

}  // namespace brokerscope::sim::narrative
