#include "sim/search/generate/ordinary_scenario.h"

#include "sim/search/generate/cast.h"
#include "sim/search/generate/flow_entries.h"
#include "sim/search/generate/ordinary_placement.h"
#include "sim/search/generate/ordinary_quorum.h"
#include "sim/search/generate/ordinary_share_groups.h"
#include "sim/search/generate/ordinary_transactions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

class Author {
public:
    explicit Author(std::uint64_t seed)
        : seed_(seed),
          dice_(seed),
          transactions_(seed, cast_),
          quorum_(seed, cast_),
          placement_(seed, cast_) {}

    std::string text() {
        std::string cluster = write_cluster();
        std::string clients = write_clients();
        std::string faults =
            placement_.write_faults(quorum_.write_faults(ordinary_faults(cast_, dice_)));
        add_share_group(seed_, cast_, cluster, clients, faults);
        // Rare, because the run then lasts more than half an hour of virtual time. A reset to a
        // time cannot be combined with it.
        if (dice_.between(1, 400) == 1 && !faults.contains("reset-offsets"))
            faults = fmt::format(
                "{}  - {{at: 2min, do: {{clock.forward: {{by: 8d, over: 31min}}}}}}\n"
                "duration: 40min\n",
                faults.empty() ? "faults:\n" : faults);
        return fmt::format(
            "scenario: random-{0}\ntitle: Ordinary scenario {0}\nseed: {0}\n"
            "{1}{2}{3}expect: {{guarantee: none}}\n",
            seed_, cluster, clients, faults);
    }

private:
    std::string write_cluster() {
        cast_.brokers = dice_.chance(55) ? 3 : dice_.between(1, 5);
        FlowEntries config = broker_settings();
        std::string text =
            fmt::format("cluster:\n  brokers: {}\n", placement_.write_brokers(config));
        add_log_dirs(config);
        text += transactions_.write_cluster(config);
        text += quorum_.write_cluster(config);
        if (!config.empty()) text += fmt::format("  config: {}\n", config.text());
        static constexpr std::string_view disks[] = {"hdd", "nvme", "memory", "none"};
        if (dice_.chance(20)) text += fmt::format("  disk: {}\n", dice_.pick(disks));
        if (dice_.chance(5)) text += "  cpu: none\n";
        static constexpr std::string_view latencies[] = {"2ms", "uniform(1ms, 20ms)",
                                                         "lognormal(p50=1ms, p99=50ms)", "40ms"};
        if (dice_.chance(25)) {
            text += fmt::format("  network: {{latency: \"{}\"}}\n", dice_.pick(latencies));
            round_trip_ = 200;
        }
        text += "  topics:\n";
        static constexpr std::string_view names[] = {"orders", "payments", "mails"};
        const std::int64_t count = std::max<std::int64_t>(1, dice_.between(-1, 3));
        for (std::int64_t i = 0; i < count; ++i)
            text += write_topic(std::string(names[static_cast<std::size_t>(i)]));
        return text + transactions_.write_topic();
    }

    FlowEntries broker_settings() {
        FlowEntries config;
        if (cast_.brokers >= 2 && dice_.chance(45)) config.add("min.insync.replicas: 2");
        static constexpr std::string_view others[] = {
            "unclean.leader.election.enable: true",
            "replica.fetch.max.bytes: 200",
            "log.index.interval.bytes: 100",
            "auto.leader.rebalance.enable: false",
            "log.flush.interval.messages: 1",
            "log.segment.bytes: 2KiB",
            "message.max.bytes: 1000B",
            "log.message.timestamp.type: LogAppendTime",
            "log.segment.bytes: 2KiB, log.retention.bytes: 4KiB, log.initial.task.delay.ms: 0, "
            "log.retention.check.interval.ms: 500",
            "log.roll.ms: 1000, log.retention.ms: 3000, log.segment.delete.delay.ms: 1000, "
            "log.initial.task.delay.ms: 0, log.retention.check.interval.ms: 500",
            "offsets.topic.segment.bytes: 1KiB, log.cleaner.backoff.ms: 500, "
            "log.cleaner.min.cleanable.ratio: 0.1",
            "compression.type: zstd",
            "log.flush.scheduler.interval.ms: 500, log.initial.task.delay.ms: 0",
            "log.roll.ms: 1000, log.roll.jitter.ms: 900",
            "num.io.threads: 1",
            "controlled.shutdown.enable: false",
            "auto.create.topics.enable: false"};
        if (dice_.chance(30)) config.add(limited(dice_.pick(others)));
        cast_.flushes_every_append = config.has("log.flush.interval.messages");
        add_timeouts(config);
        // The default of 50 partitions makes a run several times as expensive.
        if (dice_.chance(90))
            config.add(fmt::format("offsets.topic.num.partitions: {}", dice_.between(1, 3)));
        return config;
    }

