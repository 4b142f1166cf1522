#include "sim/search/generate/ordinary_transactions.h"

#include "sim/search/generate/aim.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

OrdinaryTransactions::OrdinaryTransactions(std::uint64_t seed, Cast& cast)
    : dice_(seed, "transactions"),
      cast_(cast),
      is_used_(dice_.chance(25)),
      has_pipeline_(is_used_ && dice_.chance(45)) {}

std::string OrdinaryTransactions::write_cluster(FlowEntries& config) {
    if (!is_used_) return "";
    config.add(fmt::format("transaction.state.log.num.partitions: {}", dice_.between(1, 3)));
    static constexpr std::string_view others[] = {
        "transaction.abort.timed.out.transaction.cleanup.interval.ms: 500",
        "transaction.abort.timed.out.transaction.cleanup.interval.ms: 500",
        "transaction.state.log.min.isr: 1", "transaction.state.log.segment.bytes: 2KiB",
        ("transactional.id.expiration.ms: 3000, "
         "transaction.remove.expired.transaction.cleanup.interval.ms: 1000")};
    if (dice_.chance(40)) config.add(dice_.pick(others));
    if (dice_.chance(75)) return dice_.chance(25) ? "  version: \"4.2\"\n" : "";
    if (dice_.chance(15)) config.add("transaction.partition.verification.enable: false");
    return "  features: {transaction.version: 1}\n";
}

std::string OrdinaryTransactions::write_topic() const {
    if (!has_pipeline_) return "";
    return fmt::format("    results: {{partitions: 2, replication.factor: {}}}\n",
                       std::min<std::int64_t>(3, cast_.brokers));
}

