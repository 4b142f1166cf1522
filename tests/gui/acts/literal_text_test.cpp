// Titles, ids and names from users are shown literally: never as HTML, never with a mnemonic.

#include "tests/gui/support/scripted_window.h"

#include <QAction>
#include <QFile>
#include <QLabel>
#include <QTemporaryDir>
#include <QTextDocumentFragment>
#include <QTreeView>

namespace brokerscope::gui {
namespace {

using namespace Qt::StringLiterals;

class LiteralText : public testing::Test, protected tests::ScriptedWindow {
protected:
    QString saved(const QString& name, const QByteArray& text) {
        QFile file(folder_.filePath(name));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
        return file.fileName();
    }
    void openScenario() {
        line(u"open "_s + saved(u"odd.yaml"_s, R"(scenario: odd
title: "<b>odd</b>"
cluster: {brokers: 1, topics: {orders: {partitions: 1}}}
clients:
  shop:
    producer: {}
    send: {topic: orders, count: 1}
  billing:
    consumer: {group.id: "<b>team</b>"}
    subscribe: orders
expect: {}
variants:
  - {name: other, title: "R&D", expect: {}}
)"));
    }

private:
    QTemporaryDir folder_;
};

TEST_F(LiteralText, an_ampersand_in_a_menu_is_no_mnemonic) {
    openScenario();
    lines({"key Ctrl+D"});
    const auto* item = window.findChild<QAction*>(u"variant:other"_s);
    ASSERT_NE(item, nullptr);
    EXPECT_TRUE(QKeySequence::mnemonic(item->text()).isEmpty());
    lines({"choose R&D"});
}

TEST_F(LiteralText, a_tooltip_shows_markup_as_text) {
    openScenario();
    lines({"key End"});
    workspace.select("node:billing");
    lines({"key V", "key I"});
    const QAbstractItemModel& model = *window.findChild<QTreeView*>(u"inspector"_s)->model();
    const QModelIndexList found = model.match(model.index(0, 1), Qt::DisplayRole, u"<b>team</b>"_s,
                                              1, Qt::MatchExactly | Qt::MatchRecursive);
    ASSERT_FALSE(found.isEmpty());
    const QString tip = found.front().data(Qt::ToolTipRole).toString();
    EXPECT_EQ(fromQt(QTextDocumentFragment::fromHtml(tip).toPlainText()), "<b>team</b>");
}

}  // namespace
}  // namespace brokerscope::gui
