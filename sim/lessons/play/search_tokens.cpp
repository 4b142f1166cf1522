#include "sim/lessons/play/search_tokens.h"

#include "core/base/utf8.h"

#include <utf8proc.h>

#include <algorithm>
#include <cstdint>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

constexpr std::size_t stem_least = 3;

/// Also symbols, spaces and controls, which follow it among the categories.
bool is_punctuation(char32_t character) {
    const utf8proc_category_t category = utf8proc_category(static_cast<std::int32_t>(character));
    return category >= UTF8PROC_CATEGORY_PC;
}

bool replace_ending(std::string& word, std::string_view ending, std::string_view with = {}) {
    if (!word.ends_with(ending) || word.size() - ending.size() + with.size() < stem_least)
        return false;
    word.replace(word.size() - ending.size(), ending.size(), with);
    return true;
}

}  // namespace

std::vector<std::string> tokens_of(std::string_view text) {
    std::vector<std::string> tokens;
    bool in_word = false;
    while (!text.empty()) {
        const std::string_view sign = core::first_characters(text, 1);
        const char32_t character = core::take_character(text);
        char c = sign.front();
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
        const bool is_letter = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
        if (is_letter && !in_word) tokens.emplace_back();
        if (is_letter) tokens.back() += c;
        if (is_ideograph(sign) && !is_punctuation(character)) tokens.emplace_back(sign);
        in_word = is_letter;
    }
    return tokens;
}

bool is_ideograph(std::string_view token) {
    return !token.empty() && static_cast<unsigned char>(token.front()) >= 0x80;
}

std::string stem_of(std::string word) {
    if (is_ideograph(word)) return word;
    if (replace_ending(word, "ies", "y") || replace_ending(word, "ied", "y")) return word;
    if (!word.ends_with("ss") && !word.ends_with("us") && !word.ends_with("is"))
        replace_ending(word, "s");
    for (const std::string_view ending : {"ing", "ed", "ly"})
        if (replace_ending(word, ending)) break;
    if (!replace_ending(word, "tion", "t")) replace_ending(word, "e");
    const std::size_t size = word.size();
    if (size > stem_least && word.back() >= 'a' && word.back() == word[size - 2]) word.pop_back();
    return word;
}

bool is_one_typo_apart(std::string_view one, std::string_view other) {
    if (one.size() < other.size()) std::swap(one, other);
    const auto same = static_cast<std::size_t>(std::ranges::mismatch(one, other).in1 - one.begin());
    one.remove_prefix(same);
    other.remove_prefix(same);
    if (one.empty()) return false;
    if (one.size() != other.size()) return one.substr(1) == other;
    return one.substr(1) == other.substr(1) ||
           (one[0] == other[1] && one[1] == other[0] && one.substr(2) == other.substr(2));
}

}  // namespace brokerscope::sim::lesson
