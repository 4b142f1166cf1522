#include "sim/judge/verdict/check_rows.h"

#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/routes.h"
#include "sim/judge/verdict/real_clients.h"
#include "sim/judge/verdict/scope_filter.h"
#include "sim/scenario/guarantees.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Is the result of a comparison the same, however many more violations there are?
bool is_decided(const scenario::Comparison& must, std::int64_t found, std::int64_t sent) {
    using Relation = scenario::Comparison::Relation;
    scenario::Comparison bound = must;
    if (must.relation == Relation::equal) bound.relation = Relation::at_most;
    const bool is_lower_bound =
        must.relation == Relation::at_least || must.relation == Relation::more;
    return bound.holds(found, sent) == is_lower_bound;
}

bool needs_consumer(Check check) {
    return check == Check::lost_delivery || check == Check::lost_effect || check == Check::unseen;
}

class RowMaker {
public:
    RowMaker(const scenario::Scenario& scenario, const RunFacts& facts, const Promises& configured)
        : scenario_(scenario),
          facts_(facts),
          allowances_(facts.allowances),
          configured_(configured) {}

    void add_rows(Check check, std::vector<CheckRow>& rows) const {
        std::vector<ScopeFilter> covered;
        for (const scenario::Expectation& expectation : scenario_.expect.checks) {
            if (expectation.name != check) continue;
            covered.push_back(filter_for(check, expectation.scope));
            rows.push_back(make_row(check, covered.back(), expectation.must));
        }
        if (covered.empty())
            return rows.push_back(make_row(check, filter_for(check, ""), std::nullopt));
        // An expectation for one scope says nothing about the others.
        for (const CheckResult::Kind& kind : result_of(check).kinds | std::views::keys) {
            const auto selects = [&](const ScopeFilter& scope) { return scope.selects(kind); };
            if (kind.is_upstream || std::ranges::any_of(covered, selects)) continue;
            rows.push_back(
                make_row(check, filter_for(check, kind.scope).without(covered), std::nullopt));
            covered.push_back(filter_for(check, kind.scope));
        }
    }

    CheckRow exact_row(Check check, const std::string& scope) const {
        const ScopeFilter filter = filter_for(check, scope);
        CheckRow counted;
        add_findings(check, filter, counted);
        return make_row(check, filter, scenario::Comparison{.value = counted.found});
    }

private:
    ScopeFilter filter_for(Check check, const std::string& scope) const {
        return {scenario_, facts_.history, facts_.names, scope, check};
    }

    std::string partition_name(PartitionIndex partition) const {
        const trace::Partition name = facts_.history.partitions()[partition];
        return fmt::format("{}/{}", facts_.names.text(name.topic), name.index);
    }

    const CheckResult& result_of(Check check) const { return facts_.checks.at(check_name(check)); }

    CheckRow::Seen seen_as(const Witness& witness) const {
        CheckRow::Seen seen{.consumer = witness.consumer};
        for (const RecordSlot record : witness.records)
            seen.records.push_back(
                record
                    ? fmt::format("{}/{}",
                                  facts_.names.text(facts_.history.clients()[record.client].name),
                                  record.n)
                    : "?");
        if (witness.partition != core::FlatMap::none)
            seen.partition = partition_name(witness.partition);
        else if (witness.records.empty() && !witness.offsets.empty() && witness.scope.contains('/'))
            seen.partition = witness.scope;  // of an internal topic

        if (witness.earlier_partition != core::FlatMap::none &&
            witness.earlier_partition != witness.partition)
            seen.first_partition = partition_name(witness.earlier_partition);
        for (const core::Offset offset : witness.offsets) seen.offsets.push_back(offset.value);
        if (witness.event != trace::no_event) seen.event = witness.event.value;
        return seen;
    }

    void add_findings(Check check, const ScopeFilter& scope, CheckRow& row) const {
        const CheckResult& result = result_of(check);
        for (const auto& [kind, tally] : result.kinds) {
            if (!scope.selects(kind)) continue;
            row.found += tally.count;
            row.kinds.push_back({.scope = kind.scope,
                                 .count = tally.count,
                                 .promise = allowances_.promise(check, kind.allowance),
                                 .first = seen_as(tally.first),
                                 .numbers = tally.numbers,
                                 .follows = kind.follows});
            for (const Witness& sample : tally.samples)
                row.kinds.back().samples.push_back(seen_as(sample));
        }
        std::ranges::stable_sort(row.kinds, std::greater{}, &CheckRow::Kind::count);
        for (const Witness& witness : result.witnesses)
            if (scope.selects(witness)) row.witnesses.push_back(seen_as(witness));
        if (row.witnesses.empty() && !row.kinds.empty()) row.witnesses = {row.kinds.front().first};
    }

