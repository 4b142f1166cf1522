#pragma once
// The rules for files that a command writes. No command overwrites one of its own inputs, and a
// partial result never replaces an existing file.

#include <CLI/CLI.hpp>

#include <string>
#include <string_view>

namespace brokerscope::sim::cli {

/// Checks the parsed command line before any work is done. Prints an error and returns false if an
/// output is also an input, or if two outputs are the same file.
///
/// Options are recognized by name (see output_files.cpp). From then on every WholeFile rejects the
/// inputs too, which covers files whose names a command derives itself.
bool check_output_files(const CLI::App& app);

/// Whether `path` is a regular file or a new one, as opposed to /dev/stdout, a FIFO or a device.
bool is_ordinary_file(const std::string& path);

/// Whether the command was interrupted and its partial result would replace an existing file at
/// `path`. If so, prints that the file was left unchanged.
bool keeps_existing_file(const std::string& path);

/// Writes the file completely or not at all. Prints an error and returns false on failure.
bool write_output_file(const std::string& path, std::string_view content);

}  // namespace brokerscope::sim::cli
