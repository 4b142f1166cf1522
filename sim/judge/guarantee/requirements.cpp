#include "sim/judge/guarantee/requirements.h"

#include "sim/judge/guarantee/because.h"

#include <algorithm>
#include <ranges>

namespace brokerscope::sim {

namespace {
namespace requirement {

using enum Check;
using Of = GuaranteeRequirement::Of;
using Needs = GuaranteeRequirement::Needs;
using Path = const RecordPath&;

Allowance unmet_if(bool applies, Obstacle why, std::string_view subject = {}) {
    return applies && !why.empty() ? Allowance{why, std::string(subject)} : Allowance{};
}

// When a requirement applies.

bool always(Path) { return true; }
bool processes(Path path) { return path.group->processes; }
bool emits(Path path) { return path.group->emits; }
bool lacks_inbox(Path path) { return processes(path) && !path.group->has_inbox; }
bool is_transactional(Path path) { return path.producer->is_transactional; }
bool loops_transactions(Path path) { return emits(path) && is_transactional(path); }
bool is_real(Path path) { return path.producer->is_real; }
bool may_start_late(Path path) { return !path.group->starts_at_earliest.empty(); }
bool writes_rows(Path path) { return path.producer->dual_writes.contains(path.topic); }
bool is_unread(Path path) {
    return std::ranges::none_of(
        path.terms.groups() | std::views::values,
        [&](const GroupTerms& group) { return group.topics.contains(path.topic); });
}

template <bool (*Applies)(Path) = always>
Allowance has_no_delivery_limit(Path path) {
    return unmet_if(path.group->is_share && Applies(path), because::delivery_limit_reached,
                    path.group->name);
}

template <Obstacle ProducerTerms::* Property, bool (*Applies)(Path) = always>
Allowance producer(Path path) {
    const Obstacle why = path.producer->*Property;
    return unmet_if(!why.empty() && Applies(path), why, path.producer->name);
}

template <Obstacle GroupTerms::* Property, bool (*Applies)(Path) = always>
Allowance group(Path path) {
    return unmet_if(Applies(path), path.group->*Property, path.group->name);
}

template <bool (*Applies)(Path) = always>
Allowance durable(Path path) {
    return unmet_if(Applies(path), path.terms.durability(path.topic), path.topic);
}

Allowance atomic(Path path) {
    if (!is_transactional(path)) return {};
    for (const std::string& topic : path.producer->topics)
        if (Allowance weak = durable({.terms = path.terms, .topic = topic})) return weak;
    if (Allowance weak = durable({.terms = path.terms, .topic = "__transaction_state"}))
        return weak;
    return producer<&ProducerTerms::ignores_late_requests>(path);
}

bool is_compacted(Path path) {
    const scenario::Scenario& scenario = path.terms.setup();
    const scenario::Topic* topic = scenario.topic(path.topic);
    return topic != nullptr &&
           setting_or(topic->config, "cleanup.policy",
                      setting_or(scenario.cluster.config, "log.cleanup.policy", "delete"))
               .contains("compact");
}

template <bool (*Applies)(Path) = always>
Allowance keeps_tombstones(Path path) {
    const auto sends_one = [&](const scenario::Client& client) {
        return client.producer &&
               std::ranges::any_of(client.producer->send, [&](const scenario::Send& send) {
                   return send.is_tombstone && send.topic == path.topic;
               });
    };
    return unmet_if(Applies(path) && is_compacted(path) &&
                        std::ranges::any_of(path.terms.setup().clients, sends_one),
                    because::tombstones_expire, path.topic);
}

/// A transactional processor passes on the duplicates in its own input, so this follows the
/// pipeline upstream.
Allowance input_is_unique(Path path) {
    if (!lacks_inbox(path)) return {};
    std::vector<const GroupTerms*> readers{path.group};
    for (std::size_t i = 0; i < readers.size(); ++i)
        for (const ProducerTerms* source : path.terms.producers_for(*readers[i])) {
            for (const Obstacle why : {source->retries_once, source->sends_once})
                if (!why.empty()) return {why, source->name};
            if (!source->is_transactional) continue;
            if (!readers[i]->reads_committed.empty())
                return {readers[i]->reads_committed, readers[i]->name};
            for (const GroupTerms& upstream : path.terms.groups() | std::views::values)
                if (source->emits && std::ranges::count(readers, &upstream) == 0 &&
                    std::ranges::count(upstream.members, source->name, &scenario::Client::id) > 0)
                    readers.push_back(&upstream);
        }
    return {};
}

Allowance keeps_inbox(Path path) {
    return unmet_if(path.group->has_inbox && path.group->inbox_ttl, because::inbox_expires,
                    path.group->name);
}

Allowance fences_paused_members(Path path) {
    const GroupTerms& terms = *path.group;
    const bool is_fenced = terms.emits && terms.loops_once.empty() && terms.commits_first.empty();
    return unmet_if(lacks_inbox(path) && terms.members.size() > 1 && !is_fenced,
                    because::revoked_work_finishes_late, terms.name);
}

Allowance never_replays(Path path) {
    if (Allowance unmet = group<&GroupTerms::commits_first, lacks_inbox>(path)) return unmet;
    if (Allowance unmet = group<&GroupTerms::has_one_path, lacks_inbox>(path)) return unmet;
    return input_is_unique(path);
}

/// The records that have to be in order, by key or all, share one partition.
template <bool ByKey>
Allowance one_partition(Path path) {
    const std::vector<const ProducerTerms*> sources = path.terms.producers_for(*path.group);
    if (!ByKey && sources.size() > 1) return {because::several_producers};
    std::set<std::string_view> topics, hashes;
    for (const ProducerTerms* source : sources) {
        for (const std::string& topic : ByKey ? source->keyed_topics : source->topics)
            if (path.group->topics.contains(topic)) topics.insert(topic);
        if (!source->keyed_topics.empty()) hashes.insert(source->key_hash);
    }
    if (topics.size() > 1)
        return {ByKey ? because::keys_in_several_topics : because::several_topics,
                path.group->name};
    const scenario::Topic* topic =
        topics.empty() ? nullptr : path.terms.setup().topic(*topics.begin());
    if (topic == nullptr || topic->partitions_max() == 1) return {};
    if (!ByKey) return {because::several_partitions, topic->name};
    if (topic->grown > 0) return {because::partitions_added, topic->name};
    return unmet_if(hashes.size() > 1, because::key_hashes_differ, topic->name);
}

Allowance is_no_processor(Path path) {
    return unmet_if(path.producer->emits,
                    is_transactional(path) ? because::emits_in_own_order : because::emits_again,
                    path.producer->name);
}

Allowance callers_send_once(Path path) {
    for (const auto& [name, caller] : path.terms.producers())
        if (caller.topics.empty() && !caller.sends_once.empty()) return {caller.sends_once, name};
    return {};
}

Allowance has_buffer_fix(Path path) {
    const scenario::Scenario& scenario = path.terms.setup();
    const auto lacks_it = [&](const scenario::Client& client) {
        return !client.fixes_in(scenario.cluster).has(core::Fix::kafka_19012);
    };
    return unmet_if(std::ranges::any_of(scenario.clients, lacks_it), because::without_kafka_19012);
}

Allowance has_no_real_client(Path path) {
    for (const scenario::Client& client : path.terms.setup().clients)
        if (client.is_real()) return {because::real_client_commits, client.id};
    return {};
}

Allowance has_rows(Path path) {
    const auto lacks_rows = [](const auto& one) { return one.second.dual_writes.empty(); };
    return unmet_if(std::ranges::all_of(path.terms.producers(), lacks_rows), because::no_setting);
}

Allowance uses_outbox(Path path) {
    for (const Obstacle why : path.producer->dual_writes | std::views::values)
        if (!why.empty()) return {why, path.producer->name};
    return {};
}

Allowance survives_crash(Path path) {
    const scenario::Client* client = path.terms.setup().client(path.producer->name);
    const auto rows = path.producer->dual_writes.find(path.topic);
    const bool has_outbox = rows != path.producer->dual_writes.end() && rows->second.empty();
    return unmet_if(client->producer && client->producer->on_restart == scenario::OnRestart::next &&
                        !has_outbox,
                    because::crash_loses_buffer, client->id);
}

using P = ProducerTerms;
using G = GroupTerms;
constexpr CheckSet effect_order{order_key, order_global};

// The wording of requirements that have several rows.
constexpr std::string_view acks_all =
    "The producer uses `acks=all`, and is not librdkafka 1.8 with idempotence.";
constexpr std::string_view is_durable = "The topic is durable.";
constexpr std::string_view idempotent = "The producer is idempotent.";
constexpr std::string_view in_order = "The producer is idempotent, or has one request in flight.";
constexpr std::string_view no_resend =
    "The application does not resend after a failure or from an outbox.";
constexpr std::string_view handles =
    "The application does not ignore failed sends, and ends its transactions.";
constexpr std::string_view earliest =
    "The group has `auto.offset.reset=earliest`, or seeks to the beginning.";
constexpr std::string_view no_limit = "The group is not a share group, which has a delivery limit.";
constexpr std::string_view no_tombstones = "A compacted topic gets no tombstones.";
constexpr std::string_view commits_done =
    "The consumer is in a group, and commits only processed records.";
constexpr std::string_view retries =
    "A record that fails is neither skipped nor sent to a dead-letter topic.";
constexpr std::string_view has_fixes = "The fixes for KAFKA-6119 and librdkafka-3575 are in place.";
constexpr std::string_view is_atomic =
    "The transaction's topics and `__transaction_state` are durable, and it uses transaction "
    "version 2 on Kafka 4.2 or later.";
constexpr std::string_view reads_committed =
    "A consumer of transactional records uses `read_committed`.";
constexpr std::string_view keeps_position =
    "The consumers are simulated, and have KIP-320, KAFKA-5211 and KAFKA-12257.";

// clang-format off
constexpr auto table = std::to_array<GuaranteeRequirement>({
    {{lost_silent, dup_delivery}, Of::run, "No setting guarantees it.",
     [](Path) { return Allowance{because::no_setting}; }},
    {{write_cycle}, Of::run, "No setting guarantees it: Kafka's transactions are not isolated.",
     [](Path) { return Allowance{because::not_isolated}; }},
    {{phantom}, Of::run, "The producers have the fix for KAFKA-19012.", has_buffer_fix},

    // From the producer to the log.
    {{lost_acked, inconsistent_offset}, Of::producer, acks_all, producer<&P::durable>},
    {{lost_acked, inconsistent_offset}, Of::written_topic, is_durable, durable<>, Needs::incident},
    {{lost_unheard}, Of::producer, handles, producer<&P::handles_failures>},
    {{dup_log}, Of::producer, idempotent, producer<&P::retries_once>},
    {{dup_log}, Of::producer, "The application calls `send()` once for each record.",
     producer<&P::sends_once>},
    {{order_log}, Of::producer, in_order, producer<&P::in_order>},
    {{order_log}, Of::producer, no_resend, producer<&P::resends_in_order>},
    {{ghost_effect}, Of::run, "The application has a `database`.", has_rows},
    {{ghost_effect}, Of::producer, "It uses `write: outbox`.", uses_outbox},
    {{ghost_effect}, Of::written_topic, acks_all, producer<&P::durable, writes_rows>},
    {{ghost_effect}, Of::written_topic, is_durable, durable<writes_rows>, Needs::incident},

    // From the log to the side effect.
    {{lost_delivery}, Of::group, earliest, group<&G::starts_at_earliest>},
    {{lost_effect}, Of::group, earliest, group<&G::starts_at_earliest, processes>},
    {{lost_effect}, Of::group, "Members that share a topic do the same work.",
     group<&G::works_alike, processes>},
    {{lost_effect, commit_ahead}, Of::group, commits_done, group<&G::commits_done, processes>},
    {{lost_effect}, Of::group, retries, group<&G::retries_failures, processes>},
    {{lost_delivery}, Of::read_topic, no_tombstones, keeps_tombstones<>},
    {{lost_effect}, Of::read_topic, no_tombstones, keeps_tombstones<processes>},
    {{nonmonotonic_poll, poll_skip}, Of::group, keeps_position, group<&G::polls_in_order>},
    {{unseen}, Of::group, "Kafka can create and write the internal topics that the group needs.",
     group<&G::has_coordinators>},
    {{unseen}, Of::group, keeps_position, group<&G::polls_in_order>, Needs::incident},
    {{lost_delivery, nonmonotonic_poll, poll_skip}, Of::read_topic, is_durable, durable<>,
     Needs::incident},
    {{lost_effect}, Of::read_topic, is_durable, durable<processes>, Needs::incident},
    {{lost_delivery}, Of::group, no_limit, has_no_delivery_limit<>, Needs::incident},
    {{lost_effect}, Of::group, no_limit, has_no_delivery_limit<processes>, Needs::incident},
    {{dup_effect}, Of::group,
     "Without an inbox: the requirements of `dup-log` hold for everything upstream, and "
     "transactional records are read with `read_committed`.", input_is_unique},
    {{dup_effect}, Of::group,
     "Without an inbox: the group commits the next offset synchronously before it processes, or "
     "in a transaction that is its only effect. No member seeks or shares a manual assignment.",
     group<&G::commits_first, lacks_inbox>},
    {{dup_effect}, Of::group, "Without an inbox: the group reads a topic or its copy, not both.",
     group<&G::has_one_path, lacks_inbox>},
    {{dup_effect}, Of::group, "An inbox has no `ttl`.",
     keeps_inbox, Needs::incident},
    {{dup_effect}, Of::service, "The caller of a service does not call again.", callers_send_once},
    {{dup_effect}, Of::group,
     "Groups with the same side effect for the same records share an inbox.",
     group<&G::repeats_no_other>},
    {{commit_regress}, Of::group, "No member seeks.", group<&G::follows_commits>},
    {{commit_regress}, Of::group, "No member has a manual assignment next to other members.",
     group<&G::has_one_committer>},
    {{commit_regress}, Of::group, "Several members use `commit: in-transaction` only with KIP-447.",
     group<&G::fences_former_owners>},
    {{commit_regress}, Of::run, "There is no real client, which can commit for any group.",
     has_no_real_client},
    {{commit_ahead}, Of::group, "It does not use `commit: stored`.",
     group<&G::stores_nothing, processes>},

    // The order of side effects.
    {effect_order, Of::group, "The group is not a share group.",
     [](Path path) {
         return unmet_if(path.group->is_share, because::share_has_no_order, path.group->name);
     }},
    {effect_order, Of::source, in_order, producer<&P::in_order>},
    {effect_order, Of::source, no_resend, producer<&P::resends_in_order>},
    {effect_order, Of::source, "The records are not the output of a processor.", is_no_processor},
    {effect_order, Of::source, "A group that may start after some records gets no resends.",
     producer<&P::sends_once, may_start_late>},
    {{order_key}, Of::source, "No `number` defines an order across producers.",
     producer<&P::uses_send_order>},
    {{order_global}, Of::source, "The producer is simulated.",
     producer<&P::uses_send_order, is_real>},
    {{order_key}, Of::source, "The key decides the partition.", producer<&P::keeps_keys_together>},
    {{order_key}, Of::group,
     "One worker at a time handles a key, and skips no failed record. Several members do not "
     "commit ahead of processing, or share a manual assignment.", group<&G::keeps_key_order>},
    {{order_global}, Of::group,
     "One worker handles all records, and neither skips nor parks any. Several members do not "
     "commit ahead of processing, or share a manual assignment.", group<&G::keeps_total_order>},
    {effect_order, Of::group, "No record goes to a dead-letter topic.", group<&G::orders_failures>},
    {{order_key}, Of::group,
     "The group reads keys from one topic, which gets no new partitions, and whose producers "
     "hash keys alike.", one_partition<true>},
    {{order_global}, Of::group, "The group reads one partition from one producer.",
     one_partition<false>},
    {effect_order, Of::source,
     "Without an inbox: the producer is idempotent, so that no abandoned request comes last.",
     producer<&P::retries_once, lacks_inbox>, Needs::incident},
    {effect_order, Of::group, "No other group has the same side effect for the same records.",
     group<&G::has_own_effects>},
    {effect_order, Of::group,
     "Several members have an inbox, or commit in a transaction that is their only effect. "
     "Otherwise one that was paused applies an old record after its successor's newer ones.",
     fences_paused_members},
    {effect_order, Of::group,
     "Without an inbox: the requirements of `dup-effect` hold, so that no old record is applied "
     "again.", never_replays, Needs::nothing, true},
    {effect_order, Of::group, "An inbox has no `ttl`.", keeps_inbox, Needs::incident, true},
    {effect_order, Of::service, "The records are not direct calls.",
     [](Path path) { return Allowance{because::concurrent_calls, path.service->id}; }},

    // Transactions.
    {{torn_txn, txn_lost}, Of::producer, has_fixes, producer<&P::has_transaction_fixes>},
    {{torn_txn, txn_lost}, Of::producer, is_atomic, atomic, Needs::incident},
    {{hung_txn}, Of::producer,
     "Leaders verify transactions (KIP-890) and have the fix for KAFKA-19999, and "
     "`transaction.timeout.ms` is at most five minutes.", producer<&P::ends_transactions>},
    {{eos_loop}, Of::group,
     "The group uses `commit: in-transaction` with KIP-447, and no member seeks.",
     group<&G::loops_once, emits>},
    {{eos_loop}, Of::group, "The application rewinds after an abort.",
     group<&G::commits_done, emits>},
    {{eos_loop}, Of::group, retries, group<&G::retries_failures, emits>},
    {{eos_loop}, Of::output, has_fixes, producer<&P::has_transaction_fixes>},
    {{eos_loop}, Of::output, is_atomic, atomic, Needs::incident},
    {{aborted_read, dirty_read}, Of::source, reads_committed,
     group<&G::reads_committed, is_transactional>},
    {{eos_loop, read_cycle}, Of::source, reads_committed,
     group<&G::reads_committed, loops_transactions>},
    {{aborted_read}, Of::source, has_fixes, producer<&P::has_transaction_fixes>},
    {{aborted_read}, Of::source, is_atomic, atomic, Needs::incident},

    // What only the account shows.
    {{lost_effect}, Of::producer, handles, producer<&P::handles_failures>, Needs::account},
    {{lost_effect}, Of::producer, "An application with a `database` uses `write: outbox`.",
     uses_outbox, Needs::account},
    {{lost_effect}, Of::read_topic, "A topic with a consumer is not compacted.",
     [](Path path) { return unmet_if(is_compacted(path), because::topic_compacted, path.topic); },
     Needs::account},
    {{dup_effect, order_key}, Of::written_topic, "Without a consumer: the producer is idempotent.",
     producer<&P::retries_once, is_unread>, Needs::account},
    {{dup_effect}, Of::written_topic, "Without a consumer: the application does not resend.",
     producer<&P::sends_once, is_unread>, Needs::account},
    {{order_key}, Of::written_topic, "Without a consumer: the key decides the partition.",
     producer<&P::keeps_keys_together, is_unread>, Needs::account},
    {{lost_effect}, Of::written_topic,
     "The application resends after a restart, or uses an outbox.", survives_crash, Needs::account},
});
// clang-format on

}  // namespace requirement
}  // namespace

std::span<const GuaranteeRequirement> guarantee_requirements() { return requirement::table; }

}  // namespace brokerscope::sim
