#include "gui/panels/world_panel.h"

#include "gui/engine/text.h"
#include "gui/widgets/plain_label.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/picture/scene/side_by_side.h"
#include "sim/picture/scene/timeline/timeline.h"

#include <QGridLayout>
#include <QLabel>
#include <QPainter>

#include <QStyle>
#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

namespace {

/// For scripts, and for a screen reader.
std::pair<QString, Translatable> namesOf(sim::View view) {
    if (view == sim::View::space_time) return {u"spaceTime"_s, msg("Space-time diagram")};
    if (view == sim::View::load) return {u"load"_s, msg("Throughput and lag")};
    if (view == sim::View::disk) return {u"disk"_s, msg("Disk")};
    return {u"stage"_s, msg("Stage")};
}

}  // namespace

WorldPanel::WorldPanel(Workspace& workspace, QWidget* parent)
    : QWidget(parent), workspace_(workspace), figures_(new Canvas(u"figures"_s, this)) {
    auto* table = new QGridLayout(this);
    table->setContentsMargins(0, 0, 0, 0);
    table->setHorizontalSpacing(1);
    table->setVerticalSpacing(0);
    table->setRowStretch(1, 1);
    table->setColumnStretch(0, 1);
    for (std::size_t i = 0; i < sides_.size(); ++i) {
        const Side& side = sides_[i] = {new Canvas(u"stage"_s, this), plainLabel(this),
                                        new DiskWatch(workspace.engine(), this)};
        side.title->setObjectName(u"title"_s);
        side.title->setContentsMargins(2 * grid, grid / 2, grid, 0);
        side.title->hide();
        side.canvas->setMinimumSize(240, 90);
        side.canvas->setSource(
            [this, i](sim::scene::Size size) { return picture(i, shows(), size, true); });
        connect(side.disk, &DiskWatch::changed, side.canvas, &Canvas::refresh);
        table->addWidget(side.title, 0, static_cast<int>(i));
        table->addWidget(side.canvas, 1, static_cast<int>(i));
    }
    beside().hide();
    figures_->setSource([this](sim::scene::Size size) {
        return sim::scene::figure_chart(chart_, workspace_.look(size));
    });
    figures_->hide();

    connect(&stage(), &Canvas::clicked, this,
            [this](const QString& entity, QPointF, Qt::KeyboardModifiers modifiers) {
                choose(entity, modifiers);
            });
    connect(&beside(), &Canvas::clicked, this, [this](const QString& entity) {
        if (taker_) taker_(entity);
    });
    followWorkspace();
    refresh();
}

void WorldPanel::followWorkspace() {
    connect(&workspace_, &Workspace::pictureChanged, this, &WorldPanel::repaintPictures);
    connect(&workspace_, &Workspace::focusChanged, this, [this] {
        if (workspace_.isOpen())
            workspace_.viewer().turn_disk_to(*workspace_.playback(), workspace_.focus());
    });
    for (const auto signal : {&Workspace::opened, &Workspace::languageChanged})
        connect(&workspace_, signal, this, &WorldPanel::refresh);
}

sim::scene::DrawList WorldPanel::picture(std::size_t side, Shows view, sim::scene::Size size,
                                         bool is_on_screen) {
    if (!workspace_.isOpen() || (side == 1 && !comparing()))
        return {.size = size, .ground = workspace_.theme().ground};
    const std::array<sim::Playhead*, 2> runs{workspace_.playback(), second_.get()};
    if (comparing()) {
        second_->set_hop_seconds(runs[0]->hop_seconds());
        second_->follow(*runs[0], second_position_());
    }
    workspace_.viewer().set_document(is_document_ && is_document_());
    return workspace_.viewer().draw(view,
                                    {*runs[side], runs[1 - side], sides_[side].disk->view(),
                                     is_on_screen && side == 0, is_on_screen},
                                    workspace_.look(size));
}

sim::scene::DrawList WorldPanel::exported(Shows view) {
    const sim::scene::Size size = stage().list().size;
    sim::scene::DrawList first = picture(0, view, size, false);
    if (!comparing()) return first;
    return sim::scene::side_by_side(first, fromQt(sides_[0].title->text()),
                                    picture(1, view, size, false), fromQt(sides_[1].title->text()),
                                    workspace_.theme());
}

void WorldPanel::repaintPictures() {
    askForDisks();
    tellTimes();
    figures_->refresh();
    // While it plays, the disk is painted when it is known, and not twice a frame.
    if (shows() == Shows::disk && workspace_.isOpen() && workspace_.playback()->playing() &&
        workspace_.engine().busy())
        return;
    for (const Side& side : sides_) side.canvas->refresh();
}

void WorldPanel::placeSecondRun() {
    const bool is_below = comparing() && workspace_.viewer().stacks_runs();
    auto* table = static_cast<QGridLayout*>(layout());
    table->setRowStretch(3, is_below ? 1 : 0);
    table->setColumnStretch(1, comparing() && !is_below ? 1 : 0);
    if (std::exchange(is_stacked_, is_below) == is_below) return;
    // Side by side, a large title would take its width from the other picture.
    for (const Side& side : sides_) {
        side.title->setProperty("tone", is_below ? u"run"_s : QString());
        style()->unpolish(side.title);
        style()->polish(side.title);
    }
    table->addWidget(sides_[1].title, is_below ? 2 : 0, is_below ? 0 : 1);
    table->addWidget(sides_[1].canvas, is_below ? 3 : 1, is_below ? 0 : 1);
}

