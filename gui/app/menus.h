#pragma once
// The commands that belong to no single panel, and the order of the menus.

#include "gui/app/opening.h"
#include "gui/app/window_keys.h"

namespace brokerscope::gui {

/// When a command can be used, and whether it is on.
struct When {
    std::function<bool()> enabled = {};
    std::function<bool()> checked = {};
    bool line_before = false;
    /// It needs a trace. In the sandbox, it opens that of the run first.
    bool needs_trace = false;
    const char* in_sandbox = nullptr;  ///< the control that it presses there
};

class Menus : public QObject {
public:
    Menus(WindowPanels& panels, Navigation& navigation, Opening& opening, WindowKeys& keys)
        : panels_(panels), navigation_(navigation), opening_(opening), keys_(keys) {}

    void add(CommandGroup group, const QString& id, Translatable name, QList<QKeySequence> keys,
             std::function<void()> run, When when = {});
    /// In the order in which the menus list them.
    void addFirstCommands();
    void addLastCommands();
    /// Those that were chosen at another time.
    void useRememberedLessons();

private:
    void addPageCommands();
    void addFileCommands();
    void addRunCommands();
    void addPaceCommands();
    void addViewCommands();
    void addPanelCommands();
    void addLookCommands();
    void addOwnCommands();
    /// What was answered so far, as a file that a student hands in.
    void saveAnswers(const QString& path);

    WindowPanels& panels_;
    Navigation& navigation_;
    Opening& opening_;
    WindowKeys& keys_;
    Workspace& workspace_ = panels_.workspace;
};

}  // namespace brokerscope::gui
