#include "core/config/share_config.h"

#include "core/config/config_row.h"

#include <fmt/format.h>

namespace brokerscope::core {

namespace {

struct ShareGroupRow {
    ConfigKey key;
    ReadInto<ShareSettings> read;
    /// Returns the value in the key's unit. Null if the broker sets no limits for it.
    std::int64_t (*number)(const ShareSettings&) = nullptr;
    Release since = share_groups_release;
};

template <auto member>
constexpr ShareGroupRow limited_row(std::string_view name, std::string_view default_text,
                                    Release since = share_groups_release) {
    constexpr bool is_time = std::is_same_v<decltype(member), Duration ShareSettings::*>;
    const auto number = [](const ShareSettings& settings) -> std::int64_t {
        if constexpr (is_time)
            return (settings.*member).ns / milliseconds(1).ns;
        else
            return settings.*member;
    };
    return {{name, is_time ? ConfigType::milliseconds : ConfigType::count, default_text, true, 0,
             INT32_MAX},
            field<member>,
            number,
            since};
}

ConfigResult read_share_reset(ShareSettings& settings, const ConfigKey& key,
                              std::string_view text) {
    ConsumerConfig consumer;
    if (text == "none" || !consumer.apply("auto.offset.reset", text))
        return wrong_value(key, "one of earliest, latest, by_duration:PnDTnHnMnS", text);
    settings.reset = consumer.auto_offset_reset;
    settings.reset_age = consumer.auto_offset_reset_age;
    return {};
}

constexpr auto share_group_rows = std::to_array<ShareGroupRow>({
    limited_row<&ShareSettings::assignment_interval>("share.assignment.interval.ms", "1000",
                                                     {4, 3}),
    {{"share.auto.offset.reset", ConfigType::text, "latest", true}, read_share_reset},
    limited_row<&ShareSettings::delivery_limit>("share.delivery.count.limit", "5", {4, 3}),
    limited_row<&ShareSettings::heartbeat_interval>("share.heartbeat.interval.ms", "5000"),
    {{"share.isolation.level", ConfigType::choice, "read_uncommitted", true, INT64_MIN, INT64_MAX,
      "read_uncommitted|read_committed"},
     field<&ShareSettings::isolation>},
    limited_row<&ShareSettings::max_record_locks>("share.partition.max.record.locks", "2000",
                                                  {4, 3}),
    limited_row<&ShareSettings::lock_duration>("share.record.lock.duration.ms", "30000"),
    {{"share.renew.acknowledge.enable", ConfigType::boolean, "true", true},
     field<&ShareSettings::allows_renew>,
     nullptr,
     {4, 3}},
    limited_row<&ShareSettings::session_timeout>("share.session.timeout.ms", "45000"),
});

ConfigResult apply_share_setting(ShareSettings& settings, std::string_view name,
                                 std::string_view text, Release release) {
    for (const ShareGroupRow& row : share_group_rows) {
        if (row.key.name != name) continue;
        if (release < row.since)
            return std::unexpected(fmt::format("{}: a group can set this only since Kafka {}.{}",
                                               name, row.since.major, row.since.minor));
        return row.read(settings, row.key, parsed_value(row.key, text));
    }
    return std::unexpected(fmt::format("{}: a share group has no such setting", name));
}

}  // namespace

ShareSettings ShareConfig::of_group(const ConfigMap& settings) const {
    ShareSettings merged = defaults;
    for (const auto& [name, value] : settings)
        if (is_share_setting(name))
            (void)apply_share_setting(merged, name, value, release_lines.back());
    return merged;
}

ConfigResult ShareConfig::check(const ConfigMap& settings, Release release) const {
    ShareSettings merged = defaults;
    for (const auto& [name, value] : settings) {
        if (!is_share_setting(name)) continue;
        if (auto read = apply_share_setting(merged, name, value, release); !read) return read;
    }
    for (const ShareGroupRow& row : share_group_rows) {
        if (row.number == nullptr || release < row.since) continue;
        const std::int64_t value = row.number(merged);
        const bool is_low = value < row.number(min);
        if (!is_low && value <= row.number(max)) continue;
        const std::string_view name = row.key.name;
        return std::unexpected(fmt::format(
            "{}{}: {} is {} the brokers' group.share.{}{}, which is {}",
            settings.contains(name) ? "" : "group.", name, value, is_low ? "below" : "above",
            is_low ? "min" : "max", name.substr(name.find('.')), row.number(is_low ? min : max)));
    }
    if (merged.session_timeout <= merged.heartbeat_interval)
        return std::unexpected(std::string{
            "share.session.timeout.ms must be greater than share.heartbeat.interval.ms"});
    if (max_sessions < max_size)
        return std::unexpected(
            std::string{"group.share.max.share.sessions must be at least group.share.max.size"});
    return {};
}

std::vector<ConfigKey> share_group_keys(Release release) {
    std::vector<ConfigKey> keys;
    for (const ShareGroupRow& row : share_group_rows)
        if (row.since <= release) keys.push_back(row.key);
    return keys;
}

}  // namespace brokerscope::core
