#include "gui/app/main_window.h"

#include "gui/app/file_watch.h"
#include "gui/app/focus.h"
#include "gui/audit/audit_page.h"
#include "gui/canvas/canvas.h"
#include "gui/canvas/painter.h"
#include "gui/editor/edit_panel.h"
#include "gui/engine/literal_text.h"
#include "gui/engine/text.h"
#include "gui/home/start_page.h"
#include "gui/lesson/lesson_panel.h"
#include "gui/lesson/teacher_window.h"
#include "gui/panels/bytes_panel.h"
#include "gui/panels/comparison.h"
#include "gui/panels/inspection_panel.h"
#include "gui/panels/results/details_panel.h"
#include "gui/panels/results/problems_panel.h"
#include "gui/panels/results/search_panel.h"
#include "gui/panels/serve_bar.h"
#include "gui/panels/top_bar.h"
#include "gui/sandbox/sandbox_page.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/screen/files/opening.h"

#include <QAbstractButton>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>

#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr int side_width = 40 * grid;
constexpr int bottom_height = 36 * grid;

/// A banner that stays visible for as long as a truncated trace or recording is open.
QLabel* truncationBanner(Workspace& workspace, QWidget* parent) {
    QLabel* banner = plainLabel(parent);
    banner->setObjectName(u"truncated"_s);
    banner->setWordWrap(true);
    banner->setMargin(2 * grid);
    banner->hide();
    const auto refresh = [banner, &workspace] {
        banner->setText(workspace.isOpen() ? toQt(ui::truncation_notice(workspace.recording(),
                                                                        workspace.language()))
                                           : QString());
        banner->setVisible(!banner->text().isEmpty());
    };
    for (const auto signal : {&Workspace::branchesChanged, &Workspace::languageChanged})
        QObject::connect(&workspace, signal, banner, refresh);
    return banner;
}

QFrame* hairline(QWidget* parent) {
    auto* line = new QFrame(parent);
    line->setObjectName(u"hairline"_s);
    return line;
}

/// A toast that stays off the current page or, on `run_page`, off its `stage`.
Toast* makeToast(QWidget& parent, const QStackedWidget* pages, const QWidget* run_page,
                 const QWidget* stage) {
    auto* toast = new Toast(parent);
    toast->keepClear(stage);
    QObject::connect(pages, &QStackedWidget::currentChanged, toast, [=] {
        const QWidget* page = pages->currentWidget();
        toast->keepClear(page == run_page ? stage : page);
    });
    return toast;
}

}  // namespace

MainWindow::MainWindow(Workspace& workspace, QWidget* parent)
    : QMainWindow(parent),
      workspace_(workspace),
      commands_(*this),
      pages_(new QStackedWidget(this)) {
    setObjectName(u"window"_s);
    // Before any button is made: it is polished as soon as somebody asks for its size.
    qApp->installEventFilter(this);
    // Before the panels connect theirs: they measure texts in the new theme's letters.
    connect(&workspace_, &Workspace::themeChanged, this, &MainWindow::restyle);
    addPageCommands();
    addFileCommands();
    addRunCommands();
    addPaceCommands();
    addViewCommands();
    addLookCommands();
    addOwnCommands();
    layOut();
    addLessonCommands();
    connectActing();
    connectLesson();
    connectComparison();
    connectProblems();
    connectEditing();
    connectDocuments();
    addQuitCommand();
    nestMenus();
    top_->fill();
    connect(pages_, &QStackedWidget::currentChanged, this, &MainWindow::showPage);

    pulse_.setInterval(50);
    connect(&pulse_, &QTimer::timeout, this, [this] {
        toast_->advance(0.05);
        if (!toast_->saying()) pulse_.stop();
    });
    connect(&workspace_, &Workspace::opened, this, &MainWindow::onOpened);
    connect(&workspace_, &Workspace::moved, this, &MainWindow::onMoved);
    for (const auto signal : {&Workspace::branchesChanged, &Workspace::selectionChanged,
                              &Workspace::speedChanged, &Workspace::revealsChanged})
        connect(&workspace_, signal, &commands_, &Commands::refresh);
    connect(&workspace_, &Workspace::playingChanged, &commands_, &Commands::refresh);
    connect(&workspace_, &Workspace::told, this, [this](const QString& what) { say(what); });
    connect(&workspace_, &Workspace::failed, this, [this](const QString& why) {
        say(why);
        if (const QString name = std::exchange(asked_name_, {}); !name.isEmpty())
            openToCorrect(name);
    });
    connect(&workspace_, &Workspace::languageChanged, this, &MainWindow::retranslate);
    connect(&workspace_, &Workspace::presenterChanged, this, &MainWindow::onPresenter);
    connect(top_, &TopBar::variantWanted, this, [this](const QString& variant) {
        if (!editing_->showVariant(fromQt(variant))) openScenario(opened_name_, variant);
    });
    connect(&workspace_, &Workspace::branchesChanged, this, &MainWindow::showPage);
    connect(qApp, &QApplication::focusChanged, this, &MainWindow::onFocusChanged);
    restyle();
    retranslate();
}

