#pragma once
// The window: puts the panels together and tells them apart; the workspace is what they share.
//
//   tabs · title · variant                  search  edit  share  menu
//   editor │ stage                              │ problems, inspector
//   lesson (caption, question), while there is one
//   ◀ ▶ ── timeline and tracks ── pace
//   events, details, search (closed at first)
//
// In the presenter's layout only one picture, the lesson and the timeline are there; the rest comes
// with a key.

#include "gui/engine/workspace.h"
#include "gui/panels/commands.h"
#include "gui/panels/timeline_panel.h"
#include "gui/panels/world_panel.h"
#include "gui/widgets/toast.h"
#include "sim/screen/lesson/lesson_keys.h"

#include <QMainWindow>
#include <QTimer>

#include <cstdint>
#include <memory>
#include <optional>

class QLabel;
class QSplitter;
class QStackedWidget;
class QTabWidget;

namespace brokerscope::gui {

class AuditPage;
class EditPanel;
class Editing;
class FileWatch;
class Acting;
class Comparison;
class StartPage;
class LessonPanel;
class ProblemsPanel;
class TeacherWindow;
class SearchPanel;
class ServeBar;

class SandboxPage;
class TopBar;
class DetailsPanel;

/// When a command can be used, and whether it is on.
struct When {
    std::function<bool()> enabled = {};
    std::function<bool()> checked = {};
    bool line_before = false;
    /// It needs a trace. In the sandbox, it opens that of the run first.
    bool needs_trace = false;
    const char* in_sandbox = nullptr;  ///< the control that it presses there
};

class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    explicit MainWindow(Workspace& workspace, QWidget* parent = nullptr);
    ~MainWindow() override;

    Workspace& workspace() { return workspace_; }
    Commands& commands() { return commands_; }
    WorldPanel& world() { return *world_; }
    TimelinePanel& timeline() { return *timeline_; }
    ProblemsPanel& problems() { return *problems_; }
    Editing& editing() { return *editing_; }
    /// Has the editor hand over what was typed, without waiting for a pause.
    void flushEditor();
    Toast& toast() { return *toast_; }
    LessonPanel& lesson() { return *lesson_; }
    Comparison& comparison() { return *comparison_; }
    Acting& acting() { return *acting_; }
    /// Shows a message for three seconds, outside the stage.
    void say(const QString& what, const QString& undo = {});

    enum class Side : std::uint8_t { problems, inspector };
    enum class Bottom : std::uint8_t { events, details, bytes, search, differences };
    void showSide(Side which, bool shown = true);
    void showBottom(Bottom which, bool shown = true);
    bool sideShown(Side which) const;
    bool bottomShown(Bottom which) const;

