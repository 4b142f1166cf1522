#pragma once
// YAML and JSON as a tree in which every value knows its place. Scenarios, lessons and audited
// files are all parsed here. Aliases and merge keys are expanded.

#include "sim/scenario/input/place.h"

#include <cstddef>
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

struct Entry;

struct Node {
    enum class Kind : std::uint8_t { null, scalar, sequence, map };
    Kind kind = Kind::null;
    bool plain = true;  ///< a scalar without quotes
    Place place;
    std::string scalar;
    std::vector<Node> items;
    std::vector<Entry> entries;           ///< merged ones first, then in the order of the file
    std::vector<std::size_t> folds = {};  ///< the spaces in `scalar` that replace line breaks

    const Node* find(std::string_view key) const;
    Node* find(std::string_view key);
    /// Sets or replaces the entry `key`; returns its value.
    Node& put(std::string_view key, Place key_place, Node value);
    void remove(std::string_view key);
};

struct Entry {
    std::string key;
    Place place;
    Node value;
};

/// Who wrote a text, which decides how strictly it is read.
enum class Author : std::uint8_t {
    /// One document, without tags or repeated keys.
    user,
    /// Likewise, but it has run before, so an unclosed quote or a control character is no error.
    earlier_release,
    /// A file for another program, which may allow any of these, and comments in JSON.
    other_program,
    /// Our own writer. Its text can exceed the limits although the user's file did not.
    writer,
};

/// One tree for each document, or the first error. No error but that of a repeated key or a tag
/// quotes the text, which may hold secrets.
using Trees = std::expected<std::vector<Node>, Diagnostic>;

/// `text` comes from `decode_text`, and `source` goes into every place.
Trees parse_yaml_trees(std::string_view text, Author author, std::int32_t source = 0);
Trees parse_json_trees(std::string_view text, Author author, std::int32_t source = 0);

}  // namespace brokerscope::sim::scenario
