// The last check of the faults that a summary names: they reproduce the case, and those that the
// story does not show are set apart.

#include "sim/experiment/explain/contains.h"
#include "sim/experiment/explain/experiments.h"
#include "sim/scenario/check_table.h"

#include <algorithm>
#include <functional>

namespace brokerscope::sim::narrative {

std::vector<std::int32_t> Experiments::named_faults() const {
    const std::vector<std::int32_t> named = acting();
    return named.empty() ? evident(own().empty() ? blamed() : own()) : named;
}

bool Experiments::retrace(const std::vector<Fact>& facts) {
    if (!needed_.tested || harm_.kind == cause::Harm::Kind::figure) return false;
    TraceReader& reader = findings_.what.reader;
    std::vector<cause::Milestone> steps;
    for (const Fact& fact : facts)
        for (const trace::EventId id : fact.events) {
            const std::size_t place = reader.lower_bound(id);
            if (place >= reader.size()) continue;
            if (auto step = cause::milestone_of(reader.at(place), words_.names);
                step && (!excerpt_ || step->time < excerpt_->until))
                steps.push_back(std::move(*step));
        }
    cause::Lab lab = extra_lab(cause::Lab::default_budget / 3);
    std::vector<std::int32_t> named = named_faults(), cited;
    if (missing_) named.push_back(*missing_);
    for (const cause::FaultRole& one : needed_.faults)
        if (contains(involved_, one.fault) || rooted_.contains(one.fault))
            cited.push_back(one.fault);
    retraced_ =
        cause::faults_behind_steps(lab, excerpt_ ? excerpt_->harm : harm_, steps, named, cited);
    if (retraced_.empty()) return false;
    missing_.reset();
    calm_seed_.reset();
    needed_.example_needs_no_fault = false;
    needed_.example_differs = true;
    return true;
}

void Experiments::confirm(const std::vector<Fact>& facts) {
    rooted_.clear();
    for (const Fact& fact : facts)
        if (!fact.is_side_wait) rooted_.insert(fact.roots.begin(), fact.roots.end());
    const std::vector<std::int32_t> named = named_faults();
    find_timing_faults(named);
    if (!needed_.tested || !needed_.is_minimal || named.empty() || has_amplifiers_ ||
        !incidental_.faults.empty() || (!needed_.example && !harm_.stall) ||
        needed_.example_needs_no_fault ||
        (named == needed_.example_faults.value_or(needed_.sufficient) &&
         harm_.name != Check::dup_log))
        return;
    cause::Lab lab = extra_lab(cause::Lab::default_budget / 4);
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

std::string_view Experiments::action_of(std::int32_t fault) const {
    const scenario::Fault* spec = words_.scenario.fault(fault);
    return spec == nullptr ? std::string_view() : scenario::name_of(spec->action);
}

/// These act through requests, so no event of their result names them.
bool Experiments::has_left_its_mark(std::int32_t fault) const {
    const std::string_view action = action_of(fault);
    const auto fired = findings_.survey.firings.find(fault);
    if (fired == findings_.survey.firings.end()) return false;
    const bool is_only = std::ranges::count_if(findings_.survey.firings, [&](const auto& one) {
                             return action_of(one.first) == action;
                         }) == 1;
    if (!is_only && !contains(needed_.sufficient, fault)) return false;
    return (action == scenario::Reassign::word && told_.contains(Message::fact_replica_removed)) ||
           (action == scenario::DeleteRecords::word &&
            told_.contains(Message::fact_deleted_on_request)) ||
           (action == scenario::ResetOffsets::word && contains(needed_.sufficient, fault) &&
            (told_.contains(Message::fact_moved_past) || told_.contains(Message::fact_moved_back)));
}

bool Experiments::is_shown(std::int32_t fault) const {
    const scenario::Fault* spec = words_.scenario.fault(fault);
    const auto one = std::ranges::find(needed_.faults, fault, &cause::FaultRole::fault);
    if (contains(involved_, fault) || rooted_.contains(fault) || spec == nullptr ||
        one == needed_.faults.end())
        return true;
    const std::string_view action = scenario::name_of(spec->action);
    if (action == scenario::DeleteTopic::word)
        return told_.contains(Message::fact_topic_deleted) ||
               told_.contains(Message::fact_topic_recreated) ||
               told_.contains(Message::fact_log_deleted);
    if (action == scenario::Reassign::word)
        return told_.contains(Message::fact_replica_removed) ||
               told_.contains(Message::fact_leader_lacks);
    if (action == scenario::AddPartitions::word) return told_.contains(Message::order_partitions);
    if (hands_over_leadership(fault)) return true;
    if (action == scenario::Elect::word) return !is_of_consumer();
    if (is_on_client(fault) && !harm_.stall)
        return shares_a_node(fault) &&
               (harm_.name != Check::lost_acked || told_.contains(Message::fact_acks_zero));
    if (harm_.name == Check::lost_acked)
        return !one->without || (one->spares_example && one->without != value_before());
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

/// The nodes whose process it has hit, or else those that its description names.
std::vector<std::string> Experiments::targets_of(std::int32_t fault) const {
    TraceReader& reader = findings_.what.reader;
    std::vector<std::string> targets;
    const auto fired = findings_.survey.firings.find(fault);
    if (fired == findings_.survey.firings.end()) return targets;
    for (std::size_t place = reader.lower_bound(fired->second.first); place < reader.size();
         ++place) {
        const trace::Event& event = reader.at(place);
        if (event.cause == fired->second.first &&
            trace::kind_of(event.payload).starts_with("node."))
            targets.push_back(words_.name(event.node));
    }
    if (!targets.empty()) return targets;
    const std::string text = ' ' + describe(fault) + ' ';
    for (const scenario::Client& client : words_.scenario.clients)
        if (text.contains(' ' + client.id + ' ') || text.contains(' ' + client.family + ' '))
            targets.push_back(client.id);
    return targets;
}

/// A fault on a server can decide an election that no fact cites. One on a client cannot.
bool Experiments::is_on_client(std::int32_t fault) const {
    const std::vector<std::string> targets = targets_of(fault);
    return !targets.empty() && std::ranges::all_of(targets, [&](const std::string& node) {
        return words_.scenario.client(node) != nullptr;
    });
}

/// Whether the facts mention a node that the fault has hit, other than in the name of a record.
bool Experiments::shares_a_node(std::int32_t fault) const {
    return shares_a_broker(fault) ||
           std::ranges::any_of(targets_of(fault), [&](const std::string& node) {
               return facts_text_.contains(node + ' ') || facts_text_.contains(node + ',') ||
                      facts_text_.contains(node + ')');
           });
}

/// Sets apart a fault that the others can do without on another seed, unless a fact is about it.
void Experiments::find_timing_faults(std::vector<std::int32_t> named) {
    if (harm_.kind != cause::Harm::Kind::check || named.size() < 2 || named.size() > 3 ||
        !needed_.tested)
        return;
    cause::Lab lab = extra_lab(cause::Lab::default_budget / 4);
    for (const std::int32_t fault : std::vector(named.rbegin(), named.rend())) {
        const bool is_background = told_.contains(Message::fact_moved_past) &&
                                   contains(awaited_, fault) && awaited_.front() != fault;
        if (!is_shown(fault) || contains(needed_.repairs, fault) ||
            (contains(involved_, fault) && !is_background) || harm_.name == Check::lost_acked)
            continue;
        std::vector<std::int32_t> rest = named;
        std::erase(rest, fault);
        if (std::ranges::find_first_of(rest, involved_) == rest.end() ||
            !cause::faults_usually_suffice(lab, excerpt_ ? excerpt_->harm : harm_, rest))
            continue;
        timing_.insert(fault);
        named = std::move(rest);
    }
}

/// Whether they mention a broker that its description names.
bool Experiments::shares_a_broker(std::int32_t fault) const {
    return std::ranges::any_of(words_.scenario.cluster.brokers, [&](const scenario::Broker& one) {
        return describe(fault).contains(one.id) && facts_text_.contains(one.id);
    });
}

/// Whether a rerun without it has about as much of the harm, or more.
bool Experiments::is_dispensable(std::int32_t fault) const {
    using Role = cause::FaultRole::Role;
    const auto one = std::ranges::find(needed_.faults, fault, &cause::FaultRole::fault);
    return one != needed_.faults.end() && one->without &&
           (one->role == Role::irrelevant || one->role == Role::mitigates);
}

std::string Experiments::described_as_cause(std::vector<std::int32_t> faults) const {
    // A broken connection or stale metadata outlasts its fault.
    const bool is_lost_by_cluster = harm_.name == Check::lost_acked && involved_.empty();
    if (missing_ && !contains(faults, *missing_))
        faults.insert(std::ranges::lower_bound(faults, *missing_), *missing_);
    for (const cause::FaultRole& one : needed_.faults)
        if (faults.size() > 1 && one.role != cause::FaultRole::Role::needed &&
            one.role != cause::FaultRole::Role::contributes && !contains(involved_, one.fault) &&
            findings_.what.report.faults.at(static_cast<std::size_t>(one.fault)).vacuous())
            std::erase(faults, one.fault);
    std::vector<std::int32_t> shown, others;
    for (const std::int32_t fault : faults) {
        const bool is_over = !contains(involved_, fault) &&
                             (fault == missing_ || (contains(over_, fault) &&
                                                    is_on_client(fault) == is_lost_by_cluster));
        (is_shown(fault) && !is_over && !timing_.contains(fault) ? shown : others).push_back(fault);
    }
    // What the reruns need does not come second to what they can do without.
    const auto is_spare = [&](std::int32_t fault) { return is_dispensable(fault); };
    const bool is_about_time = harm_.stall || told_.contains(Message::fact_moved_past);
    if (is_about_time && std::ranges::all_of(shown, is_spare) &&
        std::ranges::none_of(others, is_spare))
        std::swap(shown, others);
    if (shown.empty()) {
        std::ranges::remove_copy_if(others, std::back_inserter(shown), is_spare);
        std::erase_if(others, std::not_fn(is_spare));
    }
    // On a client, such a fault has only decided which record is affected.
    if (!shown.empty() &&
        std::erase_if(others,
                      [&](std::int32_t fault) {
                          return is_spare(fault) && !contains(involved_, fault) &&
                                 (is_on_client(fault) ||
                                  action_of(fault) == scenario::SendMore::word);
                      }) > 0 &&
        others.empty())
        return described(shown);
    if (shown.empty() || others.empty()) return described(faults);
    return words_.say(Message::word_with_others,
                      {{"faults", described(shown)}, {"others", described(others)}});
}

}  // namespace brokerscope::sim::narrative
