#pragma once
// The window. It puts its parts together, each of which uses only earlier ones.

#include "gui/app/lesson_host.h"
#include "gui/app/run_tools.h"

namespace brokerscope::gui {

class MainWindow : public QMainWindow {
    Q_OBJECT
public:
    explicit MainWindow(Workspace& workspace, QWidget* parent = nullptr);
    ~MainWindow() override;

    WindowPanels& panels() { return panels_; }
    Navigation& navigation() { return navigation_; }
    Opening& opening() { return opening_; }
    Menus& menus() { return menus_; }

    Workspace& workspace() { return workspace_; }
    Commands& commands() { return panels_.commands; }
    WorldPanel& world() { return *panels_.world; }
    TimelinePanel& timeline() { return *panels_.timeline; }
    ProblemsPanel& problems() { return *panels_.problems; }
    Editing& editing() { return *panels_.editing; }
    Toast& toast() { return *panels_.toast; }
    LessonPanel& lesson() { return *panels_.lesson; }
    Acting& acting() { return *panels_.acting; }
    SandboxPage* sandbox() const { return panels_.sandbox(); }

    /// Has the editor hand over what was typed, without waiting for a pause.
    void flushEditor();
    /// `seconds` of the screen pass: playing goes on, words fade.
    void advance(double seconds);

protected:
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void onMoved();

    Workspace& workspace_;
    WindowPanels panels_{*this, workspace_};
    Navigation navigation_{panels_};
    Opening opening_{panels_, navigation_};
    WindowKeys keys_{panels_};
    Menus menus_{panels_, navigation_, opening_, keys_};
    RunTools tools_{panels_, navigation_, opening_, menus_};
    /// The last, because its teacher window refreshes the commands when it goes.
    LessonHost lessons_{panels_, navigation_, opening_, menus_};
};

}  // namespace brokerscope::gui
