#pragma once
// Connects the panels that work on the open run: actions, the editor, problems, the fault search
// and comparisons.

#include "gui/app/menus.h"

namespace brokerscope::gui {

class RunTools : public QObject {
public:
    RunTools(WindowPanels& panels, Navigation& navigation, Opening& opening, Menus& menus)
        : panels_(panels), navigation_(navigation), opening_(opening), menus_(menus) {}

    void connectActing();
    void connectComparison();
    void connectProblems();
    void connectEditing();
    void connectDocuments();

private:
    void addToolCommands();
    bool pressOnStage(const QString& entity);
    /// What the open run can be compared with, to choose from; or the comparison ends.
    void compare();
    void fitDifferences();
    void prolong();
    void findRecord();
    void searchFaults();

    WindowPanels& panels_;
    Navigation& navigation_;
    Opening& opening_;
    Menus& menus_;
    Workspace& workspace_ = panels_.workspace;
    bool fits_differences_ = false;  ///< in a comparison, until the user drags the divider
};

}  // namespace brokerscope::gui
