#include "sim/judge/verdict/guarantee_rows.h"

#include "sim/judge/guarantee/allowances.h"
#include "sim/judge/verdict/accepted_harm.h"
#include "sim/judge/verdict/check_rows.h"
#include "sim/scenario/guarantee_checks.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {

class GuaranteeJudge {
public:
    GuaranteeJudge(const scenario::Scenario& scenario, const RunFacts& facts,
                   const Allowances& allowances, const Report& report, const std::string& name)
        : scenario_(scenario),
          facts_(facts),
          allowances_(allowances),
          report_(report),
          accepted_(scenario, facts, report),
          checks_(scenario::checks_of(name)),
          row_{.name = name, .configured = allowances.terms().promise(name)} {}

    /// Adds to `still_expected` the checks that say more than the account does, or that agree with
    /// it.
    GuaranteeRow judge(std::set<Check>& still_expected) && {
        for (const EffectEntry& effect : report_.effects)
            if (is_judged(effect)) judge_effect(effect);
        for (const Check check : checks_)
            if (!judge_check(check)) still_expected.insert(check);
        if (open_.empty()) note_if_empty();
        note_left_out();
        if (!violations_.empty()) {
            still_expected.insert(checks_.begin(), checks_.end());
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
    using Flaw = EffectEntry::Flaw;
    using Role = EffectEntry::Role;

    bool rules_out(Check check) const { return std::ranges::count(checks_, check) > 0; }

    bool is_judged(const EffectEntry& effect) const {
        return effect.role == Role::final ||
               (effect.role == Role::processor && scenario::judges_processors(row_.name));
    }

    bool is_violated_by(RecordClass of) const {
        switch (of) {
            case RecordClass::repeated: return rules_out(Check::dup_effect);
            case RecordClass::withdrawn:
                return rules_out(Check::dup_effect) && rules_out(Check::lost_effect);
            case RecordClass::dropped:
            case RecordClass::lost:
            case RecordClass::skipped:
            case RecordClass::removed: return rules_out(Check::lost_effect);
            default: return false;
        }
    }

    std::optional<Kind> violation_by(const Flaw& flaw, const EffectEntry& effect) const {
        const bool is_total = rules_out(Check::order_global);
        const bool is_by_key = rules_out(Check::order_key);
        const auto kind_if = [](bool applies, Kind kind) {
            return applies ? std::optional(kind) : std::nullopt;
        };
        switch (flaw.kind) {
            case Flaw::Kind::records:
                return kind_if(is_violated_by(class_of(flaw.end)), Kind::records);
            case Flaw::Kind::stale_keys: return kind_if(is_total || is_by_key, Kind::stale_keys);
            case Flaw::Kind::stale_end:
                return kind_if(is_total && std::ranges::none_of(violations_,
                                                                [&](const Cause& one) {
                                                                    return one.kind ==
                                                                               Kind::stale_keys &&
                                                                           one.entry == flaw.entry;
                                                                }),
                               Kind::stale_end);
            case Flaw::Kind::split_keys: return kind_if(is_total || is_by_key, Kind::split_keys);
            case Flaw::Kind::late_for_key:
                return kind_if(is_by_key && effect.is_shared(), Kind::late);
            case Flaw::Kind::late: return kind_if(is_total, Kind::late);
        }
        UNREACHABLE("a flaw without a kind");
    }

    static void add(std::vector<Cause>& causes, Kind kind, const EffectEntry& effect,
                    const Flaw& flaw, CountedRecords records) {
        if (records.count == 0) return;
        Cause cause{
            .kind = kind, .entry = flaw.entry, .end = flaw.end, .records = std::move(records)};
        if (effect.is_shared()) {
            cause.shared = effect.sum;
            cause.readers = effect.readers;
        }
        // Two effects can miss the same records, where a processor before both has skipped them.
        const auto same = std::ranges::find_if(causes, [&](const Cause& one) {
            return one.kind == kind && one.entry == flaw.entry && one.end == flaw.end;
        });
        if (same == causes.end())
            causes.push_back(std::move(cause));
        else if (same->records.count < cause.records.count)
            *same = std::move(cause);
    }

    void judge_effect(const EffectEntry& effect) {
        for (const Flaw& flaw : effect.flaws) {
            const RecordClass of = class_of(flaw.end);
            if (const std::optional<Kind> kind = violation_by(flaw, effect))
                add(violations_, *kind, effect, flaw,
                    accepted_.rest_of(effect, flaw, row_.exceptions));
            else if (of == RecordClass::waiting || of == RecordClass::unknown)
                add(open_, Kind::records, effect, flaw, flaw.records);
        }
        // Whatever such a reader has done so far, it may do again.
        for (const std::size_t entry : effect.entries)
            if (report_.account[entry].is_restless && open_.empty())
                open_.push_back({Kind::restless, entry});
    }

    /// The readers whose records the account follows further than this check does.
    std::set<std::string, std::less<>> left_to_the_account(Check check) const {
        std::set<std::string, std::less<>> readers;
        const bool is_order = check == Check::order_key || check == Check::order_global;
        for (const EffectEntry& effect : report_.effects) {
            const bool passes_on = effect.role == Role::processor && !is_judged(effect);
            if ((check == Check::lost_effect && is_judged(effect) && effect.has_several_paths) ||
                ((check == Check::lost_effect || check == Check::dup_effect) && passes_on) ||
                (is_order && effect.is_shared()))
                readers.insert(effect.readers.begin(), effect.readers.end());
        }
        // The order of a group's other work is known only to the check.
        for (const EffectEntry& effect : report_.effects)
            if (is_order && !effect.is_shared() && !effect.readers.empty())
                readers.erase(effect.readers.front());
        return readers;
    }

    /// The checks have their own lines, so they are a cause only where the account shows none.
    /// Returns whether the account alone decides what the check found.
    bool judge_check(Check check) {
        const std::set<std::string, std::less<>> readers = left_to_the_account(check);
        const std::vector<CheckRow> own =
            readers.empty() ? std::vector<CheckRow>()
                            : rows_of_check(scenario_, facts_, allowances_, report_.configured,
                                            check, {.readers = readers});
        bool holds = true;
        for (const CheckRow& row : readers.empty() ? report_.checks : own) {
            if (row.name != check) continue;
            holds &= row.holds;
            if (row.holds && row.found > 0) row_.exceptions.insert(row.name);
            const bool is_open = row.status == Status::not_judged;
            std::vector<Cause>& causes = is_open ? open_ : violations_;
            if (causes.empty() &&
                (is_open ? !row.holds || facts_.incomplete : !row.holds && row.found > 0))
                causes.push_back({.kind = Kind::check, .check = row.name});
        }
        return holds && !readers.empty();
    }

    /// A run that could not have violated the guarantee proves nothing.
    void note_if_empty() {
        std::int64_t most = 0;
        bool repeats_a_key = false;
        for (const EffectEntry& effect : report_.effects) {
            if (!is_judged(effect)) continue;
            const AccountEntry& sum = effect.sum;
            most = std::max(most, sum.count(RecordClass::once) + sum.count(RecordClass::repeated) +
                                      sum.count(RecordClass::withdrawn));
            repeats_a_key |= effect.repeats_a_key;
        }
        const auto is_log = [](const AccountEntry& entry) {
            return entry.work == AccountEntry::Work::written;
        };
        if (most == 0) open_.push_back({Kind::nothing_delivered});
        if (rules_out(Check::order_global) && std::ranges::all_of(report_.account, is_log))
            open_.push_back({Kind::no_reader});
        if (!open_.empty()) return;
        if (rules_out(Check::order_global) && most == 1) open_.push_back({Kind::single_record});
        if (rules_out(Check::order_key) && !repeats_a_key) open_.push_back({Kind::no_repeated_key});
    }

    void note_left_out() {
        std::set<std::string_view> seen;
        for (const EffectEntry& effect : report_.effects) {
            seen.insert(effect.readers.begin(), effect.readers.end());
            if (effect.role == Role::observer) row_.observers.push_back(effect.readers.front());
        }
        for (const std::string& reader : allowances_.terms().groups() | std::views::keys)
            if (!seen.contains(reader)) row_.idle_readers.push_back(reader);
    }

    const scenario::Scenario& scenario_;
    const RunFacts& facts_;
    const Allowances& allowances_;
    const Report& report_;
    AcceptedHarm accepted_;
    std::vector<Check> checks_;
    GuaranteeRow row_;
    std::vector<Cause> violations_, open_;
};

}  // namespace

void judge_guarantees(const scenario::Scenario& scenario, const RunFacts& facts,
                      const Allowances& allowances, Report& report) {
    std::set<Check> still_expected;
    for (const std::string& name : scenario.expect.guarantees) {
        if (scenario::checks_of(name).empty()) continue;
        GuaranteeRow row =
            GuaranteeJudge(scenario, facts, allowances, report, name).judge(still_expected);
        report.guarantees.push_back(std::move(row));
    }
    for (const CheckInfo& info : check_table) {
        const auto is_it = [&](const CheckRow& row) { return row.name == info.check; };
        const auto fails = [&](const CheckRow& row) { return is_it(row) && !row.holds; };
        if (!scenario::is_part_of_guarantee(scenario.expect, info.check) ||
            still_expected.contains(info.check) || std::ranges::none_of(report.checks, fails))
            continue;
        const std::vector<CheckRow> rows = rows_of_check(
            scenario, facts, allowances, report.configured, info.check, {.is_all = true});
        const auto place = std::ranges::find_if(report.checks, is_it) - report.checks.begin();
        std::erase_if(report.checks, is_it);
        report.checks.insert(report.checks.begin() + place, rows.begin(), rows.end());
    }
}

}  // namespace brokerscope::sim
