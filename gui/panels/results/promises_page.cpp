#include "gui/panels/results/promises_page.h"

#include "gui/engine/truncated.h"
#include "gui/widgets/style.h"
#include "sim/screen/results/guarantees_page.h"

#include <QDialog>
#include <QVBoxLayout>

namespace brokerscope::gui {

PromisesPage::PromisesPage(Workspace& workspace, QWidget* parent)
    : PageView(workspace, new QDialog(parent)) {
    QWidget* dialog = window();
    dialog->setObjectName(QStringLiteral("promisesPage"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto* column = new QVBoxLayout(dialog);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(this);
    const double larger = workspace_.theme().text / sim::scene::light_theme().text;
    dialog->resize((QSize(100 * grid, 62 * grid) * larger).boundedTo(parent->size() * 0.94));
    connect(&workspace_, &Workspace::closed, dialog, &QWidget::close);
    dialog->show();
}

ui::Block PromisesPage::describe() {
    ui::Block page =
        ui::guarantees_page(workspace_.recording(), showsResults(workspace_), workspace_.speech());
    window()->setWindowTitle(toQt(page.label));
    return page;
}

void PromisesPage::perform(const ui::Action& action) {
    Q_EMIT scenarioWanted(toQt(action.value));
    window()->close();
}

}  // namespace brokerscope::gui
