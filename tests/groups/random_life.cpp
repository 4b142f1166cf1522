#include "tests/groups/random_life.h"

#include "core/base/random.h"

#include <fmt/format.h>

#include <span>
#include <string_view>

namespace brokerscope::groups {

namespace {

constexpr std::string_view protocols[] = {
    "partition.assignment.strategy: range, session.timeout.ms: 6000, heartbeat.interval.ms: 1000",
    "partition.assignment.strategy: sticky, session.timeout.ms: 6000, heartbeat.interval.ms: 1000",
    "partition.assignment.strategy: cooperative-sticky, session.timeout.ms: 6000, "
    "heartbeat.interval.ms: 1000",
    "group.protocol: consumer"};

struct Promise {
    std::string_view process;
    std::string_view expect;
};
constexpr Promise promises[] = {{"commit: after", "lost-effect: 0"},
                                {"commit: before", "dup-effect: 0"},
                                {"commit: after, sink: {sqlite: payments, inbox: insert-first}",
                                 "lost-effect: 0, dup-effect: 0"}};

constexpr std::string_view takes[] = {"1ms", "5ms", "30ms", "100ms"};
constexpr std::string_view polls[] = {"1", "3", "500"};
constexpr std::string_view spans[] = {"200ms", "1s", "4s", "8s", "15s"};

constexpr std::string_view coordinator = "\"coordinator(group billing)\"";
constexpr std::string_view lost[] = {"OffsetCommit", "OffsetFetch", "JoinGroup",
                                     "SyncGroup",    "Heartbeat",   "ConsumerGroupHeartbeat"};

class Life {
public:
    explicit Life(std::uint64_t seed) : seed_(seed), draw_(seed) {}

    /// With a topic that is deleted in the middle, and made anew under its name.
    std::string text_with_deletion() {
        const std::string lived = text();
        const std::uint64_t at = between(3'000, 28'000);
        const std::uint64_t again = at + between(500, 12'000);
        const std::size_t expect = lived.rfind("expect:");
        // Less is promised then (docs/reference/checks.md); the rest holds.
        return lived.substr(0, expect) +
               fmt::format(R"(  - {{at: {}ms, do: {{delete-topic: orders}}}}
  - {{at: {}ms, do: {{create-topic: {{topic: orders}}}}}}
expect: {{phantom: 0}}
)",
                           at, again);
    }

    std::string text() {
        const std::uint64_t partitions = between(1, 4);
        members_ = between(2, 4);
        const std::string_view protocol = pick(protocols);
        const Promise promise = pick(std::span<const Promise>(promises));
        const std::string_view poll = pick(polls);
        const std::string_view pace = pick(takes);
        std::string text =
            fmt::format(R"(scenario: random-life
title: A random life of a group
group: groups
seed: {}
duration: 3min
cluster:
  brokers: 3
  config: {{min.insync.replicas: 2, broker.session.timeout.ms: 3000,
           broker.heartbeat.interval.ms: 500, offsets.topic.num.partitions: 2}}
  topics:
    orders: {{partitions: {}, replication.factor: 3}}
clients:
  shop:
    producer: {{linger.ms: 0}}
    send: {{topic: orders, count: 300, every: 100ms, start: 1s, key: "customer-{{n}}",
           value: "order {{n}}"}}
  billing:
    instances: {}
    consumer: {{group.id: billing, auto.offset.reset: earliest, max.poll.records: {}, {}}}
    subscribe: orders
    process: {{takes: {}, effect: charge, {}}}
faults:
)",
                        seed_, partitions, members_, poll, protocol, pace, promise.process);
        for (std::uint64_t left = between(2, 8); left > 0; --left) text += fault();
        return text + fmt::format("expect: {{{}, unseen: 0}}\n", promise.expect);
    }

private:
    template <class T>
    T pick(std::span<const T> from) {
        return from[draw_.below(from.size())];
    }
    template <std::size_t N>
    std::string_view pick(const std::string_view (&from)[N]) {
        return pick(std::span<const std::string_view>(from));
    }
    std::uint64_t between(std::uint64_t least, std::uint64_t most) {
        return least + draw_.below(most - least + 1);
    }
    std::string member() { return fmt::format("billing-{}", between(1, members_)); }
    std::string broker() { return fmt::format("broker-{}", between(1, 3)); }

    std::string fault() {
        const std::uint64_t at = between(3'000, 32'000);
        const std::string_view span = pick(spans);
        const std::string who = member();
        const std::string where = broker();
        const std::string_view api = pick(lost);
        const std::string_view way = draw_.below(2) == 0 ? "request" : "response";
        const std::uint64_t nth = between(1, 30);
        const auto act = [&](std::string_view action, std::string_view node) {
            return fmt::format("  - {{at: {}ms, do: {{{}: {}}}, for: {}}}\n", at, action, node,
                               span);
        };
        switch (draw_.below(11)) {
            case 0:
            case 1: return act("crash", who);
            case 2:
            case 3: return act("pause", who);
            case 4: return act("shutdown", who);
            case 5: return act("isolate", who);
            case 6: return act("crash", coordinator);
            case 7: return act("shutdown", coordinator);
            case 8: return act("pause", coordinator);
            case 9: return act("cut", fmt::format("[{}, {}]", who, where));
            default:
                return fmt::format(
                    "  - {{when: {{message.sent: {{api: {}, kind: {}}}, nth: {}}}, "
                    "do: lose}}\n",
                    api, way, nth);
        }
    }

    std::uint64_t seed_;
    core::RandomStream draw_;
    std::uint64_t members_ = 0;
};

}  // namespace

std::string random_life(std::uint64_t seed) { return Life(seed).text(); }
std::string random_life_with_deletion(std::uint64_t seed) {
    return Life(seed).text_with_deletion();
}

}  // namespace brokerscope::groups
