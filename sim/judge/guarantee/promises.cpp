#include "sim/judge/guarantee/promises.h"

#include "sim/judge/check/checks.h"
#include "sim/judge/guarantee/because.h"
#include "sim/scenario/check_table.h"

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <set>

namespace brokerscope::sim {

namespace {

using scenario::Scenario;

std::string setting(const scenario::Settings& settings, std::string_view name,
                    std::string_view otherwise) {
    const auto at = settings.find(name);
    return std::string(at == settings.end() ? otherwise : std::string_view(at->second));
}

std::int64_t number(std::string_view text) {
    std::int64_t value = 0;
    std::from_chars(text.data(), text.data() + text.size(), value);
    return value;
}

bool is_acks_all(const scenario::ProducerSpec& producer) {
    const std::string acks = setting(producer.config, "acks", "all");
    return acks == "all" || acks == "-1";
}

std::int64_t max_in_flight(const scenario::ProducerSpec& producer) {
    return number(setting(producer.config, "max.in.flight.requests.per.connection", "5"));
}

/// As Java decides: on by default, off where other settings rule it out and nobody asked for it.
bool is_idempotent(const scenario::ProducerSpec& producer) {
    if (setting(producer.config, "enable.idempotence", "true") != "true") return false;
    return is_acks_all(producer) && max_in_flight(producer) <= 5 &&
           setting(producer.config, "retries", "1") != "0";
}

/// The first reason for which something does not hold; empty while it does.
class Reason {
public:
    void unless(bool holds, std::string_view why) {
        if (!holds && text_.empty()) text_ = why;
    }
    Promise promise(std::string_view because) const {
        return text_.empty() ? Promise{true, std::string(because)} : Promise{false, text_};
    }
    bool holds() const { return text_.empty(); }
    const std::string& text() const { return text_; }

private:
    std::string text_;
};

struct Facts {
    Reason durable;     ///< what was committed stays
    Reason all_acks;    ///< every producer waits for all in-sync replicas
    Reason one_copy;    ///< no producer writes a record twice
    Reason log_order;   ///< no producer's retry overtakes
    Reason heard;       ///< every application hears of a failure
    Reason one_worker;  ///< consumers take a key's records one after the other
    Reason done_first;  ///< a group is told only of what its members have processed, or keep
    Reason none_kept;   ///< and keep nothing that is still to be done
    Reason told_first;  ///< a group is told of records before they are processed
    Reason insists;     ///< what fails is processed in the end
};

/// Is the action such a one, or may it become one (`one.of`)?
template <class Predicate>
bool may_be(const scenario::Action& action, const Predicate& is_such) {
    if (is_such(action)) return true;
    const auto* choice = std::get_if<scenario::OneOf>(&action.what);
    return choice != nullptr && std::ranges::any_of(choice->actions, [&](const auto& option) {
               return may_be(option, is_such);
           });
}

template <class Wanted>
bool has_action(const scenario::Action& action) {
    return may_be(action, [](const auto& one) { return std::holds_alternative<Wanted>(one.what); });
}

/// How many brokers `refs` may name at a time.
std::int64_t brokers_in(const Scenario& scenario, const scenario::NodeRefs& refs) {
    using Kind = scenario::NodeRef::Kind;
    const std::vector<scenario::Broker>& brokers = scenario.cluster.brokers;
    std::int64_t count = 0;
    for (const scenario::NodeRef& ref : refs) {
        switch (ref.kind) {
            case Kind::id:
                count += std::ranges::count(brokers, ref.name, &scenario::Broker::id);
                break;
            case Kind::rack:
                count += std::ranges::count(brokers, ref.name, &scenario::Broker::rack);
                break;
            case Kind::brokers: count += std::ssize(brokers); break;
            case Kind::any: count += ref.name == "broker" ? 1 : 0; break;
            case Kind::leader:
            case Kind::follower:
            case Kind::coordinator: ++count; break;
            case Kind::controller:
            case Kind::controllers:
            case Kind::clients:
            case Kind::owner: break;
        }
    }
    return count;
}

/// Of how many brokers an action may take what they had not synced, or their disk.
std::int64_t losses_of(const Scenario& scenario, const scenario::Action& action) {
    if (const auto* power = std::get_if<scenario::PowerLoss>(&action.what))
        return power->keep == scenario::Keep::all && !power->torn
                   ? 0
                   : brokers_in(scenario, power->node);
    if (const auto* wipe = std::get_if<scenario::Wipe>(&action.what))
        return brokers_in(scenario, wipe->node);
    std::int64_t most = 0;
    if (const auto* choice = std::get_if<scenario::OneOf>(&action.what))
        for (const scenario::Action& option : choice->actions)
            most = std::max(most, losses_of(scenario, option));
    return most;
}

/// How often a fault may strike.
std::int64_t strikes_of(const scenario::Fault& fault) {
    constexpr std::int64_t often = 1'000;
    if (std::holds_alternative<scenario::Repeatedly>(fault.trigger)) return often;
    const auto* on = std::get_if<scenario::OnEvent>(&fault.trigger);
    if (on == nullptr) return 1;
    return on->nth.all ? often : std::ssize(on->nth.matches);
}

std::int64_t losses_of(const Scenario& scenario) {
    std::int64_t losses = 0;
    for (const scenario::Fault& fault : scenario.faults)
        losses += strikes_of(fault) * losses_of(scenario, fault.action);
    return losses;
}

bool has_unclean_election(const Scenario& scenario) {
    return std::ranges::any_of(scenario.faults, [](const scenario::Fault& fault) {
        return asks_unclean_election(fault.action);
    });
}

bool moves_groups_forward(const scenario::Action& action) {
    return may_be(action, [](const scenario::Action& one) {
        const auto* reset = std::get_if<scenario::ResetOffsets>(&one.what);
        return reset != nullptr && reset->to != scenario::ResetOffsets::To::earliest;
    });
}

/// May a topic come back by itself once it is deleted, because clients still ask for it? It has the
/// copies that the brokers give to any.
bool comes_back_with_one_copy(const Scenario& scenario) {
    const auto deletes = [](const auto& fault) {
        return has_action<scenario::DeleteTopic>(fault.action);
    };
    const auto& config = scenario.cluster.config;
    return std::ranges::any_of(scenario.faults, deletes) &&
           setting(config, "auto.create.topics.enable", "true") == "true" &&
           number(setting(config, "default.replication.factor", "1")) < 2;
}

void weigh_cluster(const Scenario& scenario, Facts& facts) {
    const std::int64_t losses = losses_of(scenario);
    facts.durable.unless(losses == 0 || !comes_back_with_one_copy(scenario),
                         because::topic_auto_created_again);
    for (const scenario::Topic& topic : scenario.cluster.topics) {
        const std::int32_t min_isr = effective_min_isr(scenario, topic);
        facts.durable.unless(min_isr >= 2, because::min_isr_of_one);
        facts.durable.unless(topic_setting(scenario, topic.name, "unclean.leader.election.enable",
                                           "false") == "false",
                             because::unclean_election_enabled);
        facts.durable.unless(losses <= min_isr - 1, because::too_many_disks_lost);
    }
    facts.durable.unless(!has_unclean_election(scenario), because::unclean_election);
    facts.durable.unless(losses == 0 || scenario.cluster.fixes.has(core::Fix::kip_966),
                         because::power_loss_without_kip_966);
    facts.durable.unless(losses == 0 || scenario.cluster.fixes.has(core::Fix::kip_903),
                         because::disk_wiped_without_kip_903);
}

void weigh_producer(const scenario::ProducerSpec& producer, Facts& facts) {
    facts.all_acks.unless(is_acks_all(producer), because::acks_not_all);
    facts.one_copy.unless(is_idempotent(producer), because::no_idempotence);
    facts.one_copy.unless(producer.on_failure != scenario::OnFailure::resend,
                          because::application_resends);
    facts.one_copy.unless(producer.on_restart == scenario::OnRestart::next,
                          because::application_resends_after_restart);
    facts.log_order.unless(is_idempotent(producer) || max_in_flight(producer) == 1,
                           because::several_in_flight);
    facts.log_order.unless(producer.on_failure != scenario::OnFailure::resend,
                           because::application_resends);
    facts.heard.unless(producer.on_failure != scenario::OnFailure::ignore,
                       because::application_ignores_failures);
}

Reason nobody_seeks(const Scenario& scenario) {
    Reason reason;
    for (const scenario::Client& client : scenario.clients)
        reason.unless(!client.consumer || !client.consumer->seek, because::consumer_seeks);
    return reason;
}

/// What a consumer's way to commit promises. One without a group begins anew by its reset policy.
/// `ends_clients`: an action may tell one to end in good order.
void weigh_consumer(const scenario::Client& client, const scenario::ConsumerSpec& consumer,
                    bool ends_clients, Facts& facts) {
    using When = scenario::Commit::When;
    const scenario::Process& process = consumer.process;
    const scenario::Commit& commit = process.commit;
    facts.one_worker.unless(
        process.threads == 1 || process.threads_by != scenario::ThreadsBy::record,
        because::workers_share_key);
    if (!process.given) return;
    const bool in_group = !consumer.group().empty();
    const bool stores_early = client.profile.starts_with("librdkafka");
    facts.done_first.unless(in_group, because::no_group);
    facts.done_first.unless(commit.when != When::before, because::commits_before_processing);
    facts.done_first.unless(commit.when != When::stored || commit.rescan, because::no_rescan);
    facts.none_kept.unless(commit.when != When::stored, because::commits_stored_records);
    facts.done_first.unless(!commit.highest, because::commits_past_unfinished);
    facts.done_first.unless(commit.when != When::automatic || !stores_early,
                            because::library_commits_polled);
    facts.done_first.unless(commit.when != When::automatic || !process.hands_over,
                            because::polls_while_workers_busy);
    const bool leaves =
        process.on_error == scenario::OnError::stop || (!process.fails.empty() && ends_clients);
    facts.done_first.unless(commit.when != When::automatic || !leaves,
                            because::closes_with_unprocessed);
    const bool parks = process.on_error == scenario::OnError::park_key;
    facts.done_first.unless(commit.when != When::automatic || !parks,
                            because::continues_past_parked);
    facts.told_first.unless(in_group, because::no_group);
    facts.told_first.unless(commit.when == When::before && !commit.async,
                            because::commits_after_processing);
    facts.told_first.unless(!consumer.seek, because::consumer_seeks);
    const bool skips = process.on_error == scenario::OnError::skip;
    facts.insists.unless(!skips, because::skips_failed_records);
    // After a crash it may read it again, behind what came later.
    facts.one_worker.unless(!skips, because::skips_failed_records);
    facts.insists.unless(process.on_error != scenario::OnError::dead_letter, because::dead_letters);
}

/// Its successor begins behind what is committed already, and does not wait.
bool leaves_work_unfinished(const Scenario& scenario) {
    using When = scenario::Commit::When;
    return std::ranges::any_of(scenario.clients, [&](const scenario::Client& client) {
        if (!client.consumer || client.consumer->group().empty()) return false;
        const When when = client.consumer->process.commit.when;
        const auto members = std::ranges::count_if(scenario.clients, [&](const auto& other) {
            return other.consumer && other.consumer->group() == client.consumer->group();
        });
        return members > 1 && (when == When::before || when == When::stored);
    });
}

Facts weigh(const Scenario& scenario) {
    Facts facts;
    weigh_cluster(scenario, facts);
    const bool ends_clients = std::ranges::any_of(scenario.faults, [](const auto& fault) {
        return has_action<scenario::Shutdown>(fault.action) ||
               has_action<scenario::Scale>(fault.action);
    });
    facts.one_worker.unless(!leaves_work_unfinished(scenario), because::revoked_work_finishes_late);
    for (const scenario::Client& client : scenario.clients) {
        if (client.producer) weigh_producer(*client.producer, facts);
        if (client.producer && client.profile == "librdkafka-1.8")
            facts.durable.unless(!is_idempotent(*client.producer), because::old_librdkafka);
        if (client.consumer) weigh_consumer(client, *client.consumer, ends_clients, facts);
    }
    for (const scenario::Fault& fault : scenario.faults)
        facts.heard.unless(!has_action<scenario::Crash>(fault.action) &&
                               !has_action<scenario::PowerLoss>(fault.action),
                           because::crash_loses_buffer);
    return facts;
}

/// A topic that is made anew has its name, by which groups know their offsets, and old logs may
/// still be read where its end is not known yet.
Reason topics_stay(const Scenario& scenario) {
    Reason reason;
    for (const scenario::Fault& fault : scenario.faults)
        reason.unless(!has_action<scenario::DeleteTopic>(fault.action), because::topic_deleted);
    for (const scenario::Topic& topic : scenario.cluster.topics)
        reason.unless(!scenario.came.outside || !topic.deleted, because::topic_deleted);
    return reason;
}

/// Who moves a group back means to repeat what lies between.
Reason groups_repeat_nothing(const Scenario& scenario) {
    const auto moves_back = [](const scenario::Action& one) {
        const auto* reset = std::get_if<scenario::ResetOffsets>(&one.what);
        return reset != nullptr && reset->to != scenario::ResetOffsets::To::latest;
    };
    Reason reason;
    for (const scenario::Fault& fault : scenario.faults)
        reason.unless(!may_be(fault.action, moves_back), because::offsets_reset_back);
    return reason;
}

/// Is a key deleted from a log that is compacted?
bool deletes_keys(const Scenario& scenario) {
    const std::string of_all = setting(scenario.cluster.config, "log.cleanup.policy", "delete");
    const auto deletes = [&](const scenario::Send& send) {
        const scenario::Topic* topic = scenario.topic(send.topic);
        return send.is_tombstone && topic != nullptr &&
               setting(topic->config, "cleanup.policy", of_all).contains("compact");
    };
    return std::ranges::any_of(scenario.clients, [&](const scenario::Client& client) {
        return client.producer && std::ranges::any_of(client.producer->send, deletes);
    });
}

/// Who moves a group forward means to skip what lies between.
Reason groups_skip_nothing(const Scenario& scenario) {
    Reason reason;
    reason.unless(!deletes_keys(scenario), because::tombstones_expire);
    for (const scenario::Fault& fault : scenario.faults)
        reason.unless(!moves_groups_forward(fault.action), because::offsets_reset_forward);
    return reason;
}

/// Does anybody read several topics to which records with keys are sent?
bool reads_keys_of_several_topics(const Scenario& scenario) {
    std::set<std::string> with_keys;
    const auto note = [&](const scenario::Send& send) {
        if (send.key) with_keys.insert(send.topic);
    };
    for (const scenario::Client& client : scenario.clients)
        if (client.producer) std::ranges::for_each(client.producer->send, note);
    for (const scenario::Fault& fault : scenario.faults)
        if (const auto* more = std::get_if<scenario::SendMore>(&fault.action.what))
            note(more->entry);
    return std::ranges::any_of(scenario.clients, [&](const scenario::Client& client) {
        if (!client.consumer) return false;
        std::set<std::string> read(client.consumer->subscribe.begin(),
                                   client.consumer->subscribe.end());
        for (const core::TopicPartition& partition : client.consumer->assign)
            read.insert(partition.topic);
        return std::ranges::count_if(
                   read, [&](const std::string& topic) { return with_keys.contains(topic); }) > 1;
    });
}

/// Where every record of a key goes to one partition, and one order exists across producers.
Reason keys_stay_together(const Scenario& scenario) {
    Reason reason;
    reason.unless(!reads_keys_of_several_topics(scenario), because::keys_in_several_topics);
    for (const scenario::Topic& topic : scenario.cluster.topics)
        reason.unless(topic.grown == 0, because::partitions_added);
    for (const scenario::Client& client : scenario.clients) {
        if (!client.producer) continue;
        const std::string partitioner = setting(client.producer->config, "partitioner.class", "");
        reason.unless(partitioner.find("RoundRobin") == std::string::npos,
                      because::partitioner_ignores_keys);
        reason.unless(
            setting(client.producer->config, "partitioner.ignore.keys", "false") == "false",
            "partitioner.ignore.keys");
        for (const scenario::Send& send : client.producer->send) {
            reason.unless(!send.number, because::order_across_producers);
            const scenario::Topic* topic = scenario.topic(send.topic);
            reason.unless(!send.partition || topic == nullptr || topic->partitions_max() == 1,
                          because::partitions_chosen_manually);
        }
    }
    return reason;
}

Reason one_of_everything(const Scenario& scenario) {
    Reason reason;
    const auto producers = std::ranges::count_if(
        scenario.clients, [](const auto& client) { return client.producer.has_value(); });
    reason.unless(!leaves_work_unfinished(scenario), because::revoked_work_finishes_late);
    reason.unless(producers <= 1, because::several_producers);
    reason.unless(scenario.cluster.topics.size() == 1, because::several_topics);
    for (const scenario::Topic& topic : scenario.cluster.topics)
        reason.unless(topic.partitions_max() == 1, because::several_partitions);
    for (const scenario::Client& client : scenario.clients) {
        if (!client.consumer) continue;
        const scenario::Process& process = client.consumer->process;
        reason.unless(process.threads == 1, because::several_workers);
        reason.unless(process.on_error != scenario::OnError::park_key,
                      because::continues_past_parked);
        reason.unless(process.on_error != scenario::OnError::skip, because::skips_failed_records);
    }
    return reason;
}

Promise both(const Reason& first, const Reason& second, std::string_view because) {
    Reason reason;
    reason.unless(first.holds(), first.text());
    reason.unless(second.holds(), second.text());
    return reason.promise(because);
}

/// Several consumers that read the same partitions by hand, each telling one group of its own work.
Reason one_teller(const Scenario& scenario) {
    Reason reason;
    for (const scenario::Client& client : scenario.clients) {
        if (!client.consumer || client.consumer->group().empty()) continue;
        const auto members = std::ranges::count_if(scenario.clients, [&](const auto& other) {
            return other.consumer && other.consumer->group() == client.consumer->group();
        });
        reason.unless(client.consumer->assign.empty() || members == 1,
                      because::manual_assignment_in_group);
    }
    return reason;
}

/// Who begins amid the log meets second copies first, or later what lies before.
Reason first_copies_first(const Scenario& scenario) {
    const auto sends_again = [](const scenario::Client& client) {
        return client.producer && client.producer->on_restart != scenario::OnRestart::next;
    };
    Reason reason;
    reason.unless(std::ranges::none_of(scenario.clients, sends_again) ||
                      std::ranges::all_of(scenario.clients, resets_to_earliest),
                  because::application_resends_after_restart);
    const Reason back = groups_repeat_nothing(scenario);
    reason.unless(back.holds() || std::ranges::all_of(scenario.clients, resets_to_earliest),
                  back.text());
    return reason;
}

void add_order_guarantees(Promises& promises, const Facts& facts, const Scenario& scenario) {
    promises[check_name(Check::order_log)] =
        facts.log_order.promise(because::idempotent_or_one_in_flight);
    Promise keys = both(facts.log_order, facts.one_worker, because::one_worker_per_key);
    Promise whole = both(facts.log_order, one_of_everything(scenario), because::single_path);
    const Reason together = keys_stay_together(scenario);
    if (keys.given && !together.holds()) keys = together.promise("");
    const Reason first_copies = first_copies_first(scenario);
    for (auto [check, order] : {std::pair{Check::order_key, keys}, {Check::order_global, whole}}) {
        if (order.given && !first_copies.holds()) order = first_copies.promise("");
        promises[check_name(check)] = order;
    }
}

}  // namespace

bool has_endless_fault(const std::vector<scenario::Fault>& faults) {
    return std::ranges::any_of(faults, [](const scenario::Fault& fault) {
        return std::holds_alternative<scenario::ForEver>(fault.end);
    });
}

bool resets_to_earliest(const scenario::Client& client) {
    if (client.consumer && client.consumer->seek)
        return client.consumer->seek->to == scenario::Seek::To::beginning;
    return !client.consumer ||
           setting(client.consumer->config, "auto.offset.reset", "latest") == "earliest";
}

void take_back(Promises& promises, std::initializer_list<std::string_view> checks,
               std::string_view why) {
    for (const std::string_view check : checks)
        if (promises.at(check).given) promises.at(check) = {false, std::string(why)};
}

void take_back(Promises& promises, std::initializer_list<Check> checks, std::string_view why) {
    for (const Check check : checks) take_back(promises, {check_name(check)}, why);
}

void take_back(Promises& promises, const Circumstances& circumstances) {
    const auto take = [&](std::initializer_list<Check> checks, std::string_view why) {
        take_back(promises, checks, why);
    };
    if (circumstances.outside)
        for (auto& [check, promise] : promises)
            if (promise.given) promise = {false, std::string(because::disk_broke_contract)};
    if (circumstances.logs_replaced)
        // With the records their producers are forgotten, and a leader takes any batch of one that
        // it does not know; groups go back to where the new log ends.
        take({Check::lost_acked, Check::lost_delivery, Check::lost_effect,
              Check::inconsistent_offset, Check::nonmonotonic_poll, Check::poll_skip,
              Check::commit_regress, Check::commit_ahead, Check::dup_effect, Check::order_log,
              Check::order_key, Check::order_global},
             because::committed_records_lost);
    if (circumstances.first_batch_overtaken)
        take({Check::order_log, Check::order_key, Check::order_global},
             because::first_batch_overtaken);
    if (circumstances.retry_forgotten)
        take({Check::dup_log, Check::dup_effect}, because::only_last_batch_known);
    if (circumstances.retry_renumbered)
        take({Check::dup_log, Check::dup_effect}, because::epoch_bump);
    if (circumstances.reader_overtaken)
        take({Check::lost_delivery, Check::lost_effect}, because::deleted_before_read);
    if (circumstances.old_life_came_late)
        take({Check::order_key, Check::order_global}, because::request_from_before_crash);
    if (circumstances.poll_overdue) take({Check::unseen}, because::poll_interval_exceeded);
    if (circumstances.cut_off_at_work)
        take({Check::unseen, Check::lost_unheard}, because::still_busy_at_end);
    if (circumstances.commit_overtaken) take({Check::commit_regress}, because::commits_reordered);
}

bool asks_unclean_election(const scenario::Action& action) {
    return may_be(action, [](const scenario::Action& one) {
        const auto* elect = std::get_if<scenario::Elect>(&one.what);
        return elect != nullptr && elect->unclean;
    });
}

std::string topic_setting(const Scenario& scenario, std::string_view topic, std::string_view name,
                          std::string_view otherwise) {
    const auto& changed = scenario.came.topic_settings;
    if (const auto seen = changed.find(topic); seen != changed.end())
        if (const auto at = seen->second.find(name); at != seen->second.end()) return at->second;
    if (const scenario::Topic* known = scenario.topic(topic))
        if (const auto at = known->config.find(name); at != known->config.end()) return at->second;
    return setting(scenario.cluster.config, name, otherwise);
}

std::int32_t effective_min_isr(const Scenario& scenario, const scenario::Topic& topic) {
    const std::int64_t wanted =
        number(topic_setting(scenario, topic.name, "min.insync.replicas", "1"));
    return static_cast<std::int32_t>(
        std::min<std::int64_t>(wanted, std::max<std::int64_t>(topic.replication_factor, 1)));
}

Promises promises_of(const Scenario& scenario) {
    Facts facts = weigh(scenario);
    const Reason same_topics = topics_stay(scenario);
    // A new log knows no producer and takes any batch as its first; who has not heard of the change
    // reads the new topic beside its owner.
    facts.log_order.unless(same_topics.holds(), same_topics.text());
    facts.told_first.unless(same_topics.holds(), same_topics.text());
    const Reason nothing_repeated = groups_repeat_nothing(scenario);
    facts.told_first.unless(nothing_repeated.holds(), nothing_repeated.text());
    const Reason alone = one_teller(scenario);
    facts.told_first.unless(alone.holds(), alone.text());
    facts.one_worker.unless(alone.holds(), alone.text());
    const Promise never{false, std::string(because::no_setting)};
    const Promise always{true, std::string(because::any_configuration)};
    Promises promises;
    for (const std::string_view check : check_names) promises[check] = never;
    Reason memory;
    memory.unless(scenario.cluster.fixes.has(core::Fix::kafka_19012), because::without_kafka_19012);
    promises[check_name(Check::phantom)] = memory.promise(always.because);
    promises[check_name(Check::failed_but_visible)] = always;
    promises[check_name(Check::divergent)] = always;
    promises[check_name(Check::lost_acked)] =
        both(facts.all_acks, facts.durable, "acks=all, min.insync.replicas");
    promises[check_name(Check::inconsistent_offset)] = promises[check_name(Check::lost_acked)];
    promises[check_name(Check::nonmonotonic_poll)] =
        both(facts.durable, same_topics, because::log_read_in_order);
    promises[check_name(Check::poll_skip)] = promises[check_name(Check::nonmonotonic_poll)];
    const Reason by_group = nobody_seeks(scenario);
    Reason earliest;
    earliest.unless(by_group.holds() || std::ranges::all_of(scenario.clients, resets_to_earliest),
                    because::consumer_seeks);
    earliest.unless(std::ranges::all_of(scenario.clients, resets_to_earliest),
                    because::reset_not_earliest);
    earliest.unless(same_topics.holds(), same_topics.text());
    const Reason nothing_skipped = groups_skip_nothing(scenario);
    earliest.unless(nothing_skipped.holds(), nothing_skipped.text());
    promises[check_name(Check::lost_delivery)] =
        both(facts.durable, earliest, "auto.offset.reset=earliest");
    Reason processed;
    for (const Reason* part : std::initializer_list<const Reason*>{
             &facts.durable, &earliest, &facts.done_first, &facts.insists})
        processed.unless(part->holds(), part->text());
    promises[check_name(Check::lost_effect)] = processed.promise(because::commits_only_processed);
    promises[check_name(Check::commit_ahead)] =
        both(facts.done_first, facts.none_kept, because::commits_only_processed);
    promises[check_name(Check::commit_regress)] =
        both(same_topics, alone, because::any_configuration);
    if (!by_group.holds()) promises[check_name(Check::commit_regress)] = by_group.promise("");
    promises[check_name(Check::dup_effect)] =
        both(facts.one_copy, facts.told_first, because::commits_before_processing);
    promises[check_name(Check::dup_log)] = facts.one_copy.promise("enable.idempotence");
    add_order_guarantees(promises, facts, scenario);
    // Who has not heard of the change may go on where it was in the old topic.
    Reason settled = same_topics;
    settled.unless(scenario.settle == scenario::Settle::all && !scenario.until,
                   because::ends_unsettled);
    settled.unless(!has_endless_fault(scenario.faults), because::endless_fault);
    promises[check_name(Check::lost_unheard)] = both(facts.heard, settled, "on.failure");
    promises[check_name(Check::unseen)] = settled.promise(because::everything_settles);
    take_back_for_programs(promises, scenario);
    return promises;
}

}  // namespace brokerscope::sim