    /// Nobody's clock: time of the screen passes by `advance` only.
    void setManualTime(bool manual);
    /// `seconds` of the screen pass: playing goes on, words fade.
    void advance(double seconds);
    /// The first screen: a live cluster.
    void showSandbox();
    /// False, and nothing changes, if `path` is not a saved sandbox.
    bool openSandbox(const QString& path);
    /// Moves a sandbox that release 0.3.0 continued and kept into a file, and opens that.
    void openKeptContinuation();
    void showAudit(const QStringList& files = {});
    /// Null unless it is on the screen.
    SandboxPage* sandbox() const;
    /// The course, with the lessons for a question if there is one.
    void showStartPage(const QString& question = {});
    /// Begins a lesson: by its id, or by a file with one in it.
    void openLesson(const QString& name);
    /// Somebody's own lessons before the library's: a folder, a course file, a lesson; empty: none.
    void useLessonsOf(const QString& path);
    /// Those that were chosen at another time.
    void useRememberedLessons();
    /// A scenario of the library, or a file, by a person's choice.
    void openScenario(const QString& scenario, const QString& variant);
    /// Puts a file first among the recent ones.
    void noteRecent(const QString& path);
    /// Shows all of the run, its end and its verdict.
    void revealAll();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void add(CommandGroup group, const QString& id, Translatable name, QList<QKeySequence> keys,
             std::function<void()> run, When when = {});
    void addFileCommands();
    void addQuitCommand();
    void addRunCommands();
    void addPaceCommands();
    void addViewCommands();
    void addPanelCommands();
    void addLookCommands();
    void addOwnCommands();
    void addLessonCommands();
    void addToolCommands();
    bool takesTools() const;
    void connectActing();
    void connectComparison();
    void connectProblems();
    void fitTracks();
    void connectDocuments();
    bool isDocument() const;
    bool mayBecomeDocument() const;
    /// Opens the editor on a scenario file, if that has a mistake.
    void openToCorrect(const QString& path);
    /// Opens a document without a file, on its first problem unless it `keeps_time`.
    void openText(const sim::Continuation& from, bool keeps_time, std::function<void()> then = {});
    /// Turns the live sandbox or a lesson's run into a document first.
    void asDocument(std::function<void()> then);
    void prolong();
    void findRecord();
    void searchFaults();
    QString linkFragment() const;
    /// Before another page is shown.
    void leaveRun();
    void nestMenus();
    void connectEditing();
    void showEditor(bool shown);
    /// A scenario, a saved sandbox or a trace.
    void openPath(const QString& path);
    void listRecentFiles();
    bool pressOnStage(const QString& entity);
    void fitDifferences();
    /// What the open run can be compared with, to choose from; or the comparison ends.
    void compare();
    void connectLesson();
    void makeSandbox();
    void addPageCommands();
    void showPage();
    void onLessonOpened();
    void onLessonStep();
    void fitTimeline();
    void onLessonClosed();
    void makePanels();
    void layOut();
    void restyle();
    void retranslate();
    void onOpened();
    void onMoved();
    void onPresenter();
    void escape();
    void onFocusChanged(const QWidget* before, const QWidget* now);
    /// The picture in front gets the keys.
    void focusPicture();
    ui::LessonAct meaningOf(const QKeyEvent& event) const;
    /// The lesson has this key, and no control in focus needs it itself.
    bool isLessons(const QKeyEvent& event) const;
    void press(const QKeyEvent& event);
    void setBlank(bool blank);
    void openFile();
    void showLibrary();
    void onStartPageAction(const ui::Action& action);
    QStringList recentFiles() const;
    /// What was answered so far, as a file that a student hands in.
    void saveAnswers(const QString& path);
    /// Lines about files that cannot be used; none: all is well again.
    QWidget* makeTroubles();
    void showTroubles(const QStringList& lines);
    void followFile();
    void onFileChanged();
    QStringList lessonsIn(const QString& path);
    /// What is open, as it may be called now: during a lesson its scenario's title would tell the
    /// outcome.
    QString openTitle() const;
    /// Makes the page of the lesson, or of the run, on any thread.
    std::function<std::string()> page() const;
    /// A world is open and in sight.
    bool open() const;
    void showWorld();
    QTabWidget* tabs(const QString& name);

    /// Tabs at the bottom besides that of a comparison.
    static constexpr int bottom_always = static_cast<int>(Bottom::differences);

    Workspace& workspace_;
    Commands commands_;
    QStackedWidget* pages_;
    TopBar* top_ = nullptr;
    WorldPanel* world_ = nullptr;
    bool wants_tracks_ = true;
    TimelinePanel* timeline_ = nullptr;
    Editing* editing_ = nullptr;
    EditPanel* editor_ = nullptr;
    ProblemsPanel* problems_ = nullptr;
    DetailsPanel* details_ = nullptr;
    Canvas* chapters_ = nullptr;
    SearchPanel* search_ = nullptr;
    AuditPage* audit_ = nullptr;
    Acting* acting_ = nullptr;
    Comparison* comparison_ = nullptr;
    LessonPanel* lesson_ = nullptr;
    StartPage* start_page_ = nullptr;  // made when it is first wanted

    SandboxPage* sandbox_ = nullptr;  // the same
    QTabWidget* side_ = nullptr;
    QTabWidget* bottom_ = nullptr;
    QSplitter* across_ = nullptr;
    QSplitter* down_ = nullptr;
    Toast* toast_ = nullptr;
    bool fits_differences_ = false;  ///< in a comparison, until the user drags the divider
    ServeBar* serve_ = nullptr;
    QTimer pulse_;
    bool manual_ = false;
    bool blank_ = false;
    QWidget* black_ = nullptr;  ///< over everything, while it is blank
    QString asked_name_;        // of what is being opened
    QString opened_name_;       // as it was asked for; else the id of what a lesson or trace has
    QString opened_variant_;
    std::string asked_text_;  // of what is being opened, if it has no file
    JobId opening_ = 0;
    FileWatch* watch_ = nullptr;
    QLabel* troubles_ = nullptr;
    std::vector<std::string> lesson_views_;        // that the lesson asked for last
    QString lesson_here_;                          // the open file, if it has a lesson
    std::optional<core::Instant> time_when_open_;  // after a file was saved: where it stood
    std::string theme_before_;                     // of the presenter's layout
    std::unique_ptr<TeacherWindow> teacher_;       // the last: it tells commands when it goes
};

}  // namespace brokerscope::gui
