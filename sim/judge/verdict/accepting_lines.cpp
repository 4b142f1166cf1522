#include "sim/judge/verdict/accepting_lines.h"

#include "sim/judge/verdict/check_rows.h"
#include "sim/scenario/guarantees.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <algorithm>

namespace brokerscope::sim {

namespace {

using scenario::ExpectedGuarantee;
using scenario::Guarantee;
using Cause = GuaranteeRow::Cause;

/// Replaces what is asked of the delivery of these records. `none` also replaces their order.
void weaken(scenario::Expect& expect, const Cause& cause, Guarantee weaker) {
    // The side effect of an idle consumer may well happen elsewhere.
    const bool is_by_topic =
        cause.effect.empty() ||
        (cause.kind == Cause::Kind::idle_reader &&
         std::ranges::count(expect.guarantees, cause.effect, &ExpectedGuarantee::scope) == 0);
    const std::string scope = is_by_topic ? cause.source : cause.effect;
    std::vector<ExpectedGuarantee> kept =
        guarantees_for(expect, cause.effect, cause.source, cause.path);
    std::erase_if(kept, [&](const ExpectedGuarantee& one) {
        return weaker == Guarantee::none || !is_about_order(one.name);
    });
    std::erase_if(expect.guarantees, [&](const ExpectedGuarantee& one) {
        return one.scope == scope || (is_by_topic && cause.path.contains(one.scope));
    });
    expect.guarantees.push_back({weaker, scope});
    for (const ExpectedGuarantee& one : kept) expect.guarantees.push_back({one.name, scope});
}

/// Leaves out a guarantee that nothing falls under any more, since it would not be judged.
void drop_unused(scenario::Expect& expect, const Report& report) {
    std::vector<ExpectedGuarantee> used;
    for (const EffectEntry& effect : report.effects)
        for (const auto& [source, delivered] : effect.delivered)
            if (effect.role == EffectEntry::Role::final)
                std::ranges::copy(
                    guarantees_for(expect, effect.sum.effect, source, effect.path_from(source)),
                    std::back_inserter(used));
    std::erase_if(expect.guarantees, [&](const ExpectedGuarantee& one) {
        return one.name != Guarantee::none && std::ranges::count(used, one) == 0;
    });
}

std::vector<std::pair<const GuaranteeRow*, const Cause*>> causes_in(const Report& report) {
    std::vector<std::pair<const GuaranteeRow*, const Cause*>> causes;
    for (const GuaranteeRow& row : report.guarantees)
        for (const std::vector<Cause>* some : {&row.causes, &row.also_open})
            for (const Cause& cause : *some) causes.emplace_back(&row, &cause);
    return causes;
}

bool ends_with_newest_values(const Report& report) {
    return std::ranges::all_of(
        report.effects, [](const EffectEntry& one) { return one.sum.stale_keys.count == 0; });
}

/// The narrowest scope of `check` that has all records of a cause; empty if there is none.
std::string scope_of(const Cause& cause, Check check, const Report& report) {
    if (cause.kind >= Cause::Kind::check) return {};
    const bool is_about_effect =
        check == Check::lost_effect || check == Check::dup_effect || check == Check::order_key;
    if (is_about_effect) return cause.effect;
    const bool is_about_sends = check == Check::lost_unheard || check == Check::ghost_effect;
    if (is_about_sends) return cause.source;
    return check == Check::lost_acked ? report.account[cause.entry].topic : "";
}

/// One number for a whole run would also accept the same harm to another topic or side effect, so
/// this keeps the scopes that the scenario has, and adds one for each of `causes`.
std::string value_for(Check check, const std::vector<const Cause*>& causes,
                      const scenario::Scenario& scenario, const RunFacts& facts,
                      const Report& report) {
    const auto exactly = [&](const std::string& scope) {
        const CheckRow row = exact_row(scenario, facts, report.configured, check, scope);
        return row.holds ? std::to_string(row.found) : "\">= 0\"";
    };
    std::map<std::string, std::string> values;
    for (const CheckRow& row : report.checks)
        if (row.name == check && (row.expected || !row.holds))
            values[row.expected ? row.scope.value_or("") : ""] =
                row.expected && row.holds ? scenario::yaml_scalar(to_string(*row.expected))
                                          : exactly(row.expected ? row.scope.value_or("") : "");
    std::size_t flows = 0;
    for (const EffectEntry& effect : report.effects)
        flows += effect.role == EffectEntry::Role::final ? effect.delivered.size() : 0;
    const bool needs_scopes = flows > 1 || !values.empty();
    for (const Cause* cause : causes) {
        const std::string scope = needs_scopes ? scope_of(*cause, check, report) : "";
        if (!values.contains(scope)) values[scope] = exactly(scope);
    }
    if (values.contains("")) return exactly("");
    scenario::FlowMap map;
    for (const auto& [scope, value] : values) map.add(scope, value);
    return map.text();
}

}  // namespace

std::vector<AcceptingLine> accepting_lines(const scenario::Scenario& scenario,
                                           const RunFacts& facts, const Report& report) {
    if ((report.verdict != RunVerdict::not_as_expected &&
         report.verdict != RunVerdict::inconclusive) ||
        !report.not_reached.empty())
        return {};
    std::vector<std::string> keys;
    const auto add = [&](const std::string& key) {
        if (std::ranges::count(keys, key) == 0) keys.push_back(key);
        return key;
    };
    for (const CheckRow& row : report.checks)
        if (!row.holds) add(row.name);
    for (const FigureRow& row : report.figures) {
        if (row.holds) continue;
        if (!scenario::lists(scenario.expect, row.name)) return {};  // a metric
        add(row.name);
    }
    const auto causes = causes_in(report);
    // `dead-letters` and `latest-value` change what lost-effect counts, so they do not go together.
    const bool needs_lost_effect = scenario::lists(scenario.expect, "lost-effect") ||
                                   std::ranges::count(keys, "lost-effect") > 0 ||
                                   std::ranges::any_of(causes, [](const auto& one) {
                                       return one.second->accepted_by == Check::lost_effect &&
                                              one.second->end != RecordEnd::compacted;
                                   });
    scenario::Expect weaker = scenario.expect;
    std::map<std::string, std::vector<const Cause*>> by_key;
    for (const auto& [row, cause] : causes) {
        if (cause->path.empty()) {
            // The run could not test this guarantee. To drop it helps only beside a violation.
            if (report.verdict != RunVerdict::not_as_expected) return {};
            std::erase_if(weaker.guarantees, [&](const ExpectedGuarantee& one) {
                return to_string(one.name) == row->name && one.scope == row->scope;
            });
            if (weaker.guarantees.empty()) weaker.guarantees.push_back({Guarantee::at_least_once});
            continue;
        }
        const bool is_covered = std::ranges::count(keys, cause->or_accepted_by) > 0 ||
                                (cause->end == RecordEnd::dead_lettered && needs_lost_effect &&
                                 !cause->or_accepted_by.empty());
        if (cause->end == RecordEnd::compacted && !needs_lost_effect &&
            row->name == to_string(Guarantee::at_least_once) && ends_with_newest_values(report))
            weaken(weaker, *cause, Guarantee::latest_value);
        else if (cause->accepted_by.empty())
            weaken(weaker, *cause, Guarantee::none);
        else
            by_key[add(is_covered ? cause->or_accepted_by : cause->accepted_by)].push_back(cause);
    }
    std::vector<AcceptingLine> lines;
    lines.reserve(keys.size() + 1);
    // The checks can give exact numbers once waiting records are accepted.
    scenario::Scenario accepting = scenario;
    if (std::ranges::count(keys, "waiting") > 0)
        accepting.expect.counts.push_back({"waiting", "", {}});
    for (const std::string& key : keys) {
        const auto check = std::ranges::find(check_table, key, &CheckInfo::name);
        lines.push_back({key,
                         check == check_table.end()
                             ? std::to_string(expected_count(scenario, facts, key))
                             : value_for(check->check, by_key[key], accepting, facts, report),
                         scenario::lists(scenario.expect, key)});
    }
    if (weaker != scenario.expect) {
        drop_unused(weaker, report);
        lines.push_back({"guarantee", scenario::write_guarantees(weaker.guarantees),
                         !scenario.expect.guarantees.empty()});
    }
    return lines;
}

}  // namespace brokerscope::sim
