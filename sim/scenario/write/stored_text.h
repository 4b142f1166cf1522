#pragma once
// A scenario's text as a trace stores it: self-contained, and without secrets.

#include <string>
#include <string_view>

namespace brokerscope::sim::scenario {

/// `text`, which `load` has accepted as the content of `file`. It is returned unchanged unless it
/// includes other files or mentions a secret.
std::string text_to_store(std::string_view text, std::string_view file);

/// The same for a `--set` argument.
std::string set_to_store(std::string_view set, std::string_view file);

/// A `--set` argument without its secrets, for a command that is printed.
std::string set_to_show(std::string_view set);

}  // namespace brokerscope::sim::scenario
