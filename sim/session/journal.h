#pragma once
// The recording of a server that may be killed before it can write one.
//
// A journal is a trace file without its end: a header, followed by the clients' inputs and the
// events as they happen. Up to release 0.4.0 it had only the inputs.

#include "core/trace/event_sink.h"
#include "sim/judge/trace/files/trace_file.h"
#include "sim/judge/trace/idle_folder.h"

#include <cstddef>
#include <cstdio>
#include <expected>
#include <memory>
#include <set>
#include <string>

namespace brokerscope::sim {

class Run;

class Journal final : private trace::EventSink {
public:
    /// Replaces the file at `path`. `header` has the scenario, and `run` outlives this. Pre: `run`
    /// is open to real clients, and keeps their inputs and its trace. The error names the file.
    static std::expected<std::unique_ptr<Journal>, std::string> begin(const std::string& path,
                                                                      TraceHeader header, Run& run);
    ~Journal() override;
    Journal(const Journal&) = delete;
    Journal& operator=(const Journal&) = delete;

    /// Appends what has happened since the last call. The first write error is returned, and ends
    /// the journal.
    std::expected<void, std::string> append();
    /// Call it after Run::forget_inputs. Pre: they were appended.
    void on_inputs_forgotten() {
        if (written_inputs_ > 1) written_inputs_ = 1;
    }

private:
    struct Close {
        void operator()(std::FILE* file) const { (void)std::fclose(file); }
    };
    Journal(std::FILE* file, Run& run, const TraceHeader& header);

    void on_event(const trace::Event& event) override;
    /// The header's pairs about real clients and their topics that are not in the file yet.
    HeaderPairs new_pairs();

    std::unique_ptr<std::FILE, Close> file_;
    Run& run_;
    std::size_t written_inputs_ = 0;
    std::size_t written_names_ = 1;  ///< the empty name is always there
    std::set<HeaderPairs::value_type> written_pairs_;
    /// Its own, because the run's recorder holds events back to see whether they are idle.
    TraceStore unwritten_;
    IdleFolder folder_{unwritten_};
    bool has_news_ = true;  ///< the folder has more than idle exchanges
    bool may_have_new_pairs_ = false;
    core::Instant next_pairs_;
};

/// Like `load_trace`, but turns a journal into a recording. If this release reproduces the
/// journal's events, or it has none, that is the recording of a server that was stopped there, with
/// its final read. Otherwise it has the stored events. Damage to the journal is damage to it.
std::expected<LoadedTrace, std::string> load_trace_or_journal(const std::string& path);

/// False if the trace was made from a journal that has only inputs, by running them again.
bool has_recorded_events(const TraceHeader& header);

/// Empty, unless the trace was made from a journal: then a sentence that says what it may lack.
std::string unfinished_notice(const TraceHeader& header);

/// Where a server keeps its journal if `recording` has contents, which only a complete recording
/// may replace. `number` counts from 1, for when earlier servers have left theirs.
std::string journal_beside(const std::string& recording, int number = 1);

}  // namespace brokerscope::sim
