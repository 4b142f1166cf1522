#include "sim/screen/page/page.h"

#include "core/base/assert.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <memory>
#include <ranges>
#include <utility>

namespace brokerscope::sim::ui {

std::uint64_t Action::number() const {
    std::uint64_t parsed = 0;
    const auto result = std::from_chars(value.data(), value.data() + value.size(), parsed);
    return result.ec == std::errc{} ? parsed : 0;
}

std::uint64_t Action::place() const { return Action{.value = target}.number(); }

Action seek_to(core::trace::EventId event) {
    if (event == core::trace::no_event) return {};
    return {Verb::seek, std::to_string(event.value)};
}

std::string_view name_of(Tone tone) {
    constexpr auto names = std::to_array<std::string_view>(
        {"", "banner", "lead", "heading", "title", "caption", "question", "quiet", "good", "harm",
         "mistake", "code", "attention", "primary", "link", "flat"});
    static_assert(names.size() == std::to_underlying(Tone::flat) + 1);
    return names.at(std::to_underlying(tone));
}

void Table::set_rows(std::vector<Row> rows) {
    for (const Row& one : rows)
        ASSERT(one.cells.size() == columns.size(), "a row has a cell for each column");
    size = rows.size();
    row = [all = std::make_shared<std::vector<Row>>(std::move(rows))](std::size_t index) {
        ASSERT(index < all->size());
        return (*all)[index];
    };
}

Block& Block::add(Kind part, std::string_view name, std::string_view words, const Action& asks) {
    Block& added = parts.emplace_back();
    added.kind = part;
    added.id = name;
    added.text = words;
    added.action = asks;
    return added;
}

void Block::add_text(std::string_view words, Tone look, std::string_view name) {
    if (!words.empty()) add(Kind::text, name, words).tone = look;
}

Block& Block::add_field(Kind part, std::string_view name, std::string_view placeholder,
                        const Action& asks, std::string_view content) {
    Block& field = add(part, name, placeholder, asks);
    field.label = placeholder;
    field.value = content;
    return field;
}

bool has_words(std::string_view text, std::string_view filter) {
    const auto lower = [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    };
    return std::ranges::all_of(std::views::split(filter, ' '), [&](const auto& word) {
        return word.empty() || !std::ranges::search(text, word, {}, lower, lower).empty();
    });
}

}  // namespace brokerscope::sim::ui
