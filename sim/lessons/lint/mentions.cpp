#include "sim/lessons/lint/mentions.h"

#include <algorithm>
#include <charconv>
#include <set>
#include <utility>

namespace brokerscope::sim::lesson {

namespace {

constexpr std::int64_t range_max = 12;

bool take_word(std::string_view& text, std::string_view word) {
    if (!text.starts_with(word)) return false;
    text.remove_prefix(word.size());
    return true;
}

std::optional<std::int64_t> take_number(std::string_view& text) {
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc{} || number <= 0) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    return number;
}

/// `1, 6 and 11` or `5 to 10`, at the start of `text`.
void read_numbers(std::string_view text, const std::string& client,
                  std::set<scenario::RecordName>& records) {
    while (const auto first = take_number(text)) {
        std::int64_t last = *first;
        if (take_word(text, " to ") || take_word(text, " 到 "))
            last = take_number(text).value_or(last);
        records.insert({client, last});
        for (std::int64_t i = 0; i < std::min(last - *first, range_max); ++i)
            records.insert({client, *first + i});
        if (!take_word(text, ", ") && !take_word(text, " and ") && !take_word(text, "、") &&
            !take_word(text, " 和 "))
            return;
    }
}

std::vector<const Text*> texts_of(const Step& step, bool told) {
    std::vector<const Text*> texts;
    if (const Question* question = step.question()) texts.push_back(&question->text);
    if (const auto* attempt = std::get_if<Try>(&step.what)) {
        texts.push_back(&attempt->text);
        if (told)
            texts.push_back(attempt->impossible.empty() ? &attempt->debrief : &attempt->impossible);
    }
    if (!told) return texts;
    if (const auto* say = std::get_if<Say>(&step.what)) texts.push_back(&say->text);
    if (const auto* ask = std::get_if<Ask>(&step.what)) texts.push_back(&ask->reveal);
    if (const auto* compare = std::get_if<Compare>(&step.what)) texts.push_back(&compare->reveal);
    return texts;
}

std::string english_of(std::span<const Text* const> texts) {
    std::string words;
    for (const Text* text : texts) {
        if (text->empty()) continue;
        for (const Piece& piece : text->in("en"))
            words += piece.value ? "…" : piece.text.empty() ? piece.term : piece.text;
        words += '\n';
    }
    return words;
}

}  // namespace

std::vector<scenario::RecordName> records_named(const Step& step, bool told,
                                                const scenario::Scenario& run) {
    const std::string words = english_of(texts_of(step, told));
    std::set<scenario::RecordName> records;
    const auto read_after = [&](const std::string& lead, const std::string& client) {
        for (std::size_t at = words.find(lead); at != std::string::npos;
             at = words.find(lead, at + 1))
            read_numbers(std::string_view(words).substr(at + lead.size()), client, records);
    };
    bool is_first = true;
    for (const scenario::Client& client : run.clients) {
        if (!client.producer) continue;
        read_after(client.id + "/", client.id);
        if (std::exchange(is_first, false))
            for (const char* lead : {"rder ", "rders ", "rders (", "ecord ", "ecords ", "订单 "})
                read_after(lead, client.id);
    }
    return {records.begin(), records.end()};
}

}  // namespace brokerscope::sim::lesson
