#pragma once
// The black-box checks: each counts witnesses against one guarantee (zero: it held).
//
// Definitions are in docs/reference/checks.md, in the order of `check_names`. Every check runs
// after every run; a witness names the record, where it was seen and the event that shows it, so
// that a person can go and look.

#include "sim/judge/check/client_history.h"
#include "sim/scenario/check_table.h"

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope::sim {

/// Why Kafka allows a violation. Without a reason, the violation breaks a guarantee.
struct Allowance {
    std::string_view because;    ///< a constant of sim/judge/guarantee/because.h
    std::string subject;         ///< the client, group, topic or partition that it is about
    std::int32_t incident = -1;  ///< identifies the failures behind it, for whoever decided

    explicit operator bool() const { return !because.empty(); }
    friend auto operator<=>(const Allowance&, const Allowance&) = default;
};

struct Witness {
    enum class Removed : std::uint8_t { no, by_retention, by_compaction };

    std::vector<RecordSlot> records;  ///< one, or the pair that stands the wrong way round
    PartitionIndex partition = core::FlatMap::none;
    std::vector<core::Offset> offsets;
    trace::EventId event = trace::no_event;  ///< the event that shows it
    std::string consumer;                    ///< the group, or the consumer without one
    /// For a pair or a duplicate: where the first of `offsets` is, and when it took effect.
    PartitionIndex earlier_partition = core::FlatMap::none;
    trace::EventId earlier_event = trace::no_event;
    Removed removed = Removed::no;  ///< from the log, before the final audit
    trace::Name topic;     ///< empty if it has none; for a dual write, also the table's name
    trace::Name producer;  ///< of the last of `records`
    std::string scope;     ///< set by `CheckResult::add`
    TransactionIndex transaction = no_transaction;  ///< that it is about, or that holds it back
    /// It was complete by this event, or by the last write of its records if that is later.
    /// `no_event`: only the end of the run shows it.
    trace::EventId completed = trace::no_event;
    /// The other topics and clients that it involves, in order.
    std::vector<trace::Name> others = {};
    bool is_across = false;  ///< the earlier of two side effects was that of another reader
    /// It only follows from what another check counts, such as a side effect that is missing
    /// because the log lost its record.
    bool follows = false;
    /// It is about a processor whose results are processed further. Only what arrives there counts,
    /// unless an expectation names the processor.
    bool is_upstream = false;
};

struct CheckResult {
    static constexpr std::size_t witnesses_max = 16;

    /// What the violations of one kind have in common.
    struct Kind {
        std::string scope;
        std::string consumer;
        PartitionIndex partition = core::FlatMap::none;
        trace::Name topic;
        trace::Name producer;
        Allowance allowance;
        std::vector<trace::Name> others = {};
        bool follows = false, is_upstream = false;
        friend auto operator<=>(const Kind&, const Kind&) = default;
    };
    /// One violation, without what its kind says.
    struct Case {
        RecordSlot record, other;  ///< the last and the first of its records
        core::Offset offset{-1}, other_offset{-1};
        trace::EventId event, completed;
        std::int64_t count = 1;
    };
    struct Tally {
        std::int64_t count = 0;
        Witness first;
        std::vector<std::int64_t> numbers = {};  ///< of the last record of each violation
        std::vector<Witness> samples = {};  ///< the 2nd, 4th, 8th violation and so on, and the last
        std::vector<Case> cases = {};       ///< only with `keeps_cases`
    };
    /// Why part of the run could not be examined. `found` is then a lower bound.
    struct Gap {
        enum class Why : std::uint8_t {
            unreadable_partition,
            no_consumer,
            unconsumed,          ///< records were still waiting when the run ended
            deleted_unconsumed,  ///< or were deleted before the consumer got to them
            deleted_ahead,       ///< likewise, and it has not come back to skip them
            unassigned,          ///< records are in a partition that no consumer reads
            only_polls,          ///< it would be a violation if every poll had a side effect
            open_transaction,
        };
        Why why = Why::unreadable_partition;
        std::string scope;     ///< as a violation there would have it
        std::string consumer;  ///< empty: it is not about one
        PartitionIndex partition = core::FlatMap::none;
        friend auto operator<=>(const Gap&, const Gap&) = default;
    };

    std::int64_t found = 0;
    /// Where the check is counted per consumer, effect or partition. Unlike `found`, it includes
    /// upstream processors.
    std::map<std::string, std::int64_t> by_scope;
    std::vector<Witness> witnesses;  ///< the first few
    std::map<Kind, Tally> kinds;     ///< all violations
    std::set<Gap> gaps;
    bool keeps_cases = false;

    void add(const std::string& scope, Witness witness, std::int64_t count = 1);
    void add(const std::string& scope, Witness witness, std::int64_t count, Allowance allowance);
};

/// By name, all of `check_names`.
using CheckResults = std::map<std::string_view, CheckResult>;

/// What is known of a consumer before the run: the scopes that the checks judge.
struct ScopeRule {
    std::string name;                ///< of its group, or of the consumer itself
    std::size_t members = 1;         ///< consumers that read for it
    std::vector<trace::Name> nodes;  ///< theirs
    bool is_group = false;           ///< its position is what it committed, whoever reads next
    std::vector<trace::Partition> assigned;
    bool processes = false;  ///< it handles records, so that an effect may be missing
    /// By its reset policy; else nobody can say which records it should have read before its first
    /// poll.
    bool begins_at_start = true;
    std::string effect;                         ///< empty: processing itself counts as the effect
    std::set<trace::Name> read_committed = {};  ///< the nodes with this isolation level
    bool emits = false;
    /// If the members of a group do different work: a rule for each kind, which replace this one in
    /// the checks of side effects.
    std::vector<ScopeRule> parts = {};
    bool is_share = false;
    bool passes_on = false;  ///< it has no side effect, and another consumer processes its results
};

/// A stretch of offsets at which two replicas differ below both high watermarks, at the end.
struct Divergence {
    trace::Partition partition;
    core::Offset from;
    core::Offset to;
    trace::EventId event = trace::no_event;
};

/// A batch that nobody reads in the end, and that is not lost: it lies above the high watermark of
/// its leader, which stands still while the in-sync replicas are too few; or it was committed, and
/// logs had to keep it no longer (`log.start.advanced`).
struct Unread {
    trace::Partition partition;
    core::Offset base_offset;
    std::int32_t count = 0;
    trace::ContentHash content;
    trace::EventId event = trace::no_event;  ///< that let it go
    std::int32_t index = 0;                  ///< of its first record in the batch
};

/// A client that writes a row of its own for every record that it sends to a topic.
struct TableRule {
    trace::Name client;
    trace::Name topic;  ///< also the table's name
};

struct Judgement {
    const ClientHistory& history;
    const trace::NameTable& names;
    std::vector<ScopeRule> scopes;
    std::vector<TableRule> tables;
    std::vector<Divergence> divergences;  ///< found by the invariants' model of the replicas
    std::vector<Unread> held_back;        ///< at the end, by the same model
    std::vector<Unread> let_go;           ///< likewise
    /// Committed batches of logs that were compacted: of a key only the last record has to stay.
    std::vector<Unread> compacted;
    /// What topics held when they were deleted. `event` is the deletion.
    std::vector<Unread> deleted;
    /// Only for a run with transactions: every log, with all that was committed to it and what its
    /// leader has beyond that.
    std::vector<Unread> logs = {};
    /// Judge the checks about transactions even if the run has none.
    bool expects_transactions = false;
    /// For partitions that the audit could not read: the batches on any broker's disk. Nothing if
    /// the disks were not examined.
    std::optional<std::vector<Unread>> stored;
    /// Decides each violation, given its check and scope. If empty, none is allowed.
    std::function<Allowance(Check, const std::string&, const Witness&)> allow;
    std::set<std::string, std::less<>> expected = {};  ///< the checks that the scenario lists
    std::set<trace::Name> numbering = {};  ///< clients that give every record a number, even 0
    /// Groups of which no member ever started. Only the account has them.
    std::vector<ScopeRule> absent = {};
};

CheckResults judge(const Judgement& judgement);

}  // namespace brokerscope::sim
