// The terms of one producer and of one consumer group. See terms.h.

#include "sim/judge/guarantee/because.h"
#include "sim/judge/guarantee/promises.h"
#include "sim/judge/guarantee/terms.h"
#include "sim/scenario/key_hash.h"
#include "sim/scenario/settings/client_config.h"
#include "sim/scenario/settings/setting_effects.h"
#include "sim/scenario/transactions.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Keeps the first obstacle that applies.
void unless(Obstacle& obstacle, bool holds, std::string_view why) {
    if (!holds && obstacle.empty()) obstacle = why;
}

void weigh_library(const scenario::Client& client, const scenario::Settings& config,
                   ProducerTerms& terms) {
    const std::string acks = setting_or(config, "acks", "all");
    const std::int64_t in_flight = number_or(config, "max.in.flight.requests.per.connection", 5);
    unless(terms.durable, acks != "0", because::acks_zero);
    unless(terms.durable, acks != "1", because::acks_one);
    // As in Java: on by default, and off if other settings rule it out.
    const bool is_idempotent = setting_or(config, "enable.idempotence", "true") == "true" &&
                               terms.durable.empty() && in_flight <= 5 &&
                               number_or(config, "retries", 1) != 0;
    unless(terms.durable, !is_idempotent || client.profile != "librdkafka-1.8",
           because::old_librdkafka);
    unless(terms.sends_promptly, !waits_long(config, "linger.ms"), because::waits_too_long);
    unless(terms.retries_once, is_idempotent, because::no_idempotence);
    unless(terms.in_order, is_idempotent || in_flight == 1, because::several_in_flight);
    unless(terms.keeps_keys_together,
           !setting_or(config, "partitioner.class", "").contains("RoundRobin") &&
               setting_or(config, "partitioner.ignore.keys", "false") == "false" &&
               setting_or(config, "partitioner", "") != "random",
           because::partitioner_ignores_keys);
}

void weigh_send(const scenario::Scenario& scenario, const scenario::ProducerSpec& producer,
                const scenario::Send& send, ProducerTerms& terms) {
    // librdkafka's default partitioner treats an empty key as no key.
    const bool spreads_empty_keys =
        setting_or(producer.config, "partitioner", "") == "consistent_random";
    if (!send.topic.empty()) terms.topics.insert(send.topic);
    if (!send.topic.empty() && send.key) terms.keyed_topics.insert(send.topic);
    unless(terms.keeps_keys_together, !spreads_empty_keys || !send.key || !send.key->text().empty(),
           because::partitioner_ignores_keys);
    unless(terms.uses_send_order, !send.number, because::order_across_producers);
    const scenario::Topic* topic = scenario.topic(send.topic);
    // A record with an explicit partition does not go through the partitioner.
    if (send.partition && send.key && producer.send.size() == 1 &&
        terms.keeps_keys_together == because::partitioner_ignores_keys)
        terms.keeps_keys_together = because::partitions_chosen_manually;
    unless(terms.keeps_keys_together,
           !send.partition || !send.key || topic == nullptr || topic->partitions_max() == 1,
           because::partitions_chosen_manually);
}

void weigh_application(const scenario::Scenario& scenario, const scenario::ProducerSpec& producer,
                       ProducerTerms& terms) {
    unless(terms.resends_in_order, producer.on_failure != scenario::OnFailure::resend,
           because::application_resends);
    for (const scenario::DatabaseSpec& table : producer.database) {
        const bool is_outbox = table.write == scenario::DatabaseSpec::Write::outbox;
        terms.dual_writes[table.topic] = is_outbox ? Obstacle{} : because::no_outbox;
        unless(terms.resends_in_order, !is_outbox, because::outbox_resends);
    }
    terms.sends_once = terms.resends_in_order;
    unless(terms.sends_once, producer.on_restart == scenario::OnRestart::next,
           because::application_resends_after_restart);
    unless(terms.handles_failures, producer.on_failure != scenario::OnFailure::ignore,
           because::application_ignores_failures);
    for (const scenario::Send& send : producer.send) weigh_send(scenario, producer, send, terms);
    for (const scenario::Fault& fault : scenario.faults)
        may_be(fault.action, [&](const scenario::Action& action) {
            const auto* more = std::get_if<scenario::SendMore>(&action.what);
            if (more != nullptr && scenario.node_called(more->client) == terms.name)
                weigh_send(scenario, producer, more->entry, terms);
            return false;
        });
}

