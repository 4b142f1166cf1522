#include "gui/panels/timeline_panel.h"

#include "gui/engine/literal_text.h"
#include "gui/engine/truncated.h"
#include "gui/panels/commands.h"
#include "gui/widgets/prompts.h"
#include "gui/widgets/style.h"
#include "sim/picture/scene/cards.h"
#include "sim/screen/playback/run_tracks.h"
#include "sim/session/sandbox_run.h"

#include <QHBoxLayout>

#include <algorithm>
#include <cmath>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

TimelinePanel::TimelinePanel(Workspace& workspace, Commands& commands, QWidget* parent)
    : QWidget(parent),
      workspace_(workspace),
      commands_(commands),
      canvas_(new Canvas(u"timeline"_s)) {
    setObjectName(u"transport"_s);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(canvas_);
    // A click must not take the keys from the stage.
    canvas_->setFocusPolicy(Qt::TabFocus);
    canvas_->setSource([this](sim::scene::Size size) { return picture(size); });
    connect(canvas_, &Canvas::clicked, this, [this](const QString& entity, QPointF place) {
        if (!entity.startsWith(u"fault-end:"_s)) press(entity, place);
    });
    // The second click of a quick pair counts too, and so does one during which the mouse moved.
    connect(canvas_, &Canvas::doubleClicked, this, [this](const QString& entity) {
        if (entity.startsWith(u"button:"_s)) press(entity, {});
    });
    connect(canvas_, &Canvas::dropped, this, [this](const QString& entity, QPointF place) {
        if (entity.startsWith(u"button:"_s) && canvas_->placeOf(fromQt(entity)).contains(place))
            press(entity, place);
        if (!entity.startsWith(u"fault-end:"_s)) return;
        press(entity, place);
        if (live_) return press(u"button:drop"_s, {});
        if (const auto moved = axis_.drop(state())) Q_EMIT faultEndMoved(*moved);
        canvas_->refresh();
    });
    connect(canvas_, &Canvas::dragCancelled, this, [this] {
        if (live_) press(u"button:cancel"_s, {});
        axis_.cancel_drag();
        canvas_->refresh();
    });
    connect(canvas_, &Canvas::wheeled, this, [this](double steps) {
        press(steps > 0 ? u"button:axis:+"_s : u"button:axis:-"_s, {});
    });
    for (const auto signal : {&Canvas::dragStarted, &Canvas::dragged})
        connect(canvas_, signal, this, [this](const QString& entity, QPointF place) {
            if (entity == u"time"_s || entity.startsWith(u"event:"_s)) press(u"time"_s, place);
            if (entity.startsWith(u"fault-end:"_s)) press(entity, place);
        });
    connect(&workspace_, &Workspace::pictureChanged, canvas_, &Canvas::refresh);
    connect(&workspace_, &Workspace::playingChanged, canvas_, &Canvas::refresh);
    connect(&workspace_, &Workspace::opened, this, [this] { axis_ = {}; });
    connect(&workspace_, &Workspace::languageChanged, this, [this] { marked_.reset(); });
    for (const auto signal : {&Workspace::branchesChanged, &Workspace::languageChanged})
        connect(&workspace_, signal, this, &TimelinePanel::measureTracks);
    connect(&workspace_, &Workspace::themeChanged, this, &TimelinePanel::fitHeight);
    fitHeight();
}

void TimelinePanel::showTracks(std::optional<std::string> partition) {
    if (partition == tracked_) return;
    tracked_ = std::move(partition);
    measureTracks();
}

void TimelinePanel::measureTracks() {
    workspace_.engine().cancel(std::exchange(job_, 0));
    const auto show = [this](std::vector<sim::scene::Track> made) {
        tracks_ = std::move(made);
        fitHeight();
    };
    if (!tracked_ || !workspace_.isOpen()) return show({});
    job_ = workspace_.engine().post(
        [run = workspace_.sharedRecording(), partition = *tracked_,
         language = workspace_.language()](const JobControl&) {
            return sim::tracks_of(*run, partition, language);
        },
        show);
}

double TimelinePanel::scale() const {
    if (workspace_.theme().name == "projector")
        return std::clamp(window()->width() / 800.0, 1.0, 1.6);
    return std::max(window()->width() / 1480.0, 1.0);
}

