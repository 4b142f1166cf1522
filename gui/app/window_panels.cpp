#include "gui/app/window_panels.h"

#include "gui/canvas/canvas.h"
#include "gui/canvas/painter.h"
#include "gui/editor/edit_panel.h"
#include "gui/editor/editing.h"
#include "gui/engine/text.h"
#include "gui/engine/truncated.h"
#include "gui/lesson/lesson_panel.h"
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
#include "gui/widgets/style.h"
#include "sim/screen/files/opening.h"
#include "sim/screen/lesson/chapters.h"

#include <QApplication>
#include <QLabel>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

constexpr int side_width = 40 * grid;
constexpr int bottom_height = 36 * grid;
constexpr int troubles_shown_max = 6;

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

WindowPanels::WindowPanels(QMainWindow& parent, Workspace& shared)
    : window(parent), workspace(shared), pages(new QStackedWidget(&parent)) {
    pulse_.setInterval(50);
    connect(&pulse_, &QTimer::timeout, this, [this] {
        toast->advance(0.05);
        if (!toast->saying()) pulse_.stop();
    });
}

QTabWidget* WindowPanels::tabs(const QString& name) {
    auto* made = new QTabWidget(&window);
    made->setObjectName(name);
    made->setDocumentMode(true);
    made->tabBar()->setDrawBase(false);
    made->tabBar()->setExpanding(false);
    return made;
}

void WindowPanels::makePanels() {
    top = new TopBar(workspace, commands, &window);
    world = new WorldPanel(workspace, &window);
    timeline = new TimelinePanel(workspace, commands, &window);
    editing = new Editing(workspace, &window);
    editor = new EditPanel(workspace, *editing, &window);
    problems = new ProblemsPanel(workspace, &window);
    details = new DetailsPanel(workspace, &window);
    search = new SearchPanel(workspace, &window);
    side = tabs(u"sidePanel"_s);
    side->addTab(problems, QString());
    side->addTab(new InspectorPanel(workspace, &window), QString());
    bottom = tabs(u"bottomPanel"_s);
    bottom->addTab(new EventsPanel(workspace, &window), QString());
    bottom->addTab(details, QString());
    bottom->addTab(new BytesPanel(workspace, &window), QString());
    bottom->addTab(search, QString());
    bottom->hide();
    lesson = new LessonPanel(workspace, &window);
    lesson->hide();
}

QWidget* WindowPanels::makeTroubles() {
    troubles = new QLabel(&window);
    troubles->setObjectName(u"troubles"_s);
    troubles->setTextFormat(Qt::PlainText);
    troubles->setTextInteractionFlags(Qt::TextSelectableByMouse);
    troubles->setWordWrap(true);
    troubles->setMargin(2 * grid);
    troubles->hide();
    return troubles;
}

void WindowPanels::layOut() {
    makePanels();
    across = new QSplitter(Qt::Horizontal, &window);
    across->setHandleWidth(1);
    for (QWidget* part : std::initializer_list<QWidget*>{editor, world, side})
        across->addWidget(part);
    editor->hide();
    across->setStretchFactor(1, 1);
    across->setChildrenCollapsible(false);
    across->setSizes({0, 100 * grid, side_width});

    auto* upper = new QWidget(&window);
    auto* upper_rows = new QVBoxLayout(upper);
    upper_rows->setContentsMargins(0, 0, 0, 0);
    upper_rows->setSpacing(0);
    upper_rows->addWidget(truncationBanner(workspace, upper));
    chapters = new Canvas(u"chapters"_s, upper);
    upper_rows->addWidget(chapters);
    upper_rows->addWidget(across, 1);
    upper_rows->addWidget(timeline);
    upper_rows->addWidget(lesson);

    down = new QSplitter(Qt::Vertical, &window);
    down->setHandleWidth(1);
    down->addWidget(upper);
    down->addWidget(bottom);
    down->setStretchFactor(0, 1);
    down->setStretchFactor(1, 0);
    down->setCollapsible(0, false);
    down->setSizes({100 * grid, bottom_height});
    pages->addWidget(down);

    auto* whole = new QWidget(&window);
    auto* rows = new QVBoxLayout(whole);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addWidget(top);
    rows->addWidget(hairline(whole));
    rows->addWidget(makeTroubles());
    serve = new ServeBar(workspace, whole);
    rows->addWidget(serve);
    rows->addWidget(pages, 1);
    window.setCentralWidget(whole);
    toast = makeToast(*whole, pages, down, world);
    window.setMinimumSize(80 * grid, 50 * grid);
}

bool WindowPanels::open() const { return workspace.isOpen() && pages->currentWidget() == down; }

SandboxPage* WindowPanels::sandbox() const {
    return pages->currentWidget() == sandbox_page ? sandbox_page : nullptr;
}

bool WindowPanels::isDocument() const {
    return workspace.isOpen() && showsResults(workspace) && !lesson->active() &&
           !workspace.actsElsewhere();
}

/// A lab would show its hidden fault, and nothing that is done outside it is graded.
bool WindowPanels::mayBecomeDocument() const {
    const bool is_lab = lesson->player() != nullptr && lesson->player()->lesson().lab;
    return sandbox() != nullptr || (open() && !workspace.recording().was_served() && !is_lab);
}

