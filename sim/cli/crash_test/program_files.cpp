#include "sim/cli/crash_test/program_files.h"

#include "sim/cli/command.h"
#include "sim/cli/output_files.h"
#include "sim/crash_test/pool/trial_folders.h"
#include "sim/scenario/input/input_file.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::cli {

ProgramFiles::ProgramFiles(const crash_test::Spec& spec) : folders_{spec.project, spec.cwd} {
    for (const std::string& argument : spec.command) add_words_of(argument);
    for (const crash_test::ResultCheck& check : spec.checks)
        if (!check.is_topic()) add_words_of(check.argument());
    // The setup resets shared state, and hooks are meant to write.
    is_watching_ = false;
    if (!spec.hooks.setup.empty()) unchanged_.clear();
    const crash_test::HookCommands& hooks = spec.hooks;
    for (const std::string& script : {hooks.setup, hooks.ready, hooks.drive, hooks.teardown})
        add_words_of(script);
    for (const std::string& script : hooks.with) add_words_of(script);
    for (const auto& [name, script] : spec.services) add_words_of(script);
}

/// A path can also be a part of `--config=FILE`, of a class path or of a shell command.
void ProgramFiles::add_words_of(const std::string& text) {
    add(text);
    add(text.substr(text.find('=') + 1));
    for (std::size_t start = 0, end = 0; start < text.size(); start = end + 1) {
        end = std::min(text.find_first_of(" \t\n'\"=:;,&|<>()", start), text.size());
        add(text.substr(start, end - start));
    }
}

void ProgramFiles::add(const std::string& word) {
    constexpr std::size_t kept_bytes_max = std::size_t{64} << 20;
    std::error_code error;
    for (const std::filesystem::path& folder : folders_)
        if (std::filesystem::path(word).is_relative())
            protect_input((folder / word).generic_string());
    // /dev/stderr may lead to a regular file, but is another one in the program.
    if (!std::filesystem::is_regular_file(word, error) || !is_ordinary_file(word)) return;
    protect_input(word);
    // In a trial, a path that is still relative names a file of that trial.
    if (!is_watching_ || std::filesystem::path(word).is_relative() || unchanged_.contains(word))
        return;
    Original& original = unchanged_[word];
    original.modified = std::filesystem::last_write_time(word, error);
    if (kept_bytes_ + std::filesystem::file_size(word, error) > kept_bytes_max) return;
    if (auto contents = read_input_file(word)) {
        kept_bytes_ += contents->size();
        original.contents = *std::move(contents);
    }
}

void ProgramFiles::warn_of_changes() {
    std::erase_if(unchanged_, [this](const auto& entry) {
        const auto& [path, original] = entry;
        std::error_code error;
        if (std::filesystem::last_write_time(path, error) == original.modified) return false;
        report_problem(fmt::format("{} has changed during the test", path));
        changed_.push_back(path);
        // It is not restored: the change may be the user's own edit.
        if (!original.contents || original.contents->empty()) return true;
        if (const auto folder = crash_test::make_temporary_folder()) {
            const std::string copy =
                (*folder / std::filesystem::path(path).filename()).generic_string();
            if (write_output_file(copy, *original.contents))
                report_problem("its earlier contents are in " + copy);
        }
        return true;
    });
}

}  // namespace brokerscope::sim::cli