MainWindow::~MainWindow() {
    qApp->removeEventFilter(this);
    qApp->disconnect(this);
    pages_->disconnect(toast_);
    pages_->disconnect(this);
    if (sandbox_ != nullptr) sandbox_->disconnect(this);
}

QTabWidget* MainWindow::tabs(const QString& name) {
    auto* made = new QTabWidget(this);
    made->setObjectName(name);
    made->setDocumentMode(true);
    made->tabBar()->setDrawBase(false);
    made->tabBar()->setExpanding(false);
    return made;
}

void MainWindow::makePanels() {
    top_ = new TopBar(workspace_, commands_, this);
    world_ = new WorldPanel(workspace_, this);
    timeline_ = new TimelinePanel(workspace_, commands_, this);
    editing_ = new Editing(workspace_, this);
    editor_ = new EditPanel(workspace_, *editing_, this);
    problems_ = new ProblemsPanel(workspace_, this);
    details_ = new DetailsPanel(workspace_, this);
    search_ = new SearchPanel(workspace_, this);
    side_ = tabs(u"sidePanel"_s);
    side_->addTab(problems_, QString());
    side_->addTab(new InspectorPanel(workspace_, this), QString());
    bottom_ = tabs(u"bottomPanel"_s);
    bottom_->addTab(new EventsPanel(workspace_, this), QString());
    bottom_->addTab(details_, QString());
    bottom_->addTab(new BytesPanel(workspace_, this), QString());
    bottom_->addTab(search_, QString());
    bottom_->hide();
    lesson_ = new LessonPanel(workspace_, this);
    lesson_->hide();
}

void MainWindow::layOut() {
    makePanels();
    across_ = new QSplitter(Qt::Horizontal, this);
    across_->setHandleWidth(1);
    for (QWidget* part : std::initializer_list<QWidget*>{editor_, world_, side_})
        across_->addWidget(part);
    editor_->hide();
    across_->setStretchFactor(1, 1);
    across_->setChildrenCollapsible(false);
    across_->setSizes({0, 100 * grid, side_width});

    auto* upper = new QWidget(this);
    auto* upper_rows = new QVBoxLayout(upper);
    upper_rows->setContentsMargins(0, 0, 0, 0);
    upper_rows->setSpacing(0);
    upper_rows->addWidget(truncationBanner(workspace_, upper));
    chapters_ = new Canvas(u"chapters"_s, upper);
    upper_rows->addWidget(chapters_);
    upper_rows->addWidget(across_, 1);
    upper_rows->addWidget(timeline_);
    upper_rows->addWidget(lesson_);

    down_ = new QSplitter(Qt::Vertical, this);
    down_->setHandleWidth(1);
    down_->addWidget(upper);
    down_->addWidget(bottom_);
    down_->setStretchFactor(0, 1);
    down_->setStretchFactor(1, 0);
    down_->setCollapsible(0, false);
    down_->setSizes({100 * grid, bottom_height});
    pages_->addWidget(down_);

    auto* whole = new QWidget(this);
    auto* rows = new QVBoxLayout(whole);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addWidget(top_);
    rows->addWidget(hairline(whole));
    rows->addWidget(makeTroubles());
    serve_ = new ServeBar(workspace_, whole);
    rows->addWidget(serve_);
    rows->addWidget(pages_, 1);
    setCentralWidget(whole);
    toast_ = makeToast(*whole, pages_, down_, world_);
    setMinimumSize(80 * grid, 50 * grid);
}

