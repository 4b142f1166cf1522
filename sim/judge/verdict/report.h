#pragma once
// A run's verdict with everything it rests on, as plain values: what was expected and found, what
// happened to whom, what each fault did.

#include "sim/events/fault_row.h"
#include "sim/judge/account/account.h"
#include "sim/judge/check/checks.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/invariant/invariants.h"
#include "sim/judge/metrics/metrics.h"
#include "sim/scenario/scenario.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

class Allowances;

/// How a run went, as far as its events do not say.
struct RunFacts {
    const ClientHistory& history;
    const Invariants& invariants;
    const trace::NameTable& names;
    CheckResults checks;
    MetricValues metrics;
    /// Of the variants that `expect: compare` names.
    std::map<std::string, MetricValues> others;
    std::vector<FaultRow> faults;
    std::vector<bool> kinds_seen;  ///< by KindIndex
    std::uint64_t seed = 1;
    std::uint64_t trace_hash = 0;
    std::uint64_t events = 0;
    core::Instant end;
    bool reached_duration = false;  ///< it ended by its time, not by its own end
    bool incomplete = false;        ///< stopped by --until
    const Allowances& allowances;   ///< what decided the violations in `checks`
    Account account;
    Effects effects;
};

enum class RunVerdict : std::uint8_t {
    as_expected,
    not_as_expected,
    vacuous,
    invariant_broken,
    incomplete,
    inconclusive,  ///< a check that the scenario asks for could not be judged
};
std::string_view to_string(RunVerdict verdict);

/// What became of the property that a check or an invariant describes, whatever was expected.
enum class Status : std::uint8_t { held, violated, not_judged };
std::string_view to_string(Status status);

/// A check, or one scope of it, held against what was expected.
struct CheckRow {
    std::string name;
    std::optional<std::string> scope;
    std::optional<scenario::Comparison> expected;
    std::int64_t found = 0;
    /// Given if a violation fails this run when nothing else is expected: one that was found is not
    /// allowed, or none was found and none would have been.
    Promise promise;
    bool holds = true;
    /// Somebody wants to know. One order over all partitions nobody has, and few need: what breaks
    /// it is told only to who expects something of it, or numbers the records.
    bool is_asked = true;
    struct Seen {
        std::vector<std::string> records;  ///< `shop/3`
        std::string partition;             ///< `orders/0`; empty: none
        std::vector<std::int64_t> offsets;
        std::optional<std::uint64_t> event;
        std::string consumer;  ///< the group, or the consumer without one; empty: none
        /// Of the first of two records or duplicates, if that is not `partition`.
        std::string first_partition = {};
    };
    std::vector<Seen> witnesses;

    Status status = Status::held;
    /// Whether the settings alone guarantee the check.
    Promise configured;
    /// The same, if records are known to reach the consumers. Only lost-effect differs.
    Promise configured_for_readers;
    /// Why it was not judged, or else why it is not guaranteed. `because` is empty if neither.
    Promise reason;
    /// Violations with the same scope, consumer and partition, allowed for the same reason or not
    /// at all.
    struct Kind {
        std::string scope;
        std::int64_t count = 0;
        Promise promise;
        Seen first;
        /// The number of the last record of each violation. They all have the same sender.
        std::vector<std::int64_t> numbers = {};
        std::vector<Seen> samples = {};  ///< a few later violations, up to the last
        bool follows = false;            ///< from what another check counts
    };
    std::vector<Kind> kinds;  ///< all violations, the most common kind first
};

/// A guarantee, judged on the account.
struct GuaranteeRow {
    std::string name;
    std::string scope = {};   ///< a topic or a side effect; empty: all others
    bool is_default = false;  ///< the scenario does not name it
    Status status = Status::held;
    /// What violated it, or else left it open.
    struct Cause {
        enum class Kind : std::uint8_t {
            records,  ///< that ended as `end`
            lost_later,
            stale_keys,
            split_keys,
            late,
            check,  ///< `accepted_by`, about transactions
            nothing_delivered,
            idle_reader,
            unread_topic,
            no_reader,
            restless,
            no_repeated_key,
            single_record,
            stopped_early,  ///< or its history was
        };
        Kind kind = Kind::records;
        std::size_t entry = 0;  ///< in the account; for the kinds before `check`, and `restless`
        RecordEnd end = RecordEnd::once;
        CountedRecords records = {};  ///< the business records, without those that are accepted
        /// If several readers share the effect: its totals.
        std::optional<AccountEntry> shared = std::nullopt;
        std::vector<std::string> readers = {};
        std::string writer = {};  ///< of `output_dropped`
        /// The side effect that the records were meant for, the topic that they were sent to, and
        /// all topics on their way. `path` is empty if the cause is about the whole run.
        std::string effect = {}, source = {};
        std::set<std::string> path = {};
        /// Keys of `expect` that count all these records; empty if there is none.
        std::string accepted_by = {}, or_accepted_by = {};
    };
    std::vector<Cause> causes = {};
    std::vector<Cause> also_open = {};  ///< if it was violated
    /// The keys of `expect` that accept something that would have violated it.
    std::set<std::string> exceptions = {};
    Promise configured = {};  ///< whether the settings give it
    /// The readers that it is not about, because they only poll what another one processes.
    std::vector<std::string> observers = {};

