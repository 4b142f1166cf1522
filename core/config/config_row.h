#pragma once
// What the tables of core/config are made of: a row is one of Kafka's names together with the
// member that holds its value. Internal to core/config.
//
//   {"segment.bytes", bytes, "1073741824", field<&TopicConfig::segment_bytes>, 14, INT32_MAX}
//
// A row without a member is a name that Kafka knows and we do not model. Tables are put together,
// and brought into the order of names, by the compiler.

#include "core/config/config_table.h"
#include "core/config/config_value.h"
#include "core/config/parsed_value.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope::core {

std::span<const ConfigKey> broker_config_keys();
std::span<const ConfigKey> topic_config_keys();
std::span<const ConfigKey> producer_config_keys();
std::span<const ConfigKey> consumer_config_keys();

/// Reads a text into the member that it is for.
template <class Config>
using ReadInto = ConfigResult (*)(Config& config, const ConfigKey& key, std::string_view text);

template <class Config>
struct ConfigRow {
    std::string_view name;
    ConfigType type{};
    std::string_view default_text;
    ReadInto<Config> read = nullptr;
    std::int64_t min = INT64_MIN;
    std::int64_t max = INT64_MAX;
    std::string_view choices = {};
    /// Read where the cluster itself sets it, and refused when a person does: not modelled yet.
    bool is_internal = false;
};

template <auto member, auto... path, class Config>
ConfigResult read_field(Config& config, const ConfigKey& key, std::string_view text) {
    if constexpr (sizeof...(path) == 0)
        return read_value(key, text, config.*member);
    else
        return read_field<path...>(config.*member, key, text);
}

template <class Class, class Member>
Class class_of(Member Class::*);

/// The member at the end of a path: `field<&BrokerConfig::group, &GroupConfig::max_size>`.
template <auto first, auto... rest>
constexpr ReadInto<decltype(class_of(first))> field = read_field<first, rest...>;

template <class Row, std::size_t left, std::size_t right>
constexpr std::array<Row, left + right> join(const std::array<Row, left>& first,
                                             const std::array<Row, right>& second) {
    std::array<Row, left + right> all;
    std::ranges::copy(first, all.begin());
    std::ranges::copy(second, all.begin() + left);
    return all;
}

template <class Config, std::size_t size>
class ConfigTable {
public:
    constexpr explicit ConfigTable(std::array<ConfigRow<Config>, size> rows) {
        std::ranges::sort(rows, {}, &ConfigRow<Config>::name);
        for (std::size_t i = 0; i < size; ++i) {
            const ConfigRow<Config>& row = rows[i];
            const bool modelled = row.read != nullptr && !row.is_internal;
            keys_[i] = {row.name, row.type, row.default_text, modelled,
                        row.min,  row.max,  row.choices};
            read_[i] = row.read;
        }
    }

    constexpr std::span<const ConfigKey> keys() const { return keys_; }

    /// What a person sets. Errors: unknown, not modelled, not a value of its type, out of its
    /// range.
    ConfigResult apply(ConfigRole role, Config& config, std::string_view name,
                       std::string_view text) const {
        const ConfigKey* const key = find_config(role, name);
        if (key == nullptr)
            return std::unexpected(fmt::format("{}: Kafka has no {} configuration of this name",
                                               name, to_string(role)));
        const std::string value = parsed_value(*key, text);
        if (key->modelled) return read_[place_of(*key)](config, *key, value);
        // Tools copy a topic's configuration with all its defaults.
        if (role == ConfigRole::topic && value == key->default_text) return {};
        return std::unexpected(fmt::format("{}: not modelled yet", name));
    }
    /// What the cluster's metadata says, judged when it was written: names that mean nothing to us
    /// are passed over.
    void take(ConfigRole role, Config& config, std::string_view name, std::string_view text) const {
        const ConfigKey* const key = find_config(role, name);
        if (key == nullptr || read_[place_of(*key)] == nullptr) return;
        (void)read_[place_of(*key)](config, *key, parsed_value(*key, text));
    }

private:
    std::size_t place_of(const ConfigKey& key) const {
        const auto place = &key - keys_.data();
        ASSERT(place >= 0 && std::cmp_less(place, size), "the key is of this table");
        return static_cast<std::size_t>(place);
    }

    std::array<ConfigKey, size> keys_{};
    std::array<ReadInto<Config>, size> read_{};
};

}  // namespace brokerscope::core
