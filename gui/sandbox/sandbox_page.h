#pragma once
// The sandbox in the window. Its screen (sim/screen/sandbox/screen) decides everything; this page
// paints it, passes on clicks, keys and time, and runs dialogs and the search.

#include "gui/canvas/canvas.h"
#include "gui/engine/workspace.h"
#include "sim/screen/sandbox/model/saved_sandbox.h"
#include "sim/screen/sandbox/screen/screen.h"

#include <QElapsedTimer>
#include <QTimer>

namespace brokerscope::gui {

/// Empty unless `path` is an ordinary file that is small enough for a scenario.
std::string scenarioFileAt(const QString& path);

class SandboxPage : public Canvas {
    Q_OBJECT

public:
    /// Unless its time is manual, it continues the sandbox that was kept.
    SandboxPage(Workspace& workspace, bool manual_time, QWidget* parent);

    const sim::sandbox::Screen& sandboxScreen() const { return screen_; }
    /// What the web app opens as this sandbox, with its `#`.
    QString linkFragment() const;
    /// Time passes only by `advance`.
    void setManualTime(bool manual);
    void advance(double seconds);
    void seek(core::Instant time);
    void press(std::string_view entity, double across = 0.5);
    void editSettings(const ui::Action& action);
    /// Writes the run as a scenario file, and says so or why not.
    bool save(const QString& path);
    /// The present sandbox as a file; empty if opening `saved` would lose nothing.
    std::string workReplacedBy(const sim::sandbox::SavedSandbox& saved) const;
    /// Its clock is stopped.
    void open(sim::sandbox::SavedSandbox saved);
    /// Stores the sandbox in the settings for the next start, except in a scripted window.
    void keep();

Q_SIGNALS:
    void searchWanted();
    void lessonWanted();
    /// The script may be another one now.
    void changed();
    void problemsWanted(const sim::sandbox::Focus& focus);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void connectPointer();
    void restore();
    void showMenu(QPointF place);
    void pressAt(const QString& entity, QPointF place);
    void search();
    void answer();

    Workspace& workspace_;
    sim::sandbox::Screen screen_;
    QTimer frames_;
    QTimer keeping_;  // soon after each change, in case the GUI is killed
    QElapsedTimer clock_;
    bool manual_;
    std::string kept_;  // the script, as this window last read or wrote it
    QPointF menu_place_;
    JobId job_ = 0;  // a search or an explanation
};

}  // namespace brokerscope::gui
