#include "sim/experiment/remedy/changes.h"

#include "sim/experiment/remedy/change_table.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"
#include "sim/scenario/load.h"
#include "sim/scenario/writer.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

using Symptom = int Relevance::*;
using Symptoms = std::vector<Symptom>;

/// A check shows its own symptom, and inherits those of the checks before it in a record's life.
Symptoms symptoms_of_check(std::string_view check, const Report& report) {
    using R = Relevance;
    Symptoms symptoms;
    const auto inherit = [&](Check other, Symptom symptom) {
        const bool is_found = std::ranges::any_of(
            report.checks, [&](const CheckRow& row) { return row.name == other && row.found > 0; });
        if (is_found) symptoms.push_back(symptom);
    };
    if (check == Check::lost_acked || check == Check::divergent ||
        check == Check::inconsistent_offset || check == Check::phantom)
        return {&R::loss};
    if (check == Check::aborted_read || check == Check::dirty_read || check == Check::read_cycle)
        return {&R::isolation, &R::loss};
    if (check == Check::torn_txn || check == Check::txn_lost || check == Check::hung_txn)
        return {&R::atomicity, &R::loss};
    if (check == Check::eos_loop) return {&R::duplicate, &R::unprocessed, &R::isolation, &R::loss};
    if (check == Check::write_cycle) return {&R::key_order};
    if (check == Check::lost_unheard) return {&R::unheard};
    if (check == Check::ghost_effect)
        return report.counts.failed + report.counts.unknown > 0 ? Symptoms{&R::ghost, &R::unheard}
                                                                : Symptoms{&R::ghost};
    if (check == Check::dup_log) return {&R::duplicate};
    if (check == Check::order_log) return {&R::log_order};
    if (check == Check::failed_but_visible) return {&R::failure, &R::duplicate};
    if (check == Check::commit_ahead) return {&R::unprocessed};
    if (check == Check::unseen) return {&R::slow_read, &R::slow_write};
    if (check == Check::order_key || check == Check::order_global) {
        symptoms = {&R::key_order};
        inherit(Check::order_log, &R::log_order);
        inherit(Check::dup_delivery, &R::redelivery);
    } else if (check.starts_with("lost-") || check == Check::poll_skip) {
        if (check != Check::lost_silent) symptoms.push_back(&R::skip);
        if (check == Check::lost_effect) symptoms.push_back(&R::unprocessed);
        inherit(Check::lost_acked, &R::loss);
        if (check != Check::lost_silent) return symptoms;
        inherit(Check::lost_unheard, &R::unheard);
        inherit(Check::lost_delivery, &R::skip);
        inherit(Check::lost_effect, &R::unprocessed);
    } else {
        symptoms = {&R::redelivery};
        if (check == Check::dup_effect) symptoms.push_back(&R::repeated_effect);
        // The duplicate may have left the log since.
        if (report.counts.retries > 0) symptoms.push_back(&R::duplicate);
        inherit(Check::dup_log, &R::duplicate);
        inherit(Check::lost_acked, &R::loss);
    }
    return symptoms;
}

Symptoms symptoms_of_figure(std::string_view name) {
    using R = Relevance;
    if (std::ranges::count(check_names, name) > 0) return {};
    if (name == "polled" || name == "processed")
        return {&R::skip, &R::unprocessed, &R::redelivery, &R::loss, &R::failure};
    if (name == "rebalances" || name.starts_with("consume.") || name == "requests.fetch")
        return {&R::slow_read, &R::slow_write};
    if (name.contains('.') || name == "copies") return {&R::slow_write};
    return {&R::failure};
}

