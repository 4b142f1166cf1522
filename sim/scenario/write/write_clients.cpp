// Topics, and what applications do around records, written back.

#include "sim/scenario/settings/settings.h"
#include "sim/scenario/write/writer_parts.h"
#include "sim/scenario/yaml/yaml_text.h"

#include <fmt/format.h>

#include <fmt/ranges.h>
#include <cstdlib>

namespace brokerscope::sim::scenario {
namespace {

std::string truth(bool value) { return value ? "true" : "false"; }

std::string write_takes(const Process& process) {
    std::vector<std::string> takes;
    for (const Takes& entry : process.takes) {
        FlowMap map;
        if (entry.record) map.add("record", yaml_scalar(to_string(*entry.record)));
        map.add("is", yaml_scalar(to_string(entry.is)));
        takes.push_back(map.text());
    }
    return flow_list(takes);
}

std::string write_fails(const Process& process) {
    std::vector<std::string> fails;
    for (const Fails& entry : process.fails) {
        FlowMap map;
        map.add("record", yaml_scalar(to_string(entry.record)));
        if (entry.until) map.add("until", yaml_scalar(to_string(*entry.until)));
        fails.push_back(map.text());
    }
    return flow_list(fails);
}

std::string write_on_error(const Process& process) {
    constexpr std::string_view words[] = {"retry", "skip",    "",      "park-key",
                                          "stop",  "release", "reject"};
    if (process.on_error == OnError::dead_letter)
        return FlowMap{}.add("dead-letter", yaml_scalar(process.dead_letter)).text();
    return std::string(words[static_cast<std::size_t>(process.on_error)]);
}

std::string write_commit(const Commit& commit) {
    constexpr std::string_view words[] = {"auto",        "after", "before",        "stored",
                                          "with-output", "never", "in-transaction"};
    FlowMap map;
    map.add("when", words[static_cast<std::size_t>(commit.when)]);
    map.add("every", commit.every == 0   ? "poll"
                     : commit.every == 1 ? "record"
                                         : fmt::to_string(commit.every));
    map.add("async", truth(commit.async)).add("offset", commit.last ? "last" : "next");
    map.add("upto", commit.highest ? "highest" : "contiguous");
    map.add("rescan", truth(commit.rescan));
    if (commit.has_epoch) map.add("epoch", "true");
    if (commit.on_refusal != Commit::OnRefusal::ignore)
        map.add("on.refusal", commit.on_refusal == Commit::OnRefusal::retry ? "retry" : "stop");
    return map.text();
}

std::string write_numbers(const std::vector<std::int64_t>& numbers) {
    return fmt::format("[{}]", fmt::join(numbers, ", "));
}

std::string write_transactions(const Transactions& transactions) {
    constexpr std::string_view ends[] = {"commit", "abort", "never", "next"};
    FlowMap map;
    if (transactions.records > 0) map.add("records", fmt::to_string(transactions.records));
    if (!transactions.abort.empty()) map.add("abort", write_numbers(transactions.abort));
    return map.add("end", ends[static_cast<std::size_t>(transactions.end)]).text();
}

std::string write_sink(const Sink& sink) {
    constexpr std::string_view inboxes[] = {"none", "check-first", "insert-first"};
    FlowMap map;
    map.add("sqlite", yaml_scalar(sink.table));
    map.add("inbox", inboxes[static_cast<std::size_t>(sink.inbox)]).add("unique", "id");
    if (sink.ttl) map.add("ttl", yaml_scalar(to_string(*sink.ttl)));
    return map.text();
}

}  // namespace

std::string write_words(const std::vector<std::string>& words) {
    std::vector<std::string> list;
    for (const std::string& word : words) list.push_back(yaml_scalar(word));
    return flow_list(list);
}

std::vector<std::pair<std::string, std::string>> write_process(const Process& process) {
    constexpr std::string_view by[] = {"record", "key", "partition"};
    std::vector<std::pair<std::string, std::string>> entries;
    entries.emplace_back("takes", write_takes(process));
    entries.emplace_back("threads", FlowMap{}
                                        .add("count", fmt::to_string(process.threads))
                                        .add("by", by[static_cast<std::size_t>(process.threads_by)])
                                        .text());
    if (!process.fails.empty()) entries.emplace_back("fails", write_fails(process));
    entries.emplace_back("on.error", write_on_error(process));
    if (process.renew) entries.emplace_back("renew", to_string(*process.renew));
    if (process.hands_over) entries.emplace_back("hands.over", "true");
    if (!process.commits_on_revoke) entries.emplace_back("on.revoke", "nothing");
    if (!process.effect.empty()) entries.emplace_back("effect", yaml_scalar(process.effect));
    if (!process.emit.empty()) entries.emplace_back("emit", yaml_scalar(process.emit));
    if (process.commit != Commit{}) entries.emplace_back("commit", write_commit(process.commit));
    if (!process.abort.empty()) entries.emplace_back("abort", write_numbers(process.abort));
    if (!process.rewinds) entries.emplace_back("on.abort", "continue");
    if (process.sink) entries.emplace_back("sink", write_sink(*process.sink));
    return entries;
}

std::string write_topic(const Topic& topic, bool named) {
    if (topic.automatic) return "automatic";
    FlowMap map;
    if (named) map.add("topic", yaml_scalar(topic.name));
    map.add("partitions", fmt::to_string(topic.partitions));
    map.add("replication.factor", fmt::to_string(topic.replication_factor));
    if (!topic.replicas.empty()) {
        std::vector<std::string> lists;
        for (const auto& replicas : topic.replicas) {
            std::vector<std::string> numbers;
            for (const core::BrokerId id : replicas) numbers.push_back(fmt::to_string(id.value));
            lists.push_back(flow_list(numbers));
        }
        map.add("replicas", flow_list(lists));
    }
    if (topic.config.empty()) return map.text();
    FlowMap config;
    for (const auto& [name, value] : topic.config)
        config.add(name, yaml_scalar(write_setting(core::ConfigRole::topic, name, value)));
    return map.add("config", config.text()).text();
}

std::string write_quota(const Quota& quota, std::string_view client) {
    FlowMap map;
    if (!client.empty()) map.add("client", yaml_scalar(client));
    const auto rate = [&](std::string_view key, const std::optional<std::int64_t>& bytes) {
        if (bytes) map.add(key, *bytes == Quota::none ? "none" : size_to_string(*bytes) + "/s");
    };
    rate("producer.byte.rate", quota.producer_byte_rate);
    rate("consumer.byte.rate", quota.consumer_byte_rate);
    if (const auto& share = quota.request_percentage)
        map.add("request.percentage", *share == Quota::none ? "none" : fmt::to_string(*share));
    return map.text();
}

std::string write_send(const Send& send, std::string_view client) {
    const auto span = [](core::Duration duration) { return yaml_scalar(to_string(duration)); };
    FlowMap map;
    if (!client.empty()) map.add("client", yaml_scalar(client));
    if (send.calls.empty()) {
        map.add("topic", yaml_scalar(send.topic));
    } else {
        map.add("calls", write_words(send.calls));
        map.add("parallel", truth(send.parallel));
    }
    if (send.partition) map.add("partition", fmt::to_string(*send.partition));
    map.add("count", fmt::to_string(send.count));
    map.add("every", span(send.every)).add("start", span(send.start));
    if (send.to) map.add("to", span(*send.to));
    if (send.key) map.add("key", yaml_scalar(send.key->text()));
    if (send.value) map.add("value", yaml_scalar(send.value->text()));
    if (send.is_tombstone) map.add("value", "null");
    if (send.size)
        map.add("size", size_to_string(*send.size)).add("ratio", fmt::to_string(send.ratio));
    if (send.timestamp) map.add("timestamp", yaml_scalar(send.timestamp->text()));
    if (const std::int64_t shift = send.timestamp_shift.ns; shift != 0)
        map.add("timestamp", yaml_scalar(fmt::format("now {} {}", shift < 0 ? '-' : '+',
                                                     to_string(core::Duration{std::abs(shift)}))));
    if (send.number) map.add("number", yaml_scalar(send.number->text()));
    map.add("wait", truth(send.wait));
    if (send.transactions != Transactions{})
        map.add("transaction", write_transactions(send.transactions));
    return map.text();
}

std::string write_database(const DatabaseSpec& table) {
    constexpr std::string_view writes[] = {"database-first", "queue-first", "outbox"};
    FlowMap map;
    map.add("write", writes[static_cast<std::size_t>(table.write)]);
    std::vector<std::string> undone;
    for (const RecordName& record : table.rollback)
        undone.push_back(yaml_scalar(to_string(record)));
    if (!undone.empty()) map.add("rollback", flow_list(undone));
    map.add("relay.every", yaml_scalar(to_string(table.relay_every)));
    return map.text();
}

}  // namespace brokerscope::sim::scenario
