// What somebody means by a value that is written in another way than this format's.

#include "sim/scenario/format/forms.h"
#include "sim/scenario/yaml/typing.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <vector>

namespace brokerscope::sim::scenario {
namespace {

using TwoSpellings = std::pair<std::string_view, std::string_view>;

constexpr std::array<TwoSpellings, 8> truths = {{{"yes", "true"},
                                                 {"on", "true"},
                                                 {"y", "true"},
                                                 {"1", "true"},
                                                 {"no", "false"},
                                                 {"off", "false"},
                                                 {"n", "false"},
                                                 {"0", "false"}}};
constexpr std::array<TwoSpellings, 4> relations = {
    {{"=<", "<="}, {"=>", ">="}, {"==", "="}, {"≥", ">="}}};

constexpr std::array<TwoSpellings, 27> times = {
    {{"nanoseconds", "ns"}, {"nanosecond", "ns"}, {"microseconds", "us"},
     {"microsecond", "us"}, {"usec", "us"},       {"milliseconds", "ms"},
     {"millisecond", "ms"}, {"millis", "ms"},     {"msec", "ms"},
     {"毫秒", "ms"},        {"seconds", "s"},     {"second", "s"},
     {"secs", "s"},         {"sec", "s"},         {"秒", "s"},
     {"minutes", "min"},    {"minute", "min"},    {"mins", "min"},
     {"m", "min"},          {"分钟", "min"},      {"hours", "h"},
     {"hour", "h"},         {"hrs", "h"},         {"小时", "h"},
     {"days", "d"},         {"day", "d"},         {"天", "d"}}};

constexpr std::array<std::string_view, 9> sizes = {"B",   "KB",  "MB",  "GB", "TB",
                                                   "KiB", "MiB", "GiB", "TiB"};

std::string small(std::string_view text) {
    std::string made(text);
    for (char& c : made)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c + 32);
    return made;
}

std::string without(std::string_view text, std::string_view signs) {
    std::string made;
    for (const char c : text)
        if (!signs.contains(c)) made += c;
    return made;
}

/// `1,500ms` is one thing here and another there: both are offered.
std::vector<std::string> thousands(std::string_view text) {
    const std::size_t comma = text.find(',');
    if (comma == std::string_view::npos || comma == 0) return {};
    std::string decimal(text);
    decimal[comma] = '.';
    return {without(text, ", "), without(decimal, " ")};
}

std::vector<std::string> numbers(std::string_view text) {
    std::vector<std::string> found = {without(text, "_, '"),
                                      std::string(text.substr(text.starts_with('+') ? 1 : 0))};
    const std::size_t dot = text.find('.');
    if (dot != std::string_view::npos && text.find_first_not_of('0', dot + 1) == text.npos)
        found.emplace_back(text.substr(0, dot));
    const std::size_t exponent = text.find_first_of("eE");
    if (exponent == std::string_view::npos || exponent == 0) return found;
    std::string_view power = text.substr(exponent + 1);
    if (power.starts_with('+')) power.remove_prefix(1);
    const auto zeros = parse_integer(power);
    if (zeros && *zeros >= 0 && *zeros <= 18 && parse_integer(text.substr(0, exponent)))
        found.push_back(std::string(text.substr(0, exponent)) +
                        std::string(static_cast<std::size_t>(*zeros), '0'));
    return found;
}

/// `5 seconds`, `500` of what nobody says.
std::vector<std::string> durations(std::string_view text) {
    if (parse_integer(text)) return {fmt::format("{}ms", text), fmt::format("{}s", text)};
    std::vector<std::string> found = thousands(text);
    const std::size_t unit_at = text.find_first_not_of("0123456789., ");
    if (unit_at == std::string_view::npos || unit_at == 0) return found;
    const std::string unit = small(text.substr(unit_at));
    for (const auto& [word, right] : times)
        if (unit == word && !right.empty())
            found.push_back(without(text.substr(0, unit_at), " ").append(right));
    return found;
}

/// `16kb`, `16K`, `16 kib`: the case of a unit, and whether it counts by 1000 or by 1024.
std::vector<std::string> amounts(std::string_view text, std::string_view end) {
    if (!end.empty() && text.ends_with(end)) text.remove_suffix(end.size());
    const std::size_t unit_at = text.find_first_not_of("0123456789., ");
    const std::string number = without(text.substr(0, unit_at), " ");
    if (unit_at == std::string_view::npos) return {fmt::format("{}B{}", number, end)};
    const std::string unit = small(text.substr(unit_at));
    std::vector<std::string> found;
    for (const std::string_view size : sizes)
        if (small(size) == unit || small(size) == unit + "b" || small(size) == unit + "ib" ||
            (unit.size() == 2 && small(size) == fmt::format("{}ib", unit.front())))
            found.push_back(fmt::format("{}{}{}", number, size, end));
    return found;
}

/// For a bandwidth in bits (`10Mb/s`, `1Gbps`, `100 Mbit/s`), the same bandwidth in bytes.
std::string bits_as_bytes(std::string_view text) {
    for (const std::string_view unit : {"bits/s", "bit/s", "bps", "b/s"}) {
        if (!text.ends_with(unit)) continue;
        std::string amount(text.substr(0, text.size() - unit.size()));
        for (char& c : amount)
            if (std::string_view("kmgt").contains(c)) c = static_cast<char>(c - 32);
        const auto bits = parse_size(amount + "B");
        return bits && *bits >= 8 ? size_to_string(*bits / 8) + "/s" : std::string();
    }
    return {};
}

std::vector<std::string> candidates(const std::string& text, Form form) {
    switch (form) {
        case Form::boolean: {
            const std::string word = small(text);
            const auto known = std::ranges::find(truths, word, &TwoSpellings::first);
            if (known != truths.end()) return {std::string(known->second)};
            return {word};
        }
        case Form::integer: return numbers(text);
        case Form::comparison: {
            for (const auto& [written, right] : relations)
                if (text.starts_with(written))
                    return {std::string(right).append(text.substr(written.size()))};
            return numbers(text);
        }
        case Form::duration:
        case Form::instant:
        case Form::latency:
        case Form::fault_time:
        case Form::choice: return durations(text);
        case Form::size: return amounts(text, "");
        case Form::bandwidth: return amounts(text, "/s");
        case Form::rate: return {without(text, " _,"), without(text, " _,") + "/s"};
        case Form::share: return {without(text, " "), without(text, " ") + "%"};
        case Form::factor: return {without(text, " "), without(text, " ") + "x"};
        case Form::id: {
            std::string word = small(text);
            std::ranges::replace(word, '_', '-');
            std::ranges::replace(word, ' ', '-');
            std::ranges::replace(word, '.', '-');
            return {word};
        }
        case Form::partition:
        case Form::record: {
            std::string name = without(text, " ");
            const std::size_t mark = name.find_last_of("-:#[");
            if (mark != std::string::npos) name[mark] = '/';
            return {without(text, " "), without(name, "]")};
        }
        default: return {};
    }
}

}  // namespace

std::string respelled(std::string_view text, Form form) {
    if (text.empty() || text.size() > 60) return {};
    const std::string plain = as_meant(text);
    if (form == Form::bandwidth)
        if (const std::string bytes = bits_as_bytes(plain); !bytes.empty())
            return bytes + " (a lowercase b means bits, and B means bytes)";
    std::vector<std::string> found = candidates(plain, form);
    found.insert(found.begin(), plain);
    std::string right;
    std::vector<std::string> told;
    for (const std::string& one : found) {
        if (one == text || std::ranges::find(told, one) != told.end() || !fits(one, form)) continue;
        right += right.empty() ? one : " or " + one;
        told.push_back(one);
    }
    return right;
}

}  // namespace brokerscope::sim::scenario
