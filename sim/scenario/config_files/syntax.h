#pragma once
// The two syntaxes of configuration files: Java properties and YAML. Internal to this module.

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

/// A YAML node, with aliases and merge keys resolved.
struct YamlNode {
    enum class Type : std::uint8_t { null, scalar, list, map };
    Type type = Type::null;
    std::string key;   ///< in the parent map
    std::string text;  ///< of a scalar
    std::int32_t line = 0;
    std::vector<YamlNode> children;

    /// The last child with this key, or a null node.
    const YamlNode& operator[](std::string_view name) const;
    bool exists() const { return type != Type::null; }
};

struct YamlFile {
    std::vector<YamlNode> documents;
    std::size_t tab_width = 0;  ///< nonzero if tabs were used for indentation
};

/// Also accepts tabs as indentation, and unquoted `@name@` and `{{ name }}` as values.
std::expected<YamlFile, SyntaxError> parse_yaml(std::string_view text);

/// The scalars below `node`, each with its dotted path. A list of scalars is joined with commas.
Entries flatten(const YamlNode& node);

}  // namespace brokerscope::sim::config_files
