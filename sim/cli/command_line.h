#pragma once
// The command `brokerscope`, from its words to its exit code.

namespace brokerscope::sim::cli {

/// Does what the words of a command line ask for. Returns the exit code.
int run_command_line(int argc, char** argv);

}  // namespace brokerscope::sim::cli
