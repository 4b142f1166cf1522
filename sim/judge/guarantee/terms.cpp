#include "sim/judge/guarantee/terms.h"

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/guarantee/replication_fixes.h"
#include "sim/judge/guarantee/requirements.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim {

namespace {

using PathPart = GuaranteeRequirement::Of;

/// The scope of a check about logs is a producer, a topic or a partition.
Allowance unmet_by_producers(const Terms& terms, const GuaranteeRequirement& row,
                             std::string_view scope) {
    const std::string_view scope_topic = scope.substr(0, scope.rfind('/'));
    for (const auto& [name, producer] : terms.producers()) {
        const bool is_named = scope.empty() || scope == name;
        if (!is_named && !producer.topics.contains(scope_topic)) continue;
        if (row.of == PathPart::producer) {
            if (Allowance unmet = row.unmet({terms, &producer})) return unmet;
            continue;
        }
        for (const std::string& topic : producer.topics)
            if (is_named || topic == scope_topic)
                if (Allowance unmet = row.unmet({terms, &producer, topic})) return unmet;
    }
    return {};
}

Allowance unmet_by_group(const Terms& terms, const GuaranteeRequirement& row,
                         const GroupTerms& group) {
    if (row.of == PathPart::group) return row.unmet({.terms = terms, .group = &group});
    if (row.of == PathPart::read_topic)
        for (const std::string& topic : group.topics)
            if (Allowance unmet = row.unmet({terms, nullptr, topic, &group})) return unmet;
    if (row.of == PathPart::source)
        for (const ProducerTerms* source : terms.producers_for(group))
            if (Allowance unmet = row.unmet({terms, source, {}, &group})) return unmet;
    if (row.of == PathPart::output && group.emits)
        for (const scenario::Client* member : group.members)
            if (const ProducerTerms* output = terms.producer(member->id))
                if (Allowance unmet = row.unmet({terms, output, {}, &group})) return unmet;
    return {};
}

/// Tries a requirement on every path that records can take. A topic that nobody uses is on none.
Allowance unmet_in(const Terms& terms, const GuaranteeRequirement& row, std::string_view scope) {
    if (row.of == PathPart::run) return row.unmet({terms});
    if (row.of == PathPart::producer || row.of == PathPart::written_topic)
        return unmet_by_producers(terms, row, scope);
    if (row.of == PathPart::service) {
        for (const scenario::Service& service : terms.setup().services)
            if (scope.empty() || scope == service.effect)
                if (Allowance unmet = row.unmet({.terms = terms, .service = &service}))
                    return unmet;
        return {};
    }
    for (const auto& [name, group] : terms.groups())
        if (scope.empty() || scope == name || group.effects.contains(scope))
            if (Allowance unmet = unmet_by_group(terms, row, group)) return unmet;
    return {};
}

}  // namespace

bool takes_part(const scenario::Client& client, const trace::NameTable& names,
                const Incidents& incidents) {
    const trace::Name* node = names.find(client.id);
    return !client.dormant || client.is_real() ||
           (node != nullptr && incidents.first_starts.contains(*node));
}

Terms::Terms(const scenario::Scenario& scenario,
             const std::function<bool(const scenario::Client&)>& takes_part)
    : scenario_(scenario) {
    std::map<std::string, std::vector<const scenario::Client*>> members;
    for (const scenario::Client& client : scenario.clients) {
        if (takes_part && !takes_part(client)) continue;
        if (auto terms = producer_terms(scenario, client))
            producers_.emplace(client.id, std::move(*terms));
        if (!client.consumer) continue;
        const std::string group = client.consumer->group();
        members[group.empty() ? client.id : group].push_back(&client);
    }
    for (auto& [name, clients] : members)
        groups_.emplace(name, group_terms(scenario, std::move(clients)));
    for (const auto& [name, group] : groups_)
        for (const scenario::Client* member : group.members)
            if (const auto output = producers_.find(member->id); output != producers_.end() &&
                                                                 output->second.emits &&
                                                                 output->second.is_transactional)
                output->second.sends_once = group.loops_once;
    weigh_paths();
}

const ProducerTerms* Terms::producer(std::string_view name) const {
    const auto found = producers_.find(name);
    return found == producers_.end() ? nullptr : &found->second;
}

