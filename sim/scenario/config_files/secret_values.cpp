#include "sim/scenario/config_files/secret_values.h"

#include "core/base/assert.h"
#include "core/base/printable.h"
#include "sim/scenario/config_files/secret_names.h"
#include "sim/scenario/config_files/text.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <deque>
#include <vector>

namespace brokerscope::sim::config_files {

namespace {

/// A shorter value is hidden only next to its name. Elsewhere it is more likely something else.
constexpr std::size_t known_bytes_min = 4;

/// The one group of each pattern is a secret, which may be in quotes.
std::deque<RE2> compile_secret_patterns(std::initializer_list<std::string_view> patterns) {
    RE2::Options options;
    options.set_case_sensitive(false);
    options.set_encoding(RE2::Options::EncodingLatin1);
    std::deque<RE2> compiled;
    for (const std::string_view pattern : patterns) {
        compiled.emplace_back(
            fmt::format(
                fmt::runtime(pattern),
                fmt::arg("name",
                         R"((?:passw(?:or)?d|passphrase|(?:\b|_)pass|pwd|secret|token|credentials?)"
                         R"(|user[_.-]?info|(?:api|access|account|private|secret)[_.-]?key))"),
                fmt::arg("value", R"(("[^"\n]+"|'[^'\n]+'|[^\s"';&]+))")),
            options);
        ASSERT(compiled.back().ok());
    }
    return compiled;
}

/// These mean a secret in any text.
const std::deque<RE2>& secret_statements() {
    static const std::deque<RE2> patterns = compile_secret_patterns({
        R"({name}={value})",
        R"({name}"\s*:\s*("[^"\n]+"))",
        R"(--[\w.-]*{name} +{value})",
        R"(://[^\s/:@]*:([^\s/]+)@)",
        R"(://[^\s/:@]+:(\d*[^\s\d/{{$"'][^\s"']*)@)",  // with a slash, and it is no port
        R"(https?://([^\s/:@]+)@)",
        R"((?:thin:|oci:|\bsqlplus (?:-\w+ )*)\w+/([^\s@]+)@)",
        R"(webhook\w*["']?[:=] *["']?https://[^\s/]+/([^\s"']+))",
        R"({name}["'][^<>\n]*\svalue=("[^"\n]+"|'[^'\n]+'))",
        R"(\b(?:sshpass|mongosh|sqlcmd|cqlsh) (?:[^\n|;&]*? )??-p +{value})",
        R"(\w:([^\s:]+)@(?:tcp|unix)\()",  // Go's MySQL driver
        R"(\s(?:-u|--user)[ =]["']?[^\s:"']+:([^\s"']+))",
        R"(authorization["']?[:=] *["']?\w+ +([^\s"']+))",
        R"(\b(?:mysql|mariadb)\w* (?:[^\n|;&]* )?(?-i:-p){value})",
        R"(\b(?:redis|valkey)-cli (?:[^\n|;&]* )?-a +{value})",
    });
    return patterns;
}

/// These do so only in a user's input. In a message, `password: expected` has no secret.
const std::deque<RE2>& secret_settings() {
    static const std::deque<RE2> patterns = compile_secret_patterns({
        R"({name}["']?[ \t]*[:=][ \t]*{value})",
        R"((?m)^[\w .-]*{name}[ \t]*[:=][ \t]*([^\r\n]*[^\s]))",
        R"({name}:[ \t]*[>|][-+]?\s+([^\r\n]*[^\s]))",              // a YAML block
        R"((?m)^[^\s:]+:(?:\d+|\*):[^\s:]+:[^\s:]+:([^\s]+)\r?$)",  // .pgpass
        R"({name}>([^<\n]+)</)",
        R"({name} +('[^'\n]+'))",
    });
    return patterns;
}

