#include "sim/scenario/config_files/syntax.h"
#include "sim/scenario/config_files/text.h"
#include "sim/scenario/input/tree.h"

namespace brokerscope::sim::config_files {
namespace {

YamlNode::Type type_of(const scenario::Node& node) {
    switch (node.kind) {
        case scenario::Node::Kind::scalar: return YamlNode::Type::scalar;
        case scenario::Node::Kind::sequence: return YamlNode::Type::list;
        case scenario::Node::Kind::map: return YamlNode::Type::map;
        default: return YamlNode::Type::null;
    }
}

YamlNode with_key(scenario::Node node, std::string key, std::int32_t line) {
    YamlNode keyed{type_of(node), std::move(key), std::move(node.scalar), line, {}};
    for (scenario::Node& item : node.items) {
        const std::int32_t own_line = item.place.line;
        keyed.children.push_back(with_key(std::move(item), "", own_line));
    }
    for (scenario::Entry& entry : node.entries)
        keyed.children.push_back(
            with_key(std::move(entry.value), std::move(entry.key), entry.place.line));
    return keyed;
}

/// Build tools replace `@name@` and `{{ name }}` before a YAML parser sees them.
std::string with_quoted_template(std::string_view line) {
    const std::size_t colon = line.find(": ");
    if (colon == std::string_view::npos) return std::string(line);
    const std::string_view rest = line.substr(colon + 2);
    const std::string_view value = trim(rest.substr(0, rest.find(" #")));
    if (!value.starts_with('@') && !value.starts_with("{{")) return std::string(line);
    std::string quoted(line.substr(0, colon + 2));
    quoted += '\'';
    for (const char c : value) quoted.append(c == '\'' ? 2 : 1, c);
    return quoted + '\'';
}

void flatten_into(const YamlNode& node, const std::string& path, Entries& entries) {
    if (node.type == YamlNode::Type::map) {
        for (const YamlNode& child : node.children) {
            const bool needs_dot = !path.empty() && !child.key.starts_with('[');
            flatten_into(child, path + (needs_dot ? "." : "") + child.key, entries);
        }
        return;
    }
    std::string& value = entries.emplace_back(node.entry(path)).value;
    for (const YamlNode& item : node.children) value += (value.empty() ? "" : ",") + item.text;
}

/// The length of the comment at the start of `text`, or 0.
std::size_t comment_length(std::string_view text) {
    if (text.starts_with("//")) return std::min(text.find('\n'), text.size());
    return text.starts_with("/*") ? std::min(text.find("*/", 2), text.size() - 2) + 2 : 0;
}

scenario::Trees parse_with_templates(std::string_view text) {
    std::string prepared;
    for (std::int32_t number = 1; const std::string_view line : split(text, '\n')) {
        const std::string_view content = trim(line);
        if (content.starts_with("{{") || content.starts_with("{%"))
            return std::unexpected(scenario::Diagnostic{
                {.line = number},
                "this is a template. Render it first, for example with helm template."});
        prepared += with_quoted_template(line.substr(0, line.find_last_not_of(" \t") + 1)) + '\n';
        ++number;
    }
    return scenario::parse_yaml_trees(prepared, scenario::Author::other_program);
}

}  // namespace

const YamlNode& YamlNode::operator[](std::string_view name) const {
    static const YamlNode missing;
    if (type != Type::map) return missing;
    const auto found = std::find_if(children.rbegin(), children.rend(),
                                    [&](const YamlNode& child) { return child.key == name; });
    return found == children.rend() ? missing : *found;
}

bool is_json(std::string_view text) {
    const auto skip_blanks = [&] {
        text.remove_prefix(std::min(text.find_first_not_of(" \t\n"), text.size()));
    };
    for (skip_blanks(); comment_length(text) > 0; skip_blanks())
        text.remove_prefix(comment_length(text));
    if (!text.starts_with('{')) return false;
    text.remove_prefix(1);
    skip_blanks();
    // YAML's own flow maps can have an unquoted URL, which is no comment.
    return text.starts_with('"') || comment_length(text) > 0;
}

std::expected<std::vector<YamlNode>, SyntaxError> parse_yaml(std::string_view text) {
    scenario::Trees trees = is_json(text)
                                ? scenario::parse_json_trees(text, scenario::Author::other_program)
                                : parse_with_templates(text);
    if (!trees)
        return std::unexpected(SyntaxError{trees.error().place.line, trees.error().message});
    std::vector<YamlNode> documents;
    for (scenario::Node& tree : *trees) {
        const std::int32_t line = tree.place.line;
        documents.push_back(with_key(std::move(tree), "", line));
    }
    return documents;
}

Entries flatten(const YamlNode& node) {
    Entries entries;
    if (node.type == YamlNode::Type::map) flatten_into(node, "", entries);
    return entries;
}

}  // namespace brokerscope::sim::config_files
