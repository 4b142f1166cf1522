// Random incidents that need a particular order or timing. Independent faults rarely produce these,
// and they are where replication, idempotence and consumer groups do their hardest work.

#include "sim/search/generate/aim.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

/// Stops a node in one of the usual ways, or makes it unreachable.
void fail_node(Aim& aim, const Aim::Target& target, const Aim::Moment& when, std::int64_t span) {
    static constexpr std::string_view ways[] = {"crash",    "crash",      "crash",
                                                "shutdown", "power-loss", "isolate"};
    const std::string how = aim.dice().pick(ways);
    aim.add(when, fmt::format("{}: {}", how, target.text), Aim::after(span));
    aim.needs(target, when);
    if (how != "isolate") aim.stops(target, when, Aim::after(span));
}

/// Followers fall behind, and then the leader fails with records that they do not have.
void failover_with_lagging_followers(Aim& aim) {
    const std::int64_t followers = aim.topic().replicas - 1;
    if (followers == 0) return;
    Dice& dice = aim.dice();
    const Aim::Target leader = aim.replica(0);
    const std::int64_t from = aim.busy_time(60);
    // Either they are still in the ISR, or they have been removed from it.
    const std::int64_t lag =
        dice.chance(55) ? dice.between(100, 900) : aim.cast().replica_lag_time * 3 / 2 + 300;
    const std::int64_t down = aim.span();
    const std::int64_t lagging = dice.chance(50) ? followers : 1;
    for (std::int64_t rank = 1; rank <= lagging; ++rank) {
        const Aim::Target follower = aim.replica(rank);
        const std::int64_t span = lag + aim.cast().broker_session_timeout + dice.between(0, 3'000);
        aim.add(Aim::at(from), fmt::format("cut: [{}, {}]", leader.text, follower.text),
                Aim::after(span));
        aim.needs(follower, Aim::at(from));
    }
    aim.needs(leader, Aim::at(from));
    fail_node(aim, leader, Aim::at(from + lag), down);
}

/// Leadership moves away and back while other replicas receive metadata late, so that they act on
/// leader epochs that are already over.
void elections_with_stale_metadata(Aim& aim) {
    if (aim.topic().replicas == 1 || aim.topic().assignment.empty()) return;
    Dice& dice = aim.dice();
    const std::int64_t away = aim.busy_time(40) + 300;
    const std::int64_t back = away + dice.between(20, 400);
    // Usually longer than replica.fetch.backoff.ms, but too short for the request to time out.
    const std::int64_t late = dice.chance(70) ? dice.between(1'100, 1'900) : aim.span();
    // The interim leader may lack the last records.
    if (dice.chance(70))
        aim.add(Aim::at(away - 300),
                fmt::format("cut: [{}, {}]", aim.replica(0).text, aim.replica(1).text),
                Aim::after(back - away + 350));
    const auto metadata_for = [&](std::int64_t rank) {
        return fmt::format("api: Fetch, kind: response, from: controller-1, to: {}",
                           aim.replica(rank).text);
    };
    if (aim.topic().replicas > 2)
        aim.add(Aim::at(away), fmt::format("delay: {{{}, by: {}ms}}", metadata_for(2), late),
                Aim::after(late + 100));
    aim.add(Aim::at(away), fmt::format("elect: {{partition: {}, leader: {}}}", aim.partition(),
                                       aim.replica(1).text));
    aim.add(Aim::at(back), fmt::format("hold: {{{}}}", metadata_for(1)),
            Aim::after(late + dice.between(500, 3'000)));
    aim.add(Aim::at(back), fmt::format("elect: {{partition: {}}}", aim.partition()));
    for (const Aim::Target& node : {aim.replica(0), aim.replica(1), Aim::named("controller-1")})
        aim.needs(node, {"", 0, back});
}

/// Brokers restart one after the other, perhaps before the previous one has caught up.
void rolling_restart(Aim& aim) {
    Dice& dice = aim.dice();
    const std::string_view how = dice.chance(60) ? "shutdown" : "crash";
    std::int64_t time = aim.busy_time(50);
    for (std::int64_t id = 1; id <= std::min<std::int64_t>(3, aim.cast().brokers); ++id) {
        const Aim::Target broker = Aim::named(fmt::format("broker-{}", id));
        const Aim::End end = Aim::after(dice.between(200, 3'000));
        aim.add(Aim::at(time), fmt::format("{}: {}", how, broker.text), end);
        aim.needs(broker, Aim::at(time));
        aim.stops(broker, Aim::at(time), end);
        time += end.span + dice.between(0, 4'000);
    }
}

/// A broker comes back with an empty disk and has to replicate everything again.
void replace_disk(Aim& aim) {
    const Aim::Target broker = aim.broker();
    const Aim::Moment when = Aim::at(aim.busy_time());
    const Aim::End end = Aim::after(aim.span() + 100);
    aim.add(when, "crash: " + broker.text, end);
    aim.add(Aim::at(when.from + 50), "wipe: " + broker.text);
    aim.needs(broker, when);
    aim.stops(broker, when, end);
}

/// One Produce request fails or loses its response while later ones may be in flight.
void disturb_produce(Aim& aim) {
    const Cast::Flow& flow = aim.flow();
    const Cast::Client& producer = aim.cast().clients[flow.client];
    if (!producer.gets_responses) return;
    const bool is_rejected = aim.dice().chance(55);
    const std::string message =
        fmt::format("api: Produce, kind: {}: {}", is_rejected ? "request, from" : "response, to",
                    producer.instance(1));
    const Aim::Moment when = aim.on(
        {fmt::format("message.delivered: {{{}}}", message), flow.requests, flow.start, flow.end});
    aim.add(when, is_rejected ? "answer: NOT_ENOUGH_REPLICAS" : "lose");
}

/// A producer crashes with records in its buffer, or between its database and Kafka.
void crash_busy_producer(Aim& aim) {
    const Cast::Flow& flow = aim.flow();
    const Cast::Client& producer = aim.cast().clients[flow.client];
    const Aim::Target node = Aim::named(producer.instance(1));
    const std::string_view event =
        producer.has_database && aim.dice().chance(40) ? "row.written" : "record.sent";
    const Aim::Moment when = aim.on(
        {fmt::format("{}: {{node: {}}}", event, node.text), flow.requests, flow.start, flow.end});
    const Aim::End end = Aim::after(aim.dice().between(100, 3'000));
    aim.add(when, "crash: " + node.text, end);
    aim.needs(node, when);
    aim.stops(node, when, end);
}

bool is_busy_member(const Cast::Client& client) {
    return client.subscribes && client.processes && client.receives > 0;
}

/// A member crashes, or pauses for longer than its session, between processing and committing.
void interrupt_busy_consumer(Aim& aim) {
    const Cast::Client* consumer = aim.client_with(is_busy_member);
    if (consumer == nullptr) return;
    Dice& dice = aim.dice();
    const Cast::Topic& topic = aim.cast().topics[consumer->topic];
    const std::int64_t partition = consumer->topic == aim.flow().topic ? aim.flow().partition : 0;
    const std::string owner =
        fmt::format("\"owner({}/{}, {})\"", topic.name, partition, consumer->group);
    const Aim::Moment when = aim.on({"record.processed: {}", consumer->receives, consumer->ready,
                                     aim.flow().end + consumer->ready});
    if (dice.chance(consumer->instances > 1 ? 70 : 25)) {
        aim.add(when, "pause: " + owner,
                Aim::after(consumer->session_timeout + dice.between(2'000, 12'000)));
    } else {
        const Aim::End end = Aim::after(aim.span());
        aim.add(when, "crash: " + owner, end);
        aim.stops(Aim::named(consumer->instance(1)), when, end);
    }
    aim.causes({"group.rebalanced: {}", 2, when.from, when.to + consumer->session_timeout});
}

/// A member joins a group that is already consuming.
void grow_busy_group(Aim& aim) {
    const Cast::Client* consumer = aim.client_with(is_busy_member);
    if (consumer == nullptr) return;
    const std::int64_t time = std::max(aim.busy_time(), consumer->ready + 500);
    aim.add(Aim::at(time), fmt::format("scale: {{client: {}, instances: {}}}", consumer->family,
                                       consumer->instances + 1));
    if (!consumer->uses_consumer_protocol || consumer->instances == 1)
        aim.causes({"group.rebalanced: {}", 2, 0, time + 5'000});
}

/// Another broker has to take over a group, usually one that has committed offsets.
void move_coordinator(Aim& aim) {
    const Cast::Client* consumer = aim.client_with(is_busy_member);
    if (consumer == nullptr) return;
    const Aim::Target coordinator{fmt::format("\"coordinator(group {})\"", consumer->group), ""};
    const Aim::Moment when = Aim::at(consumer->ready + aim.dice().between(500, 8'000));
    fail_node(aim, coordinator, when, aim.span());
}

}  // namespace

void add_compound_incident(Aim& aim) {
    switch (aim.dice().between(0, 13)) {
        case 0:
        case 1:
        case 2: return failover_with_lagging_followers(aim);
        case 3:
        case 4: return elections_with_stale_metadata(aim);
        case 5: return rolling_restart(aim);
        case 6: return replace_disk(aim);
        case 7:
        case 8: return disturb_produce(aim);
        case 9: return crash_busy_producer(aim);
        case 10:
        case 11: return interrupt_busy_consumer(aim);
        case 12: return grow_busy_group(aim);
        default: return move_coordinator(aim);
    }
}

}  // namespace brokerscope::sim
