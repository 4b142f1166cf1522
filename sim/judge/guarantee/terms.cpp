#include "sim/judge/guarantee/terms.h"

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope::sim {

namespace {

bool sends_tombstones_to_compacted(const scenario::Scenario& scenario, const std::string& name) {
    const scenario::Topic* topic = scenario.topic(name);
    const std::string of_all = setting_or(scenario.cluster.config, "log.cleanup.policy", "delete");
    if (topic == nullptr ||
        !setting_or(topic->config, "cleanup.policy", of_all).contains("compact"))
        return false;
    return std::ranges::any_of(scenario.clients, [&](const scenario::Client& client) {
        return client.producer &&
               std::ranges::any_of(client.producer->send, [&](const scenario::Send& send) {
                   return send.is_tombstone && send.topic == name;
               });
    });
}

}  // namespace

/// Keeps the first obstacle that it is shown.
class Terms::Search {
public:
    Search(const Terms& terms, Of of) : terms_(terms), of_(of) {}

    void add(Obstacle obstacle, std::string_view subject) {
        if (!found_ && !obstacle.empty()) found_ = {obstacle, std::string(subject)};
    }
    void add_durability(std::string_view topic) {
        if (of_ == Of::clients_and_topics) add(terms_.durability(topic), topic);
    }
    /// For what allows a violation only together with a failure that fits it.
    void add_risk(Obstacle obstacle, std::string_view subject) {
        if (of_ == Of::clients_and_topics) add(obstacle, subject);
    }
    /// True the first time.
    bool visits(std::string_view group) { return visited_.insert(group).second; }
    const Allowance& found() const { return found_; }

private:
    const Terms& terms_;
    Of of_;
    Allowance found_;
    std::set<std::string_view> visited_;
};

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
    using core::Fix;
    const bool has_fixes =
        std::ranges::all_of(std::array{Fix::kip_966, Fix::kip_903, Fix::kip_101, Fix::kip_279,
                                       Fix::kafka_7128, Fix::kafka_7395},
                            [&](Fix fix) { return fixes.has(fix); });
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

/// Checks that concern producers and logs. Their scope is a producer, a topic or a partition.
void Terms::search_log_check(Check check, std::string_view scope, Search& search) const {
    const std::string_view scope_topic = scope.substr(0, scope.rfind('/'));
    for (const auto& [name, producer] : producers_) {
        if (!scope.empty() && scope != name && !producer.topics.contains(scope_topic)) continue;
        if (check == Check::lost_acked || check == Check::inconsistent_offset) {
            search.add(producer.durable, name);
            for (const std::string& topic : producer.topics)
                if (scope.empty() || scope == name || topic == scope_topic)
                    search.add_durability(topic);
        } else if (check == Check::lost_unheard) {
            search.add(producer.handles_failures, name);
        } else if (check == Check::dup_log) {
            search.add(producer.retries_once, name);
            search.add(producer.sends_once, name);
        } else if (check == Check::order_log) {
            search.add(producer.in_order, name);
            search.add(producer.resends_in_order, name);
        } else if (check == Check::torn_txn || check == Check::txn_lost) {
            search_atomicity(producer, search);
        } else if (check == Check::hung_txn) {
            search.add(producer.ends_transactions, name);
        } else if (check == Check::ghost_effect) {
            for (const auto& [topic, obstacle] : producer.dual_writes) {
                search.add(obstacle, name);
                search.add(producer.durable, name);
                search.add_durability(topic);
            }
        }
    }
}

void Terms::search_order_check(Check check, const GroupTerms& group, Search& search) const {
    const bool by_key = check == Check::order_key;
    const std::vector<const ProducerTerms*> producers = producers_for(group);
    std::set<std::string_view> topics;
    std::set<std::string_view> hashes;
    for (const ProducerTerms* producer : producers) {
        search.add(producer->in_order, producer->name);
        search.add(producer->resends_in_order, producer->name);
        if (producer->emits)
            search.add(
                producer->is_transactional ? because::emits_in_own_order : because::emits_again,
                producer->name);
        if (!group.starts_at_earliest.empty()) search.add(producer->sends_once, producer->name);
        if (by_key || producer->is_real) search.add(producer->uses_send_order, producer->name);
        if (by_key) search.add(producer->keeps_keys_together, producer->name);
        for (const std::string& topic : by_key ? producer->keyed_topics : producer->topics)
            if (group.topics.contains(topic)) topics.insert(topic);
        if (!producer->keyed_topics.empty()) hashes.insert(producer->key_hash);
    }
    search.add(by_key ? group.keeps_key_order : group.keeps_total_order, group.name);
    search.add(group.orders_failures, group.name);
    if (!by_key && producers.size() > 1) search.add(because::several_producers, "");
    if (topics.size() > 1)
        search.add(by_key ? because::keys_in_several_topics : because::several_topics, group.name);
    for (const std::string_view name : topics) {
        const scenario::Topic* topic = scenario_.topic(name);
        if (topic == nullptr || topic->partitions_max() == 1) continue;
        if (!by_key) search.add(because::several_partitions, name);
        if (topic->grown > 0) search.add(because::partitions_added, name);
        if (hashes.size() > 1) search.add(because::key_hashes_differ, name);
    }
}

void Terms::search_atomicity(const ProducerTerms& producer, Search& search) const {
    if (!producer.is_transactional) return;
    search.add(producer.has_transaction_fixes, producer.name);
    for (const std::string& topic : producer.topics) search.add_durability(topic);
    search.add_durability("__transaction_state");
    search.add_risk(producer.ignores_late_requests, producer.name);
}

/// Why the group's input can have a record twice.
void Terms::search_duplicates(const GroupTerms& group, Search& search) const {
    for (const ProducerTerms* producer : producers_for(group)) {
        search.add(producer->retries_once, producer->name);
        search.add(producer->sends_once, producer->name);
        if (!producer->is_transactional) continue;
        search.add(group.reads_committed, group.name);
        // A processor repeats the duplicates in its own input.
        for (const auto& [name, upstream] : groups_)
            if (producer->emits &&
                std::ranges::count(upstream.members, producer->name, &scenario::Client::id) > 0 &&
                search.visits(name))
                search_duplicates(upstream, search);
    }
}

void Terms::search_transaction_check(Check check, const GroupTerms& group, Search& search) const {
    if (check == Check::torn_txn || check == Check::txn_lost || check == Check::hung_txn) return;
    if ((check == Check::eos_loop || check == Check::read_cycle) && !group.emits) return;
    if (check == Check::eos_loop) {
        search.add(group.loops_once, group.name);
        search.add(group.commits_done, group.name);
        search.add(group.retries_failures, group.name);
        for (const scenario::Client* member : group.members)
            if (const ProducerTerms* output = producer(member->id))
                search_atomicity(*output, search);
    }
    for (const ProducerTerms* producer : producers_for(group)) {
        if (producer->is_transactional) search.add(group.reads_committed, group.name);
        if (check == Check::aborted_read) search_atomicity(*producer, search);
    }
}

/// Checks that concern a consumer group.
void Terms::search_consumer_check(Check check, const GroupTerms& group, Search& search) const {
    const auto add_durability = [&] {
        for (const std::string& topic : group.topics) search.add_durability(topic);
    };
    const bool is_about_effects =
        check == Check::lost_effect || check == Check::dup_effect || check == Check::commit_ahead;
    if (is_about_effects && !group.processes) return;
    if (check == Check::lost_delivery || check == Check::lost_effect) {
        search.add(group.starts_at_earliest, group.name);
        if (check == Check::lost_effect) search.add(group.works_alike, group.name);
        if (check == Check::lost_effect) search.add(group.commits_done, group.name);
        if (check == Check::lost_effect) search.add(group.retries_failures, group.name);
        for (const std::string& topic : group.topics)
            if (sends_tombstones_to_compacted(scenario_, topic))
                search.add(because::tombstones_expire, topic);
        add_durability();
    } else if (check == Check::dup_effect && !group.has_inbox) {
        search_duplicates(group, search);
        search.add(group.commits_first, group.name);
    } else if (check == Check::dup_effect && group.inbox_ttl) {
        search.add_risk(because::inbox_expires, group.name);
    } else if (check == Check::order_key || check == Check::order_global) {
        search_order_check(check, group, search);
    } else if (check == Check::nonmonotonic_poll || check == Check::poll_skip) {
        search.add(group.polls_in_order, group.name);
        add_durability();
    } else if (check == Check::unseen) {
        search.add(group.polls_in_order, group.name);
    } else if (check == Check::commit_regress) {
        search.add(group.follows_commits, group.name);
        search.add(group.has_one_committer, group.name);
    } else if (check == Check::commit_ahead) {
        search.add(group.commits_done, group.name);
        search.add(group.stores_nothing, group.name);
    } else if (is_about_transactions(check)) {
        search_transaction_check(check, group, search);
    }
}

Allowance Terms::obstacle(Check check, std::string_view scope, Of of) const {
    if (check == Check::lost_silent || check == Check::dup_delivery) return {because::no_setting};
    if (check == Check::write_cycle) return {because::not_isolated};
    const auto reuses_buffers = [this](const scenario::Client& client) {
        return !client.fixes_in(scenario_.cluster).has(core::Fix::kafka_19012);
    };
    if (check == Check::phantom && std::ranges::any_of(scenario_.clients, reuses_buffers))
        return {because::without_kafka_19012};
    Search search(*this, of);
    search_log_check(check, scope, search);
    for (const auto& [name, group] : groups_)
        if (scope.empty() || scope == name || group.effects.contains(scope))
            search_consumer_check(check, group, search);
    for (const scenario::Service& service : scenario_.services) {
        if (!scope.empty() && scope != service.effect) continue;
        if (check == Check::order_key || check == Check::order_global)
            search.add(because::concurrent_calls, service.id);
        for (const auto& [name, caller] : producers_)
            if (check == Check::dup_effect && caller.topics.empty())
                search.add(caller.sends_once, name);
    }
    // Any real client can commit for any group.
    for (const scenario::Client& client : scenario_.clients)
        if (check == Check::commit_regress && client.is_real())
            search.add(because::real_client_commits, client.id);
    const bool has_dual_write = std::ranges::any_of(
        producers_, [](const auto& entry) { return !entry.second.dual_writes.empty(); });
    if (check == Check::ghost_effect && !has_dual_write) return {because::no_setting};
    return search.found();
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
