#pragma once
// The sandbox in the window. Its controls (sim/screen/sandbox/controls) decide everything. This
// page arranges their stage, bar and pages, passes on clicks and time, and runs dialogs and the
// search.

#include "gui/canvas/canvas.h"
#include "gui/page/page_view.h"
#include "sim/screen/sandbox/controls/controls.h"
#include "sim/screen/sandbox/model/saved_sandbox.h"

#include <QElapsedTimer>
#include <QTimer>

namespace brokerscope::gui {

class Commands;
class TimelinePanel;

/// Empty unless `path` is an ordinary file that is small enough for a scenario.
std::string scenarioFileAt(const QString& path);

class SandboxPage : public QWidget {
    Q_OBJECT

public:
    /// Unless its time is manual, it continues the sandbox that was kept.
    SandboxPage(Workspace& workspace, Commands& commands, bool manual_time, QWidget* parent);

    const sim::sandbox::Controls& controls() const { return controls_; }
    Canvas& stage() { return *stage_; }
    bool showsSettings() const { return !settings_->isHidden(); }
    void toggleSettings();
    /// What the web app opens as this sandbox, with its `#`.
    QString linkFragment() const;
    /// Time passes only by `advance`.
    void setManualTime(bool manual);
    void advance(double seconds);
    void seek(core::Instant time);
    void press(std::string_view entity, double across = 0.5);
    /// Writes the run as a scenario file, and says so or why not.
    bool save(const QString& path);
    /// Its clock is stopped.
    void open(sim::sandbox::SavedSandbox saved);
    /// Stores the sandbox in the settings for the next start, except in a scripted window.
    void keep();

Q_SIGNALS:
    void lessonWanted();
    void textWanted();
    void explanationWanted(const sim::sandbox::Focus& focus);
    void changed();
    /// A change has put this file's text aside.
    void replaced(const std::string& text);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void layOut(Commands& commands);
    void connectPointer();
    void refresh();
    void onChanged();
    void restore();
    void showMenu(QPointF place);
    void search();
    void answer();

    Workspace& workspace_;
    sim::sandbox::Controls controls_;
    Canvas* stage_;
    TimelinePanel* bar_ = nullptr;
    PageView* callout_ = nullptr;
    PageView* buttons_ = nullptr;
    PageView* settings_ = nullptr;
    QTimer frames_;
    QTimer keeping_;  // soon after each change, in case the GUI is killed
    QElapsedTimer clock_;
    bool manual_;
    std::string kept_;  // the script, as this window last read or wrote it
    JobId job_ = 0;     // a search or an explanation
};

}  // namespace brokerscope::gui
