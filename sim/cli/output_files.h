#pragma once
// The rules for files that a command writes. No command overwrites one of its own inputs, and a
// partial result never replaces an existing file.

#include <CLI/CLI.hpp>

#include <string>
#include <string_view>

namespace brokerscope::sim::cli {

/// Notes the outputs on the parsed command line, and from then on protects every file that is read.
/// Prints an error and returns false if two outputs are the same file.
bool check_output_files(const CLI::App& app);

/// Exits with code 2 if an option names this file as an output. Every WholeFile rejects it too,
/// which covers names that a command derives. `read_input_file` calls this.
void protect_input(const std::string& path);
bool is_input(const std::string& path);

/// Whether `path` is a regular file or a new one, as opposed to /dev/stdout, a FIFO or a device.
bool is_ordinary_file(const std::string& path);

/// Whether the command was interrupted and its partial result would replace an existing file at
/// `path`. If so, prints that the file was left unchanged.
bool keeps_existing_file(const std::string& path);

/// Writes the file completely or not at all. Prints an error and returns false on failure.
bool write_output_file(const std::string& path, std::string_view content);

}  // namespace brokerscope::sim::cli
