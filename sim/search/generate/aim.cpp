#include "sim/search/generate/aim.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::sim {

namespace {

/// Longer than any run's main phase.
constexpr std::int64_t endless_span = 600'000;
/// How long a restarted node needs until it takes part again.
constexpr std::int64_t recovery_time = 700;

}  // namespace

Aim::Aim(const Cast& cast, Dice& dice) : cast_(cast), dice_(dice) {
    const Cast::Flow& main = flow();
    expect_producer(main);
    for (const Cast::Client& client : cast.clients)
        if (!client.sends) expect_consumer(client);
    events_.push_back({"node.started: {}", std::ssize(cast.clients), 0, 0});
    // Clients start after the faults of time 0.
    for (const Cast::Client& client : cast.clients)
        for (std::int64_t number = 1; number <= client.instances; ++number)
            kept_.stopped.push_back({client.instance(number), 0, 0});
    traffic_.push_back({"api: Fetch, kind: response", 1 + main.end / 500, 0, main.end});
    if (main.end > 2'500)
        for (const std::string_view kind : {"request", "response"})
            traffic_.push_back({fmt::format("api: BrokerHeartbeat, kind: {}", kind),
                                main.end / 2'500, 0, main.end});
}

void Aim::expect_exchange(std::string_view api, const Cast::Client& client, Cue when) {
    const std::string node = client.instance(1);
    when.event = fmt::format("api: {}, kind: request, from: {}", api, node);
    traffic_.push_back(when);
    when.event = fmt::format("api: {}, kind: response, to: {}", api, node);
    if (api != "Produce" || client.gets_responses) traffic_.push_back(std::move(when));
}

void Aim::expect_producer(const Cast::Flow& flow) {
    const Cast::Client& client = cast_.clients[flow.client];
    const Cue first{"", 1, 0, flow.start + 200};
    // Produce is listed several times, so that it is drawn more often.
    for (int i = 0; i < 4; ++i)
        expect_exchange("Produce", client, {"", flow.requests, flow.start, flow.end});
    expect_exchange("Metadata", client, first);
    if (client.is_idempotent) {
        expect_exchange("InitProducerId", client, first);
        events_.push_back({"producer.identified: {}", 1, first.from, first.to});
    }
    for (const std::string_view kind : {"record.appended", "hw.advanced", "batch.acknowledged"})
        events_.push_back({fmt::format("{}: {{}}", kind), flow.requests, flow.start, flow.end});
}

void Aim::expect_consumer(const Cast::Client& client) {
    const Cue first{"", 1, 0, client.ready + 200};
    const std::int64_t last = std::max(flow().end, client.ready + 200);
    const auto event = [&](std::string_view kind, std::int64_t times, std::int64_t to) {
        events_.push_back({fmt::format("{}: {{}}", kind), times, client.ready, to});
    };
    if (client.subscribes) {
        expect_exchange("FindCoordinator", client, first);
        if (client.uses_consumer_protocol) {
            expect_exchange("ConsumerGroupHeartbeat", client, first);
        } else {
            expect_exchange("JoinGroup", client, first);
            expect_exchange("SyncGroup", client, first);
            if (last > client.ready + 3'500) expect_exchange("Heartbeat", client, {"", 1, 0, last});
        }
        event("group.rebalanced", 1, first.to);
        event("partition.acquired", 1, first.to);
    }
    // With several instances, the first one may get no partition.
    const auto of_any_instance = [&](std::string_view api, std::int64_t to) {
        for (const std::string_view kind : {"request", "response"})
            traffic_.push_back({fmt::format("api: {}, kind: {}", api, kind), 1, 0, to});
    };
    of_any_instance("ListOffsets", first.to);
    if (!client.group.empty()) of_any_instance("OffsetFetch", first.to);
    if (client.receives == 0) return;
    event("record.polled", 1 + std::min(client.receives, flow().requests) / 8, last);
    if (client.processes) event("record.processed", client.receives, last);
    if (!client.commits) return;
    of_any_instance("OffsetCommit", last);
    event("offsets.committed", 1, last);
}

std::string Aim::partition() const { return fmt::format("{}/{}", topic().name, flow().partition); }

Aim::Target Aim::replica(std::int64_t rank) const {
    if (!topic().assignment.empty()) {
        const auto& replicas = topic().assignment[static_cast<std::size_t>(flow().partition)];
        return named(fmt::format("broker-{}", replicas[static_cast<std::size_t>(rank)]));
    }
    if (rank == 0) return {fmt::format("\"leader({})\"", partition()), ""};
    return {fmt::format("\"follower({}, {})\"", partition(), rank), ""};
}

Aim::Target Aim::any_replica() { return replica(dice_.between(0, topic().replicas - 1)); }

Aim::Target Aim::broker() {
    if (!topic().assignment.empty() && dice_.chance(70)) return any_replica();
    return named(fmt::format("broker-{}", dice_.between(1, cast_.brokers)));
}

Aim::Target Aim::server() {
    switch (dice_.between(0, 9)) {
        case 0:
        case 1:
        case 2: return {fmt::format("\"leader({})\"", partition()), replica(0).node};
        case 3:
            if (topic().replicas == 1) return broker();
            return {fmt::format("\"follower({})\"", partition()), ""};
        case 4: return {"any(broker)", ""};
        case 5: return named("controller-1");
        default: return broker();
    }
}

Aim::Target Aim::instance_of(const Cast::Client& client) {
    return named(client.instance(dice_.between(1, client.instances)));
}

Aim::Target Aim::client() { return instance_of(dice_.pick(cast_.clients)); }

Aim::Target Aim::anybody() { return dice_.chance(65) ? server() : client(); }

const Cast::Client* Aim::client_with(bool (*is_wanted)(const Cast::Client&)) {
    std::vector<const Cast::Client*> wanted;
    for (const Cast::Client& client : cast_.clients)
        if (is_wanted(client)) wanted.push_back(&client);
    return wanted.empty() ? nullptr : dice_.pick(wanted);
}

std::int64_t Aim::busy_time(std::int64_t percent) {
    const std::int64_t span = flow().end - flow().start;
    return flow().start + dice_.between(span / 10, std::max(span / 10, span * percent / 100));
}

std::int64_t Aim::time() {
    const std::int64_t way = dice_.between(1, 100);
    if (way <= 12) return dice_.pick(std::vector<std::int64_t>{0, 1, 1, 10, 100, 500});
    if (way <= 22) return flow().end + dice_.between(0, 6'000);
    return busy_time();
}

Aim::Moment Aim::at(std::int64_t time) { return {fmt::format("at: {}ms", time), time, time}; }

Aim::Moment Aim::on(const Cue& cue) {
    const std::int64_t nth = dice_.between(1, dice_.chance(50) ? cue.times : (cue.times + 9) / 10);
    const std::string which = nth == 1 ? "" : fmt::format(", nth: {}", nth);
    return {fmt::format("when: {{{}{}}}", cue.event, which), cue.from, cue.to};
}

Aim::Traffic Aim::messages() { return dice_.pick(traffic_); }

Aim::Cue Aim::cue() {
    if (!kept_.caused.empty() && dice_.chance(50)) return dice_.pick(kept_.caused);
    if (dice_.chance(60)) return dice_.pick(events_);
    Cue message = messages();
    const std::string_view step = dice_.chance(65) ? "sent" : "delivered";
    message.event = fmt::format("message.{}: {{{}}}", step, message.event);
    return message;
}

Aim::Moment Aim::moment() {
    const std::int64_t way = dice_.between(1, 100);
    if (way <= 55) return at(time());
    if (way <= 85) return on(cue());
    if (way <= 95) {
        const Moment event = on(cue());
        const std::int64_t by = dice_.pick(std::vector<std::int64_t>{1, 10, 200, 1'000, 5'000});
        // `when: {…}` becomes `after: {…, by: …}`.
        const std::string_view match = std::string_view(event.text).substr(6);
        return {fmt::format("after: {}, by: {}ms}}", match.substr(0, match.size() - 1), by),
                event.from + by, event.to + by};
    }
    static constexpr std::string_view paces[] = {"3s", "exponential(2s)", "uniform(1s, 5s)"};
    const std::string pace = dice_.pick(paces);
    const std::int64_t to = std::max(flow().end, dice_.between(8'000, 15'000));
    return {fmt::format("every: \"{}\", to: {}ms", pace, to), 0, to};
}

std::int64_t Aim::span() {
    const std::int64_t timeout = cast_.broker_session_timeout;
    switch (dice_.between(0, 9)) {
        case 0: return 10;
        case 1: return 200;
        case 2:
        case 3: return dice_.between(500, 2'000);
        case 4:
        case 5: return timeout + dice_.between(-500, 1'500);
        case 6:
        case 7: return timeout + dice_.between(1'500, 8'000);
        case 8: return cast_.replica_lag_time * 3 / 2 + dice_.between(0, 3'000);
        default: return dice_.between(10'000, 60'000);
    }
}

Aim::End Aim::after(std::int64_t span) { return {fmt::format(", for: {}ms", span), span}; }

Aim::End Aim::end() {
    const std::int64_t way = dice_.between(1, 100);
    if (way <= 80) return after(span());
    if (way <= 85) return {", for: ever", endless_span};
    if (way <= 92) {
        static constexpr std::string_view events[] = {"leader.elected", "isr.shrunk",
                                                      "broker.fenced",  "group.rebalanced",
                                                      "batch.retried",  "hw.advanced"};
        return {fmt::format(", until: {{{}: {{}}}}", dice_.pick(events)), endless_span};
    }
    return {"", endless_span};
}

void Aim::add(const Moment& when, std::string_view action, const End& end) {
    const bool is_word = !action.contains(':');
    current_.text += fmt::format("  - {{{}, do: {}{}{}{}}}\n", when.text, is_word ? "" : "{",
                                 action, is_word ? "" : "}", end.text);
}

void Aim::needs(const Target& target, const Moment& when) {
    // An event cannot fire before the clients have started.
    const std::int64_t from = std::max(when.from, std::min<std::int64_t>(when.to, 1));
    current_.needed.push_back({target.node, from, when.to});
}

void Aim::stops(const Target& target, const Moment& when, const End& end) {
    const std::int64_t back = when.to + end.span;
    current_.stopped.push_back({target.node, when.from, back + recovery_time});
    const bool is_replica = std::ranges::any_of(topic().assignment, [&](const auto& replicas) {
        return std::ranges::any_of(
            replicas, [&](std::int64_t id) { return target.node == fmt::format("broker-{}", id); });
    });
    if (!is_replica || topic().replicas == 1 || end.span >= endless_span) return;
    // The broker leaves the ISR when its session expires or when it registers again.
    causes({"isr.shrunk: {}", 1, when.from, back + cast_.broker_session_timeout});
    const std::int64_t rejoined = back + cast_.broker_session_timeout;
    causes({"isr.expanded: {}", 1, when.from + end.span, rejoined});
    causes({"message.sent: {api: AlterPartition, kind: request}", 1, when.from, rejoined});
    causes({"message.sent: {api: AlterPartition, kind: response}", 1, when.from, rejoined});
    if (target.node == replica(0).node) causes({"leader.elected: {}", 1, when.from, rejoined});
}

void Aim::causes(Cue cue) { current_.caused.push_back(std::move(cue)); }

bool Aim::Claim::overlaps(const Claim& other) const {
    const auto may_be = [](const std::string& one, const std::string& two) {
        return one == two || (one.empty() && two.starts_with("broker-"));
    };
    return (may_be(node, other.node) || may_be(other.node, node)) && from <= other.to &&
           other.from <= to;
}

bool Aim::commit() {
    const Script incident = std::exchange(current_, {});
    const auto conflict = [](const std::vector<Claim>& needed, const std::vector<Claim>& stopped) {
        return std::ranges::any_of(needed, [&](const Claim& need) {
            return std::ranges::any_of(stopped,
                                       [&](const Claim& stop) { return need.overlaps(stop); });
        });
    };
    if (incident.text.empty() || conflict(incident.needed, kept_.stopped) ||
        conflict(kept_.needed, incident.stopped))
        return false;
    kept_.text += incident.text;
    kept_.needed.insert(kept_.needed.end(), incident.needed.begin(), incident.needed.end());
    kept_.stopped.insert(kept_.stopped.end(), incident.stopped.begin(), incident.stopped.end());
    kept_.caused.insert(kept_.caused.end(), incident.caused.begin(), incident.caused.end());
    return true;
}

}  // namespace brokerscope::sim
