#include "sim/compat/phrases.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// A placeholder of release 0.2.0, and the name of the same value in these patterns.
constexpr std::pair<std::string_view, std::string_view> renamed_placeholders[] = {
    {"node", "client"},
    {"node", "broker"},
    {"node", "brokers"},
    {"sender", "client"},
    {"member", "client"},
    {"who", "client"},
    {"who", "group"},
    {"to", "broker"},
    {"at", "offset"},
    {"name", "fault"},
    {"meaning", "error"},
    {"holders", "brokers"},
    {"places", "offsets"},
    {"reason", "because"},
    {"measure", "check"},
    {"change", "settings"},
    {"early", "second"},
    {"late", "first"},
    {"end", "to"},
    {"min", "least"},
    {"interval_ms", "ms"},
    {"timeout", "ms"},
    {"block", "ms"},
    {"whom", "others"},
    {"log_end_offset", "end"},
    {"correlation_id", "correlation"},
    {"message", "correlation"},
    {"what", "target"},
    {"what", "messages"},
    {"faults", "fault"},
    {"change", "variant"},
    {"text", "title"},
    {"text", "changes"},
    {"other", "first"},
    {"first", "offsets"},
    {"owner", "second"},
    {"event", "fate"},
    {"to", "brokers"}};

}  // namespace

std::string_view pattern_of(Phrase phrase, std::string_view language) {
    const auto texts = language == "zh" ? chinese_phrases() : english_phrases();
    const auto at = std::ranges::find(texts, phrase, &PhraseText::phrase);
    return at == texts.end() ? std::string_view("?") : at->pattern;
}

std::string say(Phrase phrase, std::string_view language, Values values) {
    const std::string_view pattern = pattern_of(phrase, language);
    std::string text;
    for (std::size_t i = 0; i < pattern.size();) {
        const std::size_t end = pattern[i] == '{' ? pattern.find('}', i) : std::string_view::npos;
        if (end == std::string_view::npos) {
            text += pattern[i++];
            continue;
        }
        const std::string_view name = pattern.substr(i + 1, end - i - 1);
        const auto* value = std::ranges::find(values, name, &Values::value_type::first);
        for (const auto& [later, own] : renamed_placeholders)
            if (value == values.end() && own == name)
                value = std::ranges::find(values, later, &Values::value_type::first);
        text += value == values.end() ? std::string(pattern.substr(i, end - i + 1)) : value->second;
        i = end + 1;
    }
    return text;
}

}  // namespace brokerscope::sim
