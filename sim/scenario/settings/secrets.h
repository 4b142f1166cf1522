#pragma once
// Keeps passwords and other secrets in pasted settings out of messages and saved files.

#include "sim/scenario/yaml/document.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim::scenario {

/// Replaces the values of secret settings, and of all settings that are ignored whatever their
/// value: a URL can hold a password too. `node` is at `path` in a scenario. True if any was found.
bool hide_secrets(Node& node, std::vector<std::string> path = {});

/// `text` up to the first `NAME=` or `NAME:` with a secret name, and a placeholder for the rest.
std::string without_secrets(std::string_view text);

/// A `--set` argument, with its value replaced if its path names a secret setting.
std::string set_without_secret(std::string_view set);

}  // namespace brokerscope::sim::scenario
