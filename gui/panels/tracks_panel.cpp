#include "gui/panels/tracks_panel.h"

#include <utility>

namespace brokerscope::gui {

using namespace Qt::StringLiterals;

TracksPanel::TracksPanel(Workspace& workspace, QWidget* parent)
    : Canvas(u"tracks"_s, parent), workspace_(workspace) {
    setFixedHeight(qRound(sim::TracksView::height));
    setFocusPolicy(Qt::TabFocus);  // a click must not take the keys from the stage
    setWalks({"button:"});
    setSource([this](sim::scene::Size size) {
        if (!tracks_ || !workspace_.isOpen())
            return sim::scene::DrawList{.size = size, .ground = workspace_.theme().panel};
        return view_.draw(*tracks_, *workspace_.playback(), workspace_.look(size));
    });
    connect(this, &Canvas::clicked, this, &TracksPanel::press);
    connect(this, &Canvas::dragged, this, [this](const QString& entity, QPointF place) {
        if (entity == u"track-time"_s) press(entity, place);
    });
    connect(this, &Canvas::doubleClicked, this, [this](const QString& entity) {
        if (entity.startsWith(u"button:"_s)) press(entity, {});
    });
    connect(this, &Canvas::wheeled, this, [this](double steps) {
        press(steps > 0 ? u"button:tracks-in"_s : u"button:tracks-out"_s, {});
    });
    connect(&workspace_, &Workspace::pictureChanged, this, &Canvas::refresh);
    connect(&workspace_, &Workspace::opened, this, [this] {
        view_ = {};
        tracks_.reset();
    });
    for (const auto signal : {&Workspace::branchesChanged, &Workspace::languageChanged})
        connect(&workspace_, signal, this, &TracksPanel::measure);
}

void TracksPanel::setPartition(const std::string& partition) {
    if (std::exchange(partition_, partition) != partition) measure();
}

void TracksPanel::showEvent(QShowEvent* event) {
    Canvas::showEvent(event);
    if (!is_current_) measure();
}

void TracksPanel::measure() {
    setAccessibleName(workspace_.say("Tracks"));
    workspace_.engine().cancel(std::exchange(job_, 0));
    is_current_ = isVisible() && workspace_.isOpen();
    if (!is_current_) return tracks_.reset();
    job_ = workspace_.engine().post(
        [run = workspace_.sharedRecording(), partition = partition_,
         language = workspace_.language()](const JobControl&) {
            return sim::tracks_of(*run, partition, language);
        },
        [this](sim::RunTracks made) {
            tracks_ = std::move(made);
            refresh();
        });
}

void TracksPanel::press(const QString& entity, QPointF place) {
    if (!tracks_ || !workspace_.isOpen()) return;
    const QRectF axis = placeOf("track-time");
    view_.press(fromQt(entity), (place.x() - axis.x()) / axis.width(), *workspace_.playback());
    refresh();
}

}  // namespace brokerscope::gui
