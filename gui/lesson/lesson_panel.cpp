#include "gui/lesson/lesson_panel.h"

#include "gui/engine/save_file.h"
#include "gui/widgets/prompts.h"
#include "sim/lessons/play/merged_answers.h"
#include "sim/lessons/play/practice.h"
#include "sim/lessons/play/progress_file.h"
#include "sim/lessons/play/steering.h"
#include "sim/screen/course/glossary_page.h"
#include "sim/session/library.h"

#include <QDateTime>
#include <QDir>
#include <QEvent>
#include <QFile>
#include <QMessageBox>
#include <QPushButton>
#include <QVBoxLayout>

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope::gui {

namespace {

QString progressFile() { return settingsFolder() + QStringLiteral("/progress.json"); }

}  // namespace

LessonPanel::LessonPanel(Workspace& workspace, QWidget* parent)
    : QWidget(parent), workspace_(workspace) {
    setObjectName(QStringLiteral("lesson"));
    QFile file(progressFile());
    if (file.open(QIODevice::ReadOnly))
        if (auto kept = lesson::Progress::from_json(file.readAll().toStdString()))
            progress_ = std::move(*kept);

    view_ = new LessonView(workspace_, this);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(view_);
    connect(view_, &LessonView::asked, this, &LessonPanel::perform);
    connect(&workspace_, &Workspace::progressed, this,
            [this](quint64 job, double part, const QString& text) {
                if (job != working_) return;
                claim_ = {part, fromQt(text)};
                refresh();
            });
    connect(&workspace_, &Workspace::opened, this, [this] { watchPlayback(); });
    connect(&workspace_, &Workspace::branchChanged, this, [this] {
        watchPlayback();
        if (controller_) controller_->on_run_changed();
    });

    connect(&workspace_, &Workspace::moved, this, &LessonPanel::onMoved);
    for (const auto signal :
         {&Workspace::languageChanged, &Workspace::themeChanged, &Workspace::presenterChanged})
        connect(&workspace_, signal, this, [this] {
            fitHeight();
            refresh();
        });
}

LessonPanel::~LessonPanel() = default;

void LessonPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    window()->installEventFilter(this);
    fitHeight();
}

bool LessonPanel::eventFilter(QObject* watched, QEvent* event) {
    if (watched == window() && event->type() == QEvent::Resize) fitHeight();
    return QWidget::eventFilter(watched, event);
}

void LessonPanel::fitHeight() {
    if (window() == this) return;
    const bool large = workspace_.presenter();
    const int share = window()->height() * (large ? 27 : 21) / 100;
    // In a low window, the stage comes first.
    const int least = std::clamp(window()->height() * 255 / 1000, 156, 184);
    setFixedHeight(std::clamp(share, large ? 210 : least, large ? 400 : 230));
}

const lesson::Library& LessonPanel::library() {
    if (!has_library_) useOwn(own_);
    return library_;
}

void LessonPanel::useOwn(const QString& path) {
    own_ = path;
    library_ = lesson::load_library(sim::library_folder());
    has_library_ = true;
    if (!path.isEmpty()) lesson::add_own(library_, fromQt(path));
}

void LessonPanel::saveProgress() {
    // Queued, because the change of step that follows clears the current message.
    const auto report = [this](const QString& message) {
        QMetaObject::invokeMethod(
            this, [this, message] { Q_EMIT failed(message); }, Qt::QueuedConnection);
    };
    QDir().mkpath(settingsFolder());
    const QString path = progressFile();
    const bool existed = QFile::exists(path);
    // A damaged file may still hold a student's answers.
    const bool replaceable = lesson::back_up_unreadable_progress(fromQt(path));
    if (existed && !QFile::exists(path))
        report(workspace_.say(
            "Your saved progress could not be read. It was kept as a .bak file in {}.",
            settingsFolder()));
    const bool saved =
        replaceable && saveFile(path, progress_.to_json(), FileKind::output, workspace_.language());
    if (!saved && !progress_failure_shown_)
        report(
            workspace_.say("Your progress could not be saved to {}. Check its permissions and the "
                           "free disk space.",
                           path));
    progress_failure_shown_ = !saved;
}

