#include "sim/screen/document/text_edits.h"

#include "core/base/utf8.h"
#include "sim/scenario/format/forms.h"
#include "sim/scenario/yaml/set_path.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

using scenario::Entry;
using scenario::Node;

std::optional<Node> tree_in(std::string_view text) {
    scenario::Diagnostics ignored({"", ""});
    return scenario::parse_document(text, 0, ignored);
}

/// The order of a map's keys does not count.
bool is_same_tree(const Node& a, const Node& b) {
    return a.kind == b.kind && a.scalar == b.scalar && a.entries.size() == b.entries.size() &&
           std::ranges::equal(a.items, b.items, is_same_tree) &&
           std::ranges::all_of(a.entries, [&](const Entry& entry) {
               const Node* other = b.find(entry.key);
               return other != nullptr && is_same_tree(entry.value, *other);
           });
}

const Node* child_named(const Node& node, const std::string& part) {
    if (node.kind == Node::Kind::map) return node.find(part);
    const std::int64_t index = scenario::parse_integer(part).value_or(-1);
    return index >= 0 && index < std::ssize(node.items)
               ? &node.items[static_cast<std::size_t>(index)]
               : nullptr;
}

bool has_key_below(const Node& node, std::string_view key) {
    const auto has = [&](const Node& child) { return has_key_below(child, key); };
    return node.find(key) != nullptr || std::ranges::any_of(node.items, has) ||
           std::ranges::any_of(node.entries, has, &Entry::value);
}

/// Finds where the entries of a parsed text begin and end, which its tree does not say.
class YamlSpans {
public:
    explicit YamlSpans(const std::string& text) : text_(text) {}

    std::size_t offset_of(scenario::Place place) const {
        std::size_t at = text_.starts_with("\xEF\xBB\xBF") ? 3 : 0;
        for (std::int32_t line = 1; line < place.line; ++line) at = next_line(at);
        const auto before = static_cast<std::size_t>(std::max(place.column - 1, 0));
        const std::string_view rest = std::string_view(text_).substr(std::min(at, text_.size()));
        return at + core::first_characters(rest, before).size();
    }

    bool is_flow(const Node& map) const {
        const std::size_t first = offset_of(map.entries.front().place);
        const std::size_t before = text_.find_last_not_of(" \t\r\n", first - 1);
        return first > 0 && before != std::string::npos && text_[before] == '{';
    }

    struct Span {
        std::size_t key = 0;
        std::size_t value = 0;  ///< just after the colon
        std::size_t end = 0;    ///< before any comment that follows it
        bool has_comment = false;
    };
    Span span_of(const Entry& entry, bool in_flow) const {
        Span span{.key = offset_of(entry.place)};
        const std::size_t colon = text_.find(':', skip_quoted(span.key));
        span.end = span.value = colon == std::string::npos ? text_.size() : colon + 1;
        int depth = 0;
        bool saw_comment = false;
        char previous = ':';
        for (std::size_t at = span.value; at < text_.size();) {
            const char c = text_[at];
            if (c == '#' && std::string_view(" \t\n").contains(text_[at - 1])) {
                saw_comment = true;
                at = line_end(at);
                continue;
            }
            if (c == '\n' && depth == 0 && !in_flow && !continues(at + 1, entry.place.column - 1))
                break;
            if (in_flow && depth == 0 && (c == ',' || c == '}')) break;
            if (std::string_view(" \t\r\n").contains(c)) {
                ++at;
                continue;
            }
            // Elsewhere, a quote or a bracket is a part of a plain text.
            const bool starts = std::string_view(":,-[{").contains(previous);
            if ((c == '{' || c == '[') && starts) ++depth;
            if ((c == '}' || c == ']') && depth > 0) --depth;
            span.end = at = std::max(starts ? skip_quoted(at) : at, at + 1);
            span.has_comment = saw_comment;
            previous = c;
        }
        return span;
    }

