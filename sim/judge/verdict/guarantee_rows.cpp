#include "sim/judge/verdict/guarantee_rows.h"

#include "sim/judge/verdict/scope_filter.h"
#include "sim/scenario/guarantee_checks.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

class GuaranteeJudge {
public:
    GuaranteeJudge(const scenario::Scenario& scenario, const RunFacts& facts, const Report& report,
                   const std::string& name)
        : scenario_(scenario),
          facts_(facts),
          report_(report),
          checks_(scenario::checks_of(name)),
          row_{.name = name} {}

    GuaranteeRow judge() && {
        std::int64_t delivered = 0;
        bool has_reader = false;
        for (std::size_t index = 0; index < report_.account.size(); ++index) {
            const AccountEntry& entry = report_.account[index];
            if (is_observer(entry)) continue;
            delivered += entry.count(RecordClass::once) + entry.count(RecordClass::repeated);
            has_reader |= entry.work != Work::written;
            judge_classes(index);
            judge_order(index);
        }
        judge_checks();
        if (delivered == 0 && open_.empty()) open_.push_back({Kind::nothing_delivered});
        if (rules_out(Check::order_global) && !has_reader) open_.push_back({Kind::no_reader});
        if (!violations_.empty()) {
            row_.status = Status::violated;
            row_.causes = std::move(violations_);
        } else if (!open_.empty()) {
            row_.status = Status::not_judged;
            row_.causes = std::move(open_);
        }
        return std::move(row_);
    }

private:
    using Cause = GuaranteeRow::Cause;
    using Kind = Cause::Kind;
    using Work = AccountEntry::Work;

    bool rules_out(Check check) const { return std::ranges::count(checks_, check) > 0; }

    /// Next to a group that processes a topic, one that only polls it does not count.
    bool is_observer(const AccountEntry& entry) const {
        return entry.work == Work::polled &&
               std::ranges::any_of(report_.account, [&](const AccountEntry& other) {
                   return other.topic == entry.topic && other.work == Work::processed;
               });
    }

    /// Do expectations such as `lost-acked: {metrics: 3}` accept so many records of this entry?
    bool is_excepted(Check check, const AccountEntry& entry, std::int64_t count) {
        std::vector<ScopeFilter> scopes;
        for (const CheckRow& row : report_.checks)
            if (row.name == check && row.expected && row.holds && row.found > 0)
                scopes.emplace_back(scenario_, facts_.history, facts_.names, row.scope.value_or(""),
                                    check);
        for (const auto& one : facts_.checks.at(check_name(check)).kinds) {
            const CheckResult::Kind& kind = one.first;
            if ((kind.topic == trace::Name{} || facts_.names.text(kind.topic) == entry.topic) &&
                (kind.consumer.empty() || kind.consumer == entry.reader) &&
                std::ranges::any_of(scopes,
                                    [&](const ScopeFilter& scope) { return scope.selects(kind); }))
                count -= one.second.count;
        }
        if (count <= 0) row_.exceptions.emplace(check_name(check));
        return count <= 0;
    }

    /// Adds the records of these classes, unless the expectation for one of `checks` accepts them.
    void add(std::vector<Cause>& causes, std::size_t index,
             std::initializer_list<RecordClass> classes, std::initializer_list<Check> checks) {
        const AccountEntry& entry = report_.account[index];
        std::int64_t count = 0;
        for (const RecordClass one : classes) count += entry.count(one);
        if (count == 0 || std::ranges::any_of(checks, [&](Check check) {
                return is_excepted(check, entry, count);
            }))
            return;
        for (std::size_t i = 0; i < record_end_count; ++i)
            if (const auto end = static_cast<RecordEnd>(i);
                entry[end].count > 0 && std::ranges::count(classes, class_of(end)) > 0)
                causes.push_back({Kind::records, index, end});
    }

    void judge_classes(std::size_t index) {
        const Work work = report_.account[index].work;
        const bool has_effects = work == Work::processed || work == Work::called;
        if (rules_out(Check::dup_effect) && has_effects)
            add(violations_, index, {RecordClass::repeated}, {Check::dup_effect});
        if (rules_out(Check::dup_effect) && !has_effects)
            add(violations_, index, {RecordClass::repeated}, {Check::dup_log, Check::dup_delivery});
        if (rules_out(Check::lost_effect)) {
            add(violations_, index, {RecordClass::dropped}, {Check::lost_unheard});
            add(violations_, index, {RecordClass::lost}, {Check::lost_acked});
            add(violations_, index, {RecordClass::skipped, RecordClass::removed},
                {has_effects ? Check::lost_effect : Check::lost_delivery});
        }
        add(open_, index, {RecordClass::waiting, RecordClass::unknown}, {});
    }

    void judge_order(std::size_t index) {
        const AccountEntry& entry = report_.account[index];
        const bool is_total = rules_out(Check::order_global);
        if (!is_total && !rules_out(Check::order_key)) return;
        Check check = is_total ? Check::order_global : Check::order_key;
        if (entry.work == Work::written) check = Check::order_log;
        const auto is_found = [&](const CountedRecords& stale) {
            return stale.count > 0 && !is_excepted(check, entry, stale.count);
        };
        if (is_found(entry.stale_keys))
            violations_.push_back({Kind::stale_keys, index});
        else if (is_total && is_found(entry.stale_end))
            violations_.push_back({Kind::stale_end, index});
        if (entry.split_keys.count > 0) violations_.push_back({Kind::split_keys, index});
    }

    /// The checks have their own lines, so they are a cause only where the account shows none.
    void judge_checks() {
        for (const CheckRow& row : report_.checks) {
            if (std::ranges::none_of(checks_, [&](Check check) { return row.name == check; }))
                continue;
            if (row.holds && row.found > 0) row_.exceptions.insert(row.name);
            const bool is_open = row.status == Status::not_judged;
            std::vector<Cause>& causes = is_open ? open_ : violations_;
            if (causes.empty() &&
                (is_open ? !row.holds || facts_.incomplete : !row.holds && row.found > 0))
                causes.push_back({.kind = Kind::check, .check = row.name});
        }
    }

    const scenario::Scenario& scenario_;
    const RunFacts& facts_;
    const Report& report_;
    std::vector<Check> checks_;
    GuaranteeRow row_;
    std::vector<Cause> violations_, open_;
};

}  // namespace

std::vector<GuaranteeRow> guarantee_rows(const scenario::Scenario& scenario, const RunFacts& facts,
                                         const Terms& terms, const Report& report) {
    std::vector<GuaranteeRow> rows;
    for (const std::string& name : scenario.expect.guarantees) {
        if (scenario::checks_of(name).empty()) continue;
        rows.push_back(GuaranteeJudge(scenario, facts, report, name).judge());
        rows.back().configured = terms.promise(name);
    }
    return rows;
}

}  // namespace brokerscope::sim
