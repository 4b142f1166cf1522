#include "gui/panels/dialogs.h"

#include "gui/engine/text.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"
#include "sim/picture/scene/partition_nodes.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QTextBrowser>
#include <QVBoxLayout>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

QString keysOf(const Command& command) {
    QStringList keys;
    for (const QKeySequence& key : command.keys)
        keys.append(key.toString(QKeySequence::NativeText));
    return keys.join(u"  "_s);
}

QVBoxLayout* rowsOf(QDialog& dialog, const QString& name) {
    dialog.setObjectName(name);
    dialog.setAttribute(Qt::WA_DeleteOnClose);
    auto* rows = new QVBoxLayout(&dialog);
    rows->setContentsMargins(2 * grid, 2 * grid, 2 * grid, 2 * grid);
    rows->setSpacing(grid);
    return rows;
}

struct SignRow {
    Translatable sign;
    Translatable meaning;
};
constexpr SignRow signs[] = {
    {msg("card on a line"), msg("records in flight")},
    {msg("label on a line"), msg("another request, or a response")},
    {msg("small dot"), msg("routine traffic, such as a heartbeat")},
    {msg("dashed line with a black sign"), msg("a link that is cut or slow")},
    {msg("flag between two records"), msg("the high watermark")},
    {msg("#3 on a record"), msg("the producer's third record; offsets have no #")},
    {msg("dashed record with a cross"), msg("a lost record")},
    {msg("record with an equals sign and an arc"), msg("a duplicate, tied to its original")},
    {msg("record with an arrow"), msg("out of order")},
    {msg("thick bottom border"), msg("synced to disk")},
    {msg("dotted line between records"), msg("records are left out here")},
    {msg("crossed-out circle on a record"),
     msg("a tombstone: a record with a null value that deletes its key")},
    {msg("× in place of a record"), msg("a deleted record")},
    {msg("record with a cracked border"), msg("the record is corrupt on disk")},
    {msg("gray, with a dashed border"), msg("the node is down")},
    {msg("cylinder next to a broker's name"),
     msg("a disk fault: full (filled), stalled (II), failed (×) or slow (zigzag)")},
    {msg("orange hatching in the disk view"),
     msg("only in the page cache: at risk in a power loss")},
    {msg("triangle above the files in the disk view"), msg("where the disk is reading or writing")},
    {msg("II"), msg("the node is paused")},
    {msg("× on a link"), msg("a message was lost here")},
};

}  // namespace

CommandPalette::CommandPalette(Workspace& workspace, Commands& commands, QWidget* parent)
    : QDialog(parent),
      commands_(commands),
      words_(new QLineEdit(this)),
      found_(new QListWidget(this)) {
    QVBoxLayout* rows = rowsOf(*this, u"commandPalette"_s);
    setWindowTitle(workspace.say("Command palette"));
    words_->setObjectName(u"commandWords"_s);
    words_->setPlaceholderText(workspace.say("Search commands"));
    words_->setAccessibleName(words_->placeholderText());
    found_->setObjectName(u"commandList"_s);
    found_->setAccessibleName(windowTitle());
    found_->setFocusPolicy(Qt::NoFocus);
    rows->addWidget(words_);
    rows->addWidget(found_, 1);
    resize(56 * grid, 48 * grid);
    words_->installEventFilter(this);
    connect(words_, &QLineEdit::textChanged, this, &CommandPalette::search);
    connect(found_, &QListWidget::itemClicked, this, &CommandPalette::choose);
    search();
}

bool CommandPalette::eventFilter(QObject* watched, QEvent* event) {
    if (watched == words_ && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Up || key == Qt::Key_Down) {
            const int step = key == Qt::Key_Up ? -1 : 1;
            const int row = found_->currentRow() + step;
            if (row >= 0 && row < found_->count()) found_->setCurrentRow(row);
            return true;
        }
        if (key == Qt::Key_Return || key == Qt::Key_Enter) {
            choose();
            return true;
        }
    }
    return QDialog::eventFilter(watched, event);
}

void CommandPalette::search() {
    found_->clear();
    const QString wanted = words_->text().trimmed();
    for (std::size_t i = 0; i < commands_.all().size(); ++i) {
        const Command& command = commands_.all()[i];
        const QAction* action = commands_.action(i);
        if (!action->isEnabled()) continue;
        const bool fits = action->text().contains(wanted, Qt::CaseInsensitive) ||
                          toQt(command.name.english).contains(wanted, Qt::CaseInsensitive) ||
                          command.id.contains(wanted, Qt::CaseInsensitive);
        if (!fits) continue;
        const QString keys = keysOf(command);
        auto* item = new QListWidgetItem(keys.isEmpty() ? action->text()
                                                        : action->text() + u"    "_s + keys);
        item->setData(Qt::UserRole, command.id);
        found_->addItem(item);
    }
    found_->setCurrentRow(0);
}

void CommandPalette::choose() {
    const QListWidgetItem* item = found_->currentItem();
    if (item == nullptr) return;
    QAction* action = commands_.find(item->data(Qt::UserRole).toString());
    close();
    if (action != nullptr) action->trigger();
}

HelpPage::HelpPage(Workspace& workspace, const Commands& commands, QWidget* parent)
    : QDialog(parent) {
    QVBoxLayout* rows = rowsOf(*this, u"helpPage"_s);
    rows->setContentsMargins(0, 0, 0, 0);
    setWindowTitle(workspace.say("Help"));
    auto* page = new QTextBrowser(this);
    page->setObjectName(u"help"_s);
    page->setAccessibleName(windowTitle());
    page->setHtml(text(workspace, commands));
    rows->addWidget(page);
    resize(96 * grid, 80 * grid);
}

