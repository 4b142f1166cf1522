#include "gui/editor/settings_panel.h"

#include "gui/engine/text.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/choice_box.h"
#include "gui/widgets/style.h"

#include <QApplication>
#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

SettingsPanel::SettingsPanel(Workspace& workspace, Editing& editing, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      editing_(editing),
      filter_(new QLineEdit(this)),
      scroll_(new QScrollArea(this)),
      refusal_(wrapped({}, u"fail"_s, this)),
      name_(new QLineEdit(this)) {
    setObjectName(u"settingsPanel"_s);
    setFocusProxy(filter_);
    filter_->setObjectName(u"settingFilter"_s);
    filter_->setClearButtonEnabled(true);
    name_->setObjectName(u"newName"_s);
    scroll_->setWidgetResizable(true);
    scroll_->setFrameShape(QFrame::NoFrame);
    scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll_->setFocusPolicy(Qt::NoFocus);
    refusal_->hide();
    auto* adding = new QHBoxLayout;
    adding->addWidget(name_, 1);
    const std::array names{u"addTopic"_s, u"addProducer"_s, u"addConsumer"_s};
    for (std::size_t i = 0; i < adders_.size(); ++i) {
        adding->addWidget(adders_[i] = new QPushButton(this));
        adders_[i]->setObjectName(names[i]);
        connect(adders_[i], &QPushButton::clicked, this, [this, i] {
            take(with_new_part(editing_.draft(), static_cast<sim::NewPart>(i),
                               fromQt(name_->text().trimmed()), workspace_.language()),
                 fromQt(adders_[i]->text() + u" %1"_s.arg(workspace_.branches().size())));
            if (refusal_->isHidden()) name_->clear();
        });
    }
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, grid, grid, 0);
    rows->addWidget(filter_);
    rows->addWidget(scroll_, 1);
    rows->addWidget(refusal_);
    rows->addLayout(adding);

    connect(filter_, &QLineEdit::textChanged, this, &SettingsPanel::fill);
    // A field that loses the focus changes the text, and the next field does not have it yet.
    connect(&editing_, &Editing::changed, this, &SettingsPanel::fill, Qt::QueuedConnection);
    connect(&workspace_, &Workspace::languageChanged, this, &SettingsPanel::retranslate);
    connect(&workspace_, &Workspace::themeChanged, this, &SettingsPanel::fill);
    retranslate();
}

void SettingsPanel::retranslate() {
    filter_->setPlaceholderText(workspace_.say("Find any setting by its name or meaning"));
    filter_->setAccessibleName(filter_->placeholderText());
    name_->setPlaceholderText(workspace_.say("Name"));
    name_->setAccessibleName(workspace_.say("Name of a new topic or client"));
    adders_[0]->setText(workspace_.say("+ Topic"));
    adders_[1]->setText(workspace_.say("+ Producer"));
    adders_[2]->setText(workspace_.say("+ Consumer"));
    fill();
}

void SettingsPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    fill();
}

/// Whoever scrolls the form must not change a setting on the way.
bool SettingsPanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::Wheel) return QWidget::eventFilter(watched, event);
    event->ignore();
    return true;
}

void SettingsPanel::take(const std::expected<sim::RunDocument, std::string>& wanted,
                         const std::string& name) {
    refusal_->setText(wanted ? QString() : toQt(wanted.error()));
    refusal_->setVisible(!wanted);
    if (wanted) editing_.change(*wanted, name);
}

void SettingsPanel::change(const std::string& setting) {
    if (editing_.document() == nullptr) return;
    std::string name =
        setting.substr(setting.starts_with("clients.") || setting.starts_with("cluster.") ? 8 : 0);
    std::erase(name, '"');
    take(with_setting(editing_.draft(), setting), name);
}

