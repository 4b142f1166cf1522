// Acts on processes and machines, and who leads a partition.

#include "sim/scenario/format/forms.h"
#include "sim/screen/actions/acts_parts.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope::sim {

namespace {

using scenario::NodeRefs;
using scenario::Text;

/// May one of `refs` be this node? A role counts for all who can play it.
bool may_name(const NodeRefs& refs, const Situation& now, std::string_view node) {
    const bool broker = now.is_broker(node);
    const bool client = now.scenario.client(node) != nullptr;
    return std::ranges::any_of(refs, [&](const scenario::NodeRef& ref) {
        using Kind = scenario::NodeRef::Kind;
        switch (ref.kind) {
            case Kind::id: return ref.name == node;
            case Kind::leader:
            case Kind::follower:
            case Kind::brokers:
            case Kind::transaction_coordinator:
            case Kind::coordinator:
            case Kind::rack: return broker;
            case Kind::controller:
            case Kind::standby:
            case Kind::controllers: return !broker && !client;
            case Kind::owner:
            case Kind::clients: return client;
            case Kind::any:
                return ref.name == "client" ? client : ref.name == "broker" ? broker : false;
        }
        return false;
    });
}

Act make(std::string id, char key, Text title, Text meaning) {
    Act act;
    act.id = std::move(id);
    act.key = key;
    act.title = std::move(title);
    act.meaning = std::move(meaning);
    return act;
}

void add_once(Act& act, scenario::Action action) {
    act.choices.push_back({"now", translations("now"), std::move(action), {}});
}

Text down_reason(const NodeView* node, const std::string& name) {
    if (node == nullptr || node->state == ProcessState::unknown)
        return translations("{} has not started yet.", name);
    if (node->state == ProcessState::crashed || node->state == ProcessState::stopped)
        return translations("{} is already down.", name);
    return {};
}

Text paused_reason(const NodeView* node, const std::string& name) {
    if (node != nullptr && node->state == ProcessState::paused)
        return translations("{} is paused and cannot respond.", name);
    return {};
}

/// The first of them that says something.
Text either(Text first, Text second) {
    return first.by_language.empty() ? std::move(second) : std::move(first);
}

void add_ends_of_process(const Situation& now, const std::string& name, const NodeView* node,
                         std::vector<Act>& acts) {
    const Text down = down_reason(node, name);
    Act crash = make("crash", 'K', translations("Crash {}", name),
                     translations("The process crashes. Data in the page cache survives."));
    now.add_spans(crash, {scenario::Crash{node_ref(name)}});
    now.add(acts, std::move(crash), down);

    Act power = make(
        "power-loss", 0, translations("Cut power to {}", name),
        translations(
            "The machine loses power. Its peers are not notified, and unsynced data may be lost."));
    const auto with = [&](std::string id, Text title, scenario::Keep keep) {
        power.choices.push_back(
            {std::move(id), std::move(title), {scenario::PowerLoss{node_ref(name), keep}}, {}});
    };
    with("keep-by-seed", translations("lose random unsynced pages (by seed)"),
         scenario::Keep::by_seed);
    with("keep-none", translations("lose all unsynced pages"), scenario::Keep::none);
    with("keep-all", translations("lose no pages"), scenario::Keep::all);
    now.add(acts, std::move(power), down);

    Act shutdown = make(
        "shutdown", 0, translations("Shut down {}", name),
        translations("A controlled shutdown: the node hands over its work, finishes and stops."));
    now.add_spans(shutdown, {scenario::Shutdown{node_ref(name)}});
    now.add(acts, std::move(shutdown), either(down, paused_reason(node, name)));
}

void add_pause(const Situation& now, const std::string& name, const NodeView* node,
               std::vector<Act>& acts) {
    Act pause =
        make("pause", 0, translations("Pause {}", name),
             translations("Like a long GC pause: the process is alive but does not respond, and "
                          "its timers fire late."));
    now.add_spans(pause, {scenario::Pause{node_ref(name)}});
    now.add(acts, std::move(pause), either(down_reason(node, name), paused_reason(node, name)));
}

void add_start(const Situation& now, const std::string& name, const NodeView* node,
               std::vector<Act>& acts) {
    Act start = make("start", 'U', translations("Start {}", name),
                     translations("Starts a new process with the data that is on the disk."));
    add_once(start, {scenario::Start{node_ref(name)}});
    Text why_not;
    if (node == nullptr || node->state == ProcessState::unknown)
        why_not = translations("{} will start automatically at its scheduled time.", name);
    else if (node->state == ProcessState::up || node->state == ProcessState::paused)
        why_not = translations("{} is already running.", name);
    now.add(acts, std::move(start), std::move(why_not));
}

/// Of a real program only its connections are ours.
void add_acts_on_program(const Situation& now, const std::string& name, const NodeView* node,
                         std::vector<Act>& acts) {
    Act crash =
        make("crash", 'K', translations("Disconnect and block {}", name),
             translations(
                 "Its connections are closed and new ones are refused. To the cluster, it looks "
                 "like a crash."));
    now.add_spans(crash, {scenario::Crash{node_ref(name)}});
    now.add(acts, std::move(crash), down_reason(node, name));
    add_pause(now, name, node, acts);
    if (node == nullptr || node->state != ProcessState::crashed) return;
    Act start = make("start", 'U', translations("Unblock {}", name),
                     translations("Its next connection attempt succeeds."));
    add_once(start, {scenario::Start{node_ref(name)}});
    now.add(acts, std::move(start), {});
}

void add_apart(const Situation& now, const std::string& name, std::vector<Act>& acts) {
    Act isolate =
        make("isolate", 'C', translations("Isolate {}", name),
             translations(
                 "All traffic to and from the node is blocked. Messages wait; they are not lost."));
    now.add_spans(isolate, {scenario::Isolate{node_ref(name)}});
    Text why_not;
    const NodeRefs self = node_ref(name);
    for (const ActiveFault& active : now.active_faults()) {
        const auto* other = std::get_if<scenario::Isolate>(&active.fault->action.what);
        if (other != nullptr && other->node == self)
            why_not = translations("{} is already isolated.", name);
    }
    if (why_not.by_language.empty() && now.connections(name) == 0)
        why_not = translations("{} has no open connections.", name);
    now.add(acts, std::move(isolate), why_not);

    if (!now.is_broker(name)) return;
    NodeRefs others;
    std::size_t connections = 0;
    for (const std::string& other : now.scenario.node_ids()) {
        if (other == name || now.scenario.client(other) != nullptr) continue;
        others.push_back({.kind = scenario::NodeRef::Kind::id, .name = other});
        connections += now.connections(name, other);
    }
    Act part =
        make("partition", 0, translations("Partition {} from the rest of the cluster", name),
             translations("Other brokers and the controller cannot reach it, but clients can."));
    now.add_spans(part, {scenario::PartitionNetwork{{node_ref(name), others}}});
    if (connections == 0 && why_not.by_language.empty())
        why_not = translations("{} has no open connections to the rest of the cluster.", name);
    now.add(acts, std::move(part), std::move(why_not));
}

/// All disks of a broker, for so long; where it has several, also each alone.
template <class What>
void add_disk_choices(const Situation& now, Act& act, What what) {
    now.add_spans(act, {what});
    const std::string name = what.node.front().name;
    for (const scenario::Broker& broker : now.scenario.cluster.brokers) {
        if (broker.id != name) continue;
        for (std::string& log_dir : broker.log_dirs()) {
            what.log_dir = log_dir;
            act.choices.push_back({"only-" + log_dir,
                                   translations("only {}, until ended manually", log_dir),
                                   {what},
                                   {}});
        }
    }
}

/// What a power loss has left of a log is known when its broker starts.
Text dark_reason(const NodeView* node, const std::string& name) {
    if (node == nullptr || node->state != ProcessState::crashed || !node->power_lost) return {};
    return translations("The contents of the disk are unknown until {} starts.", name);
}

/// A bit turns over in the last record that a replica holds, or in one that is pointed at.
void add_corruption(const Situation& now, const std::string& name, std::vector<Act>& acts) {
    Act corrupt =
        make("disk.corrupt", 0, translations("Corrupt a record on {}", name),
             translations("A bit flips silently in the newest record. The corruption is found "
                          "when the record is read."));
    for (const ReplicaView& replica : now.view.replicas()) {
        const std::string topic(now.view.names().text(replica.partition.topic));
        if (now.view.names().text(replica.node) != name || now.scenario.topic(topic) == nullptr ||
            replica.log.empty())
            continue;
        const core::Offset last = replica.log[replica.log.size() - 1].end() - 1;
        const std::string partition = fmt::format("{}/{}", topic, replica.partition.index);
        corrupt.choices.push_back(
            {"in-" + partition,
             translations("in {}, offset {}", partition, last.value),
             {scenario::DiskCorrupt{node_ref(name), {topic, replica.partition.index}, last}},
             {}});
    }
    now.add(acts, std::move(corrupt), dark_reason(now.node(name), name));
}

void add_disk(const Situation& now, const std::string& name, const NodeView* node,
              std::vector<Act>& acts) {
    Act flush = make("disk.flush", 0, translations("Flush the disk of {}", name),
                     translations("Writes the dirty pages in the page cache to disk now."));
    add_once(flush, {scenario::DiskFlush{node_ref(name)}});
    const bool unsynced = std::ranges::any_of(now.view.replicas(), [&](const ReplicaView& one) {
        return now.view.names().text(one.node) == name && one.synced < one.log_end;
    });
    Text why_not = down_reason(node, name);
    if (why_not.by_language.empty() && !unsynced)
        why_not = translations("All of its data is already on disk.");
    now.add(acts, std::move(flush), std::move(why_not));

    Act full =
        make("disk.full", 0, translations("Fill the disk of {}", name),
             translations("The next write fails because the disk is full, and the broker exits."));
    add_disk_choices(now, full, scenario::DiskFull{node_ref(name)});
    now.add(acts, std::move(full), down_reason(node, name));

    Act error =
        make("disk.error", 0, translations("Fail the next disk write on {}", name),
             translations(
                 "The disk returns an I/O error and is taken offline. The broker continues with "
                 "its other disks, or exits if it has none."));
    add_disk_choices(now, error, scenario::DiskError{node_ref(name)});
    now.add(acts, std::move(error), down_reason(node, name));

    Act slow = make("disk.slow", 0, translations("Slow the disk of {}", name),
                    translations("Every disk operation takes ten times as long."));
    add_disk_choices(now, slow, scenario::DiskSlow{node_ref(name)});
    now.add(acts, std::move(slow), down_reason(node, name));

    Act stall = make("disk.stall", 0, translations("Stall the disk of {}", name),
                     translations("Every write to the disk blocks until the stall ends."));
    add_disk_choices(now, stall, scenario::DiskStall{node_ref(name)});
    now.add(acts, std::move(stall), down_reason(node, name));

    add_corruption(now, name, acts);

    Act wipe = make("wipe", 0, translations("Wipe the disk of {}", name),
                    translations("Erases all data, as if the machine had been replaced."));
    add_once(wipe, {scenario::Wipe{node_ref(name)}});
    const bool is_down = node != nullptr && (node->state == ProcessState::crashed ||
                                             node->state == ProcessState::stopped);
    const auto holds_nothing = [&](const ReplicaView& replica) {
        return now.view.names().text(replica.node) != name || replica.log_end == core::Offset{0};
    };
    const bool is_empty =
        is_down && now.is_broker(name) && std::ranges::all_of(now.view.replicas(), holds_nothing);
    now.add(acts, std::move(wipe),
            !is_down   ? translations("The broker must be down first.")
            : is_empty ? translations("The disk is already empty.")
                       : Text{});
}

void add_send(const Situation& now, const scenario::Client& client, const NodeView* node,
              std::vector<Act>& acts) {
    if (!client.producer) return;
    Act send = make("send", 0, translations("Send one more record from {}", client.id),
                    translations("The record is sent in addition to the scenario's own records."));
    std::vector<std::string> known;
    for (scenario::Send entry : client.producer->send) {
        const std::string to = entry.calls.empty() ? entry.topic : entry.calls.front();
        if (std::ranges::find(known, to) != known.end()) continue;
        known.push_back(to);
        entry.count = 1;
        entry.start = entry.every = {};
        entry.to.reset();
        entry.transactions = {};  // its own, which commits
        send.choices.push_back({"to-" + to,
                                translations("to {}", to),
                                {scenario::SendMore{client.id, std::move(entry)}},
                                {}});
    }
    now.add(acts, std::move(send),
            either(down_reason(node, client.id), paused_reason(node, client.id)));
}

/// Why the offsets of a group cannot be set by hand now.
Text busy_reason(const Situation& now, const std::string& group) {
    const trace::Name* name = now.view.names().find(group);
    const auto groups = now.view.groups();
    const auto known = std::ranges::find_if(
        groups, [&](const GroupView& one) { return name != nullptr && one.group == *name; });
    if (known == groups.end()) return translations("No consumer has joined the group yet.");
    bool is_any_up = known->state != GroupState::empty;
    for (const scenario::Client& client : now.scenario.clients)
        if (client.consumer && client.consumer->group() == group)
            is_any_up = is_any_up || now.is_up(client.id);
    if (is_any_up)
        return translations(
            "Kafka rejects a reset until all members have left the group or timed out.");
    return {};
}

void add_reset(const Situation& now, const scenario::Client& client, std::vector<Act>& acts) {
    if (!client.consumer || client.consumer->group().empty()) return;
    const std::string group = client.consumer->group();
    Act reset = make("reset-offsets", 0, translations("Reset the offsets of group {}", group),
                     translations("When consumers rejoin, they resume from the new offsets."));
    using To = scenario::ResetOffsets::To;
    for (const std::string& topic : client.consumer->subscribe) {
        reset.choices.push_back({"earliest-" + topic,
                                 translations("to the earliest offsets of {}", topic),
                                 {scenario::ResetOffsets{group, topic, To::earliest, {}, {}}},
                                 {}});
        reset.choices.push_back({"latest-" + topic,
                                 translations("to the latest offsets of {}", topic),
                                 {scenario::ResetOffsets{group, topic, To::latest, {}, {}}},
                                 {}});
    }
    now.add(acts, std::move(reset), busy_reason(now, group));
}

/// More or fewer members of a group. An instance that the scenario does not know yet is added to it
/// (Recording::act).
void add_scale(const Situation& now, const scenario::Client& client, std::vector<Act>& acts) {
    if (!client.consumer || client.consumer->group().empty() || client.is_real()) return;
    constexpr std::int32_t most = 100;  // of the language
    std::int32_t running = 0;
    for (const scenario::Client& one : now.scenario.clients) {
        const NodeView* node = one.family == client.family ? now.node(one.id) : nullptr;
        if (node != nullptr &&
            (node->state == ProcessState::up || node->state == ProcessState::paused))
            ++running;
    }
    const std::string& name = client.family;
    Act more = make("scale-up", 0, translations("Add an instance of {}", name),
                    translations("The new consumer joins the group and triggers a rebalance."));
    add_once(more, {scenario::Scale{name, running + 1}});
    Text why_not;
    if (running >= most)
        why_not = translations("The limit of 100 instances has been reached.");
    else if (now.scenario.came.outside &&
             running >= std::ranges::count(now.scenario.clients, name, &scenario::Client::family))
        why_not =
            translations("A live cluster cannot have more instances than its scenario defines.");
    now.add(acts, std::move(more), std::move(why_not));
    if (running < 2) return;
    Act fewer = make("scale-down", 0, translations("Remove an instance of {}", name),
                     translations("The last instance shuts down and leaves the group cleanly."));
    add_once(fewer, {scenario::Scale{name, running - 1}});
    now.add(acts, std::move(fewer), {});
}

/// Why nobody could change which topics there are.
Text undecided_reason(const Situation& now) {
    const auto& controllers = now.scenario.cluster.controllers;
    const auto running =
        std::ranges::count_if(controllers, [&](const auto& one) { return now.is_up(one.id); });
    if (running * 2 > std::ssize(controllers)) return {};
    return translations("This action needs a running controller.");
}

void add_growth_act(const Situation& now, const std::string& topic, std::vector<Act>& acts) {
    std::int32_t partitions = 0;
    for (const PartitionView& partition : now.view.partitions())
        if (now.view.names().text(partition.partition.topic) == topic) ++partitions;
    Act grow = make(
        "add-partitions", 0, translations("Add a partition to {}", topic),
        translations(
            "Keys may map to different partitions from now on. Existing records do not move."));
    add_once(grow, {scenario::AddPartitions{topic, partitions + 1}});
    const bool can_place =
        std::ranges::any_of(now.scenario.cluster.brokers, [&](const scenario::Broker& broker) {
            const NodeView* node = now.node(broker.id);
            return now.is_up(broker.id) && node->registered && !node->fenced;
        });
    now.add(acts, std::move(grow),
            either(undecided_reason(now),
                   can_place ? Text{}
                             : translations("No broker is available to lead the new partition.")));
}

void add_removal_act(const Situation& now, const std::string& topic, std::vector<Act>& acts) {
    Act remove =
        make("delete-topic", 0, translations("Delete topic {}", topic),
             translations("Deletes the topic's records and the offsets committed for it."));
    add_once(remove, {scenario::DeleteTopic{topic}});
    now.add(acts, std::move(remove), undecided_reason(now));
}

}  // namespace