void LessonPanel::askForStudent(const std::function<void()>& then) {
    askForText(
        workspace_, window(), workspace_.say("Student ID"),
        workspace_.say("Your student ID selects your variant of each lab.\nA lab counts only for "
                       "the ID with which you did it."),
        toQt(progress_.student), [this, then](const QString& id) {
            progress_.student = fromQt(id.normalized(QString::NormalizationForm_KC).trimmed());
            saveProgress();
            Q_EMIT progressChanged();
            then();
        });
}

void LessonPanel::noteRevealed() {
    if (!player_ || practising_ || !player_->has_open_question()) return;
    lesson::LessonPlayer peeking = *player_;
    peeking.pass();
    progress_.note(peeking);
    player_->recall(progress_.records_of(player_->lesson()));
    saveProgress();
}

void LessonPanel::askToReveal(const std::function<void()>& then) {
    if (!player_ || practising_ || !player_->has_open_question()) return then();
    auto* box = new QMessageBox(QMessageBox::NoIcon, QStringLiteral("Brokerscope"),
                                workspace_.say(lesson::reveals_the_answer), {}, window());
    box->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton* yes = box->addButton(workspace_.say("Continue anyway"), QMessageBox::AcceptRole);
    yes->setObjectName(QStringLiteral("reveal"));
    box->setDefaultButton(box->addButton(workspace_.say("Cancel"), QMessageBox::RejectRole));
    connect(yes, &QPushButton::clicked, this, [this, then] {
        noteRevealed();
        then();
    });
    box->open();
}

Answer<QString> LessonPanel::startAfresh() {
    QString kept = QDir(settingsFolder())
                       .filePath(QStringLiteral("answers-%1.json")
                                     .arg(QDateTime::currentDateTime().toString(
                                         QStringLiteral("yyyyMMdd-HHmmsszzz"))));
    const SaveResult saved =
        saveFile(kept, progress_.to_json(), FileKind::output, workspace_.language());
    if (!saved) return std::unexpected(saved.error());
    close();
    progress_ = {.track = progress_.track};
    saveProgress();
    Q_EMIT progressChanged();
    return kept;
}

void LessonPanel::resume(const std::string& id) {
    open(id);
    resume_ = progress_.step_reached(id);
}

std::optional<QString> LessonPanel::addSavedAnswers(const std::string& text) {
    if (!lesson::is_answer_file(text)) return std::nullopt;
    auto merged = lesson::with_saved_answers(progress_, text, workspace_.language());
    if (!merged) return toQt(merged.error());
    progress_ = std::move(*merged);
    saveProgress();
    Q_EMIT progressChanged();
    return workspace_.say("The saved answers were added to yours.");
}

void LessonPanel::readAgain() {
    const std::size_t step = player_ ? player_->step() : 0;
    useOwn(own_);
    open(std::string(name_));
    resume_ = step;
}

void LessonPanel::open(const std::string& name) {
    (void)library();
    const auto found = lesson::find_lesson(library_, name);
    if (!found) {
        Q_EMIT failed(toQt(found.error().front()));
        return;
    }
    const lesson::Lesson* wanted = *found;
    if (wanted->lab && progress_.student.empty())
        return askForStudent([this, name] { open(name); });
    close();
    name_ = name;
    practising_ = false;
    progress_failure_shown_ = false;
    prepare([one = lesson::as_taken(*wanted, progress_)](const JobControl& control) {
        return lesson::prepare(one, {}, control.asker());
    });
}

void LessonPanel::practise() {
    if (!player_ || player_->lesson().lab) return;
    if (!practising_) finished_ = player_->shared();
    const std::uint64_t round = ++round_;
    close();
    practising_ = true;
    prepare([before = finished_, round](const JobControl& control) {
        return lesson::practise(*before, round, control.asker());
    });
}

