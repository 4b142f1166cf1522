#include "sim/judge/verdict/check_rows.h"

#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"
#include "sim/judge/verdict/real_clients.h"
#include "sim/judge/verdict/scope_filter.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Does somebody say in which order records of different clients should take effect?
bool numbers_records(const scenario::Scenario& scenario) {
    return std::ranges::any_of(scenario.clients, [](const scenario::Client& client) {
        return client.producer &&
               std::ranges::any_of(client.producer->send, [](const scenario::Send& send) {
                   return send.number.has_value();
               });
    });
}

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
    RowMaker(const scenario::Scenario& scenario, const RunFacts& facts)
        : scenario_(scenario), facts_(facts) {
        if (facts.allowances != nullptr) return;
        whole_run_ = promises_of(scenario);
        take_back(whole_run_, facts.invariants.circumstances());
    }

    void add_rows(Check check, std::vector<CheckRow>& rows) const {
        std::vector<ScopeFilter> covered;
        for (const scenario::Expectation& expectation : scenario_.expect.checks) {
            if (expectation.name != check) continue;
            covered.push_back(filter_for(expectation.scope));
            rows.push_back(make_row(check, covered.back(), expectation.must));
        }
        if (covered.empty()) return rows.push_back(make_row(check, filter_for(""), std::nullopt));
        if (facts_.allowances == nullptr) return;
        for (const CheckResult::Kind& kind : result_of(check).kinds | std::views::keys) {
            const auto selects = [&](const ScopeFilter& scope) { return scope.selects(kind); };
            if (kind.allowance || std::ranges::any_of(covered, selects)) continue;
            covered.push_back(filter_for(kind.scope));
            rows.push_back(make_row(check, covered.back(), std::nullopt));
        }
    }

private:
    ScopeFilter filter_for(const std::string& scope) const {
        return {scenario_, facts_.history, facts_.names, scope};
    }

    std::string partition_name(PartitionIndex partition) const {
        const trace::Partition name = facts_.history.partitions()[partition];
        return fmt::format("{}/{}", facts_.names.text(name.topic), name.index);
    }

    const CheckResult& result_of(Check check) const { return facts_.checks.at(check_name(check)); }

    Promise promise_for(Check check, const Allowance& allowance) const {
        return facts_.allowances != nullptr ? facts_.allowances->promise(check, allowance)
                                            : whole_run_.at(check_name(check));
    }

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
        for (const core::Offset offset : witness.offsets) seen.offsets.push_back(offset.value);
        if (witness.event != trace::no_event) seen.event = witness.event.value;
        return seen;
    }

    void add_findings(Check check, const ScopeFilter& scope, CheckRow& row) const {
        const CheckResult& result = result_of(check);
        for (const auto& [kind, tally] : result.kinds) {
            if (!scope.selects(kind)) continue;
            row.found += tally.count;
            row.kinds.push_back({kind.scope, tally.count, promise_for(check, kind.allowance),
                                 seen_as(tally.first), tally.numbers});
            for (const Witness& sample : tally.samples)
                row.kinds.back().samples.push_back(seen_as(sample));
        }
        std::ranges::stable_sort(row.kinds, std::greater{}, &CheckRow::Kind::count);
        for (const Witness& witness : result.witnesses)
            if (scope.selects(witness)) row.witnesses.push_back(seen_as(witness));
        if (row.witnesses.empty() && !row.kinds.empty()) row.witnesses = {row.kinds.front().first};
    }

    void add_guarantee(Check check, const ScopeFilter& scope, CheckRow& row) const {
        const Allowances* allowances = facts_.allowances;
        row.configured = promise_for(
            check, allowances == nullptr
                       ? Allowance{}
                       : allowances->by_configuration(check, scope.for_guarantee(check)));
        const auto forbidden = std::ranges::find_if(
            row.kinds, [](const CheckRow::Kind& kind) { return kind.promise.given; });
        if (row.kinds.empty()) {
            row.promise =
                promise_for(check, allowances == nullptr
                                       ? Allowance{}
                                       : allowances->of_any(check, scope.for_guarantee(check)));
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
        if (gap.why == Why::unconsumed) why = because::unconsumed;
        if (gap.why == Why::deleted_unconsumed) why = because::deleted_before_read;
        return {.because = std::string(why), .subject = gap.consumer};
    }

    /// A consumer has skipped nothing if it stopped with an error, or if records were deleted
    /// before it started. Those records leave only the guarantee of at-least-once delivery open.
    bool matters(Check check, const CheckResult::Gap& gap) const {
        using Why = CheckResult::Gap::Why;
        const auto has_stopped = [&](const ScopeState& scope) {
            return facts_.names.text(scope.name) == gap.consumer && !scope.stopped.empty();
        };
        const bool is_no_skip =
            (gap.why == Why::deleted_unconsumed && !facts_.history.is_deleted(gap.partition)) ||
            (gap.why == Why::unconsumed &&
             std::ranges::any_of(facts_.history.scopes(), has_stopped));
        const auto needs_delivery = [](const std::string& guarantee) {
            return guarantee == "at-least-once" || guarantee == "effectively-once" ||
                   guarantee == "exactly-once";
        };
        return !is_no_skip || (check == Check::lost_effect &&
                               std::ranges::any_of(scenario_.expect.guarantees, needs_delivery));
    }

    /// Why there may be more violations than were found.
    std::optional<Promise> gap_in(Check check, const ScopeFilter& scope) const {
        if (facts_.incomplete) return Promise{.because = std::string(because::stopped_early)};
        for (const CheckResult::Gap& gap : result_of(check).gaps)
            if (matters(check, gap) && scope.selects(gap)) return reason_for(gap);
        if (auto hidden = unobservable(check, scope, scenario_, facts_)) return hidden;
        if (!needs_consumer(check) || !facts_.history.scopes().empty() ||
            facts_.history.counts().acked == 0)
            return std::nullopt;
        for (const scenario::Client& client : scenario_.clients)
            if (client.consumer && client.dormant)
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
        row.is_asked =
            must || check != Check::order_global || !row.holds || numbers_records(scenario_);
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
    Promises whole_run_;  ///< without `RunFacts::allowances`
};

}  // namespace

bool shows_transactions(const scenario::Scenario& scenario, const RunFacts& facts) {
    return facts.history.transactions().is_used() || scenario::has_transactions(scenario) ||
           scenario::expects_transactions(scenario);
}

std::vector<CheckRow> check_rows(const scenario::Scenario& scenario, const RunFacts& facts) {
    const RowMaker maker(scenario, facts);
    std::vector<CheckRow> rows;
    const bool has_transactions = shows_transactions(scenario, facts);
    for (const CheckInfo& info : check_table)
        if (has_transactions || !is_about_transactions(info.check))
            maker.add_rows(info.check, rows);
    return rows;
}

}  // namespace brokerscope::sim