std::vector<Act> acts_on_node(const Situation& now, std::string_view node_name) {
    if (!now.is_node(node_name)) return {};
    const std::string name(node_name);
    const NodeView* node = now.node(name);
    std::vector<Act> acts;
    if (now.scenario.is_real(name)) {
        add_acts_on_program(now, name, node, acts);
    } else {
        add_ends_of_process(now, name, node, acts);
        add_pause(now, name, node, acts);
        add_start(now, name, node, acts);
    }
    add_apart(now, name, acts);
    if (now.is_broker(name)) add_disk(now, name, node, acts);
    if (const scenario::Client* client = now.scenario.client(name)) {
        add_send(now, *client, node, acts);
        add_reset(now, *client, acts);
        add_scale(now, *client, acts);
    }
    for (const ActiveFault& active : now.active_faults()) {
        const auto& what = active.fault->action.what;
        const bool concerns = std::visit(
            [&](const auto& action) {
                using T = std::decay_t<decltype(action)>;
                if constexpr (std::is_same_v<T, scenario::Isolate> ||
                              std::is_same_v<T, scenario::Pause> || requires { action.log_dir; })
                    return may_name(action.node, now, name);
                else if constexpr (std::is_same_v<T, scenario::PartitionNetwork>)
                    return std::ranges::any_of(action.sides, [&](const NodeRefs& side) {
                        return may_name(side, now, name);
                    });
                else if constexpr (requires {
                                       action.a;
                                       action.b;
                                   })
                    return may_name(action.a, now, name) || may_name(action.b, now, name);
                else if constexpr (std::is_same_v<T, scenario::OneWay>)
                    return may_name(action.from, now, name) || may_name(action.to, now, name);
                else
                    return false;
            },
            what);
        if (concerns) acts.push_back(now.end_of(active));
    }
    return acts;
}