    /// With short timeouts, failures are detected while the clients are still busy.
    void add_timeouts(FlowEntries& config) {
        if (dice_.chance(55)) {
            cast_.broker_session_timeout = dice_.between(2, 3) * 1'000;
            config.add(fmt::format("broker.session.timeout.ms: {}", cast_.broker_session_timeout));
            config.add("broker.heartbeat.interval.ms: 500");
        }
        if (dice_.chance(60)) {
            cast_.replica_lag_time = dice_.pick(std::vector<std::int64_t>{1'000, 1'000, 5'000});
            config.add(fmt::format("replica.lag.time.max.ms: {}", cast_.replica_lag_time));
        }
        if (dice_.chance(50)) {
            rebalance_delay_ = 0;
            config.add("group.initial.rebalance.delay.ms: 0");
        }
    }

    void add_log_dirs(FlowEntries& config) {
        Dice dice(seed_, "log.dirs");
        if (!dice.chance(12)) return;
        cast_.log_dirs = dice.between(2, 3);
        config.add(cast_.log_dirs == 2 ? "log.dirs: \"/data/1,/data/2\""
                                       : "log.dirs: \"/data/1,/data/2,/data/3\"");
        // Else a broker halts without the first.
        if (dice.chance(60)) config.add("metadata.log.dir: /meta");
    }

    /// Notes whether a setting makes some batches too large.
    std::string limited(std::string setting) {
        has_small_limit_ |= setting.ends_with("1000B") || setting.contains("segment.bytes");
        return setting;
    }

    std::string write_topic(std::string name) {
        const std::int64_t most = std::min<std::int64_t>(3, cast_.brokers);
        Cast::Topic topic{std::move(name), dice_.between(1, 4), most};
        if (dice_.chance(20)) topic.replicas = dice_.between(1, most);
        FlowEntries own;
        if (topic.partitions > 1) own.add(fmt::format("partitions: {}", topic.partitions));
        if (topic.replicas > 1) own.add(fmt::format("replication.factor: {}", topic.replicas));
        if (dice_.chance(75)) own.add(write_assignment(topic));
        static constexpr std::string_view configs[] = {"min.insync.replicas: 1",
                                                       "min.insync.replicas: 2",
                                                       "unclean.leader.election.enable: true",
                                                       "max.message.bytes: 1000B",
                                                       "segment.bytes: 1KiB",
                                                       "cleanup.policy: compact, segment.bytes: "
                                                       "500B, min.cleanable.dirty.ratio: 0.1",
                                                       "compression.type: gzip",
                                                       "compression.type: uncompressed",
                                                       "flush.messages: 1"};
        if (dice_.chance(12)) own.add(fmt::format("config: {{{}}}", limited(dice_.pick(configs))));
        topic.is_compacted = own.has("compact");
        cast_.topics.push_back(topic);
        return fmt::format("    {}: {}\n", topic.name, own.text());
    }

    /// Round-robin from a random broker, as the controller would assign them.
    std::string write_assignment(Cast::Topic& topic) {
        const std::int64_t first = dice_.between(0, cast_.brokers - 1);
        std::vector<std::string> lists;
        for (std::int64_t partition = 0; partition < topic.partitions; ++partition) {
            std::vector<std::int64_t>& replicas = topic.assignment.emplace_back();
            for (std::int64_t rank = 0; rank < topic.replicas; ++rank)
                replicas.push_back(1 + (first + partition + rank) % cast_.brokers);
            lists.push_back(fmt::format("[{}]", fmt::join(replicas, ", ")));
        }
        return fmt::format("replicas: [{}]", fmt::join(lists, ", "));
    }

    std::string write_clients() {
        std::string text = "clients:\n";
        static constexpr std::string_view senders[] = {"shop", "web", "app"};
        const std::int64_t sending = std::max<std::int64_t>(1, dice_.between(-2, 3));
        for (std::int64_t i = 0; i < sending; ++i)
            text += write_sender(std::string(senders[static_cast<std::size_t>(i)]));
        static constexpr std::string_view readers[] = {"billing", "mailer", "stats"};
        const std::int64_t reading =
            dice_.chance(85) ? std::max<std::int64_t>(1, dice_.between(-1, 3)) : 0;
        for (std::int64_t i = 0; i < reading; ++i)
            text += write_reader(std::string(readers[static_cast<std::size_t>(i)]));
        return text + transactions_.write_pipeline();
    }

    std::string write_profile() {
        static constexpr std::string_view profiles[] = {"java-3.0", "librdkafka-2.0",
                                                        "librdkafka-1.8"};
        return dice_.chance(15) ? fmt::format("    profile: {}\n", dice_.pick(profiles)) : "";
    }

    /// An instance or several of the next client, whose name is put among the cast.
    std::string write_instances(Cast::Client& client, std::int64_t percent, std::int64_t most) {
        if (!dice_.chance(percent)) return "";
        client.instances = dice_.between(2, most);
        return fmt::format("    instances: {}\n", client.instances);
    }

    std::string write_sender(std::string name) {
        Cast::Client client{.family = std::move(name), .sends = true};
        std::string text = fmt::format("  {}:\n", client.family);
        const std::string profile = write_profile();
        text += profile;
        text += write_instances(client, 10, 3);
        FlowEntries config = producer_settings();
        transactions_.add_to_producer(client, config);
        if (!config.empty()) text += fmt::format("    producer: {}\n", config.text());
        client.gets_responses = !config.has("acks: 0");
        client.is_idempotent = profile.empty() && client.gets_responses && !config.has("acks: 1") &&
                               !config.has("idempotence: false") && !config.has("retries: 0");
        const std::int64_t entries = dice_.chance(15) ? 2 : 1;
        if (entries == 1) {
            text += fmt::format("    send: {}\n", write_send(client));
        } else {
            text += "    send:\n";
            for (std::int64_t i = 0; i < entries; ++i)
                text += fmt::format("      - {}\n", write_send(client));
        }
        if (dice_.chance(18) && client.transactional_id.empty()) text += write_database(client);
        static constexpr std::string_view failures[] = {"alarm", "ignore", "stop", "resend"};
        if (dice_.chance(20)) {
            const std::string way = dice_.pick(failures);
            const bool is_endless = has_small_limit_ && way == "resend";
            text += fmt::format("    on.failure: {}\n", is_endless ? std::string("alarm") : way);
        }
        static constexpr std::string_view restarts[] = {"next", "resend", "again"};
        if (dice_.chance(15)) text += fmt::format("    on.restart: {}\n", dice_.pick(restarts));
        cast_.clients.push_back(std::move(client));
        return text;
    }

    /// A row for each record of the client's last `send` entry.
    std::string write_database(Cast::Client& client) {
        static constexpr std::string_view ways[] = {
            "write: outbox", "write: outbox, relay.every: 20ms", "write: outbox, relay.every: 1s",
            "write: database-first", "write: queue-first"};
        const Cast::Flow& flow = cast_.flows.back();
        FlowEntries table;
        const std::string way = dice_.pick(ways);
        // A relay would resend a rejected record until the run is given up.
        if (way.contains("outbox") && (has_small_limit_ || !flow.is_accepted)) return "";
        table.add(way);
        if (client.instances == 1 && dice_.chance(20))
            table.add(fmt::format("rollback: [{}/{}]", client.family,
                                  dice_.between(1, std::min<std::int64_t>(flow.records, 9))));
        client.has_database = true;
        // The relay, or the wait for each row, puts more records into each request.
        for (Cast::Flow& own : cast_.flows)
            if (own.client == flow.client)
                own.requests = std::min(own.requests, 1 + (own.end - own.start) / 1'200);
        return fmt::format("    database: {{{}: {}}}\n", cast_.topics[flow.topic].name,
                           table.text());
    }

    FlowEntries producer_settings() {
        FlowEntries config;
        static constexpr std::string_view acks[] = {"acks: all", "acks: all", "acks: 1", "acks: 1",
                                                    "acks: 0"};
        static constexpr std::string_view others[] = {
            "enable.idempotence: false",
            "linger.ms: 0",
            "linger.ms: 50",
            "batch.size: 200B",
            "retries: 0",
            "retries: 2",
            "linger.ms: 0, batch.size: 50B",
            "enable.idempotence: false, max.in.flight.requests.per.connection: 1",
            "max.in.flight.requests.per.connection: 1",
            "compression.type: lz4",
            "compression.type: gzip",
            "compression.type: zstd",
            "compression.type: snappy",
            "request.timeout.ms: 1000, delivery.timeout.ms: 5000",
            "delivery.timeout.ms: 40s",
            "max.block.ms: 2000",
            "buffer.memory: 32KiB",
            "metadata.max.age.ms: 2000",
            "retry.backoff.ms: 10",
            "partitioner.ignore.keys: true"};
        if (dice_.chance(40)) config.add(dice_.pick(acks));
        if (dice_.chance(50)) {
            const std::string other = dice_.pick(others);
            if (!has_small_limit_ || !other.contains("delivery.timeout.ms")) config.add(other);
        }
        // A batch that is too large is cut to batch.size and refused again, as fast as the network
        // goes, until its time is up (KAFKA-8350). Two seconds of that show all that two minutes
        // would.
        if (has_small_limit_) config.add("request.timeout.ms: 1000, delivery.timeout.ms: 2000");
        return config;
    }

    std::string write_send(Cast::Client& client) {
        const bool is_main = cast_.flows.empty();
        Cast::Flow flow{.client = cast_.clients.size(), .topic = any_topic()};
        const Cast::Topic& topic = cast_.topics[flow.topic];
        FlowEntries send;
        send.add("topic: " + topic.name);
        add_pace(send, flow, is_main);
        client.records += flow.records;
        add_routing(send, flow, is_main);
        static constexpr std::string_view values[] = {"value: \"order {n}\"", "size: 100B",
                                                      "size: 2KiB"};
        if (dice_.chance(60)) {
            const std::string value = dice_.pick(values);
            const bool is_too_large = has_small_limit_ && value.ends_with("KiB");
            if (!is_too_large || !is_main) send.add(value);
            flow.is_accepted = !is_too_large || is_main;
        }
        if (topic.is_compacted && !send.has("key:")) flow.is_accepted = false;
        if (dice_.chance(10)) send.add("wait: true");
        transactions_.add_to_send(client, flow, send);
        cast_.flows.push_back(flow);
        return send.text();
    }

    std::size_t any_topic() {
        return static_cast<std::size_t>(dice_.between(0, std::ssize(cast_.topics) - 1));
    }

    /// The main flow usually lasts for several seconds, so that it continues through a failover.
    void add_pace(FlowEntries& send, Cast::Flow& flow, bool is_main) {
        std::int64_t interval = 0;
        if (is_main && dice_.chance(70)) {
            interval = dice_.pick(std::vector<std::int64_t>{20, 50, 100, 100, 200, 500});
            flow.records = std::min<std::int64_t>(dice_.between(3'000, 16'000) / interval, 160);
        } else {
            interval = dice_.pick(std::vector<std::int64_t>{0, 1, 1, 2, 10, 50, 100, 1'000});
            const bool is_long = interval < 50 && dice_.chance(30);
            flow.records = is_long ? dice_.between(60, 400) : dice_.between(1, 60);
        }
        send.add(fmt::format("count: {}", flow.records));
        if (interval > 0)
            send.add(interval == 2 ? "rate: 500/s" : fmt::format("every: {}ms", interval));
        if (dice_.chance(40)) {
            flow.start = dice_.pick(std::vector<std::int64_t>{200, 1'000, 5'000});
            send.add(fmt::format("start: {}ms", flow.start));
        }
        flow.end = flow.start + (flow.records - 1) * interval;
        const std::int64_t rounds = (flow.end - flow.start) / round_trip_;
        flow.requests = std::max<std::int64_t>(1, std::min(flow.records, rounds) * 3 / 4);
    }

    /// A key, an explicit partition or neither.
    void add_routing(FlowEntries& send, Cast::Flow& flow, bool is_main) {
        const Cast::Topic& topic = cast_.topics[flow.topic];
        static constexpr std::string_view keys[] = {"key: \"customer-{n % 12}\"", "key: \"{n}\"",
                                                    "key: \"customer-{n % 12}\"", "key: all"};
        flow.partition = dice_.between(0, topic.partitions - 1);
        if (dice_.chance(60) || (is_main && topic.is_compacted)) send.add(dice_.pick(keys));
        const bool is_spread = send.has("{n") && flow.records >= 20;
        const bool is_pinned = dice_.chance(is_main && !is_spread ? 65 : 5);
        if (is_pinned) send.add(fmt::format("partition: {}", flow.partition));
        if (is_pinned || topic.partitions == 1)
            flow.records_there = flow.records;
        else if (is_spread)
            flow.records_there = flow.records / (2 * topic.partitions);
    }

    std::string write_reader(std::string name) {
        Cast::Client client{.family = std::move(name)};
        std::string text = fmt::format("  {}:\n", client.family);
        text += write_profile();
        client.subscribes = dice_.chance(80);
        if (client.subscribes || dice_.chance(50)) client.group = client.family;
        const bool commits_itself = !client.group.empty() && dice_.chance(35);
        if (client.subscribes) text += write_instances(client, 45, 4);
        FlowEntries config = consumer_settings(client, commits_itself);
        placement_.add_to_consumer(config);
        transactions_.add_to_consumer(config);
        if (!config.empty()) text += fmt::format("    consumer: {}\n", config.text());
        client.uses_consumer_protocol = config.has("group.protocol");
        if (config.has("session.timeout.ms: 6000")) client.session_timeout = 6'000;
        if (config.has("session.timeout.ms: 10s")) client.session_timeout = 10'000;
        if (client.subscribes)
            client.ready = 500 + (client.uses_consumer_protocol ? 5'000 : rebalance_delay_);
        text += write_source(client, config.has("earliest"));
        client.processes = dice_.chance(85);
        const std::string process = client.processes ? write_process(client, commits_itself) : "";
        client.commits =
            !client.group.empty() && !process.contains("never") && !process.contains("with-output");
        cast_.clients.push_back(std::move(client));
        return text + process;
    }

    /// What a consumer subscribes to or is assigned; usually the topic of the main flow.
    std::string write_source(Cast::Client& client, bool reads_from_start) {
        client.topic = dice_.chance(70) ? cast_.flows.front().topic : any_topic();
        const Cast::Topic& topic = cast_.topics[client.topic];
        const std::int64_t count =
            client.subscribes ? topic.partitions : dice_.between(1, topic.partitions);
        for (const Cast::Flow& flow : cast_.flows) {
            if (flow.topic != client.topic || !flow.is_accepted) continue;
            const std::int64_t records = count == topic.partitions ? flow.records
                                         : flow.partition < count  ? flow.records_there
                                                                   : 0;
            const bool is_in_time = reads_from_start || client.ready + 500 < flow.start;
            const bool is_mostly_in_time = 2 * (client.ready + 500) < flow.start + flow.end;
            client.receives += is_in_time ? records : is_mostly_in_time ? records / 3 : 0;
        }
        if (!client.subscribes) {
            std::vector<std::string> partitions;
            partitions.reserve(static_cast<std::size_t>(count));
            for (std::int64_t i = 0; i < count; ++i)
                partitions.push_back(fmt::format("{}/{}", topic.name, i));
            return fmt::format("    assign: [{}]\n", fmt::join(partitions, ", "));
        }
        if (cast_.topics.size() == 1 || !dice_.chance(20))
            return fmt::format("    subscribe: {}\n", topic.name);
        return fmt::format("    subscribe: [{}, {}]\n", topic.name,
                           cast_.topics[(client.topic + 1) % cast_.topics.size()].name);
    }

    FlowEntries consumer_settings(const Cast::Client& client, bool commits_itself) {
        FlowEntries config;
        if (!client.group.empty()) config.add("group.id: " + client.group);
        if (dice_.chance(75))
            config.add("auto.offset.reset: earliest");
        else if (dice_.chance(30))
            config.add("auto.offset.reset: latest");
        static constexpr std::string_view any[] = {"max.poll.records: 1",
                                                   "max.poll.records: 10",
                                                   "fetch.min.bytes: 1KiB",
                                                   "fetch.max.wait.ms: 50",
                                                   "max.partition.fetch.bytes: 1KiB",
                                                   "check.crcs: false",
                                                   "metadata.max.age.ms: 2000"};
        if (dice_.chance(30)) config.add(dice_.pick(any));
        static constexpr std::string_view group[] = {
            "group.protocol: consumer",
            "group.protocol: consumer",
            "partition.assignment.strategy: cooperative-sticky",
            "partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 10s",
            "partition.assignment.strategy: sticky",
            "session.timeout.ms: 6000, heartbeat.interval.ms: 1000",
            "session.timeout.ms: 10s",
            "max.poll.interval.ms: 5000",
            "group.instance.id: desk"};
        if (!client.group.empty() && dice_.chance(60)) config.add(dice_.pick(group));
        if (commits_itself && dice_.chance(30)) config.add("auto.commit.interval.ms: 1000");
        return config;
    }

    std::string write_process(const Cast::Client& client, bool commits_itself) {
        FlowEntries process;
        static constexpr std::string_view times[] = {
            "takes: 1ms",   "takes: 5ms",  "takes: 20ms", "takes: \"uniform(1ms, 50ms)\"",
            "takes: 100ms", "takes: 500ms"};
        if (dice_.chance(75)) process.add(dice_.pick(times));
        static constexpr std::string_view threads[] = {"threads: 4", "threads: {count: 4, by: key}",
                                                       "threads: {count: 2, by: partition}"};
        if (dice_.chance(15)) process.add(dice_.pick(threads));
        if (dice_.chance(60)) process.add("effect: charge");
        bool has_sink = false;
        static constexpr std::string_view sinks[] = {
            "sink: {sqlite: payments}", "sink: {sqlite: payments, inbox: insert-first}",
            "sink: {sqlite: payments, inbox: insert-first}",
            "sink: {sqlite: payments, inbox: insert-first, ttl: 2s}",
            "sink: {sqlite: payments, inbox: check-first}"};
        if (dice_.chance(30)) {
            // Clients that name the same database would share its inbox.
            std::string sink = dice_.pick(sinks);
            process.add(sink.insert(sink.find("payments"), client.family + "-"));
            has_sink = true;
        }
        if (dice_.chance(10)) process.add(write_failure());
        if (!client.group.empty() && !commits_itself) process.add(write_commit(has_sink));
        if (process.empty()) process.add("takes: 1ms");
        return fmt::format("    process: {}\n", process.text());
    }

    std::string write_failure() {
        static constexpr std::string_view ways[] = {"retry", "skip", "park-key"};
        const auto senders = std::ranges::count_if(cast_.clients, &Cast::Client::sends);
        const Cast::Client& sender = cast_.clients[static_cast<std::size_t>(
            dice_.between(0, static_cast<std::int64_t>(senders) - 1))];
        const std::string who = sender.instances > 1 ? sender.family + "-1" : sender.family;
        const std::int64_t record = dice_.between(1, std::min<std::int64_t>(sender.records, 9));
        const std::string way = dice_.pick(ways);
        const std::int64_t until = dice_.between(2, 20);
        return fmt::format("fails: [{{record: {}/{}, until: {}s}}], on.error: {}", who, record,
                           until, way);
    }

    std::string write_commit(bool has_sink) {
        static constexpr std::string_view ways[] = {"after",
                                                    "after",
                                                    "after",
                                                    "before",
                                                    "{when: after, every: record}",
                                                    "{when: after, every: 5}",
                                                    "{when: after, async: true}",
                                                    "{when: before, every: record}",
                                                    "{when: after, upto: highest}",
                                                    "never"};
        static constexpr std::string_view stored[] = {"stored", "{when: stored, rescan: true}",
                                                      "with-output"};
        return "commit: " + (has_sink && dice_.chance(30) ? dice_.pick(stored) : dice_.pick(ways));
    }

    std::uint64_t seed_;
    Dice dice_;
    Cast cast_;
    OrdinaryTransactions transactions_;
    OrdinaryQuorum quorum_;
    OrdinaryPlacement placement_;
    std::int64_t round_trip_ = 60;          ///< ms; an upper bound, including linger.ms
    std::int64_t rebalance_delay_ = 3'000;  ///< ms
    bool has_small_limit_ = false;          ///< a broker or a topic refuses ordinary batches
};

}  // namespace

std::string ordinary_scenario(std::uint64_t seed) { return Author(seed).text(); }

}  // namespace brokerscope::sim
