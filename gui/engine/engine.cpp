#include "gui/engine/engine.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QMetaObject>
#include <QTimer>

#include <algorithm>

namespace brokerscope::gui {

void JobControl::report(double part, const QString& text) const {
    Engine* engine = engine_;
    const JobId job = job_;
    QMetaObject::invokeMethod(
        engine, [engine, job, part, text] { Q_EMIT engine->progressed(job, part, text); },
        Qt::QueuedConnection);
}

Engine::Engine(QObject* parent) : QObject(parent) {
    for (Lane& lane : lanes_) lane.thread = std::thread([this, &lane] { work(lane); });
}

Engine::~Engine() {
    cancelAll();
    {
        const std::scoped_lock lock(mutex_);
        stopping_ = true;
    }
    wake_.notify_all();
    for (Lane& lane : lanes_) lane.thread.join();
}

JobId Engine::enqueue(Lane& lane, Task task) {
    const JobId id = next_job_++;
    auto cancelled = std::make_shared<std::atomic<bool>>(false);
    open_.emplace_back(id, cancelled);
    {
        const std::scoped_lock lock(mutex_);
        lane.queue.push_back({id, std::move(task), std::move(cancelled)});
    }
    wake_.notify_all();
    if (++unanswered_ == 1) Q_EMIT busyChanged(true);
    return id;
}

void Engine::work(Lane& lane) {
    for (;;) {
        Job job;
        {
            std::unique_lock lock(mutex_);
            wake_.wait(lock, [&] { return stopping_ || !lane.queue.empty(); });
            if (stopping_) return;
            job = std::move(lane.queue.front());
            lane.queue.pop_front();
        }
        Reply reply;
        if (!job.cancelled->load()) {
            JobControl control;
            control.engine_ = this;
            control.job_ = job.id;
            control.cancelled_ = job.cancelled;
            reply = job.task(control);
        }
        job.task = {};
        QMetaObject::invokeMethod(
            this, [this, job, reply] { answer(job, reply); }, Qt::QueuedConnection);
    }
}

void Engine::answer(const Job& job, const Reply& reply) {
    std::erase_if(open_, [&](const auto& open) { return open.first == job.id; });
    if (reply && !job.cancelled->load()) reply();
    if (--unanswered_ == 0) Q_EMIT busyChanged(false);
}

void Engine::cancel(JobId job) {
    for (const auto& [id, cancelled] : open_)
        if (id == job) cancelled->store(true);
}

void Engine::cancelAll() {
    for (const auto& [id, cancelled] : open_) cancelled->store(true);
}

bool Engine::waitUntilIdle(int limit_ms) {
    const QDeadlineTimer deadline(limit_ms);
    QTimer wake;  // the event loop sleeps otherwise
    wake.start(std::clamp(limit_ms, 1, 50));
    while (busy() && !deadline.hasExpired())
        QCoreApplication::processEvents(QEventLoop::AllEvents | QEventLoop::WaitForMoreEvents);
    return !busy();
}

JobId Engine::open(OpenRequest request, std::function<void(Answer<RecordingPtr>)> done) {
    return post(
        [request = std::move(request)](const JobControl& control) {
            return ui::open_recording(request, control.asker()).transform_error(toQt);
        },
        std::move(done));
}

JobId Engine::act(RecordingPtr base, core::Instant moment, scenario::Action action,
                  scenario::End end, std::function<void(Answer<RecordingPtr>)> done) {
    return post(
        [base = std::move(base), moment, action = std::move(action),
         end = std::move(end)](const JobControl& control) {
            return ui::trusted(sim::Recording::act(*base, moment, action, end, control.asker()))
                .transform_error(toQt);
        },
        std::move(done));
}

}  // namespace brokerscope::gui
