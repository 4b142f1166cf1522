#include "gui/panels/differences_panel.h"

#include "gui/engine/text.h"
#include "gui/widgets/format.h"
#include "gui/widgets/style.h"
#include "gui/widgets/tables.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QScrollBar>
#include <QTableWidget>
#include <QToolButton>

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

DifferencesPanel::DifferencesPanel(Workspace& workspace, Comparison& comparison, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      comparison_(comparison),
      head_(new QHBoxLayout),
      sentence_(new QLabel(this)),
      first_(new QToolButton(this)),
      table_(new QTableWidget(0, 3, this)) {
    sentence_->setObjectName(u"title"_s);
    first_->setObjectName(u"link"_s);
    head_->setContentsMargins(2 * grid, grid / 2, 2 * grid, grid / 2);
    head_->setSpacing(grid / 2);
    head_->addWidget(sentence_);
    head_->addWidget(first_);
    head_->addStretch(1);
    auto* columns = new QHBoxLayout(this);
    columns->setContentsMargins(0, 0, 0, 0);
    columns->setSpacing(0);
    columns->addLayout(head_);
    columns->addWidget(table_, 1);
    table_->setMinimumHeight(1);
    prepareTable(*table_, u"differences"_s);
    connect(table_, &QTableWidget::cellClicked, this,
            [this](int row, int) { workspace_.follow(fromQt(table_->item(row, 0)->text())); });
    connect(first_, &QToolButton::clicked, this, [this] {
        if (const auto time = comparison_.firstDifference()) workspace_.playback()->seek(*time);
    });
    connect(&comparison_, &Comparison::changed, this, &DifferencesPanel::refresh);
    connect(&workspace_, &Workspace::moved, this, &DifferencesPanel::refresh);
    connect(&workspace_, &Workspace::branchChanged, this, &DifferencesPanel::refresh);
    connect(&workspace_, &Workspace::languageChanged, this, &DifferencesPanel::refresh);
    connect(&workspace_, &Workspace::themeChanged, this, &DifferencesPanel::refresh);
}

void DifferencesPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void DifferencesPanel::refresh() {
    if (!comparison_.comparing() || !isVisibleTo(window())) return;
    const std::vector<sim::RecordDifference> rows = comparison_.differences();
    const auto first = comparison_.firstDifference();
    sentence_->setText(rows.empty()
                           ? workspace_.say("No record has a different outcome so far.")
                           : workspace_.say("Records with a different outcome: {}", rows.size()));
    first_->setVisible(first.has_value());
    if (first) first_->setText(workspace_.say("runs diverge at {}", timeText(*first)));
    table_->setAccessibleName(workspace_.say("Differences"));
    table_->setHorizontalHeaderLabels(
        {workspace_.say("Record"), comparison_.firstTitle(), comparison_.secondTitle()});
    table_->setRowCount(static_cast<int>(rows.size()));
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const int row = static_cast<int>(i);
        const QString cells[] = {toQt(rows[i].record), toQt(rows[i].first), toQt(rows[i].second)};
        for (int column = 0; column < 3; ++column)
            table_->setItem(row, column, new QTableWidgetItem(cells[column]));
    }
    const QString wide = workspace_.say("charged more than once, twice in the log");
    fitTable(*table_, {u"billing/1000"_s, wide});
    table_->setVisible(!rows.empty());
    head_->setDirection(rows.empty() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    Q_EMIT refreshed();
}

int DifferencesPanel::neededHeight() const {
    constexpr int rows_max = 4;
    const int head = head_->sizeHint().height();
    if (table_->rowCount() == 0) return head;
    const QScrollBar* bar = table_->horizontalScrollBar();
    const int frame = table_->horizontalHeader()->sizeHint().height() + grid / 2 +
                      (bar->isVisible() ? bar->height() : 0);
    return std::max(head, frame + std::min(table_->rowCount(), rows_max) * table_->rowHeight(0));
}

}  // namespace brokerscope::gui
