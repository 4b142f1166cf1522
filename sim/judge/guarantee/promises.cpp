#include "sim/judge/guarantee/promises.h"

#include "sim/judge/check/checks.h"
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
                         "a deleted topic comes back with default.replication.factor");
    for (const scenario::Topic& topic : scenario.cluster.topics) {
        const std::int32_t min_isr = effective_min_isr(scenario, topic);
        facts.durable.unless(min_isr >= 2, "min.insync.replicas of 1");
        facts.durable.unless(topic_setting(scenario, topic.name, "unclean.leader.election.enable",
                                           "false") == "false",
                             "unclean.leader.election.enable");
        facts.durable.unless(losses <= min_isr - 1, "more disks lost than may be");
    }
    facts.durable.unless(!has_unclean_election(scenario), "an unclean election");
    facts.durable.unless(losses == 0 || scenario.cluster.fixes.has(core::Fix::kip_966),
                         "a power loss without KIP-966");
    facts.durable.unless(losses == 0 || scenario.cluster.fixes.has(core::Fix::kip_903),
                         "an emptied disk without KIP-903");
}

void weigh_producer(const scenario::ProducerSpec& producer, Facts& facts) {
    facts.all_acks.unless(is_acks_all(producer), "acks is not all");
    facts.one_copy.unless(is_idempotent(producer), "no idempotence");
    facts.one_copy.unless(producer.on_failure != scenario::OnFailure::resend,
                          "the application sends again");
    facts.one_copy.unless(producer.on_restart == scenario::OnRestart::next,
                          "the application sends again after a restart");
    facts.log_order.unless(is_idempotent(producer) || max_in_flight(producer) == 1,
                           "several requests in flight without idempotence");
    facts.log_order.unless(producer.on_failure != scenario::OnFailure::resend,
                           "the application sends again");
    facts.heard.unless(producer.on_failure != scenario::OnFailure::ignore,
                       "the application ignores answers");
}

constexpr std::string_view sets_aside = "it goes on while what failed waits";
constexpr std::string_view begins_by_itself = "it seeks, whatever its group has committed";

Reason nobody_seeks(const Scenario& scenario) {
    Reason reason;
    for (const scenario::Client& client : scenario.clients)
        reason.unless(!client.consumer || !client.consumer->seek, begins_by_itself);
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
        "several workers take records of one key");
    if (!process.given) return;
    const bool in_group = !consumer.group().empty();
    const bool stores_early = client.profile.starts_with("librdkafka");
    facts.done_first.unless(in_group, "a consumer without a group");
    facts.done_first.unless(commit.when != When::before, "it commits before it processes");
    facts.done_first.unless(commit.when != When::stored || commit.rescan,
                            "what is stored is not looked for again");
    facts.none_kept.unless(commit.when != When::stored, "it commits what it has stored");
    facts.done_first.unless(!commit.highest, "it commits beyond what is still open");
    facts.done_first.unless(commit.when != When::automatic || !stores_early,
                            "the client library commits what it has handed out");
    facts.done_first.unless(commit.when != When::automatic || !process.hands_over,
                            "it polls on while its workers have records");
    const bool leaves =
        process.on_error == scenario::OnError::stop || (!process.fails.empty() && ends_clients);
    facts.done_first.unless(commit.when != When::automatic || !leaves,
                            "it closes over a record that it has not processed");
    const bool parks = process.on_error == scenario::OnError::park_key;
    facts.done_first.unless(commit.when != When::automatic || !parks, sets_aside);
    facts.told_first.unless(in_group, "a consumer without a group");
    facts.told_first.unless(commit.when == When::before && !commit.async,
                            "it commits after it has processed");
    facts.told_first.unless(!consumer.seek, begins_by_itself);
    const bool skips = process.on_error == scenario::OnError::skip;
    facts.insists.unless(!skips, "it skips what fails");
    // After a crash it may read it again, behind what came later.
    facts.one_worker.unless(!skips, "it skips what fails");
    facts.insists.unless(process.on_error != scenario::OnError::dead_letter,
                         "dead letters wait for somebody");
}

