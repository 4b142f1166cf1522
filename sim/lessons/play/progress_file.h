#pragma once
// Strict checks of a progress file.
//
// `Progress::from_json` reads whatever it can, so that a student can always continue. Grading must
// not guess, and saving must not destroy what could not be read: both use these checks.

#include "sim/lessons/play/progress.h"

#include <expected>
#include <string>
#include <string_view>

namespace brokerscope::sim::lesson {

/// Reads a file for grading. Fails if any part is damaged or the format version is unknown; the
/// error is one printable line with the cause and the remedy.
std::expected<Progress, std::string> read_answers(std::string_view text);

/// Call before replacing the progress file at `path`. If the file cannot be read in full, it is
/// renamed to the first free name of `PATH.1.bak`, `PATH.2.bak`, and so on. Returns false if that
/// fails: the file must not be replaced then.
[[nodiscard]] bool back_up_unreadable_progress(const std::string& path);

}  // namespace brokerscope::sim::lesson
