#include "gui/panels/inspection_panel.h"
#include "sim/screen/inspector/entity_ref.h"
#include "sim/screen/inspector/facts.h"
#include "tests/gui/page/open_workspace.h"

#include <QAbstractButton>
#include <QLabel>
#include <QSignalSpy>
#include <QTreeWidget>

namespace brokerscope::gui {
namespace {

class InspectorTest : public tests::OpenWorkspace {
protected:
    InspectorTest() { panel_.show(); }

    /// Steps on until a message of the API flies; its id.
    std::string flying(core::ApiKey api) {
        while (playback().step_forward())
            for (const sim::MessageView& message : playback().view().in_flight())
                if (message.message.api == api) return ui::messageId(message.message.message);
        return {};
    }
    QTreeWidget* tree() const { return panel_.findChild<QTreeWidget*>(); }
    int rows() const { return tree() == nullptr ? 0 : tree()->topLevelItemCount(); }
    std::string title() const {
        return fromQt(panel_.findChild<QLabel*>(QStringLiteral("inspected"))->text());
    }
    std::string valueOf(const char* name) const {
        const auto found = tree()->findItems(QString::fromUtf8(name), Qt::MatchExactly);
        return found.isEmpty() ? "(no such row)" : fromQt(found.front()->text(1));
    }
    const ui::Fact& facts() {
        return facts_ = ui::factsOf(playback(), workspace_.selected(), workspace_.speech());
    }
    QAbstractButton& button(const char* name) const {
        return *panel_.findChild<QAbstractButton*>(QString::fromUtf8(name));
    }

    InspectorPanel panel_{workspace_, nullptr};
    ui::Fact facts_;
};

TEST_F(InspectorTest, nothing_selected_is_nothing_shown) {
    EXPECT_EQ(rows(), 0);
    EXPECT_EQ(title(), "Inspector");
    workspace_.select("node:nobody");
    EXPECT_EQ(rows(), 0);
}

TEST_F(InspectorTest, each_kind_of_thing_has_values) {
    const std::string message = flying(core::ApiKey::produce);
    ASSERT_FALSE(message.empty());
    workspace_.select(message);
    EXPECT_GT(rows(), 5);
    playback().to_end();
    for (const std::string& id :
         {std::string("node:shop"), std::string("node:broker-1"), std::string("link:broker-1~shop"),
          std::string("partition:orders/0"), std::string("replica:orders/0@broker-1"),
          std::string("record:orders/0@broker-1#0"), std::string("mark:hw:orders/0@broker-1"),
          message, "event:" + std::to_string(playback().position().event.value)}) {
        workspace_.select(id);
        EXPECT_GT(rows(), 1) << id;
        EXPECT_NE(title(), "Inspector") << id;
    }
}

TEST_F(InspectorTest, values_are_those_of_the_view_at_the_cursor) {
    workspace_.select("replica:orders/0@broker-1");
    const trace::NameTable& names = playback().reader().names();
    const auto ref = ui::parseEntity("replica:orders/0@broker-1", names);
    int changes = 0;
    std::string last;
    for (int i = 0; i < 60 && playback().step_forward(); ++i) {
        const sim::ReplicaView* replica = playback().view().replica(ref->partition, ref->node);
        ASSERT_NE(replica, nullptr);
        EXPECT_EQ(valueOf("Log end offset (LEO)"), std::to_string(replica->log_end.value));
        EXPECT_EQ(valueOf("High watermark (HW)"), std::to_string(replica->hw.value));
        changes += valueOf("Log end offset (LEO)") != last ? 1 : 0;
        last = valueOf("Log end offset (LEO)");
    }
    EXPECT_GT(changes, 2);
}

TEST_F(InspectorTest, a_message_does_not_tell_how_its_way_ends) {
    const std::string message = flying(core::ApiKey::produce);
    workspace_.select(message);
    EXPECT_EQ(valueOf("State"), "in flight");
    EXPECT_EQ(valueOf("Arrived"), "(no such row)");
    playback().to_end();
    EXPECT_NE(valueOf("Arrived"), "(no such row)");
}

TEST_F(InspectorTest, what_a_request_carries_is_named) {
    workspace_.select(flying(core::ApiKey::produce));
    bool named = false;
    for (const ui::Fact& fact : facts().parts)
        for (const ui::Fact& part : fact.parts) named = named || part.name.contains("shop/");
    EXPECT_TRUE(named);
}

TEST_F(InspectorTest, every_event_it_names_has_happened) {
    playback().seek(core::Instant{playback().recording().end().ns / 2});
    for (const char* id : {"record:orders/0@broker-1#0", "node:shop"}) {
        workspace_.select(id);
        for (const ui::Fact& fact : facts().parts)
            for (const ui::Fact& part : fact.parts)
                if (part.event != trace::no_event) {
                    EXPECT_LE(part.event.value, playback().position().event.value);
                }
    }
}

TEST_F(InspectorTest, only_values_change_while_the_rows_stay) {
    for (int i = 0; i < 5; ++i) playback().step_forward();
    workspace_.select("replica:orders/0@broker-1");
    QSignalSpy reset(tree()->model(), &QAbstractItemModel::modelReset);
    QSignalSpy changed(tree()->model(), &QAbstractItemModel::dataChanged);
    for (int i = 0; i < 30; ++i) playback().step_forward();
    EXPECT_EQ(reset.size(), 0);
    EXPECT_GT(changed.size(), 0);
}

TEST_F(InspectorTest, a_link_selects_its_object_and_the_arrows_return) {
    playback().to_end();
    workspace_.select("replica:orders/0@broker-1");
    EXPECT_FALSE(button("inspectorBack").isEnabled());
    Q_EMIT tree()->clicked(tree()->model()->index(0, 1));
    EXPECT_EQ(title(), "broker-1");
    button("inspectorBack").click();
    EXPECT_EQ(title(), "orders/0 @ broker-1");
    button("inspectorForward").click();
    EXPECT_EQ(workspace_.selected(), "node:broker-1");
    EXPECT_FALSE(button("inspectorForward").isEnabled());
}

}  // namespace
}  // namespace brokerscope::gui
