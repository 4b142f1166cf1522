#pragma once
// The explanation of a harm: what happened, its cause, a fix, a timeline and the reruns.
//
// Every sentence states either a fact of the trace or the result of a rerun (sim/explain/rerun).
// The result is plain values, so that the GUI can lay it out itself; `to_text` and `to_json` print
// it.

#include "sim/explain/plain_answer.h"
#include "sim/explain/rerun/reruns.h"
#include "sim/judge/trace/causes/causal_graph.h"
#include "sim/judge/trace/causes/trace_index.h"
#include "sim/judge/trace/trace_store.h"
#include "sim/tell/report/report_text.h"

#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

struct ProgramAccount;

/// One sentence, and the events in which it can be seen.
struct Sentence {
    std::optional<core::Instant> time;  ///< of the last of its events; none: it speaks of the whole
    std::string text;
    std::vector<trace::EventId> events;
    /// It is a needed fault, or a decisive step toward the harm.
    bool on_chain = false;
    std::string kind = {};  ///< of its event in a timeline, such as `batch.retried`
};

/// A line that Kafka itself would have logged here.
struct LogLine {
    core::Instant time;
    std::string node;
    std::string level;
    std::string text;
    std::string source;  ///< the class that logs it, as in Kafka's log4j output
    trace::EventId event = trace::no_event;
    std::int64_t repeats = 0;  ///< how often the same line comes again
};

/// A figure of Kafka's own metrics that moved: at time 0, at its highest, at the end.
struct MetricMove {
    std::string node;
    std::string name;   ///< `UnderReplicatedPartitions`
    std::string mbean;  ///< where JMX has it
    std::int64_t before = 0;
    std::int64_t highest = 0;
    std::int64_t after = 0;
};

/// What the reruns showed about one fault.
struct FaultTrial {
    std::int32_t fault = 0;
    std::string description;  ///< empty if it never fired
    /// `needed`, `contributes`, `redundant`, `mitigates`, `irrelevant`, `idle` or `untested`.
    std::string role;
    bool main_cause = false;              ///< one of a smallest set of faults that causes the harm
    std::optional<std::int64_t> without;  ///< the size of the harm in the rerun without it
};

/// A count or metric before and after a change.
struct Shift {
    std::string name;
    std::int64_t before = 0;
    std::int64_t after = 0;
};

/// A rerun with other settings.
struct ChangeTrial {
    std::vector<std::string> settings;   ///< arguments of `--set`
    std::optional<std::string> variant;  ///< or a variant; an empty name is the base scenario
    /// `prevents`, `avoids-fault`, `avoids-work`, `reduces` or `does-not-help`.
    std::string result;
    Shift harm;
    bool guaranteed = false;  ///< the changed configuration guarantees the check
    std::vector<Shift> costs;
    std::vector<Shift> side_effects;
};

/// Violations, failed sends or other harm with one cause.
struct HarmGroup {
    std::string check;  ///< as for `Question::check`
    std::string who;    ///< the group or client; may be empty
    std::string topic;  ///< may be empty
    std::string cause;  ///< an error, or why the configuration allows it; may be empty
    std::int64_t count = 0;
    bool explained = false;  ///< the explanation is about this group
    std::string text;
    bool is_distinct = true;  ///< false: it follows from the explained one, or from an earlier one
    std::string sentence = {};  ///< `text` without the name of the check
};

/// What a decisive event did (mechanisms.h).
struct MechanismSeen {
    std::string id;
    trace::EventId event = trace::no_event;
    std::string setting;  ///< the timeout, limit or other setting that it names; may be empty
};

/// A client or setting that the harm needs.
struct NeededSetting {
    std::string target;  ///< the client or topic; empty: the cluster
    std::string key;     ///< empty: the client itself
    std::string value;
    std::string without;  ///< the argument of `--set` that removes it
};

