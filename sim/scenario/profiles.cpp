#include "sim/scenario/profiles.h"

#include "core/config/producer_config.h"
#include "sim/scenario/forms.h"

#include <fmt/format.h>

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

/// librdkafka's CONFIGURATION.md, 1.8 and 2.0: enable.idempotence, max.in.flight,
/// message.timeout.ms, batch.size, partitioner. With idempotence it lowers its window to 5 itself.
Settings librdkafka(const Settings& own) {
    const auto idempotence = own.find("enable.idempotence");
    const bool idempotent = idempotence != own.end() && idempotence->second == "true";
    return {{"batch.size", "1000000"},
            {"delivery.timeout.ms", "300000"},
            {"enable.idempotence", "false"},
            {"max.in.flight.requests.per.connection", idempotent ? "5" : "1000000"},
            {"partitioner", "consistent_random"}};
}

std::optional<std::int64_t> number_setting(const Settings& settings, std::string_view name) {
    const auto found = settings.find(name);
    return found == settings.end() ? std::nullopt : parse_integer(found->second);
}

}  // namespace

Settings with_profile(Settings own, std::string_view profile, core::ConfigRole role) {
    if (profile == "java-3.0") own.merge(java_3_0(role));
    if (profile.starts_with("librdkafka") && role == core::ConfigRole::producer)
        own.merge(librdkafka(own));
    return own;
}

std::vector<std::string> take_as_before(Settings& settings, core::ConfigRole role) {
    std::vector<std::string> said;
    const auto in_flight = number_setting(settings, "max.in.flight.requests.per.connection");
    if (role == core::ConfigRole::producer && !settings.contains("enable.idempotence") &&
        in_flight.value_or(0) > core::idempotent_in_flight_max) {
        settings.emplace("enable.idempotence", "false");
        said.push_back(
            fmt::format("max.in.flight.requests.per.connection: with a value of {}, a Kafka 4 "
                        "producer fails to start unless enable.idempotence is false; this producer "
                        "runs without idempotence, as in Kafka 3.9",
                        *in_flight));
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