constexpr std::string_view unfinished = "who loses a partition may finish its work later";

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
    facts.one_worker.unless(!leaves_work_unfinished(scenario), unfinished);
    for (const scenario::Client& client : scenario.clients) {
        if (client.producer) weigh_producer(*client.producer, facts);
        if (client.producer && client.profile == "librdkafka-1.8")
            facts.durable.unless(!is_idempotent(*client.producer),
                                 "librdkafka before 1.9 forgets its sequence numbers");
        if (client.consumer) weigh_consumer(client, *client.consumer, ends_clients, facts);
    }
    for (const scenario::Fault& fault : scenario.faults)
        facts.heard.unless(!has_action<scenario::Crash>(fault.action) &&
                               !has_action<scenario::PowerLoss>(fault.action),
                           "a process may die with what it has not sent");
    return facts;
}

/// A topic that is made anew has its name, by which groups know their offsets, and old logs may
/// still be read where its end is not known yet.
Reason topics_stay(const Scenario& scenario) {
    Reason reason;
    for (const scenario::Fault& fault : scenario.faults)
        reason.unless(!has_action<scenario::DeleteTopic>(fault.action), "a topic is deleted");
    for (const scenario::Topic& topic : scenario.cluster.topics)
        reason.unless(!scenario.came.outside || !topic.deleted, "a topic is deleted");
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
        reason.unless(!may_be(fault.action, moves_back), "offsets are reset to earlier records");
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
    reason.unless(!deletes_keys(scenario), "a tombstone goes after delete.retention.ms");
    for (const scenario::Fault& fault : scenario.faults)
        reason.unless(!moves_groups_forward(fault.action), "offsets are reset past records");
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
    reason.unless(!reads_keys_of_several_topics(scenario), "keys in several topics");
    for (const scenario::Topic& topic : scenario.cluster.topics)
        reason.unless(topic.grown == 0, "a topic gets more partitions");
    for (const scenario::Client& client : scenario.clients) {
        if (!client.producer) continue;
        const std::string partitioner = setting(client.producer->config, "partitioner.class", "");
        reason.unless(partitioner.find("RoundRobin") == std::string::npos,
                      "the partitioner ignores keys");
        reason.unless(
            setting(client.producer->config, "partitioner.ignore.keys", "false") == "false",
            "partitioner.ignore.keys");
        for (const scenario::Send& send : client.producer->send) {
            reason.unless(!send.number, "a business order across producers");
            const scenario::Topic* topic = scenario.topic(send.topic);
            reason.unless(!send.partition || topic == nullptr || topic->partitions_max() == 1,
                          "partitions chosen by hand");
        }
    }
    return reason;
}

