// The last check of the faults that a summary names: they reproduce the case, and those that the
// story does not show are set apart.

#include "sim/scenario/check_table.h"
#include "sim/tell/explain/contains.h"
#include "sim/tell/explain/experiments.h"

#include <algorithm>

namespace brokerscope::sim::narrative {

void Experiments::confirm(const std::vector<Fact>& facts) {
    for (const Fact& fact : facts)
        if (!fact.is_side_wait) rooted_.insert(fact.roots.begin(), fact.roots.end());
    std::vector<std::int32_t> named = acting();
    if (named.empty()) named = evident(own().empty() ? blamed() : own());
    if (!needed_.tested || !needed_.is_minimal || named.empty() || has_amplifiers_ ||
        !incidental_.faults.empty() || (!needed_.example && !harm_.stall) ||
        needed_.example_needs_no_fault ||
        (named == needed_.example_faults.value_or(needed_.sufficient) &&
         harm_.name != Check::dup_log))
        return;
    cause::Lab lab(excerpt_ ? excerpt_->reruns : reruns_,
                   excerpt_ ? excerpt_->outcome : findings_.outcome,
                   cause::Lab::default_budget / 4);
    cause::Harm same = excerpt_ ? excerpt_->harm : harm_;
    same.example = needed_.example;
    if (!same.stall) same.amount = 1;
    if (cause::faults_suffice(lab, same, named)) return;
    for (const bool spares : {true, false})
        for (const cause::FaultRole& one : needed_.faults) {
            if (one.spares_example != spares || contains(named, one.fault) || is_late(one.fault) ||
                one.role == cause::FaultRole::Role::idle)
                continue;
            std::vector<std::int32_t> more = named;
            more.push_back(one.fault);
            if (!cause::faults_suffice(lab, same, more)) continue;
            missing_ = one.fault;
            return;
        }
}

bool Experiments::is_shown(std::int32_t fault) const {
    const scenario::Fault* spec = words_.scenario.fault(fault);
    const auto one = std::ranges::find(needed_.faults, fault, &cause::FaultRole::fault);
    if (contains(involved_, fault) || rooted_.contains(fault) || spec == nullptr ||
        one == needed_.faults.end())
        return true;
    const std::string_view action = scenario::name_of(spec->action);
    // These act through requests, so no event of their result names them.
    if (action == scenario::DeleteTopic::word)
        return told_.contains(Message::fact_topic_deleted) ||
               told_.contains(Message::fact_topic_recreated) ||
               told_.contains(Message::fact_log_deleted);
    if (action == scenario::Reassign::word)
        return told_.contains(Message::fact_replica_removed) ||
               told_.contains(Message::fact_leader_lacks);
    if (hands_over_leadership(fault)) return true;
    if (action == scenario::Elect::word) return !is_of_consumer();
    if (harm_.name == Check::lost_acked)
        return !one->without ||
               (one->spares_example && one->without != value_before() &&
                std::ranges::none_of(words_.scenario.clients, [&](const scenario::Client& client) {
                    return describe(fault).contains(client.id) && !facts_text_.contains(client.id);
                }));
    return (one->role == cause::FaultRole::Role::needed ||
            (harm_.stall && told_.contains(Message::wait_connection))) &&
           shares_a_node(fault);
}

/// A controlled shutdown moves the leadership before the broker stops, so no fact cites it.
bool Experiments::hands_over_leadership(std::int32_t fault) const {
    const scenario::Fault* spec = words_.scenario.fault(fault);
    return spec != nullptr && scenario::name_of(spec->action) == scenario::Shutdown::word &&
           told_.contains(Message::fact_leader_lacks) && !is_late(fault) && shares_a_node(fault);
}

/// Whether the facts mention a node that the fault has hit.
bool Experiments::shares_a_node(std::int32_t fault) const {
    TraceReader& reader = findings_.what.reader;
    const auto fired = findings_.survey.firings.find(fault);
    if (fired == findings_.survey.firings.end()) return false;
    for (std::size_t place = reader.lower_bound(fired->second.first); place < reader.size();
         ++place)
        if (const trace::Event& event = reader.at(place);
            event.cause == fired->second.first &&
            !std::holds_alternative<trace::FaultTouched>(event.payload) &&
            facts_text_.contains(words_.name(event.node)))
            return true;
    return shares_a_broker(fault);
}

/// Whether they mention a broker that its description names.
bool Experiments::shares_a_broker(std::int32_t fault) const {
    return std::ranges::any_of(words_.scenario.cluster.brokers, [&](const scenario::Broker& one) {
        return describe(fault).contains(one.id) && facts_text_.contains(one.id);
    });
}

std::string Experiments::described_as_cause(std::vector<std::int32_t> faults) const {
    if (missing_ && !contains(faults, *missing_))
        faults.insert(std::ranges::lower_bound(faults, *missing_), *missing_);
    std::vector<std::int32_t> shown, others;
    for (const std::int32_t fault : faults) {
        const bool is_over = contains(over_, fault) && !contains(involved_, fault);
        (is_shown(fault) && !is_over ? shown : others).push_back(fault);
    }
    if (shown.empty() || others.empty()) return described(faults);
    return words_.say(Message::word_with_others,
                      {{"faults", described(shown)}, {"others", described(others)}});
}

}  // namespace brokerscope::sim::narrative
