#include "sim/crash_test/results/result_check.h"

#include "core/base/printable.h"
#include "sim/scenario/format/forms.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <ranges>
#include <set>

namespace brokerscope::sim::crash_test {

namespace {

constexpr std::string_view header_prefix = "header:";
constexpr std::size_t candidates_max = 50;

nlohmann::json document_of(const StoredRecord& record) {
    // Writing a value is recursive.
    const auto is_shallow = [](int depth, auto, const auto&) { return depth < 200; };
    return nlohmann::json::parse(record.value.value_or(""), is_shallow, false);
}

bool is_pointer(std::string_view text) {
    for (std::size_t at = text.find('~'); at != text.npos; at = text.find('~', at + 1))
        if (text.substr(at, 2) != "~0" && text.substr(at, 2) != "~1") return false;
    return text.starts_with('/');
}

}  // namespace

std::vector<std::string> ResultCheck::topics() const {
    std::vector<std::string> names;
    if (!is_topic()) return names;
    const std::string all = argument().substr(0, argument().find('#'));
    for (const auto name : std::views::split(all, '+'))
        names.emplace_back(name.begin(), name.end());
    return names;
}

std::string ResultCheck::field() const {
    return is_topic() && what.contains('#') ? what.substr(what.find('#') + 1) : "";
}

std::string ResultCheck::mistake() const {
    if (what.starts_with(command_prefix) && !argument().empty()) return {};
    const std::vector<std::string> names = topics();
    if (names.empty() || !std::ranges::all_of(names, scenario::is_topic_name))
        return "expected topic:NAME or cmd:COMMAND";
    const std::string part = field();
    if (!what.contains('#') || part == "key" || part == "value" || is_pointer(part) ||
        (part.starts_with(header_prefix) && part != header_prefix))
        return {};
    return "expected #key, #value, #header:NAME or a JSON pointer such as #/order/id";
}

std::optional<std::string> field_of(const StoredRecord& record, const std::string& field) {
    if (field == "key") return record.key;
    if (field == "value") return record.value;
    if (field.starts_with(header_prefix)) {
        for (const auto& [name, value] : std::views::reverse(record.headers))
            if (name == field.substr(header_prefix.size())) return value;
        return std::nullopt;
    }
    if (field.empty()) return std::nullopt;
    try {
        const nlohmann::json found = document_of(record).at(nlohmann::json::json_pointer(field));
        return found.is_string() ? found.get<std::string>() : found.dump();
    } catch (const nlohmann::json::exception&) {
        return std::nullopt;
    }
}

std::string item_of(const StoredRecord& record, const std::string& field) {
    if (const auto part = field_of(record, field)) return core::printable(*part);
    const std::string value = record.value ? core::printable(*record.value) : "(null)";
    return record.key ? fmt::format("{} → {}", core::printable(*record.key), value) : value;
}

std::map<std::string, std::size_t> identifying_fields(std::span<const StoredRecord> records) {
    std::map<std::string, std::size_t> fields;
    if (records.empty()) return fields;
    std::vector<std::string> candidates{"key", "value"};
    for (const auto& header : records.front().headers)
        candidates.push_back(std::string(header_prefix) + header.first);
    if (const nlohmann::json document = document_of(records.front()); document.is_structured()) {
        const nlohmann::json flat = document.flatten();
        for (const auto& leaf : flat.items()) candidates.push_back(leaf.key());
    }
    for (const std::string& field : std::views::take(candidates, candidates_max)) {
        std::set<std::string> values;
        std::size_t hash = 0;
        for (const StoredRecord& record : records) {
            const auto value = field_of(record, field);
            if (!value || !values.insert(*value).second) break;
            hash += std::hash<std::string>{}(*value);
        }
        if (values.size() == records.size()) fields[field] = hash;
    }
    return fields;
}

}  // namespace brokerscope::sim::crash_test
