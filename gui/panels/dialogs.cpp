#include "gui/panels/dialogs.h"

#include "gui/engine/text.h"
#include "gui/page/page_view.h"
#include "gui/widgets/card_button.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/picture/scene/partition_nodes.h"
#include "sim/screen/course/help_page.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QKeyEvent>
#include <QListWidget>
#include <QPushButton>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

QString keysOf(const Command& command) {
    QStringList keys;
    for (const QKeySequence& key : command.keys)
        keys.append(key.toString(QKeySequence::NativeText));
    return keys.join(u"  "_s);
}

/// A list that follows what is typed above it. The arrow keys and Enter choose from it.
class PickDialog : public QDialog {
public:
    PickDialog(QWidget* parent, const QString& name, const QString& title, const QString& hint)
        : QDialog(parent) {
        QFormLayout* rows = makeForm(*this, name, title);
        text->setPlaceholderText(hint);
        text->setAccessibleName(hint);
        list->setAccessibleName(title);
        list->setFocusPolicy(Qt::NoFocus);
        list->setWordWrap(true);
        list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        summary->hide();
        for (QWidget* part : std::initializer_list<QWidget*>{text, summary, list})
            rows->addRow(part);
        resize(72 * grid, 48 * grid);
        connect(text, &QLineEdit::returnPressed, this, &PickDialog::choose);
        connect(list, &QListWidget::itemClicked, this, &PickDialog::choose);
    }

    void clear() {
        list->clear();
        deeds_.clear();
        chooses_first_ = false;
    }
    void add(const QString& line, std::function<void()> deed) {
        list->addItem(line);
        deeds_.push_back(std::move(deed));
        list->setCurrentRow(0);
        if (std::exchange(chooses_first_, false)) choose();
    }

    QLineEdit* text = new QLineEdit(this);
    QLabel* summary = wrapped({}, u"quiet"_s, this);
    QListWidget* list = new QListWidget(this);
    JobId job = 0;

private:
    void keyPressEvent(QKeyEvent* event) override {
        const int step = event->key() == Qt::Key_Down ? 1 : event->key() == Qt::Key_Up ? -1 : 0;
        if (step == 0 || deeds_.empty()) return QDialog::keyPressEvent(event);
        list->setCurrentRow(std::clamp(list->currentRow() + step, 0, list->count() - 1));
    }
    void choose() {
        chooses_first_ = deeds_.empty();  // Enter can come before the list
        if (chooses_first_) return;
        accept();
        deeds_.at(static_cast<std::size_t>(list->currentRow()))();
    }

    std::vector<std::function<void()>> deeds_;
    bool chooses_first_ = false;
};

/// Partitions and nodes by their names, as entities.
QStringList thingsOf(Workspace& workspace) {
    QStringList things;
    if (!workspace.isOpen()) return things;
    const sim::scene::Moment moment = workspace.playback()->moment();
    for (const trace::Partition& partition : sim::scene::partitions_in_order(moment))
        things.append(u"partition:%1/%2"_s.arg(toQt(moment.view.names().text(partition.topic)))
                          .arg(partition.index));
    for (const std::string& node : moment.scenario.node_ids())
        things.append(u"node:"_s + toQt(node));
    return things;
}

}  // namespace

void showCommandPalette(Workspace& workspace, Commands& commands, QWidget* parent) {
    auto* dialog = new PickDialog(parent, u"commandPalette"_s, workspace.say("Command palette"),
                                  workspace.say("Search commands"));
    dialog->text->setObjectName(u"commandWords"_s);
    dialog->list->setObjectName(u"commandList"_s);
    const auto search = [dialog, &commands] {
        dialog->clear();
        for (const Command& command : commands.all()) {
            QAction* action = commands.find(command.id);
            const QStringList names{action->text(), toQt(command.name.english), command.id};
            if (action->isEnabled() &&
                !names.filter(dialog->text->text().trimmed(), Qt::CaseInsensitive).isEmpty())
                dialog->add((action->text() + u"    "_s + keysOf(command)).trimmed(),
                            [action] { action->trigger(); });
        }
    };
    QObject::connect(dialog->text, &QLineEdit::textChanged, dialog, search);
    search();
    dialog->open();
}

