#include "core/config/config_value.h"

#include "core/config/parsed_value.h"

#include <fmt/format.h>

#include <cerrno>
#include <charconv>
#include <cstdlib>
#include <limits>

namespace brokerscope::core {

namespace {

std::int64_t unit_ns(ConfigType type) {
    constexpr std::int64_t second = 1'000'000'000;
    switch (type) {
        case ConfigType::milliseconds: return second / 1'000;
        case ConfigType::seconds: return second;
        case ConfigType::minutes: return 60 * second;
        case ConfigType::hours: return 3'600 * second;
        case ConfigType::boolean:
        case ConfigType::count:
        case ConfigType::bytes:
        case ConfigType::choice:
        case ConfigType::text: break;
    }
    UNREACHABLE("a duration whose key has no unit");
}

/// String.trim
std::string_view java_trim(std::string_view text) {
    const auto is_blank = [](char c) { return static_cast<unsigned char>(c) <= ' '; };
    while (!text.empty() && is_blank(text.front())) text.remove_prefix(1);
    while (!text.empty() && is_blank(text.back())) text.remove_suffix(1);
    return text;
}

std::string_view without_plus(std::string_view number) {
    return number.starts_with('+') && !number.starts_with("+-") ? number.substr(1) : number;
}

/// The lowercase form of `text` if that is one of `choices`.
std::string in_any_case(std::string_view choices, std::string_view text) {
    std::string lower(text);
    for (char& c : lower)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return find_choice(choices, lower) ? lower : std::string(text);
}

/// Double.toString
std::string java_fraction(double value) {
    const double size = value < 0 ? -value : value;
    const bool is_plain = size == 0 || (size >= 1e-3 && size < 1e7);
    char buffer[32];
    const auto form = is_plain ? std::chars_format::fixed : std::chars_format::scientific;
    const std::string_view text(buffer, std::to_chars(buffer, std::end(buffer), value, form).ptr);
    std::string digits(text.substr(0, text.find('e')));
    if (!digits.contains('.')) digits += ".0";
    if (is_plain) return digits;
    const auto exponent = parse_number(without_plus(text.substr(text.find('e') + 1)));
    return fmt::format("{}E{}", digits, exponent.value_or(0));
}

std::string parsed_list(std::string_view text) {
    std::string list;
    for (std::size_t comma = text.find(','); comma != text.npos; comma = text.find(',')) {
        list.append(java_trim(text.substr(0, comma))).push_back(',');
        text.remove_prefix(comma + 1);
    }
    return list.append(java_trim(text));
}

}  // namespace

bool is_fraction(const ConfigKey& key) {
    return key.name.ends_with(".ratio") || key.name.ends_with(".load.factor") ||
           key.name == "log.cleaner.io.max.bytes.per.second";
}

bool is_list(const ConfigKey& key) {
    return key.name.ends_with("cleanup.policy") || key.name.ends_with(".throttled.replicas") ||
           key.name == "group.consumer.assignors";
}

std::string parsed_value(const ConfigKey& key, std::string_view text) {
    // A scenario refers to a name, such as a group.id, exactly as it is written.
    if (key.type == ConfigType::text && !is_list(key) && !is_fraction(key))
        return std::string(text);
    text = java_trim(text);
    if (key.type == ConfigType::boolean) return in_any_case("true|false", text);
    // These two have a CaseInsensitiveValidString.
    if (key.name == "group.protocol" || key.name == "metadata.recovery.strategy")
        return in_any_case(key.choices, text);
    if (is_list(key)) return parsed_list(text);
    if (is_fraction(key)) {
        if (const auto fraction = parse_fraction(text)) return java_fraction(*fraction);
    } else if (key.type != ConfigType::choice) {
        if (const auto number = parse_number(without_plus(text))) return std::to_string(*number);
    }
    return std::string(text);
}

std::optional<double> parse_fraction(std::string_view text) {
    if (!text.empty() && std::string_view("dDfF").contains(text.back())) text.remove_suffix(1);
    text = without_plus(text);
#ifdef __cpp_lib_to_chars
    double value = 0;
    const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), value);
#else
    // Emscripten's library has no from_chars for fractions, and no locale that could change strtod.
    if (text.empty() || text.front() == '+' ||
        text.find_first_not_of("0123456789.eE+-") != text.npos)
        return std::nullopt;
    const std::string terminated(text);
    char* end = nullptr;
    errno = 0;
    const double value = std::strtod(terminated.c_str(), &end);
    const char* const stop = text.data() + (end - terminated.c_str());
    const auto error = static_cast<std::errc>(errno);
#endif
    constexpr double largest = std::numeric_limits<double>::max();
    const bool is_finite = value >= -largest && value <= largest;
    if (error != std::errc{} || stop != text.data() + text.size() || !is_finite)
        return std::nullopt;
    return value;
}

std::optional<std::int64_t> parse_number(std::string_view text) {
    std::int64_t number = 0;
    const char* const end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, number);
    if (error != std::errc{} || stop != end) return std::nullopt;
    return number;
}

std::optional<std::size_t> find_choice(std::string_view choices, std::string_view text) {
    for (std::size_t index = 0;; ++index) {
        const std::size_t bar = choices.find('|');
        if (choices.substr(0, bar) == text) return index;
        if (bar == std::string_view::npos) return std::nullopt;
        choices.remove_prefix(bar + 1);
    }
}

std::unexpected<std::string> wrong_value(const ConfigKey& key, std::string_view expected,
                                         std::string_view text) {
    return std::unexpected(fmt::format("{}: expected {}, found \"{}\"", key.name, expected, text));
}

std::expected<std::int64_t, std::string> read_number(const ConfigKey& key, std::string_view text) {
    const auto number = parse_number(text);
    if (!number) return wrong_value(key, "a whole number", text);
    if (*number < key.min) return wrong_value(key, fmt::format("at least {}", key.min), text);
    if (*number > key.max) return wrong_value(key, fmt::format("at most {}", key.max), text);
    return *number;
}

ConfigResult read_gzip_level(const ConfigKey& key, std::string_view text, std::int32_t& level) {
    const auto number = read_number(key, text);
    if (!number) return std::unexpected(number.error());
    if (*number == 0) return wrong_value(key, "1 to 9, or -1 for zlib's own choice", text);
    return read_value(key, text, level);
}

ConfigResult read_value(const ConfigKey& key, std::string_view text, bool& value) {
    if (text != "true" && text != "false") return wrong_value(key, "true or false", text);
    value = text == "true";
    return {};
}

ConfigResult read_value(const ConfigKey&, std::string_view text, std::string& value) {
    value = text;
    return {};
}

ConfigResult read_value(const ConfigKey& key, std::string_view text, Duration& value) {
    const auto number = read_number(key, text);
    if (!number) return std::unexpected(number.error());
    const std::int64_t unit = unit_ns(key.type);
    value = *number > INT64_MAX / unit ? Duration{INT64_MAX} : Duration{*number * unit};
    return {};
}

}  // namespace brokerscope::core
