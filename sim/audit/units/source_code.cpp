#include "sim/audit/units/source_code.h"

#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>

#include <span>

namespace brokerscope::sim::config_files {

namespace {

using core::ConfigRole;

/// Lists are separated by spaces. Keys and words are as `dotted_words` gives them.
struct CodeSetting {
    ConfigRole role;
    std::string_view name;
    std::string_view keys;
    std::string_view safe;     ///< Kafka's value, and then the literals that mean as much
    std::string_view unsafe;   ///< `literal:value:safe literal`
    bool has_numbers = false;  ///< any other number is safe
};

constexpr auto code_settings = std::to_array<CodeSetting>({
    {ConfigRole::producer, "acks", "acks required.acks request.required.acks",
     "all -1 wait.for.all require.all all.isracks",
     "0:0:-1 1:1:-1 none:0:All leader:1:All no.response:0:WaitForAll wait.for.local:1:WaitForAll "
     "require.none:0:RequireAll require.one:1:RequireAll no.ack:0:AllISRAcks "
     "leader.ack:1:AllISRAcks"},
    {ConfigRole::producer, "enable.idempotence", "enable.idempotence idempotent", "true",
     "false:false:true"},
    {ConfigRole::consumer, "auto.offset.reset",
     "auto.offset.reset offset.reset offsets.initial start.offset consume.reset.offset",
     "earliest smallest beginning offset.oldest first.offset at.start",
     "latest:latest:earliest largest:latest:smallest offset.newest:latest:OffsetOldest "
     "last.offset:latest:FirstOffset at.end:latest:AtStart"},
    {ConfigRole::consumer, "auto.offset.reset", "from.beginning", "earliest true",
     "false:latest:true"},
    {ConfigRole::consumer, "enable.auto.commit", "enable.auto.commit", "false", "true:true:false"},
    {ConfigRole::consumer, "enable.auto.offset.store", "enable.auto.offset.store", "false",
     "true:true:false"},
    {ConfigRole::topic, "replication.factor", "replication.factor replicas", "3 -1", "1:1:3", true},
    {ConfigRole::topic, "min.insync.replicas", "min.insync.replicas min.in.sync.replicas", "2",
     "1:1:2", true},
    {ConfigRole::topic, "unclean.leader.election.enable", "unclean.leader.election.enable", "false",
     "true:true:false"},
});

struct Token {
    enum class Kind : std::uint8_t { word, text, sign };
    Kind kind = Kind::sign;
    std::string_view text;  ///< of a string: without its quotes
    std::int32_t line = 0;

