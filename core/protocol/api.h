#pragma once
// Which requests this build speaks, in which versions: the stable ones of Kafka 4.1, and those that
// later releases added.

#include "core/base/api_key.h"
#include "core/base/releases.h"

#include <array>
#include <cstdint>
#include <span>
#include <string_view>

namespace brokerscope::core {

/// Which kind of node serves an API (`listeners` in Kafka's message schemas).
enum class ApiListeners : std::uint8_t { broker, controller, both };

/// A version that came after the default release. From the message schemas in each release's jar.
struct LaterVersion {
    ApiKey key;
    std::int16_t version;
    Release since;
};
inline constexpr auto later_versions = std::to_array<LaterVersion>({
    {ApiKey::list_offsets, 11, {4, 2}},
    {ApiKey::offset_commit, 10, {4, 2}},
    {ApiKey::offset_fetch, 10, {4, 2}},
    {ApiKey::write_txn_markers, 2, {4, 2}},
    {ApiKey::describe_log_dirs, 5, {4, 3}},
    {ApiKey::api_versions, 5, {4, 4}},
    {ApiKey::delete_groups, 3, {4, 4}},
    {ApiKey::txn_offset_commit, 6, {4, 4}},
});

struct Api {
    static constexpr std::int16_t never = INT16_MAX;  ///< as a first version

    ApiKey key;
    std::int16_t version_min;
    std::int16_t version_max;     ///< in the default release, and of the simulated clients
    std::int16_t first_flexible;  ///< compact lengths and tagged fields from here on (KIP-482)
    /// From this version on, the client waits for `throttle_time_ms` itself (KIP-219).
    std::int16_t first_client_throttled = never;
    ApiListeners listeners = ApiListeners::broker;

    constexpr bool is_served_by_brokers() const { return listeners != ApiListeners::controller; }
    constexpr bool is_served_by_controllers() const { return listeners != ApiListeners::broker; }
    constexpr bool is_for_share_groups() const {
        return key >= ApiKey::share_group_heartbeat && key <= ApiKey::delete_share_group_offsets;
    }
    /// A release older than the default has the default's versions.
    constexpr std::int16_t version_max_in(Release release) const {
        std::int16_t max = version_max;
        for (const LaterVersion& later : later_versions)
            if (later.key == key && later.since <= release) max = later.version;
        return max;
    }
    /// Whether a broker of `release` accepts it. By default: whether the codec has it.
    constexpr bool has(std::int16_t version, Release release = release_lines.back()) const {
        return version_min <= version &&
               (version <= version_max || version <= version_max_in(release));
    }
    constexpr bool is_flexible(std::int16_t version) const { return version >= first_flexible; }
    /// 1 or 2; version 0 belongs to one request of old that is not spoken here.
    constexpr int request_header_version(std::int16_t version) const {
        return is_flexible(version) ? 2 : 1;
    }
    /// 0 or 1. Always 0 for ApiVersions: its client cannot know what the broker speaks (KIP-511).
    constexpr int response_header_version(std::int16_t version) const {
        return is_flexible(version) && key != ApiKey::api_versions ? 1 : 0;
    }
};

namespace detail {
#define BROKERSCOPE_ROW(key, enumerator, name, min, max, flexible, throttled, listeners, heat) \
    {ApiKey::enumerator, min, max, flexible, throttled, ApiListeners::listeners},
#define BROKERSCOPE_NO_ROW(...)
inline constexpr std::int16_t never = Api::never;
inline constexpr Api api_rows[] = {BROKERSCOPE_KAFKA_APIS(BROKERSCOPE_ROW, BROKERSCOPE_NO_ROW)};
#undef BROKERSCOPE_ROW
#undef BROKERSCOPE_NO_ROW
}  // namespace detail

/// All of them, in order of their numbers.
constexpr std::span<const Api> api_table() { return detail::api_rows; }

/// nullptr if this build does not speak `key`.
constexpr const Api* find_api(ApiKey key) {
    for (const Api& api : api_table())
        if (api.key == key) return &api;
    return nullptr;
}

/// Pre: this build speaks `key`.
const Api& api_of(ApiKey key);

}  // namespace brokerscope::core
