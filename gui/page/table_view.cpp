#include "gui/page/table_view.h"

#include "gui/engine/literal_text.h"
#include "gui/widgets/style.h"

#include <QEvent>
#include <QHeaderView>
#include <QPushButton>
#include <QTextDocument>

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <algorithm>
#include <utility>

namespace brokerscope::gui {

using TableStyle = ui::Table::Style;

namespace {

/// The selected rows, with tabs between their cells.
QString copiedRows(const QTableView& table) {
    QStringList lines;
    const QModelIndexList rows = table.selectionModel()->selectedRows();
    for (const QModelIndex& row : rows) {
        QStringList cells;
        for (int column = 0; column < table.model()->columnCount(); ++column)
            cells.append(row.siblingAtColumn(column).data().toString());
        lines.append(cells.join(QLatin1Char('\t')));
    }
    return lines.join(QLatin1Char('\n'));
}

void prepareTable(QTableView& table) {
    table.setShowGrid(false);
    table.setSelectionBehavior(QAbstractItemView::SelectRows);
    table.setSelectionMode(QAbstractItemView::ExtendedSelection);
    table.setEditTriggers(QAbstractItemView::NoEditTriggers);
    table.setWordWrap(false);
    table.setTabKeyNavigation(false);
    table.verticalHeader()->hide();
    table.verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    table.verticalHeader()->setMinimumSectionSize(2 * grid);
    table.horizontalHeader()->setStretchLastSection(true);
    table.horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    table.horizontalHeader()->setHighlightSections(false);
    auto* copy = new QAction(&table);
    copy->setShortcut(QKeySequence::Copy);
    copy->setShortcutContext(Qt::WidgetShortcut);
    QObject::connect(copy, &QAction::triggered, &table,
                     [&table] { QApplication::clipboard()->setText(copiedRows(table)); });
    table.addAction(copy);
}

}  // namespace

class TableView::Model : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    const ui::Table& table() const { return table_; }

    /// Rows come and go only at the end, so that the selection stays.
    void set(const ui::Table& table, bool is_reset, const sim::scene::Theme& theme) {
        theme_ = &theme;
        const int before = rowCount();
        const auto after = static_cast<int>(table.size);
        if (is_reset) beginResetModel();
        if (!is_reset && after > before) beginInsertRows({}, before, after - 1);
        if (!is_reset && after < before) beginRemoveRows({}, after, before - 1);
        table_ = table;
        cached_index_ = -1;
        if (is_reset) return endResetModel();
        if (after > before) endInsertRows();
        if (after < before) endRemoveRows();
        if (after > 0) Q_EMIT dataChanged(index(0, 0), index(after - 1, columnCount() - 1));
    }

    /// A view asks for several roles of each cell in turn.
    const ui::Row& rowAt(int row) const {
        if (std::exchange(cached_index_, row) != row)
            cached_ = table_.row(static_cast<std::size_t>(row));
        return cached_;
    }

    int rowCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : static_cast<int>(table_.size);
    }
    int columnCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : static_cast<int>(table_.columns.size());
    }

    QVariant data(const QModelIndex& index, int role) const override {
        if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
        const ui::Row& row = rowAt(index.row());
        const ui::Cell& cell = row.cells[static_cast<std::size_t>(index.column())];
        if (role == Qt::DisplayRole) return toQt(cell.text);
        // As rich text, a long tip wraps.
        if (role == Qt::ToolTipRole && !row.tip.empty())
            return Qt::convertFromPlainText(toQt(row.tip), Qt::WhiteSpaceNormal);
        if (role == Qt::TextAlignmentRole && table_.style == TableStyle::matrix &&
            index.column() > 0)
            return static_cast<int>(Qt::AlignCenter);
        if (role != Qt::ForegroundRole) return {};
        if (cell.tone == ui::Tone::harm) return colourOf(theme_->violation);
        if (cell.tone == ui::Tone::quiet) return colourOf(theme_->quiet);
        return {};
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        if (role != Qt::DisplayRole || orientation != Qt::Horizontal || section < 0 ||
            section >= columnCount())
            return {};
        return toQt(table_.columns[static_cast<std::size_t>(section)].title);
    }

private:
    ui::Table table_;
    const sim::scene::Theme* theme_ = nullptr;
    mutable int cached_index_ = -1;
    mutable ui::Row cached_;
};

