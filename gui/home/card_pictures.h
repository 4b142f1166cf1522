#pragma once
// The pictures on the library's cards. Each needs a run of its scenario, so only those in sight are
// made, one at a time and off the window's thread.

#include "gui/engine/workspace.h"

#include <QPointer>
#include <QWidget>

#include <map>

namespace brokerscope::gui {

class CardPictures : public QObject {
    Q_OBJECT
public:
    CardPictures(Workspace& workspace, QObject* parent) : QObject(parent), workspace_(workspace) {}
    ~CardPictures() override;

    /// A widget that shows the scenario at its first harm, or else at its last activity.
    QWidget* widgetFor(const std::string& scenario);
    /// Null if it is not made yet. Then `widget` is painted again later.
    const sim::scene::DrawList* ask(const std::string& scenario, QWidget* widget);

private:
    void makeNext();

    Workspace& workspace_;
    std::map<std::string, sim::scene::DrawList> made_;
    std::vector<std::pair<std::string, QPointer<QWidget>>> wanted_;
    JobId job_ = 0;
};

}  // namespace brokerscope::gui