void OrdinaryTransactions::add_timeouts(FlowEntries& config) {
    if (dice_.chance(35))
        config.add(fmt::format("transaction.timeout.ms: {}", dice_.between(2, 8) * 1'000));
    if (dice_.chance(30) && !config.has("timeout.ms: 1000") && !config.has("delivery"))
        config.add("request.timeout.ms: 1500");
}

void OrdinaryTransactions::add_to_producer(Cast::Client& client, FlowEntries& config) {
    const bool is_idempotent = !config.has("acks: 0") && !config.has("acks: 1") &&
                               !config.has("idempotence") && !config.has("retries: 0");
    if (!is_used_ || !is_idempotent || !dice_.chance(has_pipeline_ ? 60 : 95)) return;
    client.transactional_id = client.family + "-tx";
    config.add("transactional.id: " + client.transactional_id);
    add_timeouts(config);
}

void OrdinaryTransactions::add_to_send(Cast::Client& client, const Cast::Flow& flow,
                                       FlowEntries& send) {
    if (client.transactional_id.empty()) return;
    const std::int64_t records = dice_.pick(std::vector<std::int64_t>{0, 1, 2, 3, 5, 10, 50});
    const std::int64_t count = records == 0 ? 1 : (flow.records + records - 1) / records;
    client.transactions += count;
    FlowEntries rule;
    if (records > 0) rule.add(fmt::format("records: {}", records));
    if (dice_.chance(30)) rule.add(fmt::format("abort: {}", dice_.between(1, count)));
    if (dice_.chance(5)) rule.add("end: never");
    if (!rule.empty()) send.add("transaction: " + rule.text());
}

void OrdinaryTransactions::add_to_consumer(FlowEntries& config) {
    if (is_used_ && dice_.chance(80)) config.add("isolation.level: read_committed");
}

std::string OrdinaryTransactions::write_process() {
    static constexpr std::string_view commits[] = {"in-transaction",
                                                   "in-transaction",
                                                   "in-transaction",
                                                   "in-transaction",
                                                   "{when: in-transaction, every: 3}",
                                                   "{when: in-transaction, every: record}",
                                                   "after",
                                                   "auto"};
    FlowEntries process;
    process.add("emit: results");
    process.add("commit: " + dice_.pick(commits));
    if (dice_.chance(60)) process.add(fmt::format("takes: {}ms", dice_.between(1, 60)));
    if (dice_.chance(20)) process.add("effect: mail");
    if (dice_.chance(20)) process.add(fmt::format("abort: {}", dice_.between(1, 4)));
    if (dice_.chance(5)) process.add("on.abort: continue");
    return process.text();
}

std::string OrdinaryTransactions::write_pipeline() {
    if (!has_pipeline_) return "";
    const Cast::Flow& input = cast_.flows.front();
    Cast::Client client{.family = "pipeline",
                        .transactional_id = "pipeline-tx",
                        .transactions = 1,
                        .group = "pipeline",
                        .topic = input.topic,
                        .subscribes = true,
                        .processes = true,
                        .ready = 3'500};
    client.instances = dice_.chance(50) ? dice_.between(2, 3) : 1;
    FlowEntries consumer;
    consumer.add("group.id: pipeline, auto.offset.reset: earliest");
    add_to_consumer(consumer);
    static constexpr std::string_view groups[] = {
        "group.protocol: consumer",
        "partition.assignment.strategy: cooperative-sticky",
        "session.timeout.ms: 6000, heartbeat.interval.ms: 1000",
        "max.poll.interval.ms: 5000",
        "group.instance.id: desk",
        "max.poll.records: 5"};
    if (dice_.chance(75)) consumer.add(dice_.pick(groups));
    client.uses_consumer_protocol = consumer.has("group.protocol");
    if (consumer.has("session.timeout.ms")) client.session_timeout = 6'000;
    FlowEntries producer;
    producer.add("transactional.id: pipeline-tx");
    add_timeouts(producer);
    const std::string process = write_process();
    FlowEntries downstream;
    downstream.add("group.id: ledger, auto.offset.reset: earliest");
    add_to_consumer(downstream);
    cast_.clients.push_back(client);
    return fmt::format(
        "  pipeline:\n    instances: {}\n    consumer: {}\n    producer: {}\n    subscribe: {}\n   "
        " process: {}\n"
        "  ledger:\n    consumer: {}\n    subscribe: results\n    process: {{effect: book, commit: "
        "before}}\n",
        client.instances, consumer.text(), producer.text(), cast_.topics[input.topic].name, process,
        downstream.text());
}

void add_transaction_incident(Aim& aim) {
    Dice& dice = aim.dice();
    const Cast::Client* client =
        aim.client_with([](const Cast::Client& one) { return one.transactions > 0; });
    if (client == nullptr) return;
    const Aim::Target node = Aim::named(client->instance(1));
    const std::string id = client->transactional_id + node.node.substr(client->family.size());
    const Aim::Target coordinator{fmt::format("\"coordinator(transaction {})\"", id), ""};
    Aim::Cue cue{"", std::min<std::int64_t>(client->transactions, 6), 0,
                 aim.flow().end + client->ready};
    if (dice.chance(45)) {
        static constexpr std::string_view apis[] = {
            "EndTxn", "EndTxn", "WriteTxnMarkers", "WriteTxnMarkers", "AddPartitionsToTxn",
            "Produce"};
        const std::string api =
            !client->sends && dice.chance(30) ? "TxnOffsetCommit" : dice.pick(apis);
        const bool is_request = dice.chance(70);
        cue.event = fmt::format("message.sent: {{api: {}, kind: {}}}", api,
                                is_request ? "request" : "response");
        const Aim::Moment when = aim.on(cue);
        static constexpr std::string_view ways[] = {"lose",       "lose: {notice: silence}",
                                                    "delay: 2s",  "delay: 31s",
                                                    "delay: 35s", "answer: NOT_COORDINATOR"};
        const std::string way = dice.pick(ways);
        return aim.add(when,
                       way.starts_with("answer") && (api == "Produce" || api == "WriteTxnMarkers")
                           ? "answer: NOT_LEADER_OR_FOLLOWER"
                           : way);
    }
    static constexpr std::string_view steps[] = {"txn.begun: {}",
                                                 "txn.ending: {}",
                                                 "txn.ended: {}",
                                                 "txn.opened: {role: leader}",
                                                 "marker.appended: {role: leader}",
                                                 "txn.changed: {state: Ongoing}",
                                                 "txn.changed: {state: PrepareCommit}"};
    const bool holds_offsets = !client->sends && dice.chance(40);
    cue.event = holds_offsets ? "txn.offset.stored: {}" : dice.pick(steps);
    const Aim::Moment when = aim.on(cue);
    const Aim::Target target = dice.chance(holds_offsets ? 80 : 50) ? node
                               : dice.chance(70)                    ? coordinator
                                                                    : aim.replica(0);
    static constexpr std::string_view acts[] = {"crash",   "crash",    "pause",
                                                "isolate", "shutdown", "power-loss"};
    const std::string act = dice.pick(acts);
    const Aim::End end = Aim::after(dice.chance(25) ? 75'000 : aim.span());
    aim.add(when, fmt::format("{}: {}", act, target.text), end);
    aim.needs(target, when);
    if (act != "pause" && act != "isolate") aim.stops(target, when, end);
}

}  // namespace brokerscope::sim
