#pragma once
// What is on the screen as a file: a PNG, finer if wanted, an SVG whose text stays text, or a page
// that plays the whole run, or the lesson, in any browser.

#include "gui/engine/save_file.h"
#include "gui/engine/workspace.h"
#include "gui/panels/world_panel.h"

#include <QDialog>

#include <functional>

class QComboBox;
class QLabel;
class QLineEdit;

namespace brokerscope::gui {

class ExportDialog : public QDialog {
    Q_OBJECT
public:
    struct Sources {
        /// The window as it is, so many times as fine.
        std::function<QImage(double scale)> whole;
        /// Makes the text of the page; called on the worker.
        std::function<std::string()> page;
        /// What the window calls what is open: during a lesson not the scenario's own name.
        QString title;
        /// The sandbox's picture, in place of the workspace's run.
        std::optional<sim::scene::DrawList> sandbox = {};
    };
    /// `web_page`: only where the page goes is asked for.
    ExportDialog(Workspace& workspace, WorldPanel& world, Sources sources, bool web_page,
                 QWidget* parent);

private:
    void propose();
    void save();
    SaveResult write(const QString& file);
    void writePage(const QString& file);
    void tell(const QString& complaint);

    Workspace& workspace_;
    WorldPanel& world_;
    Sources sources_;
    QComboBox* what_;
    QComboBox* form_;
    QLineEdit* file_ = nullptr;
    QLabel* complaint_;
};

}  // namespace brokerscope::gui
