#include "sim/crash_test/results/input_match.h"

#include "core/base/assert.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <string_view>
#include <unordered_map>

namespace brokerscope::sim::crash_test {

namespace {

bool is_digit_at(std::string_view text, std::size_t place) {
    return place < text.size() && std::isdigit(static_cast<unsigned char>(text[place])) != 0;
}

/// The separators of a decimal number or a time are part of it: `1.7` does not contain the ID 7.
bool is_in_word(std::string_view text, std::size_t place) {
    if (place >= text.size()) return false;
    const auto sign = static_cast<unsigned char>(text[place]);
    return std::isalnum(sign) != 0 || sign >= 0x80 ||
           ((sign == '.' || sign == ':') && is_digit_at(text, place - 1) &&
            is_digit_at(text, place + 1));
}

bool splits_word(std::string_view text, std::size_t place) {
    return place > 0 && is_in_word(text, place - 1) && is_in_word(text, place);
}

class InputIndex {
public:
    InputIndex(std::span<const InputRecord> inputs, const std::string& field) {
        names_.reserve(inputs.size());
        for (const InputRecord& input : inputs) names_.push_back(item_of(input.record, field));
        for (std::size_t place = 0; place < names_.size(); ++place) {
            places_.emplace(names_[place], place);
            if (!names_[place].empty()) lengths_.insert(names_[place].size());
        }
    }

    std::optional<std::size_t> find(std::string_view item) const {
        // Long values are only compared whole, or the cost would be their length squared.
        constexpr std::size_t word_bytes_max = 256;
        if (const auto same = places_.find(item); same != places_.end()) return same->second;
        std::optional<std::size_t> found;
        for (std::size_t start = 0; start < item.size(); ++start) {
            if (splits_word(item, start)) continue;
            for (const std::size_t length : lengths_) {
                if (start + length > item.size()) break;
                if (splits_word(item, start + length) ||
                    (length > word_bytes_max && start + length < item.size()))
                    continue;
                const auto known = places_.find(item.substr(start, length));
                if (known == places_.end()) continue;
                if (found.value_or(known->second) != known->second) return std::nullopt;
                found = known->second;
            }
        }
        return found;
    }

private:
    std::vector<std::string> names_;
    std::unordered_map<std::string_view, std::size_t> places_;
    std::set<std::size_t> lengths_;
};

}  // namespace

std::vector<std::optional<std::size_t>> inputs_of(const Items& items,
                                                  std::span<const InputRecord> inputs,
                                                  const std::string& field) {
    ASSERT(!field.empty());
    const InputIndex index(inputs, field);
    std::vector<std::optional<std::size_t>> places;
    places.reserve(items.size());
    for (const std::string& item : items) places.push_back(index.find(item));
    return places;
}

std::string matching_field(const Items& items, std::span<const InputRecord> inputs) {
    std::vector<StoredRecord> records;
    records.reserve(inputs.size());
    for (const InputRecord& input : inputs) records.push_back(input.record);
    // Of several that fit, the longest is the least likely to fit by chance.
    std::string best;
    std::size_t longest = 0;
    for (const auto& [field, hash] : identifying_fields(records)) {
        const std::size_t length = item_of(records.front(), field).size();
        if (items.empty() || length <= longest) continue;
        const InputIndex index(inputs, field);
        if (!std::ranges::all_of(items,
                                 [&](const auto& one) { return index.find(one).has_value(); }))
            continue;
        best = field;
        longest = length;
    }
    return best;
}

Items named_by_input(Items items, std::span<const InputRecord> inputs, const std::string& field) {
    for (std::size_t i = 0; const auto place : inputs_of(items, inputs, field)) {
        if (place) items[i] = item_of(inputs[*place].record, field);
        ++i;
    }
    return items;
}

Items without_dead_letters(Items missing, const Items& letters, std::span<const InputRecord> inputs,
                           const std::string& field) {
    if (letters.empty()) return missing;
    std::vector<InputRecord> items;
    if (field.empty())
        for (const std::string& item : missing) items.push_back({.record = {.value = item}});
    const InputIndex index(field.empty() ? std::span<const InputRecord>(items) : inputs,
                           field.empty() ? "value" : field);
    std::set<std::size_t> dead;
    for (const std::string& letter : letters)
        if (const auto place = index.find(letter)) dead.insert(*place);
    std::erase_if(missing, [&](const std::string& item) {
        const auto place = index.find(item);
        return place && dead.contains(*place);
    });
    return missing;
}

std::vector<InputRecord> without_result(const Items& items, std::span<const InputRecord> inputs,
                                        const std::string& field) {
    std::vector<bool> has_result(inputs.size());
    for (const auto place : inputs_of(items, inputs, field))
        if (place) has_result[*place] = true;
    std::vector<InputRecord> rest;
    for (std::size_t place = 0; place < inputs.size(); ++place)
        if (!has_result[place]) rest.push_back(inputs[place]);
    return rest;
}

}  // namespace brokerscope::sim::crash_test
