// Random incidents with one cause each. Every action of the scenario format is drawn here.

#include "sim/search/generate/aim.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

class Troublemaker {
public:
    Troublemaker(const Cast& cast, Dice& dice) : cast_(cast), dice_(dice), aim_(cast, dice) {}

    std::string text() {
        if (dice_.chance(6)) return "";
        std::int64_t left = dice_.between(1, 3);
        // An incident may not apply to this scenario, or conflict with an earlier one.
        for (int attempt = 0; left > 0 && attempt < 30; ++attempt) {
            add_incident();
            if (aim_.commit()) --left;
        }
        return aim_.text().empty() ? "" : "faults:\n" + aim_.text();
    }

private:
    using Target = Aim::Target;
    using Moment = Aim::Moment;
    using End = Aim::End;

    void add_incident() {
        const auto is_transactional = [](const Cast::Client& client) {
            return client.transactions > 0;
        };
        if (std::ranges::any_of(cast_.clients, is_transactional) && dice_.chance(50))
            return add_transaction_incident(aim_);
        if (dice_.chance(40)) return add_compound_incident(aim_);
        switch (dice_.between(0, 22)) {
            case 0:
            case 1:
            case 2: return stop("crash");
            case 3:
            case 4: return power_loss();
            case 5:
            case 6: return disturb("pause");
            case 7: return stop("shutdown");
            case 8: return disturb("isolate");
            case 9:
            case 10: return network();
            case 11:
            case 12: return one_message();
            case 13: return dice_.chance(50) ? many_messages() : error_response();
            case 14: return stop_and_start();
            case 15: return election();
            case 16: return disk_condition();
            case 17:
            case 18: return disk_operation();
            case 19: return administration();
            case 20: return offsets_or_scale();
            case 21: return machine();
            default: return several();
        }
    }

    /// A fault on a running node that lasts for a while.
    void lasting(std::string_view action, const Target& target, bool stops_it) {
        const Moment when = aim_.moment();
        const End end = aim_.end();
        aim_.add(when, action, end);
        aim_.needs(target, when);
        if (stops_it) aim_.stops(target, when, end);
    }
    void stop(std::string_view how) {
        const Target target = aim_.anybody();
        lasting(fmt::format("{}: {}", how, target.text), target, true);
    }
    void disturb(std::string_view how) {
        const Target target = aim_.anybody();
        lasting(fmt::format("{}: {}", how, target.text), target, false);
    }

    void power_loss() {
        const bool is_torn = dice_.chance(25);
        const Target target = is_torn ? aim_.any_replica() : aim_.server();
        std::string how;
        static constexpr std::string_view keeps[] = {"none", "all", "by-seed"};
        if (is_torn)
            how = fmt::format(", torn: {{partition: {}, at: {}%}}", aim_.partition(),
                              dice_.between(5, 95));
        else if (dice_.chance(40))
            how = ", keep: " + dice_.pick(keeps);
        const Moment when = is_torn ? Aim::at(aim_.busy_time()) : aim_.moment();
        const End end = aim_.end();
        aim_.add(when, fmt::format("power-loss: {{node: {}{}}}", target.text, how), end);
        aim_.stops(target, when, end);
    }

