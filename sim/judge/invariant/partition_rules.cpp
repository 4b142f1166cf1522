// The settings that apply to each partition, and what an administrator changes about them. See
// invariants.h.

#include "sim/judge/invariant/invariants.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

void Invariants::set_rules(const std::vector<PartitionRule>& rules, const PartitionRule& others) {
    others_ = others;
    for (const PartitionRule& rule : rules) {
        if (rule.partition.index == PartitionRule::all) {
            topic_rules_[rule.partition.topic] = rule;
            continue;
        }
        may_be_forced_ |= rule.may_be_forced;
        partition_rules_[rule.partition] = rule;
        PartitionRule::Declared now{rule.min_insync_replicas, rule.unclean_elections};
        if (rule.declared && !reconfigured_.contains(rule.partition.topic)) now = *rule.declared;
        model(rule.partition).min_insync_replicas = now.min_insync_replicas;
        model(rule.partition).unclean_elections = now.unclean_elections;
    }
}

/// What an administrator does excuses nothing that happened before.
void Invariants::on(const trace::Event&, const trace::FaultFired& fact) {
    const std::string_view action = names_.text(fact.action);
    if (action == "elect" && may_be_forced_) forced_.emplace(names_.text(fact.target));
    if (action != "set-config") return;
    reconfigured_.insert(fact.target);
    config_faults_.insert(fact.fault);
    const bool is_for_all = names_.text(fact.target) == "all brokers";
    for (const auto& [partition, rule] : partition_rules_) {
        if (partition.topic != fact.target && !is_for_all) continue;
        reconfigured_.insert(partition.topic);
        PartitionModel& changed = model(partition);
        if (rule.highest_min_isr_set > 0) changed.minimum_changes.insert(fact.fault);
        changed.note_cleared();
        if (rule.highest_min_isr_set > rule.min_insync_replicas)
            changed.raised_minimum = rule.highest_min_isr_set;
        changed.min_insync_replicas =
            std::min(changed.min_insync_replicas, rule.min_insync_replicas);
        changed.unclean_elections = rule.unclean_elections;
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
