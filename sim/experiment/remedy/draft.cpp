#include "sim/experiment/remedy/draft.h"

#include "sim/experiment/remedy/set_syntax.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/scenario/role_settings.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope::sim::cause {

namespace {

using Topics = std::set<std::string, std::less<>>;

Topics topics_written(const scenario::Scenario& scenario, const scenario::Client& client) {
    Topics topics;
    for (const scenario::Fault& fault : scenario.faults)
        if (const auto* more = std::get_if<scenario::SendMore>(&fault.action.what);
            more != nullptr && (more->client == client.id || more->client == client.family))
            topics.insert(more->entry.topic);
    if (client.producer)
        for (const scenario::Send& send : client.producer->send) topics.insert(send.topic);
    return topics;
}

Topics topics_read(const scenario::Client& client) {
    if (!client.consumer) return {};
    Topics topics(client.consumer->subscribe.begin(), client.consumer->subscribe.end());
    for (const core::TopicPartition& partition : client.consumer->assign)
        topics.insert(partition.topic);
    return topics;
}

/// Whether the harm names this client, or its group.
bool is_named(const Harm& harm, const scenario::Client& client) {
    const std::string& who = harm.who.empty() ? harm.scope : harm.who;
    return !who.empty() &&
           (client.id == who || (client.consumer && client.consumer->group() == who));
}

Topics topics_concerned(const scenario::Scenario& scenario, const Harm& harm) {
    if (!harm.topic.empty()) {
        // A processor passes on the duplicates and the order of its input.
        Topics upstream{harm.topic};
        if (harm.example && !harm.example->first_partition.empty())
            upstream.emplace(topic_of(harm.example->first_partition));
        for (const scenario::Client& client : scenario.clients)
            if (client.consumer && client.consumer->process.emit == harm.topic &&
                (harm.name.starts_with("dup-") || harm.name == Check::order_key))
                upstream.merge(topics_read(client));
        return upstream;
    }
    // A rerun measures the longest stall of a producer in any of its topics.
    if (harm.stall && !harm.stall->partition.empty() &&
        harm.stall->subject != Stall::Subject::producer)
        return {std::string(topic_of(harm.stall->partition))};
    Topics topics;
    for (const scenario::Client& client : scenario.clients) {
        if (!is_named(harm, client)) continue;
        topics.merge(topics_written(scenario, client));
        topics.merge(topics_read(client));
    }
    if (harm.stall && !harm.stall->partition.empty())
        topics.emplace(topic_of(harm.stall->partition));
    if (topics.empty())
        for (const scenario::Topic& topic : scenario.cluster.topics) topics.insert(topic.name);
    return topics;
}

}  // namespace

Draft::Draft(const scenario::Scenario& original, const Outcome& result, const Harm& harm)
    : scenario(original), outcome(result) {
    const Topics concerned = topics_concerned(scenario, harm);
    for (const scenario::Topic& topic : scenario.cluster.topics)
        if (concerned.contains(topic.name)) topics.push_back(&topic);
    const auto touches = [&](const Topics& used) {
        return std::ranges::any_of(used, [&](const auto& one) { return concerned.contains(one); });
    };
    bool names_producer = false, names_consumer = false;
    for (const scenario::Client& client : scenario.clients) {
        if (!is_named(harm, client)) continue;
        // For a check, `who` is a group or consumer.
        names_producer |= client.producer.has_value() &&
                          client.id == (harm.kind == Harm::Kind::check ? harm.scope : harm.who);
        names_consumer |= client.consumer.has_value();
    }
    std::set<std::string_view> producing, consuming;
    for (const scenario::Client& client : scenario.clients) {
        const bool named = is_named(harm, client);
        if (client.producer &&
            (names_producer ? named : touches(topics_written(scenario, client))) &&
            producing.insert(client.family).second)
            producers.push_back({&client, &*client.producer});
        if (client.consumer &&
            (names_consumer || names_producer ? named : touches(topics_read(client))) &&
            consuming.insert(client.family).second)
            consumers.push_back({&client, &*client.consumer});
    }
    // No setting of a producer orders the records of two topics.
    if (harm.name == Check::order_key && harm.example && !harm.example->first_partition.empty() &&
        topic_of(harm.example->first_partition) != harm.topic)
        producers.clear();
}

std::string Draft::Producer::get(std::string_view key) const {
    const auto given = [&](std::string_view name) {
        return in_force(core::ConfigRole::producer, spec->config, name);
    };
    if (key == "acks" && given(key) == "-1") return "all";
    // Kafka turns the default off when other settings rule it out.
    if (key == "enable.idempotence" && (get("acks") != "all" || given("retries") == "0"))
        return "false";
    return given(key);
}