const GroupTerms* Terms::group(std::string_view name) const {
    const auto found = groups_.find(name);
    return found == groups_.end() ? nullptr : &found->second;
}

Obstacle Terms::durability(std::string_view name) const {
    if (name == "__transaction_state") {
        const scenario::Settings& config = scenario_.cluster.config;
        const bool is_durable =
            scenario_.cluster.brokers.size() > 1 &&
            number_or(config, "transaction.state.log.min.isr", 2) > 1 &&
            number_or(config, "transaction.state.log.replication.factor", 3) > 1;
        return is_durable ? Obstacle{} : because::state_log_not_durable;
    }
    const scenario::Topic* topic = scenario_.topic(name);
    if (topic == nullptr) return {};
    if (topic->replication_factor < 2) return because::one_replica;
    if (effective_min_isr(scenario_, *topic) < 2) return because::min_isr_of_one;
    if (topic_setting(scenario_, name, "unclean.leader.election.enable", "false") != "false")
        return because::unclean_election_enabled;
    const core::Fixes fixes = scenario_.cluster.fixes;
    const bool has_fixes =
        std::ranges::all_of(replication_fixes, [&](core::Fix fix) { return fixes.has(fix); });
    return has_fixes ? Obstacle{} : because::without_replication_fix;
}

std::vector<const ProducerTerms*> Terms::producers_for(const GroupTerms& group) const {
    std::vector<const ProducerTerms*> found;
    for (const auto& [name, producer] : producers_)
        if (std::ranges::any_of(producer.topics,
                                [&](const std::string& one) { return group.topics.contains(one); }))
            found.push_back(&producer);
    return found;
}

Allowance Terms::obstacle(Check check, std::string_view scope, Of of) const {
    using Needs = GuaranteeRequirement::Needs;
    const Needs most = of == Of::clients ? Needs::nothing : Needs::incident;
    for (const GuaranteeRequirement& row : guarantee_requirements())
        if (row.checks.contains(check) && row.needs <= most)
            if (Allowance unmet = unmet_in(*this, row, scope)) return unmet;
    return {};
}

Promise Terms::promise(Check check, std::string_view scope) const {
    const Allowance unmet = obstacle(check, scope, Of::clients_and_topics);
    return {.given = !unmet,
            .because = std::string(unmet ? unmet.because : basis(check)),
            .subject = unmet.subject};
}

std::string_view Terms::basis(Check check) const {
    const bool has_inbox =
        std::ranges::any_of(groups_, [](const auto& entry) { return entry.second.has_inbox; });
    const bool has_loop = std::ranges::any_of(groups_, [](const auto& entry) {
        return entry.second.emits && entry.second.loops_once.empty();
    });
    switch (check) {
        case Check::lost_acked:
        case Check::inconsistent_offset: return because::replicated;
        case Check::lost_delivery: return because::starts_at_earliest;
        case Check::lost_effect:
        case Check::commit_ahead: return because::commits_only_processed;
        case Check::lost_unheard: return because::handles_failures;
        case Check::dup_log: return because::idempotent;
        case Check::dup_effect:
            if (has_inbox) return because::inbox;
            return has_loop ? because::transactions : because::commits_before_processing;
        case Check::aborted_read:
        case Check::dirty_read:
        case Check::read_cycle: return because::read_committed;
        case Check::torn_txn:
        case Check::txn_lost:
        case Check::eos_loop: return because::transactions;
        case Check::hung_txn: return because::transactions_time_out;
        case Check::write_cycle: return because::not_isolated;
        case Check::order_log: return because::idempotent_or_one_in_flight;
        case Check::order_key: return because::one_worker_per_key;
        case Check::order_global: return because::single_path;
        case Check::unseen: return because::everything_settles;
        case Check::nonmonotonic_poll:
        case Check::poll_skip: return because::log_read_in_order;
        case Check::ghost_effect: return because::outbox;
        case Check::lost_silent:
        case Check::dup_delivery: return because::no_setting;
        case Check::phantom:
        case Check::failed_but_visible:
        case Check::divergent:
        case Check::commit_regress: break;
    }
    return because::any_configuration;
}

}  // namespace brokerscope::sim
