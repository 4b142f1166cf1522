#pragma once
// Lays out any page (sim/screen/page/page.h) with widgets. A panel derives from it, and only says
// which page it shows and what the page's actions do.

#include "gui/engine/workspace.h"
#include "gui/page/page_style.h"
#include "sim/screen/page/page.h"

#include <QWidget>

#include <functional>
#include <initializer_list>
#include <vector>

class QScrollArea;

namespace brokerscope::gui {

struct BlockNode;

class PageView : public QWidget {
    Q_OBJECT
public:
    PageView(Workspace& workspace, QWidget* parent, PageLook look = PageLook::panel);

    /// Describes the page again. A hidden page waits until it is shown.
    void refresh();
    /// The widget of the first block with this ID; null if there is none.
    QWidget* widgetOf(const QString& id) const { return findChild<QWidget*>(id); }
    /// It then takes the height that its blocks need, instead of what there is.
    void setHighAsItsPage();
    /// The widget of a `picture` block. Without this, the block stays empty.
    std::function<QWidget*(const std::string& scenario)> pictures;

protected:
    /// Pre, for a `panel`: something is open.
    virtual ui::Block describe() = 0;
    /// A refresh follows.
    virtual void perform(const ui::Action& action) { workspace_.perform(action); }
    /// Another file, branch, language or theme refreshes every page.
    void refreshOn(std::initializer_list<void (Workspace::*)()> changes);
    /// The height of ordinary letters, instead of the theme's.
    void setLetters(int pixels, bool is_roomy);
    void showEvent(QShowEvent* event) override;

    Workspace& workspace_;

private:
    BlockNode* makeNode(const ui::Block& block, QWidget* parent);
    void updateNode(BlockNode& node, ui::Block block);
    void updateParts(BlockNode& node, std::vector<ui::Block> blocks);
    void arrange(BlockNode& node);
    void ask(ui::Action action);
    void restyle();
    bool isReady() const { return look_ != PageLook::panel || workspace_.isOpen(); }

    PageLook look_;
    QScrollArea* scroll_;
    BlockNode* root_;
    std::pair<int, bool> letters_;
    bool is_updating_ = false;
    bool has_new_parts_ = false;
};

/// A page that needs no class of its own.
class SimplePage : public PageView {
public:
    using Perform = std::function<void(const ui::Action&)>;
    SimplePage(Workspace& workspace, QWidget* parent, PageLook look,
               std::function<ui::Block()> describe, Perform perform)
        : PageView(workspace, parent, look),
          describe_(std::move(describe)),
          perform_(std::move(perform)) {}

private:
    ui::Block describe() override { return describe_(); }
    void perform(const ui::Action& action) override { perform_(action); }

    std::function<ui::Block()> describe_;
    Perform perform_;
};

/// Opens a page in a dialog, whose title is the page's label. An action may close its `window()`.
PageView* showInDialog(Workspace& workspace, QWidget* parent, const QString& name, QSize size,
                       const std::function<ui::Block()>& describe,
                       SimplePage::Perform perform = {});

}  // namespace brokerscope::gui
