// The findings as SARIF 2.1.0, with what GitHub's "SARIF support for code scanning" requires.

#include "core/base/assert.h"
#include "core/base/hash.h"
#include "sim/audit/summary.h"
#include "sim/scenario/config_files/text.h"

#include <nlohmann/json.hpp>

namespace brokerscope::sim::audit {
namespace {

using Json = nlohmann::ordered_json;

struct Rule {
    std::string_view id, title, description, help;
};

constexpr std::string_view replay_it =
    "No setting was found that prevents it. Run the audit with --save, and replay the scenario.";

constexpr auto rules = std::to_array<Rule>({
    {"acks-not-all", "The producer does not wait for the in-sync replicas",
     "A record counts as sent before it is replicated, so a failure can lose it.", "Set acks=all."},
    {"min-isr-1", "One replica is enough to acknowledge a write",
     "When the ISR shrinks to the leader, acknowledged records exist on only one broker.",
     "Set min.insync.replicas=2, with a replication factor of 3."},
    {"unclean-election", "An out-of-sync replica can become the leader",
     "The records that the new leader lacks are lost.",
     "Set unclean.leader.election.enable=false."},
    {"no-fsync", "Writes are acknowledged before fsync",
     "A power loss on all in-sync replicas loses what was only in their page caches.",
     "Separate the replicas' power supplies, or set flush.messages=1."},
    {"too-few-replicas", "The topic has too few replicas",
     "The failure of one broker loses records or stops writes.", "Use a replication factor of 3."},
    {"shared-rack", "Replicas share a rack", "The failure of one rack takes several replicas.",
     "Reassign each partition's replicas to different racks."},
    {"offsets-replicas", "Committed offsets have too few replicas",
     "A broker failure can lose a group's offsets, so its consumers skip or repeat records.",
     "Set offsets.topic.replication.factor=3."},
    {"transaction-replicas", "The transaction log has too few replicas",
     "A broker failure can lose the state of a transaction.",
     "Set transaction.state.log.replication.factor=3."},
    {"transaction-min-isr", "One replica is enough to commit a transaction",
     "The state of a transaction can exist on only one broker.",
     "Set transaction.state.log.min.isr=2."},
    {"no-idempotence", "The producer is not idempotent",
     "A retry can write a record twice, or after a later one.", "Set enable.idempotence=true."},
    {"read-uncommitted", "The consumer reads aborted transactions",
     "It processes records of transactions that never commit.",
     "Set isolation.level=read_committed."},
    {"reset-not-earliest", "A consumer without an offset starts at the end",
     "If a new group crashes before its first commit, it skips the records in between.",
     "Set auto.offset.reset=earliest."},
    {"early-offset-store", "Offsets are committed before their records are processed",
     "librdkafka stores an offset when it returns the record, so a crash skips that record.",
     "Set enable.auto.offset.store=false, and store each offset after processing."},
    {"short-retention", "Retention is shorter than an outage",
     "Records are deleted before the consumer has read them.", "Raise retention.ms."},
    {"no-spare-replica", "Writes need every replica",
     "With min.insync.replicas at the replication factor, one broker failure stops writes.",
     "Keep min.insync.replicas below the replication factor."},
    {"short-timeout", "The producer gives up before a failover ends",
     "Sends fail during an ordinary leader election.",
     "Raise delivery.timeout.ms and max.block.ms to their defaults."},
    {"few-retries", "The producer retries too few times",
     "Its retries run out before a new leader is elected.",
     "Raise retries, and let delivery.timeout.ms set the limit."},
    {"keys-ignored", "Records with one key go to several partitions",
     "Kafka keeps the order only within a partition.", "Use a partitioner that hashes the key."},
    {"too-few-brokers", "The cluster has fewer brokers than replicas",
     "Kafka cannot create the topic.", "Add brokers, or lower the replication factor."},
    {"under-min-isr", "There are too few in-sync replicas",
     "Writes with acks=all are rejected now.",
     "Restore the replicas, or lower min.insync.replicas."},
    {"no-leader", "A partition has no leader", "It can be neither written nor read now.",
     "Start a broker that has an in-sync replica."},
    {"not-judged", "Something that decides delivery is unknown",
     "The audit passes only what it has seen.",
     "State the missing fact in brokerscope.audit.yaml, or accept it there with a reason."},
    {"loss", "Acknowledged records can be lost", "A run lost a record that was acknowledged.",
     replay_it},
    {"duplicates", "Records can be duplicated", "A run wrote or processed a record twice.",
     "Make the processing idempotent, for example with a unique key."},
    {"order", "Records can be reordered", "A run changed the order of records with one key.",
     replay_it},
    {"skipped", "The consumer can skip records", "A run never processed a record in the log.",
     replay_it},
    {"availability", "Writes can fail", "A send failed in a run, or its outcome was unknown.",
     "Make the application handle failed sends."},
    {"exactly-once", "Exactly-once can be broken",
     "A run lost, repeated or split the output of a transaction.", replay_it},
});

Json rule_named(std::string_view id) {
    const auto rule = std::ranges::find(rules, id, &Rule::id);
    ASSERT(rule != rules.end(), "every rule has a description");
    return {{"id", id},
            {"shortDescription", {{"text", rule->title}}},
            {"fullDescription", {{"text", rule->description}}},
            {"help", {{"text", rule->help}}}};
}

std::string uri_of(std::string_view path) {
    std::string uri = path.starts_with('/') ? "file://" : "";
    if (path.find(":/") == 1) {  // a drive of Windows
        uri = fmt::format("file:///{}", path.substr(0, 2));
        path.remove_prefix(2);
    }
    for (const char& c : path)
        uri += config_files::is_alphanumeric({&c, 1}, "/._-~")
                   ? std::string(1, c)
                   : fmt::format("%{:02X}", static_cast<unsigned char>(c));
    return uri;
}

Json result_of(const Scan& scan, const Problem& one) {
    Json result{{"ruleId", one.rule},
                {"level", one.level == Problem::Level::warning ? "warning" : "error"}};
    // Brackets would start a link.
    std::string text;
    for (const char c : message_of(scan, one))
        text.append(c == '[' || c == ']' ? "\\" : "").push_back(c);
    result["message"]["text"] = text;
    result["locations"][0]["physicalLocation"] = {
        {"artifactLocation", {{"uri", uri_of(one.origin.file)}}},
        {"region", {{"startLine", std::max(one.origin.line, 1)}}}};
    const std::string cause = fmt::format("{} {} {} {}", one.rule, one.unit, one.topic, one.key);
    // GitHub reads only the second.
    result["partialFingerprints"] = {
        {"cause/v1", cause},
        {"primaryLocationLineHash", fmt::format("{:016x}:1", core::hash64(cause))}};
    result["suppressions"] = Json::array();
    return result;
}

}  // namespace

std::string to_sarif(const Scan& scan) {
    Json run{{"tool", {{"driver", {{"name", "Brokerscope"}, {"rules", Json::array()}}}}},
             {"results", Json::array()}};
    run["invocations"].push_back({{"executionSuccessful", scan.is_complete}});
    std::set<std::string> listed;
    for (const Problem& one : scan.problems) {
        // GitHub ignores suppressions, and would open an alert.
        if (one.is_accepted()) continue;
        if (listed.insert(one.rule).second)
            run["tool"]["driver"]["rules"].push_back(rule_named(one.rule));
        run["results"].push_back(result_of(scan, one));
    }
    const Json report{{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"},
                      {"version", "2.1.0"},
                      {"runs", Json::array({run})}};
    return report.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace brokerscope::sim::audit
