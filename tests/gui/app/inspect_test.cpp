// A click on a thing fills the inspector with what is true of it at the cursor.

#include "sim/picture/scene/membership.h"
#include "sim/screen/inspector/entity_ref.h"
#include "tests/gui/support/scripted_window.h"

#include <QTreeView>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>

namespace brokerscope::tests {

namespace {

namespace trace = core::trace;
using sim::scene::EntityKind;

class Inspect : public testing::Test, protected ScriptedWindow {
protected:
    using Rows = std::map<std::string, std::string>;

    /// What the inspector says after a click on the thing: its rows, and those below them as
    /// `Group / State`.
    Rows click(const std::string& entity) {
        line(QStringLiteral("click ") + gui::toQt(entity));
        EXPECT_EQ(workspace.selected(), entity);
        const auto* tree = window.findChild<QTreeView*>(QStringLiteral("inspector"));
        EXPECT_TRUE(tree->isVisible()) << entity;
        Rows rows;
        read(*tree->model(), {}, {}, rows);
        return rows;
    }
    const sim::ClusterView& view() { return workspace.playback()->view(); }
    std::string name(trace::Name known) { return std::string(view().names().text(known)); }
    sim::ui::EntityRef ref(const std::string& id) {
        return *sim::ui::parseEntity(id, view().names());
    }

