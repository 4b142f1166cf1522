#pragma once
// What --help and the man page say beyond the descriptions: which commands belong together, an
// example of each, and the names of values. docs/reference/commands.md is generated from it.

#include <CLI/CLI.hpp>

namespace brokerscope::sim::cli {

/// Call it once all commands are added. A command's examples become its footer, one on each line,
/// and the name of an option's value becomes its option text.
void describe_commands(CLI::App& app);

}  // namespace brokerscope::sim::cli