Symptoms symptoms_of(const Harm& harm, const Report& report) {
    using R = Relevance;
    switch (harm.kind) {
        case Harm::Kind::check: return symptoms_of_check(harm.name, report);
        case Harm::Kind::figure: return symptoms_of_figure(harm.name);
        case Harm::Kind::invariant: return {&R::loss};
        case Harm::Kind::not_judged:
            return {harm.reason == because::deleted_before_read ? &R::skip : &R::slow_write};
        case Harm::Kind::not_reached: return {};
        case Harm::Kind::stopped: return {&R::failure, &R::slow_read, &R::skip, &R::unprocessed};
        case Harm::Kind::failed_sends: return {&R::failure};
        case Harm::Kind::stall: break;
    }
    const bool writes = harm.stall && (harm.stall->subject == Stall::Subject::producer ||
                                       harm.stall->subject == Stall::Subject::partition);
    return {writes ? &R::slow_write : &R::slow_read};
}

/// Applies rows in order, and lists only those that changed something.
Change write_rows(Draft draft, std::span<const std::string_view> ids) {
    Change change;
    for (const std::string_view id : ids) {
        const auto row = std::ranges::find(change_rows(), id, &ChangeRow::id);
        if (row == change_rows().end()) continue;
        const std::size_t before = draft.settings.size();
        row->write(draft);
        if (draft.settings.size() > before) change.rows.push_back(row->id);
    }
    change.settings = std::move(draft.settings);
    return change;
}

}  // namespace

std::vector<std::string_view> change_ids() {
    std::vector<std::string_view> ids;
    for (const ChangeRow& row : change_rows()) ids.push_back(row.id);
    return ids;
}

std::vector<Change> changes_for(const scenario::Scenario& scenario, const Outcome& outcome,
                                const Harm& harm) {
    const Symptoms symptoms = symptoms_of(harm, outcome.report);
    const Draft empty(scenario, outcome, harm);
    std::vector<std::pair<int, Change>> scored;
    const auto add = [&](std::span<const std::string_view> ids, const Relevance& cures) {
        int score = 0;
        for (const Symptom symptom : symptoms) score = std::max(score, cures.*symptom);
        // A send that is repeated has still failed.
        if (score == 0 ||
            (harm.kind == Harm::Kind::failed_sends && ids.front() == "resend-failures"))
            return;
        Change change = write_rows(empty, ids);
        // A combination with one effective row is that row.
        if (change.rows.size() >= std::min<std::size_t>(ids.size(), 2))
            scored.emplace_back(score, std::move(change));
    };
    for (const ChangeRow& row : change_rows()) add({&row.id, 1}, row.cures);
    for (const ChangeCombination& together : change_combinations())
        add(together.ids, together.cures);
    std::ranges::stable_sort(scored, std::greater{}, &std::pair<int, Change>::first);
    std::vector<Change> changes;
    for (auto& [score, change] : scored)
        if (std::ranges::count(changes, change.settings, &Change::settings) == 0)
            changes.push_back(std::move(change));
    return changes;
}

std::optional<Change> combine(const Change& first, const Change& second) {
    if (first.variant || second.variant) return std::nullopt;
    Change both = first;
    for (const Setting& setting : second.settings) {
        const auto same = std::ranges::find_if(both.settings, [&](const Setting& other) {
            return other.owner == setting.owner && other.target == setting.target &&
                   other.key == setting.key;
        });
        if (same == both.settings.end())
            both.settings.push_back(setting);
        else if (same->value != setting.value)
            return std::nullopt;
    }
    for (const std::string_view row : second.rows)
        if (std::ranges::count(both.rows, row) == 0) both.rows.push_back(row);
    return both;
}

// The settings take the path of a user's `--set`, so they are validated, and what is recommended
// is exactly what was tried.
std::optional<scenario::Scenario> with_change(const scenario::Scenario& scenario,
                                              const Change& change) {
    scenario::LoadOptions options{.seed = scenario.seed};
    for (const Setting& setting : change.settings) options.sets.push_back(setting.set);
    auto changed = scenario::load(scenario::to_yaml(scenario), "the changed scenario", options);
    if (!changed) return std::nullopt;
    changed->expect = scenario.expect;
    changed->variant = scenario.variant;
    changed->variants = scenario.variants;
    return std::move(*changed);
}

}  // namespace brokerscope::sim::cause
