#pragma once
// The head of the window, as in the web app: the tabs, what is open, its few commands and a menu.

#include "gui/engine/workspace.h"

#include <QComboBox>
#include <QLabel>
#include <QToolButton>

#include <map>

class QMenu;

namespace brokerscope::gui {

class Commands;

class TopBar : public QWidget {
    Q_OBJECT

public:
    enum class Page : std::uint8_t { course, library, audit, sandbox, lesson, run };

    TopBar(Workspace& workspace, Commands& commands, QWidget* parent = nullptr);

    /// Makes the buttons and menus of the commands; once, when all have been added.
    void fill();
    Page page() const { return page_; }
    void showPage(Page page, const QString& title);
    /// The file that is open has a lesson: a button starts it.
    void offerLesson(bool offered);

Q_SIGNALS:
    void variantWanted(const QString& variant);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QToolButton* button(const QString& command, const char* kind);
    void fillMenus();
    void refresh();
    void retheme();
    void showVariants();
    void fit();

    Workspace& workspace_;
    Commands& commands_;
    std::map<QString, QToolButton*> buttons_;  // by command
    std::vector<std::pair<Translatable, QMenu*>> submenus_;
    QLabel* title_;
    QComboBox* variant_;
    QToolButton* menu_;
    Page page_ = Page::course;
    bool offers_lesson_ = false;
};

}  // namespace brokerscope::gui