void MainWindow::restyle() {
    const auto& theme = workspace_.theme();
    qApp->setPalette(paletteOf(theme));
    qApp->setStyleSheet(styleSheetOf(theme));
    world_->stage().setRing(accentOf(theme));
    chapters_->refresh();
    commands_.refresh();
}

void MainWindow::retranslate() {
    commands_.retranslate(workspace_.language());
    side_->setTabText(1, workspace_.say("Inspector"));
    bottom_->setTabText(0, workspace_.say("Events"));
    bottom_->setTabText(1, workspace_.say("Details"));
    bottom_->setTabText(2, workspace_.say("Bytes"));
    bottom_->setTabText(3, workspace_.say("Search"));
    if (bottom_->count() > bottom_always)
        bottom_->setTabText(bottom_always, workspace_.say("Differences"));
    chapters_->setAccessibleName(workspace_.say("Chapters"));
    chapters_->refresh();
    timeline_->canvas().setAccessibleName(workspace_.say("Timeline"));
    if (comparison_->comparing())
        world_->setTitles(comparison_->firstTitle(), comparison_->secondTitle());
    else
        world_->setTitles(lesson_->titleOf(false), lesson_->titleOf(true));
    showPage();
}

QString MainWindow::openTitle() const {
    if (sandbox() != nullptr) return {};
    if (const auto* player = lesson_->player())
        return toQt(player->lesson().title.in(workspace_.language()));
    return open() ? toQt(workspace_.recording().scenario().title.in(workspace_.language()))
                  : QString();
}

bool MainWindow::open() const { return workspace_.isOpen() && pages_->currentWidget() == down_; }

void MainWindow::onOpened() {
    pages_->setCurrentWidget(down_);
    const bool was_named = !asked_name_.isEmpty();
    opened_name_ = std::exchange(asked_name_, {});
    opened_variant_ = toQt(workspace_.recording().scenario().variant);
    if (opened_name_.isEmpty()) opened_name_ = toQt(workspace_.recording().scenario().id);
    timeline_->setInLesson(lesson_->active());
    if (!lesson_->active()) {
        workspace_.setRevealsAll(true);
        world_->restage({});
        side_->setCurrentWidget(problems_);
    }
    if (time_when_open_) problems_->stayHere();
    retranslate();
    world_->stage().setFocus();
    if (!lesson_->active()) followFile();
    if (const auto time = std::exchange(time_when_open_, std::nullopt))
        workspace_.playback()->seek(*time);
    if (!lesson_->active())
        editing_->begin(was_named ? watch_->path() : QString(), std::exchange(asked_text_, {}));
}

void MainWindow::onMoved() {
    if (open() && !workspace_.revealsAll() && !lesson_->active() && workspace_.playback()->at_end())
        workspace_.setRevealsAll(true);
    commands_.refresh();
}

void MainWindow::revealAll() {
    if (!open()) return;
    lesson_->noteRevealed();
    if (lesson_->active()) lesson_->showEverything();
    workspace_.setRevealsAll(true);
    details_->showReport();
    showBottom(Bottom::details);
}

void MainWindow::say(const QString& what, const QString& undo) {
    toast_->say(what, undo);
    if (!manual_) pulse_.start();
}

