// The rows of the table of changes that are about transactions.

#include "sim/experiment/remedy/change_table.h"
#include "sim/experiment/remedy/set_syntax.h"
#include "sim/experiment/rerun/settings_in_force.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace brokerscope::sim::cause {

namespace {

using Owner = Setting::Owner;

bool is_transactional(const Draft& d, const scenario::Client& client) {
    return !scenario::transactional_id_of(client).empty() ||
           d.changes(client.family, "transactional.id");
}

void set_producer(Draft& d, const scenario::Client& client, std::string_view key,
                  std::string_view value) {
    const scenario::Settings* settings = scenario::producer_settings_of(client);
    d.set_key(Owner::producer, client.family, client_path(client) + "producer.", key, value,
              in_force(core::ConfigRole::producer,
                       settings == nullptr ? scenario::Settings{} : *settings, key));
}

/// The processors whose input or output the harm is about.
std::vector<Draft::Consumer> processors_of(const Draft& d) {
    std::vector<Draft::Consumer> found;
    for (const scenario::Client& client : d.scenario.clients) {
        if (!client.consumer || client.consumer->process.emit.empty() ||
            client.consumer->group().empty())
            continue;
        if (std::ranges::count(d.topics, client.consumer->process.emit, &scenario::Topic::name) >
                0 ||
            std::ranges::count(d.consumers, &client, &Draft::Consumer::client) > 0)
            found.push_back({&client, &*client.consumer});
    }
    return found;
}

void read_committed(Draft& d) {
    if (std::ranges::none_of(d.scenario.clients, [&](const scenario::Client& client) {
            return is_transactional(d, client);
        }))
        return;
    for (const auto& consumer : d.consumers) d.set(consumer, "isolation.level", "read_committed");
}

void in_transaction(Draft& d) {
    for (const auto& processor : processors_of(d)) {
        const scenario::Commit& now = processor.process().commit;
        if (!is_transactional(d, *processor.client))
            set_producer(d, *processor.client, "transactional.id", processor.client->family);
        d.set_behavior(
            processor, "commit",
            commit_text({.when = scenario::Commit::When::in_transaction, .every = now.every}),
            commit_text(now));
        d.set(processor, "enable.auto.commit", "false");
    }
}

void rewind(Draft& d) {
    for (const auto& processor : processors_of(d))
        d.set_behavior(processor, "on.abort", "rewind",
                       processor.process().rewinds ? "rewind" : "continue");
}

void transaction_version(Draft& d) {
    const scenario::Cluster& cluster = d.scenario.cluster;
    if (!scenario::has_transactions(d.scenario)) return;
    if (cluster.transaction_version <
        scenario::default_transaction_version(cluster.fixes.release()))
        d.set_key(Owner::broker, "", "cluster.features.", "transaction.version", "2",
                  std::to_string(cluster.transaction_version));
}

void strict_markers(Draft& d) {
    const core::Release release = d.scenario.cluster.fixes.release();
    if (scenario::has_transactions(d.scenario) && release < core::Release{4, 2})
        d.set_key(Owner::broker, "", "cluster.", "version", "4.2", core::to_string(release));
}

void verification(Draft& d) {
    if (scenario::has_transactions(d.scenario))
        d.set_brokers("transaction.partition.verification.enable", "true");
}

void long_transactions(Draft& d) {
    const auto lengthen = [&](const scenario::Client& client) {
        const scenario::Settings* settings = scenario::producer_settings_of(client);
        if (settings != nullptr && is_transactional(d, client) &&
            number_in(in_force(core::ConfigRole::producer, *settings, "transaction.timeout.ms")) <
                60'000)
            set_producer(d, client, "transaction.timeout.ms", "300000");
    };
    for (const auto& producer : d.producers) {
        lengthen(*producer.client);
        // In librdkafka, the delivery timeout follows the transaction timeout.
        if (producer.client->profile.starts_with("librdkafka") &&
            d.changes(producer.client->family, "transaction.timeout.ms"))
            d.raise(producer, "delivery.timeout.ms", 300'000);
    }
    for (const auto& processor : processors_of(d)) lengthen(*processor.client);
    for (const ClientRow& row : d.outcome.report.clients)
        if (const scenario::Client* client = d.scenario.client(row.name);
            client != nullptr && !row.stopped_by.empty() && is_transactional(d, *client))
            set_producer(d, *client, "transaction.timeout.ms", "300000");
}

void short_transactions(Draft& d) {
    for (const scenario::Client& client : d.scenario.clients) {
        const scenario::Settings* settings = scenario::producer_settings_of(client);
        const bool is_short =
            settings != nullptr && number_in(in_force(core::ConfigRole::producer, *settings,
                                                      "transaction.timeout.ms")) <= 10'000;
        if (is_transactional(d, client) && !is_short && !client.profile.starts_with("librdkafka"))
            set_producer(d, client, "transaction.timeout.ms", "10000");
    }
}

void transactional_id_expiration(Draft& d) {
    if (std::ranges::count(d.outcome.report.clients, "INVALID_PRODUCER_ID_MAPPING",
                           &ClientRow::stopped_by) > 0)
        d.set_brokers("transactional.id.expiration.ms", "604800000");
}

/// A read_committed consumer gets a record only once its transaction has ended.
void commit_every_record(Draft& d) {
    using End = scenario::Transactions::End;
    if (std::ranges::none_of(d.consumers, [](const Draft::Consumer& consumer) {
            return scenario::reads_committed(*consumer.client);
        }))
        return;
    for (const scenario::Client& client : d.scenario.clients) {
        if (!client.producer) continue;
        const std::vector<scenario::Send>& sends = client.producer->send;
        if (!is_transactional(d, client)) continue;
        for (std::size_t i = 0; i < sends.size(); ++i) {
            const scenario::Send& send = sends[i];
            const bool is_short = (send.transactions.records == 1 || send.count == 1) &&
                                  send.transactions.end != End::never;
            if (is_short || std::ranges::count(d.topics, send.topic, &scenario::Topic::name) == 0)
                continue;
            d.set_key(Owner::application, client.family,
                      fmt::format("{}send.{}.", client_path(client), i), "transaction",
                      "{records: 1}",
                      send.transactions.end == End::never
                          ? "{end: never}"
                          : fmt::format("{{records: {}}}", send.transactions.records > 0
                                                               ? send.transactions.records
                                                               : send.count));
        }
    }
}

void end_transactions(Draft& d) {
    for (const auto& producer : d.producers)
        for (std::size_t i = 0; i < producer.spec->send.size(); ++i)
            if (producer.spec->send[i].transactions.end == scenario::Transactions::End::never)
                d.set_key(Owner::application, producer.client->family,
                          fmt::format("{}send.{}.transaction.", client_path(*producer.client), i),
                          "end", "commit", "never");
}

void state_log_min_isr(Draft& d) {
    if (scenario::has_transactions(d.scenario) && d.had_faults())
        d.set_brokers("transaction.state.log.min.isr", "1");
}

constexpr ChangeRow transaction_rows[] = {
    {"read-committed", read_committed, {.key_order = 5, .repeated_effect = 9, .isolation = 9}},
    {"in-transaction", in_transaction, {.duplicate = 9, .redelivery = 5, .repeated_effect = 7}},
    {"rewind", rewind, {.unprocessed = 9}},
    {"transaction-version", transaction_version, {.loss = 8, .isolation = 8, .atomicity = 9}},
    {"strict-markers", strict_markers, {.loss = 4, .isolation = 5, .atomicity = 7}},
    {"verification", verification, {.slow_read = 8, .atomicity = 8}},
    {"long-transactions", long_transactions, {.unheard = 5, .redelivery = 5, .failure = 7}},
    {"transactional-id-expiration",
     transactional_id_expiration,
     {.loss = 9,
      .unprocessed = 9,
      .duplicate = 9,
      .redelivery = 9,
      .failure = 9,
      .slow_read = 9,
      .repeated_effect = 9}},
    {"end-transactions", end_transactions, {.unheard = 9, .ghost = 9, .slow_read = 9}},
    {"state-log-min-isr",
     state_log_min_isr,
     {.failure = 4, .slow_write = 4, .slow_read = 2, .atomicity = 9}},
    {"short-transactions", short_transactions, {.slow_read = 5}},
    {"commit-every-record", commit_every_record, {.slow_read = 8}},
};

}  // namespace

std::span<const ChangeRow> change_rows() {
    static const std::vector<ChangeRow> all = [] {
        std::vector<ChangeRow> rows(general_rows().begin(), general_rows().end());
        rows.insert(rows.end(), std::begin(transaction_rows), std::end(transaction_rows));
        rows.insert(rows.end(), cluster_rows().begin(), cluster_rows().end());
        return rows;
    }();
    return all;
}

}  // namespace brokerscope::sim::cause