void askForRecord(Workspace& workspace, QWidget* parent,
                  const std::function<void(const sim::FoundRecord&)>& then) {
    auto* dialog = new PickDialog(parent, u"findRecord"_s, workspace.say("Find a record"),
                                  workspace.say("Key, value or name of a record"));
    dialog->text->setObjectName(u"findText"_s);
    dialog->list->setObjectName(u"foundRecords"_s);
    const auto cancel = [dialog, &workspace] { workspace.engine().cancel(dialog->job); };
    const auto show = [dialog, then](const sim::FoundRecords& found) {
        dialog->summary->setText(toQt(found.summary));
        for (const sim::FoundRecord& one : found.list)
            dialog->add(toQt(one.name + " · " + one.text), [then, one] { then(one); });
    };
    QObject::connect(dialog->text, &QLineEdit::textChanged, dialog, [=, &workspace] {
        cancel();
        dialog->clear();
        const std::string text = fromQt(dialog->text->text().trimmed());
        dialog->summary->setText(workspace.say("Finding…"));
        dialog->summary->setVisible(!text.empty());
        if (text.empty()) return;
        dialog->job = workspace.engine().post(
            [run = workspace.sharedRecording(), text,
             language = workspace.language()](const JobControl& control) {
                return sim::find_records(*run, text, language, control.asker());
            },
            show);
    });
    QObject::connect(dialog, &QDialog::finished, dialog, cancel);
    QObject::connect(&workspace, &Workspace::branchesChanged, dialog, &QDialog::reject);
    dialog->open();
}

void showHelp(Workspace& workspace, const Commands& commands, QWidget* parent) {
    showInDialog(workspace, parent, u"helpPage"_s, {96 * grid, 80 * grid}, [&] {
        std::vector<ui::KeyGroup> groups;
        for (const CommandGroup group : {CommandGroup::run, CommandGroup::act, CommandGroup::view,
                                         CommandGroup::file, CommandGroup::help}) {
            auto& keys = groups.emplace_back(workspace.speech()(wordsOf(group))).keys;
            for (const Command& command : commands.all())
                if (command.group == group)
                    keys.emplace_back(fromQt(keysOf(command)), workspace.speech()(command.name));
        }
        return ui::help_page(std::move(groups), workspace.speech());
    });
}

GoToDialog::GoToDialog(Workspace& workspace, QWidget* parent)
    : QDialog(parent),
      workspace_(workspace),
      place_(new QLineEdit(this)),
      complaint_(plainLabel(this)) {
    QFormLayout* rows = makeForm(*this, u"goToDialog"_s, workspace.say("Go to"));
    place_->setObjectName(u"place"_s);
    place_->setPlaceholderText(workspace.say("3.2s, +10ms, #1234, orders/2 or broker-1"));
    place_->setAccessibleName(windowTitle());
    QStringList names;
    for (const QString& thing : thingsOf(workspace)) names.append(thing.section(u':', 1));
    auto* known = new QCompleter(names, this);
    known->setFilterMode(Qt::MatchContains);
    known->setCaseSensitivity(Qt::CaseInsensitive);
    place_->setCompleter(known);
    // Queued: the text stands in the field only afterwards.
    connect(known, qOverload<const QString&>(&QCompleter::activated), this, &GoToDialog::go,
            Qt::QueuedConnection);
    // While the list is open, Enter does not come to the button.
    connect(place_, &QLineEdit::returnPressed, this, [this, known] {
        if (known->popup()->isVisible() && !known->popup()->currentIndex().isValid()) go();
    });
    complaint_->setObjectName(u"fail"_s);
    complaint_->setWordWrap(true);
    auto* go_button = new QPushButton(workspace.say("Go"), this);
    go_button->setObjectName(u"go"_s);
    go_button->setDefault(true);
    rows->addRow(place_);
    rows->addRow(complaint_);
    rows->addRow(go_button);
    complaint_->hide();
    resize(40 * grid, sizeHint().height());
    connect(go_button, &QPushButton::clicked, this, &GoToDialog::go);
}

void GoToDialog::go() {
    const QString wanted = place_->text().trimmed();
    for (const QString& thing : thingsOf(workspace_))
        if (thing.section(u':', 1).compare(wanted, Qt::CaseInsensitive) == 0) {
            Q_EMIT thingWanted(thing);
            close();
            return;
        }
    const std::optional<Place> place = parsePlace(place_->text());
    if (!place || !goTo(workspace_, *place)) {
        complaint_->setText(
            workspace_.say("Enter a time (3.2s), a relative time (+10ms), an event (#1234), or "
                           "the name of a partition, broker or client."));
        complaint_->show();
        return;
    }
    close();
}

bool goTo(Workspace& workspace, const Place& place) {
    if (!workspace.isOpen()) return false;
    Playback& playback = *workspace.playback();
    switch (place.kind) {
        case Place::Kind::event: playback.seek(place.event); break;
        case Place::Kind::instant: playback.seek(core::Instant{place.span.ns}); break;
        case Place::Kind::later: playback.seek(playback.time() + place.span); break;
    }
    return true;
}

}  // namespace brokerscope::gui
