// Lists the harms of a run.

#include "sim/explain/rerun/harm.h"
#include "sim/explain/rerun/settings_in_force.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

struct CheckSymptoms {
    Check check;
    Symptoms symptoms;
};
/// In the order in which harms are listed. Those from `lost_silent` on mostly follow from others.
constexpr auto check_symptoms = [] {
    using namespace symptom;
    using enum Check;
    return std::to_array<CheckSymptoms>({
        {txn_lost, erased | undecided},
        {torn_txn, erased | undecided},
        {hung_txn, undecided},
        {lost_acked, erased | skipped},
        {lost_unheard, unwritten | erased},
        {lost_effect, skipped},
        {lost_delivery, skipped},
        {ghost_effect, unwritten | erased},
        {dup_log, rewritten},
        {dup_effect, rewritten | reread},
        {eos_loop, rewritten | skipped | undecided},
        {aborted_read, undecided},
        {order_log, reordered},
        {order_key, reordered},
        {order_global, reordered},
        {lost_silent, erased | unwritten | skipped},
        {dup_delivery, rewritten | reread},
        {inconsistent_offset, erased},
        {phantom, 0},
        {failed_but_visible, unwritten},
        {unseen, slow_read},
        {divergent, erased},
        {nonmonotonic_poll, reread},
        {poll_skip, skipped},
        {commit_regress, reread},
        {commit_ahead, skipped},
        {dirty_read, undecided},
        {write_cycle, undecided},
        {read_cycle, undecided},
    });
}();
static_assert(check_symptoms.size() == check_table.size());

const CheckSymptoms& symptoms_row(std::string_view name) {
    const auto row = std::ranges::find_if(
        check_symptoms, [&](const CheckSymptoms& one) { return name == one.check; });
    ASSERT(row != check_symptoms.end());
    return *row;
}

bool is_cause_in(const Report& report, std::string_view check) {
    return std::ranges::any_of(report.guarantees, [&](const GuaranteeRow& row) {
        return std::ranges::count(row.causes, check, &GuaranteeRow::Cause::accepted_by) > 0;
    });
}

void add_checks(const Report& report, std::vector<Harm>& harms) {
    for (const CheckRow& row : report.checks) {
        Harm harm{.name = row.name,
                  .scope = row.scope.value_or(""),
                  .fails_run = !row.holds,
                  .expected = row.expected};
        if (row.found > 0 && row.is_asked && !row.kinds.empty()) {
            const CheckRow::Kind& kind = *std::ranges::min_element(
                row.kinds, {},
                [](const auto& one) { return std::pair(one.follows, !one.promise.given); });
            harm.follows = kind.follows && row.name != Check::lost_silent;
            if (kind.follows && row.holds && !is_cause_in(report, row.name)) continue;
            harm.who = kind.first.consumer;
            harm.topic = topic_of(kind.first.partition);
            harm.reason = kind.promise.because;
        } else if (row.status == Status::not_judged && row.expected) {
            harm.kind = Harm::Kind::not_judged;
            harm.reason = row.reason.because;
            harm.fails_run = true;
        } else if (!row.holds) {
            harm.kind = Harm::Kind::figure;  // the scenario expects violations
        } else {
            continue;
        }
        harms.push_back(std::move(harm));
    }
}

void add_invariants(const Report& report, std::vector<Harm>& harms) {
    for (const InvariantRow& row : report.invariants) {
        const std::string& reason = row.reason.because;
        if (row.broken > 0)
            harms.push_back(
                {.kind = Harm::Kind::invariant, .name = row.name, .fails_run = !row.allowed});
        // The other reasons only repeat what the scenario asks for, such as a fault without an end.
        else if (reason == because::replica_throttled || reason == because::disk_filled_up)
            harms.push_back({.kind = Harm::Kind::not_judged, .name = row.name, .reason = reason});
    }
}