std::vector<Act> acts_on_record(const Situation& now, std::string_view partition,
                                std::string_view node, core::Offset offset) {
    std::vector<Act> acts;
    const auto which = scenario::parse_partition(partition);
    const trace::Name* topic = which ? now.view.names().find(which->topic) : nullptr;
    const trace::Name* broker = now.view.names().find(node);
    if (topic == nullptr || broker == nullptr || !now.is_broker(node)) return acts;
    const ReplicaView* replica = now.view.replica({*topic, which->partition}, *broker);
    if (replica == nullptr || !replica->log.holds(offset) || offset < replica->log_start ||
        offset >= replica->log_end)
        return acts;
    Act corrupt =
        make("disk.corrupt:record", 0, translations("Corrupt this record"),
             translations(
                 "A bit flips silently on disk. The corruption is found when the record is read."));
    add_once(corrupt, {scenario::DiskCorrupt{node_ref(node), *which, offset}});
    now.add(acts, std::move(corrupt), dark_reason(now.node(node), std::string(node)));
    return acts;
}

std::vector<Act> acts_on_partition(const Situation& now, std::string_view partition_name,
                                   std::string_view only) {
    std::vector<Act> acts;
    const std::size_t slash = partition_name.rfind('/');
    if (slash == std::string_view::npos) return acts;
    const trace::Name* topic = now.view.names().find(partition_name.substr(0, slash));
    if (topic == nullptr || now.scenario.topic(partition_name.substr(0, slash)) == nullptr)
        return acts;
    for (const PartitionView& partition : now.view.partitions()) {
        const std::string name = fmt::format(
            "{}/{}", now.view.names().text(partition.partition.topic), partition.partition.index);
        if (name != partition_name) continue;
        for (const scenario::Broker& broker : now.scenario.cluster.brokers) {
            if (!only.empty() && broker.id != only) continue;
            const trace::Name* known = now.view.names().find(broker.id);
            if (known == nullptr || now.view.replica(partition.partition, *known) == nullptr)
                continue;
            const auto isr = partition.isr.view();
            const bool in_sync = std::ranges::find(isr, broker.node_id.value) != isr.end();
            Act elect = make(
                "elect:" + broker.id, 0, translations("Make {} the leader of {}", broker.id, name),
                in_sync
                    ? translations("This replica is in the ISR, so no committed record is lost.")
                    : translations("This replica is not in the ISR. The election is unclean, and "
                                   "records may be lost."));
            const core::TopicPartition which{std::string(partition_name.substr(0, slash)),
                                             partition.partition.index};
            add_once(elect, {scenario::Elect{which, node_ref(broker.id), !in_sync}});
            Text why_not;
            if (partition.leader == broker.node_id)
                why_not = translations("This broker is already the leader.");
            else if (!now.is_up(broker.id))
                why_not = translations("{} is not running.", broker.id);
            else if (const NodeView* node = now.node(broker.id);
                     node == nullptr || !node->registered || node->fenced)
                why_not = translations("The controller has fenced this broker.");
            else
                why_not = undecided_reason(now);
            now.add(acts, std::move(elect), std::move(why_not));
        }
        if (!only.empty()) continue;
        add_growth_act(now, name.substr(0, slash), acts);
        add_removal_act(now, name.substr(0, slash), acts);
    }
    return acts;
}

}  // namespace brokerscope::sim
