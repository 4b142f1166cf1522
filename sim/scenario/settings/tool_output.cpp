#include "sim/scenario/settings/tool_output.h"

#include "core/base/shell_word.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <span>

namespace brokerscope::sim::scenario {

namespace {

struct ToolOutput {
    std::string_view first, second;  ///< words that one of its lines has
    std::string_view what;
    std::string_view advice = {};
};

constexpr std::string_view dump_advice =
    "`brokerscope dump` reads the segment or index file itself";

constexpr auto tool_outputs = std::to_array<ToolOutput>({
    {"CURRENT-OFFSET", "LOG-END-OFFSET", "the output of kafka-consumer-groups"},
    {"COORDINATOR (ID)", "STATE", "the output of kafka-consumer-groups"},
    {"CONSUMER-ID", "#PARTITIONS", "the output of kafka-consumer-groups"},
    {"baseOffset:", "lastOffset:", "the output of kafka-dump-log", dump_advice},
    {"Dumping ", "00000000", "the output of kafka-dump-log", dump_advice},
    {"Topic:", "PartitionCount:", "the output of kafka-topics"},
    {"LogEndOffset", "LastFetchTimestamp", "the output of kafka-metadata-quorum"},
    {"TransactionalId", "ProducerId", "the output of kafka-transactions"},
    {"configs for ", " are:", "the output of kafka-configs"},
});

/// A level, and a time of day or librdkafka's `%3|`.
bool is_log_line(std::string_view line) {
    if (line.size() > 3 && line[0] == '%' && line[2] == '|') return true;
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    bool has_time = false;
    for (std::size_t i = 2; i + 4 < line.size() && !has_time; ++i)
        has_time = line[i] == ':' && line[i + 3] == ':' && is_digit(line[i - 1]) &&
                   is_digit(line[i + 1]) && is_digit(line[i + 4]);
    constexpr std::array levels{"TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"};
    return (has_time || line.starts_with('[')) &&
           std::ranges::any_of(levels, [&](const char* level) { return line.contains(level); });
}

}  // namespace

std::optional<std::string> mistaken_tool_output(std::string_view path, std::string_view text,
                                                bool is_audited) {
    constexpr std::size_t bytes_examined = 16384;
    std::optional<ToolOutput> found;
    for (const auto part : std::views::split(text.substr(0, bytes_examined), '\n')) {
        const std::string_view line(part.begin(), part.end());
        if (line.starts_with('#')) continue;
        const auto tool = std::ranges::find_if(std::span(tool_outputs), [&](const ToolOutput& one) {
            return line.contains(one.first) && line.contains(one.second);
        });
        if (is_log_line(line))
            found = {.what = "a log file",
                     .advice =
                         "`brokerscope audit` reads the settings that a client logs when it "
                         "starts, but this file has none"};
        else if (tool != std::span(tool_outputs).end())
            found = *tool;
        if (found) break;
    }
    if (!found) return std::nullopt;
    if (is_audited)
        return fmt::format("this is {}, not a scenario; `brokerscope audit {}` checks its settings",
                           found->what, core::shell_word(path));
    return fmt::format(
        "this is {}, not a scenario; {}. To explain the incident, describe it in a scenario: "
        "`brokerscope list` has examples to start from",
        found->what, found->advice.empty() ? "no command reads it" : found->advice);
}

}  // namespace brokerscope::sim::scenario
