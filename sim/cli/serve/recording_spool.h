#pragma once
// Moves a served run's events and inputs from memory to an unnamed file. They cannot go to the
// recording directly, because its header and its table of names are known only at the end.

#include "sim/judge/trace/files/trace_file.h"
#include "sim/platform/files.h"
#include "sim/run/run.h"

#include <deque>
#include <expected>
#include <string>

namespace brokerscope::sim::cli {

class RecordingSpool {
public:
    /// The file is next to `recording`, since a folder for temporary files may be in memory. `run`
    /// outlives this.
    RecordingSpool(std::string recording, Run& run) : recording_(std::move(recording)), run_(run) {}

    /// Returns true if it has made the run forget its inputs.
    bool spool_if_due();
    /// Writes the whole recording. Pre: the run has ended.
    std::expected<void, std::string> save(TraceHeader header);

private:
    bool write(const core::Bytes& block);
    bool read_all(const ByteSink& out) const;

    std::string recording_;
    Run& run_;
    platform::File file_;
    std::int64_t file_bytes_ = 0;
    std::deque<core::Bytes> unwritten_;  ///< while the disk is full
    std::size_t first_input_ = 0;        ///< that is in no block yet
    std::size_t counted_inputs_ = 0;
    std::size_t input_bytes_ = 0;
};

}  // namespace brokerscope::sim::cli
