#pragma once
// librdkafka's configuration properties (CONFIGURATION.md of 2.0.2), as far as their names or
// values differ from those of the Java client.

#include "core/config/config_table.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

/// A consumer setting that only librdkafka has, so core/config has no row for it.
inline constexpr std::string_view auto_offset_store = "enable.auto.offset.store";

inline bool is_librdkafka(std::string_view profile) { return profile.starts_with("librdkafka"); }

struct LibrdkafkaAlias {
    std::string_view name;
    std::string_view java;
    std::int64_t min = INT64_MIN;
    std::int64_t max = INT64_MAX;
    /// It is a second limit on what the Java setting limits, so the lower of the two applies.
    bool is_second_limit = false;
};

std::span<const LibrdkafkaAlias> librdkafka_aliases();

/// Null unless the role has the Java setting that the alias stands for.
const LibrdkafkaAlias* find_librdkafka_alias(core::ConfigRole role, std::string_view name);

/// Properties that have no bearing on delivery. A name with a final dot is a prefix.
std::span<const std::string_view> librdkafka_names_without_bearing();

/// The Java client's text for librdkafka's value of the property `name`.
std::string from_librdkafka_value(core::ConfigRole role, std::string_view name,
                                  std::string_view value);

}  // namespace brokerscope::sim::scenario
