// YAML, parsed by libyaml. See tree.h.

#include "core/base/assert.h"
#include "sim/scenario/input/punctuation.h"
#include "sim/scenario/input/scalar_source.h"
#include "sim/scenario/input/tree_builder.h"

#include <fmt/format.h>
#include <re2/re2.h>
#include <yaml.h>

#include <algorithm>

namespace brokerscope::sim::scenario {
namespace {

constexpr std::string_view unclosed_quote =
    "this quote is never closed; add the closing quote, and indent any continuation lines";

std::string_view view_of(const yaml_char_t* text) {
    return text == nullptr ? std::string_view() : reinterpret_cast<const char*>(text);
}

/// YAML allows tabs in a blank line and before a comment, but libyaml does not.
std::string without_idle_tabs(std::string text) {
    for (std::size_t start = 0; start < text.size();) {
        const std::size_t first = std::min(text.find_first_not_of(" \t", start), text.size());
        if (first == text.size() || std::string_view("#\r\n").contains(text[first]))
            text.replace(start, first - start, first - start, ' ');
        start = std::min(text.find('\n', first), text.size()) + 1;
    }
    return text;
}

class YamlParser {
public:
    YamlParser(std::string_view text, Author author, std::int32_t source)
        : text_(text), author_(author), source_(source), cursor_(text, source), builder_(author) {
        const int is_ready = yaml_parser_initialize(&parser_);
        ASSERT(is_ready != 0, "there is memory for libyaml's buffers");
        yaml_parser_set_encoding(&parser_, YAML_UTF8_ENCODING);
        yaml_parser_set_input_string(&parser_, reinterpret_cast<const yaml_char_t*>(text.data()),
                                     text.size());
    }
    YamlParser(const YamlParser&) = delete;
    YamlParser& operator=(const YamlParser&) = delete;
    ~YamlParser() { yaml_parser_delete(&parser_); }

    Trees parse() && {
        for (bool is_over = false; !is_over && !builder_.has_failed();) {
            yaml_event_t event;
            if (yaml_parser_parse(&parser_, &event) == 0) {
                report_error();
                break;
            }
            take(event);
            is_over = event.type == YAML_STREAM_END_EVENT;
            last_ = event.start_mark;
            yaml_event_delete(&event);
        }
        return std::move(builder_).finish();
    }

private:
    Place place_of(const yaml_mark_t& mark) const {
        return {static_cast<std::int32_t>(mark.line + 1),
                static_cast<std::int32_t>(mark.column + 1), source_};
    }

    void take(const yaml_event_t& event) {
        const Place place = place_of(event.start_mark);
        const auto& list = event.data.sequence_start;
        const auto& map = event.data.mapping_start;
        switch (event.type) {
            case YAML_DOCUMENT_START_EVENT: return builder_.begin_document(place);
            case YAML_ALIAS_EVENT:
                return builder_.add_alias(place, view_of(event.data.alias.anchor));
            case YAML_SCALAR_EVENT: return add_scalar(event);
            case YAML_SEQUENCE_START_EVENT:
                return begin(Node::Kind::sequence, place, list,
                             list.style == YAML_BLOCK_SEQUENCE_STYLE);
            case YAML_MAPPING_START_EVENT:
                return begin(Node::Kind::map, place, map, map.style == YAML_BLOCK_MAPPING_STYLE);
            case YAML_SEQUENCE_END_EVENT:
            case YAML_MAPPING_END_EVENT: entry_columns_.pop_back(); return builder_.end();
            default: return;
        }
    }

    void begin(Node::Kind kind, Place place, const auto& start, bool is_block) {
        check_tag(place, start.tag);
        // With an anchor, the place is that of the anchor, and not that of the first entry.
        entry_columns_.push_back(is_block && start.anchor == nullptr
                                     ? static_cast<std::size_t>(place.column - 1)
                                     : entry_columns_.back());
        builder_.begin(kind, place, view_of(start.anchor));
    }

    void add_scalar(const yaml_event_t& event) {
        const auto& scalar = event.data.scalar;
        Node node{.kind = Node::Kind::scalar,
                  .plain = scalar.style == YAML_PLAIN_SCALAR_STYLE,
                  .place = place_of(event.start_mark),
                  .scalar = {reinterpret_cast<const char*>(scalar.value), scalar.length}};
        check_tag(node.place, scalar.tag);
        const std::string& text = node.scalar;
        if (node.plain && scalar.tag == nullptr &&
            (text.empty() || text == "~" || text == "null" || text == "Null" || text == "NULL")) {
            node = {.place = node.place};
        } else if (event.end_mark.line > event.start_mark.line) {
            const std::size_t start =
                scalar_start(text_, cursor_.offset_of(event.start_mark.index));
            // libyaml lets any later quote close it, which would hide the entries in between.
            if (author_ == Author::user && is_unclosed_quote(text_, start, entry_columns_.back()))
                builder_.fail(cursor_.place_at(start), std::string(unclosed_quote));
            node.folds = find_folds(text_, start, text);
        }
        if (author_ == Author::user && node.plain) check_hidden_key(node);
        builder_.add(std::move(node), view_of(scalar.anchor));
    }