void add_clients(const Outcome& outcome, std::vector<Harm>& harms) {
    const Report& report = outcome.report;
    const auto stopped = std::ranges::find_if(
        report.clients, [](const ClientRow& row) { return !row.stopped_by.empty(); });
    if (stopped != report.clients.end())
        harms.push_back({.kind = Harm::Kind::stopped,
                         .name = "stopped",
                         .who = stopped->name,
                         .reason = stopped->stopped_by});
    Harm failed{.kind = Harm::Kind::failed_sends, .name = "failed"};
    for (const ClientRow& client : report.clients)
        for (const auto& [error, sends] : client.failures) {
            // The rest of a transaction fails only because of the error that ended it.
            const bool follows = error == to_string(core::ErrorCode::transaction_abortable);
            if (follows ? !failed.who.empty() : sends.count <= failed.amount) continue;
            failed.who = client.name;
            failed.reason = error;
            failed.amount = follows ? 0 : sends.count;
        }
    if (report.counts.failed + report.counts.unknown > 0) harms.push_back(std::move(failed));
    // What an error does to a simulated client shows as another harm.
    constexpr std::int64_t again_and_again = 5;
    for (const RepeatedError& error : outcome.errors) {
        const auto client = std::ranges::find(report.clients, error.client, &ClientRow::name);
        if (error.count >= again_and_again && client != report.clients.end() && client->is_real)
            harms.push_back(harm_of(error));
    }
}

void add_from_account(const AccountEntry& entry, const GuaranteeRow::Cause& cause, bool fails_run,
                      std::vector<Harm>& harms) {
    using Of = GuaranteeRow::Cause::Kind;
    Harm harm{.kind = Harm::Kind::keys,
              .name = cause.kind == Of::split_keys ? "split-keys"
                      : cause.kind == Of::late     ? "late-records"
                                                   : "stale-keys",
              .who = entry.reader,
              .topic = entry.topic,
              .fails_run = fails_run,
              .end = cause.end,
              .effect = cause.shared ? cause.shared->effect : ""};
    if (cause.kind == Of::records) {
        const RecordClass of = class_of(cause.end);
        harm.kind = Harm::Kind::records;
        harm.name = of == RecordClass::removed ? "unread"
                                               : record_class_names[static_cast<std::size_t>(of)];
    }
    if (std::ranges::none_of(harms, [&](const Harm& other) {
            return other.name == harm.name && other.topic == harm.topic;
        }))
        harms.push_back(std::move(harm));
}

/// Marks the harms that say more about these records than the account does, and returns whether
/// there are any. The default guarantee does not single one out, so the nearest to the cause leads.
bool mark_as_failing(const GuaranteeRow& row, const GuaranteeRow::Cause& cause,
                     std::vector<Harm>& harms) {
    const bool is_about_ends = cause.kind == GuaranteeRow::Cause::Kind::records;
    const RecordClass of = class_of(cause.end);
    const bool is_unfinished =
        of == RecordClass::failed || of == RecordClass::aborted || of == RecordClass::waiting;
    bool is_listed = false;
    for (Harm& harm : harms) {
        if (harm.kind == Harm::Kind::stopped ||
            (of == RecordClass::waiting && harm.kind == Harm::Kind::check &&
             (harm.name == Check::lost_unheard || harm.name == Check::hung_txn)))
            harm.fails_run |= is_unfinished;
        if ((harm.kind != Harm::Kind::check && harm.kind != Harm::Kind::failed_sends) ||
            (harm.follows && is_about_ends))
            continue;
        if (harm.name == cause.accepted_by ||
            (cause.end == RecordEnd::dead_lettered && harm.name == Check::lost_effect))
            is_listed = harm.fails_run = true;
        const bool is_transaction = harm.name == Check::txn_lost || harm.name == Check::torn_txn;
        harm.fails_run |= row.is_default && is_transaction && of == RecordClass::lost;
    }
    return is_listed;
}

void add_account(const Report& report, std::vector<Harm>& harms) {
    // What the scenario asks for in so many words comes before the default.
    const bool fails_anyway = std::ranges::any_of(harms, &Harm::fails_run) ||
                              !std::ranges::all_of(report.figures, &FigureRow::holds) ||
                              !report.not_reached.empty();
    for (const GuaranteeRow& row : report.guarantees)
        for (const GuaranteeRow::Cause& cause : row.causes)
            if (!(row.is_default && fails_anyway) && !mark_as_failing(row, cause, harms) &&
                cause.kind < GuaranteeRow::Cause::Kind::check &&
                cause.kind != GuaranteeRow::Cause::Kind::lost_later)
                add_from_account(report.account[cause.entry], cause, true, harms);
    // No check counts these. Records are expected to wait in a run that was cut short.
    using enum RecordEnd;
    const bool is_cut_short = report.verdict == RunVerdict::incomplete ||
                              std::ranges::any_of(report.clients, &ClientRow::is_real);
    for (const AccountEntry& entry : report.account)
        for (const RecordEnd end : {compacted, tombstone_missed, expired, topic_deleted,
                                    uncommitted, unprocessed, unsent})
            if (entry[end].count > 0 && (class_of(end) == RecordClass::removed || !is_cut_short))
                add_from_account(entry, {.end = end}, false, harms);
}

