#include "sim/experiment/explain/catalog.h"

#include <algorithm>
#include <iterator>

namespace brokerscope::sim::narrative {

namespace {

constexpr CatalogEntry catalog_entries[] = {
#define MESSAGE(name, english, chinese) {#name, english, chinese},
#include "sim/experiment/explain/catalog.inc"
#undef MESSAGE
};

}  // namespace

std::span<const CatalogEntry> catalog() { return catalog_entries; }

std::optional<Message> find_message(std::string_view prefix, std::string_view identifier) {
    std::string name = std::string(prefix) + '_';
    for (const char letter : identifier) {
        const bool is_upper = letter >= 'A' && letter <= 'Z';
        if (letter == '-' || letter == '.')
            name += '_';
        else
            name += is_upper ? static_cast<char>(letter - 'A' + 'a') : letter;
    }
    const auto* found = std::ranges::find(catalog_entries, name, &CatalogEntry::name);
    if (found == std::end(catalog_entries)) return std::nullopt;
    return static_cast<Message>(found - std::begin(catalog_entries));
}

std::string_view pattern_of(Message message, std::string_view language) {
    const CatalogEntry& entry = catalog_entries[static_cast<std::size_t>(message)];
    return language == "zh" ? entry.chinese : entry.english;
}

Argument::Argument(std::string_view placeholder, std::string_view text)
    : name(placeholder), value(text) {}
Argument::Argument(std::string_view placeholder, std::int64_t number)
    : name(placeholder), value(std::to_string(number)) {}
Argument::Argument(std::string_view placeholder, core::Offset offset)
    : Argument(placeholder, offset.value) {}

std::string say(Message message, std::string_view language, const Arguments& arguments,
                const Lookup& more) {
    std::string_view pattern = pattern_of(message, language);
    std::string text;
    for (std::size_t open = pattern.find('{'); open != std::string_view::npos;
         open = pattern.find('{')) {
        const std::size_t end = pattern.find('}', open) + 1;
        const std::string_view name = pattern.substr(open + 1, end - open - 2);
        text += pattern.substr(0, open);
        if (const auto given = std::ranges::find(arguments, name, &Argument::name);
            given != arguments.end())
            // Chinese phrases that start with a Latin name bring their own space.
            text.append(
                given->value,
                language == "zh" && text.ends_with(' ') && given->value.starts_with(' ') ? 1 : 0);
        else if (const auto found = more ? more(name) : std::nullopt)
            text += *found;
        else
            text += pattern.substr(open, end - open);
        pattern.remove_prefix(end);
    }
    return text += pattern;
}

}  // namespace brokerscope::sim::narrative