QWidget* SettingsPanel::editorOf(const sim::SettingField& field) {
    ChoiceBox* box = field.choices.empty() ? nullptr : new ChoiceBox;
    if (box != nullptr) {
        box->setEditable(true);
        box->setInsertPolicy(QComboBox::NoInsert);
        box->setCompleter(nullptr);
        box->installEventFilter(this);
        for (const std::string& choice : field.choices) box->addItem(toQt(choice));
        box->setCurrentIndex(box->findText(toQt(field.value)));
        box->lineEdit()->setStyleSheet(u"border: 0; padding: 0; background: transparent;"_s);
    }
    QLineEdit* line = box != nullptr ? box->lineEdit() : new QLineEdit;
    line->setText(toQt(field.value));
    line->setCursorPosition(0);
    line->setPlaceholderText(toQt(field.fallback));
    const auto commit = [this, line, field, last = std::make_shared<std::string>(field.value)] {
        const std::string text = fromQt(line->text().trimmed());
        if (line->isVisible() && std::exchange(*last, text) != text) change(field.change_to(text));
    };
    connect(line, &QLineEdit::editingFinished, this, commit);
    if (box != nullptr) connect(box, &QComboBox::activated, this, commit);
    QWidget* editor = box != nullptr ? static_cast<QWidget*>(box) : line;
    editor->setObjectName(u"setting:"_s + toQt(field.path).remove(u'"'));
    editor->setAccessibleName(toQt(field.name));
    editor->setAccessibleDescription(toQt(field.meaning));
    editor->setFixedWidth(20 * grid);
    return editor;
}

void SettingsPanel::addSection(QBoxLayout& column, const sim::SettingSection& section) {
    auto* head = new QHBoxLayout;
    head->setContentsMargins(0, grid, 0, 0);
    column.addLayout(head);
    head->addWidget(wrapped(toQt(section.title), u"title"_s), 1);
    if (!section.removal.empty()) {
        auto* remove = new QPushButton(workspace_.say("Remove"));
        remove->setObjectName(u"remove:"_s +
                              toQt(section.removal).section(u'=', 0, 0).remove(u'"'));
        remove->setAccessibleName(remove->text() + u": "_s + toQt(section.title));
        remove->setFlat(true);
        connect(remove, &QPushButton::clicked, this,
                [this, all = section.removal] { change(all); });
        head->addWidget(remove);
    }
    for (const sim::SettingField& field : section.fields) {
        auto* line = new QHBoxLayout;
        column.addLayout(line);
        auto* words = new QVBoxLayout;
        words->setSpacing(0);
        line->addLayout(words, 1);
        // A long name may break after any dot.
        for (QLabel* label :
             {wrapped(
                  toQt(field.name).replace(u"."_s, field.name.size() > 32 ? u".\u200B"_s : u"."_s)),
              wrapped(toQt(field.meaning), u"quiet"_s)})
            words->addWidget(label);
        line->addWidget(editorOf(field), 0, Qt::AlignTop);
    }
}

void SettingsPanel::fill() {
    if (!isVisible() || editing_.document() == nullptr) return;
    const sim::RunDocument draft = editing_.draft();
    const QStringList inputs{filter_->text(), toQt(draft.text), toQt(draft.variant),
                             toQt(workspace_.language()), toQt(workspace_.theme().name)};
    if (inputs == shown_) return;
    const bool keeps_place = !shown_.isEmpty() && shown_.front() == inputs.front();
    shown_ = inputs;
    refusal_->hide();
    const QWidget* focus = QApplication::focusWidget();
    const QString focused =
        focus != nullptr && scroll_->isAncestorOf(focus) ? focus->objectName() : QString();
    const int place = keeps_place ? scroll_->verticalScrollBar()->value() : 0;
    if (!focused.isEmpty()) filter_->setFocus();
    if (QWidget* old = scroll_->takeWidget()) {
        old->hide();
        old->setParent(nullptr);
        old->deleteLater();  // one of its fields may have caused this
    }

    auto* page = new QWidget;
    page->setObjectName(u"settingsForm"_s);
    page->setStyleSheet(
        u"#settingsForm { background: %1; }"_s.arg(colourOf(workspace_.theme().panel).name()));
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, grid, 0);
    const sim::SettingsForm form =
        settings_form(draft, fromQt(filter_->text()), workspace_.language());
    for (const sim::SettingSection& section : form.sections) addSection(*column, section);
    if (form.omitted > 0)
        column->addWidget(wrapped(
            workspace_.say("{} more. Type a name above to find them.", form.omitted), u"quiet"_s));
    if (form.sections.empty() && editing_.errors().empty())
        column->addWidget(wrapped(workspace_.say("No modeled setting matches."), u"quiet"_s));
    column->addStretch();
    scroll_->setWidget(page);
    page->show();
    QWidget* before = filter_;
    for (QWidget* one : page->findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        if (one->focusPolicy() != Qt::NoFocus) setTabOrder(std::exchange(before, one), one);
    scroll_->verticalScrollBar()->setValue(place);
    if (auto* same = focused.isEmpty() ? nullptr : page->findChild<QWidget*>(focused))
        same->setFocus();
}

}  // namespace brokerscope::gui