    void add_guarantee(Check check, const ScopeFilter& scope, CheckRow& row) const {
        const std::string subject = scope.for_guarantee(check);
        row.configured = subject.empty() ? configured_.at(check_name(check))
                                         : configured_for(allowances_.terms(), check, subject);
        row.configured_for_readers = check == Check::lost_effect
                                         ? allowances_.terms().promise(check, subject)
                                         : row.configured;
        const auto forbidden = std::ranges::find_if(
            row.kinds, [](const CheckRow::Kind& kind) { return kind.promise.given; });
        if (row.kinds.empty()) {
            row.promise = allowances_.promise(check, allowances_.of_any(check, subject));
        } else if (forbidden == row.kinds.end()) {
            row.promise = row.kinds.front().promise;
        } else {
            row.promise = forbidden->promise;
            show_first(forbidden->first, row);
        }
        if (!row.promise.given)
            row.reason = row.promise;
        else if (!row.configured.given && row.found == 0)
            row.reason = row.configured;
    }

    /// Allowed violations must not crowd out the one that fails the run.
    static void show_first(const CheckRow::Seen& seen, CheckRow& row) {
        std::erase_if(row.witnesses, [&](const CheckRow::Seen& other) {
            return other.event == seen.event && other.records == seen.records &&
                   other.consumer == seen.consumer;
        });
        row.witnesses.insert(row.witnesses.begin(), seen);
        if (row.witnesses.size() > CheckResult::witnesses_max) row.witnesses.pop_back();
    }

    Promise reason_for(const CheckResult::Gap& gap) const {
        using Why = CheckResult::Gap::Why;
        if (gap.why == Why::unreadable_partition)
            return {.because = std::string(because::partition_unreadable),
                    .subject = partition_name(gap.partition)};
        std::string_view why = because::no_consumer;
        if (gap.why == Why::only_polls) why = because::only_polls;
        if (gap.why == Why::open_transaction) why = because::read_undecided;
        if (gap.why == Why::unconsumed) why = because::unconsumed;
        if (gap.why == Why::deleted_unconsumed || gap.why == Why::deleted_ahead)
            why = because::deleted_before_read;
        return {.because = std::string(why), .subject = gap.consumer};
    }

    /// A consumer has skipped nothing if it stopped with an error, or if records were deleted
    /// before it started. The account has those records, so the guarantee judges them.
    bool matters(Check check, const ScopeFilter& scope, const CheckResult::Gap& gap) const {
        using Why = CheckResult::Gap::Why;
        // Next to consumers that process records, one that only polls is an observer.
        if (gap.why == Why::only_polls)
            return scenario::lists(scenario_.expect, check_name(check)) &&
                   (scope.name() == gap.consumer || facts_.history.counts().processed == 0);
        // A scenario that accepts waiting records asks only what has happened to the others.
        if (gap.why == Why::unconsumed && scenario::lists(scenario_.expect, "waiting"))
            return false;
        const auto has_stopped = [&](const ScopeState& state) {
            return facts_.names.text(state.name) == gap.consumer && !state.stopped.empty();
        };
        const bool is_no_skip =
            gap.why == Why::unassigned ||
            (gap.why == Why::deleted_unconsumed && !facts_.history.is_deleted(gap.partition)) ||
            ((gap.why == Why::unconsumed || gap.why == Why::deleted_ahead) &&
             std::ranges::any_of(facts_.history.scopes(), has_stopped));
        return !is_no_skip;
    }

    /// Is the check about a consumer whose group never ran, and about no other?
    bool is_missed(const std::string& id, const scenario::ConsumerSpec& consumer,
                   const ScopeFilter& scope) const {
        const auto& active = facts_.history.scopes();
        return active.empty() ||
               (scope.names_consumer(consumer.group().empty() ? id : consumer.group()) &&
                std::ranges::none_of(active, [&](const ScopeState& one) {
                    return scope.names_consumer(facts_.names.text(one.name));
                }));
    }

    /// The trace shows which rows were written, but not which of them survived a damaged disk.
    std::optional<Promise> lost_database(const ScopeFilter& scope) const {
        const Incidents& incidents = facts_.invariants.circumstances().incidents;
        for (const scenario::Client& client : scenario_.clients) {
            const trace::Name* node = facts_.names.find(client.id);
            if (node == nullptr || !client.producer) continue;
            const bool is_wiped = incidents.wiped.contains(*node);
            if (!is_wiped && std::ranges::none_of(
                                 incidents.damaged_files,
                                 [&](const DamagedFile& file) { return file.hit.node == *node; }))
                continue;
            for (const scenario::DatabaseSpec& table : client.producer->database)
                if (scope.name() == table.topic ||
                    scope.selects(CheckResult::Kind{.scope = client.id}))
                    return Promise{.because = std::string(is_wiped ? because::database_wiped
                                                                   : because::disk_broke_contract),
                                   .subject = client.id};
        }
        return std::nullopt;
    }

