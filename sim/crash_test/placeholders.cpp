#include "sim/crash_test/placeholders.h"

#include "core/base/shell_word.h"
#include "sim/platform/processes.h"

#include <algorithm>
#include <filesystem>
#include <span>
#include <utility>

namespace brokerscope::sim::crash_test {

namespace {

/// Follows a script far enough to know which quotes are open.
class Quoting {
public:
    void read(char c) {
        if (!platform::abilities().has_posix_shell) {
            // cmd.exe knows only double quotes.
            if (c == '"') open_ = open_.size() == 1 ? "(\"" : "(";
            return;
        }
        const char inner = open_.back();
        const char before = std::exchange(last_, c);
        if (inner == '\'' || inner == '#') {
            if (c == (inner == '#' ? '\n' : '\'')) open_.pop_back();
        } else if (before == '\\') {
            last_ = 'x';
        } else if (c == (inner == '(' ? ')' : inner) && open_.size() > 1) {
            open_.pop_back();
        } else if (c == '`' || (c == '(' && before == '$') ||
                   (inner != '"' && (c == '"' || c == '\'' || c == '(' ||
                                     (c == '#' && (before == ' ' || before == '\n'))))) {
            open_ += c;
        }
    }

    /// Closes the open quotes around the value, and opens them again.
    std::string quoted(const std::string& value) const {
        const std::string word = core::shell_word(value);
        const char inner = open_.back();
        if (!platform::abilities().has_posix_shell)
            return word == value || inner == '"' ? value : '"' + value + '"';
        return word != value && (inner == '"' || inner == '\'') ? inner + word + inner : word;
    }

private:
    std::string open_ = "(";
    char last_ = '\n';
};

std::string fill(std::string_view text, const Lookup& lookup, bool quotes) {
    std::string filled;
    Quoting quoting;
    for (std::size_t at = 0; at < text.size(); ++at) {
        quoting.read(text[at]);
        const bool opens = text[at] == '{' && (at == 0 || text[at - 1] != '$');
        const std::size_t end = opens ? text.find_first_of("{} \t\n\"',", at + 1) : text.npos;
        const auto value = end != text.npos && text[end] == '}'
                               ? lookup(std::string(text.substr(at + 1, end - at - 1)))
                               : std::nullopt;
        if (value) {
            filled += quotes ? quoting.quoted(*value) : *value;
            at = end;
        } else {
            filled += text[at];
        }
    }
    return filled;
}

}  // namespace

std::string fill_text(std::string_view text, const Lookup& lookup) {
    return fill(text, lookup, false);
}

std::string fill_script(std::string_view script, const Lookup& lookup) {
    return fill(script, lookup, true);
}

bool is_shell(const std::string& program) {
    const std::string name = std::filesystem::path(program).stem().generic_string();
    return name == "sh" || name == "bash" || name == "dash" || name == "zsh";
}

bool is_script(const std::vector<std::string>& command, std::size_t index) {
    if (command == platform::shell_command(command[index])) return true;
    return index >= 2 && command[index - 1].starts_with('-') && command[index - 1].ends_with('c') &&
           std::ranges::any_of(std::span(command).first(index), is_shell);
}

}  // namespace brokerscope::sim::crash_test
