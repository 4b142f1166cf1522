#include "sim/audit/setup.h"

#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/profiles.h"
#include "sim/scenario/settings/setting_catalog.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <algorithm>

namespace brokerscope::sim::audit {
namespace {

using scenario::FlowMap;
using scenario::yaml_scalar;

constexpr std::int64_t records_sent = 40;

/// Every topic gets this name, so that equal settings give equal scenarios.
constexpr std::string_view simulated_topic = "events";

/// A limit that 40 small records in half an hour cannot reach. Topics mostly differ only in those.
bool is_out_of_reach(std::string_view name, const std::string& value) {
    const std::int64_t number = scenario::parse_integer(value).value_or(0);
    if (name.ends_with(".bytes")) return number < 0 || number >= 65'536;
    if (name.ends_with("retention.ms") || name.ends_with("compaction.lag.ms") ||
        name == "segment.ms")
        return number < 0 || number >= 1'800'000;
    return name.starts_with("compression.");
}

FlowMap settings_map(const SetupPart& part) {
    FlowMap map;
    for (const auto& [name, value] : part.values)
        if (part.role != ConfigRole::topic || !is_out_of_reach(name, value.value))
            map.add(value.written_name, yaml_scalar(value.written));
    return map;
}

std::string cluster_text(const Setup& setup) {
    std::vector<std::string> brokers;
    for (const SetupBroker& broker : setup.brokers) {
        FlowMap map;
        map.add("id", fmt::format("broker-{}", broker.id));
        if (!broker.rack.empty()) map.add("rack", yaml_scalar(broker.rack));
        brokers.push_back(map.text());
    }
    SetupPart broker = setup.broker;
    for (const auto& [name, value] : setup.topic.values) {
        if (!is_out_of_reach(name, value.value)) continue;
        // The brokers' value must not take its place.
        broker.values.erase(std::string(core::config_synonym(ConfigRole::broker, name)));
        if (name == "retention.ms") broker.values.erase("log.retention.minutes");
    }
    // These save idle work, and have no bearing on delivery.
    broker.set("offsets.topic.num.partitions", "1");
    broker.set("group.initial.rebalance.delay.ms", "200");
    broker.set("metadata.max.idle.interval.ms", "60000");
    if (setup.is_transactional()) broker.set("transaction.state.log.num.partitions", "1");
    FlowMap topic;
    topic.add("partitions", std::to_string(setup.partitions));
    topic.add("replication.factor", std::to_string(setup.replication_factor));
    std::vector<std::string> replicas;
    replicas.reserve(setup.replicas.size());
    for (const std::vector<std::int32_t>& ids : setup.replicas)
        replicas.push_back(fmt::format("[{}]", fmt::join(ids, ", ")));
    if (!replicas.empty()) topic.add("replicas", scenario::flow_list(replicas));
    topic.add("config", settings_map(setup.topic).text());
    FlowMap topics;
    topics.add(simulated_topic, topic.text());
    if (setup.is_transactional()) topics.add("output", topic.text());
    return fmt::format("cluster:\n  version: \"{}\"\n  brokers: {}\n  config: {}\n  topics: {}\n",
                       core::to_string(setup.release), scenario::flow_list(brokers),
                       settings_map(broker).text(), topics.text());
}

/// The files' transactional.id may be a prefix, or belong to one of many instances.
std::string producer_settings(const Setup& setup) {
    SetupPart producer = setup.producer;
    if (setup.is_transactional()) producer.set("transactional.id", "producer");
    return settings_map(producer).text();
}

/// Reads, processes and writes in transactions, with the same settings as the other two clients.
std::string processor_text(const Setup& setup) {
    if (!setup.is_transactional()) return {};
    SetupPart consumer = setup.consumer;
    consumer.set("group.id", "processor");
    consumer.set("enable.auto.commit", "false");
    SetupPart producer = setup.producer;
    // One client has one library, and another library's settings may mean nothing to it.
    if (producer.is_librdkafka() != consumer.is_librdkafka())
        std::erase_if(producer.values, [](const auto& setting) {
            return setting.first != "transaction.timeout.ms";
        });
    producer.set("transactional.id", "processor");
    return fmt::format(
        "  processor:\n    profile: {}\n    instances: 2\n    consumer: {}\n    producer: {}\n"
        "    subscribe: [{}]\n    process: {{takes: 10ms, emit: {}, commit: in-transaction}}\n",
        consumer.profile, settings_map(consumer).text(), settings_map(producer).text(),
        simulated_topic, "output");
}

/// The records start once the group has its partitions, and go out in separate batches.
std::string producer_text(const Setup& setup) {
    const bool is_classic = setup.consumer.get("group.protocol") == "classic";
    const std::int64_t start_ms =
        2000 + (is_classic ? 0 : 2 * setup.broker.number("group.consumer.heartbeat.interval.ms"));
    return fmt::format(
        "  producer:\n    profile: {}\n    producer: {}\n"
        "    send: {{topic: {}, count: {}, every: {}ms, start: {}ms, key: \"key-{{n % 4}}\"{}}}\n",
        setup.producer.profile, producer_settings(setup), simulated_topic, records_sent,
        std::clamp<std::int64_t>(setup.producer.number("linger.ms") + 1, 100, 2000), start_ms,
        setup.is_transactional() ? ", transaction: {records: 4}" : "");
}

std::string consumer_text(const Setup& setup) {
    SetupPart consumer = setup.consumer;
    consumer.set("group.id", "app");
    if (setup.starts_at_first_assignment) consumer.set("auto.offset.reset", "earliest");
    const bool is_automatic = consumer.get("enable.auto.commit") == "true";
    // librdkafka commits in the background, which shows only if processing outlasts the interval.
    std::int64_t takes_ms = 10;
    if (is_automatic && consumer.is_librdkafka())
        takes_ms =
            std::clamp<std::int64_t>(consumer.number("auto.commit.interval.ms") / 8, 10, 8000);
    takes_ms = std::min(takes_ms, consumer.number("max.poll.interval.ms") / (2 * records_sent));
    std::string commit = is_automatic ? "auto" : "after";
    if (!is_automatic && setup.commit_every > 0)
        commit = fmt::format("{{when: after, every: {}}}", setup.commit_every);
    return fmt::format(
        "  consumer:\n    profile: {}\n    instances: 2\n    consumer: {}\n    subscribe: [{}]\n"
        "    process: {{takes: {}ms, effect: work, commit: {}}}\n",
        consumer.profile, settings_map(consumer).text(), simulated_topic, takes_ms, commit);
}

}  // namespace

std::string SetupPart::get(std::string_view name) const {
    scenario::Settings own;
    for (const auto& [key, value] : values) own.emplace(key, value.value);
    own = scenario::with_profile(std::move(own), profile, role);
    if (const auto found = own.find(name); found != own.end()) return found->second;
    if (name == "enable.auto.offset.store") return "true";
    if (name == "enable.idempotence" && own.contains("transactional.id")) return "true";
    // The Java producer silently gives up its default if another setting rules it out.
    if (name == "enable.idempotence" &&
        (get("acks") == "0" || get("acks") == "1" || number("retries") == 0 ||
         number("max.in.flight.requests.per.connection") > 5))
        return "false";
    const core::ConfigKey* key = core::find_config(role, name);
    return key == nullptr ? "" : std::string(key->default_text);
}

std::int64_t SetupPart::number(std::string_view name) const {
    return scenario::parse_integer(get(name)).value_or(0);
}

void SetupPart::set(const std::string& name, const std::string& value) {
    const auto spellings = scenario::setting_spellings(role, profile, name);
    // Keep the user's name. Otherwise prefer the Java name, which librdkafka also has in most
    // cases.
    const bool is_only_alias = name == "delivery.timeout.ms" && !spellings.empty();
    SetupValue& setting =
        values
            .try_emplace(name, SetupValue{is_only_alias ? std::string(spellings.front()) : name, "",
                                          "", file})
            .first->second;
    setting.written = setting.value = value;
}

SetupPart& Setup::part(ConfigRole role) {
    if (role == ConfigRole::broker) return broker;
    if (role == ConfigRole::topic) return topic;
    return role == ConfigRole::producer ? producer : consumer;
}

const SetupPart& Setup::part(ConfigRole role) const {
    if (role == ConfigRole::broker) return broker;
    if (role == ConfigRole::topic) return topic;
    return role == ConfigRole::producer ? producer : consumer;
}

std::string Setup::topic_setting(std::string_view name) const {
    const std::string_view synonym = core::config_synonym(ConfigRole::broker, name);
    const bool is_inherited = !topic.values.contains(name) && broker.values.contains(synonym);
    return is_inherited ? broker.get(synonym) : topic.get(name);
}

void Setup::grow_to(std::int64_t count) {
    const bool needs_racks = has_racks();
    for (std::int32_t id = 1; std::ssize(brokers) < count; ++id)
        if (std::ranges::find(brokers, id, &SetupBroker::id) == brokers.end())
            brokers.push_back({id, needs_racks ? fmt::format("other-{}", id) : ""});
}

bool Setup::has_racks() const {
    return std::ranges::any_of(brokers, [](const SetupBroker& one) { return !one.rack.empty(); });
}

std::string entry_to_accept(std::string_view key) {
    return "accept: " + FlowMap().add(key, "REASON").text();
}

std::string scenario_text(const Setup& setup, std::string_view id, std::string_view title,
                          std::string_view expect) {
    return fmt::format("scenario: {}\ntitle: {}\nduration: 30min\n{}clients:\n{}{}expect: {}\n", id,
                       yaml_scalar(title), cluster_text(setup), producer_text(setup),
                       consumer_text(setup) + processor_text(setup), expect);
}

std::string searched_text(const Setup& setup) {
    // A producer or a cluster is not to blame if the consumer that stands in for a real one applies
    // an old record again. Only a scenario that asks about order counts that.
    return scenario_text(setup, "audit", "Audit",
                         setup.consumer.file == nullptr
                             ? "{guarantee: none}"
                             : R"({guarantee: none, order-key: ">= 0"})");
}

std::string describe(const Setup& setup, const Wording& say) {
    const auto library = [](const SetupPart& client) {
        return client.is_librdkafka()       ? "librdkafka"
               : client.profile == "sarama" ? "Sarama"
                                            : "Java";
    };
    const std::string acks = setup.producer.get("acks");
    return say(
        "{} {}; topic {} with replication factor {}, min.insync.replicas={}; {} producer with "
        "acks={}, enable.idempotence={}; {} consumer with enable.auto.commit={}, "
        "auto.offset.reset={}",
        setup.brokers.size(), std::string_view(setup.brokers.size() == 1 ? "broker" : "brokers"),
        setup.topic_name, setup.replication_factor, setup.topic_setting("min.insync.replicas"),
        library(setup.producer), acks == "-1" ? "all" : acks,
        setup.producer.get("enable.idempotence"), library(setup.consumer),
        setup.consumer.get("enable.auto.commit"), setup.consumer.get("auto.offset.reset"));
}

}  // namespace brokerscope::sim::audit
