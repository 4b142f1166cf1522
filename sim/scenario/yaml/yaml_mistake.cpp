#include "sim/scenario/yaml/yaml_mistake.h"

#include "sim/scenario/yaml/typing.h"
#include "sim/scenario/yaml/utf8.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace brokerscope::sim::scenario {
namespace {

constexpr std::size_t npos = std::string_view::npos;

bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; }
bool is_bracket(char c) { return c == '{' || c == '}' || c == '[' || c == ']'; }

std::string_view trimmed(std::string_view text) {
    while (!text.empty() && is_blank(text.front())) text.remove_prefix(1);
    while (!text.empty() && is_blank(text.back())) text.remove_suffix(1);
    return text;
}

/// `text` as a scalar in quotes.
std::string quoted(std::string_view text) {
    text = trimmed(text);
    if (text.size() > 60) return "\"...\"";
    if (text.find_first_of("\"\\") == npos) return fmt::format("\"{}\"", text);
    return text.contains('\'') ? "\"...\", with \\\" for a quote inside"
                               : fmt::format("'{}'", text);
}

/// Lines, words and quotes of a text, by position.
class Source {
public:
    explicit Source(std::string_view text) : text_(text) {}

    std::size_t size() const { return text_.size(); }
    char at(std::size_t i) const { return i < text_.size() ? text_[i] : '\n'; }
    std::string_view from(std::size_t i) const { return text_.substr(std::min(i, text_.size())); }
    std::string_view between(std::size_t from, std::size_t to) const {
        return text_.substr(from, to - from);
    }
    std::size_t line_end(std::size_t i) const { return std::min(text_.find('\n', i), size()); }
    std::size_t next_line(std::size_t i) const { return std::min(line_end(i) + 1, size()); }
    std::size_t column(std::size_t i) const {
        const std::size_t before = i == 0 ? npos : text_.rfind('\n', i - 1);
        return before == npos ? i : i - before - 1;
    }
    std::size_t line_number(std::size_t i) const {
        return static_cast<std::size_t>(std::ranges::count(text_.substr(0, i), '\n')) + 1;
    }
    std::size_t skip_spaces(std::size_t i) const {
        while (i < size() && (at(i) == ' ' || at(i) == '\t' || at(i) == '\r')) ++i;
        return i;
    }
    /// Nothing more but perhaps a comment stands in the line from `i` on.
    bool ends_at(std::size_t i) const {
        const std::size_t next = skip_spaces(i);
        return next >= size() || at(next) == '\n' || (at(next) == '#' && (next > i || next == 0));
    }
    /// The line from `i` on, without a comment and the spaces before it.
    std::string_view line_from(std::size_t i) const {
        const std::string_view line = between(i, line_end(i));
        return trimmed(line.substr(0, line.find(" #")));
    }
    bool is_item(std::size_t i) const { return at(i) == '-' && is_blank(at(i + 1)); }
    /// Where the colon behind a key stands, if the line has a key at `i`.
    std::size_t colon_behind_key(std::size_t i) const {
        if (at(i) == '"' || at(i) == '\'') {
            const std::size_t quote = text_.find(at(i), i + 1);
            if (quote >= line_end(i)) return npos;
            i = skip_spaces(quote + 1);
            return at(i) == ':' ? i : npos;
        }
        for (const std::size_t end = line_end(i); i < end; ++i) {
            if (at(i) == ':' && is_blank(at(i + 1))) return i;
            if (at(i) == '#' && i > 0 && is_blank(at(i - 1))) return npos;
        }
        return npos;
    }
    bool is_entry(std::size_t i) const { return is_item(i) || colon_behind_key(i) != npos; }

private:
    std::string_view text_;
};

/// Walks over a text as a parser does, and stops at what no parser can read.
class Finder {
public:
    explicit Finder(std::string_view text) : text_(text) {}

    std::optional<YamlMistake> find() {
        while (!found_ && at_ < text_.size()) line();
        return std::move(found_);
    }

private:
    void fail(std::size_t position, std::string message) {
        if (!found_) found_ = {position, std::move(message)};
    }

    /// One line that is not inside a value.
    void line() {
        std::size_t first = at_;
        while (text_.at(first) == ' ') ++first;
        const std::size_t column = first - at_;
        const std::size_t next = text_.next_line(at_);
        const bool is_mark = column == 0 && (text_.from(first).starts_with("---") ||
                                             text_.from(first).starts_with("..."));
        if (text_.ends_at(first) || text_.at(first) == '#' || is_mark) {
            at_ = next;
            return;
        }
        if (text_.at(first) == '\t') return tab(first);
        if (const TwinSign sign = twin_sign(text_.from(first));
            !sign.written.empty() && (sign.meant == " " || sign.meant.empty()))
            return fail(first, fmt::format("the indentation contains {}; use ordinary spaces",
                                           name_of(sign)));
        if (stands_right(first, column)) entry(first);
    }

