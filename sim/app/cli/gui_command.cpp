// `brokerscope gui …`: the window, a program of its own beside this one, with the same arguments.

#include "sim/app/cli/command.h"
#include "sim/session/library.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string>
#include <vector>

namespace brokerscope::sim::cli {

int become_window(const std::vector<std::string>& arguments) {
    const std::string program = program_folder() + "/brokerscope-gui";
    if (access(program.c_str(), X_OK) != 0) {
        report_problem(
            fmt::format("the GUI is not installed: {} is missing. Install the brokerscope-gui "
                        "package, or build it with `./dev run` in a checkout.",
                        program));
        return exit_bad_input;
    }
    std::vector<std::string> words = {program};
    words.insert(words.end(), arguments.begin(), arguments.end());
    std::vector<char*> raw;
    for (std::string& word : words) raw.push_back(word.data());
    raw.push_back(nullptr);
    execv(program.c_str(), raw.data());
    report_problem(fmt::format("cannot start {}: {}", program, std::strerror(errno)));
    return exit_bad_input;
}

void add_gui(CLI::App& app, const Common&, int& exit) {
    // For the list of commands: main knows `gui` before anything else reads the words behind it.
    CLI::App* command = app.add_subcommand("gui", "Open the GUI (options: gui --help)");
    command->callback([&exit] { exit = become_window({}); });
}

}  // namespace brokerscope::sim::cli
