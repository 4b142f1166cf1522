#include "sim/scenario/yaml/yaml_text.h"

#include "core/base/printable.h"
#include "sim/scenario/format/forms.h"

#include <algorithm>
#include <array>

namespace brokerscope::sim::scenario {
namespace {

/// Words, numbers and our notations need no quotes; whatever could mean something to YAML gets
/// them.
bool is_plain(std::string_view text) {
    if (text.empty() || text.front() == '-' || text.front() == '.') return false;
    constexpr std::array<std::string_view, 5> nulls = {"~", "null", "Null", "NULL", "<<"};
    if (std::ranges::find(nulls, text) != nulls.end()) return false;
    // Without quotes, 007 and TRUE would become 7 and true in JSON.
    if (const auto number = parse_integer(text)) return std::to_string(*number) == text;
    if (parse_boolean(text)) return text == "true" || text == "false";
    return std::ranges::all_of(text, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               std::string_view("._/()+-").contains(c);
    });
}

}  // namespace

std::string yaml_scalar(std::string_view text) {
    if (is_plain(text)) return std::string(text);
    std::string quoted = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') quoted += '\\';
        quoted += c;
    }
    // Every escape that `printable` writes is also a YAML escape.
    return core::printable(quoted) + "\"";
}

BlockMap& BlockMap::add(std::string_view key, std::string_view yaml) {
    text_ += '\n' + yaml_scalar(key) + (yaml.starts_with('\n') ? ":" : ": ");
    // `yaml_scalar` escapes line breaks, so each one here starts a line of a nested block.
    for (std::size_t end = yaml.find('\n'); end != yaml.npos; end = yaml.find('\n')) {
        text_.append(yaml.substr(0, end + 1)).append("  ");
        yaml.remove_prefix(end + 1);
    }
    text_ += yaml;
    return *this;
}

std::string block_list(const std::vector<std::string>& yaml) {
    std::string text;
    for (const std::string& item : yaml) text += "\n- " + item;
    return text;
}

std::string flow_list(const std::vector<std::string>& yaml) {
    std::string text = "[";
    for (const std::string& item : yaml) {
        if (text.size() > 1) text += ", ";
        text += item;
    }
    return text + "]";
}

}  // namespace brokerscope::sim::scenario