void TimelinePanel::fitHeight() {
    canvas_->setFixedHeight(
        qRound(sim::stage::transport_height(width() / scale(), tracks_.size()) * scale()));
    canvas_->setRing(accentOf(workspace_.theme()));
    canvas_->refresh();
}

void TimelinePanel::resizeEvent(QResizeEvent*) { fitHeight(); }

void TimelinePanel::listBranches() {
    QMenu* menu = makePopup(this);
    for (int index = 0; const Branch& branch : workspace_.branches()) {
        QAction* action = menu->addAction(literalMenuText(toQt(branch.name)));
        action->setObjectName(u"branch:%1"_s.arg(index));
        action->setCheckable(true);
        action->setChecked(index == workspace_.currentBranch());
        connect(action, &QAction::triggered, this, [this, index] { workspace_.goToBranch(index); });
        ++index;
    }
    menu->popup(
        mapToGlobal(QPoint(width() - menu->sizeHint().width(), -menu->sizeHint().height())));
}

void TimelinePanel::press(const QString& entity, QPointF place) {
    if (live_) return press_live_(fromQt(entity), across(place));
    if (!workspace_.isOpen()) return;
    if (QStringList{u"button:play"_s, u"button:undo"_s, u"button:redo"_s, u"button:sandbox"_s}
            .contains(entity))
        return commands_.find(entity.section(u':', 1))->trigger();
    if (entity == u"button:branches"_s) return listBranches();
    if (axis_.zoom(fromQt(entity)) || axis_.drag(fromQt(entity), across(place)))
        return canvas_->refresh();
    // A mark takes only the clicks on its middle. Next to that, the user means the moment.
    constexpr double near = 4;
    std::string id = fromQt(entity);
    if (id.starts_with("event:") && std::abs(canvas_->placeOf(id).center().x() - place.x()) >= near)
        id = "time";
    sim::press_transport(*workspace_.playback(), state(), id, across(place));
    if (id.starts_with("event:")) workspace_.select(id);
}

double TimelinePanel::across(QPointF place) {
    const QRectF line = canvas_->placeOf("time");
    return (place.x() - line.x()) / line.width();
}

sim::scene::TimelineState TimelinePanel::state() {
    if (std::exchange(marked_, workspace_.sharedRecording()) != workspace_.sharedRecording() ||
        !marks_)
        marks_.emplace(*marked_, workspace_.language());
    const bool shows_all = !in_lesson_ && workspace_.revealsAll();
    sim::scene::TimelineState now =
        marks_->timeline(*workspace_.playback(), acting_     ? sim::Future::faults
                                                 : shows_all ? sim::Future::shown
                                                             : sim::Future::hidden);
    now.tracks = tracks_;
    const auto document = workspace_.document();
    now.may_move_ends = moves_own_ends_ || (shows_all && !workspace_.actsElsewhere() &&
                                            document != nullptr && document->subject == nullptr);
    return axis_.adjusted(std::move(now));
}

sim::scene::DrawList TimelinePanel::picture(sim::scene::Size size) {
    const auto drawn = [&](const sim::stage::Transport& transport) {
        const sim::scene::Size own{size.width / scale(), size.height / scale()};
        return sim::scene::scaled(sim::stage::draw(transport, workspace_.look(own)), scale());
    };
    if (live_) return drawn(live_());
    if (!workspace_.isOpen()) return {.size = size, .ground = workspace_.theme().panel};
    sim::stage::Transport transport = sim::transport_of(*workspace_.playback(), state());
    transport.can_undo = workspace_.canUndo();
    if (!acting_ && workspace_.branches().size() > 1)
        transport.more = {{"branches", fromQt(workspace_.say("Branches…"))}};
    if (!in_lesson_ && workspace_.canRedo())
        transport.more.insert(transport.more.begin(), {"redo", fromQt(workspace_.say("Redo"))});
    if (!in_lesson_ && sim::is_sandbox(workspace_.recording().scenario()))
        transport.more.push_back({"sandbox", fromQt(workspace_.say("Back to live"))});
    return drawn(transport);
}

}  // namespace brokerscope::gui
