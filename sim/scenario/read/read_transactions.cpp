// The transactions of a client: scripted, in its send entries, or around its processing.

#include "sim/scenario/read/readers.h"
#include "sim/scenario/transactions.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim::scenario {

namespace {

void check_processor(const ShapedValue& view, const ConsumerSpec& consumer,
                     Diagnostics& diagnostics) {
    using When = Commit::When;
    const ShapedValue process = view["process"];
    const Process& spec = consumer.process;
    const auto exclude = [&](bool is_used, const ShapedValue& where, std::string_view what) {
        if (is_used)
            diagnostics.add(
                where.place(),
                fmt::format("{} is not modeled yet with a transactional.id; remove one of them",
                            what));
    };
    exclude(spec.threads > 1, process["threads"], "more than one thread");
    exclude(spec.hands_over, process["hands.over"], "\"hands.over\"");
    exclude(spec.on_error == OnError::dead_letter, process["on.error"], "a dead-letter topic");
    exclude(spec.on_error == OnError::park_key, process["on.error"], "\"park-key\"");
    exclude(spec.commit.when == When::before, process["commit"], "\"commit: before\"");
    if (consumer.group().empty())
        diagnostics.add(
            view["producer"].place(),
            "a transactional processor requires a \"group.id\" in the consumer settings");
    const Commit plain{.when = When::in_transaction, .every = spec.commit.every};
    if (spec.commit.when == When::in_transaction && spec.commit != plain)
        diagnostics.add(process["commit"].place(),
                        "\"in-transaction\" can be combined only with \"every\"");
}

}  // namespace

std::vector<ShapedValue> send_entries(const ShapedValue& client) {
    std::vector<ShapedValue> entries = client["send"].items_or_self();
    for (const ShapedValue& transaction : client["transactions"].items())
        for (const ShapedValue& entry : transaction["send"].items_or_self())
            entries.push_back(entry);
    return entries;
}

std::vector<Send> read_script(const ShapedValue& view, const Cluster& cluster,
                              Diagnostics& diagnostics) {
    const std::string only_topic = cluster.topics.size() == 1 ? cluster.topics.front().name : "";
    std::vector<Send> entries;
    core::Duration begins;
    for (const ShapedValue& transaction : view.items()) {
        if (!entries.empty() && entries.back().transactions.end == Transactions::End::never)
            diagnostics.add(transaction.place(),
                            "the previous transaction never ends, so this one cannot begin");
        if (transaction["at"].in_file()) begins = transaction["at"].instant() - core::Instant{};
        for (const ShapedValue& entry : transaction["send"].items_or_self()) {
            if (entry["transaction"].in_file())
                diagnostics.add(
                    entry["transaction"].place(),
                    "this entry is already part of a transaction; remove \"transaction\"");
            Send& send = entries.emplace_back(read_send(entry, only_topic, diagnostics));
            send.start = begins = std::max(send.start, begins);
            send.transactions = {.end = Transactions::End::next};
            if (!entry["topic"].in_file() && !only_topic.empty() && send.partition &&
                send.partition >= cluster.topics.front().partitions_max())
                diagnostics.add(entry["partition"].place(),
                                fmt::format("{} has no partition {}", only_topic, *send.partition));
        }
        if (!entries.empty())
            read_value(transaction["end"], entries.back().transactions.end, {diagnostics});
    }
    return entries;
}

void check_transactions(const ShapedValue& view, const ShapedValue& faults, const Client& client,
                        Diagnostics& diagnostics) {
    const bool is_transactional = !transactional_id_of(client).empty();
    const auto report = [&](const ShapedValue& where, bool is_wrong, std::string_view what) {
        if (where.in_file() && is_wrong) diagnostics.add(where.place(), std::string(what));
    };
    constexpr std::string_view needs_id =
        "this requires a \"transactional.id\" in the producer settings";
    constexpr std::string_view not_modeled =
        "this is not modeled yet with a transactional.id; remove one of them";
    report(view["transactions"], !is_transactional, needs_id);
    report(view["transactions"], view["send"].in_file(),
           "\"send\" and \"transactions\" cannot be combined; remove one of them");
    report(view["database"], is_transactional, not_modeled);
    const auto check_entry = [&](const ShapedValue& send, bool is_last) {
        report(send["transaction"], !is_transactional, needs_id);
        report(send["calls"], is_transactional, not_modeled);
        const ShapedValue end = send["transaction"]["end"];
        report(end, is_last && end.text() == "next",
               "no entry follows that could continue this transaction; remove \"next\"");
    };
    const std::vector<ShapedValue> entries = send_entries(view);
    for (const ShapedValue& send : entries) check_entry(send, &send == &entries.back());
    for_each_action(faults, "send", [&](const ShapedValue& send) {
        if (send["client"].text() == client.family) check_entry(send, true);
    });
    if (!client.consumer) return;
    const ShapedValue process = view["process"];
    const bool has_output = is_transactional && !client.producer;
    constexpr std::string_view needs_output =
        "this requires \"emit\", and a \"transactional.id\" in the producer settings";
    report(process["abort"], !has_output, needs_output);
    report(process["on.abort"], !has_output, needs_output);
    report(process["commit"],
           !has_output && client.consumer->process.commit.when == Commit::When::in_transaction,
           needs_output);
    if (has_output) check_processor(view, *client.consumer, diagnostics);
}

}  // namespace brokerscope::sim::scenario
