#pragma once
// What the checks share: the final logs spelled out record by record, each record's places in them,
// and what each consumer polled.
//
// Nothing is spelled out in memory: a run may have millions of records, and a check that finds
// nothing needs no list of them.
//
// A record of a transaction counts as being in a log only if a marker has committed it there.

#include "sim/judge/check/checks.h"
#include "sim/judge/check/completion.h"
#include "sim/judge/check/transaction_fates.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace brokerscope::sim {

/// One readable record of a final log.
struct LogEntry {
    core::Offset offset;
    RecordSlot record;  ///< empty: nobody is known to have sent these bytes
    trace::EventId event = trace::no_event;
};

/// A record's copies in the final logs.
struct Copies {
    std::int32_t count = 0;
    core::Offset first{-1};
    PartitionIndex first_partition = core::FlatMap::none;

    /// Duplicates of one record can have the same offset in different partitions.
    bool is_first(PartitionIndex partition, core::Offset offset) const {
        return partition == first_partition && offset == first;
    }
};

/// A mark for each business record.
class RecordMarks {
public:
    explicit RecordMarks(const ClientHistory& history);
    bool has(RecordSlot record) const {
        return marks_[record.client][static_cast<std::size_t>(record.n - 1)];
    }
    /// False: it was marked before.
    bool mark(RecordSlot record) {
        auto at = marks_[record.client][static_cast<std::size_t>(record.n - 1)];
        if (at) return false;
        return at = true;
    }

private:
    std::vector<std::vector<bool>> marks_;  // by client
};

class Evidence {
public:
    /// A run that is still going on has no final audit. `present_logs` then stands for it.
    explicit Evidence(const Judgement& judgement,
                      const std::vector<Unread>* present_logs = nullptr);

    const ClientHistory& history;
    const trace::NameTable& names;

    bool is_ongoing() const { return is_ongoing_; }
    const TransactionFates& fates() const { return fates_; }
    /// What the final audit read, without markers and without aborted or open transactions.
    const std::vector<Reading>& audited(PartitionIndex partition) const {
        return audited_.empty() ? history.audit()[partition].batches : audited_[partition];
    }
    /// Calls `visit(entry)` for what can still be read of a partition, in order, without control
    /// batches.
    void for_each_entry(PartitionIndex partition, auto&& visit) const {
        for (const Reading& reading : audited(partition)) {
            if (reading.control) continue;
            history.for_each_record(partition, reading,
                                    [&](core::Offset offset, RecordSlot record) {
                                        visit(LogEntry{offset, record, reading.event});
                                    });
        }
    }
    /// The same for what retention or DeleteRecords removed. A record that compaction had taken
    /// before keeps that reason, whatever removes its segment later.
    void for_each_let_go(PartitionIndex partition, auto&& visit) const {
        for (const Reading& reading : let_go_[partition])
            history.for_each_record(
                partition, reading, [&](core::Offset offset, RecordSlot record) {
                    if (history.compacted_at(partition, offset) >= reading.event)
                        visit(LogEntry{offset, record, reading.event});
                });
    }
    /// Everything that the partition's log has kept as committed, in order: what can still be read,
    /// and what retention, compaction or the deletion of its topic has removed since.
    const std::vector<Reading>& written(PartitionIndex partition) const {
        return written_[partition].empty() ? audited(partition) : written_[partition];
    }
    void for_each_written(PartitionIndex partition, auto&& visit) const {
        for (const Reading& reading : written(partition)) {
            if (reading.control) continue;
            history.for_each_record(partition, reading,
                                    [&](core::Offset offset, RecordSlot record) {
                                        visit(LogEntry{offset, record, reading.event});
                                    });
        }
    }
    /// A record's places in `written`.
    const Copies& occurrences(RecordSlot record) const {
        if (occurrences_.empty()) return copies(record);
        return occurrences_[record.client][static_cast<std::size_t>(record.n - 1)];
    }
    /// A tombstone that compaction took, and where records of its key lay before it: who has read
    /// one of those, and comes for the tombstone too late, keeps what was deleted.
    struct Deletion {
        LogEntry entry;
        std::vector<core::Offset> before;
    };
    const std::vector<Deletion>& deletions(PartitionIndex partition) const {
        return deletions_[partition];
    }
    /// Is this entry of the final log one that another replica may have compacted already?
    bool is_superseded(PartitionIndex partition, core::Offset offset) const;
    /// How many records the log had in [from, to), without those that compaction may have removed.
    std::int64_t count_entries(PartitionIndex partition, core::Offset from, core::Offset to) const;
    /// Is it in a log, whether it can be read already or not, or was there for as long as it had
    /// to?
    bool is_kept(RecordSlot record) const {
        return copies(record).count > 0 || unread_.contains(record);
    }
    /// A leader that has not heard of its topic's deletion still writes and acknowledges records.
    bool is_in_deleted_log(RecordSlot record) const { return in_deleted_logs_.contains(record); }
    /// Acknowledged, and in no log.
    bool is_lost(RecordSlot record) const {
        if (is_kept(record)) return false;
        const RecordState& state = history.state(record);
        return state.acked != trace::no_event && !state.called && !is_in_deleted_log(record) &&
               !may_be_hidden(record);
    }
    const Copies& copies(RecordSlot record) const {
        return copies_[record.client][static_cast<std::size_t>(record.n - 1)];
    }
    bool readable(PartitionIndex partition) const {
        return partition < history.audit().size() &&
               (is_ongoing_ || history.audit()[partition].readable);
    }
    std::string partition_name(PartitionIndex partition) const;
    /// Its position in the business order, if it has one.
    std::optional<std::int64_t> number_of(RecordSlot record) const {
        const std::int64_t number = history.made_as(record).number;
        const bool has_one =
            number != 0 || numbering_.contains(history.clients()[record.client].name);
        return has_one ? std::optional(number) : std::nullopt;
    }
    /// Should `record` take effect before `than`? Records of two clients may have no order.
    bool is_older(RecordSlot record, RecordSlot than) const;
    /// Could this partition still hold records, although the audit could not read it?
    bool may_hide_records(PartitionIndex partition) const;
    /// Could this record still be in a partition that the audit could not read?
    bool may_be_hidden(RecordSlot record) const;