    /// `at-least-once (orders)`.
    std::string title() const { return scope.empty() ? name : name + " (" + scope + ")"; }
    /// The default is worth a line only where it decides the verdict, or would.
    bool is_worth_showing() const { return !is_default || status != Status::held; }
};
GuaranteeRow::Cause::Kind kind_of(EffectEntry::Flaw::Kind kind);

/// An entry of `expect`, in YAML.
struct AcceptingLine {
    std::string key, value;
    bool replaces = false;  ///< `expect` has this key
};

/// A count or a metric that the scenario names. `scope`, where it is compared with a variant:
/// `5x no-batching`; `expected` is then so many times what the variant has.
struct FigureRow {
    std::string name;
    std::string scope;
    scenario::Comparison expected;
    std::int64_t found = 0;
    bool holds = true;
    bool is_judged = true;  ///< false: nothing was measured, so it does not hold either
};

/// A figure of this run and of a variant that it is compared with.
struct BesideRow {
    std::string figure;  ///< as in `metrics`
    std::string variant;
    scenario::Text title;  ///< of the variant
    std::int64_t here = 0;
    std::int64_t there = 0;
};

struct InvariantRow {
    std::string name;
    std::int64_t broken = 0;
    bool allowed = false;  ///< named under `broken`
    std::optional<Break> first;
    Status status = Status::held;
    Promise reason;  ///< why it was not judged
};

/// The first time that a disk corrupted data. Kafka guarantees nothing about that replica.
struct OutsideRow {
    std::uint64_t event = 0;
    std::int64_t time_ns = 0;
    std::string node;  ///< whose disk has not kept what it confirmed
    std::string how;   ///< as in the event disk.damaged
};

struct ClientRow {
    std::string name;
    bool produces = false;
    bool is_real = false;  ///< a program from outside: what it processes is not seen
    Counts counts;
    /// If the application stopped itself: the name of Kafka's error, or `APPLICATION_ERROR`.
    std::string stopped_by;
    /// By the name of the error: how many sends failed, and those of which records.
    std::map<std::string, CountedRecords> failures = {};
};

struct Report {
    std::string scenario;
    std::string variant;  ///< empty: the story itself
    scenario::Text title;
    std::uint64_t seed = 1;
    std::uint64_t trace_hash = 0;
    std::int64_t virtual_time_ns = 0;
    std::uint64_t events = 0;
    RunVerdict verdict = RunVerdict::as_expected;
    bool reached_duration = false;
    std::vector<CheckRow> checks;
    std::vector<FigureRow> figures;
    std::vector<BesideRow> beside;
    std::vector<InvariantRow> invariants;
    std::optional<OutsideRow> outside;
    std::vector<std::string> not_reached;  ///< kinds of `reaches` that never occurred
    Counts counts;
    std::vector<ClientRow> clients;
    std::vector<FaultRow> faults;
    MetricValues metrics;
    /// By check: what was found, by effect, consumer or partition, and in all under the empty name.
    std::map<std::string, std::map<std::string, std::int64_t>, std::less<>> scopes;
    /// Partitions to which records were sent, and which the final audit could not read.
    std::vector<std::string> unreadable;
    core::Release kafka = core::default_release;  ///< `cluster.version`
    bool nobody_connected = false;                ///< the cluster served, but no real client came
    std::set<std::string> rare_states = {};       ///< that the run has reached; see rare_states.h
    Account account = {};
    std::vector<GuaranteeRow> guarantees = {};
    /// By check: whether the settings guarantee it for all clients that took part.
    Promises configured = {};
    /// Why a server could only count its records; see counted_report.h.
    std::optional<Promise> limited_history = std::nullopt;
    Effects effects = {};
    std::vector<AcceptingLine> accepting = {};  ///< with these, the run would pass
};

/// A count by its name in `expect`.
std::int64_t count_named(const Counts& counts, std::string_view name);

/// What an expectation of that count is compared with.
std::int64_t expected_count(const scenario::Scenario& scenario, const RunFacts& facts,
                            std::string_view name);

Report make_report(const scenario::Scenario& scenario, const RunFacts& facts);

RunVerdict verdict_of(const Report& report, bool incomplete);

}  // namespace brokerscope::sim