    /// `{group.id: a，acks：1}` is valid YAML, in which the second key is part of the first value.
    void check_hidden_key(const Node& node) {
        if (!node.scalar.contains("，")) return;
        static const RE2 key(R"(^[!-~]+， *[a-z][a-z._-]*[:：])");
        if (RE2::PartialMatch(node.scalar, key))
            builder_.fail(node.place,
                          "this value contains \"，\" (a full-width comma) and another "
                          "key; write \", \" and \": \", or quote the value");
    }

    void check_tag(Place place, const yaml_char_t* tag) {
        if (tag != nullptr && view_of(tag) != "!" && author_ != Author::other_program)
            builder_.fail(
                place, fmt::format("YAML tags are not supported; remove the tag {}", view_of(tag)));
    }

    void report_error() {
        const std::string_view problem =
            parser_.problem != nullptr ? parser_.problem : "out of memory";
        if (parser_.error == YAML_READER_ERROR)
            return builder_.fail(
                cursor_.place_at(parser_.problem_offset),
                problem.starts_with("control")
                    ? fmt::format("found a control character (0x{0:02x}); in a value, write it as "
                                  "\\x{0:02x} inside double quotes",
                                  parser_.problem_value)
                    : "invalid UTF-8; save the file as UTF-8");
        if (problem == "found unexpected end of stream")
            return builder_.fail(place_of(parser_.context_mark), std::string(unclosed_quote));
        const Place place = place_of(parser_.problem_mark);
        const std::size_t offset = cursor_.offset_of(parser_.problem_mark.index);
        if (offset == text_.size())
            return builder_.fail(place_of(last_),
                                 fmt::format("invalid YAML: {} after this, at the end", problem));
        if (text_.substr(offset).starts_with('\t'))
            return builder_.fail(place, "invalid YAML: indent with spaces, not tabs");
        builder_.fail(place, fmt::format("invalid YAML: {}{}{}", problem, context(), hint(offset)));
    }

    /// The parser often gives up a line or more after the mistake.
    std::string context() const {
        const bool has_own = parser_.context != nullptr;
        const yaml_mark_t& start = has_own ? parser_.context_mark : last_;
        if (start.line >= parser_.problem_mark.line) return {};
        return fmt::format(" {} from line {}", has_own ? parser_.context : "after the value",
                           place_of(start).line);
    }

    std::string hint(std::size_t offset) {
        // The cause is between the last value that could be read and the end of this line.
        const std::size_t end = std::min(text_.find('\n', offset), text_.size());
        const std::size_t start = std::min(cursor_.offset_of(last_.index - last_.column), end);
        if (const auto sign = find_foreign_sign(text_.substr(start, end - start)))
            return fmt::format("; line {} contains {}", cursor_.place_at(start + sign->offset).line,
                               sign->name);
        const bool is_reserved = offset < end && std::string_view(":{[@").contains(text_[offset]);
        return is_reserved && last_.line == parser_.problem_mark.line
                   ? fmt::format("; a value with \"{}\" here needs quotes", text_[offset])
                   : "";
    }

    std::string_view text_;
    Author author_;
    std::int32_t source_;
    TextCursor cursor_;
    TreeBuilder builder_;
    yaml_parser_t parser_{};
    yaml_mark_t last_{};
    /// Where the entries of each open map or list start; in flow style, those of the one around it.
    std::vector<std::size_t> entry_columns_{0};
};

}  // namespace

Trees parse_yaml_trees(std::string_view text, Author author, std::int32_t source) {
    std::string prepared = without_idle_tabs(std::string(text));
    if (author == Author::other_program || author == Author::earlier_release) {
        // Comments in a legacy encoding decode to these, which libyaml rejects or breaks lines at.
        static const RE2 controls(R"([\x{7f}-\x{9f}\x{2028}\x{2029}])");
        RE2::GlobalReplace(&prepared, controls, "?");
    }
    Trees trees = YamlParser(prepared, author, source).parse();
    // Earlier releases let an unclosed quote take the rest of the text.
    if (author == Author::earlier_release)
        for (const char quote : {'"', '\''})
            if (!trees && trees.error().message == unclosed_quote)
                trees = YamlParser(prepared + quote, author, source).parse();
    return trees;
}

}  // namespace brokerscope::sim::scenario