    /// Counts a violation, with the decision whether it is allowed.
    void add(CheckResults& results, Check check, const std::string& scope, Witness witness,
             std::int64_t count = 1) const;
    /// Completes the witness, and returns that decision.
    Allowance decide(Check check, const std::string& scope, Witness& witness) const;
    /// Notes that `checks` could not examine an unreadable partition.
    void add_gap(CheckResults& results, std::initializer_list<Check> checks,
                 const std::string& scope, PartitionIndex partition,
                 const std::string& consumer = "") const;

    /// Calls `visit(record, state)` for every business record, client by client.
    void for_each_record(auto&& visit) const {
        const auto& clients = history.clients();
        for (ClientIndex client = 0; client < clients.size(); ++client)
            for (std::size_t i = 0; i < clients[client].records.size(); ++i)
                visit(RecordSlot{client, static_cast<std::int64_t>(i) + 1},
                      clients[client].records[i]);
    }

private:
    void note_superseded(const std::vector<Unread>& committed);
    void note_written(const Judgement& judgement);
    void note_late_writes();
    std::vector<std::vector<Copies>> count_copies(bool with_removed) const;
    void note_hidden(const std::optional<std::vector<Unread>>& stored);
    std::vector<std::vector<Reading>> readings_of(const std::vector<Unread>& batches) const;
    std::vector<std::vector<Reading>> all_readings_of(const std::vector<Unread>& batches) const;
    void note_transactions(const Judgement& judgement);
    void keep_visible(std::vector<std::vector<Reading>>& readings) const;
    void for_each_in(const std::vector<std::vector<Reading>>& readings, auto&& visit) const;

    bool is_ongoing_;
    TransactionFates fates_;
    std::vector<std::vector<Reading>> audited_;  ///< by partition; empty: the history has them
    std::vector<std::vector<Copies>> copies_;
    std::vector<std::vector<Reading>> let_go_;  ///< by partition
    std::vector<std::vector<Deletion>> deletions_;
    std::vector<std::vector<core::Offset>> superseded_;  ///< by partition, in order
    std::vector<std::vector<Reading>> written_;     ///< by partition; empty if nothing was removed
    std::vector<std::vector<Copies>> occurrences_;  ///< likewise
    std::set<RecordSlot> unread_;                   ///< held back, or let go
    std::set<RecordSlot> in_deleted_logs_;
    bool disks_examined_ = false;
    std::set<RecordSlot> stored_;      ///< on a disk, in an unreadable partition
    std::vector<bool> hides_records_;  ///< by partition
    decltype(Judgement::allow) allow_;
    std::set<trace::Name> numbering_;
    mutable std::optional<Completions> completions_;  ///< built for the first violation
};

