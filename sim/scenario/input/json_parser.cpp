// JSON, parsed by nlohmann-json. See tree.h.

#include "sim/scenario/input/tree_builder.h"

#include <re2/re2.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <sstream>
#include <utility>

namespace brokerscope::sim::scenario {
namespace {

/// Receives the library's events. They have no places, so it watches how far the stream was read.
class JsonEvents {
public:
    JsonEvents(const std::string& text, Author author, std::int32_t source)
        : text_(text), stream_(text), cursor_(text, source), builder_(author) {}

    Trees parse(bool has_comments) && {
        nlohmann::json::sax_parse(stream_, this, nlohmann::json::input_format_t::json, true,
                                  has_comments);
        return std::move(builder_).finish();
    }

    bool null() { return add({.place = next_place()}); }
    bool boolean(bool value) { return add_scalar(value ? "true" : "false", true); }
    bool number_integer(std::int64_t value) { return add_scalar(std::to_string(value), true); }
    bool number_unsigned(std::uint64_t value) { return add_scalar(std::to_string(value), true); }
    bool number_float(double, const std::string& text) { return add_scalar(text, true); }
    bool string(std::string& value) { return add_scalar(std::move(value), false); }
    bool key(std::string& value) { return string(value); }
    bool binary(nlohmann::json::binary_t&) { return false; }
    bool start_object(std::size_t) { return begin(Node::Kind::map); }
    bool start_array(std::size_t) { return begin(Node::Kind::sequence); }
    bool end_object() { return end_array(); }
    bool end_array() {
        next_place();
        builder_.end();
        return true;
    }
    bool parse_error(std::size_t, const std::string&, const nlohmann::json::exception& error) {
        // The reason is between the position and a quotation from the text.
        static const RE2 pattern(" - ([^;:]*)");
        std::string reason = "a number is too large";
        RE2::PartialMatch(error.what(), pattern, &reason);
        builder_.fail(next_place(), "invalid JSON: " + reason);
        return false;
    }

private:
    /// Where the token that was just read starts. No token spans lines.
    Place next_place() {
        const auto left = std::max<std::streamsize>(stream_.rdbuf()->in_avail(), 0);
        const std::size_t end = text_.size() - static_cast<std::size_t>(left);
        const std::string_view read = text_.substr(read_, end - read_);
        // To end a number, the parser has read one more character, which may be a line break.
        const std::size_t line = read.substr(0, read.size() - 1).rfind('\n') + 1;  // npos + 1 is 0
        const std::size_t start = std::min(read.find_first_not_of(" \t,:", line), read.size());
        return cursor_.place_at(std::exchange(read_, end) + start);
    }

    bool add(Node node) {
        builder_.add(std::move(node));
        return true;
    }
    bool add_scalar(std::string text, bool is_plain) {
        return add({.kind = Node::Kind::scalar,
                    .plain = is_plain,
                    .place = next_place(),
                    .scalar = std::move(text)});
    }
    bool begin(Node::Kind kind) {
        builder_.begin(kind, next_place());
        return !builder_.has_failed();
    }

    std::string_view text_;
    std::istringstream stream_;
    TextCursor cursor_;
    TreeBuilder builder_;
    std::size_t read_ = 0;  ///< the end of the previous token
};

}  // namespace

Trees parse_json_trees(std::string_view text, Author author, std::int32_t source) {
    std::string json(text);
    const bool is_lenient = author == Author::other_program;
    if (is_lenient) {
        // .NET allows a comma after the last entry, and the library does not.
        static const std::string comment = R"(//[^\n]*\n|/\*[^*]*\*+(?:[^/*][^*]*\*+)*/)";
        static const RE2 last_commas(R"(("(?:[^"\\]|\\.)*"|)" + comment + R"()|,((?:\s|)" +
                                     comment + R"()*[}\]]))");
        RE2::GlobalReplace(&json, last_commas, R"(\1\2)");
    }
    return JsonEvents(json, author, source).parse(is_lenient);
}

}  // namespace brokerscope::sim::scenario
