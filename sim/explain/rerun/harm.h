#pragma once
// A harm: one thing that went wrong in a run, described so that it can be measured in any rerun.

#include "sim/explain/rerun/reruns.h"
#include "sim/explain/rerun/symptom.h"

namespace brokerscope::sim::cause {

struct Harm {
    /// Each comment says what `name` is, and what the harm's value counts.
    enum class Kind : std::uint8_t {
        invariant,     ///< the invariant; violations
        check,         ///< the check; violations
        stopped,       ///< `stopped`; applications that stopped with an error
        failed_sends,  ///< `failed`; sends that failed or have an unknown outcome
        records,       ///< `unread`, or the class of `end`; such records of `topic` in the account
        keys,          ///< `stale-keys`, `split-keys` or `late-records`; so many in `topic`
        errors,        ///< `errors`; how often `who` got the error `reason`
        not_judged,    ///< the check or invariant; 1
        figure,        ///< the count or metric; its value
        not_reached,   ///< the event type that `reaches` expects; 1
        stall,         ///< `stall`; nanoseconds
    };
    Kind kind = Kind::check;
    std::string name;
    std::string scope = {};  ///< as in `expect`
    /// The group or client, the topic, and the error or `Promise::because` of the most common case.
    std::string who = {}, topic = {}, reason = {};

    std::int64_t amount = 0;                            ///< its value in the original run
    bool fails_run = false;                             ///< the verdict does not accept it
    std::optional<scenario::Comparison> expected = {};  ///< check, figure
    RecordEnd end = RecordEnd::once;                    ///< records
    Stall stall = {};                                   ///< stall

    /// records, keys: if several readers share an effect, it is counted there and not in `topic`.
    std::string effect = {};
    bool follows = false;  ///< check: all its violations follow from another harm

    bool is_latency() const { return kind == Kind::figure && name.contains(".latency."); }
};

/// Every harm of a run. Those that fail the run come first. Of the harms that one incident causes,
/// the one closest to the cause comes first.
std::vector<Harm> harms_of(const Outcome& outcome);
/// `harms_of` omits shorter stalls.
inline constexpr core::Duration stall_worth_telling = core::seconds(10);
Harm harm_of(const Stall& stall);
Harm harm_of(const RepeatedError& error);

/// What may have happened to the records of such a harm.
Symptoms symptoms_of(const Harm& harm);

/// The harm's value, as `run` reports it. Nothing if that run could not judge it.
std::optional<std::int64_t> value_of(const Harm& harm, const Outcome& outcome);
/// Whether a run has at least half of the harm. For a time it is 80%, because half of a stall may
/// be an ordinary pause, such as a group's first rebalance.
bool persists(const Harm& harm, const Outcome& outcome);
/// A time without an expectation is gone when it has shrunk to a quarter.
bool is_gone(const Harm& harm, const Outcome& outcome);
/// By at least a fifth.
bool is_reduced(const Harm& harm, const Outcome& outcome);

/// What the account has of a harm to records or keys, each with its entry.
std::vector<EffectEntry::Flaw> flaws_of(const Harm& harm, const Report& report);
/// Null unless the harm is about a check.
const CheckRow* row_of(const Harm& harm, const Report& report);
/// Some of the records that suffered the harm, those of the most common case first.
std::vector<CheckRow::Seen> cases_of(const Harm& harm, const Outcome& outcome);
/// Whether the record of `one` is known to have suffered the harm in that run.
bool has_case(const Harm& harm, const CheckRow::Seen& one, const Outcome& outcome);

}  // namespace brokerscope::sim::cause