/// In a lesson, digits are answers, except in a challenge.
bool WindowPanels::takesTools() const {
    return open() && (!lesson->active() || lesson->state() == LessonState::trying);
}

QString WindowPanels::openTitle() const {
    if (sandbox() != nullptr) return {};
    if (const auto* player = lesson->player())
        return toQt(player->lesson().title.in(workspace.language()));
    return open() ? toQt(workspace.recording().scenario().title.in(workspace.language()))
                  : QString();
}

void WindowPanels::say(const QString& what, const QString& undo) {
    toast->say(what, undo);
    if (!manual) pulse_.start();
}

void WindowPanels::showTroubles(const QStringList& lines) {
    QStringList shown = lines.mid(0, troubles_shown_max);
    if (lines.size() > shown.size())
        shown << workspace.say("… and {} more", lines.size() - shown.size());
    troubles->setText(shown.join(u'\n'));
    troubles->setVisible(!shown.isEmpty());
}

void WindowPanels::showSide(Side which, bool shown) {
    side->setVisible(shown);
    if (shown) side->setCurrentIndex(static_cast<int>(which));
    commands.refresh();
}

void WindowPanels::showBottom(Bottom which, bool shown) {
    bottom->setVisible(shown);
    if (shown) bottom->setCurrentIndex(static_cast<int>(which));
    commands.refresh();
}

bool WindowPanels::sideShown(Side which) const {
    return side->isVisibleTo(&window) && side->currentIndex() == static_cast<int>(which);
}

bool WindowPanels::bottomShown(Bottom which) const {
    return bottom->isVisibleTo(&window) && bottom->currentIndex() == static_cast<int>(which);
}

void WindowPanels::showEditor(bool shown) {
    if (shown == !editor->isHidden()) return;
    editor->flush();
    editor->setVisible(shown);
    // The stage keeps at least the width of a small window.
    const bool has_room = !shown || window.width() >= 168 * grid;
    side->setVisible(has_room && !workspace.presenter() && !lesson->active());
    if (shown) {
        const int text =
            std::min(has_room ? window.width() * 3 / 10 : window.width() * 2 / 5, 64 * grid);
        const int beside = std::max(across->sizes().back(), 40 * grid);
        // A panel that is hidden must keep its width too, or it would come back without any.
        across->setSizes({text, window.width() - text - (has_room ? beside : 0), beside});
        editor->focusInput();
    } else {
        focusPicture();
    }
    commands.refresh();
}

void WindowPanels::revealAll() {
    if (!open()) return;
    lesson->noteRevealed();
    if (lesson->active()) lesson->showEverything();
    workspace.setRevealsAll(true);
    details->showReport();
    showBottom(Bottom::details);
}

void WindowPanels::focusPicture() {
    if (sandbox() != nullptr) sandbox()->setFocus();
    if (world->stage().isVisible()) world->stage().setFocus();
}

/// They show the future, and take height that a small window, a second stage or a table needs.
void WindowPanels::fitTracks() {
    constexpr int roomy = 720;
    const bool has_room = wants_tracks && window.height() >= roomy && showsResults(workspace) &&
                          !lesson->active() && !workspace.actsElsewhere() &&
                          !workspace.presenter() && !comparison->comparing() && bottom->isHidden();
    timeline->showTracks(has_room ? std::optional(workspace.viewer().staging().zoom)
                                  : std::nullopt);
}

/// On a low projector the stage needs the height, and only a challenge needs the timeline.
void WindowPanels::fitTimeline() {
    constexpr int roomy = 900;
    const auto* player = lesson->player();
    const bool is_cramped = workspace.presenter() && window.height() < roomy;
    timeline->setHidden(player != nullptr && player->challenge() == nullptr &&
                        (is_cramped || !ui::has_timeline(*player)));
    chapters->setVisible(player != nullptr && player->lesson().is_chapter && !is_cramped);
    chapters->refresh();
}

void WindowPanels::restyle() {
    const auto& theme = workspace.theme();
    qApp->setPalette(paletteOf(theme));
    qApp->setStyleSheet(styleSheetOf(theme));
    world->stage().setRing(accentOf(theme));
    chapters->refresh();
    commands.refresh();
}

void WindowPanels::onPresenter() {
    const bool presenting = workspace.presenter();
    top->setVisible(!presenting || sandbox() != nullptr);
    side->setVisible(!presenting && !lesson->active());
    bottom->hide();
    fitTimeline();
    fitTracks();
    if (presenting && open()) focusPicture();
    if (presenting) {
        theme_before_ = workspace.theme().name;
        workspace.setTheme("projector", Workspace::Keeps::for_now);
    } else if (!theme_before_.empty()) {
        workspace.setTheme(theme_before_, Workspace::Keeps::for_now);
        theme_before_.clear();
    }
    commands.refresh();
}

void WindowPanels::setManualTime(bool is_manual) {
    manual = is_manual;
    workspace.setManualTime(is_manual);
    editing->setKeeps(!is_manual);
    if (sandbox_page != nullptr) sandbox_page->setManualTime(is_manual);
    if (is_manual) pulse_.stop();
}

}  // namespace brokerscope::gui