void MainWindow::showSide(Side which, bool shown) {
    side_->setVisible(shown);
    if (shown) side_->setCurrentIndex(static_cast<int>(which));
    commands_.refresh();
}

void MainWindow::showBottom(Bottom which, bool shown) {
    bottom_->setVisible(shown);
    if (shown) bottom_->setCurrentIndex(static_cast<int>(which));
    commands_.refresh();
}

bool MainWindow::sideShown(Side which) const {
    return side_->isVisibleTo(this) && side_->currentIndex() == static_cast<int>(which);
}

bool MainWindow::bottomShown(Bottom which) const {
    return bottom_->isVisibleTo(this) && bottom_->currentIndex() == static_cast<int>(which);
}

void MainWindow::onPresenter() {
    const bool presenting = workspace_.presenter();
    top_->setVisible(!presenting || sandbox() != nullptr);
    side_->setVisible(!presenting && !lesson_->active());
    bottom_->hide();
    fitTimeline();
    fitTracks();
    if (presenting && open()) focusPicture();
    if (presenting) {
        theme_before_ = workspace_.theme().name;
        workspace_.setTheme("projector", Workspace::Keeps::for_now);
    } else if (!theme_before_.empty()) {
        workspace_.setTheme(theme_before_, Workspace::Keeps::for_now);
        theme_before_.clear();
    }
    commands_.refresh();
}

void MainWindow::escape() {
    if (start_page_ != nullptr && pages_->currentWidget() == start_page_)
        start_page_->goBack();
    else if (sandbox() != nullptr && sandbox()->controls().status().can_cancel)
        sandbox()->press("button:cancel");
    else if (open() && world_->pressControl("button:cancel"))
        return;
    else if (editor_->isAncestorOf(QApplication::focusWidget()))
        focusPicture();
    else if (comparison_->comparing())
        comparison_->stop();
    else if (workspace_.presenter() && lesson_->active())
        // A remote has this key: no menus in front of a class.
        say(workspace_.say("Press P or F5 to exit presenter mode"));
    else if (workspace_.presenter())
        workspace_.setPresenter(false);
    else if (bottom_->isVisible())
        bottom_->hide();
    else if (!workspace_.selected().empty())
        workspace_.select({});
    else if (isFullScreen())
        showNormal();
}

void MainWindow::setBlank(bool blank) {
    blank_ = blank;
    world_->stage().setBlank(blank);
    if (!blank) {
        delete std::exchange(black_, nullptr);
        return;
    }
    if (black_ != nullptr) return;
    // Over questions and answers, too: the class looks at the teacher.
    black_ = new QWidget(this);
    black_->setObjectName(u"black"_s);
    black_->setStyleSheet(u"background: black;"_s);
    black_->setAttribute(Qt::WA_StyledBackground);
    black_->setGeometry(rect());
    black_->show();
    black_->raise();
}

void MainWindow::openFile() {
    askForFiles(this, workspace_.say("Open scenario or trace"), QFileDialog::ExistingFile,
                u"*.yaml *.yml *.trace *.json"_s, [this](const QString& path) { openPath(path); });
}

void MainWindow::setManualTime(bool manual) {
    manual_ = manual;
    workspace_.setManualTime(manual);
    editing_->setKeeps(!manual);
    if (sandbox_ != nullptr) sandbox_->setManualTime(manual);
    if (manual) pulse_.stop();
}

void MainWindow::advance(double seconds) {
    if (open() && workspace_.playback()->playing()) workspace_.playback()->advance(seconds);
    if (SandboxPage* page = sandbox()) page->advance(seconds);
    toast_->advance(seconds);
}

