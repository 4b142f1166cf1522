#pragma once
// The folders in which trials run, and those in which failed ones are kept.

#include "sim/crash_test/faults.h"
#include "sim/scenario/config_files/secret_values.h"

#include <expected>
#include <string>

namespace brokerscope::sim::crash_test {

/// A new folder for temporary files, which only its owner can open.
std::expected<std::string, std::string> make_temporary_folder();
void remove_folder(const std::string& folder);

/// The end of a file of output, as printable lines without colors.
std::string last_lines(const std::string& path);
/// That of the program in this trial.
std::string last_output(const std::string& folder);

/// Rewrites the text files in a trial's folder, which is about to be kept.
std::expected<void, std::string> hide_secrets_in_folder(const std::string& folder,
                                                        const config_files::Secrets& secrets);

/// Moves a trial's folder into `out`, with the file that repeats it, and returns its new path. An
/// earlier trial of that name is replaced only by a complete one, and only if the user has not
/// added or changed a file in it. After an error, `folder` is intact. One that has passed gets
/// another name, so that it does not replace its failure.
std::expected<std::string, std::string> keep_trial(const std::string& folder, const Storm& faults,
                                                   const std::string& out, bool has_passed);

}  // namespace brokerscope::sim::crash_test
