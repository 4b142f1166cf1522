// docs/reference/commands.md is generated from --help. The examples in its console blocks then run
// with those of the other pages.

#include "tests/support/paths.h"
#include "tests/support/shell.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <cstdlib>
#include <fstream>
#include <set>
#include <sstream>
#include <string>

namespace brokerscope::test {
namespace {

/// Their examples need a display, a server, the user's own files, or minutes.
bool has_runnable_examples(const std::string& command) {
    static const std::set<std::string> others{"audit",        "bench",  "control",
                                              "crash-test",   "health", "lesson check",
                                              "lesson marks", "serve"};
    return !others.contains(command);
}

/// The section of `command`, and those of its subcommands.
std::string sections_of(const std::string& command) {
    const Output help = run_shell(build_path("bin/brokerscope") + " " + command + " --help", ".");
    EXPECT_EQ(help.exit, 0) << command;
    const std::string examples_heading = "\nExamples:\n";
    const std::size_t examples_at = help.text.find(examples_heading);
    EXPECT_NE(examples_at, std::string::npos) << command;
    const std::string prefix = command.empty() ? "" : command + " ";
    std::string examples;
    std::string subcommands;
    bool lists_subcommands = false;
    for (const std::string& line : help.lines) {
        EXPECT_LE(line.size(), 110U) << command << ": " << line;
        lists_subcommands |= line == "Subcommands:";
        if (line.starts_with("  $ ")) {
            examples += line.substr(2) + "\n";
        } else if (lists_subcommands && line.starts_with("  ") && line[2] != ' ') {
            const std::string name = line.substr(2, line.find(' ', 2) - 2);
            // The GUI answers --help itself, and not every build has it.
            if (name != "gui") subcommands += sections_of(prefix + name);
        }
    }
    EXPECT_THAT(examples, testing::HasSubstr("$ brokerscope " + command));
    return fmt::format("\n## {}\n\n```text\n{}```\n\n```{}\n{}```\n{}",
                       command.empty() ? "brokerscope" : command, help.text.substr(0, examples_at),
                       has_runnable_examples(command) ? "console" : "text", examples, subcommands);
}

TEST(Docs, the_command_reference_is_the_help) {
    const std::string path = source_path("docs/reference/commands.md");
    std::ostringstream content;
    content << std::ifstream(path).rdbuf();
    const std::string page = content.str();
    const std::string wanted = page.substr(0, page.find("\n## ")) + sections_of("");
    if (std::getenv("BROKERSCOPE_REWRITE") != nullptr)
        std::ofstream(path) << wanted;
    else
        EXPECT_EQ(page, wanted);
}

}  // namespace
}  // namespace brokerscope::test
