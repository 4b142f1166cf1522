// Titles, IDs and file names cannot forge a line of output or send an escape to the terminal.

#include "core/base/printable.h"
#include "tests/inputs/command_folder.h"

namespace brokerscope::test {
namespace {

class TerminalOutput : public CommandFolder {
protected:
    TerminalOutput() {
        shell("mkdir -p library/group && cp " + input_file("escapes.yaml") + " library/group");
    }

    /// In `arguments`, $odd is a name with an escape, a line break and an invalid byte.
    void expect_harmless(const std::string& arguments) const {
        const Output output = shell(
            "odd=$(printf 'x\\033[31m\\377\\nforged'); cp a.yaml \"$odd.yaml\"; "
            "BROKERSCOPE_SCENARIOS=library brokerscope " +
            arguments);
        EXPECT_THAT(output.text, testing::HasSubstr("\\u001b")) << arguments;
        EXPECT_EQ(core::printable_lines(output.text), output.text) << arguments;
        for (const std::string& line : output.lines)
            EXPECT_FALSE(line.starts_with("forged") ||
                         (line.starts_with("verdict") && !arguments.starts_with("sweep")))
                << arguments << ": " << line;
    }
};

TEST_F(TerminalOutput, titles_and_group_ids_are_escaped) {
    for (const char* arguments :
         {"list", "trace escapes", "trace escapes --fields", "explain --full escapes",
          "explain --full escapes --record shop/1"})
        expect_harmless(arguments);
}

TEST_F(TerminalOutput, file_names_and_arguments_are_escaped) {
    for (const char* arguments :
         {"run \"$odd\"", "run \"no-$odd.yaml\"", "run a.yaml --variant \"$odd\"",
          "trace a.yaml --node \"$odd\"", "dump a.yaml \"$odd.yaml\"", "merge \"$odd.yaml\"",
          "replay \"$odd.yaml\"", "sweep \"$odd.yaml\" --seeds 1 --set expect.acked=2",
          "sweep \"$odd.yaml\" --seeds 1 --set expect.acked=2 -q",
          "sweep \"$odd.yaml\" --seeds 1 --set expect.acked=2 --junit /dev/fd/1"})
        expect_harmless(arguments);
}

}  // namespace
}  // namespace brokerscope::test
