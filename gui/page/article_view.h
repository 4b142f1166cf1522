#pragma once
// The texts and tables of an article as one document, which can be selected and copied as a whole.

#include "gui/engine/workspace.h"
#include "sim/screen/page/page.h"

#include <QTextBrowser>

#include <functional>

namespace brokerscope::gui {

class ArticleView : public QTextBrowser {
    Q_OBJECT
public:
    ArticleView(const std::function<void(const ui::Action&)>& ask, QWidget* parent);

    void display(const std::vector<ui::Block>& parts, const sim::scene::Theme& theme);

private:
    QString htmlOf(const ui::Table& table, const sim::scene::Theme& theme);

    QString html_;
    std::vector<ui::Action> links_;  // a link's address is its position here
};

}  // namespace brokerscope::gui
