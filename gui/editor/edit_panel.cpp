#include "gui/editor/edit_panel.h"

#include "gui/editor/scenario_editor.h"
#include "gui/page/page_view.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"
#include "sim/screen/document/draft_page.h"

#include <QFileInfo>
#include <QLabel>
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
      settings_(makeSettings()),
      status_(makeStatus()) {
    setObjectName(u"editPanel"_s);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    tabs_->setObjectName(u"editTabs"_s);
    tabs_->setStyleSheet(u"QTabWidget::pane { border: 0; }"_s);
    tabs_->tabBar()->setDrawBase(false);
    tabs_->addTab(settings_, QString());
    tabs_->addTab(editor_, QString());
    file_->setObjectName(u"quiet"_s);
    file_->setContentsMargins(0, 0, grid, grid);
    file_->setMaximumWidth(32 * grid);
    tabs_->setCornerWidget(file_);
    connect(tabs_, &QTabWidget::currentChanged, this, [this] {
        flush();
        refresh();
    });
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addWidget(tabs_, 1);
    rows->addWidget(status_);

    pause_.setSingleShot(true);
    pause_.setInterval(500);
    connect(&pause_, &QTimer::timeout, this, [this] { editing_.setText(editor_->text()); });
    connect(editor_, &QPlainTextEdit::textChanged, &pause_, qOverload<>(&QTimer::start));
    connect(&editing_, &Editing::changed, this, &EditPanel::refresh);
    connect(&editing_, &Editing::textWanted, this, &EditPanel::flush);
    connect(&workspace_, &Workspace::languageChanged, this, &EditPanel::refresh);
    tabs_->setCurrentWidget(editor_);
}

PageView* EditPanel::makeSettings() {
    return new SimplePage(
        workspace_, this, PageLook::form,
        [this] {
            return editing_.document() == nullptr
                       ? ui::Block{}
                       : ui::settings_page(editing_.draft(), typed_, workspace_.speech());
        },
        [this](const ui::Action& action) {
            if (editing_.document() == nullptr) return;
            if (const auto change =
                    change_by(action, editing_.draft(), typed_, workspace_.speech()))
                editing_.change(change->document, change->name);
        });
}

PageView* EditPanel::makeStatus() {
    auto* status = new SimplePage(
        workspace_, this, PageLook::form,
        [this] {
            ui::Block page;
            if (editing_.document() == nullptr) return page;
            const std::vector<sim::DocumentError>& errors = editing_.errors();
            if (tabs_->currentWidget() == editor_ || !errors.empty() || editing_.isRunning())
                page = ui::draft_page({.errors = errors,
                                       .actions = editing_.whole().actions,
                                       .is_running = editing_.isRunning(),
                                       .has_typed = !editing_.showsMistakeAsItIs()},
                                      workspace_.speech());
            if (errors.empty() && !editing_.isRunning()) page.add_text(result_, ui::Tone::title);
            return page;
        },
        [this](const ui::Action& action) {
            if (action.verb == ui::Verb::discard_draft) return editing_.discardDraft();
            const sim::DocumentError error = editing_.errors().at(action.number());
            tabs_->setCurrentWidget(editor_);
            editor_->goTo(error.line, error.column);
        });
    status->setHighAsItsPage();
    return status;
}

void EditPanel::flush() {
    if (!pause_.isActive()) return;
    pause_.stop();
    editing_.setText(editor_->text());
}

void EditPanel::showSettings() { tabs_->setCurrentIndex(0); }

void EditPanel::focusInput() {
    QWidget* filter = settings_->isVisible() ? settings_->widgetOf(u"settingFilter"_s) : nullptr;
    (filter != nullptr ? filter : editor_)->setFocus();
}

void EditPanel::showMistake() {
    tabs_->setCurrentWidget(editor_);
    if (!editing_.errors().empty())
        editor_->goTo(editing_.errors().front().line, editing_.errors().front().column);
}

void EditPanel::showResult(const QString& result) {
    result_ = fromQt(result);
    status_->refresh();
}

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
    editor_->showErrors(editing_.errors());
    settings_->refresh();
    status_->refresh();
}

}  // namespace brokerscope::gui