void LessonPanel::prepare(std::function<Prepared(const JobControl&)> how) {
    resume_ = 0;
    view_->display(ui::step_page(workspace_.speech()("Preparing the lesson…")));
    preparing_ = workspace_.engine().post(std::move(how), [this](Prepared prepared) {
        preparing_ = 0;
        if (prepared) return onPrepared(*prepared);
        view_->display(ui::step_page(prepared.error()));
        Q_EMIT failed(toQt(prepared.error()));
    });
}

void LessonPanel::onPrepared(const std::shared_ptr<const lesson::PreparedLesson>& prepared) {
    LessonHost& host = *this;
    controller_ =
        std::make_unique<lesson::LessonController>(prepared, std::exchange(resume_, 0), host);
    player_ = &controller_->player();
    if (!practising_) player_->recall(progress_.records_of(prepared->lesson));
    last_.clear();
    workspace_.setRevealsAll(false);
    Q_EMIT opened(toQt(prepared->lesson.id));
    controller_->update();
}

void LessonPanel::close() {
    const bool was_open = active();
    if (preparing_ != 0) workspace_.engine().cancel(preparing_);
    cancel_work();
    preparing_ = 0;
    player_ = nullptr;
    controller_.reset();
    input_ = {};
    votes_.clear();

    showChart({});
    if (!was_open) return;
    workspace_.setFocus({});
    workspace_.setRevealsAll(true);
    if (Playback* playback = workspace_.playback()) playback->clear_horizon();
    Q_EMIT comparisonChanged();
    Q_EMIT closed();
}

void LessonPanel::watchPlayback() {
    Playback* playback = workspace_.playback();
    if (playback == nullptr) return;
    connect(playback, &Playback::reachedStop, this, &LessonPanel::onMoved, Qt::UniqueConnection);
}

std::string LessonPanel::branchName() const {
    const std::string name = fromQt(workspace_.say("yours"));
    const std::size_t before = workspace_.branches().size();
    return before <= 1 ? name : fmt::format("{} {}", name, before);
}

std::optional<LessonState> LessonPanel::state() const {
    if (!player_) return preparing_ != 0 ? std::optional(LessonState::preparing) : std::nullopt;
    return ui::state_of(*player_, workspace_.isOpen() && workspace_.playback()->playing());
}

bool LessonPanel::press(LessonKey key, int digit) {
    const auto now = state();
    if (!now) return false;
    bool done = false;
    switch (meaning(*now, key)) {
        case LessonAct::none: return false;
        case LessonAct::on: return perform({ui::Verb::next});
        case LessonAct::give: return giveAnswer();
        case LessonAct::reveal:
            if (giveAnswer()) return true;
            done = !player_->lesson().lab && player_->pass();
            break;
        case LessonAct::solve:
            if (controller_->show_solution()) return true;
            done = player_->pass() || player_->go_on();
            break;
        case LessonAct::back: return back();
        case LessonAct::halt_or_go: controller_->toggle_play(); return true;
        case LessonAct::answer_up: return view_->walkAnswers(false);
        case LessonAct::answer_down: return view_->walkAnswers(true);
        case LessonAct::answer: return chooseAnswer(digit);
        case LessonAct::type:
            if (QWidget* box = numberBox()) box->setFocus(Qt::TabFocusReason);
            return true;
        case LessonAct::next_lesson:
            if (const lesson::Lesson* next = library().next(player_->lesson().id, progress_.track))
                Q_EMIT nextWanted(toQt(next->id));
            return true;
    }
    if (done) controller_->update();
    return done;
}