    /// Why there may be more violations than were found.
    std::optional<Promise> gap_in(Check check, const ScopeFilter& scope) const {
        if (facts_.incomplete) return Promise{.because = std::string(because::stopped_early)};
        std::optional<Promise> hidden = unobservable(check, scope, scenario_, facts_);
        for (const CheckResult::Gap& gap : result_of(check).gaps)
            if (!(hidden && gap.why == CheckResult::Gap::Why::only_polls) &&
                matters(check, scope, gap) && scope.selects(gap))
                return reason_for(gap);
        if (hidden) return hidden;
        if (check == Check::ghost_effect) return lost_database(scope);
        if (!needs_consumer(check) || facts_.history.counts().acked == 0) return std::nullopt;
        for (const scenario::Client& client : scenario_.clients)
            if (client.consumer && client.dormant && is_missed(client.id, *client.consumer, scope))
                return Promise{.because = std::string(because::no_consumer), .subject = client.id};
        return std::nullopt;
    }

    bool has_consumer() const {
        return !facts_.history.scopes().empty() ||
               std::ranges::any_of(scenario_.clients, [](const scenario::Client& client) {
                   return client.consumer.has_value();
               });
    }

    CheckRow make_row(Check check, const ScopeFilter& scope,
                      const std::optional<scenario::Comparison>& must) const {
        CheckRow row{.name = std::string(check_name(check)), .expected = must};
        if (!scope.name().empty()) row.scope = scope.name();
        add_findings(check, scope, row);
        add_guarantee(check, scope, row);
        const std::int64_t sent = reported_counts(scenario_, facts_).sent;
        row.holds = must ? must->holds(row.found, sent) : !row.promise.given || row.found == 0;
        row.is_asked = must || check != Check::order_global || !row.holds ||
                       scenario::asks_for_total_order(scenario_);
        // A duplicate is nearly always late too, which is worth a line only if order matters.
        if ((check == Check::order_key || check == Check::order_global) && row.found > 0 &&
            row.holds && std::ranges::all_of(row.kinds, &CheckRow::Kind::follows))
            row.is_asked = scenario::asks_for(scenario_.expect, check);
        row.status = row.found > 0 ? Status::violated : Status::held;
        if (must && needs_consumer(check) && !has_consumer())
            row.reason = {.because = std::string(because::never_a_consumer)};
        std::optional<Promise> gap = gap_in(check, scope);
        const Uncertain uncertain = uncertain_in(check, row, facts_);
        const std::int64_t certain = row.found - uncertain.count;
        if (!gap && uncertain.count > 0) {
            const bool holds_anyway = must && row.holds && must->holds(certain, sent);
            if (!holds_anyway) gap = uncertain.reason;
        }
        if (!gap || (certain > 0 && (!must || is_decided(*must, certain, sent)))) return row;
        // A run that was stopped on request shows its results so far, and has no verdict.
        if (facts_.incomplete && certain > 0) return row;
        row.status = Status::not_judged;
        row.reason = uncertain.count > 0 ? uncertain.reason : *gap;
        if (must && !facts_.incomplete && !is_decided(*must, certain, sent)) row.holds = false;
        return row;
    }

    const scenario::Scenario& scenario_;
    const RunFacts& facts_;
    const Allowances& allowances_;
    const Promises& configured_;
};

}  // namespace

bool shows_transactions(const scenario::Scenario& scenario, const RunFacts& facts) {
    return facts.history.transactions().is_used() || scenario::has_transactions(scenario) ||
           scenario::expects_transactions(scenario);
}

Promise configured_for(const Terms& terms, Check check, std::string_view scope) {
    Promise own = terms.promise(check, scope);
    // A side effect is missing wherever on its way the record is lost.
    if (check != Check::lost_effect || !own.given) return own;
    const Promise whole = promise_of(gaps_of(terms, check, scope));
    return whole.given ? own : whole;
}

CheckRow exact_row(const scenario::Scenario& scenario, const RunFacts& facts,
                   const Promises& configured, Check check, const std::string& scope) {
    return RowMaker(scenario, facts, configured).exact_row(check, scope);
}

std::vector<CheckRow> check_rows(const scenario::Scenario& scenario, const RunFacts& facts,
                                 const Promises& configured) {
    const RowMaker maker(scenario, facts, configured);
    std::vector<CheckRow> rows;
    const bool has_transactions = shows_transactions(scenario, facts);
    for (const CheckInfo& info : check_table)
        if (has_transactions || !is_about_transactions(info.check))
            maker.add_rows(info.check, rows);
    return rows;
}

}  // namespace brokerscope::sim
