#include "core/config/topic_config.h"

#include "core/config/topic_rows.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::core {

namespace {

constexpr ConfigTable table{[] {
    std::array<ConfigRow<TopicConfig>, topic_rows.size()> rows;
    std::ranges::transform(topic_rows, rows.begin(), &TopicRow::setting);
    return rows;
}()};

}  // namespace

std::span<const ConfigKey> topic_config_keys() { return table.keys(); }

ConfigResult read_cleanup_policy(TopicConfig& config, const ConfigKey& key, std::string_view text) {
    bool compacts = false;
    bool deletes = false;
    for (const auto part : std::views::split(text, ',')) {
        const std::string_view policy(part.begin(), part.end());
        if (policy != "compact" && policy != "delete")
            return wrong_value(key, "compact, delete, or both", text);
        (policy == "compact" ? compacts : deletes) = true;
    }
    config.compacted = compacts;
    config.deletes = deletes;
    return {};
}

ConfigResult read_dirty_ratio(TopicConfig& config, const ConfigKey& key, std::string_view text) {
    const auto ratio = parse_fraction(text);
    if (!ratio || *ratio < 0 || *ratio > 1) return wrong_value(key, "a share from 0 to 1", text);
    // Rounded to the nearest millionth.
    config.min_cleanable_dirty_ppm = (static_cast<std::int64_t>(*ratio * 2e6) + 1) / 2;
    return {};
}

ConfigResult read_gzip_level(TopicConfig& config, const ConfigKey& key, std::string_view text) {
    return read_gzip_level(key, text, config.compression_levels.gzip);
}

ConfigResult read_throttled(TopicConfig& config, const ConfigKey& key, std::string_view text) {
    ThrottledReplicas replicas{.all = text == "*", .listed = {}};
    for (const auto part : std::views::split(replicas.all ? "" : text, ',')) {
        const std::string_view entry(part.begin(), part.end());
        if (entry.empty()) continue;
        const std::size_t colon = entry.find(':');
        const std::int64_t partition = parse_number(entry.substr(0, colon)).value_or(-1);
        const std::int64_t broker = parse_number(entry.substr(colon + 1)).value_or(-1);
        if (colon == std::string_view::npos || std::min(partition, broker) < 0 ||
            std::max(partition, broker) > INT32_MAX)
            return wrong_value(key, "a list of partition:broker, or *", text);
        replicas.listed.emplace_back(partition, broker);
    }
    (key.name.starts_with("leader") ? config.leader_throttled : config.follower_throttled) =
        std::move(replicas);
    return {};
}

bool ThrottledReplicas::contains(std::int32_t partition, std::int32_t broker) const {
    return all || std::ranges::find(listed, std::pair{partition, broker}) != listed.end();
}

std::optional<Compression> TopicConfig::recompression(Codec sent) const {
    const Codec wanted = [&] {
        switch (compression_type) {
            case LogCompression::uncompressed: return Codec::none;
            case LogCompression::zstd: return Codec::zstd;
            case LogCompression::lz4: return Codec::lz4;
            case LogCompression::snappy: return Codec::snappy;
            case LogCompression::gzip: return Codec::gzip;
            case LogCompression::producer: return sent;
        }
        UNREACHABLE("a compression.type that there is not");
    }();
    return wanted == sent ? std::nullopt : std::optional(compression_levels.of(wanted));
}

ConfigResult TopicConfig::check() const {
    if (min_compaction_lag > max_compaction_lag)
        return std::unexpected(
            fmt::format("min.compaction.lag.ms: {} ms are more than the {} ms of "
                        "max.compaction.lag.ms",
                        min_compaction_lag.ns / 1'000'000, max_compaction_lag.ns / 1'000'000));
    return {};
}

ConfigResult TopicConfig::apply(std::string_view name, std::string_view text) {
    return table.apply(ConfigRole::topic, *this, name, text);
}

void TopicConfig::take_from_broker(const ConfigMap& settings) {
    for (const TopicRow& row : topic_rows) {
        if (row.setting.read == nullptr) continue;
        for (const BrokerName& name : row.broker_names()) {
            const auto found = settings.find(name.name);
            if (found == settings.end()) continue;
            const ConfigKey& key = *find_config(ConfigRole::broker, name.name);
            (void)row.setting.read(*this, key, parsed_value(key, found->second));
            break;
        }
    }
}

TopicConfig resolve_topic_config(const TopicConfig& broker, const ConfigMap& cluster,
                                 const ConfigMap& own) {
    TopicConfig config = broker;
    if (!cluster.empty()) config.take_from_broker(cluster);
    for (const auto& [name, text] : own) table.take(ConfigRole::topic, config, name, text);
    return config;
}

}  // namespace brokerscope::core
