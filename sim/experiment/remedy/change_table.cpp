#include "sim/experiment/remedy/change_table.h"

#include "core/base/corrections.h"
#include "sim/experiment/remedy/set_syntax.h"
#include "sim/experiment/rerun/settings_in_force.h"

#include <algorithm>

namespace brokerscope::sim::cause {

namespace {

using Owner = Setting::Owner;
using When = scenario::Commit::When;

constexpr std::int64_t ten_mebibytes = 10'485'760;

// Replication

void acks_all(Draft& d) {
    for (const auto& producer : d.producers) d.set(producer, "acks", "all");
}
void min_isr(Draft& d) {
    for (const scenario::Topic* topic : d.topics) {
        const bool has_replicas =
            topic->replication_factor > 1 || d.changes(topic->name, "replication.factor");
        if (has_replicas && number_in(d.get(*topic, "min.insync.replicas")) < 2)
            d.set(*topic, "min.insync.replicas", "2");
    }
}
void min_isr_1(Draft& d) {
    for (const scenario::Topic* topic : d.topics)
        if (d.had_faults() && topic->replication_factor > 1)
            d.set(*topic, "min.insync.replicas", "1");
}
void replication_factor(Draft& d) {
    if (!d.had_faults()) return;
    const scenario::Cluster& cluster = d.scenario.cluster;
    std::vector<std::int32_t> brokers;
    bool is_plain = cluster.network.links.empty();
    for (const scenario::Broker& broker : cluster.brokers) {
        brokers.push_back(broker.node_id.value);
        is_plain &= broker.node_id.value == std::ssize(brokers) && broker.rack.empty() &&
                    broker.config == cluster.config && broker.disk == cluster.disk;
    }
    const bool adds_brokers = brokers.size() < 3;
    if (adds_brokers && !is_plain) return;
    if (adds_brokers) brokers = {1, 2, 3};
    for (const scenario::Topic* topic : d.topics) {
        if (topic->replication_factor >= 3 || (topic->later && !topic->automatic)) continue;
        if (adds_brokers)
            d.set_key(Owner::broker, "", "cluster.", "brokers", "3",
                      std::to_string(cluster.brokers.size()));
        if (topic->automatic) {
            d.set_brokers("default.replication.factor", "3");
            continue;
        }
        d.set_key(Owner::topic, topic->name, topic_path(*topic), "replication.factor", "3",
                  std::to_string(topic->replication_factor));
        if (!topic->replicas.empty())
            d.set_key(Owner::topic, topic->name, topic_path(*topic), "replicas",
                      three_replicas(*topic, brokers), "");
    }
}
void clean_election(Draft& d) {
    for (const scenario::Topic* topic : d.topics)
        d.set(*topic, "unclean.leader.election.enable", "false");
}
void unclean_election(Draft& d) {
    for (const scenario::Topic* topic : d.topics)
        if (topic->replication_factor > 1 && d.outcome.report.counts.elections > 0)
            d.set(*topic, "unclean.leader.election.enable", "true");
}
void flush(Draft& d) {
    for (const scenario::Topic* topic : d.topics)
        if (d.had({"power-loss"})) d.set(*topic, "flush.messages", "1");
}
void broker_session(Draft& d) {
    if (!d.had_faults() || number_in(d.broker("broker.session.timeout.ms")) <= 2000) return;
    d.set_brokers("broker.session.timeout.ms", "2000");
    if (number_in(d.broker("broker.heartbeat.interval.ms")) > 500)
        d.set_brokers("broker.heartbeat.interval.ms", "500");
}
void replica_lag(Draft& d) {
    if (d.had(
            {"cut", "one-way", "partition", "slow", "hold", "delay", "disk.stall", "disk.slow"}) &&
        number_in(d.broker("replica.lag.time.max.ms")) > 3000)
        d.set_brokers("replica.lag.time.max.ms", "3000");
}
void kafka_fixes(Draft& d) {
    const core::Fixes fixes = d.scenario.cluster.fixes;
    const auto own = core::corrections_since_0_1_0;
    if (fixes.in(core::default_release).without(own) != core::Fixes{}.without(own))
        d.set_key(Owner::broker, "", "cluster.", "without", "[]", "");
    if (fixes.release() < core::default_release)
        d.set_key(Owner::broker, "", "cluster.", "version", core::to_string(core::default_release),
                  core::to_string(fixes.release()));
}

// Producers

void idempotence(Draft& d) {
    for (const auto& producer : d.producers) {
        if (producer.get("enable.idempotence") == "true") continue;
        d.set(producer, "enable.idempotence", "true");
        d.set(producer, "acks", "all");
        if (producer.get("retries") == "0") d.raise(producer, "retries", INT32_MAX);
        d.lower(producer, "max.in.flight.requests.per.connection", 5);
    }
}
void one_in_flight(Draft& d) {
    for (const auto& producer : d.producers)
        d.lower(producer, "max.in.flight.requests.per.connection", 1);
}
void retries(Draft& d) {
    for (const auto& producer : d.producers) d.raise(producer, "retries", INT32_MAX);
}
/// Kafka's default if the scenario has less, otherwise `longer`.
void be_patient(Draft& d, std::string_view key, std::int64_t usual, std::int64_t longer) {
    for (const auto& producer : d.producers)
        d.raise(producer, key, number_in(producer.get(key)) < usual ? usual : longer);
}
void delivery_timeout(Draft& d) { be_patient(d, "delivery.timeout.ms", 120'000, 600'000); }
void max_block(Draft& d) { be_patient(d, "max.block.ms", 60'000, 600'000); }
void request_timeout(Draft& d) {
    if (!d.had({"cut", "one-way", "partition", "isolate", "pause", "power-loss", "lose", "hold",
                "delay", "disk.stall"}))
        return;
    for (const auto& producer : d.producers) d.lower(producer, "request.timeout.ms", 2000);
}
void consumer_request_timeout(Draft& d) {
    if (!d.had({"cut", "one-way", "partition", "isolate", "pause", "power-loss", "lose", "hold",
                "delay"}))
        return;
    for (const auto& consumer : d.consumers) d.lower_request_timeouts(consumer, 2000);
}
void buffer_memory(Draft& d) {
    for (const auto& producer : d.producers) d.raise(producer, "buffer.memory", 33'554'432);
}
std::int64_t largest_record(const Draft& d) {
    std::int64_t largest = 0;
    for (const auto& producer : d.producers)
        for (const scenario::Send& send : producer.spec->send)
            largest = std::max(largest, send.size.value_or(0));
    return largest;
}
void request_size(Draft& d) {
    for (const auto& producer : d.producers)
        if (largest_record(d) * 2 > number_in(producer.get("max.request.size")))
            d.raise(producer, "max.request.size", std::max(ten_mebibytes, largest_record(d) * 2));
}
void message_size(Draft& d) {
    const std::int64_t largest = std::max<std::int64_t>(largest_record(d) * 2, 1'000'000);
    for (const scenario::Topic* topic : d.topics)
        if (number_in(d.get(*topic, "max.message.bytes")) < largest)
            d.set(*topic, "max.message.bytes", std::to_string(std::max(ten_mebibytes, largest)));
}
void segment_size(Draft& d) {
    for (const scenario::Topic* topic : d.topics)
        if (number_in(d.get(*topic, "segment.bytes")) < 1'048'576)
            d.set(*topic, "segment.bytes", "1073741824");
}
void producer_expiration(Draft& d) {
    if (number_in(d.broker("producer.id.expiration.ms")) < 86'400'000)
        d.set_brokers("producer.id.expiration.ms", "86400000");
}
void keyed_partitioner(Draft& d) {
    for (const auto& producer : d.producers) {
        d.set(producer, "partitioner.ignore.keys", "false");
        if (!producer.get("partitioner.class").empty())
            d.set(producer, "partitioner.class", "null");
    }
}
void java_partitioner(Draft& d) {
    for (const auto& producer : d.producers)
        if (producer.client->profile.starts_with("librdkafka") &&
            (d.producers.size() > 1 || producer.get("partitioner") == "random"))
            d.set(producer, "partitioner", "murmur2_random");
}
void one_partition(Draft& d) {
    for (const scenario::Topic* topic : d.topics)
        if (!topic->later && topic->replicas.empty() && topic->grown == 0)
            d.set_key(Owner::topic, topic->name, topic_path(*topic), "partitions", "1",
                      std::to_string(topic->partitions));
}
void no_linger(Draft& d) {
    for (const auto& producer : d.producers)
        if (number_in(producer.get("linger.ms")) > 5) d.lower(producer, "linger.ms", 0);
}
void batching(Draft& d) {
    for (const auto& producer : d.producers) {
        if (producer.get("linger.ms") != "0" && number_in(producer.get("batch.size")) >= 16'384)
            continue;
        d.raise(producer, "batch.size", 16'384);
        d.raise(producer, "linger.ms", 5);
    }
}

// Producing applications

void on_failure(Draft& d, const Draft::Producer& producer, std::string_view value) {
    d.set_behavior(producer, "on.failure", value,
                   word_for(producer.spec->on_failure, {"alarm", "ignore", "stop", "resend"}));
}
void on_restart(Draft& d, const Draft::Producer& producer, std::string_view value) {
    d.set_behavior(producer, "on.restart", value,
                   word_for(producer.spec->on_restart, {"next", "resend", "again"}));
}
void report_failures(Draft& d) {
    for (const auto& producer : d.producers)
        if (producer.spec->on_failure == scenario::OnFailure::ignore)
            on_failure(d, producer, "alarm");
}
void resend_failures(Draft& d) {
    for (const auto& producer : d.producers)
        if (d.had_faults()) on_failure(d, producer, "resend");
}
void resend_on_restart(Draft& d) {
    for (const auto& producer : d.producers)
        if (producer.spec->on_restart == scenario::OnRestart::next &&
            d.had({"crash", "power-loss", "crash-at", "shutdown", "scale"}))
            on_restart(d, producer, "resend");
}
void no_resend(Draft& d) {
    for (const auto& producer : d.producers) {
        if (producer.spec->on_failure == scenario::OnFailure::resend)
            on_failure(d, producer, "alarm");
        on_restart(d, producer, "next");
    }
}
void close_timeout(Draft& d) {
    for (const auto& producer : d.producers)
        if (const auto& timeout = producer.spec->close_timeout)
            d.set_behavior(producer, "close.timeout", "null", scenario::to_string(*timeout));
}
void outbox(Draft& d) {
    for (const auto& producer : d.producers)
        for (const scenario::DatabaseSpec& table : producer.spec->database)
            d.set_key(Owner::application, producer.client->family,
                      client_path(*producer.client) + "database." + path_part(table.topic) + ".",
                      "write", "outbox",
                      word_for(table.write, {"database-first", "queue-first", "outbox"}));
}

// Consumers and groups

void earliest(Draft& d) {
    for (const auto& consumer : d.consumers) d.set(consumer, "auto.offset.reset", "earliest");
}
void no_seek(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (consumer.spec->seek)
            d.set_key(Owner::application, consumer.client->family, client_path(*consumer.client),
                      "seek", "null", "");
}
void use_group(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (consumer.spec->group().empty() && d.had_faults())
            d.set(consumer, "group.id", consumer.client->family);
}
bool had_rebalances(const Draft& d) { return d.outcome.report.counts.rebalances > 1; }
void poll_interval(Draft& d) {
    for (const auto& consumer : d.consumers) {
        const std::int64_t now = number_in(consumer.get("max.poll.interval.ms"));
        const std::int64_t records = number_in(consumer.get("max.poll.records"));
        const bool is_slow = std::ranges::any_of(consumer.process().takes, [&](const auto& takes) {
            return std::max(takes.is.first, takes.is.second).ns / 1'000'000 >=
                   now / std::max<std::int64_t>(records, 1);
        });
        if (consumer.subscribes() && had_rebalances(d) && (now < 300'000 || is_slow))
            d.raise(consumer, "max.poll.interval.ms", now < 300'000 ? 300'000 : 3'600'000);
    }
}
void fewer_poll_records(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (consumer.process().given) d.lower(consumer, "max.poll.records", 1);
}
void long_session(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (consumer.is_classic() && had_rebalances(d) && d.had_faults())
            d.raise(consumer, "session.timeout.ms", 300'000);
}
void short_session(Draft& d) {
    for (const auto& consumer : d.consumers) {
        if (!consumer.is_classic() || !d.had_faults()) continue;
        d.lower(consumer, "session.timeout.ms", 6000);
        d.lower(consumer, "heartbeat.interval.ms", 2000);
    }
}
void initial_delay(Draft& d) {
    if (std::ranges::any_of(d.consumers, &Draft::Consumer::is_classic))
        d.set_brokers("group.initial.rebalance.delay.ms", "0");
}
void static_membership(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (consumer.subscribes() && consumer.get("group.instance.id").empty() &&
            d.had({"crash", "power-loss", "shutdown", "crash-at"}))
            d.set(consumer, "group.instance.id", consumer.client->family);
}
void cooperative(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (consumer.is_classic() && had_rebalances(d) &&
            consumer.get("partition.assignment.strategy") != "cooperative-sticky")
            d.set(consumer, "partition.assignment.strategy",
                  "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
}
void consumer_protocol(Draft& d) {
    for (const auto& consumer : d.consumers) {
        if (!consumer.is_classic() || !had_rebalances(d)) continue;
        d.set(consumer, "group.protocol", "consumer");
        for (const std::string_view key :
             {"session.timeout.ms", "heartbeat.interval.ms", "partition.assignment.strategy"})
            if (consumer.spec->config.contains(key)) d.set(consumer, key, "null");
    }
}
void same_assignor(Draft& d) {
    constexpr std::string_view key = "partition.assignment.strategy";
    for (const auto& consumer : d.consumers) {
        const auto first = std::ranges::find_if(d.scenario.clients, [&](const auto& client) {
            return client.consumer && client.consumer->group() == consumer.spec->group();
        });
        if (!consumer.is_classic() || first == d.scenario.clients.end()) continue;
        if (const auto& spec = first->consumer; spec)
            d.set(consumer, key, in_force(core::ConfigRole::consumer, spec->config, key));
    }
}
void metadata_age(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (d.had({"add-partitions", "create-topic"}))
            d.lower(consumer, "metadata.max.age.ms", 1000);
}
void fetch_wait(Draft& d) {
    for (const auto& consumer : d.consumers) d.lower(consumer, "fetch.min.bytes", 1);
}

// Consuming applications

void set_commit(Draft& d, const Draft::Consumer& consumer, scenario::Commit commit) {
    if (!consumer.can_commit() || consumer.process().commit.when == When::in_transaction) return;
    if (commit.when == When::after && commit.on_refusal == scenario::Commit::OnRefusal::ignore)
        commit.on_refusal = consumer.process().commit.on_refusal;
    d.set_behavior(consumer, "commit", commit_text(commit), commit_text(consumer.process().commit));
    if (consumer.spec->config.contains("enable.auto.commit"))
        d.set(consumer, "enable.auto.commit", "false");
}
void commit_after(Draft& d) {
    for (const auto& consumer : d.consumers) {
        const scenario::Commit& now = consumer.process().commit;
        if (now.when != When::with_output)
            set_commit(d, consumer,
                       {.when = When::after, .every = now.when == When::after ? now.every : 0});
    }
}
void commit_each_record(Draft& d) {
    for (const auto& consumer : d.consumers)
        set_commit(d, consumer, {.when = When::after, .every = 1});
}
void commit_with_output(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (consumer.process().sink && !consumer.spec->seek && consumer.process().fails.empty())
            set_commit(d, consumer, {.when = When::with_output});
}
void rescan(Draft& d) {
    for (const auto& consumer : d.consumers) {
        scenario::Commit commit = consumer.process().commit;
        commit.rescan = true;
        if (commit.when == When::stored) set_commit(d, consumer, commit);
    }
}
void retry_commit(Draft& d) {
    for (const auto& consumer : d.consumers) {
        scenario::Commit commit = consumer.process().commit;
        if (commit.on_refusal != scenario::Commit::OnRefusal::stop) continue;
        commit.on_refusal = scenario::Commit::OnRefusal::retry;
        set_commit(d, consumer, commit);
    }
}
void commit_on_revoke(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (!consumer.process().commits_on_revoke)
            d.set_behavior(consumer, "on.revoke", "commit", "nothing");
}
void inbox(Draft& d) {
    for (const auto& consumer : d.consumers) {
        const std::string& family = consumer.client->family;
        const std::string path = client_path(*consumer.client) + "process.sink.";
        const std::optional<scenario::Sink>& sink = consumer.process().sink;
        if (!sink) {
            if (consumer.process().given)
                d.set_behavior(consumer, "sink", "{sqlite: effects, inbox: insert-first}", "");
            continue;
        }
        d.set_key(Owner::application, family, path, "inbox", "insert-first",
                  word_for(sink->inbox, {"none", "check-first", "insert-first"}));
        if (sink->ttl)
            d.set_key(Owner::application, family, path, "ttl", "null",
                      scenario::to_string(*sink->ttl));
    }
}
void on_error(Draft& d, std::string_view value) {
    for (const auto& consumer : d.consumers)
        if (!consumer.process().fails.empty())
            d.set_behavior(consumer, "on.error", value,
                           word_for(consumer.process().on_error,
                                    {"retry", "skip", "dead-letter", "park-key", "stop"}));
}
void retry_errors(Draft& d) { on_error(d, "retry"); }
void park_key(Draft& d) { on_error(d, "park-key"); }
void set_threads(Draft& d, const Draft::Consumer& consumer, std::int32_t count) {
    const scenario::Process& process = consumer.process();
    if (process.given)
        d.set_behavior(consumer, "threads", threads_text(count, scenario::ThreadsBy::key),
                       threads_text(process.threads, process.threads_by));
}
void workers_by_key(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (consumer.process().threads_by == scenario::ThreadsBy::record)
            set_threads(d, consumer, consumer.process().threads);
}
void one_worker(Draft& d) {
    for (const auto& consumer : d.consumers) set_threads(d, consumer, 1);
}
void more_workers(Draft& d) {
    for (const auto& consumer : d.consumers)
        if (consumer.process().threads < 8 && !consumer.process().takes.empty())
            set_threads(d, consumer, 8);
}

// Retention

bool cluster_sets(const Draft& d, std::string_view prefix) {
    return std::ranges::any_of(d.scenario.cluster.config,
                               [&](const auto& entry) { return entry.first.starts_with(prefix); });
}
void retention(Draft& d) {
    for (const scenario::Topic* topic : d.topics) {
        d.set(*topic, "retention.bytes", "-1");
        if (topic->config.contains("retention.ms") || cluster_sets(d, "log.retention.m") ||
            cluster_sets(d, "log.retention.h") || d.had({"clock.skew", "clock.forward"}))
            d.set(*topic, "retention.ms", "-1");
    }
}
bool sets_timestamps(const Draft& d) {
    return std::ranges::any_of(d.scenario.clients, [](const scenario::Client& client) {
        return client.producer && std::ranges::any_of(client.producer->send, [](const auto& send) {
                   return send.timestamp || send.timestamp_shift != core::Duration{};
               });
    });
}
void log_append_time(Draft& d) {
    for (const scenario::Topic* topic : d.topics)
        if (d.had({"clock.skew", "clock.drift"}) || sets_timestamps(d))
            d.set(*topic, "message.timestamp.type", "LogAppendTime");
}
void no_compaction(Draft& d) {
    for (const scenario::Topic* topic : d.topics) d.set(*topic, "cleanup.policy", "delete");
}
void tombstone_retention(Draft& d) {
    for (const scenario::Topic* topic : d.topics)
        if (d.get(*topic, "cleanup.policy").contains("compact") &&
            number_in(d.get(*topic, "delete.retention.ms")) < 604'800'000)
            d.set(*topic, "delete.retention.ms", "604800000");
}
void offsets_retention(Draft& d) {
    if (number_in(d.broker("offsets.retention.minutes")) < 10'080)
        d.set_brokers("offsets.retention.minutes", "10080");
}

// Any client

template <class Write>
void for_each_client(const Draft& d, const Write& write) {
    for (const auto& producer : d.producers) write(*producer.client);
    for (const auto& consumer : d.consumers) write(*consumer.client);
}
void no_quota(Draft& d) {
    for_each_client(d, [&](const scenario::Client& client) {
        if (client.quota != scenario::Quota{})
            d.set_key(Owner::application, client.family, client_path(client), "quota", "null", "");
    });
}
/// Only where the old library behaves differently: its other defaults have rows of their own.
void current_client(Draft& d) {
    for_each_client(d, [&](const scenario::Client& client) {
        if (client.profile == "librdkafka-1.8" && client.producer)
            d.set_key(Owner::application, client.family, client_path(client), "profile",
                      "librdkafka-2.0", client.profile);
    });
}

// clang-format off
constexpr ChangeRow table_rows[] = {
    {"acks-all", acks_all, {.loss = 9, .unheard = 6, .key_order = 2}},
    {"min-isr", min_isr, {.loss = 7}},
    {"replication-factor", replication_factor,
     {.loss = 6, .failure = 6, .slow_write = 8, .slow_read = 4}},
    {"clean-election", clean_election, {.loss = 8}},
    {"flush", flush, {.loss = 7}},
    {"min-isr-1", min_isr_1, {.failure = 3, .slow_write = 4}},
    {"unclean-election", unclean_election, {.failure = 1, .slow_write = 2}},
    {"broker-session", broker_session, {.failure = 3, .slow_write = 7, .slow_read = 3}},
    {"replica-lag", replica_lag, {.failure = 3, .slow_write = 6}},
    {"kafka-fixes", kafka_fixes, {9, 9, 9, 9, 9, 9, 9, 9, 9, 9, 9, 9}},
    {"current-client", current_client, {.loss = 6, .duplicate = 3, .log_order = 3}},

    {"idempotence", idempotence, {.duplicate = 9, .log_order = 9}},
    {"one-in-flight", one_in_flight, {.duplicate = 2, .log_order = 8, .failure = 2}},
    {"retries", retries, {.unheard = 7, .duplicate = 3, .failure = 9}},
    {"delivery-timeout", delivery_timeout,
     {.unheard = 4, .duplicate = 4, .log_order = 4, .failure = 7}},
    {"request-timeout", request_timeout, {.failure = 2, .slow_write = 7, .slow_read = 3}},
    {"max-block", max_block, {.failure = 5}},
    {"buffer-memory", buffer_memory, {.failure = 8, .slow_write = 3}},
    {"request-size", request_size, {.unheard = 7, .failure = 9}},
    {"message-size", message_size, {.loss = 8, .unheard = 7, .failure = 9, .slow_write = 9}},
    {"segment-size", segment_size, {.loss = 8, .unheard = 7, .failure = 9, .slow_write = 9}},
    {"producer-expiration", producer_expiration, {.duplicate = 9, .log_order = 6}},
    {"keyed-partitioner", keyed_partitioner, {.key_order = 9}},
    {"java-partitioner", java_partitioner, {.key_order = 8}},
    {"one-partition", one_partition, {.key_order = 3}},
    {"no-linger", no_linger, {.unheard = 2, .slow_write = 5}},
    {"batching", batching, {.slow_write = 5}},

    {"report-failures", report_failures, {.unheard = 9}},
    {"resend-failures", resend_failures, {.ghost = 5, .failure = 4}},
    {"resend-on-restart", resend_on_restart, {.unheard = 8, .ghost = 4}},
    {"no-resend", no_resend, {.duplicate = 8, .log_order = 8}},
    {"close-timeout", close_timeout, {.unheard = 8, .failure = 9}},
    {"outbox", outbox, {.unheard = 6, .ghost = 9}},

    {"earliest", earliest, {.skip = 9, .slow_read = 1}},
    {"no-seek", no_seek, {.skip = 9, .redelivery = 9}},
    {"use-group", use_group, {.skip = 4, .redelivery = 6}},
    {"poll-interval", poll_interval,
     {.unprocessed = 3, .redelivery = 6, .key_order = 3, .slow_read = 4}},
    {"fewer-poll-records", fewer_poll_records, {.unprocessed = 2, .redelivery = 4, .slow_read = 2}},
    {"long-session", long_session, {.redelivery = 4, .key_order = 2}},
    {"short-session", short_session, {.slow_read = 7}},
    {"initial-delay", initial_delay, {.skip = 1, .slow_read = 6}},
    {"static-membership", static_membership, {.redelivery = 2, .slow_read = 8}},
    {"cooperative", cooperative, {.redelivery = 2, .slow_read = 6}},
    {"consumer-protocol", consumer_protocol, {.slow_read = 5}},
    {"same-assignor", same_assignor, {.slow_read = 9}},
    {"metadata-age", metadata_age, {.skip = 5, .slow_read = 8}},
    {"consumer-request-timeout", consumer_request_timeout, {.slow_read = 6}},
    {"fetch-wait", fetch_wait, {.slow_read = 5}},

    {"commit-after", commit_after, {.skip = 6, .unprocessed = 8, .redelivery = 7, .key_order = 5}},
    {"commit-each-record", commit_each_record, {.unprocessed = 3, .redelivery = 6}},
    {"commit-with-output", commit_with_output, {.unprocessed = 5, .redelivery = 5}},
    {"retry-commit", retry_commit, {.redelivery = 9, .slow_read = 9}},
    {"commit-on-revoke", commit_on_revoke, {.redelivery = 8}},
    {"rescan", rescan, {.unprocessed = 9}},
    {"inbox", inbox, {.repeated_effect = 9}},
    {"retry-errors", retry_errors, {.unprocessed = 9, .key_order = 8, .slow_read = 3}},
    {"park-key", park_key, {.unprocessed = 4, .key_order = 6, .slow_read = 7}},
    {"workers-by-key", workers_by_key, {.key_order = 9}},
    {"one-worker", one_worker, {.unprocessed = 3, .key_order = 6}},
    {"more-workers", more_workers, {.slow_read = 4}},

    {"retention", retention, {.loss = 3, .skip = 8, .duplicate = 2}},
    {"log-append-time", log_append_time, {.skip = 9, .failure = 9}},
    {"no-compaction", no_compaction, {.loss = 7, .skip = 5, .unheard = 7, .failure = 9}},
    {"tombstone-retention", tombstone_retention, {.skip = 7}},
    {"offsets-retention", offsets_retention, {.skip = 9, .redelivery = 9}},
    {"no-quota", no_quota, {.failure = 7, .slow_write = 8, .slow_read = 8}},
};

constexpr ChangeCombination table_combinations[] = {
    {{"acks-all", "min-isr"}, {.loss = 9}},
    {{"acks-all", "min-isr", "clean-election"}, {.loss = 7}},
    {{"replication-factor", "acks-all", "min-isr"}, {.loss = 8}},
    {{"acks-all", "flush"}, {.loss = 5}},
    {{"idempotence", "no-resend"}, {.duplicate = 7, .log_order = 7}},
    {{"idempotence", "inbox"}, {.repeated_effect = 3}},
    {{"in-transaction", "read-committed"}, {.duplicate = 8, .repeated_effect = 8}},
    {{"retries", "delivery-timeout"}, {.failure = 6}},
    {{"broker-session", "request-timeout"}, {.slow_write = 6}},
    {{"broker-session", "connect-timeout"}, {.slow_write = 4}},
    {{"replication-factor", "broker-session"}, {.failure = 2, .slow_write = 6}},
    {{"delivery-timeout", "max-block"}, {.failure = 4}},
    {{"request-size", "message-size", "segment-size"}, {.failure = 8}},
    {{"report-failures", "resend-on-restart"}, {.unheard = 7}},
    {{"earliest", "retention"}, {.skip = 7}},
    {{"earliest", "commit-after"}, {.skip = 6}},
    {{"commit-after", "retry-errors"}, {.unprocessed = 7}},
    {{"keyed-partitioner", "workers-by-key"}, {.key_order = 7}},
    {{"any-partition", "keyed-partitioner"}, {.key_order = 6}},
{{"any-partition", "java-partitioner"}, {.key_order = 6}},
{{"one-partition", "one-worker"}, {.key_order = 2}},
};
// clang-format on

}  // namespace

std::span<const ChangeRow> general_rows() { return table_rows; }
std::span<const ChangeCombination> change_combinations() { return table_combinations; }

}  // namespace brokerscope::sim::cause
