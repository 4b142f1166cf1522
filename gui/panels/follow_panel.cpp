#include "gui/panels/follow_panel.h"

#include "gui/engine/text.h"
#include "gui/models/follow_model.h"
#include "gui/widgets/icons.h"
#include "gui/widgets/style.h"
#include "gui/widgets/tables.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QTableView>
#include <QToolButton>
#include <QVBoxLayout>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr Translatable nothing_followed = msg(
    "Enter a record name, or click a record in a log and press F. Its history appears here, and it "
    "is highlighted in every view.");
constexpr Translatable not_yet = msg("This record has no events yet.");

}  // namespace

FollowPanel::FollowPanel(Workspace& workspace, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      model_(new FollowModel(workspace, this)),
      record_(new QLineEdit(this)),
      stop_(new QToolButton(this)),
      hint_(new QLabel(this)),
      table_(new QTableView(this)) {
    record_->setObjectName(u"followed"_s);
    stop_->setObjectName(u"stopFollowing"_s);
    hint_->setObjectName(u"quiet"_s);
    hint_->setWordWrap(true);
    hint_->setMargin(2 * grid);
    hint_->setAlignment(Qt::AlignTop);

    auto* head = new QHBoxLayout;
    head->setContentsMargins(2 * grid, grid, grid, grid);
    head->addWidget(record_, 1);
    head->addWidget(stop_);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addLayout(head);
    rows->addWidget(hint_, 1);
    rows->addWidget(table_, 1);

    table_->setModel(model_);
    prepareTable(*table_, u"life"_s);
    table_->setWordWrap(true);
    table_->setColumnHidden(FollowModel::node_column, true);  // each sentence names it
    connect(record_, &QLineEdit::returnPressed, this,
            [this] { workspace_.follow(fromQt(record_->text().trimmed())); });
    connect(stop_, &QToolButton::clicked, this, [this] { workspace_.follow({}); });
    // Queued: a header tells of a stretched column before it has the new width.
    connect(table_->horizontalHeader(), &QHeaderView::sectionResized, table_,
            &QTableView::resizeRowsToContents, Qt::QueuedConnection);
    connect(table_, &QTableView::clicked, this, &FollowPanel::goTo);
    connect(table_, &QTableView::activated, this, &FollowPanel::goTo);
    connect(model_, &QAbstractItemModel::modelReset, this, &FollowPanel::showRows);
    connect(model_, &QAbstractItemModel::rowsInserted, this, &FollowPanel::showRows);
    connect(model_, &QAbstractItemModel::rowsRemoved, this, &FollowPanel::showRows);
    connect(&workspace_, &Workspace::followedChanged, this, &FollowPanel::showRecord);
    connect(&workspace_, &Workspace::languageChanged, this, &FollowPanel::retranslate);
    connect(&workspace_, &Workspace::themeChanged, this, &FollowPanel::retheme);
    retranslate();
    retheme();
}

void FollowPanel::retranslate() {
    record_->setPlaceholderText(workspace_.say("Record name, such as shop/3"));
    record_->setAccessibleName(workspace_.say("Record to follow"));
    stop_->setToolTip(workspace_.say("Stop following"));
    stop_->setAccessibleName(stop_->toolTip());
    table_->setAccessibleName(workspace_.say("Record history"));
    showRecord();
}

void FollowPanel::retheme() {
    stop_->setIcon(icon(Sign::close, colourOf(workspace_.theme().quiet)));
    showRows();
}

void FollowPanel::showRecord() {
    if (record_->text() != toQt(workspace_.followed()))
        record_->setText(toQt(workspace_.followed()));
    showRows();
}

void FollowPanel::showRows() {
    const bool any = model_->rowCount() > 0;
    hint_->setText(workspace_.say(workspace_.followed().empty() ? nothing_followed : not_yet));
    hint_->setVisible(!any);
    table_->setVisible(any);
    stop_->setVisible(!workspace_.followed().empty());
    fitTable(*table_, {u"000.000 s"_s, u"broker-1"_s});
    // A life is a few dozen rows: each may have the lines that it needs.
    table_->resizeRowsToContents();
    if (any) table_->scrollToBottom();
}

void FollowPanel::goTo(const QModelIndex& index) {
    const trace::EventId event = model_->eventAt(index.row());
    if (workspace_.isOpen() && event != trace::no_event) workspace_.playback()->seek(event);
}

}  // namespace brokerscope::gui