bool MainWindow::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (blank_ && key != Qt::Key_Shift && key != Qt::Key_Control && key != Qt::Key_Alt) {
            setBlank(false);
            event->accept();
            return true;
        }
        // An open list or menu has all keys: it takes Enter from this very event.
        if (QApplication::activePopupWidget() != nullptr) {
            event->accept();
            return false;
        }
        const auto* widget = qobject_cast<QWidget*>(watched);
        const auto& pressed = *static_cast<QKeyEvent*>(event);
        const bool lessons = isLessons(pressed);
        // Before the press itself comes: a digit goes to the box.
        if (lessons && meaningOf(pressed) == LessonAct::type) press(pressed);
        if (lessons || (widget != nullptr && keeps(*widget, key))) {
            event->accept();
            return true;
        }
    }
    const QWidget* focus = QApplication::focusWidget();
    if (event->type() == QEvent::KeyPress && (watched == focus || focus == nullptr)) {
        const auto& pressed = *static_cast<QKeyEvent*>(event);
        if (isLessons(pressed)) {
            press(pressed);
            return true;
        }
    }
    if (watched == bottom_ && comparison_ != nullptr &&
        (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent))
        fitTracks();
    if (event->type() == QEvent::Polish)
        if (auto* button = qobject_cast<QAbstractButton*>(watched)) leaveFocusOnClick(*button);
    return QMainWindow::eventFilter(watched, event);
}

/// A control that vanishes leaves its keys to the picture. Qt would hand them to whatever comes
/// next, which nobody has chosen.
void MainWindow::onFocusChanged(const QWidget* before, const QWidget* now) {
    if (now == nullptr || now->window() != this || (!open() && sandbox() == nullptr)) return;
    const bool inherited = before != nullptr && before->window() == this &&
                           (!before->isVisible() || !before->isEnabled());
    if (inherited || !now->isVisible()) focusPicture();
}

void MainWindow::focusPicture() {
    if (sandbox() != nullptr) sandbox()->setFocus();
    if (world_->stage().isVisible()) world_->stage().setFocus();
}

LessonAct MainWindow::meaningOf(const QKeyEvent& event) const {
    const auto key = lessonKeyOf(event);
    const auto state = lesson_->state();
    return key && state ? meaning(*state, *key) : LessonAct::none;
}

bool MainWindow::isLessons(const QKeyEvent& event) const {
    if (meaningOf(event) == LessonAct::none || pages_->currentWidget() != down_) return false;
    if (QApplication::activePopupWidget() != nullptr) return false;
    const QWidget* focus = QApplication::focusWidget();
    if (focus == nullptr) return isActiveWindow();
    // A remote leads on whatever has the focus, and what is hidden has no keys.
    const auto key = lessonKeyOf(event);
    const bool of_remote = key == LessonKey::next || key == LessonKey::previous;
    if (focus->window() != this) return of_remote && focus->window() == teacher_.get();
    if (of_remote || !focus->isVisible()) return true;
    if (focus == lesson_->numberBox()) return key == LessonKey::enter;
    // What is marked in the picture takes Enter, and so does a setting, but not from the result
    // that is waited for.
    if (key == LessonKey::enter && lesson_->state() == LessonState::judging &&
        (qobject_cast<const Canvas*>(focus) != nullptr ||
         qobject_cast<const QComboBox*>(focus) != nullptr))
        return true;
    return !takesText(*focus) && !keeps(*focus, event.key());
}

void MainWindow::press(const QKeyEvent& event) {
    const auto key = lessonKeyOf(event);
    const bool repeats = key == LessonKey::up || key == LessonKey::down || key == LessonKey::digit;
    if (event.isAutoRepeat() && !repeats) return;  // a key that is held is one act
    lesson_->press(*key, event.key() - Qt::Key_0);
}

void MainWindow::closeEvent(QCloseEvent* event) {
    if (!manual_ && audit_ != nullptr && !audit_->mayClose()) return event->ignore();
    if (!manual_) workspace_.settings().setValue(u"geometry"_s, saveGeometry());
    if (sandbox_ != nullptr) sandbox_->keep();
    editing_->end();
    QMainWindow::closeEvent(event);
    for (QWidget* other : QApplication::topLevelWidgets())
        if (other != this) other->close();
}

}  // namespace brokerscope::gui