/// A row of the table of reruns. `run` gives the same figures with the same options.
struct RerunRow {
    std::string label;
    std::vector<std::string> settings = {};  ///< arguments of `--set`
    std::optional<std::string> variant = {};
    std::optional<std::int64_t> harm = {};  ///< nothing: that run could not judge it
    std::string harm_text = {};
    std::int64_t delivered = 0, total = 0;  ///< in the account of `Explanation::topic`
    std::string note = {};
};

struct Explanation {
    std::string scenario;
    std::string variant;
    std::string title;
    /// As for `Question::check`. Empty: a record's life, or a run without harm.
    std::string check;
    std::vector<std::string> records;  ///< `shop/3`
    PlainAnswer answer;
    std::vector<Sentence> story;
    std::vector<Sentence> why;
    std::vector<Sentence> prevention;
    std::vector<Sentence> logs_note;  ///< what the logs do not show
    std::vector<LogLine> logs;
    core::WallTime time_zero;  ///< from which their lines are dated
    std::vector<MetricMove> metrics;
    std::string summary = {};             ///< what went wrong, why, and the fix
    std::vector<FaultTrial> faults = {};  ///< empty if there were no reruns
    std::vector<ChangeTrial> tried = {};  ///< the fixes first, best first
    std::vector<HarmGroup> groups = {};   ///< everything that went wrong, most important first

    std::string account = {};          ///< what became of the records of the topic; may be empty
    std::string cause = {}, fix = {};  ///< in full, as in `summary`; may be empty
    std::vector<MechanismSeen> mechanisms = {};
    std::vector<NeededSetting> needed_settings = {};
    /// Arguments of `--set` that remove every fault, client and setting that makes no difference.
    std::vector<std::string> reduced = {};
    /// What the reruns count: `check`, or the harm behind it.
    std::string measure = {};
    std::string topic = {};  ///< whose delivered records they count; empty: all
    std::vector<RerunRow> reruns = {};
};

/// What is explained, and from what. All outlives the call.
struct Explainable {
    TraceReader& reader;
    const CausalGraph& graph;
    const Report& report;
    const scenario::Scenario& scenario;
    /// The same file's variants, loaded. They are tried like any other change.
    const std::vector<scenario::Scenario>& variants;
    /// The report of the same run with other settings (`PATH=VALUE`); nothing if they change
    /// nothing or are refused. Used only without `reruns`, and only to try settings.
    std::function<std::optional<Report>(const std::vector<std::string>& settings)> try_out = {};
    /// How to rerun the scenario (`reruns_of`). Null: the explanation rests on the trace alone.
    const cause::Reruns* reruns = nullptr;
    /// What a crash test has found in this run. It comes before any other harm.
    const ProgramAccount* program = nullptr;
};

struct Question {
    /// A check, an invariant, a count, a metric, `failed`, `stopped`, `unread`, `waiting`,
    /// `errors`, `stall` or `vacuous`. Empty: what matters most in this run.
    std::string check;
    std::string record;  ///< `shop/7`: its life, instead of a harm
    std::string language = "en";
    bool is_brief = false;  ///< skip the work for what `to_brief_text` does not show
    /// Where several harms have the name `check`: the position of one in `Explanation::groups`.
    std::optional<std::size_t> position = {};
};

/// Error: a sentence about a check or record that does not exist.
std::expected<Explanation, std::string> explain(const Explainable& what, const Question& question);

/// The plain answer, and a line for each further problem. `rerun` is the command that runs the
/// scenario with the fix; it may be empty.
std::string to_brief_text(const Explanation& explanation, std::string_view language, bool color,
                          std::string_view rerun = {});
/// Everything, with Kafka's log lines and metrics.
std::string to_text(const Explanation& explanation, std::string_view language, bool colour);
/// One JSON document; keys in a fixed order.
std::string to_json(const Explanation& explanation, int indent = -1);

}  // namespace brokerscope::sim