    std::size_t line_end(std::size_t at) const {
        return std::min(text_.find_first_of("\r\n", at), text_.size());
    }
    std::size_t next_line(std::size_t at) const {
        return std::min(text_.find('\n', at), text_.size() - 1) + 1;
    }
    std::size_t line_start(std::size_t at) const {
        return at == 0 ? 0 : text_.rfind('\n', at - 1) + 1;  // npos + 1 is 0
    }
    std::string line_break() const { return text_.contains("\r\n") ? "\r\n" : "\n"; }

private:
    char get(std::size_t at) const { return at < text_.size() ? text_[at] : '\0'; }

    /// `at` itself if no quoted text starts there.
    std::size_t skip_quoted(std::size_t at) const {
        const char quote = get(at);
        if (quote != '"' && quote != '\'') return at;
        for (++at;
             at < text_.size() && (text_[at] != quote || (quote == '\'' && get(at + 1) == quote));
             ++at)
            if (text_[at] == (quote == '"' ? '\\' : '\'')) ++at;
        return std::min(at + 1, text_.size());
    }

    /// Whether the line at `start` can still belong to a key with this indentation.
    bool continues(std::size_t start, std::int32_t indentation) const {
        const std::size_t first = text_.find_first_not_of(' ', start);
        const char c = get(first);
        if (c == '#' || c == '\n' || c == '\r') return true;
        const auto own = static_cast<std::int64_t>(first - start);
        return c != '\0' &&
               (own > indentation || (own == indentation && c == '-' && get(first + 1) == ' '));
    }

    const std::string& text_;
};

/// Makes the entry `key` of `map` have `value`; null: removes it.
std::optional<std::string> with_entry(std::string text, const Node& map, const std::string& key,
                                      const Node* value) {
    const YamlSpans spans(text);
    const bool is_flow = spans.is_flow(map);
    const auto entry = std::ranges::find(map.entries, key, &Entry::key);
    if (entry == map.entries.end()) {
        if (value == nullptr) return text;
        const Entry& last = map.entries.back();
        const std::size_t end = spans.span_of(last, is_flow).end;
        const std::string added = scenario::yaml_scalar(key) + ": " + on_one_line(*value);
        const std::string indentation(static_cast<std::size_t>(last.place.column - 1), ' ');
        return is_flow ? text.insert(end, ", " + added)
                       : text.insert(spans.line_end(end), spans.line_break() + indentation + added);
    }
    const YamlSpans::Span span = spans.span_of(*entry, is_flow);
    // The comments inside an entry that is removed are about that entry.
    if (span.has_comment && value != nullptr) return std::nullopt;
    if (value != nullptr)
        return text.replace(span.value, span.end - span.value, " " + on_one_line(*value));
    std::size_t from = span.key;
    std::size_t to = span.end;
    if (is_flow && entry != map.entries.begin()) {
        from = spans.span_of(*(entry - 1), true).end;
    } else if (is_flow && map.entries.size() > 1) {
        to = spans.offset_of(map.entries[1].place);
    } else if (!is_flow && to == spans.line_end(to)) {
        from = spans.line_start(from);
        to = spans.next_line(to);
    }
    return text.erase(from, to - from);
}

std::optional<std::string> if_it_reads_as(std::optional<std::string> text, const Node& intended) {
    const std::optional<Node> tree = text ? tree_in(*text) : std::nullopt;
    return tree && is_same_tree(*tree, intended) ? text : std::nullopt;
}

}  // namespace

std::string on_one_line(const Node& node) {
    if (node.kind == Node::Kind::null) return "null";
    if (node.kind == Node::Kind::scalar) return scenario::yaml_scalar(node.scalar);
    scenario::FlowMap map;
    for (const Entry& entry : node.entries) map.add(entry.key, on_one_line(entry.value));
    std::vector<std::string> items;
    std::ranges::transform(node.items, std::back_inserter(items), on_one_line);
    return node.kind == Node::Kind::map ? map.text() : scenario::flow_list(items);
}

