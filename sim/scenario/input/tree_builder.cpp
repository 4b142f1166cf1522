#include "sim/scenario/input/tree_builder.h"

#include "core/base/assert.h"
#include "core/base/utf8.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace brokerscope::sim::scenario {
namespace {

constexpr std::size_t copied_bytes_max = 10 * (std::size_t{1} << 20);
/// What a node costs beside its text, so that tiny nodes are limited too.
constexpr std::size_t bytes_per_node = 8;

/// It bounds every recursion over a tree. Kubernetes' resource definitions are deep.
std::size_t nesting_max(Author author) { return author == Author::other_program ? 200 : 64; }

}  // namespace

void TreeBuilder::begin_document(Place place) {
    anchors_.clear();
    if (!roots_.empty() && author_ != Author::other_program)
        fail(place, "a scenario file must contain only one YAML document; remove this \"---\"");
}

void TreeBuilder::add(Node node, std::string_view anchor) { close(open(std::move(node), anchor)); }

void TreeBuilder::add_alias(Place place, std::string_view anchor) {
    const auto target = anchors_.find(anchor);
    if (target == anchors_.end())
        return fail(place,
                    "invalid YAML: no anchor above has the name of this alias; a value that "
                    "starts with * needs quotes");
    if (drafts_[target->second].is_open)
        return fail(place, "this alias refers to an anchor that contains it; write the value out");
    const std::size_t index = open({.place = place}, {});
    Draft& alias = drafts_[index];
    alias.alias_of = target->second;
    alias.expanded_bytes = drafts_[target->second].expanded_bytes;
    alias.expanded_depth = drafts_[target->second].expanded_depth;
    copied_bytes_ += alias.expanded_bytes;
    if (copied_bytes_ > copied_bytes_max)
        fail(place, fmt::format("the file is too large: its aliases copy more than {} MiB",
                                copied_bytes_max >> 20));
    check_depth(alias);
    close(index);
}

void TreeBuilder::begin(Node::Kind kind, Place place, std::string_view anchor) {
    const std::size_t index = open({.kind = kind, .place = place}, anchor);
    check_depth(drafts_[index]);
    open_.push_back(index);
}

void TreeBuilder::end() {
    ASSERT(!open_.empty(), "a parser ends only what it has begun");
    const std::size_t index = open_.back();
    open_.pop_back();
    close(index);
}

void TreeBuilder::fail(Place place, std::string message) {
    if (!error_) error_ = {place, std::move(message)};
}

Trees TreeBuilder::finish() && {
    std::vector<Node> trees;
    for (const std::size_t root : roots_)
        if (!error_) trees.push_back(expand(root));
    if (error_) return std::unexpected(*std::move(error_));
    return trees;
}

std::size_t TreeBuilder::open(Node node, std::string_view anchor) {
    const std::size_t bytes = bytes_per_node + node.scalar.size();
    drafts_.push_back({.node = std::move(node), .expanded_bytes = bytes});
    if (!anchor.empty()) anchors_[std::string(anchor)] = drafts_.size() - 1;
    return drafts_.size() - 1;
}

void TreeBuilder::close(std::size_t index) {
    Draft& draft = drafts_[index];
    draft.is_open = false;
    if (open_.empty()) return roots_.push_back(index);
    Draft& parent = drafts_[open_.back()];
    parent.children.push_back(index);
    parent.expanded_bytes += draft.expanded_bytes;
    parent.expanded_depth = std::max(parent.expanded_depth, draft.expanded_depth + 1);
}

void TreeBuilder::check_depth(const Draft& draft) {
    if (author_ != Author::writer && open_.size() + draft.expanded_depth > nesting_max(author_))
        fail(draft.node.place,
             fmt::format("the document is nested deeper than the limit of {} levels",
                         nesting_max(author_)));
}

Node TreeBuilder::expand(std::size_t index) {
    const Draft& draft = drafts_[index];
    Node node = draft.alias_of ? expand(*draft.alias_of) : draft.node;
    node.place = draft.node.place;  // a wrong value is reported where its alias is
    if (draft.node.kind == Node::Kind::map) {
        expand_entries(draft, node);
    } else {
        node.items.reserve(draft.children.size());
        for (const std::size_t child : draft.children) node.items.push_back(expand(child));
    }
    return node;
}

// A map's own keys take precedence over merged ones, and an earlier merged map over a later one.
void TreeBuilder::expand_entries(const Draft& draft, Node& map) {
    const bool is_strict = author_ != Author::other_program;
    std::map<std::string, std::int32_t> lines;
    std::vector<Node> sources;
    map.entries.reserve(draft.children.size() / 2);
    for (std::size_t i = 0; i + 1 < draft.children.size(); i += 2) {
        Node key = expand(draft.children[i]);
        Node value = expand(draft.children[i + 1]);
        if (key.plain && key.scalar == "<<") {
            if (value.kind == Node::Kind::sequence)
                std::ranges::move(value.items, std::back_inserter(sources));
            else
                sources.push_back(std::move(value));
            continue;
        }
        const auto [first, is_new] = lines.emplace(key.scalar, key.place.line);
        if (is_strict && key.kind != Node::Kind::scalar)
            fail(key.place, "a key must be a string, not a list, a map or null");
        if (is_strict && !is_new)
            fail(key.place,
                 fmt::format("duplicate key \"{}\", first used on line {}; remove one of them",
                             key.scalar, first->second));
        if (value.kind == Node::Kind::null) value.place = key.place;
        map.entries.push_back({std::move(key.scalar), key.place, std::move(value)});
    }
    std::vector<Entry> merged;
    for (Node& source : sources) {
        if (is_strict && source.kind != Node::Kind::map)
            fail(source.place, "a merge key (<<) needs a map, or a list of maps");
        for (Entry& entry : source.entries)
            if (lines.emplace(entry.key, entry.place.line).second)
                merged.push_back(std::move(entry));
    }
    map.entries.insert(map.entries.begin(), std::move_iterator(merged.begin()),
                       std::move_iterator(merged.end()));
}

Place TextCursor::place_at(std::size_t offset) {
    if (offset < offset_) rewind();
    while (offset_ < std::min(offset, text_.size())) advance();
    return place_;
}

std::size_t TextCursor::offset_of(std::size_t character) {
    if (character < character_) rewind();
    while (character_ < character && offset_ < text_.size()) advance();
    return offset_;
}

void TextCursor::rewind() { *this = TextCursor(text_, place_.source); }

void TextCursor::advance() {
    if (text_[offset_] == '\n')
        place_ = {place_.line + 1, 1, place_.source};
    else
        ++place_.column;
    offset_ += std::max<std::size_t>(core::utf8_character_length(text_.substr(offset_)), 1);
    ++character_;
}

}  // namespace brokerscope::sim::scenario