    bool is(std::string_view sign) const { return kind != Kind::text && text == sign; }
};
using Tokens = std::span<const Token>;

/// Of the string at the start of `text`, with its quotes. An apostrophe without a partner on its
/// line, such as a lifetime in Rust, is 1.
std::size_t string_length(std::string_view text) {
    const bool is_long = text.starts_with("\"\"\"") || text.starts_with("'''");
    const std::string_view quote = text.substr(0, is_long ? 3 : 1);
    for (std::size_t i = quote.size(); i < text.size(); i += text[i] == '\\' ? 2 : 1) {
        if (text.substr(i).starts_with(quote)) return i + quote.size();
        if (text[i] == '\n' && !is_long && quote != "`") break;
    }
    return 1;
}

bool is_quote(char c) { return c == '"' || c == '\'' || c == '`'; }

std::vector<Token> tokens_of(std::string_view code, bool is_script) {
    const auto is_word = [&](const char& c) {
        return is_alphanumeric({&c, 1}, is_script ? "_.-$" : "_$");
    };
    std::vector<Token> all;
    for (std::int32_t line = 1; !code.empty();) {
        const bool is_negative = code.starts_with("-1");
        const auto word = static_cast<std::size_t>(
            std::ranges::find_if_not(code.substr(is_negative ? 1 : 0), is_word) - code.begin());
        // In a script, quotes often enclose a whole command.
        const std::size_t quoted = is_quote(code[0]) && !is_script ? string_length(code) : 1;
        std::size_t length = std::max(word, quoted);
        if (is_one_of(code.substr(0, 2), {"==", "!=", "=>", "->", ":=", "::"})) length = 2;
        if (quoted > 1)
            all.push_back({Token::Kind::text, code.substr(1, length - 2), line});
        else if (!trim(code.substr(0, 1)).empty() && code[0] != '\n' && !is_quote(code[0]))
            all.push_back(
                {word > 0 ? Token::Kind::word : Token::Kind::sign, code.substr(0, length), line});
        line += static_cast<std::int32_t>(std::ranges::count(code.substr(0, length), '\n'));
        code.remove_prefix(length);
    }
    return all;
}

/// `acks` for `ACKS_CONFIG`, `"kafka.acks"` and `withAcks`.
std::string key_of(std::string_view text) {
    std::string key = dotted_words(text);
    if (key.ends_with(".config")) key.resize(key.size() - 7);
    for (const std::string_view start :
         {"with.", "set.", "spring.", "kafka.", "producer.", "consumer.", "properties.", "topic."})
        if (key.starts_with(start)) key.erase(0, start.size());
    return key;
}

/// The expression at the start of `rest`.
Tokens expression_at(Tokens rest) {
    int depth = 0;
    std::size_t size = 0;
    for (; size < rest.size() && size < 100; ++size) {
        const Token& token = rest[size];
        if (token.is("(") || token.is("[") || token.is("{")) ++depth;
        if ((token.is(")") || token.is("]") || token.is("}")) && depth-- == 0) break;
        const bool is_next_line = size > 0 && token.line > rest[size - 1].line &&
                                  token.kind != Token::Kind::sign && !token.is("if");
        if (depth == 0 && (token.is(",") || token.is(";") || is_next_line)) break;
    }
    return rest.first(size);
}

/// Its only token besides casts and qualifiers, as in `(short) 1` or `kgo.NewOffset().AtEnd()`.
const Token* literal_in(Tokens expression) {
    const Token* literal = nullptr;
    bool is_qualified = false;
    for (const Token& token : expression) {
        if (token.is("(") || token.is(")") ||
            (token.kind == Token::Kind::word &&
             is_one_of(token.text, {"short", "int16", "valueOf", "toString", "toShort", "new",
                                    "name", "toLowerCase", "lowercase"})))
            continue;
        const bool is_dot = token.is(".") || token.is("::");
        if (!is_dot && (token.kind == Token::Kind::sign || (literal != nullptr && !is_qualified)))
            return nullptr;
        is_qualified = is_dot;
        if (!is_dot) literal = &token;
    }
    return literal;
}

/// `Earliest` for `Latest`, and `EARLIEST` for `LATEST`.
std::string in_case_of(std::string_view old, std::string_view word) {
    if (old == lowercase(old)) return std::string(word);
    return old == uppercase(old) ? uppercase(word)
                                 : uppercase(word.substr(0, 1)).append(word.substr(1));
}

/// As in the declaration `acks: Int`.
bool is_type(Tokens expression) {
    const std::string first = lowercase(expression.front().text);
    return expression.front().kind == Token::Kind::word &&
           ((first == "boolean" && expression.size() == 1) ||
            is_one_of(first, {"string", "str", "int", "short", "number", "bool", "optional",
                              "union", "any", "literal", "i16", "i32"}));
}

class Scanner {
public:
    Scanner(const Document& code, bool imports_client)
        : code_(code),
          text_(without_comments(code)),
          is_script_(code.name.ends_with(".sh")),
          tokens_(tokens_of(text_, is_script_)),
          has_topics_(is_script_ ? text_.contains("kafka-topics")
                                 : imports_client && !lowercase(text_).contains("keyspace")) {}

    std::vector<Assignment> run() && {
        for (std::size_t i = 0; i < tokens_.size(); ++i) {
            const Token& token = tokens_[i];
            if (token.kind == Token::Kind::sign || token.text.size() > 80) continue;
            if (const std::size_t sign = token.text.find('=');
                token.kind == Token::Kind::text && sign != std::string_view::npos) {
                const Token value{token.kind, token.text.substr(sign + 1), token.line};
                if (const CodeSetting* setting = setting_for(key_of(token.text.substr(0, sign))))
                    add(*setting, token, {&value, 1});
            } else if (token.is("NewTopic") && at(i + 1).is("(") && has_topics_) {
                add_new_topic(i);
            } else if (const CodeSetting* setting = setting_at(i)) {
                add_if_assigned(*setting, i);
            }
        }
        return std::move(found_);
    }

private:
    /// An index that has wrapped around is outside too.
    const Token& at(std::size_t i) const {
        static const Token none{.text = ";"};
        return i < tokens_.size() ? tokens_[i] : none;
    }
    Tokens from(std::size_t i) const {
        return Tokens(tokens_).subspan(std::min(i, tokens_.size()));
    }

    const CodeSetting* setting_for(const std::string& key) const {
        for (const CodeSetting& one : code_settings)
            if (one.keys.contains(key) && std::ranges::count(tokens(one.keys), key) > 0 &&
                (one.role != ConfigRole::topic || has_topics_))
                return &one;
        return nullptr;
    }

    const CodeSetting* setting_at(std::size_t i) const {
        const std::string key =
            at(i).is("Initial") && at(i - 2).is("Offsets") ? "offsets.initial" : key_of(at(i).text);
        // Only Spring's TopicBuilder means a number by this word.
        if (key == "replicas" && !(at(i + 1).is("(") && text_.contains("TopicBuilder")))
            return nullptr;
        // Many programs have a variable of this name.
        if (key == "start.offset" && !text_.contains("kafka-go")) return nullptr;
        return setting_for(key);
    }

    /// Java's `new NewTopic(name, partitions, replicationFactor)`.
    void add_new_topic(std::size_t i) {
        std::size_t start = i + 2;
        for (int skipped = 0; skipped < 2; ++skipped) {
            start += expression_at(from(start)).size();
            if (!at(start++).is(",")) return;
        }
        const Tokens value = expression_at(from(start));
        if (!value.empty() && !at(start + 1).is("=") && !at(start).is("Optional"))
            add(*setting_for("replication.factor"), value.front(), value);
    }

