#pragma once
// The syntaxes of configuration files: Java properties, YAML and HCL.

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::config_files {

struct Entry {
    std::string key;
    std::string value;
    std::int32_t line = 0;
    std::string_view file = {};  ///< empty: the one that is being read
    std::string written = {};    ///< the key in the file, if `key` is derived from it
    bool is_variable = false;    ///< of the environment, where `_` may also stand for a dash
    std::string leaf = {};       ///< in YAML and JSON: the part of the key that is on this line

    const std::string& spelling() const { return written.empty() ? key : written; }
};
using Entries = std::vector<Entry>;

/// The message quotes nothing from the file.
struct SyntaxError {
    std::int32_t line = 0;
    std::string message;
};

/// Parses as java.util.Properties.load does. A `#---` comment starts a new document, which means
/// something only to Spring.
std::expected<std::vector<Entries>, SyntaxError> parse_properties(std::string_view text);

/// A value of a configuration file, made from the parsed tree (input/tree.h) or from HCL. It also
/// knows its file, because patches and overlays put the values of several files into one tree.
struct YamlNode {
    enum class Type : std::uint8_t { null, scalar, list, map };
    Type type = Type::null;
    std::string key;   ///< in the parent map
    std::string text;  ///< of a scalar
    std::int32_t line = 0;
    std::vector<YamlNode> children;
    std::string_view file = {};
    std::string written = {};  ///< the key in the file, if a patch has moved the node to `key`

    /// The last child with this key, or a null node.
    const YamlNode& operator[](std::string_view name) const;
    bool exists() const { return type != Type::null; }
    Entry entry(std::string name) const {
        return {std::move(name), text, line, file, {}, false, written.empty() ? key : written};
    }
};

/// Whether the text is a JSON object. As in .NET, it may have comments.
bool is_json(std::string_view text);

/// Its documents. Also accepts unquoted `@name@` and `{{ name }}` as values.
std::expected<std::vector<YamlNode>, SyntaxError> parse_yaml(std::string_view text);

/// The scalars below `node`, each with its dotted path. A list of scalars is joined with commas.
Entries flatten(const YamlNode& node);

/// Terraform's native syntax. A block is a map with its type as the key, and its labels, joined by
/// dots, as the text. A reference is the scalar `${var.name}`, and any other expression `${…}`.
std::expected<YamlNode, SyntaxError> parse_hcl(std::string_view text);

}  // namespace brokerscope::sim::config_files
