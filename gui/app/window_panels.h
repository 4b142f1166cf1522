#pragma once
// The window's panels: where each stands, and which are shown. The window owns them.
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

#include <QMainWindow>
#include <QTimer>

#include <cstdint>

class QLabel;
class QSplitter;
class QStackedWidget;
class QTabWidget;

namespace brokerscope::gui {

class Acting;
class AuditPage;
class Comparison;
class DetailsPanel;
class EditPanel;
class Editing;
class LessonPanel;
class ProblemsPanel;
class SandboxPage;
class SearchPanel;
class ServeBar;
class StartPage;
class TeacherWindow;
class TopBar;

enum class Side : std::uint8_t { problems, inspector };
enum class Bottom : std::uint8_t { events, details, bytes, search, differences };
/// Tabs at the bottom besides that of a comparison.
inline constexpr int bottom_always = static_cast<int>(Bottom::differences);

class WindowPanels : public QObject {
public:
    WindowPanels(QMainWindow& parent, Workspace& shared);
    /// Pre: the commands that panels have buttons for exist.
    void layOut();

    /// A world is open and in sight.
    bool open() const;
    /// Null unless it is on the screen.
    SandboxPage* sandbox() const;
    bool isDocument() const;
    bool mayBecomeDocument() const;
    bool takesTools() const;
    /// What is open, as it may be called now: during a lesson its scenario's title would tell the
    /// outcome.
    QString openTitle() const;

    /// Shows a message for three seconds, outside the stage.
    void say(const QString& what, const QString& undo = {});
    void showTroubles(const QStringList& lines);
    void showSide(Side which, bool shown = true);
    void showBottom(Bottom which, bool shown = true);
    bool sideShown(Side which) const;
    bool bottomShown(Bottom which) const;
    void showEditor(bool shown);
    /// Shows all of the run, its end and its verdict.
    void revealAll();
    /// The picture in front gets the keys.
    void focusPicture();
    void fitTracks();
    void fitTimeline();
    void restyle();
    void onPresenter();
    /// Time on the screen then passes only by MainWindow::advance.
    void setManualTime(bool manual);

    QMainWindow& window;
    Workspace& workspace;
    Commands commands{window};
    QStackedWidget* pages;
    TopBar* top = nullptr;
    ServeBar* serve = nullptr;
    QLabel* troubles = nullptr;
    Canvas* chapters = nullptr;
    EditPanel* editor = nullptr;
    WorldPanel* world = nullptr;
    TimelinePanel* timeline = nullptr;
    LessonPanel* lesson = nullptr;
    ProblemsPanel* problems = nullptr;
    DetailsPanel* details = nullptr;
    SearchPanel* search = nullptr;
    Comparison* comparison = nullptr;
    Editing* editing = nullptr;
    Acting* acting = nullptr;
    QTabWidget* side = nullptr;
    QTabWidget* bottom = nullptr;
    QSplitter* across = nullptr;
    QSplitter* down = nullptr;  ///< the page of a run
    Toast* toast = nullptr;
    TeacherWindow* teacher = nullptr;
    // These pages are made when they are first wanted.
    StartPage* start_page = nullptr;
    SandboxPage* sandbox_page = nullptr;
    AuditPage* audit = nullptr;
    bool manual = false;  ///< see setManualTime
    bool wants_tracks = true;

private:
    void makePanels();
    QTabWidget* tabs(const QString& name);
    QWidget* makeTroubles();

    QTimer pulse_;
    std::string theme_before_;  ///< of the presenter's layout
};

}  // namespace brokerscope::gui