/// What a scope polled, by offset: the record to which an effect belongs.
class PolledRecords {
public:
    PolledRecords(const ClientHistory& history, const ScopeState* scope);
    /// The business record that the scope's latest poll before `event` found there: an offset may
    /// hold another record once a log was replaced. Empty if it had not polled that offset. The
    /// polls of `member` come first, if it has any.
    RecordSlot at(PartitionIndex partition, core::Offset offset, trace::EventId event,
                  trace::Name member = {}) const;
    /// The member that polled this offset last, and when; `no_event` if none did.
    std::pair<trace::Name, trace::EventId> last_poll(PartitionIndex partition,
                                                     core::Offset offset) const;
    /// How many of the scope's polls before `event` held this offset.
    std::int64_t times(PartitionIndex partition, core::Offset offset,
                       trace::EventId event = trace::no_event) const;
    /// Did one of the scope's polls before `event` return this very record at this offset?
    bool returned(PartitionIndex partition, core::Offset offset, RecordSlot record,
                  trace::EventId event) const;
    /// Did the last member that was positioned at or before this offset get it in a poll? If not,
    /// the record may have been compacted before its turn.
    bool reached_last_reader(PartitionIndex partition, core::Offset offset,
                             const std::vector<PositionReset>& resets) const;

private:
    /// Offsets that came in one poll. Two stretches have either the same offsets or none in common.
    struct Stretch {
        core::Offset from;
        core::Offset to;
        trace::EventId event;
        std::optional<BatchIndex> batch;
        std::int32_t index = 0;  ///< of the first record in its batch
        trace::Name node;
    };
    using Stretches = std::vector<Stretch>;  // by offset, then event
    /// All that hold the offsets [from, to) of a partition.
    struct Place {
        PartitionIndex partition = core::FlatMap::none;
        core::Offset from;
        core::Offset to;
        Stretches::const_iterator begin;
        Stretches::const_iterator end;
    };
    const Place& find(PartitionIndex partition, core::Offset offset) const;

    const ClientHistory& history_;
    std::map<PartitionIndex, Stretches> polled_;
    mutable Place latest_;  ///< checks ask for one record after the other
};

/// One consumer with what the scenario says of it.
struct Scope {
    const ScopeRule& rule;
    const ScopeState* state;  ///< nothing if it never did anything
    std::string name;
    PolledRecords polled;
    /// Not null for one of `ScopeRule::parts`: the rule of the whole group.
    const ScopeRule* whole = nullptr;
    std::set<PartitionIndex> partitions = {};  ///< those of `rule.assigned`
    trace::Name own_effect = {};

    /// Calls `visit(record, effect)` for each effect that counts, in order: the named ones, or,
    /// without a name, every processed record. Not for those of unknown records.
    void for_each_effect(auto&& visit) const {
        if (state == nullptr || !rule.parts.empty()) return;
        const EffectLog& effects = rule.effect.empty() ? state->processed : state->effects;
        effects.for_each([&](const Effect& effect) {
            if (whole != nullptr && !is_own(effect)) return;
            if (const RecordSlot record = record_of(effect)) visit(record, effect);
        });
    }
    bool is_own(const Effect& effect) const {
        return rule.processes && partitions.contains(effect.partition) &&
               effect.effect == own_effect;
    }
    /// The record that the effect's row names, or else the one last polled at its offset.
    RecordSlot record_of(const Effect& effect) const;
    std::string effect_name() const { return rule.effect.empty() ? name : rule.effect; }
};

std::vector<Scope> scopes_of(const Judgement& judgement);
std::vector<Scope> scopes_of(const Judgement& judgement, std::span<const ScopeRule> rules);
/// Those, followed by one for each of `ScopeRule::parts`.
std::vector<Scope> scopes_with_parts(const Judgement& judgement);
std::vector<Scope> scopes_with_parts(const Judgement& judgement, std::span<const ScopeRule> rules);
/// Runs all checks. `scopes` includes the parts.
CheckResults judge(const Judgement& judgement, const Evidence& evidence,
                   const std::vector<Scope>& scopes);

/// The same, into results that may have been told to keep their cases.
void judge(const Judgement& judgement, const Evidence& evidence, const std::vector<Scope>& scopes,
           CheckResults& results);

/// One side effect, or what stands for it, and its business record.
struct RecordEffect {
    RecordSlot record;
    Effect effect;
    const Scope* by = nullptr;  ///< null: a service, or a log
};

// The groups of checks, each in its own file.
void judge_loss(const Evidence&, const std::vector<Scope>&, CheckResults&);
void judge_duplicates(const Evidence&, const std::vector<Scope>&, CheckResults&);
void judge_order(const Evidence&, const std::vector<Scope>&, CheckResults&);
/// For a consumer without `process`: leaves open the checks of side effects that its polls violate.
void judge_polled_order(const Evidence&, const Scope&, Check, CheckResults&);
/// `order-key` and `order-global` among polls or writes, for a guarantee about them.
CheckResults order_among(const Evidence&, std::span<const RecordEffect>);
void judge_polled_duplicates(const Evidence&, const Scope&, CheckResults&);
void judge_rows(const Evidence&, const std::vector<TableRule>&, CheckResults&);
void judge_transactions(const Evidence&, const std::vector<Scope>&, CheckResults&);
void judge_loops(const Evidence&, const std::vector<Scope>&, CheckResults&);
void judge_cycles(const Evidence&, CheckResults&);
/// A witness with the transaction's first record, if it has one.
Witness witness_of(const ClientHistory& history, TransactionIndex transaction);
void judge_reads(const Evidence&, const std::vector<Scope>&, const std::vector<Divergence>&,
                 CheckResults&);

}  // namespace brokerscope::sim