QString HelpPage::text(const Workspace& workspace, const Commands& commands) const {
    const auto escaped = [&](const Translatable& words) {
        return workspace.say(words).toHtmlEscaped();
    };
    QString page = u"<h2>%1</h2><p>%2</p>"_s.arg(
        escaped(msg("Using Brokerscope")),
        escaped(msg(
            "Click an object to inspect it. To inject a fault, pick one above the stage and click "
            "its target. A right-click lists every action on an object. In a replay, each action "
            "creates a branch, and the original run is kept.")));
    for (const CommandGroup group : {CommandGroup::run, CommandGroup::act, CommandGroup::view,
                                     CommandGroup::file, CommandGroup::help}) {
        QString table;
        for (const Command& command : commands.all())
            if (command.group == group)
                table +=
                    u"<tr><td style='white-space:nowrap'><b>%1</b>&nbsp;&nbsp;&nbsp;</td>"
                    u"<td>%2</td></tr>"_s.arg(keysOf(command).toHtmlEscaped(),
                                              escaped(command.name));
        if (!table.isEmpty())
            page += u"<h3>%1</h3><table cellpadding='2'>%2</table>"_s.arg(escaped(wordsOf(group)),
                                                                          table);
    }
    QString legend;
    for (const SignRow& row : signs)
        legend += u"<tr><td><b>%1</b>&nbsp;&nbsp;&nbsp;</td><td>%2</td></tr>"_s.arg(
            escaped(row.sign), escaped(row.meaning));
    page += u"<h3>%1</h3><table cellpadding='2'>%2</table>"_s.arg(escaped(msg("Symbols")), legend);
    return page;
}

namespace {

/// Partitions and nodes by their names, as entities.
QStringList thingsOf(Workspace& workspace) {
    QStringList things;
    if (!workspace.isOpen()) return things;
    const sim::scene::Moment moment = workspace.playback()->moment();
    for (const trace::Partition& partition : sim::scene::partitions_in_order(moment))
        things.append(u"partition:%1/%2"_s.arg(toQt(moment.view.names().text(partition.topic)))
                          .arg(partition.index));
    for (const std::string& node : moment.scenario.node_ids())
        things.append(u"node:"_s + toQt(node));
    return things;
}

}  // namespace

GoToDialog::GoToDialog(Workspace& workspace, QWidget* parent)
    : QDialog(parent),
      workspace_(workspace),
      place_(new QLineEdit(this)),
      complaint_(plainLabel(this)) {
    QVBoxLayout* rows = rowsOf(*this, u"goToDialog"_s);
    setWindowTitle(workspace.say("Go to"));
    place_->setObjectName(u"place"_s);
    place_->setPlaceholderText(workspace.say("3.2s, +10ms, #1234, orders/2 or broker-1"));
    place_->setAccessibleName(windowTitle());
    QStringList names;
    for (const QString& thing : thingsOf(workspace)) names.append(thing.section(u':', 1));
    auto* known = new QCompleter(names, this);
    known->setFilterMode(Qt::MatchContains);
    known->setCaseSensitivity(Qt::CaseInsensitive);
    place_->setCompleter(known);
    // Queued: the text stands in the field only afterwards.
    connect(known, qOverload<const QString&>(&QCompleter::activated), this, &GoToDialog::go,
            Qt::QueuedConnection);
    // While the list is open, Enter does not come to the button.
    connect(place_, &QLineEdit::returnPressed, this, [this, known] {
        if (known->popup()->isVisible() && !known->popup()->currentIndex().isValid()) go();
    });
    complaint_->setObjectName(u"fail"_s);
    complaint_->setWordWrap(true);
    auto* go_button = new QPushButton(workspace.say("Go"), this);
    go_button->setObjectName(u"go"_s);
    go_button->setDefault(true);
    rows->addWidget(place_);
    rows->addWidget(complaint_);
    rows->addWidget(go_button, 0, Qt::AlignRight);
    complaint_->hide();
    resize(40 * grid, sizeHint().height());
    connect(go_button, &QPushButton::clicked, this, &GoToDialog::go);
}

void GoToDialog::go() {
    const QString wanted = place_->text().trimmed();
    for (const QString& thing : thingsOf(workspace_))
        if (thing.section(u':', 1).compare(wanted, Qt::CaseInsensitive) == 0) {
            Q_EMIT thingWanted(thing);
            close();
            return;
        }
    const std::optional<Place> place = parsePlace(place_->text());
    if (!place || !goTo(workspace_, *place)) {
        complaint_->setText(
            workspace_.say("Enter a time (3.2s), a relative time (+10ms), an event (#1234), or "
                           "the name of a partition, broker or client."));
        complaint_->show();
        return;
    }
    close();
}

bool goTo(Workspace& workspace, const Place& place) {
    if (!workspace.isOpen()) return false;
    Playback& playback = *workspace.playback();
    switch (place.kind) {
        case Place::Kind::event: playback.seek(place.event); break;
        case Place::Kind::instant: playback.seek(core::Instant{place.span.ns}); break;
        case Place::Kind::later: playback.seek(playback.time() + place.span); break;
    }
    return true;
}

}  // namespace brokerscope::gui