void weigh_transactions(const scenario::Scenario& scenario, const scenario::Client& client,
                        const scenario::Settings& config, ProducerTerms& terms) {
    using core::Fix;
    terms.is_transactional = !scenario::transactional_id_of(client).empty();
    if (!terms.is_transactional) return;
    const core::Fixes fixes = scenario.cluster.fixes;
    const bool has_version_2 = scenario::uses_transaction_version_2(scenario, client);
    unless(
        terms.has_transaction_fixes,
        fixes.has(Fix::kafka_6119) && client.fixes_in(scenario.cluster).has(Fix::librdkafka_3575),
        because::without_transaction_fix);
    unless(terms.ignores_late_requests, has_version_2, because::old_transactions);
    unless(terms.ignores_late_requests, fixes.has(Fix::kip_1228), because::late_marker);
    const bool verifies =
        fixes.has(Fix::kip_890) &&
        std::ranges::all_of(scenario.cluster.brokers, [](const scenario::Broker& broker) {
            return setting_or(broker.config, "transaction.partition.verification.enable", "true") ==
                   "true";
        });
    unless(terms.ends_transactions, verifies || has_version_2, because::unverified_append);
    unless(terms.ends_transactions, fixes.has(Fix::kafka_19999) || !fixes.has(Fix::kip_1228),
           because::without_transaction_fix);
    unless(terms.ends_transactions, !waits_long(config, "transaction.timeout.ms"),
           because::waits_too_long);
    if (!client.producer) return;
    // What it sends again after a failure was aborted.
    if (client.producer->on_restart == scenario::OnRestart::next)
        terms.sends_once = {};
    else
        terms.sends_once = because::application_resends_after_restart;
    for (const scenario::Send& send : client.producer->send)
        unless(terms.handles_failures, send.transactions.end != scenario::Transactions::End::never,
               because::never_ends);
}

/// Only a real client's requests are known, not what its application does.
void weigh_real_producer(const scenario::Scenario& scenario, ProducerTerms& terms) {
    terms.is_real = true;
    for (const scenario::Topic& topic : scenario.cluster.topics) terms.topics.insert(topic.name);
    terms.handles_failures = because::real_client_error_handling;
    terms.keeps_keys_together = terms.uses_send_order = because::real_client_partitions;
    unless(terms.retries_once, !scenario.came.producers_share_a_name, because::shared_client_id);
    unless(terms.in_order, !scenario.came.producers_share_a_name, because::shared_client_id);
}

void weigh_loop(const scenario::Scenario& scenario, const scenario::Client& client,
                const scenario::Process& process, GroupTerms& terms) {
    const bool is_transactional =
        !process.emit.empty() && !scenario::transactional_id_of(client).empty();
    terms.emits |= !process.emit.empty();
    unless(terms.commits_done, process.rewinds, because::no_rewind);
    Obstacle& once = terms.loops_once;
    unless(once, is_transactional, because::emits_again);
    unless(once, process.commit.when == scenario::Commit::When::in_transaction,
           because::offsets_outside);
    unless(once, scenario.cluster.fixes.has(core::Fix::kip_447), because::without_transaction_fix);
    unless(terms.fences_former_owners,
           process.commit.when != scenario::Commit::When::in_transaction ||
               terms.members.size() == 1 || scenario.cluster.fixes.has(core::Fix::kip_447),
           because::without_transaction_fix);
    unless(once, terms.has_one_committer.empty(), terms.has_one_committer);
    unless(once, terms.follows_commits.empty(), terms.follows_commits);
}

void weigh_commits(const scenario::Client& client, const scenario::ConsumerSpec& consumer,
                   GroupTerms& terms) {
    using When = scenario::Commit::When;
    const scenario::Process& process = consumer.process;
    const scenario::Commit& commit = process.commit;
    Obstacle& done = terms.commits_done;
    unless(done, terms.is_group, because::no_group);
    unless(done, commit.when != When::before, because::commits_before_processing);
    unless(done, commit.when != When::stored || commit.rescan, because::no_rescan);
    unless(done, !commit.highest, because::commits_past_unfinished);
    if (commit.when == When::automatic) {
        unless(done,
               !client.profile.starts_with("librdkafka") ||
                   !scenario::stores_offsets_when_polled(consumer.config),
               because::library_commits_polled);
        unless(done, !process.hands_over, because::polls_while_workers_busy);
        unless(done, process.on_error != scenario::OnError::stop, because::closes_with_unprocessed);
        unless(done, process.on_error != scenario::OnError::park_key,
               because::continues_past_parked);
        terms.commits_failing_on_close |= process.on_error != scenario::OnError::skip;
    }
    unless(terms.stores_nothing, commit.when != When::stored, because::commits_stored_records);
    Obstacle& first = terms.commits_first;
    unless(first, terms.is_group, because::no_group);
    const bool is_in_transaction = commit.when == When::in_transaction;
    unless(first, !is_in_transaction || process.effect.empty(), because::effect_outside);
    unless(first, !is_in_transaction || terms.loops_once.empty(), terms.loops_once);
    unless(first, is_in_transaction || (commit.when == When::before && !commit.async),
           because::commits_after_processing);
    unless(first, !commit.last, because::commits_last_record);
    unless(first, !consumer.seek, because::consumer_seeks);
    unless(first, terms.has_one_committer.empty(), terms.has_one_committer);
}

