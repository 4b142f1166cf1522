#pragma once
// Kept for programs written against release 0.1.0. Use `explain`.

#include "sim/compat/record_story.h"

namespace brokerscope::sim {

/// One finding of a check, as the story has it.
struct Finding {
    const CheckRow& row;
    const CheckRow::Seen& witness;
    const RecordStory& story;
};

/// Why it came to this, by what kind of finding it is; empty where no rule of ours applies.
std::vector<Sentence> reasons(const Finding& finding, const Wording& words);

/// Records that a client could not get written, by what it was told.
struct FailedSends {
    /// `refused`: by send() itself; `unknown`: they may have been written.
    enum class Kind : std::uint8_t { refused, failed, unknown };
    RecordId record;  ///< the first
    core::ErrorCode error = core::ErrorCode::none;
    Kind kind = Kind::failed;
    std::int64_t count = 0;
    Mark first;
};
/// Most first.
std::vector<FailedSends> failed_sends(TraceReader& reader);
std::vector<Sentence> reasons(const Explainable& what, const FailedSends& failed,
                              const RecordStory& story, const Wording& words);

/// For each fault that did nothing: what its trigger waited for, or that it met nobody.
std::vector<Sentence> vacuous_faults(const Explainable& what, const Wording& words);

/// Settings that were tried out on the same run.
struct Tried {
    std::vector<Sentence> good;  ///< a sentence for each that helps
    std::int64_t count = 0;
};
Tried try_remedies(const Explainable& what, const Finding& finding, const Wording& words);

/// What the configuration promises, which variant does without, and what a setting would do.
std::vector<Sentence> preventions(const Explainable& what, const Finding& finding,
                                  const Wording& words);

/// The lines that Kafka 4.1 logs where these events happen, at its default levels.
std::vector<LogLine> kafka_log_lines(const Explainable& what, const RecordStory& story,
                                     const Wording& words);

/// Kafka's metrics that would have moved.
std::vector<MetricMove> kafka_metrics(const Explainable& what);

}  // namespace brokerscope::sim