bool LessonPanel::perform(const ui::Action& action) {
    switch (action.verb) {
        case ui::Verb::open_glossary: showGlossary(toQt(action.value)); return true;
        case ui::Verb::open_course: Q_EMIT courseWanted(); return true;
        case ui::Verb::open_lesson: Q_EMIT nextWanted(toQt(action.value)); return true;
        case ui::Verb::practice: practise(); return true;
        default: break;
    }
    if (!controller_ || !input_.perform(action, *controller_, workspace_.language())) return false;
    on_lesson_changed();
    return true;
}

bool LessonPanel::goOn() { return perform({ui::Verb::next}) || giveAnswer(); }

/// What was typed or ticked, or else the single choice that the arrow keys have led to.
bool LessonPanel::giveAnswer() {
    if (perform({ui::Verb::submit})) return true;
    const auto walked_to = view_->focusedAnswer();
    return walked_to && state() == LessonState::choice &&
           chooseAnswer(static_cast<int>(*walked_to) + 1);
}

QWidget* LessonPanel::numberBox() const { return view_->widgetOf(QStringLiteral("number")); }

bool LessonPanel::back() { return perform({ui::Verb::back}); }

bool LessonPanel::chooseAnswer(int number) {
    return number >= 1 && perform({ui::Verb::answer, std::to_string(number - 1)});
}

bool LessonPanel::offerPoint(const QString& entity) {
    return controller_ && controller_->press(fromQt(entity));
}

void LessonPanel::hint() { perform({ui::Verb::hint}); }

void LessonPanel::showGlossary(const QString& term) {
    glossary_filter_.clear();
    glossary_term_ = fromQt(term);
    if (glossary_) glossary_->window()->close();
    glossary_ = showInDialog(
        workspace_, window(), QStringLiteral("glossary"), {560, 640},
        [this] {
            return ui::glossary_page(library().glossary, glossary_filter_, glossary_term_,
                                     workspace_.speech());
        },
        [this](const ui::Action& action) { glossary_filter_ = action.value; });
    glossary_->findChild<QLineEdit*>()->setFocus();
}

void LessonPanel::countVotes(std::size_t answer, int votes) {
    if (!player_) return;
    std::vector<int>& counted = votes_[player_->step()];
    if (counted.size() <= answer) counted.resize(answer + 1);
    counted[answer] = votes;
    refresh();
}

void LessonPanel::refresh() {
    const Playback* playback = workspace_.playback();
    if (!player_ || playback == nullptr) return;
    const lesson::Screen screen =
        lesson::screen_of(*player_, library().glossary, workspace_.language());
    input_.follow(*player_);
    if (!controller_->is_testing_claim()) claim_ = {};
    view_->display(ui::step_page(
        screen, {playback->recording(), playback->view()}, library().glossary, input_,
        {.is_practice = practising_,
         .next = library().next(player_->lesson().id, progress_.track),
         .discussion = workspace_.presenter()
                           ? std::string(player_->lesson().discuss.in(workspace_.language()))
                           : std::string(),
         .votes = votes_[player_->step()],
         .claim = controller_->is_testing_claim() ? std::optional(claim_) : std::nullopt},
        workspace_.speech()));
    Q_EMIT stagingChanged(screen.staging);
    showChart(screen.chart);
    workspace_.setFocus({screen.focus.begin(), screen.focus.end()},
                        {screen.kept.begin(), screen.kept.end()});
}

void LessonPanel::showChart(sim::scene::FigureChart chart) {
    if (chart == chart_) return;
    chart_ = std::move(chart);
    Q_EMIT chartChanged();
}

RecordingPtr LessonPanel::beside() const { return player_ ? player_->target().beside : nullptr; }

Position LessonPanel::besidePosition() const {
    const Playback* playback = workspace_.playback();
    return player_ && playback != nullptr ? lesson::position_beside(*player_, *playback)
                                          : Position{};
}

QString LessonPanel::titleOf(bool second) const {
    return player_ ? toQt(lesson::title_of_run(*player_, second, workspace_.language()))
                   : QString();
}

}  // namespace brokerscope::gui
