#include "gui/editor/edit_panel.h"

#include "gui/editor/scenario_editor.h"
#include "gui/editor/settings_panel.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"

#include <QFileInfo>
#include <QLabel>
#include <QListWidget>
#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

EditPanel::EditPanel(Workspace& workspace, Editing& editing, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      editing_(editing),
      tabs_(new QTabWidget(this)),
      file_(plainLabel(this)),
      editor_(new ScenarioEditor(workspace, this)),
      errors_(new QListWidget(this)),
      result_(wrapped({}, u"title"_s, this)),
      note_(wrapped({}, u"quiet"_s, this)) {
    setObjectName(u"editPanel"_s);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    tabs_->setObjectName(u"editTabs"_s);
    tabs_->setStyleSheet(u"QTabWidget::pane { border: 0; }"_s);
    tabs_->tabBar()->setDrawBase(false);
    tabs_->addTab(new SettingsPanel(workspace, editing, this), QString());
    tabs_->addTab(editor_, QString());
    file_->setObjectName(u"quiet"_s);
    file_->setContentsMargins(0, 0, grid, grid);
    file_->setMaximumWidth(32 * grid);
    tabs_->setCornerWidget(file_);
    connect(tabs_, &QTabWidget::currentChanged, this, [this] {
        flush();
        setFocusProxy(tabs_->currentWidget());
        refresh();
    });
    errors_->setObjectName(u"errors"_s);
    errors_->setWordWrap(true);
    errors_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    errors_->setMaximumHeight(14 * grid);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(grid, 0, 0, grid);
    rows->addWidget(tabs_, 1);
    rows->addWidget(errors_);
    rows->addWidget(result_);
    rows->addWidget(note_);

    pause_.setSingleShot(true);
    pause_.setInterval(500);
    connect(&pause_, &QTimer::timeout, this, [this] { editing_.setText(editor_->text()); });
    connect(editor_, &QPlainTextEdit::textChanged, &pause_, qOverload<>(&QTimer::start));
    const auto go_to = [this](const QListWidgetItem* item) {
        const sim::DocumentError error =
            editing_.errors().at(static_cast<std::size_t>(errors_->row(item)));
        editor_->goTo(error.line, error.column);
    };
    connect(errors_, &QListWidget::itemClicked, this, go_to);
    connect(errors_, &QListWidget::itemActivated, this, go_to);
    connect(&editing_, &Editing::changed, this, &EditPanel::refresh);
    connect(&editing_, &Editing::textWanted, this, &EditPanel::flush);
    connect(&workspace_, &Workspace::languageChanged, this, &EditPanel::refresh);
    tabs_->setCurrentWidget(editor_);
}

void EditPanel::flush() {
    if (!pause_.isActive()) return;
    pause_.stop();
    editing_.setText(editor_->text());
}

void EditPanel::showSettings() { tabs_->setCurrentIndex(0); }

void EditPanel::showMistake() {
    tabs_->setCurrentWidget(editor_);
    if (!editing_.errors().empty())
        editor_->goTo(editing_.errors().front().line, editing_.errors().front().column);
}

void EditPanel::showResult(const QString& result) { result_->setText(result); }

void EditPanel::refresh() {
    const sim::RunDocument* document = editing_.document();
    if (document == nullptr) return;
    // What was typed since the last pause stays, unless the text itself has been replaced.
    if (std::exchange(shown_, editing_.text()) != shown_) {
        editor_->showText(shown_);
        pause_.stop();
    }
    if (const sim::Recording* first = workspace_.branches().front().recording.get();
        std::exchange(first_, first) != first)
        editor_->document()->clearUndoRedoStacks();
    const QString name = document->path.empty() ? workspace_.say("No file")
                                                : QFileInfo(toQt(document->path)).fileName();
    file_->setText(editing_.isUnsaved() ? workspace_.say("{}, not saved", name) : name);
    tabs_->setTabText(0, workspace_.say("Settings"));
    tabs_->setTabText(1, workspace_.say("Text"));
    editor_->setAccessibleName(workspace_.say("Scenario text"));
    errors_->setAccessibleName(workspace_.say("Errors"));
    editor_->showErrors(editing_.errors());
    errors_->clear();
    for (const sim::DocumentError& error : editing_.errors())
        errors_->addItem(
            error.line == 0
                ? toQt(error.message)
                : workspace_.say("Line {}: {}", QString::number(error.line), toQt(error.message)));
    errors_->setVisible(errors_->count() > 0);
    result_->setVisible(errors_->count() == 0 && !editing_.isRunning());
    note_->setVisible(editing_.isRunning() || errors_->count() > 0 ||
                      tabs_->currentWidget() == editor_);
    if (editing_.isRunning())
        return note_->setText(workspace_.say("Running the new text… Another change stops that."));
    note_->setText(workspace_.say(
        errors_->count() > 0 ? msg("The stage shows the last text that was valid.")
                             : msg("A change reruns the scenario. Ctrl+Space lists what fits.")));
}

}  // namespace brokerscope::gui
