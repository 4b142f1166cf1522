#pragma once
// Lays out any page (sim/screen/page/page.h) with widgets. A panel derives from it, and only says
// which page it shows and what the page's actions do.

#include "gui/engine/workspace.h"
#include "sim/screen/page/page.h"

#include <QWidget>

#include <initializer_list>

class QScrollArea;

namespace brokerscope::gui {

class PageView : public QWidget {
    Q_OBJECT
public:
    PageView(Workspace& workspace, QWidget* parent);

    /// Describes the page again. A hidden page waits until it is shown.
    void refresh();

protected:
    /// Pre: something is open.
    virtual ui::Block describe() = 0;
    /// A refresh follows.
    virtual void perform(const ui::Action& action) { workspace_.perform(action); }
    /// Another file, branch, language or theme refreshes every page.
    void refreshOn(std::initializer_list<void (Workspace::*)()> changes);
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

    Workspace& workspace_;

private:
    struct Node;
    Node* makeNode(const ui::Block& block, QWidget* parent);
    QWidget* makeWidget(Node& node, QWidget* parent);
    void updateNode(Node& node, ui::Block block);
    void updateParts(Node& node, std::vector<ui::Block> blocks);
    void arrange(Node& node);
    void ask(ui::Action action);
    void restyle();

    QScrollArea* scroll_;
    Node* root_;
    bool pins_cards_ = false;
    bool is_updating_ = false;
    bool has_new_parts_ = false;
};

}  // namespace brokerscope::gui