/// Such as `{password:app}`, `${DB_PASSWORD}`, or the words of a usage message.
bool stands_for_secret(std::string_view value) {
    return (value.starts_with('{') && value.ends_with('}')) || value.starts_with("${") ||
           value.starts_with("$(") ||
           (value.starts_with('$') && value == uppercase(value) &&
            is_alphanumeric(value.substr(1), "_")) ||
           value.starts_with("PASSWORD") || value.starts_with(hidden_value) ||
           is_one_of(lowercase(value), {"true", "false", "null", "none"});
}

/// The results are parts of `text`.
std::vector<std::string_view> secrets_in(std::string_view text, const std::deque<RE2>& patterns) {
    std::vector<std::string_view> found;
    for (const RE2& pattern : patterns)
        for (re2::StringPiece rest(text.data(), text.size()), match;
             RE2::FindAndConsume(&rest, pattern, &match);) {
            std::string_view value(match.data(), match.size());
            if (value.size() > 2 && (value[0] == '"' || value[0] == '\'') &&
                value.back() == value[0])
                value = value.substr(1, value.size() - 2);
            if (!stands_for_secret(value)) found.push_back(value);
        }
    return found;
}

/// Where `text` has `value` as a word of its own, or its start before a report's ellipsis.
void find_known_value(std::string_view text, std::string_view value,
                      std::vector<std::string_view>& found) {
    // Nothing else has so long a value in it by chance.
    constexpr std::size_t distinct_bytes = 10;
    const auto joins = [&](std::size_t at) {
        return value.size() < distinct_bytes && at < text.size() &&
               is_alphanumeric(text.substr(at, 1), "_");
    };
    const std::string_view start = value.substr(0, known_bytes_min);
    for (std::size_t at = text.find(start); at != text.npos; at = text.find(start, at + 1)) {
        const std::string_view rest = text.substr(at);
        const auto length =
            static_cast<std::size_t>(std::ranges::mismatch(rest, value).in1 - rest.begin());
        const bool is_whole = length == value.size() && !joins(at + length);
        if (!joins(at - 1) && (is_whole || rest.substr(length).starts_with("…")))
            found.push_back(rest.substr(0, length));
    }
}

}  // namespace

void Secrets::add(std::string_view value) {
    if (value.size() < known_bytes_min || stands_for_secret(value)) return;
    values_.emplace(value);
    values_.insert(core::printable(value));
}

void Secrets::add_variable(std::string_view name, std::string_view value) {
    const std::string words = "." + dotted_words(name) + ".";
    if (is_one_of(name, {"PWD", "OLDPWD"}) || contains_any(words, {".file.", ".path.", ".dir."}))
        return;
    find_in(value);
    // A user's name or a SASL mechanism is no secret where it stands alone. A key is long.
    constexpr std::size_t key_bytes_min = 12;
    if ((words.contains("webhook") && value.starts_with("https://")) ||
        contains_any(words, {"passw", ".pass.", "passphrase", "pwd", "secret", ".token.", "api.key",
                             "apikey", "credential"}) ||
        (is_secret_name(name) && value.size() >= key_bytes_min && !value.starts_with('/') &&
         !contains_any(words, {"mechanism", "protocol"})))
        add(value);
}

void Secrets::find_in(std::string_view text) {
    for (const std::deque<RE2>* patterns : {&secret_statements(), &secret_settings()})
        for (const std::string_view value : secrets_in(text, *patterns)) add(value);
}

std::string Secrets::hide(std::string_view text) const {
    std::vector<std::string_view> found = secrets_in(text, secret_statements());
    for (const std::string& value : values_) find_known_value(text, value, found);
    std::ranges::sort(found, {}, [](std::string_view part) { return part.data(); });
    std::string shown;
    std::size_t done = 0;
    for (const std::string_view part : found) {
        const auto start = static_cast<std::size_t>(part.data() - text.data());
        if (start >= done) shown.append(text.substr(done, start - done)).append(hidden_value);
        done = std::max(done, start + part.size());
    }
    return shown.append(text.substr(done));
}

}  // namespace brokerscope::sim::config_files
