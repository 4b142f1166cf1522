#include "core/base/assert.h"
#include "core/base/error_code.h"
#include "core/base/fixes.h"
#include "core/base/utf8.h"
#include "sim/scenario/diagnostics.h"
#include "sim/scenario/event_fields.h"
#include "sim/scenario/expression.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/input/punctuation.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <vector>

namespace brokerscope::sim::scenario {

namespace {

struct FormText {
    std::string_view description;
    std::string_view pattern;
};

constexpr std::string_view duration_pattern = "^(0|[0-9]+(\\.[0-9]+)?(ns|us|ms|s|min|h|d))$";

constexpr FormText text_of(Form form) {
    switch (form) {
        case Form::none: return {"nothing", "^$"};
        case Form::any: return {"any value", ""};
        case Form::text: return {"a string", ""};
        case Form::id:
            return {"a name of lowercase letters, digits and dashes", "^[a-z0-9]+(-[a-z0-9]+)*$"};
        case Form::name: return {"a valid topic name", "^[a-zA-Z0-9._-]{1,249}$"};
        case Form::boolean: return {"true or false", ""};
        case Form::integer: return {"an integer", ""};
        case Form::duration:
            return {"a duration such as 250us, 5ms, 1.5s, 2min or 7d", duration_pattern};
        case Form::instant:
            return {"a time such as 3s or -1.5s", "^-?(0|[0-9]+(\\.[0-9]+)?(ns|us|ms|s|min|h|d))$"};
        case Form::size:
            return {"a size such as 512B, 16KiB, 1MiB or 10GB",
                    "^(0|[0-9]+(\\.[0-9]+)?([KMGT]i?)?B)$"};
        case Form::bandwidth:
            return {"a bandwidth such as 10MB/s", "^[0-9]+(\\.[0-9]+)?([KMGT]i?)?B/s$"};
        case Form::rate: return {"a rate such as 100/s", "^[0-9]+/s$"};
        case Form::latency:
            return {
                "a duration or a distribution such as uniform(1ms, 5ms), exponential(2ms) or "
                "lognormal(p50=1ms, p99=8ms)",
                "^(0|[0-9]+(\\.[0-9]+)?(ns|us|ms|s|min|h|d)|uniform\\(.*\\)|exponential\\(.*\\)|"
                "lognormal\\(.*\\))$"};
        case Form::fault_time:
            return {"a time such as 3s or -1.5s, or a distribution such as uniform(1s, 5s)",
                    "^(-?(0|[0-9]+(\\.[0-9]+)?(ns|us|ms|s|min|h|d))|uniform\\(.*\\)|"
                    "exponential\\(.*\\)|lognormal\\(.*\\))$"};
        case Form::share: return {"a percentage such as 50%", "^(100|[0-9]{1,2})%$"};
        case Form::factor: return {"a factor such as 5x or 1.5x", "^[0-9]+(\\.[0-9]+)?x$"};
        case Form::comparison:
            return {"a number or a comparison such as \">= 1\", \"<= 2%\" or \"<= 20ms\"",
                    "^ *(<=|>=|<|>|=)? *[0-9].*$"};
        case Form::text_with_n: return {"a template such as \"order {n}\"", ""};
        case Form::expression: return {"an expression such as 1 + 2*n", ""};
        case Form::partition:
            return {"a partition such as orders/0", "^[a-zA-Z0-9._-]{1,249}/[0-9]+$"};
        case Form::record:
            return {"a record such as shop/3", "^[a-z0-9]+(-[a-z0-9]+)*/[1-9][0-9]*$"};
        case Form::node:
            return {"a node such as broker-1 or leader(orders/0)",
                    "^([a-z0-9]+(-[a-z0-9]+)*|[a-z]+\\(.*\\))$"};
        case Form::event_kind: return {"an event type such as leader.elected", ""};
        case Form::error_code: return {"a Kafka error code such as NOT_ENOUGH_REPLICAS", ""};
        case Form::release: return {"a known version of Kafka", "^[0-9]\\.[0-9](\\.[0-9])?$"};
        case Form::fix: return {"a Kafka fix such as KIP-966", ""};
        case Form::choice: return {"an integer or a duration", ""};
    }
    UNREACHABLE("a form that is none");
}

bool is_of(std::string_view text, Form form, std::string& why) {
    switch (form) {
        case Form::none: return false;
        case Form::any:
        case Form::text: return true;
        case Form::id: return is_id(text);
        case Form::name: return is_topic_name(text);
        case Form::boolean: return parse_boolean(text).has_value();
        case Form::integer: return parse_integer(text).has_value();
        case Form::duration: return parse_duration(text).has_value();
        case Form::instant: return parse_instant(text).has_value();
        case Form::size: return parse_size(text).has_value();
        case Form::bandwidth: return parse_bandwidth(text).has_value();
        case Form::rate: return parse_rate(text).has_value();
        case Form::latency: return parse_latency(text).has_value();
        case Form::fault_time: return parse_instant(text) || parse_latency(text);
        case Form::share: return parse_share(text).has_value();
        case Form::factor: return parse_factor(text).has_value();
        case Form::comparison: return parse_comparison(text).has_value();
        case Form::text_with_n: return Template::parse(text, why).has_value();
        case Form::expression: return Expression::parse(text, why).has_value();
        case Form::partition: return parse_partition(text).has_value();
        case Form::record: return parse_record(text).has_value();
        case Form::node: return parse_node(text, why).has_value();
        case Form::event_kind: return event_kind(text) != nullptr;
        case Form::error_code: return core::error_code_from(text).has_value();
        case Form::release:
            why = "choose one of " + core::list_release_lines();
            return core::release_from(text).has_value();
        case Form::fix: return core::fix_from(text).has_value();
        case Form::choice: return parse_integer(text) || parse_instant(text);
    }
    UNREACHABLE("a form that is none");
}

/// Pieces of history that have a name in the format and no strategy of their own yet.
constexpr std::array<std::string_view, 5> future_fixes = {"KAFKA-10778", "KAFKA-14704",
                                                          "KAFKA-7128", "KIP-101", "KIP-279"};

/// The closed lists among the forms, for the nearest name.
std::vector<std::string_view> names_of(Form form) {
    std::vector<std::string_view> names;
    if (form == Form::event_kind) return event_kind_names();
    if (form == Form::fix)
        for (std::size_t i = 0; i < core::fix_count; ++i)
            names.push_back(core::to_string(static_cast<core::Fix>(i)));
    if (form == Form::error_code)
        for (std::int16_t code = 1; code < 200; ++code) {
            const std::string_view name = core::to_string(static_cast<core::ErrorCode>(code));
            if (core::error_code_from(name) == static_cast<core::ErrorCode>(code))
                names.push_back(name);
        }
    return names;
}

}  // namespace

std::string_view describe(Form form) { return text_of(form).description; }
std::string_view pattern(Form form) { return text_of(form).pattern; }

bool fits(std::string_view text, Form form) {
    std::string why;
    return is_of(text, form, why);
}

std::optional<std::string> find_fault(std::string_view text, Form form) {
    std::string why;
    if (is_of(text, form, why)) return std::nullopt;
    const std::string shown = core::count_characters(text) <= 60
                                  ? std::string(text)
                                  : std::string(core::first_characters(text, 57)) + "...";
    const bool is_of_the_future =
        (form == Form::event_kind && is_event_of_the_future(text)) ||
        (form == Form::fix && std::ranges::find(future_fixes, text) != future_fixes.end());
    if (is_of_the_future) return fmt::format("{} is not modeled yet; remove it", text);
    if (why.contains("not modeled yet")) return why;
    if (const std::string hint = foreign_sign_hint(text);
        !hint.empty() && form != Form::text_with_n)
        return fmt::format("\"{}\" is not {}{}", shown, describe(form), hint);
    if (text.contains('(') && !text.contains(')') && form != Form::text_with_n)
        why = "inside {} or [], a value that contains a comma needs quotes";
    if (!why.empty()) return fmt::format("\"{}\" is not {}: {}", shown, describe(form), why);
    return fmt::format("\"{}\" is not {}{}", shown, describe(form),
                       did_you_mean(text, names_of(form)));
}

}  // namespace brokerscope::sim::scenario
