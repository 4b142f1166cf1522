#include "sim/scenario/settings/profiles.h"

#include "core/config/producer_config.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/settings/librdkafka_settings.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace brokerscope::sim::scenario {
namespace {

/// KIP-679 made idempotence the default in 3.0.0, but it was not applied unless somebody set it
/// (KAFKA-13598, until 3.0.1 and 3.1.1). linger.ms is 5 since 4.0 (KIP-1030); a slow broker gets no
/// smaller share before 3.3 (KIP-794); nobody returns to the bootstrap list before 3.8 (KIP-899).
Settings java_3_0(core::ConfigRole role) {
    Settings settings{{"metadata.recovery.strategy", "none"}};
    if (role == core::ConfigRole::producer)
        settings.merge(Settings{{"enable.idempotence", "false"},
                                {"linger.ms", "0"},
                                {"partitioner.adaptive.partitioning.enable", "false"}});
    return settings;
}

std::optional<std::int64_t> number_setting(const Settings& settings, std::string_view name) {
    const auto found = settings.find(name);
    return found == settings.end() ? std::nullopt : parse_integer(found->second);
}

/// librdkafka's CONFIGURATION.md, 1.8 and 2.0. With idempotence it lowers max.in.flight to 5
/// itself. A batch never exceeds message.max.bytes or the queue.
Settings librdkafka_producer(const Settings& own) {
    const auto idempotence = own.find("enable.idempotence");
    const bool is_transactional = own.contains("transactional.id");
    const bool idempotent =
        idempotence == own.end() ? is_transactional : idempotence->second == "true";
    const std::int64_t timeout =
        is_transactional ? number_setting(own, "transaction.timeout.ms").value_or(60'000) : 300'000;
    std::int64_t batch_size = 1'000'000;
    for (const std::string_view limit : {"max.request.size", "buffer.memory"})
        batch_size = std::min(batch_size, number_setting(own, limit).value_or(batch_size));
    return {{"batch.size", std::to_string(batch_size)},
            {"buffer.memory", "1073741824"},
            {"delivery.timeout.ms", std::to_string(timeout)},
            {"enable.idempotence", is_transactional ? "true" : "false"},
            {"max.in.flight.requests.per.connection", idempotent ? "5" : "1000000"},
            {"max.request.size", "1000000"},
            {"partitioner", "consistent_random"}};
}

Settings librdkafka_consumer(const Settings& own) {
    Settings settings{{"allow.auto.create.topics", "false"},
                      {"check.crcs", "false"},
                      {"isolation.level", "read_committed"}};
    const auto protocol = own.find("group.protocol");
    if (protocol == own.end() || protocol->second == "classic")
        settings.emplace("partition.assignment.strategy", "range,roundrobin");
    return settings;
}

/// NewConfig in config.go of Sarama 1.45, by the names of the Java client.
Settings sarama(const Settings& own, core::ConfigRole role) {
    if (role == core::ConfigRole::consumer) {
        const auto protocol = own.find("group.protocol");
        if (protocol != own.end() && protocol->second != "classic") return {};
        return {{"auto.commit.interval.ms", "1000"},
                {"metadata.max.age.ms", "600000"},
                {"partition.assignment.strategy", "range"},
                {"session.timeout.ms", "10000"}};
    }
    const auto idempotence = own.find("enable.idempotence");
    const bool is_idempotent = own.contains("transactional.id") ||
                               (idempotence != own.end() && idempotence->second == "true");
    return {{"acks", is_idempotent ? "all" : "1"},
            {"enable.idempotence", is_idempotent ? "true" : "false"},
            {"linger.ms", "0"},
            {"metadata.max.age.ms", "600000"},
            {"partitioner", "fnv1a_random"},
            {"retries", "3"}};
}

}  // namespace

Settings with_profile(Settings own, std::string_view profile, core::ConfigRole role) {
    if (profile == "java-3.0" && own.contains("transactional.id"))
        own.emplace("enable.idempotence", "true");
    if (profile == "java-3.0") own.merge(java_3_0(role));
    if (profile == "sarama") own.merge(sarama(own, role));
    if (is_librdkafka(profile))
        own.merge(role == core::ConfigRole::producer ? librdkafka_producer(own)
                                                     : librdkafka_consumer(own));
    return own;
}

std::optional<std::string> doubt_about_assignors(const Settings& consumer,
                                                 std::string_view profile) {
    const auto strategy = consumer.find("partition.assignment.strategy");
    if (!is_librdkafka(profile) || strategy == consumer.end()) return std::nullopt;
    const std::string& names = strategy->second;
    if (!names.contains("sticky") || names == "cooperative-sticky") return std::nullopt;
    return "partition.assignment.strategy: librdkafka has no \"sticky\" assignor, and fails to "
           "start if cooperative-sticky is listed with others; this consumer treats the list as "
           "the Java client does";
}

std::vector<std::string> take_as_before(Settings& settings, core::ConfigRole role) {
    std::vector<std::string> said;
    const auto in_flight = number_setting(settings, "max.in.flight.requests.per.connection");
    if (role == core::ConfigRole::producer && !settings.contains("enable.idempotence") &&
        !settings.contains("transactional.id") &&
        in_flight.value_or(0) > core::idempotent_in_flight_max) {
        settings.emplace("enable.idempotence", "false");
        said.push_back(
            fmt::format("max.in.flight.requests.per.connection: with a value of {}, a Kafka 4 "
                        "producer fails to start unless enable.idempotence is false; this producer "
                        "runs without idempotence, as in Kafka 3.9",
                        in_flight.value_or(0)));
    }
    const auto commits = settings.find("enable.auto.commit");
    if (role == core::ConfigRole::consumer && !settings.contains("group.id") &&
        commits != settings.end() && commits->second == "true") {
        settings.erase(commits);
        said.emplace_back(
            "enable.auto.commit: a Kafka consumer with auto-commit fails to start without a "
            "group.id; this consumer runs, but commits nothing");
    }
    return said;
}

}  // namespace brokerscope::sim::scenario
