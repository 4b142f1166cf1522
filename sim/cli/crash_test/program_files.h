#pragma once
// The user's files that the commands of a crash test name. No report may overwrite one. All trials
// share them, so a test does not pass if the program writes to one.

#include "sim/crash_test/spec.h"

#include <filesystem>
#include <map>
#include <optional>
#include <string>

namespace brokerscope::sim::cli {

class ProgramFiles {
public:
    /// Exits with code 2 if one of the files is also an output.
    explicit ProgramFiles(const crash_test::Spec& spec);

    /// Prints one warning for each file that has changed, and saves its earlier contents.
    void warn_of_changes();
    const std::vector<std::string>& changed() const { return changed_; }

private:
    struct Original {
        std::filesystem::file_time_type modified;
        std::optional<std::string> contents;  ///< nothing: too large, or not readable
    };
    void add(const std::string& word);
    void add_words_of(const std::string& text);

    std::vector<std::filesystem::path> folders_;  ///< in which commands start
    bool is_watching_ = true;                     ///< otherwise added files are only protected
    std::map<std::string, Original> unchanged_;
    std::vector<std::string> changed_;
    std::size_t kept_bytes_ = 0;
};

}  // namespace brokerscope::sim::cli
