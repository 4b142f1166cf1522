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

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

TopBar::TopBar(Workspace& workspace, Commands& commands, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      commands_(commands),
      title_(plainLabel(this)),
      variant_(new ChoiceBox(this)),
      search_(new QLineEdit(this)),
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
    search_->setObjectName(u"sandbox-search"_s);
    menu_->setObjectName(u"menu"_s);
    menu_->setProperty("kind", u"framed"_s);
    menu_->setPopupMode(QToolButton::InstantPopup);
    menu_->setMenu(new QMenu(window()));
    connect(variant_, &QComboBox::activated, this,
            [this] { Q_EMIT variantWanted(variant_->currentData().toString()); });
    connect(search_, &QLineEdit::textEdited, this, [this] {
        const QString text = search_->text();
        search_->clear();
        Q_EMIT searchWanted(text);
    });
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
    row->addWidget(search_);
    row->addWidget(variant_);
    for (const QString& command : {u"serve"_s, u"compare"_s, u"presenter"_s, u"language"_s})
        row->addWidget(button(command, "flat"));
    for (const QString& command :
         {u"next-lesson"_s, u"beginLesson"_s, u"searchFaults"_s, u"edit"_s, u"share"_s})
        row->addWidget(button(command, "framed"));
    row->addWidget(menu_);
    for (int i = 1; i < row->count(); ++i)
        if (QWidget* next = row->itemAt(i)->widget(); next != title_)
            setTabOrder(row->itemAt(next == search_ ? i - 2 : i - 1)->widget(), next);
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

void TopBar::focusSearch() {
    if (search_->isVisible())
        search_->setFocus(Qt::ShortcutFocusReason);
    else
        Q_EMIT searchWanted({});
}

void TopBar::showPage(Page page, const QString& title) {
    page_ = page;
    title_->setText(title);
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
    search_->setPlaceholderText(workspace_.say("Search the lessons"));
    search_->setAccessibleName(search_->placeholderText());
    variant_->setAccessibleName(workspace_.say("Variant"));

    showVariants();
    fit();
}

void TopBar::retheme() {
    const sim::scene::Theme& theme = workspace_.theme();
    const QColor ink = colourOf(theme.ink);
    buttons_.at(u"doors"_s)->setIcon(icon(Sign::home, ink));
    buttons_.at(u"presenter"_s)->setIcon(icon(Sign::present, ink));
    buttons_.at(u"serve"_s)->setIcon(icon(Sign::plug, ink));
    buttons_.at(u"compare"_s)->setIcon(icon(Sign::compare, ink));
    menu_->setIcon(icon(Sign::menu, ink));
    setStyleSheet(
        uR"(
QToolButton[kind="brand"] { font-weight: bold; }
QToolButton[kind="tab"] { color: %3; border-radius: 0; border-bottom: 3px solid transparent; }
QToolButton[kind="tab"]:checked { color: %4; background: transparent; border-bottom-color: %4; }
QToolButton[kind="framed"] { border-radius: 8px; }
QToolButton[kind="framed"]:!focus { border-color: %1; }
QLineEdit { background: %2; border-radius: 14px; padding-left: 12px; }
QLineEdit:!focus { border-color: %2; }
)"_s.arg(colourOf(theme.edge).name(), colourOf(theme.track).name(), colourOf(theme.quiet).name(),
         ink.name()));
    search_->setFixedWidth(static_cast<int>(theme.text * 14));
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

/// The title gets its width first. The menu has every button that gives way.
void TopBar::fit() {
    if (buttons_.empty()) return;
    const bool is_run = page_ == Page::run;
    const bool plays = is_run || page_ == Page::lesson;
    const bool is_built = page_ == Page::sandbox;
    const auto width_of = [](const QWidget* widget) {
        widget->ensurePolished();
        return std::clamp(widget->sizeHint().width(), widget->minimumWidth(),
                          widget->maximumWidth()) +
               grid / 2;
    };
    QToolButton* brand = buttons_.at(u"doors"_s);
    const QString product = u" Brokerscope"_s;
    brand->setText({});
    brand->setToolButtonStyle(Qt::ToolButtonIconOnly);
    variant_->setVisible(variant_->count() > 1);
    int spare = width() - 5 * grid - width_of(brand) - width_of(menu_) -
                std::min(width_of(title_), width() * 3 / 4) -
                (variant_->count() > 1 ? width_of(variant_) : 0);
    const auto offer = [&](std::initializer_list<QWidget*> widgets, bool applies) {
        int needed = 0;
        for (const QWidget* widget : widgets) needed += width_of(widget);
        const bool is_shown = applies && needed <= spare;
        for (QWidget* widget : widgets) widget->setVisible(is_shown);
        spare -= is_shown ? needed : 0;
    };
    const auto of = [this](const char* command) { return buttons_.at(QLatin1StringView(command)); };
    offer({of("sandbox"), of("door-course"), of("door-library")}, true);
    offer({of("beginLesson")}, is_run && offers_lesson_);
    offer({of("next-lesson")}, is_built);
    offer({of("edit")}, plays || is_built);
    offer({of("door-audit")}, !of("sandbox")->isHidden());
    offer({of("searchFaults")}, is_run);
    offer({of("language")}, true);
    offer({search_}, is_built);
    offer({of("share")}, is_built || is_run);
    // A fixed threshold, so that the tabs keep their places from page to page.
    if (const int name = brand->fontMetrics().horizontalAdvance(product) + 2 * grid;
        width() >= 10 * name && name <= spare) {
        brand->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        brand->setText(product);
        spare -= name;
    }
    offer({of("compare")}, is_run);
    offer({of("presenter")}, plays);
    offer({of("serve")}, is_run);
}

}  // namespace brokerscope::gui
