#pragma once
// The rules for files that a command writes. No command overwrites one of its own inputs, or
// a file of another kind, and a partial result never replaces an existing file.

#include "sim/platform/files.h"

#include <CLI/CLI.hpp>

#include <expected>
#include <string>
#include <string_view>

namespace brokerscope::sim::cli {

/// Notes the outputs on the parsed command line, and from then on protects every file that is read.
/// Prints an error and returns false if two outputs are the same file, or if one of them would
/// replace a file of another kind.
bool check_output_files(const CLI::App& app);

/// Whether the table of file options says what this option does with its file.
bool is_known_file_option(const CLI::App& command, const CLI::Option& option);

/// Keeps other servers from writing to `path` for as long as the result lives. An error is a
/// sentence.
std::expected<platform::File, std::string> claim_output(const std::string& path);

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

/// Saves `FOLDER/STEM.yaml`. If the user has edited that file, the name gets a number. Returns the
/// path, or prints an error and returns an empty one.
std::string save_scenario(const std::string& folder, const std::string& stem,
                          std::string_view text);

}  // namespace brokerscope::sim::cli