/// Harms are listed by kind, except those that follow from records that failed or are waiting.
std::pair<Harm::Kind, std::ptrdiff_t> position_of(const Harm& harm) {
    if (harm.kind == Harm::Kind::invariant && !harm.fails_run) return {Harm::Kind::not_judged, -1};
    if (harm.kind != Harm::Kind::check) return {harm.kind, 0};
    const CheckSymptoms* row = &symptoms_row(harm.name);
    const bool follows = harm.follows || row >= &symptoms_row(check_name(Check::lost_silent)) ||
                         harm.reason == because::still_busy_at_end ||
                         harm.reason == because::ends_unsettled;
    return {follows && !harm.fails_run ? Harm::Kind::errors : harm.kind,
            row - check_symptoms.data()};
}

Symptoms symptoms_of_end(RecordEnd end) {
    switch (class_of(end)) {
        case RecordClass::repeated: return symptom::rewritten | symptom::reread;
        case RecordClass::withdrawn:
            return end == RecordEnd::done_but_aborted ? symptom::undecided : symptom::unwritten;
        case RecordClass::failed:
        case RecordClass::aborted:
        case RecordClass::dropped: return symptom::unwritten;
        case RecordClass::lost: return symptom::erased;
        case RecordClass::skipped:
        case RecordClass::removed: return symptom::skipped;
        case RecordClass::waiting:
            return end == RecordEnd::unprocessed ? symptom::slow_read : symptom::slow_write;
        default: return 0;
    }
}

}  // namespace

Harm harm_of(const Stall& stall) {
    return {.kind = Harm::Kind::stall,
            .name = "stall",
            .who = stall.name,
            .topic = std::string(topic_of(stall.partition)),
            .amount = stall.length().ns,
            .stall = stall};
}

Harm harm_of(const RepeatedError& error) {
    return {.kind = Harm::Kind::errors,
            .name = "errors",
            .who = error.client,
            .reason = error.name,
            .amount = error.count};
}

std::vector<Harm> harms_of(const Outcome& outcome) {
    const Report& report = outcome.report;
    std::vector<Harm> harms;
    add_invariants(report, harms);
    add_checks(report, harms);
    add_clients(outcome, harms);
    add_account(report, harms);
    for (const FigureRow& row : report.figures)
        if (!row.holds)
            harms.push_back({.kind = Harm::Kind::figure,
                             .name = row.name,
                             .scope = row.scope,
                             .fails_run = true,
                             .expected = row.expected});
    for (const std::string& kind : report.not_reached)
        harms.push_back({.kind = Harm::Kind::not_reached, .name = kind, .fails_run = true});
    for (Harm& harm : harms) harm.amount = value_of(harm, outcome).value_or(0);
    for (const Stall& stall : outcome.stalls)
        if (stall.length() >= stall_worth_telling) harms.push_back(harm_of(stall));
    std::ranges::stable_sort(
        harms, {}, [](const Harm& harm) { return std::pair(!harm.fails_run, position_of(harm)); });
    return harms;
}

Symptoms symptoms_of(const Harm& harm) {
    switch (harm.kind) {
        case Harm::Kind::invariant: return symptom::erased;
        case Harm::Kind::check:
            if (harm.follows && harm.name == Check::lost_effect)
                return symptom::erased | symptom::unwritten | symptom::skipped;
            return symptoms_row(harm.name).symptoms |
                   (harm.follows ? symptom::rewritten | symptom::reread : 0);
        case Harm::Kind::stopped: return symptom::stopped;
        case Harm::Kind::failed_sends: return symptom::unwritten;
        case Harm::Kind::records: return symptoms_of_end(harm.end);
        case Harm::Kind::keys:
            if (!harm.effect.empty() && harm.name == "stale-keys")
                return symptom::rewritten | symptom::reread | symptom::reordered;
            return harm.name != "stale-keys" ? symptom::reordered
                                             : symptom::rewritten | symptom::reread;
        case Harm::Kind::not_judged: return symptom::slow_write;
        case Harm::Kind::figure:
            if (harm.name.starts_with("consume.") || harm.name == "rebalances")
                return symptom::slow_read;
            return harm.name.contains('.') || harm.name == "retries" ? symptom::slow_write : 0;
        case Harm::Kind::stall:
            return harm.stall.subject <= Stall::Subject::consumer ? symptom::slow_read
                                                                  : symptom::slow_write;
        default: return 0;
    }
}

}  // namespace brokerscope::sim::cause