    /// Between two nodes that exchange messages.
    void network() {
        Target one = aim_.replica(0);
        Target other = Aim::named(cast_.clients[aim_.flow().client].instance(1));
        const std::int64_t link = dice_.between(0, 2);
        if (link == 0) {
            one = aim_.broker();
            other = Aim::named("controller-1");
        } else if (link == 1 && aim_.topic().replicas > 1) {
            other = aim_.replica(dice_.between(1, aim_.topic().replicas - 1));
        } else if (const Cast::Client* consumer = aim_.client_with(receives_records);
                   consumer != nullptr && dice_.chance(40)) {
            one = {"brokers", ""};
            other = aim_.instance_of(*consumer);
        }
        if (dice_.chance(50)) std::swap(one, other);
        static constexpr std::string_view slow[] = {"latency: 300ms", "latency: 2s",
                                                    "bandwidth: 50KB/s"};
        std::string action;
        switch (dice_.between(0, 3)) {
            case 0: action = fmt::format("cut: [{}, {}]", one.text, other.text); break;
            case 1:
                action = fmt::format("one-way: {{from: {}, to: {}}}", one.text, other.text);
                break;
            case 2:
                action = fmt::format("slow: {{between: [{}, {}], {}}}", one.text, other.text,
                                     dice_.pick(slow));
                break;
            default: action = "partition: " + two_sides(); break;
        }
        const Moment when = dice_.chance(60) ? Aim::at(aim_.busy_time()) : aim_.moment();
        aim_.add(when, action, aim_.end());
    }
    static bool receives_records(const Cast::Client& client) { return client.receives > 0; }

    /// One broker against the controller and the other brokers. Clients reach both sides.
    std::string two_sides() {
        const std::string alone = aim_.broker().text;
        std::string rest = "controller-1";
        for (std::int64_t id = 1; id <= cast_.brokers; ++id)
            if (const std::string name = fmt::format("broker-{}", id); name != alone)
                rest += ", " + name;
        return fmt::format("[[{}], [{}]]", alone, rest);
    }

    void one_message() {
        Aim::Cue cue = aim_.messages();
        const std::string_view step = dice_.chance(65) ? "sent" : "delivered";
        cue.event = fmt::format("message.{}: {{{}}}", step, cue.event);
        const Moment when = aim_.on(cue);
        switch (dice_.between(0, 4)) {
            case 0: return aim_.add(when, "lose: {notice: silence}");
            case 1: return aim_.add(when, fmt::format("delay: {}ms", aim_.span()));
            case 2: return aim_.add(when, "hold: {}", Aim::after(aim_.span()));
            default: return aim_.add(when, "lose");
        }
    }