Reason one_of_everything(const Scenario& scenario) {
    Reason reason;
    const auto producers = std::ranges::count_if(
        scenario.clients, [](const auto& client) { return client.producer.has_value(); });
    reason.unless(!leaves_work_unfinished(scenario), unfinished);
    reason.unless(producers <= 1, "several producers");
    reason.unless(scenario.cluster.topics.size() == 1, "several topics");
    for (const scenario::Topic& topic : scenario.cluster.topics)
        reason.unless(topic.partitions_max() == 1, "several partitions");
    for (const scenario::Client& client : scenario.clients) {
        if (!client.consumer) continue;
        const scenario::Process& process = client.consumer->process;
        reason.unless(process.threads == 1, "several workers");
        reason.unless(process.on_error != scenario::OnError::park_key, sets_aside);
        reason.unless(process.on_error != scenario::OnError::skip, "it skips what fails");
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
                      "several consumers by hand in one group");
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
                  "the application sends again after a restart");
    const Reason back = groups_repeat_nothing(scenario);
    reason.unless(back.holds() || std::ranges::all_of(scenario.clients, resets_to_earliest),
                  back.text());
    return reason;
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
            if (promise.given) promise = {false, "a disk has not kept what it confirmed"};
    if (circumstances.logs_replaced)
        // With the records their producers are forgotten, and a leader takes any batch of one that
        // it does not know; groups go back to where the new log ends.
        take({Check::lost_acked, Check::lost_delivery, Check::lost_effect,
              Check::inconsistent_offset, Check::nonmonotonic_poll, Check::poll_skip,
              Check::commit_regress, Check::commit_ahead, Check::dup_effect, Check::order_log,
              Check::order_key, Check::order_global},
             "committed records are gone");
    if (circumstances.first_batch_overtaken)
        take({Check::order_log, Check::order_key, Check::order_global},
             "a leader takes any batch of an unknown producer as its first");
    if (circumstances.retry_forgotten)
        take({Check::dup_log, Check::dup_effect},
             "a broker that starts again knows a producer's last batch");
    if (circumstances.retry_renumbered)
        take({Check::dup_log, Check::dup_effect},
             "a new producer epoch numbers anew what has no answer");
    if (circumstances.reader_overtaken)
        take({Check::lost_delivery, Check::lost_effect},
             "a log let records go before they were read");
    if (circumstances.old_life_came_late)
        take({Check::order_key, Check::order_global}, "a request from before a crash came late");
    if (circumstances.poll_overdue)
        take({Check::unseen}, "a poll's records take longer than max.poll.interval.ms");
    if (circumstances.cut_off_at_work)
        take({Check::unseen, Check::lost_unheard},
             "applications were still at work when the run ended");
    if (circumstances.commit_overtaken)
        take({Check::commit_regress}, "a commit came later than the one that was sent after it");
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
    const Promise never{false, "no setting promises it"};
    const Promise always{true, "every configuration"};
    Promises promises;
    for (const std::string_view check : check_names) promises[check] = never;
    Reason memory;
    memory.unless(scenario.cluster.fixes.has(core::Fix::kafka_19012),
                  "producers without KAFKA-19012");
    promises[check_name(Check::phantom)] = memory.promise(always.because);
    promises[check_name(Check::failed_but_visible)] = always;
    promises[check_name(Check::divergent)] = always;
    promises[check_name(Check::lost_acked)] =
        both(facts.all_acks, facts.durable, "acks=all, min.insync.replicas");
    promises[check_name(Check::inconsistent_offset)] = promises[check_name(Check::lost_acked)];
    promises[check_name(Check::nonmonotonic_poll)] =
        both(facts.durable, same_topics, "one log, read in order");
    promises[check_name(Check::poll_skip)] = promises[check_name(Check::nonmonotonic_poll)];
    const Reason by_group = nobody_seeks(scenario);
    Reason earliest;
    earliest.unless(by_group.holds() || std::ranges::all_of(scenario.clients, resets_to_earliest),
                    begins_by_itself);
    earliest.unless(std::ranges::all_of(scenario.clients, resets_to_earliest),
                    "auto.offset.reset is not earliest");
    earliest.unless(same_topics.holds(), same_topics.text());
    const Reason nothing_skipped = groups_skip_nothing(scenario);
    earliest.unless(nothing_skipped.holds(), nothing_skipped.text());
    promises[check_name(Check::lost_delivery)] =
        both(facts.durable, earliest, "auto.offset.reset=earliest");
    Reason processed;
    for (const Reason* part : std::initializer_list<const Reason*>{
             &facts.durable, &earliest, &facts.done_first, &facts.insists})
        processed.unless(part->holds(), part->text());
    promises[check_name(Check::lost_effect)] =
        processed.promise("it commits what it has processed");
    promises[check_name(Check::commit_ahead)] =
        both(facts.done_first, facts.none_kept, "it commits what it has processed");
    promises[check_name(Check::commit_regress)] = both(same_topics, alone, "every configuration");
    if (!by_group.holds()) promises[check_name(Check::commit_regress)] = by_group.promise("");
    promises[check_name(Check::dup_effect)] =
        both(facts.one_copy, facts.told_first, "it commits before it processes");
    promises[check_name(Check::dup_log)] = facts.one_copy.promise("enable.idempotence");
    promises[check_name(Check::order_log)] =
        facts.log_order.promise("idempotence, or max.in.flight.requests.per.connection=1");
    Promise keys = both(facts.log_order, facts.one_worker, "one partition and one worker a key");
    Promise whole = both(facts.log_order, one_of_everything(scenario),
                         "one producer, one partition, one worker");
    const Reason together = keys_stay_together(scenario);
    if (keys.given && !together.holds()) keys = together.promise("");
    const Reason first_copies = first_copies_first(scenario);
    for (auto [check, order] : {std::pair{Check::order_key, keys}, {Check::order_global, whole}}) {
        if (order.given && !first_copies.holds()) order = first_copies.promise("");
        promises[check_name(check)] = order;
    }
    // Who has not heard of the change may go on where it was in the old topic.
    Reason settled = same_topics;
    settled.unless(scenario.settle == scenario::Settle::all && !scenario.until,
                   "the run ends before everything has settled");
    settled.unless(!has_endless_fault(scenario.faults), "a fault never ends");
    promises[check_name(Check::lost_unheard)] = both(facts.heard, settled, "on.failure");
    promises[check_name(Check::unseen)] = settled.promise("faults end and everything settles");
    take_back_for_programs(promises, scenario);
    return promises;
}

}  // namespace brokerscope::sim
