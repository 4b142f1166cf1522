#pragma once
// A file after parsing, before anything is known about its meaning.

#include "sim/scenario/config_files/syntax.h"

#include <optional>

namespace brokerscope::sim::config_files {

inline constexpr std::size_t config_size_max = 8 << 20;

/// Its nodes and entries point to `path`, so it cannot move.
struct Document {
    enum class Syntax : std::uint8_t { properties, yaml, hcl, log, code, binary };

    /// `file_name` decides the syntax where the content does not. It is the end of `file_path`,
    /// unless the document is part of another file.
    Document(std::string file_path, std::string_view bytes, std::string_view file_name = {});
    Document(const Document&) = delete;
    Document& operator=(const Document&) = delete;

    Entries all_entries() const;
    /// The variables of an `.env` file, without `export`, quotes and comments.
    Entries variables() const;
    /// The first node, or a null node.
    const YamlNode& root() const;

    std::string path;
    std::string name;
    std::string text;
    Syntax syntax = Syntax::properties;
    std::vector<YamlNode> nodes;   ///< one for each YAML document
    std::vector<Entries> entries;  ///< likewise
    std::optional<SyntaxError> error;
    bool is_misencoded = false;  ///< see misencoded_text; it then counts as binary
    std::size_t number = 0;      ///< among several
    std::string config_map;      ///< the one that it is part of
};

bool is_source_code(std::string_view name);

}  // namespace brokerscope::sim::config_files
