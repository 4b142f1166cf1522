#pragma once
// The one way to read a user's file. A program that watches it knows all of its inputs, including
// those that only another file names, and so can refuse to overwrite them.
//
// Every call has a limit, so that a wrong file of several GB is never read into memory. An error is
// the system's text, or names the limit.

#include <cstddef>
#include <expected>
#include <string>

namespace brokerscope::sim {

/// The limit for a text whose format has none of its own.
inline constexpr std::size_t text_file_bytes_max = std::size_t{64} << 20;

/// The whole file. One that is larger than `bytes_max` is an error.
std::expected<std::string, std::string> read_input_file(
    const std::string& path, std::size_t bytes_max = text_file_bytes_max);

/// The first `bytes` bytes of the file, or all of a shorter one.
std::expected<std::string, std::string> read_input_start(const std::string& path,
                                                         std::size_t bytes);

/// Like these two, for a file that the caller may replace, such as the result of a sweep that
/// resumes.
std::expected<std::string, std::string> read_file_to_update(
    const std::string& path, std::size_t bytes_max = text_file_bytes_max);
std::expected<std::string, std::string> read_start_to_update(const std::string& path,
                                                             std::size_t bytes);

/// `on_input` is called before each input is read, on the reading thread. Pre: there is one thread.
void watch_input_files(void (*on_input)(const std::string& path));

}  // namespace brokerscope::sim