    void node_is_true(const std::string& id) {
        const sim::NodeView& node = *view().node(ref(id).node);
        Rows rows = click(id);
        EXPECT_EQ(rows["State"], sim::name_of(node.state)) << id;
        if (node.registered) {
            EXPECT_EQ(rows["Broker ID"], fmt::format("{}", node.broker.value));
            EXPECT_EQ(rows["Fenced"], node.fenced ? "yes" : "no");
        }
        for (const sim::ProducerView& producer : view().producers())
            if (producer.node == node.name) {
                EXPECT_EQ(rows["Records sent"], fmt::format("{}", producer.sent));
                EXPECT_EQ(rows["Acknowledged"], fmt::format("{}", producer.acked));
            }
        for (const sim::ConsumedView& read : view().consumed())
            if (read.node == node.name) {
                const std::string row =
                    "Position in " + sim::ui::textOf(read.partition, view().names());
                EXPECT_EQ(rows[row], read.position ? fmt::format("{}", read.position->value) : "—");
            }
        if (id == "node:controller-1") controller_is_true(rows);
    }
    void controller_is_true(Rows& rows) {
        std::set<std::int32_t> alive;
        for (const sim::NodeView& node : view().nodes())
            if (node.registered && !node.fenced) alive.insert(node.broker.value);
        EXPECT_EQ(rows["Active brokers"], fmt::format("[{}]", fmt::join(alive, ", ")));
        for (const sim::PartitionView& partition : view().partitions()) {
            if (name(partition.partition.topic).starts_with("__")) continue;
            const std::string leader =
                partition.leader == core::no_broker
                    ? "none"
                    : fmt::format("broker-{}, epoch {}", partition.leader.value,
                                  partition.epoch.value);
            EXPECT_EQ(
                rows["Partition leaders / " + sim::ui::textOf(partition.partition, view().names())],
                leader);
        }
    }
    void replica_is_true(const std::string& id) {
        const sim::ReplicaView& replica = *view().replica(ref(id).partition, ref(id).node);
        Rows rows = click(id);
        EXPECT_EQ(rows["Role"], sim::name_of(replica.role));
        EXPECT_EQ(rows["Log end offset (LEO)"], fmt::format("{}", replica.log_end.value));
        EXPECT_EQ(rows["High watermark (HW)"], fmt::format("{}", replica.hw.value));
    }
    void record_is_true(const std::string& id) {
        const sim::ui::EntityRef record = ref(id);
        const sim::ReplicaView& replica = *view().log_at(record.partition, record.node);
        Rows rows = click(id);
        EXPECT_EQ(rows["Offset"], fmt::format("{}", record.offset.value));
        EXPECT_EQ(rows["Committed"], record.offset < replica.hw ? "yes" : "no");
        EXPECT_EQ(rows["Synced to disk"], record.offset < replica.synced ? "yes" : "no");
    }
    void message_is_true(const std::string& id) {
        const sim::MessageView* message = view().message(ref(id).message);
        if (message == nullptr) return;  // lost a moment ago
        Rows rows = click(id);
        EXPECT_EQ(rows["State"], "in flight");
        EXPECT_EQ(rows["From"], name(message->message.from));
        EXPECT_EQ(rows["To"], name(message->message.to));
        EXPECT_EQ(rows["Correlation ID"], fmt::format("{}", message->message.correlation_id));
    }
    void link_is_true(const std::string& id) {
        const sim::ui::EntityRef link = ref(id);
        const auto flying =
            std::ranges::count_if(view().in_flight(), [&](const sim::MessageView& message) {
                const std::set<trace::Name> ends{message.message.from, message.message.to};
                return ends == std::set{link.node, link.other};
            });
        Rows rows = click(id);
        EXPECT_EQ(rows["Endpoint A"], name(link.node));
        EXPECT_EQ(rows["Endpoint B"], name(link.other));
        EXPECT_EQ(rows["Messages in flight"], fmt::format("{}", flying));
    }
    void group_is_true(const std::string& id) {
        const sim::GroupView& group = *view().group(ref(id).what);
        Rows rows = click(id);
        EXPECT_EQ(rows["State"], sim::name_of(group.state));
        EXPECT_EQ(rows["Generation"], fmt::format("{}", group.generation));
        EXPECT_EQ(rows["Members"], fmt::format("{}", group.members.size()));
        const sim::scene::Moment moment = workspace.playback()->moment();
        for (const sim::GroupPartitionView& owned : group.partitions) {
            const std::string row = sim::ui::textOf(owned.partition, view().names());
            EXPECT_EQ(rows[row + " / Assigned to"], name(owned.assigned));
            EXPECT_EQ(rows[row + " / Committed"],
                      owned.committed ? fmt::format("{}", owned.committed->value) : "");
            const auto lag = sim::scene::lag_of(moment, owned);
            const std::string behind = !owned.committed ? "no offset committed"
                                       : lag            ? fmt::format("lag {} (", lag->records)
                                                        : "—";
            EXPECT_TRUE(rows[row].starts_with(behind)) << rows[row] << " is not " << behind;
        }
    }
    void is_true(EntityKind kind, const std::string& id) {
        switch (kind) {
            case EntityKind::node: return node_is_true(id);
            case EntityKind::replica: return replica_is_true(id);
            case EntityKind::record: return record_is_true(id);
            case EntityKind::message: return message_is_true(id);
            case EntityKind::link: return link_is_true(id);
            case EntityKind::group: return group_is_true(id);
            default: return;
        }
    }

private:
    static void read(const QAbstractItemModel& model, const QModelIndex& above,
                     const std::string& prefix, Rows& rows) {
        for (int row = 0; row < model.rowCount(above); ++row) {
            const QModelIndex index = model.index(row, 0, above);
            const std::string name = prefix + gui::fromQt(index.data().toString());
            rows[name] = gui::fromQt(model.index(row, 1, above).data().toString());
            read(model, index, name + " / ", rows);
        }
    }
};

TEST_F(Inspect, a_click_on_each_kind_of_thing_shows_its_true_values) {
    lines(
        {"open group-zombie-gc", "click button:layers", "click button:show:polling", "key Escape"});
    gui::Playback& playback = *workspace.playback();
    std::map<EntityKind, int> seen;
    for (const int part : {2, 5, 9}) {
        playback.seek(core::Instant{playback.recording().end().ns * part / 10});
        while (view().in_flight().empty() && playback.step_forward()) {
        }
        // Two of each kind: the topmost one, which is in full sight, and the first.
        const std::vector<sim::scene::Entity> things = window.world().stage().list().entities;
        std::map<EntityKind, int> here;
        const auto look_at = [&](const sim::scene::Entity& thing) {
            const bool all = thing.kind == EntityKind::node;
            if (!all && here[thing.kind] >= 2) return;
            ++here[thing.kind];
            ++seen[thing.kind];
            SCOPED_TRACE(thing.id);
            is_true(thing.kind, thing.id);
        };
        std::for_each(things.rbegin(), things.rend(), look_at);
    }
    for (const EntityKind kind : {EntityKind::node, EntityKind::replica, EntityKind::record,
                                  EntityKind::message, EntityKind::link, EntityKind::group})
        EXPECT_GE(seen[kind], 2) << sim::scene::name_of(kind);
}

}  // namespace
}  // namespace brokerscope::tests
