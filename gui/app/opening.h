#pragma once
// Opens scenarios, lessons, sandboxes and traces in the window, and follows the open file.

#include "gui/app/file_watch.h"
#include "gui/app/navigation.h"

#include <functional>
#include <optional>

namespace brokerscope::gui {

class Opening : public QObject {
public:
    Opening(WindowPanels& panels, Navigation& navigation)
        : panels_(panels), navigation_(navigation) {}

    /// Pre: the panels are laid out.
    void connectPanels();

    /// A scenario of the library, or a file, by a person's choice.
    void openScenario(const QString& scenario, const QString& variant);
    /// Begins a lesson: by its id, or by a file with one in it.
    void openLesson(const QString& name);
    /// A scenario, a saved sandbox or a trace.
    void openPath(const QString& path);
    void openFile();
    /// False, and nothing changes, if `path` is not a saved sandbox.
    bool openSandbox(const QString& path);
    /// Moves a sandbox that release 0.3.0 continued and kept into a file, and opens that.
    void openKeptContinuation();
    /// Turns the live sandbox or a lesson's run into a document first.
    void asDocument(std::function<void()> then);
    /// Somebody's own lessons before the library's: a folder, a course file, a lesson; empty: none.
    void useLessonsOf(const QString& path);
    void listRecentFiles();
    void onStartPageAction(const ui::Action& action);
    void followFile();

    const QString& openedName() const { return opened_name_; }
    /// The open file if it has a lesson, or else empty.
    const QString& lessonHere() const { return lesson_here_; }

private:
    void connectSandbox(SandboxPage* page);
    void connectAudit(AuditPage* page);
    /// Opens a document without a file, on its first problem unless it `keeps_time`.
    void openText(const sim::Continuation& from, bool keeps_time, std::function<void()> then = {});
    /// Opens the editor on a scenario file, if that has a mistake.
    void openToCorrect(const QString& path);
    void onOpened();
    void onFileChanged();
    QStringList lessonsIn(const QString& path);

    WindowPanels& panels_;
    Navigation& navigation_;
    Workspace& workspace_ = panels_.workspace;
    FileWatch watch_;
    JobId job_ = 0;
    QString asked_name_;      ///< of what is being opened
    std::string asked_text_;  ///< of what is being opened, if it has no file
    QString opened_name_;  ///< as it was asked for, or the ID of a lesson's or a trace's scenario
    QString opened_variant_;
    QString lesson_here_;
    std::optional<core::Instant> time_when_open_;  ///< where it stood when the file was saved
};

}  // namespace brokerscope::gui
