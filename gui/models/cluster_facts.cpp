#include "gui/models/cluster_facts.h"

#include "gui/engine/entity_ref.h"
#include "sim/picture/scene/disk/disk_signs.h"
#include "sim/picture/scene/membership.h"
#include "sim/picture/scene/timeline/timeline.h"

#include <fmt/format.h>

#include <utility>

namespace brokerscope::gui {

namespace {

/// Rows in the window's language.
class Rows {
public:
    explicit Rows(Workspace& workspace)
        : workspace_(workspace),
          view_(workspace.playback()->view()),
          names_(workspace.recording().names()) {}

    QString name(trace::Name known) const { return toQt(names_.text(known)); }
    const sim::ClusterView& view() const { return view_; }

    Fact& add(Translatable what, const QString& value, std::string entity = {}) {
        rows_.push_back({workspace_.say(what), value, std::move(entity), trace::no_event, {}});
        return rows_.back();
    }
    void add(Translatable what, std::int64_t value) { add(what, QString::number(value)); }
    void under(Fact& row, const QString& what, const QString& value, std::string entity) {
        row.parts.push_back({what, value, std::move(entity), trace::no_event, {}});
    }
    /// As a row of its own, or under another.
    Fact partition(trace::Partition partition, const QString& value) const {
        const std::string text = textOf(partition, names_);
        return {toQt(text), value, partitionId(text), trace::no_event, {}};
    }
    std::string idOf(trace::Name node) const { return nodeId(names_.text(node)); }

    void push(Fact row) { rows_.push_back(std::move(row)); }
    std::vector<Fact> take() { return std::move(rows_); }

    const Workspace& workspace() const { return workspace_; }

private:
    Workspace& workspace_;
    const sim::ClusterView& view_;
    const trace::NameTable& names_;
    std::vector<Fact> rows_;
};

/// `lag 2 (0.4 s)`. Nobody knows it without a commit, or without a leader.
QString lag(const Rows& rows, const sim::scene::Moment& moment,
            const sim::GroupPartitionView& owned) {
    if (!owned.committed) return rows.workspace().say("no offset committed");
    const auto behind = sim::scene::lag_of(moment, owned);
    if (!behind) return QStringLiteral("—");
    return rows.workspace().say("lag {} ({:.1f} s)", behind->records,
                                static_cast<double>(behind->time.ns) / 1e9);
}

}  // namespace

std::vector<Fact> factsOfGroup(Workspace& workspace, const sim::GroupView& group,
                               trace::Name client) {
    Rows rows(workspace);
    rows.add(msg("State"), toQt(sim::name_of(group.state)));
    rows.add(msg("Generation"), group.generation);
    rows.add(msg("Coordinator"), rows.name(group.coordinator), rows.idOf(group.coordinator));
    rows.add(msg("Assignor"), rows.name(group.protocol));
    rows.add(msg("Rebalances"), group.rebalances);
    const bool whole = client == trace::Name{};
    if (whole) {
        rows.add(msg("Rejected commits"), group.rejected);
        Fact& members = rows.add(msg("Members"), QString::number(group.members.size()));
        for (const sim::MemberView& member : group.members)
            rows.under(members, rows.name(member.client), rows.name(member.member),
                       rows.idOf(member.client));
    }
    const sim::scene::Moment moment = workspace.playback()->moment();
    for (const sim::GroupPartitionView& owned : group.partitions) {
        if (!whole && owned.assigned != client) continue;
        Fact row = rows.partition(owned.partition, lag(rows, moment, owned));
        if (owned.committed)
            rows.under(row,
                       owned.share.start.is_known() ? rows.workspace().say("Start offset")
                                                    : rows.workspace().say("Committed"),
                       QString::number(owned.committed->value), {});
        if (whole && owned.assigned != trace::Name{})
            rows.under(row, rows.workspace().say("Assigned to"), rows.name(owned.assigned),
                       rows.idOf(owned.assigned));
        rows.push(std::move(row));
    }
    return rows.take();
}

std::vector<Fact> factsOfController(Workspace& workspace) {
    Rows rows(workspace);
    QStringList alive;
    QStringList fenced;
    for (const sim::NodeView& node : rows.view().nodes())
        if (node.registered) (node.fenced ? fenced : alive) << QString::number(node.broker.value);
    const auto list = [](QStringList ids) {
        return QStringLiteral("[") + ids.join(QStringLiteral(", ")) + QStringLiteral("]");
    };
    rows.add(msg("Active brokers"), list(alive));
    rows.add(msg("Fenced brokers"), list(fenced));
    Fact leaders{rows.workspace().say("Partition leaders"), {}, {}, trace::no_event, {}};
    for (const sim::PartitionView& partition : rows.view().partitions()) {
        // Kafka's own topics are no part of the story.
        if (fromQt(rows.name(partition.partition.topic)).starts_with("__")) continue;
        const QString leader = partition.leader == core::no_broker
                                   ? rows.workspace().say("none")
                                   : toQt(fmt::format("broker-{}, epoch {}", partition.leader.value,
                                                      partition.epoch.value));
        leaders.parts.push_back(rows.partition(partition.partition, leader));
    }
    leaders.value = QString::number(leaders.parts.size());
    rows.push(std::move(leaders));
    return rows.take();
}

std::vector<Fact> factsOfDisks(Workspace& workspace, trace::Name broker) {
    Rows rows(workspace);
    const sim::scene::DiskSigns signs(workspace.playback()->moment());
    const std::string_view language = workspace.language();
    for (const sim::scene::DiskSign& sign : signs.of(fromQt(rows.name(broker)))) {
        Fact& row =
            rows.add(msg("Disk"), toQt(sign.title(language)), sign.id(fromQt(rows.name(broker))));
        rows.under(row, rows.workspace().say("Since"), toQt(sim::scene::clock_text(sign.since)),
                   {});
        rows.under(row, rows.workspace().say("Effect"), toQt(sign.meaning(language)), {});
    }
    return rows.take();
}

}  // namespace brokerscope::gui
