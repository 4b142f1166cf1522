#pragma once
// What an explanation is about: the harm that a question asks for, and where it is in the trace.

#include "sim/experiment/explain/slice.h"
#include "sim/experiment/explain/survey.h"
#include "sim/experiment/rerun/harm.h"

#include <expected>
#include <optional>

namespace brokerscope::sim::narrative {

/// A run, with everything that went wrong in it.
struct Findings {
    Findings(const Explainable& explainable, std::string_view language);

    const Explainable& what;
    Words words;
    Survey survey;
    cause::Outcome outcome;
    std::vector<cause::Harm> harms;  ///< most important first

    /// The first of a client's failure groups; any client's if `client` is empty.
    const FailureGroup* failure_of(std::string_view client) const;
    /// Limits failed sends to their most common error, which is the one that is told.
    cause::Harm narrowed(cause::Harm harm) const;
    const CheckRow* row_of(const cause::Harm& harm) const;
};

/// The name by which `--check` asks for a harm.
std::string question_for(const cause::Harm& harm);
/// Whether `name` counts what producers did, such as `acked`.
bool is_producer_count(std::string_view name);
/// Whether the harm is records that were deleted unread.
bool is_unread(const cause::Harm& harm);

/// The harm that `check` asks about, or the most important one if `check` is empty. Nothing if the
/// run has no such harm. Error: nothing has that name.
std::expected<std::optional<cause::Harm>, std::string> choose_harm(const Findings& findings,
                                                                   std::string_view check);

struct Subject {
    Focus focus;
    CheckRow::Seen example;                 ///< of a check
    const FailureGroup* failure = nullptr;  ///< whose example is told
    std::optional<cause::Stall> waiting;    ///< the time in which to look for who waited for whom
    bool is_same_without_faults = false;    ///< of a stall: it is just as long
    bool has_story = false;
};

/// `example`: the violation to tell, if the reruns found a better one than the first.
Subject subject_of(const Findings& findings, const cause::Harm& harm,
                   const std::optional<CheckRow::Seen>& example);

/// What went wrong, as one sentence.
std::string headline_of(const Findings& findings, const cause::Harm& harm, const Subject& subject,
                        const Slice& slice);
/// For a question that no harm matches.
std::string headline_without_harm(const Findings& findings, std::string_view check);
/// Everything that went wrong, by cause.
std::vector<HarmGroup> groups_of(const Findings& findings, const cause::Harm* explained,
                                 const FailureGroup* failure);

/// `lost-acked`, `the number of failed sends`: what `cause::value_of` measures.
std::string measure_name(const cause::Harm& harm, const Words& words);
/// A result of `cause::value_of`, with its unit.
std::string measure_text(const cause::Harm& harm, std::int64_t value);

}  // namespace brokerscope::sim::narrative
