#include "gui/engine/live_run.h"

#include "sim/run/guests/guests.h"

#include <algorithm>
#include <utility>

namespace brokerscope::gui {

namespace {

constexpr qint64 pause_least_ms = 500;
constexpr qint64 pause_per_work = 4;
constexpr int frame_ms = 33;

}  // namespace

LiveRun::LiveRun(Workspace& workspace, ServedWorld& served, QObject* parent)
    : QObject(parent), workspace_(workspace), served_(served) {
    steps_.setInterval(frame_ms);
    connect(&steps_, &QTimer::timeout, this, &LiveRun::walk);
    connect(&served_, &ServedWorld::changed, this, &LiveRun::take);
    const auto leave = [this] {
        if (is_on_ && shown_ && !is_mine_) stop();
    };
    connect(&workspace_, &Workspace::moved, this, leave);
    connect(&workspace_, &Workspace::opened, this, leave);
    connect(&workspace_, &Workspace::branchesChanged, this, leave);
    connect(&workspace_, &Workspace::playingChanged, this, [leave](bool playing) {
        if (playing) leave();
    });
}

void LiveRun::start() {
    if (std::exchange(is_on_, true)) return;
    shown_.reset();
    is_asked_ = is_making_ = false;
    ++turn_;
    pause_ms_ = 0;
    since_.start();
    Q_EMIT toggled(true);
}

void LiveRun::stop() {
    if (!std::exchange(is_on_, false)) return;
    steps_.stop();
    workspace_.setActor({});
    Q_EMIT toggled(false);
}

/// Several times a second.
void LiveRun::take() {
    if (!is_on_ || is_making_) return;
    if (!is_asked_) {
        if (since_.elapsed() < pause_ms_) return;
        is_asked_ = true;
        making_.start();
        served_.askWhatHappened();
        return;
    }
    std::optional<scenario::Scenario> happened = served_.takeWhatHappened();
    if (!happened) return;
    is_asked_ = false;
    is_making_ = true;
    // The last input sends everybody away, which has not happened.
    const core::Instant until = happened->came.outside->inputs.back().at - core::nanoseconds(1);
    workspace_.engine().post(
        [happened = std::move(*happened)](const JobControl& control) {
            return sim::Recording::make(happened, {}, control.asker());
        },
        [this, until, turn = turn_](const RecordingPtr& recording) {
            if (turn != turn_) return;  // of a cluster that has ended
            is_making_ = false;
            if (is_on_ && recording) show(recording, until);
        });
}

void LiveRun::show(const RecordingPtr& recording, core::Instant until) {
    is_mine_ = true;
    const bool is_first = shown_ == nullptr;
    if (is_first)
        workspace_.open(recording);
    else
        workspace_.extend(recording);
    shown_ = recording;
    if (is_first) {
        workspace_.playback()->seek(until);
        // Only now does the picture show nodes that this cluster has.
        workspace_.setActor([this](scenario::Action action, scenario::End end) {
            served_.act(std::move(action), std::move(end));
        });
    }
    is_mine_ = false;
    from_ = workspace_.playback()->time();
    until_ = until;
    const qint64 work_ms = making_.elapsed();
    pause_ms_ = std::max(pause_least_ms, pause_per_work * work_ms);
    walk_ms_ = pause_ms_ + work_ms;
    since_.start();
    steps_.start();
}

/// Evenly, so that it arrives when the next recording should.
void LiveRun::walk() {
    const qint64 walked_ms = std::min(since_.elapsed(), walk_ms_);
    is_mine_ = true;
    workspace_.playback()->seek(from_ + (until_ - from_) / walk_ms_ * walked_ms);
    is_mine_ = false;
    if (walked_ms == walk_ms_) steps_.stop();
}

}  // namespace brokerscope::gui
