#include "sim/judge/verdict/check_rows.h"

#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/guarantee/because.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <set>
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

class RowMaker {
public:
    RowMaker(const scenario::Scenario& scenario, const RunFacts& facts)
        : scenario_(scenario), facts_(facts) {
        if (facts.allowances != nullptr) return;
        whole_run_ = promises_of(scenario);
        take_back(whole_run_, facts.invariants.circumstances());
    }

    void add_rows(Check check, std::vector<CheckRow>& rows) const {
        std::set<std::string> named;
        for (const scenario::Expectation& expectation : scenario_.expect.checks) {
            if (expectation.name != check) continue;
            named.insert(expectation.scope);
            rows.push_back(make_row(check, expectation.scope, expectation.must));
        }
        if (named.empty()) return rows.push_back(make_row(check, "", std::nullopt));
        if (named.contains("") || facts_.allowances == nullptr) return;
        for (const auto& [kind, tally] : result_of(check).kinds)
            if (!kind.allowance && named.insert(kind.scope).second)
                rows.push_back(make_row(check, kind.scope, std::nullopt));
    }

private:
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
        if (witness.partition != core::FlatMap::none) {
            const trace::Partition name = facts_.history.partitions()[witness.partition];
            seen.partition = fmt::format("{}/{}", facts_.names.text(name.topic), name.index);
        }
        for (const core::Offset offset : witness.offsets) seen.offsets.push_back(offset.value);
        if (witness.event != trace::no_event) seen.event = witness.event.value;
        return seen;
    }

    void add_findings(Check check, const std::string& scope, CheckRow& row) const {
        const CheckResult& result = result_of(check);
        for (const auto& [kind, tally] : result.kinds) {
            if (!scope.empty() && kind.scope != scope) continue;
            row.found += tally.count;
            row.kinds.push_back({kind.scope, tally.count, promise_for(check, kind.allowance),
                                 seen_as(tally.first)});
        }
        std::ranges::stable_sort(row.kinds, std::greater{}, &CheckRow::Kind::count);
        for (const Witness& witness : result.witnesses)
            if (scope.empty() || witness.scope == scope) row.witnesses.push_back(seen_as(witness));
        if (row.witnesses.empty() && !row.kinds.empty()) row.witnesses = {row.kinds.front().first};
    }

    void add_guarantee(Check check, const std::string& scope, CheckRow& row) const {
        const Allowances* allowances = facts_.allowances;
        row.configured =
            promise_for(check, allowances == nullptr ? Allowance{}
                                                     : allowances->by_configuration(check, scope));
        const auto forbidden = std::ranges::find_if(
            row.kinds, [](const CheckRow::Kind& kind) { return kind.promise.given; });
        if (row.kinds.empty()) {
            row.promise = promise_for(
                check, allowances == nullptr ? Allowance{} : allowances->of_any(check, scope));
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

    /// A consumer that was still catching up when the run ended has not shown whether it loses the
    /// remaining records.
    std::optional<Promise> cut_short(Check check, const std::string& scope) const {
        if (check != Check::lost_delivery && check != Check::lost_effect) return std::nullopt;
        for (const auto& [kind, tally] : result_of(Check::unseen).kinds) {
            const std::string_view why = kind.allowance.because;
            if (why != because::ends_unsettled && why != because::still_busy_at_end) continue;
            const auto is_member = [&](const scenario::Client& client) {
                if (!client.consumer) return false;
                const scenario::Process& process = client.consumer->process;
                return (client.consumer->group() == kind.consumer || client.id == kind.consumer) &&
                       (check == Check::lost_delivery || process.given) &&
                       (scope.empty() || scope == kind.consumer || scope == process.effect);
            };
            if (std::ranges::any_of(scenario_.clients, is_member))
                return promise_for(check, kind.allowance);
        }
        return std::nullopt;
    }

    /// Why there may be more violations than were found.
    std::optional<Promise> gap_in(Check check, const std::string& scope) const {
        if (facts_.incomplete) return Promise{.because = std::string(because::stopped_early)};
        for (const CheckResult::Gap& gap : result_of(check).gaps) {
            if (!scope.empty() && !gap.scope.empty() && gap.scope != scope) continue;
            const bool is_unreadable = gap.why == CheckResult::Gap::Why::unreadable_partition;
            return Promise{.because = std::string(is_unreadable ? because::partition_unreadable
                                                                : because::no_consumer),
                           .subject = gap.subject};
        }
        return cut_short(check, scope);
    }

    CheckRow make_row(Check check, const std::string& scope,
                      const std::optional<scenario::Comparison>& must) const {
        CheckRow row{.name = std::string(check_name(check)), .expected = must};
        if (!scope.empty()) row.scope = scope;
        add_findings(check, scope, row);
        add_guarantee(check, scope, row);
        const std::int64_t sent = facts_.history.counts().sent;
        row.holds = must ? must->holds(row.found, sent) : !row.promise.given || row.found == 0;
        row.is_asked =
            must || check != Check::order_global || !row.holds || numbers_records(scenario_);
        row.status = row.found > 0 ? Status::violated : Status::held;
        const std::optional<Promise> gap = gap_in(check, scope);
        if (!gap || (row.found > 0 && (!must || is_decided(*must, row.found, sent)))) return row;
        // A run that was stopped on request shows its results so far, and has no verdict.
        if (facts_.incomplete && row.found > 0) return row;
        row.status = Status::not_judged;
        row.reason = *gap;
        if (must && !facts_.incomplete && !is_decided(*must, row.found, sent)) row.holds = false;
        return row;
    }

    const scenario::Scenario& scenario_;
    const RunFacts& facts_;
    Promises whole_run_;  ///< without `RunFacts::allowances`
};

}  // namespace

std::vector<CheckRow> check_rows(const scenario::Scenario& scenario, const RunFacts& facts) {
    const RowMaker maker(scenario, facts);
    std::vector<CheckRow> rows;
    for (const CheckInfo& info : check_table) maker.add_rows(info.check, rows);
    return rows;
}

}  // namespace brokerscope::sim