void weigh_processing(const scenario::Process& process, GroupTerms& terms) {
    using scenario::OnError;
    unless(terms.keeps_key_order,
           process.threads == 1 || process.threads_by != scenario::ThreadsBy::record,
           because::workers_share_key);
    // After a crash, it may read a skipped record again, later than its successors.
    unless(terms.keeps_key_order, process.on_error != OnError::skip, because::skips_failed_records);
    unless(terms.keeps_total_order, process.threads == 1, because::several_workers);
    unless(terms.keeps_total_order, process.on_error != OnError::park_key,
           because::continues_past_parked);
    unless(terms.retries_failures, process.on_error != OnError::skip,
           because::skips_failed_records);
    unless(terms.retries_failures, process.on_error != OnError::dead_letter, because::dead_letters);
    unless(terms.orders_failures, process.on_error != OnError::dead_letter, because::dead_letters);
    terms.has_dead_letters |= process.on_error == OnError::dead_letter || !process.emit.empty();
}

/// An inbox works only if all members that process records share it.
void weigh_inbox(GroupTerms& terms) {
    std::set<std::string> tables;
    for (const scenario::Client* member : terms.members) {
        if (!member->consumer || !member->consumer->process.given) continue;
        const std::optional<scenario::Sink>& sink = member->consumer->process.sink;
        if (!sink || sink->inbox != scenario::Sink::Inbox::insert_first) return;
        tables.insert(sink->table);
        if (const std::optional<core::Duration> ttl = sink->ttl)
            terms.inbox_ttl = std::min(terms.inbox_ttl.value_or(*ttl), *ttl);
    }
    terms.has_inbox = tables.size() == 1;
    if (terms.has_inbox) terms.inbox = *tables.begin();
}

/// A record goes to one member, so the side effects of the others do not happen.
void weigh_division_of_work(GroupTerms& terms) {
    std::map<std::string, std::pair<bool, std::string>> by_topic;
    for (const scenario::Client* member : terms.members) {
        if (!member->consumer || member->is_real()) continue;
        const scenario::Process& process = member->consumer->process;
        const std::pair work(process.given,
                             process.effect.empty() ? "topic " + process.emit : process.effect);
        std::vector<std::string> topics = member->consumer->subscribe;
        for (const core::TopicPartition& partition : member->consumer->assign)
            topics.push_back(partition.topic);
        for (const std::string& topic : topics)
            unless(terms.works_alike, by_topic.emplace(topic, work).first->second == work,
                   because::members_differ);
    }
}

/// Comes first, so that its reasons replace those for consumer groups.
void weigh_share_consumer(const scenario::Scenario& scenario, const scenario::Client& client,
                          const scenario::Process& process, GroupTerms& terms) {
    terms.is_share = true;
    terms.commits_first = because::share_redelivers;
    terms.keeps_key_order = terms.keeps_total_order = because::share_has_no_order;
    unless(terms.commits_done, !process.hands_over, because::share_accepts_unfinished);
    unless(terms.retries_failures, process.on_error != scenario::OnError::reject,
           because::rejects_failed_records);
    unless(terms.starts_at_earliest, resets_to_earliest(client), because::share_starts_late);
    unless(terms.reads_committed, scenario::reads_committed(client),
           because::share_reads_uncommitted);
    unless(terms.has_coordinators, scenario::can_coordinate_share_groups(scenario.cluster),
           because::internal_topic_unwritable);
}

void weigh_reading(const scenario::Client& client, const scenario::ConsumerSpec& consumer,
                   GroupTerms& terms) {
    terms.topics.insert(consumer.subscribe.begin(), consumer.subscribe.end());
    for (const core::TopicPartition& partition : consumer.assign)
        terms.topics.insert(partition.topic);
    unless(terms.reads_committed, scenario::reads_committed(client), because::reads_uncommitted);
    unless(terms.starts_at_earliest, !client.is_real(), because::real_client_seeks);
    unless(terms.starts_at_earliest, resets_to_earliest(client),
           consumer.seek ? because::consumer_seeks : because::reset_not_earliest);
    unless(terms.fetches_promptly,
           !waits_long(consumer.config, "fetch.max.wait.ms") &&
               !waits_long(consumer.config, "metadata.max.age.ms"),
           because::waits_too_long);
    unless(terms.follows_commits, !client.is_real(), because::real_client_commits);
    unless(terms.follows_commits, !consumer.seek, because::consumer_seeks);
    unless(terms.polls_in_order, !client.is_real(), because::real_client_seeks);
    unless(terms.has_one_committer, consumer.assign.empty() || terms.members.size() == 1,
           because::manual_assignment_in_group);
}

}  // namespace

