#include "gui/panels/results/search_panel.h"

#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/style.h"
#include "sim/platform/crew.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QTableWidget>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

/// A search starts processes, which the system may refuse. A job must not throw.
template <class Work>
auto caught(const Work& work) -> decltype(work()) {
    try {
        return work();
    } catch (const std::exception& error) {
        return std::unexpected(std::string(error.what()));
    }
}

}  // namespace

SearchPanel::SearchPanel(Workspace& workspace, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      guarantee_(new ChoiceBox(this)),
      models_(new ChoiceBox(this)),
      button_(new QPushButton(this)),
      back_(new QPushButton(this)),
      progress_(new QProgressBar(this)),
      headline_(wrapped({}, u"title"_s, this)),
      details_(wrapped({}, u"quiet"_s, this)),
      table_(new QTableWidget(this)) {
    setObjectName(u"searchPanel"_s);
    guarantee_->setObjectName(u"searchGuarantee"_s);
    for (const std::string_view name : sim::searched_guarantees) guarantee_->addItem(toQt(name));
    models_->setObjectName(u"searchModels"_s);
    models_->addItems({QString(), QString()});
    models_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    button_->setObjectName(u"searchNow"_s);
    progress_->setTextVisible(false);
    table_->setObjectName(u"coverage"_s);
    table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table_->setSelectionMode(QAbstractItemView::NoSelection);
    table_->setTabKeyNavigation(false);
    table_->setShowGrid(false);
    table_->setWordWrap(false);
    table_->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    table_->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    table_->setStyleSheet(
        u"QTableView::item { padding: 0; } QHeaderView::section { border: 0; }"_s);

    auto* top = new QHBoxLayout;
    top->addWidget(headline_, 1);
    for (QWidget* control : std::initializer_list<QWidget*>{back_, guarantee_, models_, button_})
        top->addWidget(control);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(2 * grid, grid / 2, 2 * grid, 0);
    rows->setSpacing(grid / 4);
    rows->addLayout(top);
    rows->addWidget(progress_);
    rows->addWidget(details_);
    rows->addWidget(table_, 1);

    connect(button_, &QPushButton::clicked, this, [this] { job_ != 0 ? stop() : start(); });
    back_->setObjectName(u"leaveView"_s);
    connect(back_, &QPushButton::clicked, this, &SearchPanel::subjectWanted);
    connect(&workspace_, &Workspace::opened, this, &SearchPanel::forget);
    connect(&workspace_, &Workspace::branchChanged, this, &SearchPanel::refresh);
    for (const auto signal : {&Workspace::languageChanged, &Workspace::themeChanged})
        connect(&workspace_, signal, this, &SearchPanel::retranslate);
    connect(&workspace_, &Workspace::progressed, this,
            [this](quint64 job, double, const QString& runs) {
                if (job != job_) return;
                status_ = workspace_.say("Minimizing the run: {} runs so far", runs);
                refresh();
            });
    retranslate();
}

void SearchPanel::retranslate() {
    guarantee_->setAccessibleName(workspace_.say("Guarantee"));
    models_->setAccessibleName(workspace_.say("Faults"));
    models_->setItemText(0, workspace_.say("Usual faults"));
    models_->setItemText(1, workspace_.say("All faults (slower)"));
    table_->setAccessibleName(workspace_.say("Coverage"));
    progress_->setAccessibleName(workspace_.say("Progress of the search"));
    if (report_) fillTable(*report_);
    refresh();
}

void SearchPanel::forget() {
    stop();
    search_.reset();
    report_.reset();
    searched_.reset();
    table_->setRowCount(0);
    table_->setColumnCount(0);
    guarantee_->setCurrentText(toQt(sim::usual_guarantee(workspace_.recording().scenario())));
    refresh();
}

void SearchPanel::search() {
    if (searched_.lock() != workspace_.sharedRecording()) start();
}

void SearchPanel::stop() {
    workspace_.engine().cancel(std::exchange(job_, 0));
    status_.clear();
    refresh();
}

void SearchPanel::start() {
    if (!workspace_.isOpen()) return;
    const sim::SearchQuestion question{fromQt(guarantee_->currentText()),
                                       models_->currentIndex() == 1,
                                       sim::workers_of_this_machine()};
    forget();
    guarantee_->setCurrentText(toQt(question.guarantee));
    searched_ = workspace_.sharedRecording();
    searched_name_ =
        toQt(workspace_.branches().at(static_cast<std::size_t>(workspace_.currentBranch())).name);
    status_ = workspace_.say("Listing the protocol steps…");
    job_ = workspace_.engine().postAside(
        [run = workspace_.sharedRecording(), document = workspace_.document(), question,
         language = workspace_.language()](const JobControl& control) {
            return caught([&] {
                return sim::RunSearch::start(*run, document.get(), question, language,
                                             control.asker());
            });
        },
        [this](std::expected<sim::RunSearch, std::string> started) {
            job_ = 0;
            status_ = started ? QString() : toQt(started.error());
            if (!started) return refresh();
            search_ = std::make_shared<sim::RunSearch>(*std::move(started));
            advance();
        });
    refresh();
}

void SearchPanel::advance() {
    using Result = std::expected<sim::SearchReport, std::string>;
    job_ = workspace_.engine().postAside(
        [search = search_, language = workspace_.language()](const JobControl& control) {
            return caught([&]() -> Result {
                search->advance(control.asker());
                return search->report(language);
            });
        },
        [this](Result report) {
            job_ = 0;
            if (!report) status_ = toQt(report.error());
            if (report) fillTable(report_.emplace(*report));
            report && !report->is_finished ? advance() : refresh();
        });
    refresh();
}

void SearchPanel::minimize(std::uint64_t seed) {
    stop();
    status_ = workspace_.say("Minimizing the run…");
    job_ = workspace_.engine().postAside(
        [search = search_, seed](const JobControl& control) {
            return caught([&] {
                return search->minimized(seed,
                                         [&, told = std::uint64_t{0}](std::uint64_t runs) mutable {
                                             if (std::exchange(told, runs) != runs)
                                                 control.report(-1, QString::number(runs));
                                             return control.goOn();
                                         });
            });
        },
        [this](const std::expected<std::string, std::string>& text) {
            job_ = 0;
            status_ = text ? QString() : toQt(text.error());
            refresh();
            if (text) Q_EMIT minimized(*text);
        });
    refresh();
}

void SearchPanel::refresh() {
    button_->setText(workspace_.say(job_ != 0 ? msg("Stop")
                                    : report_ ? msg("Search again")
                                              : msg("Search")));
    const auto document = workspace_.isOpen() ? workspace_.document() : nullptr;
    back_->setText(workspace_.say("Back to your scenario"));
    back_->setVisible(document != nullptr && document->subject != nullptr);
    progress_->setVisible(job_ != 0);
    progress_->setRange(0, status_.isEmpty() ? 1000 : 0);
    progress_->setValue(report_ ? qRound(report_->part * 1000) : 0);
    // A pass must not seem to be about a run that has changed since.
    const bool is_stale = report_ && searched_.lock() != workspace_.sharedRecording();
    const QString result = !report_   ? workspace_.say("Search for faults")
                           : is_stale ? workspace_.say("In the branch “{}”: {}", searched_name_,
                                                       toQt(report_->headline))
                                      : toQt(report_->headline);
    headline_->setText(status_.isEmpty() ? result : status_);
    QStringList lines;
    if (report_ && report_->has_failed)
        lines << workspace_.say("Click a failing cell to open its minimized run.");
    for (const std::string& sentence : report_ ? report_->sentences : std::vector<std::string>{})
        lines << toQt(sentence);
    details_->setText(lines.join(u' '));
}

void SearchPanel::fillTable(const sim::SearchReport& report) {
    const sim::scene::Theme& theme = workspace_.theme();
    QStringList columns, rows;
    for (const std::string& column : report.table.columns) columns << toQt(column);
    for (const sim::CoverageTable::Row& row : report.table.rows) rows << toQt(row.title);
    table_->setColumnCount(static_cast<int>(columns.size()));
    table_->setRowCount(static_cast<int>(rows.size()));
    table_->setHorizontalHeaderLabels(columns);
    table_->setVerticalHeaderLabels(rows);
    table_->verticalHeader()->setDefaultSectionSize(table_->fontMetrics().height() + grid);
    table_->setToolTip(literalToolTip(toQt(report.table.note)));
    int failing = 0;
    for (int row = 0; row < rows.size(); ++row)
        for (int column = 0; column < columns.size(); ++column) {
            const auto& [text, runs] = report.table.rows[static_cast<std::size_t>(row)]
                                           .cells[static_cast<std::size_t>(column)];
            auto* item = new QTableWidgetItem(toQt(text));
            item->setTextAlignment(Qt::AlignCenter);
            item->setForeground(colourOf(runs.runs > 0 ? theme.ink : theme.quiet));
            table_->setItem(row, column, item);
            if (runs.failed == 0) {
                table_->removeCellWidget(row, column);
                continue;
            }
            // The button stays while the table grows, so that a click or the focus is not lost.
            auto* button = qobject_cast<QPushButton*>(table_->cellWidget(row, column));
            if (button == nullptr) {
                button = new QPushButton;
                connect(button, &QPushButton::clicked, this,
                        [this, button] { minimize(button->property("seed").toULongLong()); });
                table_->setCellWidget(row, column, button);
            }
            button->setObjectName(u"failure-%1"_s.arg(++failing));
            button->setText(toQt(text));
            button->setAccessibleName(u"%1, %2: %3"_s.arg(rows[row], columns[column], toQt(text)));
            button->setProperty("seed", QVariant::fromValue<qulonglong>(runs.first_failed));
            const QString style =
                u"QPushButton { color: %1; background: %2; font-weight: bold; padding: 0; }"
                u"QPushButton:!focus { border-color: %1; }"_s.arg(colourOf(theme.violation).name(),
                                                                  colourOf(theme.harm_tint).name());
            if (button->styleSheet() != style) button->setStyleSheet(style);
        }
}

}  // namespace brokerscope::gui
