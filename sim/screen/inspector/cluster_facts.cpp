#include "sim/screen/inspector/cluster_facts.h"

#include "sim/picture/scene/disk/disk_signs.h"
#include "sim/picture/scene/membership.h"
#include "sim/picture/scene/timeline/timeline.h"
#include "sim/screen/inspector/entity_ref.h"

#include <fmt/format.h>

#include <utility>

namespace brokerscope::sim::ui {

namespace {

/// `lag 2 (0.4 s)`. Nobody knows it without a commit, or without a leader.
std::string lag(const Speech& say, const scene::Moment& moment, const GroupPartitionView& owned) {
    if (!owned.committed) return say("no offset committed");
    const auto behind = scene::lag_of(moment, owned);
    if (!behind) return "—";
    return say("lag {} ({:.1f} s)", behind->records, static_cast<double>(behind->time.ns) / 1e9);
}

Fact& addPartition(Fact& into, const std::string& partition, std::string_view value) {
    return into.add(partition, value, partitionId(partition));
}

void addNode(Fact& into, std::string_view what, std::string_view node) {
    into.add(what, node, nodeId(node));
}

}  // namespace

void append_number(std::string& list, std::int64_t number) {
    if (!list.empty()) list += ", ";
    list += std::to_string(number);
}

std::vector<Fact> factsOfGroup(Playhead& run, const Speech& say, const GroupView& group,
                               trace::Name client) {
    const trace::NameTable& names = run.recording().names();
    Fact rows;
    rows.add(say("State"), name_of(group.state));
    rows.add(say("Generation"), std::to_string(group.generation));
    addNode(rows, say("Coordinator"), names.text(group.coordinator));
    rows.add(say("Assignor"), names.text(group.protocol));
    rows.add(say("Rebalances"), std::to_string(group.rebalances));
    const bool whole = client == trace::Name{};
    if (whole) {
        rows.add(say("Rejected commits"), std::to_string(group.rejected));
        Fact& members = rows.add(say("Members"), std::to_string(group.members.size()));
        for (const MemberView& member : group.members)
            members.add(names.text(member.client), names.text(member.member),
                        nodeId(names.text(member.client)));
    }
    const scene::Moment moment = run.moment();
    for (const GroupPartitionView& owned : group.partitions) {
        if (!whole && owned.assigned != client) continue;
        Fact& row = addPartition(rows, textOf(owned.partition, names), lag(say, moment, owned));
        if (owned.committed)
            row.add(owned.share.start.is_known() ? say("Start offset") : say("Committed"),
                    std::to_string(owned.committed->value));
        if (whole && owned.assigned != trace::Name{})
            addNode(row, say("Assigned to"), names.text(owned.assigned));
    }
    return std::move(rows.parts);
}

std::vector<Fact> factsOfController(Playhead& run, const Speech& say) {
    const trace::NameTable& names = run.recording().names();
    Fact rows;
    std::string alive;
    std::string fenced;
    for (const NodeView& node : run.view().nodes())
        if (node.registered) append_number(node.fenced ? fenced : alive, node.broker.value);
    rows.add(say("Active brokers"), "[" + alive + "]");
    rows.add(say("Fenced brokers"), "[" + fenced + "]");
    Fact& leaders = rows.add(say("Partition leaders"), {});
    for (const PartitionView& partition : run.view().partitions()) {
        // Kafka's own topics are no part of the story.
        if (names.text(partition.partition.topic).starts_with("__")) continue;
        const std::string leader =
            partition.leader == core::no_broker
                ? say("none")
                : fmt::format("broker-{}, epoch {}", partition.leader.value, partition.epoch.value);
        addPartition(leaders, textOf(partition.partition, names), leader);
    }
    leaders.value = std::to_string(leaders.parts.size());
    return std::move(rows.parts);
}

std::vector<Fact> factsOfDisks(Playhead& run, const Speech& say, trace::Name broker) {
    const std::string name(run.recording().names().text(broker));
    const scene::Moment now = run.moment();
    const scene::DiskSigns signs({now.scenario, now.view, now.edits});
    Fact rows;
    for (const scene::DiskSign& sign : signs.of(name)) {
        Fact& row = rows.add(say("Disk"), sign.title(say.language()), sign.id(name));
        row.add(say("Since"), scene::clock_text(sign.since));
        row.add(say("Effect"), sign.meaning(say.language()));
    }
    return std::move(rows.parts);
}

}  // namespace brokerscope::sim::ui