std::optional<std::string> with_setting_in_text(const std::string& text, std::string_view setting) {
    scenario::Diagnostics ignored({"", ""});
    const std::optional<Node> before = tree_in(text);
    const auto parsed = scenario::parse_setting(setting, 1, ignored);
    if (!before || !parsed) return std::nullopt;
    Node after = *before;
    if (!set_value(after, parsed->path, parsed->place, parsed->value, ignored)) return std::nullopt;
    struct Level {
        const Node* map;
        std::string key;
        const Node* value;
    };
    std::vector<Level> levels;
    const Node* old = &*before;
    const Node* now = &after;
    for (const std::string& part :
         scenario::split_path(parsed->path).value_or(std::vector<std::string>{})) {
        if (old == nullptr || now == nullptr || old->kind != now->kind) break;
        now = child_named(*now, part);
        if (!old->entries.empty()) levels.push_back({old, part, now});
        old = child_named(*old, part);
    }
    // The smallest change first. Below an alias, the alias itself has to be replaced.
    for (const Level& level : levels | std::views::reverse)
        if (auto changed =
                if_it_reads_as(with_entry(text, *level.map, level.key, level.value), after))
            return changed;
    return std::nullopt;
}

const Node* variant_in(const Node& document, std::string_view name) {
    const Node* variants = document.find("variants");
    if (variants == nullptr) return nullptr;
    for (const Node& one : variants->items)
        if (const Node* own = one.find("name"); own != nullptr && own->scalar == name) return &one;
    return nullptr;
}

std::optional<std::string> with_setting_in_variant(const std::string& text,
                                                   std::string_view variant,
                                                   std::string_view setting) {
    scenario::Diagnostics ignored({"", ""});
    const std::optional<Node> before = tree_in(text);
    const auto parsed = scenario::parse_setting(setting, 1, ignored);
    const Node* own = before ? variant_in(*before, variant) : nullptr;
    if (!parsed || !before || own == nullptr) return std::nullopt;
    const Node* variants = before->find("variants");
    const Node* old = own->find("set");
    Node set = old != nullptr ? *old : Node{};
    set.kind = Node::Kind::map;
    set.put(parsed->path, {}, parsed->value);
    Node after = *before;
    after.put("variants", {}, *variants)
        .items[static_cast<std::size_t>(own - variants->items.data())]
        .put("set", {}, set);
    if (old != nullptr && !old->entries.empty())
        if (auto changed =
                if_it_reads_as(with_entry(text, *old, parsed->path, &parsed->value), after))
            return changed;
    return if_it_reads_as(with_entry(text, *own, "set", &set), after);
}

bool has_key(const std::string& text, std::string_view key) {
    const std::optional<Node> tree = tree_in(text);
    return tree && has_key_below(*tree, key);
}

std::optional<std::string> with_fault_in_text(const std::string& text, std::string_view entry) {
    const std::optional<Node> before = tree_in(text);
    const std::optional<Node> fault = tree_in(entry);
    if (!before || !fault || before->entries.empty()) return std::nullopt;
    const Node* old = before->find("faults");
    Node after = *before;
    Node& list = after.put("faults", {}, old != nullptr ? *old : Node{});
    list.kind = Node::Kind::sequence;
    list.items.push_back(*fault);

    const YamlSpans spans(text);
    std::string changed = text;
    const auto own = std::ranges::find(before->entries, "faults", &Entry::key);
    const std::size_t end =
        spans.span_of(old != nullptr ? *own : before->entries.back(), false).end;
    if (old == nullptr) {
        changed.insert(spans.line_end(end), spans.line_break() + "faults:" + spans.line_break() +
                                                "  - " + std::string(entry));
    } else if (!old->items.empty()) {
        const std::size_t start = spans.line_start(spans.offset_of(old->items.front().place));
        const std::size_t dash = text.find_first_not_of(' ', start);
        if (text[dash] == '-')
            changed.insert(
                spans.line_end(end),
                spans.line_break() + std::string(dash - start, ' ') + "- " + std::string(entry));
    }
    if (auto verified = if_it_reads_as(changed, after)) return verified;
    return if_it_reads_as(with_entry(text, *before, "faults", &list), after);
}

}  // namespace brokerscope::sim
