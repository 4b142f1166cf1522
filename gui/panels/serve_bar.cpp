#include "gui/panels/serve_bar.h"

#include "gui/engine/text.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/style.h"
#include "sim/session/served_run.h"

#include <QApplication>
#include <QClipboard>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QTextDocument>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

ServeBar::ServeBar(Workspace& workspace, QWidget* parent)
    : QFrame(parent),
      workspace_(workspace),
      live_(workspace, served_),
      where_(plainLabel(this)),
      who_(plainLabel(this)),
      copy_(new QPushButton(this)),
      follow_(new QPushButton(this)),
      end_(new QPushButton(this)) {
    setObjectName(u"serveBar"_s);
    where_->setObjectName(u"serveWhere"_s);
    where_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    who_->setObjectName(u"serveWho"_s);
    who_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);  // however many come
    copy_->setObjectName(u"serveCopy"_s);
    follow_->setObjectName(u"serveLive"_s);
    follow_->setCheckable(true);
    end_->setObjectName(u"serveEnd"_s);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(2 * grid, grid, 2 * grid, grid);
    row->setSpacing(grid);
    row->addWidget(where_);
    row->addWidget(copy_);
    row->addWidget(who_, 1);
    row->addWidget(follow_);
    row->addWidget(end_);
    connect(copy_, &QPushButton::clicked, this,
            [this] { QApplication::clipboard()->setText(served_.state().bootstrap); });
    connect(follow_, &QPushButton::clicked, this,
            [this](bool is_on) { is_on ? live_.start() : live_.stop(); });
    connect(&live_, &LiveRun::toggled, follow_, &QPushButton::setChecked);
    connect(end_, &QPushButton::clicked, this, &ServeBar::toggle);
    connect(&served_, &ServedWorld::changed, this, &ServeBar::refresh);
    connect(&served_, &ServedWorld::failed, this, [this](const QString& why) {
        live_.stop();
        served_.stop();
        hide();
        Q_EMIT workspace_.failed(why);
    });
    connect(&workspace_, &Workspace::languageChanged, this, &ServeBar::retranslate);
    retranslate();
    hide();
}

void ServeBar::toggle() {
    if (served_.isServing()) {
        live_.stop();
        served_.stop();
        look();
        hide();
        return;
    }
    if (!workspace_.isOpen()) return;
    if (const QString why = whyNotServable(workspace_.document().get(), workspace_.language());
        !why.isEmpty()) {
        Q_EMIT workspace_.failed(why);
        return;
    }
    served_.start(sim::before_anybody_came(workspace_.recording().scenario()));
    live_.start();
    refresh();
    show();
}

void ServeBar::look() {
    std::optional<sim::scenario::Scenario> happened = served_.takeWhatHappened();
    if (!happened) return;
    workspace_.engine().post(
        [scenario = std::move(*happened)](const JobControl& control) {
            return sim::Recording::make(scenario, {}, control.asker());
        },
        [this](const RecordingPtr& recording) {
            if (!recording) return;
            workspace_.open(recording);
            workspace_.playback()->to_end();
        });
}

void ServeBar::refresh() {
    const ServedState state = served_.state();
    const bool is_up = !state.bootstrap.isEmpty();
    for (QPushButton* button : {copy_, follow_}) button->setEnabled(is_up);
    where_->setText(is_up ? u"bootstrap.servers=%1"_s.arg(state.bootstrap)
                          : workspace_.say("Starting the cluster…"));
    QString who = state.programs.isEmpty()
                      ? workspace_.say("No clients connected")
                      : workspace_.say("Connected: {}", state.programs.join(workspace_.say(", ")));
    if (!state.notes.isEmpty()) who += u" · "_s + state.notes.last();
    who_->setText(who);
    who_->setToolTip(state.notes.isEmpty() ? QString()
                                           : Qt::convertFromPlainText(state.notes.join(u'\n')));
}

void ServeBar::retranslate() {
    copy_->setText(workspace_.say("Copy"));
    copy_->setAccessibleName(workspace_.say("Copy bootstrap.servers"));
    follow_->setText(workspace_.say("Live"));
    follow_->setToolTip(workspace_.say("Watch clients in real time and inject faults"));
    end_->setText(workspace_.say("Stop"));
    refresh();
}

}  // namespace brokerscope::gui