bool waits_long(const scenario::Settings& config, std::string_view name) {
    return core::milliseconds(std::min<std::int64_t>(number_or(config, name, 0), INT32_MAX)) * 2 >
           settle_limit;
}

std::string setting_or(const scenario::Settings& settings, std::string_view name,
                       std::string_view otherwise) {
    const auto at = settings.find(name);
    return std::string(at == settings.end() ? otherwise : std::string_view(at->second));
}

std::int64_t number_or(const scenario::Settings& settings, std::string_view name,
                       std::int64_t otherwise) {
    const std::string text = setting_or(settings, name, "");
    std::from_chars(text.data(), text.data() + text.size(), otherwise);
    return otherwise;
}

bool may_be(const scenario::Action& action,
            const std::function<bool(const scenario::Action&)>& is_such) {
    if (is_such(action)) return true;
    const auto* choice = std::get_if<scenario::OneOf>(&action.what);
    return choice != nullptr && std::ranges::any_of(choice->actions, [&](const auto& option) {
               return may_be(option, is_such);
           });
}

std::optional<ProducerTerms> producer_terms(const scenario::Scenario& scenario,
                                            const scenario::Client& client) {
    ProducerTerms terms{.name = client.id};
    if (client.producer) {
        weigh_library(client, client.producer->config, terms);
        weigh_application(scenario, *client.producer, terms);
        weigh_transactions(scenario, client, client.producer->config, terms);
        terms.key_hash = name_of(scenario::key_hash_of(client.producer->config));
        if (client.is_real()) weigh_real_producer(scenario, terms);
        return terms;
    }
    if (!client.consumer) return std::nullopt;
    const scenario::Process& process = client.consumer->process;
    if (process.dead_letter.empty() && process.emit.empty()) return std::nullopt;
    weigh_library(client, client.consumer->output, terms);
    if (!process.dead_letter.empty()) terms.topics.insert(process.dead_letter);
    if (process.emit.empty()) {
        terms.sends_once = because::dead_letters;
        return terms;
    }
    terms.topics.insert(process.emit);
    terms.emits = true;
    weigh_transactions(scenario, client, client.consumer->output, terms);
    if (!terms.is_transactional) terms.sends_once = because::emits_again;
    return terms;
}

GroupTerms group_terms(const scenario::Scenario& scenario,
                       std::vector<const scenario::Client*> members) {
    GroupTerms terms{.members = std::move(members)};
    for (const scenario::Client* member : terms.members) {
        if (!member->consumer) continue;
        const std::string group = member->consumer->group();
        terms.is_group = !group.empty();
        terms.name = terms.is_group ? group : member->id;
        if (member->consumer->is_share)
            weigh_share_consumer(scenario, *member, member->consumer->process, terms);
        weigh_reading(*member, *member->consumer, terms);
        unless(terms.has_coordinators,
               !terms.is_group || scenario::can_coordinate_groups(scenario.cluster),
               because::internal_topic_unwritable);
        unless(terms.has_coordinators,
               scenario::transactional_id_of(*member).empty() ||
                   scenario::can_coordinate_transactions(scenario.cluster),
               because::internal_topic_unwritable);
        const core::Fixes fixes = member->fixes_in(scenario.cluster);
        for (const core::Fix fix :
             {core::Fix::kafka_5211, core::Fix::kafka_12257, core::Fix::kip_320})
            unless(terms.polls_in_order, fixes.has(fix), because::without_consumer_fix);
    }
    for (const scenario::Client* member : terms.members) {
        if (!member->consumer || !member->consumer->process.given) continue;
        terms.processes = true;
        terms.effects.insert(member->consumer->process.effect);
        weigh_processing(member->consumer->process, terms);
        weigh_loop(scenario, *member, member->consumer->process, terms);
        if (terms.is_share) continue;
        weigh_commits(*member, *member->consumer, terms);
        const bool is_automatic =
            member->consumer->process.commit.when == scenario::Commit::When::automatic;
        unless(terms.commits_done,
               !is_automatic || member->fixes_in(scenario.cluster).has(core::Fix::kafka_14196),
               because::without_consumer_fix);
    }
    // The next owner starts after the committed offset, and does not wait for the previous one.
    const bool commits_early = !terms.commits_done.empty() || !terms.stores_nothing.empty();
    unless(terms.keeps_key_order, !commits_early || terms.members.size() == 1,
           because::revoked_work_finishes_late);
    unless(terms.keeps_key_order, terms.has_one_committer.empty(), terms.has_one_committer);
    unless(terms.keeps_total_order, terms.keeps_key_order.empty(), terms.keeps_key_order);
    weigh_inbox(terms);
    weigh_division_of_work(terms);
    return terms;
}

}  // namespace brokerscope::sim
