#include "core/config/consumer_config.h"

#include "core/config/assignor_names.h"
#include "core/config/client_rows.h"

#include <algorithm>

namespace brokerscope::core {

namespace {

/// Java's way to write a duration: PnDTnHnMn.nS, any part of it.
std::optional<Duration> parse_iso_duration(std::string_view text) {
    struct Unit {
        char sign;
        std::int64_t ns;
    };
    constexpr std::int64_t second = 1'000'000'000;
    constexpr std::array units{Unit{'D', 86'400 * second}, Unit{'T', 0}, Unit{'H', 3'600 * second},
                               Unit{'M', 60 * second}, Unit{'S', second}};
    if (!text.starts_with('P') || text.size() < 3 || text.ends_with('T')) return std::nullopt;
    text.remove_prefix(1);
    std::int64_t sum = 0;
    for (const Unit& unit : units) {
        if (unit.sign == 'T') {
            if (text.empty()) return Duration{sum};
            if (!text.starts_with('T')) return std::nullopt;
            text.remove_prefix(1);
            continue;
        }
        const std::size_t end = text.find(unit.sign);
        if (end == std::string_view::npos || text.substr(0, end).contains('T')) continue;
        const std::size_t point = unit.sign == 'S' ? text.substr(0, end).find('.') : end;
        const auto whole = parse_number(text.substr(0, std::min(point, end)));
        if (!whole || *whole < 0 || *whole > (INT64_MAX - sum) / unit.ns) return std::nullopt;
        sum += *whole * unit.ns;
        if (point < end) {
            std::string digits{text.substr(point + 1, end - point - 1)};
            if (digits.empty() || digits.size() > 9) return std::nullopt;
            digits.resize(9, '0');
            const auto part = parse_number(digits);
            if (!part || *part < 0 || *part > INT64_MAX - sum) return std::nullopt;
            sum += *part;
        }
        text.remove_prefix(end + 1);
    }
    return text.empty() ? std::optional(Duration{sum}) : std::nullopt;
}

ConfigResult read_reset(ConsumerConfig& config, const ConfigKey& key, std::string_view text) {
    constexpr std::string_view by_duration = "by_duration:";
    if (text.starts_with(by_duration)) {
        const auto age = parse_iso_duration(text.substr(by_duration.size()));
        if (!age) return wrong_value(key, "a duration as in by_duration:PT1H30M", text);
        config.auto_offset_reset = AutoOffsetReset::by_duration;
        config.auto_offset_reset_age = *age;
        return {};
    }
    const auto policy = find_choice("earliest|latest|none", text);
    if (!policy)
        return wrong_value(key, "one of earliest, latest, none, by_duration:PnDTnHnMnS", text);
    config.auto_offset_reset = static_cast<AutoOffsetReset>(*policy);
    return {};
}

ConfigResult read_auto_commit(ConsumerConfig& config, const ConfigKey& key, std::string_view text) {
    config.auto_commit_was_set.value = true;
    return read_value(key, text, config.enable_auto_commit);
}

/// What means something in the classic protocol only.
template <auto member>
ConfigResult read_classic(ConsumerConfig& config, const ConfigKey& key, std::string_view text) {
    config.classic_name_set = key.name;
    return read_value(key, text, config.*member);
}

ConfigResult read_assignors(ConsumerConfig& config, const ConfigKey& key, std::string_view text) {
    constexpr std::array known{AssignorName{"range", "RangeAssignor"},
                               AssignorName{"roundrobin", "RoundRobinAssignor"},
                               AssignorName{"sticky", "StickyAssignor"},
                               AssignorName{"cooperative-sticky", "CooperativeStickyAssignor"}};
    config.classic_name_set = key.name;
    return parse_assignors(key.name, known, text, config.partition_assignment_strategy);
}

namespace consumer_table {
using enum ConfigType;

constexpr auto rows = std::to_array<ConfigRow<ConsumerConfig>>({
    {"allow.auto.create.topics", boolean, "true", field<&ConsumerConfig::allow_auto_create_topics>},
    {"auto.commit.interval.ms", milliseconds, "5000", field<&ConsumerConfig::auto_commit_interval>,
     0, INT32_MAX},
    {"auto.offset.reset", text, "latest", read_reset},
    {"check.crcs", boolean, "true", field<&ConsumerConfig::check_crcs>},
    {"client.rack", text, "", field<&ConsumerConfig::client_rack>},
    {"default.api.timeout.ms", milliseconds, "60000", field<&ConsumerConfig::default_api_timeout>,
     0, INT32_MAX},
    {"enable.auto.commit", boolean, "true", read_auto_commit},
    {"exclude.internal.topics", boolean, "true"},
    {"fetch.max.bytes", bytes, "52428800", field<&ConsumerConfig::fetch_max_bytes>, 0, INT32_MAX},
    {"fetch.max.wait.ms", milliseconds, "500", field<&ConsumerConfig::fetch_max_wait>, 0,
     INT32_MAX},
    {"fetch.min.bytes", bytes, "1", field<&ConsumerConfig::fetch_min_bytes>, 0, INT32_MAX},
    {"group.id", text, "", field<&ConsumerConfig::group_id>},
    {"group.instance.id", text, "", field<&ConsumerConfig::group_instance_id>},
    {"group.protocol", choice, "classic", field<&ConsumerConfig::group_protocol>, INT64_MIN,
     INT64_MAX, "classic|consumer"},
    {"group.remote.assignor", text, "", field<&ConsumerConfig::group_remote_assignor>},
    {"heartbeat.interval.ms", milliseconds, "3000",
     read_classic<&ConsumerConfig::heartbeat_interval>, 1, INT32_MAX},
    {"isolation.level", choice, "read_uncommitted", field<&ConsumerConfig::isolation_level>,
     INT64_MIN, INT64_MAX, "read_uncommitted|read_committed"},
    {"key.deserializer", text, ""},
    {"max.partition.fetch.bytes", bytes, "1048576",
     field<&ConsumerConfig::max_partition_fetch_bytes>, 0, INT32_MAX},
    {"max.poll.interval.ms", milliseconds, "300000", field<&ConsumerConfig::max_poll_interval>, 1,
     INT32_MAX},
    {"max.poll.records", count, "500", field<&ConsumerConfig::max_poll_records>, 1, INT32_MAX},
    {"partition.assignment.strategy", text,
     "org.apache.kafka.clients.consumer.RangeAssignor,org.apache.kafka.clients.consumer."
     "CooperativeStickyAssignor",
     read_assignors},
    {"receive.buffer.bytes", bytes, "65536"},
    {"session.timeout.ms", milliseconds, "45000", read_classic<&ConsumerConfig::session_timeout>, 1,
     INT32_MAX},
    {"share.acknowledgement.mode", choice, "implicit", field<&ConsumerConfig::acknowledgement_mode>,
     INT64_MIN, INT64_MAX, "implicit|explicit"},
    {"share.acquire.mode", choice, "batch_optimized", field<&ConsumerConfig::acquire_mode>,
     INT64_MIN, INT64_MAX, "batch_optimized|record_limit"},
    {"value.deserializer", text, ""},
});
}  // namespace consumer_table

constexpr ConfigTable table{join(client_table::rows<ConsumerConfig>, consumer_table::rows)};

}  // namespace

std::span<const ConfigKey> consumer_config_keys() { return table.keys(); }

ConfigResult ConsumerConfig::apply(std::string_view name, std::string_view text) {
    return table.apply(ConfigRole::consumer, *this, name, text);
}

ConfigResult ConsumerConfig::check() const {
    if (group_id.empty() && enable_auto_commit && auto_commit_was_set.value)
        return std::unexpected(
            std::string{"enable.auto.commit: cannot be true without a group.id"});
    if (group_protocol == GroupProtocol::consumer) {
        if (classic_name_set.empty()) return {};
        return std::unexpected(
            fmt::format("{}: cannot be set when group.protocol=consumer, because the group "
                        "coordinator controls it; remove it",
                        classic_name_set));
    }
    if (!group_remote_assignor.empty())
        return std::unexpected(
            std::string{"group.remote.assignor: requires group.protocol=consumer"});
    if (heartbeat_interval >= session_timeout)
        return std::unexpected(
            std::string{"heartbeat.interval.ms: must be lower than session.timeout.ms"});
    return {};
}

}  // namespace brokerscope::core