    void tab(std::size_t first) {
        std::size_t lines = 0;
        for (std::size_t i = 0; i < text_.size(); i = text_.next_line(i)) {
            const std::size_t word = text_.skip_spaces(i);
            lines += !text_.ends_at(i) && text_.between(i, word).contains('\t') ? 1 : 0;
        }
        const std::string where = lines > 1 ? fmt::format(" (on {} lines)", lines) : "";
        fail(first,
             fmt::format("the indentation contains a tab{}; YAML allows only spaces", where));
    }

    /// A column in which entries begin, and whether they do so with a dash.
    struct Level {
        std::size_t column = 0;
        bool is_list = false;
    };

    /// Does the line at `first` begin where one may begin? A text that goes on is passed over.
    bool stands_right(std::size_t first, std::size_t column) {
        if (levels_.empty()) {
            levels_.push_back({column, text_.is_item(first)});
            return true;
        }
        const std::size_t above = levels_.back().column;
        if (column > above) {
            if (is_open_) return true;
            if (text_.is_entry(first)) too_deep(first, column, above);
            at_ = text_.next_line(first);
            return false;
        }
        is_open_ = false;
        while (!levels_.empty() && levels_.back().column > column) levels_.pop_back();
        if (levels_.empty() || levels_.back().column != column) {
            const std::string other =
                levels_.empty() ? "" : fmt::format(" or by {}", levels_.back().column);
            fail(first, fmt::format("this line is indented by {}, but the lines above by {}{}; "
                                    "align entries of the same level",
                                    column, above, other));
            return false;
        }
        if (!levels_.back().is_list || text_.is_item(first)) return true;
        fail(first,
             "the entries above are list items; start this line with \"- \", or indent it under "
             "the previous item");
        return false;
    }

    void too_deep(std::size_t first, std::size_t column, std::size_t above) {
        // `brokers 3` below `cluster:` was taken for a text, until another key came.
        if (loose_ != npos && text_.column(loose_) == column) return no_colon(loose_);
        fail(first, fmt::format("this line is indented by {}, but the line above, indented by {}, "
                                "already has a value; align entries of the same level",
                                column, above));
    }

    void entry(std::size_t first) {
        bool is_item = false;
        while (text_.is_item(first)) {
            enter(text_.column(first), true);
            first = text_.skip_spaces(first + 1);
            is_item = true;
            if (text_.ends_at(first)) return open(first);
        }
        const std::size_t colon = text_.colon_behind_key(first);
        if (text_.at(first) == '-' && colon != npos)
            return fail(first, fmt::format("a space is missing after the dash: write \"- {}\"",
                                           text_.between(first + 1, colon + 1)));
        const bool is_flow = text_.at(first) == '{' || text_.at(first) == '[';
        if (colon != npos && !is_flow) {
            enter(text_.column(first), false);
            return value(text_.skip_spaces(colon + 1));
        }
        if (!is_item && !is_open_ && !is_flow) return no_colon(first);
        if (!is_item && !is_flow) loose_ = first;
        value(first);
    }

    void enter(std::size_t column, bool is_list) {
        if (levels_.empty() || column > levels_.back().column) levels_.push_back({column, is_list});
    }

    void open(std::size_t at) {
        is_open_ = true;
        at_ = text_.next_line(at);
    }

    /// A line among keys that has none.
    void no_colon(std::size_t first) {
        const std::string_view line = text_.line_from(first);
        if (line.starts_with("//") || line.starts_with("/*"))
            return fail(first, "YAML comments start with #");
        if (line.starts_with("```"))
            return fail(first, "this is a Markdown code fence; remove it and the closing one");
        for (std::size_t i = 0; i < line.size(); ++i) {
            const TwinSign sign = twin_sign(line.substr(i));
            if (sign.meant == ":")
                return fail(first + i,
                            fmt::format("{}: write \"{}: {}\"", name_of(sign), line.substr(0, i),
                                        as_meant(line.substr(i + sign.written.size()))));
        }
        const std::size_t colon = line.find(':');
        if (colon == npos || colon + 1 >= line.size())
            return fail(first, fmt::format("\"{}\" has no colon; expected \"key: value\"",
                                           first_characters(line, 40)));
        const TwinSign behind = twin_sign(line.substr(colon + 1));
        fail(first + colon + 1,
             fmt::format("{} after the colon: write \"{}: {}\"",
                         behind.meant == " " ? name_of(behind) : "a space is missing",
                         line.substr(0, colon), as_meant(line.substr(colon + 1))));
    }

