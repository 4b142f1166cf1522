#include "sim/search/generate/ordinary_share_groups.h"

#include "sim/search/generate/dice.h"

#include <fmt/format.h>

namespace brokerscope::sim {

namespace {

std::string share_process(Dice& dice, bool is_explicit, const std::string& record) {
    static constexpr std::string_view times[] = {"0ms", "1ms", "5ms", "\"uniform(1ms, 40ms)\""};
    std::string text = "effect: task, takes: [";
    if (dice.chance(30))
        text += fmt::format("{{record: {}, is: {}s}}, ", record, dice.between(10, 35));
    text += dice.pick(times) + "]";
    if (dice.chance(40)) text += fmt::format(", threads: {}", dice.between(2, 6));
    if (dice.chance(40))
        text += is_explicit && dice.chance(50) ? ", commit: {every: 3}" : ", commit: after";
    if (dice.chance(15)) text += ", sink: {sqlite: tasks, inbox: insert-first}";
    if (dice.chance(20)) text += is_explicit ? ", renew: 5s" : ", hands.over: true";
    static constexpr std::string_view policies[] = {"release", "release", "reject", "stop"};
    if (is_explicit && dice.chance(60))
        text += fmt::format(", fails: [{{record: {}}}], on.error: {}", record, dice.pick(policies));
    return text;
}

std::string share_fault(Dice& dice, const std::string& partition, std::int64_t brokers) {
    const std::int64_t seconds = dice.between(1, 50);
    switch (dice.between(1, 5)) {
        case 1:
            return fmt::format("when: {{share.acquired: {{}}}}, do: {{crash: worker-1}}, for: {}s",
                               seconds);
        case 2:
            return fmt::format("when: {{share.acquired: {{}}}}, do: {{pause: worker-1}}, for: {}s",
                               seconds);
        case 3:
            return fmt::format(
                "when: {{share.acquired: {{}}}}, do: {{isolate: leader({})}}, for: {}s", partition,
                seconds);
        case 4:
            return "when: {message.sent: {api: WriteShareGroupState, kind: response}}, do: lose";
        default: break;
    }
    // Only the loss of both the leader and the share coordinator needs the stored state.
    std::string nodes = "broker-1";
    for (std::int64_t i = 2; i <= brokers; ++i) nodes += fmt::format(", broker-{}", i);
    return fmt::format("when: {{share.accepted: {{}}}}, do: {{crash: [{}]}}, for: {}s", nodes,
                       seconds);
}

}  // namespace

void add_share_group(std::uint64_t seed, const Cast& cast, std::string& cluster,
                     std::string& clients, std::string& faults) {
    Dice dice(seed, "share-groups");
    const bool has_version = cluster.contains("\n  version:");
    if (!dice.chance(12) || cast.flows.empty() ||
        (has_version && !cluster.contains("version: \"4.2\"")))
        return;
    const Cast::Flow& flow = dice.pick(cast.flows);
    const std::string& topic = cast.topics[flow.topic].name;
    if (!flow.is_accepted) return;
    static constexpr std::string_view versions[] = {"4.2", "4.3", "4.4"};
    if (!has_version) cluster += fmt::format("  version: \"{}\"\n", dice.pick(versions));
    const bool is_earliest = dice.chance(90);
    const bool reads_committed = dice.chance(40);
    cluster += fmt::format(
        "  groups:\n    workers: {{share.auto.offset.reset: {}, share.isolation.level: "
        "read_{}committed, share.record.lock.duration.ms: {}s}}\n",
        is_earliest ? "earliest" : "latest", reads_committed ? "" : "un", dice.between(15, 30));

    const bool is_explicit = dice.chance(55);
    std::string settings = is_explicit ? ", share.acknowledgement.mode: explicit" : "";
    if (dice.chance(50)) settings += fmt::format(", max.poll.records: {}", dice.between(2, 20));
    if (dice.chance(30)) settings += ", share.acquire.mode: record_limit";
    const std::string process =
        share_process(dice, is_explicit, cast.clients[flow.client].instance(1) + "/1");
    clients += fmt::format(
        "  worker:\n    instances: {}\n    share-consumer: {{group.id: workers{}}}\n    subscribe: "
        "[{}]\n    process: {{{}}}\n",
        dice.between(2, 4), settings, topic, process);
    if (!is_earliest || dice.chance(30)) return;
    if (faults.empty()) faults = "faults:\n";
    faults +=
        fmt::format("  - {{{}}}\n",
                    share_fault(dice, fmt::format("{}/{}", topic, flow.partition), cast.brokers));
}

}  // namespace brokerscope::sim