void WorldPanel::refresh() {
    placeSecondRun();
    const auto [name, words] = namesOf(shows());
    stage().setObjectName(name);
    beside().setObjectName(name + u"Beside"_s);
    for (const Side& side : sides_) {
        side.canvas->setAccessibleName(workspace_.say(words));
        side.canvas->refresh();
    }
    askForDisks();
    Q_EMIT restaged();
}

/// Only while they are in sight: the scenario runs again for them.
void WorldPanel::askForDisks() {
    const auto place = workspace_.isOpen() && shows() == Shows::disk
                           ? workspace_.viewer().disk_place(*workspace_.playback())
                           : std::nullopt;
    if (place)
        sides_[0].disk->ask(workspace_.sharedRecording(), *place,
                            workspace_.playback()->position());
    else
        sides_[0].disk->forget();
    if (place && comparing())
        sides_[1].disk->ask(second_->shared(), *place, second_position_());
    else
        sides_[1].disk->forget();
}

void WorldPanel::setShows(Shows shows) {
    workspace_.viewer().set_view(shows);
    refresh();
}

void WorldPanel::setStaging(const sim::stage::Options& step) {
    workspace_.viewer().follow(step);
    refresh();
}

void WorldPanel::restage(const sim::stage::Options& staging) {
    workspace_.viewer().restage(staging);
    refresh();
}

/// The line between two runs, in the gap that the layout leaves.
void WorldPanel::paintEvent(QPaintEvent*) {
    if (comparing() && !is_stacked_)
        QPainter(this).fillRect(beside().x() - 1, 0, 1, beside().geometry().bottom(),
                                palette().color(QPalette::PlaceholderText));
}

void WorldPanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    figures_->setGeometry(rect());
}

void WorldPanel::compareWith(const RecordingPtr& recording, std::function<Position()> position,
                             const QString& first_title, const QString& second_title) {
    second_position_ = std::move(position);
    if (recording == nullptr)
        second_.reset();
    else if (!comparing() || second_->shared() != recording)
        second_ = std::make_unique<sim::Playhead>(recording);
    for (const Side& side : sides_) side.title->setVisible(comparing());
    beside().setVisible(comparing());
    setTitles(first_title, second_title);
    refresh();
}

void WorldPanel::setTitles(const QString& first, const QString& second) {
    sides_[0].name = first;
    sides_[1].name = second;
    tellTimes();
}

/// One run may end before the other: then the clock is only the first one's.
void WorldPanel::tellTimes() {
    std::array<QString, 2> times;
    if (comparing() && workspace_.isOpen())
        times = {toQt(sim::scene::clock_text(workspace_.playback()->time())),
                 toQt(sim::scene::clock_text(second_position_().time))};
    for (std::size_t i = 0; i < sides_.size(); ++i)
        sides_[i].title->setText(sides_[i].name +
                                 (times[0] == times[1] ? QString() : u" · "_s + times[i]));
}

void WorldPanel::showFigures(sim::scene::FigureChart chart) {
    if (chart == chart_) return;
    chart_ = std::move(chart);
    figures_->setGeometry(rect());
    figures_->setVisible(!chart_.bars.empty());
    figures_->raise();
    figures_->refresh();
}

bool WorldPanel::pressControl(const std::string& id) {
    const bool is_control =
        workspace_.isOpen() && workspace_.viewer().press_control(*workspace_.playback(), id);
    refresh();
    return is_control;
}

void WorldPanel::choose(const QString& entity, Qt::KeyboardModifiers modifiers) {
    using Kind = sim::Viewer::Pressed::Kind;
    if (!workspace_.isOpen()) return;
    const std::string id = fromQt(entity);
    const QPoint place = stage().mapToGlobal(stage().placeOf(id).center().toPoint());
    const sim::Viewer::Pressed pressed = workspace_.viewer().press(*workspace_.playback(), id);
    refresh();
    switch (pressed.kind) {
        case Kind::nothing: return;
        case Kind::act: return Q_EMIT actWanted(pressed.act);
        case Kind::menu: return Q_EMIT menuWanted(toQt(pressed.target), place);
        case Kind::find_record: return Q_EMIT findWanted();
        case Kind::find_on_disk: return askWhatToFind();
        case Kind::other: break;
    }
    if (taker_ && taker_(entity)) return;
    workspace_.select(id);
    const std::string record = workspace_.recordOf(id);
    if (!record.empty() && modifiers.testFlag(Qt::AltModifier)) workspace_.follow(record);
}

void WorldPanel::askWhatToFind() {
    const auto find = [this](const QString& what) {
        if (workspace_.viewer().find_on_disk(*workspace_.playback(), fromQt(what.trimmed())))
            return refresh();
        Q_EMIT workspace_.failed(
            workspace_.say("Enter an offset such as 4711 or a time such as 3.2s."));
    };
    askForText(workspace_, this, workspace_.say("Find in log"),
               workspace_.say("Offset (such as 4711) or time (such as 3.2s):"), {}, find);
}

}  // namespace brokerscope::gui
