#pragma once
// From Kafka's text for a value to a member of its type. Every failure is a sentence that begins
// with the key's name. Internal to core/config.

#include "core/base/assert.h"
#include "core/base/time.h"
#include "core/config/config_table.h"

#include <concepts>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace brokerscope::core {

/// A whole number and nothing else.
std::optional<std::int64_t> parse_number(std::string_view text);
/// A finite number as Java's Double.parseDouble reads it, without its hexadecimal form.
std::optional<double> parse_fraction(std::string_view text);
/// Kafka's types DOUBLE and LIST, which `ConfigType` counts as text.
bool is_fraction(const ConfigKey& key);
bool is_list(const ConfigKey& key);
/// The place of `text` among the words of `a|b|c`.
std::optional<std::size_t> find_choice(std::string_view choices, std::string_view text);
/// `key: expected …, found "…"`.
std::unexpected<std::string> wrong_value(const ConfigKey& key, std::string_view expected,
                                         std::string_view text);
/// A whole number within the key's range.
std::expected<std::int64_t, std::string> read_number(const ConfigKey& key, std::string_view text);

/// One of zlib's: 1 to 9, or -1 for its own choice.
ConfigResult read_gzip_level(const ConfigKey& key, std::string_view text, std::int32_t& level);

ConfigResult read_value(const ConfigKey& key, std::string_view text, bool& value);
ConfigResult read_value(const ConfigKey& key, std::string_view text, std::string& value);
/// Kafka's "for ever" is the largest number of milliseconds: more than our clock can count, and so
/// the longest duration that there is.
ConfigResult read_value(const ConfigKey& key, std::string_view text, Duration& value);

template <std::integral Int>
ConfigResult read_value(const ConfigKey& key, std::string_view text, Int& value) {
    const auto number = read_number(key, text);
    if (!number) return std::unexpected(number.error());
    ASSERT(std::in_range<Int>(*number), "the key's range fits the member");
    value = static_cast<Int>(*number);
    return {};
}

/// Enumerators stand in the order of the key's choices.
template <class Enum>
    requires std::is_enum_v<Enum>
ConfigResult read_value(const ConfigKey& key, std::string_view text, Enum& value) {
    const auto index = find_choice(key.choices, text);
    if (!index) return wrong_value(key, "one of " + std::string(key.choices), text);
    value = static_cast<Enum>(*index);
    return {};
}

}  // namespace brokerscope::core
