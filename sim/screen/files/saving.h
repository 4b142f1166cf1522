#pragma once
// Saving a file for a user who has chosen its name in a dialog.
//
// A save is atomic: if it fails, the old file stays as it was. It also never replaces a scenario,
// a lesson or a trace with a different kind of file. Errors are sentences in the given language.

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

namespace brokerscope::sim::ui {

/// `output` is anything that cannot be opened again: a picture, a video, a web page, answers.
enum class FileKind : std::uint8_t { output, scenario, lesson, trace };

/// Fails if `path` is a scenario, lesson or trace file of a kind other than `kind`.
[[nodiscard]] std::expected<void, std::string> check_replaceable(const std::string& path,
                                                                 FileKind kind,
                                                                 std::string_view language);

[[nodiscard]] std::expected<void, std::string> save_file(const std::string& path,
                                                         std::string_view bytes, FileKind kind,
                                                         std::string_view language);

}  // namespace brokerscope::sim::ui