TableView::TableView(TableStyle look, std::function<void(const ui::Action&)> ask, QWidget* parent)
    : QTableView(parent), ask_(std::move(ask)), model_(new Model(this)) {
    setModel(model_);
    prepareTable(*this);
    setWordWrap(look == TableStyle::history);
    setProperty("wraps", wordWrap());
    if (look == TableStyle::matrix) {
        setSelectionMode(NoSelection);
        horizontalHeader()->setDefaultAlignment(Qt::AlignCenter);
        horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
        setStyleSheet(
            QStringLiteral("QTableView::item { padding: 0; } QHeaderView::section { border: 0; }"));
    }
    const auto choose = [this](const QModelIndex& index) {
        if (index.isValid() && index.row() < model_->rowCount())
            ask_(model_->rowAt(index.row()).action);
    };
    connect(this, &QTableView::activated, this, choose);
    // In a log, a click only selects, so that rows can be copied.
    connect(this, &QTableView::clicked, this, [this, choose](const QModelIndex& index) {
        if (table().style != TableStyle::log) choose(index);
    });
    connect(this, &QTableView::doubleClicked, this, [this, choose](const QModelIndex& index) {
        if (table().style == TableStyle::log) choose(index);
    });
    connect(selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& index) {
                if (index.isValid()) ask_({on_selection_, std::to_string(index.row())});
            });
    // Queued, because a header reports a stretched column before it has the new width.
    connect(
        horizontalHeader(), &QHeaderView::sectionResized, this,
        [this] {
            if (wordWrap()) resizeRowsToContents();
        },
        Qt::QueuedConnection);
}

const ui::Table& TableView::table() const { return model_->table(); }

void TableView::display(const ui::Block& block, bool is_new, const sim::scene::Theme& theme) {
    on_selection_ = block.action.verb;
    const auto title = &ui::Table::Column::title;
    const bool has_new_columns =
        !std::ranges::equal(block.table.columns, table().columns, {}, title, title);
    const bool has_new_rows = is_new || block.table.size != table().size;
    model_->set(block.table, is_new || has_new_columns, theme);
    if (has_new_columns && isVisible()) fit();
    if (table().style == TableStyle::matrix) placeButtons();
    if (!has_new_rows && !has_new_columns) return;
    if (wordWrap()) resizeRowsToContents();
    showEnd();
}

/// A button stays while the table grows, so that a click or the focus is not lost.
void TableView::placeButtons() {
    horizontalHeader()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    for (int row = 0; row < model_->rowCount(); ++row) {
        const std::vector<ui::Cell> cells = model_->rowAt(row).cells;
        for (std::size_t column = 0; column < cells.size(); ++column) {
            const ui::Cell& cell = cells[column];
            const QModelIndex index = model_->index(row, static_cast<int>(column));
            if (cell.action.verb == ui::Verb::none) {
                setIndexWidget(index, nullptr);
                continue;
            }
            auto* button = qobject_cast<QPushButton*>(indexWidget(index));
            if (button == nullptr) {
                button = new QPushButton;
                connect(button, &QPushButton::clicked, this,
                        [this, row, column] { ask_(model_->rowAt(row).cells[column].action); });
                setIndexWidget(index, button);
            }
            button->setObjectName(toQt(cell.id));
            button->setText(literalMenuText(toQt(cell.text)));
            button->setAccessibleName(toQt(fmt::format("{}, {}: {}", cells.front().text,
                                                       table().columns[column].title, cell.text)));
        }
    }
}

void TableView::showEnd() {
    if (table().style == TableStyle::log || table().style == TableStyle::history) scrollToBottom();
}

void TableView::fit() {
    ensurePolished();
    const auto width_of = [&](std::string_view text) {
        return fontMetrics().horizontalAdvance(toQt(text));
    };
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + grid);
    for (int i = 0; const ui::Table::Column& column : table().columns)
        if (!column.widest.empty())
            setColumnWidth(i++,
                           std::max(width_of(column.widest), width_of(column.title)) + (3 * grid));
    if (wordWrap()) resizeRowsToContents();
}

bool TableView::event(QEvent* event) {
    const bool is_handled = QTableView::event(event);
    const QEvent::Type type = event->type();
    if (type == QEvent::Show || (type == QEvent::FontChange && isVisible())) fit();
    if (type == QEvent::Show || type == QEvent::Resize) showEnd();
    return is_handled;
}

}  // namespace brokerscope::gui
