#pragma once
// The file of `serve --trace`. Until the recording is complete, a journal survives SIGKILL in its
// place, or next to it if the file already has contents.

#include "sim/cli/command.h"
#include "sim/cli/serve/recording_spool.h"
#include "sim/session/journal.h"

#include <memory>
#include <string>

namespace brokerscope::sim::cli {

/// Every error is printed when it happens. The server continues, because it keeps the rest in
/// memory, and there may be space again when it stops.
class RecordingFile {
public:
    /// `run` outlives this.
    RecordingFile(const Common& common, std::string path, TraceHeader header, Run& run);

    /// Stores what has happened since the last call.
    void append();
    /// Writes the complete recording. Returns false if it cannot; the journal then stays.
    bool save();
    /// For a server that did not start.
    void discard();

private:
    void report_journal_error(const std::string& error) const;

    std::string path_;
    TraceHeader header_;
    Run& run_;
    std::string journal_path_;
    std::unique_ptr<Journal> journal_;
    RecordingSpool spool_{path_, run_};
};

}  // namespace brokerscope::sim::cli