    /// A value that begins at `start`; afterwards `at_` is behind its lines.
    void value(std::size_t start) {
        if (text_.ends_at(start) || text_.at(start) == '#') return open(start);
        is_open_ = false;
        const char first = text_.at(start);
        if ((first == '&' || first == '!') && !is_blank(text_.at(start + 1))) {
            while (!is_blank(text_.at(start))) ++start;
            return value(text_.skip_spaces(start));
        }
        if (first == '|' || first == '>') {
            const bool is_header = text_.ends_at(start + 1) || !is_blank(text_.at(start + 1));
            return is_header && !text_.line_from(start).contains(' ') ? block(start)
                                                                      : begins_with_sign(start);
        }
        if (first == '{' || first == '[') return behind_brackets(start, brackets(start));
        if (first == '"' || first == '\'') return behind_quotes(start, quotes(start));
        plain(start);
    }

    /// Lines of text, all deeper than the key.
    void block(std::size_t start) {
        const std::size_t outer = outer_column();
        at_ = text_.next_line(start);
        while (at_ < text_.size()) {
            std::size_t first = at_;
            while (text_.at(first) == ' ') ++first;
            if (first - at_ <= outer && !text_.ends_at(first)) return;
            at_ = text_.next_line(at_);
        }
    }

    void plain(std::size_t start) {
        const std::string_view line = text_.line_from(start);
        const char first = line.front();
        if (text_.is_item(start))
            return fail(start, "a list must start on a new line below its key");
        const bool is_alias = first == '*' && line.substr(1).find_first_of(" *") == npos;
        if (std::string_view("@`%*&!").contains(first) && !is_alias) return begins_with_sign(start);
        if (line.contains(": ") || line.ends_with(':'))
            return fail(start, fmt::format("a value that contains a colon needs quotes: write {}",
                                           quoted(line)));
        at_ = text_.next_line(start);
    }

    void begins_with_sign(std::size_t start) {
        fail(start, fmt::format("a value that starts with \"{}\" needs quotes: write {}",
                                text_.at(start), quoted(text_.line_from(start))));
    }

    void behind_brackets(std::size_t start, std::size_t end) {
        if (found_) return;
        const std::size_t next = text_.skip_spaces(end);
        if (text_.at(next) == '}' || text_.at(next) == ']')
            return fail(next, fmt::format("unmatched \"{}\"; remove it", text_.at(next)));
        if (!text_.ends_at(end)) return begins_with_sign(start);
        at_ = text_.next_line(end);
    }

    void behind_quotes(std::size_t start, std::size_t end) {
        if (found_) return;
        if (!text_.ends_at(end)) return more_behind_quote(start, end);
        at_ = text_.next_line(end);
    }

    void more_behind_quote(std::size_t start, std::size_t end) {
        const bool is_double = text_.at(start) == '"';
        fail(end - 1, fmt::format("this quote ends the string, but more text follows; inside a "
                                  "string, write a quote as {}",
                                  is_double ? "\\\"" : "''"));
    }

    /// Does another entry begin at `first`, so that what was opened before it is still open?
    std::size_t outer_column() const { return levels_.empty() ? 0 : levels_.back().column; }
    bool is_outside(std::size_t first) const {
        return text_.column(first) <= outer_column() && text_.is_entry(first) &&
               !is_bracket(text_.at(first));
    }

    /// Behind the quote that closes the one at `start`.
    std::size_t quotes(std::size_t start) {
        const char quote = text_.at(start);
        for (std::size_t i = start + 1; i < text_.size(); ++i) {
            const char c = text_.at(i);
            if (c == '\n' && is_outside(text_.skip_spaces(i + 1))) break;
            if (c == '\\' && quote == '"') {
                if (!std::string_view("0abt\tnvfre \"/\\N_LPxuU\n\r").contains(text_.at(i + 1)))
                    fail(i, fmt::format("\"\\{0}\" is not a valid escape in double quotes: write "
                                        "\\\\{0}, or use single quotes",
                                        text_.at(i + 1)));
                ++i;
            } else if (c == quote && quote == '\'' && text_.at(i + 1) == quote) {
                ++i;
            } else if (c == quote) {
                return i + 1;
            }
        }
        fail(start, std::string(unclosed_quote_message));
        return text_.size();
    }

    /// What stands between two commas inside brackets.
    struct Part {
        std::size_t bracket = 0;    ///< where it opens
        std::size_t word = npos;    ///< where its text begins, since the last colon
        std::size_t closed = npos;  ///< behind a quote or bracket that ended its value
        std::size_t colon = npos;
    };

