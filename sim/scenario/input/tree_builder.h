#pragma once
// Makes trees from a parser's events. Internal to this module.
//
// Aliases are only counted at first, so a file whose aliases multiply is refused before anything is
// copied.

#include "sim/scenario/input/tree.h"

#include <map>
#include <optional>

namespace brokerscope::sim::scenario {

class TreeBuilder {
public:
    explicit TreeBuilder(Author author) : author_(author) {}

    void begin_document(Place place);
    /// `node` is a scalar or null.
    void add(Node node, std::string_view anchor = {});
    void add_alias(Place place, std::string_view anchor);
    void begin(Node::Kind kind, Place place, std::string_view anchor = {});
    void end();

    /// Only the first error counts. After it, the parser must stop.
    void fail(Place place, std::string message);
    bool has_failed() const { return error_.has_value(); }

    Trees finish() &&;

private:
    /// A node whose children and alias are still indexes.
    struct Draft {
        Node node;
        std::vector<std::size_t> children = {};  ///< of a map: key, value, key, value
        std::optional<std::size_t> alias_of = {};
        std::size_t expanded_bytes = 0;
        std::size_t expanded_depth = 1;
        bool is_open = true;
    };

    std::size_t open(Node node, std::string_view anchor);
    void close(std::size_t index);
    void check_depth(const Draft& draft);
    Node expand(std::size_t index);
    void expand_entries(const Draft& draft, Node& map);

    Author author_;
    std::vector<Draft> drafts_;
    std::vector<std::size_t> roots_;
    std::vector<std::size_t> open_;  ///< the maps and lists around the next node
    std::map<std::string, std::size_t, std::less<>> anchors_;
    std::size_t copied_bytes_ = 0;
    std::optional<Diagnostic> error_;
};

/// Finds the places of byte offsets. It is quick if they come in ascending order.
class TextCursor {
public:
    TextCursor(std::string_view text, std::int32_t source) : text_(text), place_{1, 1, source} {}

    Place place_at(std::size_t offset);
    /// The byte offset of the character with this index.
    std::size_t offset_of(std::size_t character);

private:
    void rewind();
    void advance();

    std::string_view text_;
    Place place_;
    std::size_t offset_ = 0;
    std::size_t character_ = 0;
};

}  // namespace brokerscope::sim::scenario
