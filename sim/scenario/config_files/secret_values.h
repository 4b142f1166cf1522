#pragma once
// The one way to keep passwords out of what a command prints or saves: messages, reports,
// recordings and folders. A program may print a password without its name, so the values that the
// user's input has are hidden wherever they appear.

#include <set>
#include <string>
#include <string_view>

namespace brokerscope::sim::config_files {

inline constexpr std::string_view hidden_value = "(hidden)";

class Secrets {
public:
    void add(std::string_view value);
    void add_variable(std::string_view name, std::string_view value);
    /// `text` is a command, a URL or a configuration file.
    void find_in(std::string_view text);

    /// Hides the known values, and those that `text` itself shows to be secret.
    std::string hide(std::string_view text) const;

private:
    std::set<std::string, std::less<>> values_;
};

}  // namespace brokerscope::sim::config_files
