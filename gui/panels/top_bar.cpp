#include "gui/panels/top_bar.h"

#include "gui/panels/commands.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/icons.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"
#include "sim/screen/results/differences_page.h"

#include <QAbstractItemView>
#include <QHBoxLayout>
#include <QMenu>
#include <QShortcut>

#include <algorithm>
#include <ranges>
#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

TopBar::TopBar(Workspace& workspace, Commands& commands, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      commands_(commands),
      title_(plainLabel(this)),
      variant_(new ChoiceBox(this)),
      menu_(new QToolButton(this)) {
    setObjectName(u"topBar"_s);
    setAttribute(Qt::WA_StyledBackground);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setMinimumHeight(44);
    title_->setObjectName(u"title"_s);
    title_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    title_->setIndent(2 * grid);
    variant_->setObjectName(u"variant"_s);
    variant_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    variant_->setMaximumWidth(24 * grid);
    menu_->setObjectName(u"menu"_s);
    menu_->setProperty("kind", u"framed"_s);
    menu_->setPopupMode(QToolButton::InstantPopup);
    menu_->setMenu(new QMenu(window()));
    connect(variant_, &QComboBox::activated, this,
            [this] { Q_EMIT variantWanted(variant_->currentData().toString()); });
}

QToolButton* TopBar::button(const QString& command, const char* kind) {
    auto* made = buttons_[command] = new QToolButton(this);
    made->setObjectName(command);
    made->setProperty("kind", QLatin1StringView(kind));
    made->setFocusPolicy(Qt::StrongFocus);
    QAction* action = commands_.find(command);
    Q_ASSERT(action != nullptr);
    made->setCheckable(action->isCheckable());
    const auto follow = [made, action] {
        made->setEnabled(action->isEnabled());
        made->setChecked(action->isChecked());
        if (made->icon().isNull()) made->setText(action->text());
        made->setToolTip(made->icon().isNull() ? QString() : action->text());
        made->setAccessibleName(action->text());
    };
    // A click on the current tab leaves it checked.
    connect(made, &QToolButton::clicked, made, [action, follow] {
        action->trigger();
        follow();
    });
    connect(action, &QAction::changed, made, follow);
    return made;
}

void TopBar::fill() {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(2 * grid, 0, 3 * grid, 0);
    row->setSpacing(grid / 2);
    row->addWidget(button(u"doors"_s, "brand"));
    for (const QString& tab :
         {u"sandbox"_s, u"door-course"_s, u"door-library"_s, u"door-audit"_s}) {
        row->addWidget(button(tab, "tab"));
        buttons_[tab]->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
    }
    row->addWidget(title_, 1);
    row->addWidget(variant_);
    row->addWidget(button(u"beginLesson"_s, "framed"));
    row->addWidget(button(u"language"_s, "flat"));
    for (const QString& command : {u"edit"_s, u"share"_s})
        row->addWidget(button(command, "framed"));
    row->addWidget(menu_);
    for (QWidget* before = nullptr; const int i : std::views::iota(0, row->count()))
        if (QWidget* next = row->itemAt(i)->widget(); next != title_)
            if (QWidget* previous = std::exchange(before, next)) setTabOrder(previous, next);
    fillMenus();
    connect(&workspace_, &Workspace::themeChanged, this, &TopBar::retheme);
    retheme();
}

void TopBar::fillMenus() {
    for (const CommandGroup group : {CommandGroup::file, CommandGroup::run, CommandGroup::act,
                                     CommandGroup::view, CommandGroup::help}) {
        QMenu* menu = menu_->menu()->addMenu(QString());
        menu->setObjectName(u"menu%1"_s.arg(static_cast<int>(group)));
        menu->setToolTipsVisible(true);
        for (std::size_t i = 0; i < commands_.all().size(); ++i) {
            const Command& command = commands_.all()[i];
            if (command.group != group || !command.in_menu) continue;
            QMenu* into = menu;
            if (const auto title = command.submenu) {
                into = menu->findChild<QMenu*>(toQt(title->english));
                if (into == nullptr) {
                    into = menu->addMenu(QString());
                    into->setObjectName(toQt(title->english));
                    submenus_.emplace_back(*title, into);
                }
            }
            if (command.line_before) into->addSeparator();
            into->addAction(commands_.action(i));
        }
        // Not a mnemonic, which the Chinese names would have to spell out.
        const QKeySequence key(u"Alt+"_s + QLatin1Char(wordsOf(group).in("en").front()));
        connect(new QShortcut(key, this), &QShortcut::activated, this, [this, menu] {
            menu->popup(mapToGlobal(QPoint(width() - menu->sizeHint().width(), height())));
        });
    }
}

void TopBar::offerLesson(bool offered) {
    offers_lesson_ = offered;
    fit();
}

void TopBar::showPage(Page page, const QString& title) {
    page_ = page;
    title_->setAccessibleName(title);
    refresh();
}

void TopBar::refresh() {
    for (int group = 0; QAction * action : menu_->menu()->actions()) {
        action->setText(workspace_.say(wordsOf(static_cast<CommandGroup>(group++))));
        action->menu()->setAccessibleName(action->text());
    }
    for (const auto& [title, menu] : submenus_) {
        menu->setTitle(workspace_.say(title));
        menu->setAccessibleName(menu->title());
    }
    menu_->setAccessibleName(workspace_.say("Menu"));
    variant_->setAccessibleName(workspace_.say("Variant"));

    showVariants();
    fit();
}

void TopBar::retheme() {
    const sim::scene::Theme& theme = workspace_.theme();
    const QColor ink = colourOf(theme.ink);
    buttons_.at(u"doors"_s)->setIcon(icon(Sign::home, ink));
    menu_->setIcon(icon(Sign::menu, ink));
    setStyleSheet(
        uR"(
QToolButton[kind="brand"] { font-weight: bold; }
QToolButton[kind="tab"] { color: %2; border-radius: 0; border-bottom: 3px solid transparent; }
QToolButton[kind="tab"]:checked { color: %3; background: transparent; border-bottom-color: %3; }
QToolButton[kind="framed"] { border-radius: 8px; }
QToolButton[kind="framed"]:!focus { border-color: %1; }
)"_s.arg(colourOf(theme.edge).name(), colourOf(theme.quiet).name(), ink.name()));
    fit();
}

void TopBar::showVariants() {
    const QSignalBlocker quiet(variant_);
    variant_->clear();
    if (page_ != Page::run || !workspace_.isOpen()) return;
    const scenario::Scenario& scenario = workspace_.recording().scenario();
    const auto add = [&](const std::string& name) {
        variant_->addItem(toQt(ui::variant_title(scenario, name, workspace_.speech())), toQt(name));
    };
    add({});
    for (const scenario::VariantInfo& variant : scenario.variants) add(variant.name);
    variant_->setCurrentIndex(std::max(0, variant_->findData(toQt(scenario.variant))));
    variant_->view()->setMinimumWidth(variant_->view()->sizeHintForColumn(0) + 4 * grid);
}

void TopBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

/// Only the width decides what it has, so every page has the same bar, and a long title is
/// shortened. The menu has every button that gives way.
void TopBar::fit() {
    if (buttons_.empty()) return;
    const double letters = width() / workspace_.theme().text;
    QToolButton* brand = buttons_.at(u"doors"_s);
    brand->setText(letters >= 78 ? u" Brokerscope"_s : QString());
    brand->setToolButtonStyle(letters >= 78 ? Qt::ToolButtonTextBesideIcon
                                            : Qt::ToolButtonIconOnly);
    buttons_.at(u"language"_s)->setVisible(letters >= 78);
    buttons_.at(u"share"_s)->setVisible(letters >= 56);
    buttons_.at(u"beginLesson"_s)
        ->setVisible(page_ == Page::run && offers_lesson_ && letters >= 56);
    variant_->setVisible(variant_->count() > 1);
    layout()->activate();
    title_->setText(title_->fontMetrics().elidedText(title_->accessibleName(), Qt::ElideRight,
                                                     title_->width() - title_->indent()));
}

}  // namespace brokerscope::gui