    void add_if_assigned(const CodeSetting& setting, std::size_t i) {
        const Token& key = at(i);
        if (is_script_) {
            const std::size_t value = i + (at(i + 1).is("=") ? 2 : 1);
            if (key.text == lowercase(key.text) &&
                (value == i + 2 || key.text == "--replication-factor"))
                add(setting, key, from(value).first(std::min<std::size_t>(from(value).size(), 1)));
            return;
        }
        const bool is_name = key.kind == Token::Kind::text || key.text.ends_with("_CONFIG");
        const std::size_t sign = i + (is_name && at(i + 1).is("]") ? 2 : 1);
        const bool is_member = at(i - 1).is(".") && !at(i - 2).is("this") && !at(i - 2).is("self");
        const bool is_listed = at(i - 1).is("{") || at(i - 1).is(",") || at(i - 1).is("(");
        const Tokens value = expression_at(from(sign + 1));
        if (value.empty()) return;
        // Anything else declares, reads or copies a variable of the application's own.
        if (is_name            ? is_one_of(at(sign).text, {"=", ":", "=>", "->", "to", ","})
            : at(sign).is("(") ? is_member
            : at(sign).is("=") ? is_member || is_listed
                               : at(sign).is(":") && is_listed && !is_type(value))
            add(setting, key, value);
    }

    void add(const CodeSetting& setting, const Token& key, Tokens value) {
        const std::vector<std::string_view> safe = tokens(setting.safe);
        Assignment& one = found_.emplace_back(Assignment{
            setting.role,
            {std::string(setting.name), "", {code_.path, key.line, std::string(setting.name)}},
            "",
            std::string(safe.front())});
        const Token* literal = literal_in(value);
        if (literal == nullptr) return;
        const std::string word = literal->text == "-1" ? "-1" : dotted_words(literal->text);
        // A lowercase word is a variable, whatever its name.
        if (literal->kind == Token::Kind::word && !is_script_ && literal->text[0] >= 'a' &&
            !is_one_of(word, {"true", "false"}))
            return;
        if (std::ranges::count(safe, word) > 0 || (setting.has_numbers && to_count(word) > 1))
            one.setting.value = one.safe_value;
        for (const std::string_view row : tokens(setting.unsafe)) {
            const std::vector<std::string_view> parts = split(row, ':');
            if (parts[0] != word) continue;
            one.setting.value = parts[1];
            const bool is_quoted = literal->kind == Token::Kind::text || is_script_;
            one.safe_code = with_value(
                key, *literal,
                parts[2] == "-1" && is_quoted ? "all" : in_case_of(literal->text, parts[2]));
        }
        // A client rejects any other fixed text, so this is a list of names or a message.
        if (!one.is_literal() && literal->kind == Token::Kind::text &&
            !contains_any(literal->text, {"$", "{", "%"}) && setting.name != "auto.offset.reset")
            found_.pop_back();
    }

    /// The code from the key to the literal, and nothing else of a line that may have a password.
    std::string with_value(const Token& key, const Token& literal, const std::string& value) const {
        const auto place = [&](const Token& token) {
            return static_cast<std::size_t>(token.text.data() - text_.data());
        };
        const std::size_t start = place(key) - (key.kind == Token::Kind::text ? 1 : 0);
        std::string code = text_.substr(start, place(literal) - start) + value;
        if (literal.kind == Token::Kind::text) code += text_[place(literal) + literal.text.size()];
        if (text_.compare(place(literal) + literal.text.size(), 2, "()") == 0) code += "()";
        for (auto open = std::ranges::count(code, '(') - std::ranges::count(code, ')'); open > 0;
             --open)
            code += ')';
        return fmt::format("{}", fmt::join(tokens(code), " "));
    }

    const Document& code_;
    const std::string text_;
    const bool is_script_;
    const std::vector<Token> tokens_;
    const bool has_topics_;
    std::vector<Assignment> found_;
};

}  // namespace

std::string without_comments(const Document& code) {
    const bool has_hashes =
        is_one_of(code.name.substr(code.name.rfind('.') + 1), {"py", "rb", "sh", "ex", "exs"});
    std::string text = code.text;
    for (std::size_t at = 0; at < text.size();) {
        const std::string_view rest = std::string_view(text).substr(at);
        std::size_t length = 0;
        if (has_hashes ? rest.starts_with('#') : rest.starts_with("//"))
            length = rest.find('\n');
        else if (!has_hashes && rest.starts_with("/*"))
            length = std::min(rest.find("*/", 2), rest.size()) + 2;
        const std::size_t end = at + std::min(length, rest.size());
        if (length == 0) at += is_quote(rest[0]) ? string_length(rest) : 1;
        for (; at < end; ++at)
            if (text[at] != '\n') text[at] = ' ';
    }
    return text;
}

std::vector<Assignment> assignments_in(const Document& code, bool imports_client) {
    return Scanner(code, imports_client).run();
}

}  // namespace brokerscope::sim::config_files