    /// All messages of one kind, for an interval in which at least one is sent.
    void many_messages() {
        const Aim::Traffic traffic = aim_.messages();
        const std::int64_t gap = (traffic.to - traffic.from) / traffic.times;
        const std::int64_t from = traffic.from + gap * dice_.between(0, traffic.times - 1) * 3 / 4;
        const End end = Aim::after(gap + std::min<std::int64_t>(aim_.span(), 10'000));
        const std::int64_t way = dice_.between(0, 2);
        const std::string action =
            way == 0 ? fmt::format("lose: {{{}}}", traffic.event)
            : way == 1
                ? fmt::format("hold: {{{}}}", traffic.event)
                : fmt::format("delay: {{{}, by: {}ms}}", traffic.event, dice_.between(100, 1'500));
        aim_.add(Aim::at(from), action, end);
    }

    void error_response() {
        static constexpr std::string_view errors[][2] = {
            {"Produce", "NOT_ENOUGH_REPLICAS"},
            {"Produce", "NOT_LEADER_OR_FOLLOWER"},
            {"Produce", "REQUEST_TIMED_OUT"},
            {"Produce", "INVALID_RECORD"},
            {"Fetch", "NOT_LEADER_OR_FOLLOWER"},
            {"OffsetCommit", "NOT_COORDINATOR"},
            {"OffsetCommit", "COORDINATOR_LOAD_IN_PROGRESS"},
            {"JoinGroup", "COORDINATOR_NOT_AVAILABLE"}};
        const auto& [api, error] =
            errors[static_cast<std::size_t>(dice_.between(0, std::ssize(errors) - 1))];
        const Cast::Flow& flow = aim_.flow();
        Aim::Cue cue{fmt::format("message.sent: {{api: {}, kind: request}}", api), 1, 0, flow.end};
        if (api == "Produce" || api == "Fetch") cue.times = flow.requests;
        if (api == "Produce" && !cast_.clients[flow.client].gets_responses) return;
        if (api == "OffsetCommit" && !aim_.client_with([](const Cast::Client& client) {
                return client.commits && client.receives > 0;
            }))
            return;
        if (api == "JoinGroup" && !aim_.client_with([](const Cast::Client& client) {
                return client.subscribes && !client.uses_consumer_protocol;
            }))
            return;
        aim_.add(aim_.on(cue), fmt::format("answer: {}", error));
    }

    /// A node stays down until it is started, perhaps with an empty disk.
    void stop_and_start() {
        const bool is_broker = dice_.chance(75);
        const Target target = is_broker ? aim_.broker() : aim_.client();
        static constexpr std::string_view ways[] = {"crash", "shutdown", "power-loss"};
        const std::string how = dice_.pick(ways);
        const Moment when = Aim::at(aim_.time());
        // A clean shutdown takes a while.
        const std::int64_t down = aim_.span() + (how == "shutdown" ? 5'000 : 100);
        const End end = dice_.chance(30) ? End{", for: ever"} : End{};
        aim_.add(when, fmt::format("{}: {}", how, target.text), end);
        if (is_broker && dice_.chance(50))
            aim_.add(Aim::at(when.from + down - 10), "wipe: " + target.text);
        aim_.add(Aim::at(when.from + down), "start: " + target.text);
        aim_.needs(target, when);
        aim_.stops(target, when, Aim::after(down));
    }

    /// Leadership moves to a follower, and perhaps back to the preferred replica.
    void election() {
        if (aim_.topic().replicas == 1) return;
        const Target leader = aim_.replica(dice_.between(1, aim_.topic().replicas - 1));
        const std::string_view unclean = dice_.chance(20) ? ", unclean: true" : "";
        const bool moves_back = dice_.chance(40);
        Moment when = moves_back || dice_.chance(50) ? Aim::at(aim_.time()) : aim_.moment();
        aim_.add(when, fmt::format("elect: {{partition: {}, leader: {}{}}}", aim_.partition(),
                                   leader.text, unclean));
        if (moves_back) {
            when.to += dice_.between(1, 3'000);
            aim_.add(Aim::at(when.to), fmt::format("elect: {{partition: {}}}", aim_.partition()));
        }
        when.from = 0;  // an earlier failover may have made that follower the leader
        for (const Target& node : {leader, aim_.replica(0), Aim::named("controller-1")})
            aim_.needs(node, when);
    }

    /// All disks of a node, or one.
    std::string disk_of(const Target& node, std::int64_t percent_one) {
        if (cast_.log_dirs == 1 || !dice_.chance(percent_one)) return "node: " + node.text;
        return fmt::format("node: {}, log.dir: /data/{}", node.text,
                           dice_.between(1, cast_.log_dirs));
    }

    void disk_condition() {
        const Target node = aim_.broker();
        const std::string whose = disk_of(node, 80);
        switch (dice_.between(0, 5)) {
            case 0:
            case 1: return lasting(fmt::format("disk.full: {{{}}}", whose), node, true);
            case 2: return lasting(fmt::format("disk.slow: {{{}}}", whose), node, false);
            case 3: return lasting(fmt::format("disk.stall: {{{}}}", whose), node, false);
            case 4: return aim_.add(Aim::at(aim_.busy_time()), "disk.flush: " + node.text);
            default: return corruption();
        }
    }

    void corruption() {
        const Cast::Flow& flow = aim_.flow();
        if (flow.records_there < 4) return;
        const Target node = aim_.any_replica();
        const Moment when = Aim::at((flow.start + flow.end) / 2 + dice_.between(200, 3'000));
        aim_.add(when,
                 fmt::format("disk.corrupt: {{node: {}, partition: {}, offset: {}}}", node.text,
                             aim_.partition(), dice_.between(0, flow.records_there / 4)));
        aim_.needs(node, {"", 0, when.to});
    }

    /// One of the disk operations that the rest of the main flow causes on a replica.
    void disk_operation() {
        const Cast::Flow& flow = aim_.flow();
        const Target node = aim_.any_replica();
        const std::int64_t writes = std::min(flow.requests, flow.records_there);
        const std::int64_t nth = dice_.between(1, 1 + writes / 3);
        const std::int64_t from = aim_.busy_time(40);
        const Moment when = Aim::at(from);
        // Without records of its own, a broker still writes the metadata log and checkpoints.
        const End end = Aim::after(std::max<std::int64_t>(flow.end - from, 6'000) + aim_.span());
        const std::string whose = disk_of(node, 30);
        const std::int64_t way = dice_.between(1, 100);
        aim_.needs(node, {"", from, from + 5'000});
        if (way <= 20) {
            const std::string_view action = way <= 10 ? "lose-write" : "misdirect";
            aim_.add(when, fmt::format("disk.{}: {{{}, nth: {}}}", action, whose, nth), end);
            // The page cache hides such a write until a power loss.
            if (node.node.empty() || !dice_.chance(60)) return;
            const Moment later = Aim::at(from + end.span);
            const End down = Aim::after(aim_.span());
            aim_.add(later, "power-loss: " + node.text, down);
            return aim_.stops(node, later, down);
        }
        static constexpr std::string_view parts[] = {"none", "part", "whole"};
        static constexpr std::string_view kinds[] = {"read", "sync", "write",
                                                     "write, partial: 50%"};
        if (way <= 60) {
            aim_.add(when,
                     fmt::format("crash-at: {{node: {}, operation: {}, applied: {}}}", node.text,
                                 nth, dice_.pick(parts)),
                     end);
        } else {
            const std::string kind = dice_.pick(kinds);
            // Only a leader reads the log, for its followers and consumers.
            if (kind == "read" && (node.text != aim_.replica(0).text || writes == 0)) return;
            const bool is_rare = kind == "sync" && !cast_.flushes_every_append;
            aim_.add(when,
                     fmt::format("disk.error: {{{}, nth: {}, operation: {}}}", whose,
                                 is_rare ? 1 : nth, kind),
                     end);
        }
        aim_.stops(node, when, end);
    }

    /// Processors, clocks and quotas.
    void machine() {
        const Target node = dice_.chance(60) ? aim_.broker() : aim_.client();
        std::string action;
        switch (dice_.between(0, 3)) {
            case 0:
                action = fmt::format("cpu.slow: {{node: {}, factor: {}}}", node.text,
                                     dice_.between(2, 50));
                break;
            case 1:
                action = fmt::format("clock.skew: {{node: {}, by: {}s}}", node.text,
                                     dice_.between(-100, 100));
                break;
            case 2:
                action = fmt::format("clock.drift: {{node: {}, ppm: {}}}", node.text,
                                     dice_.between(-1'000, 1'000));
                break;
            default: {
                const std::string& client = dice_.pick(cast_.clients).family;
                const std::int64_t percent = dice_.between(1, 100);
                if (percent % 3 == 0)
                    return administer(
                        aim_.time(),
                        fmt::format(
                            "set-config: {{topic: {}, config: {{min.insync.replicas: {}}}}}",
                            aim_.topic().name, 1 + percent % 2));
                return administer(aim_.time(),
                                  fmt::format("set-quota: {{client: {}, request.percentage: {}}}",
                                              client, percent));
            }
        }
        lasting(action, node, false);
    }

    void administer(std::int64_t time, std::string_view action) {
        aim_.add(Aim::at(time), action);
        aim_.needs(Aim::named("controller-1"), Aim::at(time));
    }

    /// What an administrator does to a topic.
    void administration() {
        const Cast::Topic& topic = dice_.pick(cast_.topics);
        const Cast::Flow& flow = aim_.flow();
        const std::int64_t time = aim_.time();
        switch (dice_.between(0, 5)) {
            case 0:
                return administer(time, fmt::format("add-partitions: {{topic: {}, to: {}}}",
                                                    topic.name, topic.partitions + 2));
            case 1: return administer(time, "delete-topic: " + topic.name);
            case 2:
                administer(time, "delete-topic: " + topic.name);
                return administer(time + dice_.between(1, 9'000),
                                  fmt::format("create-topic: {{topic: {}}}", topic.name));
            case 3:
            case 4: {
                if (flow.records_there < 4 || aim_.topic().is_compacted) return;
                const std::int64_t half = (flow.start + flow.end) / 2 + dice_.between(200, 3'000);
                aim_.needs(aim_.replica(0), {"", 0, half});
                return administer(
                    half, fmt::format("delete-records: {{partition: {}, before: {}}}",
                                      aim_.partition(), dice_.between(1, flow.records_there / 3)));
            }
            default:
                return administer(
                    time, fmt::format("create-topic: {{topic: new-{}, partitions: {}}}", ++made_,
                                      dice_.between(1, 3)));
        }
    }

    void offsets_or_scale() {
        const Cast::Client& client = dice_.pick(cast_.clients);
        const Target first = Aim::named(client.instance(1));
        if (client.sends) {
            const Moment when = aim_.moment();
            const Cast::Topic& topic = dice_.pick(cast_.topics);
            aim_.needs(first, when);
            return aim_.add(when, fmt::format("send: {{client: {}, topic: {}, count: {}}}",
                                              first.text, topic.name, dice_.between(1, 20)));
        }
        const auto scale = [&](std::int64_t instances) {
            return fmt::format("scale: {{client: {}, instances: {}}}", client.family, instances);
        };
        if (client.group.empty() || dice_.chance(50)) {
            const Moment when = aim_.moment();
            const std::int64_t instances = (client.instances + dice_.between(1, 4)) % 5;
            for (std::int64_t gone = instances + 1; gone <= client.instances; ++gone)
                aim_.stops(Aim::named(client.instance(gone)), when, Aim::after(600'000));
            return aim_.add(when, scale(instances));
        }
        static constexpr std::string_view positions[] = {"earliest", "latest", "3", "1s"};
        const std::string to = dice_.pick(positions);
        const std::int64_t time = client.ready + dice_.between(500, 6'000);
        if (time % 3 == 0) {
            aim_.needs(first, Aim::at(time + 4'000));
            return aim_.add(Aim::at(time + 4'000),
                            fmt::format("expire: {{group: {}}}", client.group));
        }
        aim_.add(Aim::at(time), scale(0));
        administer(time + 2'000, fmt::format("reset-offsets: {{group: {}, topic: {}, to: {}}}",
                                             client.group, cast_.topics[client.topic].name, to));
        aim_.add(Aim::at(time + 3'000), scale(client.instances));
        for (std::int64_t number = 1; number <= client.instances; ++number) {
            aim_.needs(Aim::named(client.instance(number)), Aim::at(time));
            aim_.stops(Aim::named(client.instance(number)), Aim::at(time), Aim::after(3'000));
        }
    }

    /// One of several actions, or a fault that is ended explicitly.
    void several() {
        const Target one = aim_.server();
        const Target other = aim_.client();
        if (dice_.chance(60))
            return lasting(
                fmt::format("one.of: [{{crash: {}}}, {{pause: {}}}]", one.text, other.text), one,
                true);
        const Moment when = Aim::at(aim_.time());
        aim_.add(when, "isolate: " + one.text, {", for: ever"});
        aim_.add(Aim::at(when.from + aim_.span()), "heal: all");
    }

    const Cast& cast_;
    Dice& dice_;
    Aim aim_;
    std::int64_t made_ = 0;  ///< topics
};

}  // namespace

std::string ordinary_faults(const Cast& cast, Dice& dice) {
    return Troublemaker(cast, dice).text();
}

}  // namespace brokerscope::sim
