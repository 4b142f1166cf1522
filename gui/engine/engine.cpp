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
    for (QThreadPool& lane : lanes_) {
        lane.setMaxThreadCount(1);
        lane.setExpiryTimeout(-1);
    }
}

Engine::~Engine() {
    for (const auto& [job, cancelled] : unanswered_) cancelled->store(true);
    for (QThreadPool& lane : lanes_) lane.waitForDone();
}

JobId Engine::enqueue(QThreadPool& lane, Task task) {
    JobControl control;
    control.engine_ = this;
    control.job_ = next_job_++;
    control.cancelled_ = unanswered_[control.job_] = std::make_shared<std::atomic<bool>>(false);
    lane.start([this, control, work = std::move(task)] {
        const auto answer = [this, control, reply = control.goOn() ? work(control) : Reply()] {
            if (control.goOn()) reply();
            unanswered_.erase(control.job_);
        };
        QMetaObject::invokeMethod(this, answer, Qt::QueuedConnection);
    });
    return control.job_;
}

void Engine::cancel(JobId job) {
    if (const auto found = unanswered_.find(job); found != unanswered_.end())
        found->second->store(true);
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
            return ui::open_recording(request, control.asker())
                .transform_error(QString::fromStdString);
        },
        std::move(done));
}

JobId Engine::act(RecordingPtr base, core::Instant moment, scenario::Action action,
                  scenario::End end, std::function<void(Answer<RecordingPtr>)> done) {
    return post(
        [base = std::move(base), moment, action = std::move(action),
         end = std::move(end)](const JobControl& control) {
            return ui::trusted(sim::Recording::act(*base, moment, action, end, control.asker()))
                .transform_error(QString::fromStdString);
        },
        std::move(done));
}

}  // namespace brokerscope::gui
