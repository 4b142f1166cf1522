#include "gui/panels/events_panel.h"

#include "gui/models/events_model.h"
#include "gui/widgets/format.h"
#include "gui/widgets/style.h"
#include "gui/widgets/tables.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QScrollBar>
#include <QTableView>
#include <QVBoxLayout>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

EventsPanel::EventsPanel(Workspace& workspace, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      model_(new EventsModel(workspace, this)),
      filter_(new QLineEdit(this)),
      all_(new QCheckBox(this)),
      count_(new QLabel(this)),
      table_(new QTableView(this)) {
    filter_->setObjectName(u"filter"_s);
    filter_->setClearButtonEnabled(false);
    all_->setObjectName(u"allEvents"_s);
    count_->setObjectName(u"quiet"_s);

    auto* head = new QHBoxLayout;
    head->setContentsMargins(2 * grid, grid, 2 * grid, grid);
    head->setSpacing(2 * grid);
    head->addWidget(filter_, 1);
    head->addWidget(all_);
    head->addWidget(count_);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addLayout(head);
    rows->addWidget(table_, 1);

    table_->setModel(model_);
    prepareTable(*table_, u"events"_s);
    connect(filter_, &QLineEdit::textChanged, this, [this](const QString& text) {
        model_->setFilter(text);
        followCursor();
    });
    connect(all_, &QCheckBox::toggled, this, [this](bool on) {
        model_->setShowAll(on);
        followCursor();
    });
    connect(table_, &QTableView::doubleClicked, this, &EventsPanel::goTo);
    connect(table_, &QTableView::activated, this, &EventsPanel::goTo);
    connect(model_, &QAbstractItemModel::rowsInserted, this, &EventsPanel::followCursor);
    connect(model_, &QAbstractItemModel::rowsRemoved, this, &EventsPanel::followCursor);
    connect(model_, &QAbstractItemModel::modelReset, this, &EventsPanel::followCursor);
    connect(&workspace_, &Workspace::moved, this, &EventsPanel::count);
    connect(&workspace_, &Workspace::languageChanged, this, &EventsPanel::retranslate);
    connect(&workspace_, &Workspace::themeChanged, this, &EventsPanel::retheme);
    retranslate();
    retheme();
}

void EventsPanel::setFilter(const QString& filter) { filter_->setText(filter); }

void EventsPanel::search() {
    filter_->setFocus(Qt::ShortcutFocusReason);
    filter_->selectAll();
}

void EventsPanel::retranslate() {
    filter_->setPlaceholderText(
        workspace_.say("Filter: m7, shop/7, broker-2, kind:fetch, error:NOT_LEADER, or any word"));
    filter_->setAccessibleName(workspace_.say("Event filter"));
    all_->setText(workspace_.say("Show idle traffic"));
    table_->setAccessibleName(workspace_.say("Events so far"));
    retheme();
    followCursor();
}

void EventsPanel::retheme() {
    fitTable(*table_, {u"000.000 s"_s, u"controller-1"_s, u"message.delivered_"_s});
}

void EventsPanel::followCursor() {
    count();
    if (isVisible()) table_->scrollToBottom();
}

/// The list ends where the world stands: whoever looks for a later record must not think that there
/// is none.
void EventsPanel::count() {
    const QString rows = QString::number(model_->rowCount());
    const Playback* playback = workspace_.playback();
    if (playback == nullptr || playback->atEnd())
        return count_->setText(workspace_.say("{} events", rows));
    count_->setText(workspace_.say("{} events up to {}", rows, timeText(playback->time())));
}

void EventsPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    retheme();  // only now the table has the font that it will be painted with
    followCursor();
}

void EventsPanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    followCursor();
}

void EventsPanel::goTo(const QModelIndex& index) {
    const trace::EventId event = model_->eventAt(index.row());
    if (workspace_.isOpen() && event != trace::no_event) workspace_.playback()->seek(event);
}

}  // namespace brokerscope::gui
