#pragma once
// The one way to read a user's file. A program that watches it knows all of its inputs, including
// those that only another file names, and so can refuse to overwrite them.

#include <cstddef>
#include <expected>
#include <string>

namespace brokerscope::sim {

/// The first `bytes_max` bytes of the file, or the system's text for the error.
std::expected<std::string, std::string> read_input_file(const std::string& path,
                                                        std::size_t bytes_max = std::string::npos);

/// Reads a file that the caller is meant to replace, such as the result of a sweep that resumes.
std::expected<std::string, std::string> read_file_to_update(const std::string& path);

/// `on_input` is called before each input is read, on the reading thread. Pre: there is one thread.
void watch_input_files(void (*on_input)(const std::string& path));

}  // namespace brokerscope::sim
