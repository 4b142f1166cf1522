#include "sim/cli/serve/recording_file.h"

#include "sim/cli/output_files.h"
#include "sim/judge/trace/files/output_target.h"
#include "sim/run/run.h"

#include <fmt/format.h>

#include <filesystem>
#include <utility>

namespace brokerscope::sim::cli {

namespace {

bool has_contents(const std::string& path) {
    std::error_code error;
    return !std::filesystem::is_empty(path, error) && !error;
}

}  // namespace

RecordingFile::RecordingFile(const Common& common, std::string path, TraceHeader header, Run& run)
    : path_(std::move(path)), header_(std::move(header)), run_(run), journal_path_(path_) {
    if (!is_ordinary_file(path_)) return;
    for (int number = 1; has_contents(journal_path_); ++number)
        journal_path_ = journal_beside(path_, number);
    auto journal = Journal::begin(journal_path_, header_, run_);
    if (!journal) {
        report_journal_error(journal.error());
        return;
    }
    journal_ = *std::move(journal);
    if (journal_path_ != path_ && !common.quiet)
        report_problem(
            fmt::format("{} will be replaced when the server stops. Until then, this run is in {}.",
                        path_, journal_path_));
}

void RecordingFile::append() {
    if (journal_)
        if (const auto appended = journal_->append(); !appended)
            report_journal_error(
                fmt::format("{}: cannot write: {}", journal_path_, appended.error()));
    if (spool_.spool_if_due() && journal_) journal_->on_inputs_forgotten();
}

void RecordingFile::report_journal_error(const std::string& error) const {
    report_problem(
        fmt::format("{}. From now on, the recording is only in memory. Make sure that {} can be "
                    "written before you stop the server.",
                    error, path_));
}

bool RecordingFile::save() {
    run_.recorder().finish();
    // Windows does not replace a file that is open.
    const bool has_journal = journal_ != nullptr;
    if (journal_path_ == path_) journal_.reset();
    if (const auto saved = spool_.save(header_); !saved) {
        report_problem(saved.error());
        if (has_journal)
            report_problem(
                fmt::format("{} has an incomplete recording of this run", journal_path_));
        return false;
    }
    if (journal_path_ != path_) discard();
    return true;
}

void RecordingFile::discard() {
    std::error_code ignored;
    if (journal_) std::filesystem::remove(find_output_target(journal_path_).path, ignored);
    journal_.reset();
}

}  // namespace brokerscope::sim::cli
