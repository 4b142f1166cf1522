#pragma once
// Ways for a command to end early: a signal, or a lack of memory, threads or file descriptors.
//
// None of them leaves a temporary file behind or touches an existing output file.

#include <string_view>

namespace brokerscope::sim::cli {

/// Exits with code 2 and a message. Allocates nothing, and may be called from any thread.
[[noreturn]] void exit_out_of_memory();

/// Exits with a message about the exception being handled: code 2 if the system ran out of a
/// resource, code 3 otherwise.
[[noreturn]] void exit_on_exception();

/// Exits with code 2 and this message, from any thread.
[[noreturn]] void exit_on_bad_input(std::string_view problem);

/// From now on an interruption ends the process immediately with code 130. For commands whose
/// partial result is useless; all others poll `was_interrupted`.
void exit_immediately_on_interruption();

}  // namespace brokerscope::sim::cli
