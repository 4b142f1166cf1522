#pragma once
// A harm: one thing that went wrong in a run, described so that it can be measured in any rerun.

#include "sim/experiment/rerun/stalls.h"
#include "sim/judge/verdict/report.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::sim::cause {

/// The result of a run, as far as harms are measured in it.
struct Outcome {
    Report report;
    std::vector<Stall> stalls;
    /// Failed sends by client and error name. Only reruns need to have them.
    std::map<std::pair<std::string, std::string>, std::int64_t> failures = {};
    /// The numbers of their records.
    std::map<std::pair<std::string, std::string>, std::vector<std::int64_t>> failed_records = {};
};

struct Harm {
    /// Each comment says what `name` is, and what `amount` counts.
    enum class Kind : std::uint8_t {
        invariant,     ///< the invariant; violations
        check,         ///< the check; violations
        not_judged,    ///< the check; 1
        figure,        ///< the count or metric; its distance from `expected`
        not_reached,   ///< the event type that `reaches` expects; 1
        stopped,       ///< the error; applications that stopped themselves
        failed_sends,  ///< `failed`; records whose send failed or has an unknown outcome
        stall,         ///< `stall`; nanoseconds
    };
    Kind kind = Kind::check;
    std::string name;

    // What the harm is limited to. Empty means no limit.
    /// check, figure: the scope that `expect` names, or the producer if the check counts by it.
    std::string scope;
    /// check: the group, or the consumer without one. failed_sends, stopped: the client.
    /// stall: `Stall::name`.
    std::string who;
    /// check: the topic.
    std::string topic;
    /// check: why these violations are allowed or forbidden (`Promise::because`).
    /// failed_sends: the error; `harms_of` sets no such limit.
    std::string reason;

    std::int64_t amount = 0;  ///< in the original run
    /// check, failed_sends: how many within the same limits have another reason. A rerun in which
    /// they grow has only changed the reason of this harm.
    std::int64_t others = 0;
    bool fails_run = false;                        ///< the verdict does not accept it
    std::optional<scenario::Comparison> expected;  ///< figure
    std::optional<CheckRow::Seen> example;  ///< check: its first violation; failed_sends: one
    std::optional<Stall> stall;             ///< stall
};

/// Every harm of a run. Those that fail the run come first; then losses, duplicates, reordering,
/// stopped applications, failed sends, other checks, and stalls of at least `stall_worth_telling`.
/// The violations of one check are grouped by consumer, topic and reason, most common first.
std::vector<Harm> harms_of(const Outcome& outcome);
inline constexpr core::Duration stall_worth_telling = core::seconds(10);

/// A stall of any length as a harm.
Harm harm_of(const Stall& stall);

/// How much of `harm` a run has; 0 if it is gone. A stall is gone when it has shrunk to a quarter.
std::int64_t measure(const Harm& harm, const Outcome& outcome);
/// The same as a user reads it: a figure's own value, a stall's length, otherwise `measure`.
std::int64_t value_of(const Harm& harm, const Outcome& outcome);
/// False if the reason covers every violation after any lost message, and so hides the real one.
bool has_specific_reason(const Harm& harm);
/// Whether a run does `harm`, a violation or a failed send, to the record of `example`.
bool has_case(const Harm& harm, const CheckRow::Seen& example, const Outcome& outcome);

}  // namespace brokerscope::sim::cause
