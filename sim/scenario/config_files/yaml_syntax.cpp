#include "sim/scenario/config_files/syntax.h"
#include "sim/scenario/config_files/text.h"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <map>
#include <set>
#include <sstream>

namespace brokerscope::sim::config_files {
namespace {

constexpr std::size_t expanded_size_max = 64 << 20;
constexpr std::size_t documents_max = 10'000;
constexpr std::size_t yaml_depth_max = 100;

/// The memory that a copy of `node` needs, or more than the limit if it is nested too deeply.
std::size_t weight_of(const YamlNode& node, std::size_t depth) {
    if (depth > yaml_depth_max) return expanded_size_max + 1;
    std::size_t weight = sizeof(YamlNode) + node.key.size() + node.text.size();
    for (const YamlNode& child : node.children) weight += weight_of(child, depth + 1);
    return weight;
}

/// A map's own keys take precedence over merged ones, and an earlier merged map over a later one.
void resolve_merge_keys(YamlNode& map) {
    if (!map["<<"].exists()) return;
    std::vector<YamlNode> own;
    std::vector<YamlNode> sources;
    std::set<std::string> keys;
    for (YamlNode& child : map.children) {
        if (child.key != "<<") {
            keys.insert(child.key);
            own.push_back(std::move(child));
        } else if (child.type == YamlNode::Type::list) {
            for (YamlNode& source : child.children) sources.push_back(std::move(source));
        } else {
            sources.push_back(std::move(child));
        }
    }
    map.children.clear();
    for (YamlNode& source : sources)
        for (YamlNode& child : source.children)
            if (keys.insert(child.key).second) map.children.push_back(std::move(child));
    for (YamlNode& child : own) map.children.push_back(std::move(child));
}

class TreeBuilder final : public YAML::EventHandler {
public:
    std::vector<YamlNode> documents;

    bool is_too_large() const { return size_ > expanded_size_max; }

    void OnDocumentStart(const YAML::Mark&) override { anchors_.clear(); }
    void OnDocumentEnd() override {}
    void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        add({.line = mark.line + 1}, anchor);
    }
    void OnAlias(const YAML::Mark&, YAML::anchor_t anchor) override {
        const YamlNode& node = anchors_[anchor];  // null if the alias is inside its own anchor
        add(afford(node) ? node : YamlNode{}, YAML::NullAnchor);
    }
    void OnScalar(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                  const std::string& value) override {
        add({.type = YamlNode::Type::scalar, .text = value, .line = mark.line + 1}, anchor);
    }
    void OnSequenceStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value) override {
        open_.push_back({{.type = YamlNode::Type::list, .line = mark.line + 1}, anchor});
    }
    void OnSequenceEnd() override { close(); }
    void OnMapStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value) override {
        open_.push_back({{.type = YamlNode::Type::map, .line = mark.line + 1}, anchor});
    }
    void OnMapEnd() override {
        resolve_merge_keys(open_.back().node);
        close();
    }

private:
    struct Open {
        YamlNode node;
        YAML::anchor_t anchor = YAML::NullAnchor;
        std::optional<YamlNode> key;  ///< waiting for its value
    };

    bool afford(const YamlNode& node) {
        if (!is_too_large()) size_ += weight_of(node, open_.size());
        return !is_too_large();
    }

    void close() {
        Open done = std::move(open_.back());
        open_.pop_back();
        add(std::move(done.node), done.anchor);
    }

    void add(YamlNode node, YAML::anchor_t anchor) {
        if (anchor != YAML::NullAnchor && afford(node)) anchors_[anchor] = node;
        if (open_.empty()) {
            documents.push_back(std::move(node));
            return;
        }
        Open& parent = open_.back();
        if (parent.node.type == YamlNode::Type::map) {
            if (!parent.key) {
                parent.key = std::move(node);
                return;
            }
            node.key = parent.key->text;
            node.line = parent.key->line;
            parent.key.reset();
        }
        parent.node.children.push_back(std::move(node));
    }

    std::vector<Open> open_;
    std::map<YAML::anchor_t, YamlNode> anchors_;
    std::size_t size_ = 0;
};

std::string_view indentation_of(std::string_view line) {
    return line.substr(0, line.find_first_not_of(" \t"));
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

/// JSON is YAML, except for comments and the escapes of UTF-16 surrogates. Lines keep their
/// numbers.
std::string json_as_yaml(std::string_view text) {
    std::string yaml;
    for (bool is_quoted = false; !text.empty();) {
        const std::size_t comment = is_quoted ? 0 : comment_length(text);
        std::size_t length = is_quoted && text.front() == '\\' ? 2 : 1;
        if (comment > 0) {
            length = comment;
            yaml.append(static_cast<std::size_t>(std::ranges::count(text.substr(0, length), '\n')),
                        '\n');
        } else if (is_quoted && lowercase(text.substr(0, 4)) >= "\\ud8" &&
                   lowercase(text.substr(0, 4)) <= "\\udf") {
            length = 6;
            yaml += '?';
        } else {
            is_quoted = is_quoted != (text.front() == '"');
            yaml += text.substr(0, length);
        }
        text.remove_prefix(std::min(length, text.size()));
    }
    return yaml;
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
    const std::string converted = is_json(text) ? json_as_yaml(text) : "";
    const std::vector<std::string_view> lines = split(converted.empty() ? text : converted, '\n');
    std::string prepared;
    std::int32_t number = 0;
    for (const std::string_view line : lines) {
        ++number;
        const std::string_view content = trim(line);
        if (content.starts_with("{{") || content.starts_with("{%"))
            return std::unexpected(SyntaxError{
                number, "this is a template. Render it first, for example with helm template."});
        if (content.empty() || content.starts_with('#') || !converted.empty())
            prepared.append(indentation_of(line).size(), ' ');
        else if (line.starts_with('\t'))  // yaml-cpp would read some of these
            return std::unexpected(
                SyntaxError{number, "invalid YAML: indent with spaces, not tabs"});
        else
            prepared += indentation_of(line);
        prepared += with_quoted_template(content) + '\n';
    }
    std::istringstream stream(prepared);
    TreeBuilder builder;
    try {
        YAML::Parser parser(stream);
        // yaml-cpp returns empty documents without end for some malformed input.
        while (builder.documents.size() < documents_max && parser.HandleNextDocument(builder)) {
        }
    } catch (const YAML::Exception& error) {
        // After a colon, yaml-cpp quotes the file.
        return std::unexpected(SyntaxError{
            error.mark.line + 1, "invalid YAML: " + error.msg.substr(0, error.msg.find(':')) +
                                     ". Check the indentation and the quotes."});
    }
    if (builder.documents.size() >= documents_max)
        return std::unexpected(SyntaxError{0, "invalid YAML, or more than 10,000 documents"});
    if (builder.is_too_large())
        return std::unexpected(
            SyntaxError{0, "too large or too deep with its YAML aliases expanded"});
    return std::move(builder.documents);
}

Entries flatten(const YamlNode& node) {
    Entries entries;
    if (node.type == YamlNode::Type::map) flatten_into(node, "", entries);
    return entries;
}

}  // namespace brokerscope::sim::config_files
