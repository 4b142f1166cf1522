// The settings that apply to each partition, and what an administrator changes about them. See
// invariants.h.

#include "sim/judge/invariant/invariants.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

PartitionRule::Declared PartitionRule::after(std::int32_t fault, Declared before) const {
    const auto known = by_fault.find(fault);
    const Declared set =
        known != by_fault.end() ? known->second : Declared{min_insync_replicas, unclean_elections};
    return {std::min(before.min_insync_replicas, set.min_insync_replicas),
            before.unclean_elections || set.unclean_elections};
}

void Invariants::set_rules(const std::vector<PartitionRule>& rules, const PartitionRule& others) {
    others_ = others;
    for (const PartitionRule& rule : rules) {
        if (rule.partition.index == PartitionRule::all) {
            topic_rules_[rule.partition.topic] = rule;
            continue;
        }
        may_be_forced_ |= rule.may_be_forced;
        partition_rules_[rule.partition] = rule;
        auto now = rule.declared.value_or(
            PartitionRule::Declared{rule.min_insync_replicas, rule.unclean_elections});
        if (const auto fired = reconfigured_.find(rule.partition.topic);
            fired != reconfigured_.end())
            for (const std::int32_t fault : fired->second) now = rule.after(fault, now);
        model(rule.partition).min_insync_replicas = now.min_insync_replicas;
        model(rule.partition).unclean_elections = now.unclean_elections;
    }
}

/// What an administrator does excuses nothing that happened before.
void Invariants::on(const trace::Event&, const trace::FaultFired& fact) {
    const std::string_view action = names_.text(fact.action);
    const auto is_clean = [&](const PartitionRule& rule) {
        const auto known = rule.by_fault.find(fact.fault);
        return known != rule.by_fault.end() && !known->second.unclean_elections;
    };
    if (action == "elect" && may_be_forced_ &&
        std::ranges::none_of(partition_rules_ | std::views::values, is_clean))
        forced_.emplace(names_.text(fact.target));
    if (action != "set-config") return;
    reconfigured_[fact.target].insert(fact.fault);
    config_faults_.insert(fact.fault);
    const bool is_for_all = names_.text(fact.target) == "all brokers";
    for (const auto& [partition, rule] : partition_rules_) {
        if (partition.topic != fact.target && !is_for_all) continue;
        reconfigured_[partition.topic].insert(fact.fault);
        PartitionModel& changed = model(partition);
        const auto known = rule.by_fault.find(fact.fault);
        const std::int32_t highest = known != rule.by_fault.end()
                                         ? known->second.highest_min_isr_set
                                         : rule.highest_min_isr_set;
        if (highest > 0) changed.minimum_changes.insert(fact.fault);
        changed.note_cleared();
        if (highest > changed.min_insync_replicas)
            changed.raised_minimum = std::max(changed.raised_minimum, highest);
        const auto now =
            rule.after(fact.fault, {changed.min_insync_replicas, changed.unclean_elections});
        changed.min_insync_replicas = now.min_insync_replicas;
        changed.unclean_elections = now.unclean_elections;
    }
}

/// For `set-config`, the administrator has the controller's response.
void Invariants::on(const trace::Event&, const trace::FaultTouched& fact) {
    if (!config_faults_.contains(fact.fault)) return;
    for (PartitionModel& model : models_ | std::views::values)
        if (const auto one = model.minimum_changes.find(fact.fault);
            one != model.minimum_changes.end())
            model.minimum_changes.erase(one);
}

void Invariants::PartitionModel::note_cleared() {
    if (!minimum_changes.empty()) cleared = eligible;
    std::erase_if(cleared,
                  [&](core::BrokerId id) { return isr.contains(id) || !eligible.contains(id); });
}

}  // namespace brokerscope::sim
