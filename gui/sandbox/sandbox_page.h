#pragma once
// The sandbox in the window. Its screen (sim/teach/sandbox/screen) decides everything; this page
// paints it, passes on clicks, keys and time, and runs dialogs and the search.

#include "gui/canvas/canvas.h"
#include "gui/engine/workspace.h"
#include "sim/teach/sandbox/screen/screen.h"

#include <QElapsedTimer>
#include <QTimer>

namespace brokerscope::gui {

class SandboxPage : public Canvas {
    Q_OBJECT

public:
    explicit SandboxPage(Workspace& workspace, QWidget* parent = nullptr);
    ~SandboxPage() override;

    const sim::sandbox::Screen& sandboxScreen() const { return screen_; }
    /// Time passes only by `advance`.
    void setManualTime(bool manual);
    void advance(double seconds);
    void press(std::string_view entity, double across = 0.5);
    /// Writes the run as a scenario file, and says so or why not.
    bool save(const QString& path);

Q_SIGNALS:
    void told(const QString& message);
    void searchWanted();
    /// The run is open in the workspace now, at the record of the callout. `check` may be empty.
    void explained(const QString& check);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void pressAt(const QString& entity, QPointF place);
    void askWhereToSave();
    void askForKey();
    void askForValue();
    void askForText(const QString& title, const QString& label, const std::string& text,
                    void (sim::sandbox::Screen::*set)(std::string));
    void search();
    void explain();

    Workspace& workspace_;
    sim::sandbox::Screen screen_;
    QTimer frames_;
    QElapsedTimer clock_;
    bool manual_ = false;
    JobId search_ = 0;
};

}  // namespace brokerscope::gui