std::string Draft::Consumer::get(std::string_view key) const {
    return in_force(core::ConfigRole::consumer, spec->config, key);
}

std::string Draft::get(const scenario::Topic& topic, std::string_view key) const {
    return in_force(scenario, topic, key);
}

std::string Draft::broker(std::string_view key) const {
    return in_force(core::ConfigRole::broker, scenario::settings_deciding(scenario.cluster, key),
                    key);
}

bool Draft::had(std::initializer_list<std::string_view> actions) const {
    return std::ranges::any_of(outcome.report.faults, [&](const FaultRow& row) {
        return row.fired > 0 &&
               (row.action == scenario::OneOf::word || std::ranges::count(actions, row.action) > 0);
    });
}

bool Draft::had_faults() const {
    return std::ranges::any_of(outcome.report.faults,
                               [](const FaultRow& row) { return row.fired > 0; });
}

bool Draft::changes(std::string_view target, std::string_view key) const {
    return std::ranges::any_of(
        settings, [&](const Setting& one) { return one.target == target && one.key == key; });
}

std::strong_ordering Draft::compare(std::string_view text, std::int64_t value) {
    return number_in(text) <=> value;
}

void Draft::set_key(Setting::Owner owner, std::string_view target, std::string_view path,
                    std::string_view key, std::string_view value, std::string_view was) {
    const std::string prefix = fmt::format("{}{}=", path, path_part(key));
    const auto is_set = [&](const Setting& one) { return one.set.starts_with(prefix); };
    if (value == was || std::ranges::any_of(settings, is_set)) return;
    settings.push_back({.owner = owner,
                        .target = std::string(target),
                        .key = std::string(key),
                        .value = std::string(value),
                        .was = std::string(was),
                        .set = prefix + std::string(value)});
}

void Draft::set(const Producer& producer, std::string_view key, std::string_view value) {
    const std::string& family = producer.client->family;
    set_key(Setting::Owner::producer, family,
            fmt::format("clients.{}.producer.", path_part(family)), key, value, producer.get(key));
    // librdkafka refuses a delivery timeout above the transaction timeout (rd_kafka_conf_finalize).
    if (key == "delivery.timeout.ms" && producer.client->profile.starts_with("librdkafka") &&
        !scenario::transactional_id_of(*producer.client).empty() &&
        !changes(family, "transaction.timeout.ms"))
        raise(producer, "transaction.timeout.ms", number_in(value));
}

void Draft::set(const Consumer& consumer, std::string_view key, std::string_view value) {
    const std::string& family = consumer.client->family;
    set_key(Setting::Owner::consumer, family,
            fmt::format("clients.{}.consumer.", path_part(family)), key, value, consumer.get(key));
}

void Draft::set(const scenario::Topic& topic, std::string_view key, std::string_view value) {
    if (get(topic, key) == value) return;
    // A topic that is created during the run takes the brokers' defaults.
    if (topic.later || topic.automatic)
        return set_brokers(core::config_synonym(core::ConfigRole::broker, key), value);
    set_key(Setting::Owner::topic, topic.name,
            fmt::format("cluster.topics.{}.config.", path_part(topic.name)), key, value,
            get(topic, key));
}

void Draft::lower_request_timeouts(const Consumer& consumer, std::int64_t value) {
    constexpr std::string_view key = "request.timeout.ms";
    lower(consumer, key, value);
    const scenario::Settings* own = scenario::producer_settings_of(*consumer.client);
    if (own == nullptr || consumer.process().emit.empty()) return;
    if (const std::string was = in_force(core::ConfigRole::producer, *own, key);
        number_in(was) > value)
        set_key(Setting::Owner::producer, consumer.client->family,
                client_path(*consumer.client) + "producer.", key, std::to_string(value), was);
}

void Draft::set_brokers(std::string_view key, std::string_view value) {
    // A role's own value would override one in cluster.config.
    std::string path = "cluster.config.";
    if (scenario.cluster.controller_config)
        path = scenario::role_reading(key, scenario.cluster.fixes) == scenario::ReadBy::controllers
                   ? R"(cluster."controller.config".)"
                   : R"(cluster."broker.config".)";
    set_key(Setting::Owner::broker, "", path, key, value, broker(key));
}

void Draft::set_behavior(const Producer& producer, std::string_view key, std::string_view value,
                         std::string_view was) {
    const std::string& family = producer.client->family;
    set_key(Setting::Owner::application, family, fmt::format("clients.{}.", path_part(family)), key,
            value, was);
}

void Draft::set_behavior(const Consumer& consumer, std::string_view key, std::string_view value,
                         std::string_view was) {
    const std::string& family = consumer.client->family;
    set_key(Setting::Owner::application, family,
            fmt::format("clients.{}.process.", path_part(family)), key, value, was);
}

}  // namespace brokerscope::sim::cause