    /// Behind the bracket that closes the one at `start`.
    std::size_t brackets(std::size_t start) {
        std::vector<Part> parts;
        std::size_t i = start;
        while (i < text_.size() && !found_) {
            const char c = text_.at(i);
            if (c == '\n') {
                i = text_.skip_spaces(i + 1);
                if (is_outside(i)) break;
            } else if (is_blank(c)) {
                ++i;
            } else if (c == '#' && is_blank(text_.at(i - 1))) {
                i = text_.line_end(i);
            } else if (c == '{' || c == '[') {
                if (!parts.empty()) begin_nested(parts.back(), i);
                parts.push_back({.bracket = i++});
            } else if (c == '}' || c == ']') {
                close(parts.back(), i++);
                parts.pop_back();
                if (parts.empty()) return i;
                parts.back().closed = i;
            } else {
                i = inside(parts.back(), i);
            }
        }
        if (!found_)
            fail(parts.empty() ? start : parts.back().bracket,
                 fmt::format("this \"{}\" is never closed",
                             text_.at(parts.empty() ? start : parts.back().bracket)));
        return text_.size();
    }

    void begin_nested(Part& part, std::size_t at) {
        if (part.word == npos && part.closed == npos) {
            part.word = at;
            return;
        }
        needs_quotes(part, at);
    }

    void needs_quotes(const Part& part, std::size_t at) {
        // To the end of the value: the next comma or bracket that is not inside the text's own.
        std::size_t end = at;
        for (int depth = 0; end < text_.line_end(at); ++end) {
            const char c = text_.at(end);
            if (c == '{' || c == '[') ++depth;
            if ((c == '}' || c == ']') && --depth < 0) break;
            if (c == ',' && depth <= 0) break;
        }
        const std::size_t from = part.word == npos ? at : part.word;
        if (const TwinSign sign = twin_sign(text_.from(from)); sign.meant == "\"")
            return fail(from, fmt::format("{}: write an ordinary \"", name_of(sign)));
        const char sign = text_.at(at);
        fail(from, fmt::format("a value that contains {} needs quotes: write {}",
                               sign == ':'   ? "a colon"
                               : sign == '?' ? "a question mark and is inside brackets"
                                             : "brackets",
                               quoted(text_.between(from, end))));
    }

    void close(const Part& part, std::size_t at) {
        const char opened = text_.at(part.bracket);
        const char wanted = opened == '{' ? '}' : ']';
        if (text_.at(at) != wanted)
            fail(at, fmt::format("\"{}\" does not match the \"{}\" on line {}: write \"{}\"",
                                 text_.at(at), opened, text_.line_number(part.bracket), wanted));
    }

    /// A comma, a colon, a text in quotes or a piece of one without.
    std::size_t inside(Part& part, std::size_t i) {
        const char c = text_.at(i);
        if (c == ',') {
            part = {.bracket = part.bracket};
            return i + 1;
        }
        const char next = text_.at(i + 1);
        if (c == ':' && (is_blank(next) || next == ',' || is_bracket(next) || part.closed == i)) {
            if (part.colon != npos) second_colon(part, i);
            part = {.bracket = part.bracket, .colon = i};
            return i + 1;
        }
        if (part.closed != npos) {
            if (text_.at(part.closed - 1) == '"' || text_.at(part.closed - 1) == '\'')
                more_behind_quote(part.closed - 1, part.closed);
            else
                needs_quotes(part, i);
            return i;
        }
        // YAML allows it, and yaml-cpp ends the text there.
        if (c == '?' && part.word != npos) {
            needs_quotes(part, i);
            return i;
        }
        if (part.word == npos) {
            part.word = i;
            if (c == '"' || c == '\'') return part.closed = quotes(i);
        }
        return i + 1;
    }

    /// `{count: 10 every: 10ms}`, `{title: Loss: the hard way}`.
    void second_colon(const Part& part, std::size_t colon) {
        const std::size_t from = part.word == npos ? part.colon + 1 : part.word;
        const std::string_view text = text_.between(from, colon);
        for (std::size_t i = 0; i < text.size(); ++i)
            if (const TwinSign sign = twin_sign(text.substr(i)); sign.meant == ",")
                return fail(from + i, fmt::format("{}: write \", \"", name_of(sign)));
        const std::size_t blank = text.find_last_of(" \n\t");
        if (blank == npos) return needs_quotes(part, colon);
        fail(from + blank + 1,
             fmt::format(
                 "a comma is missing before \"{}\", or the value with the colon needs quotes",
                 text.substr(blank + 1)));
    }

    Source text_;
    std::size_t at_ = 0;         ///< the line that is looked at next
    std::vector<Level> levels_;  ///< around it, from the outermost
    bool is_open_ = false;       ///< the entry above has no value yet
    std::size_t loose_ = npos;   ///< the last text that stands alone in its line, below its key
    std::optional<YamlMistake> found_;
};

}  // namespace

std::optional<YamlMistake> find_yaml_mistake(std::string_view text) { return Finder(text).find(); }

}  // namespace brokerscope::sim::scenario
