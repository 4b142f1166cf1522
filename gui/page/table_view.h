#pragma once
// A table of a page. It asks only for the rows that are in view.

#include "gui/engine/workspace.h"
#include "sim/screen/page/page.h"

#include <QTableView>

#include <functional>

namespace brokerscope::gui {

class TableView : public QTableView {
    Q_OBJECT
public:
    TableView(ui::Table::Style look, std::function<void(const ui::Action&)> ask, QWidget* parent);

    /// `is_new`: it is about something else than before.
    void display(const ui::Block& block, bool is_new, const sim::scene::Theme& theme);
    const ui::Table& table() const;

protected:
    bool event(QEvent* event) override;

private:
    class Model;
    void fit();
    void showEnd();
    void placeButtons();

    std::function<void(const ui::Action&)> ask_;
    Model* model_;
    ui::Verb on_selection_ = ui::Verb::none;
};

}  // namespace brokerscope::gui
