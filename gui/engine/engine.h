#pragma once
// The worker threads: runs are made on them, and answers come back in the window's thread.
//
// A job is a function of nothing that changes (recordings are immutable), so no lock is needed.
// Jobs are done one after another, in order; the window never waits for one.
// Long jobs that the user has not asked for have a second thread, so that they delay no others.

#include "gui/engine/text.h"
#include "sim/screen/files/opening.h"
#include "sim/session/recording.h"

#include <QObject>

#include <QThreadPool>
#include <array>
#include <atomic>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

namespace brokerscope::gui {

namespace scenario = sim::scenario;
namespace trace = core::trace;
namespace ui = sim::ui;

using RecordingPtr = std::shared_ptr<const sim::Recording>;
using JobId = std::uint64_t;

/// A job's own line back to the window; used on the worker thread.
class JobControl {
public:
    /// False once the job has been cancelled: the job returns early, its answer is dropped.
    bool goOn() const { return !cancelled_->load(); }
    /// How far the job is, 0 to 1, and what a person may read about it.
    void report(double part, const QString& text = {}) const;
    /// For functions that take one.
    std::function<bool()> asker() const {
        return [flag = cancelled_] { return !flag->load(); };
    }

private:
    friend class Engine;
    class Engine* engine_ = nullptr;
    JobId job_ = 0;
    std::shared_ptr<std::atomic<bool>> cancelled_;
};

using ui::OpenRequest;

template <class T>
using Answer = std::expected<T, QString>;  ///< or what a person reads about why not

class Engine : public QObject {
    Q_OBJECT

public:
    explicit Engine(QObject* parent = nullptr);
    /// Cancels what is under way and waits for it.
    ~Engine() override;

    /// Runs `work(control)` on the worker; `done(its result)` then comes in the window's thread,
    /// unless the job was cancelled. Neither may throw.
    template <class Work, class Done>
    JobId post(Work work, Done done) {
        return enqueue(lanes_[0], taskOf(std::move(work), std::move(done)));
    }
    /// The same on the second thread.
    template <class Work, class Done>
    JobId postAside(Work work, Done done) {
        return enqueue(lanes_[1], taskOf(std::move(work), std::move(done)));
    }

    JobId open(OpenRequest request, std::function<void(Answer<RecordingPtr>)> done);
    /// What `base` becomes if `action` is done behind everything up to and including `moment`.
    JobId act(RecordingPtr base, core::Instant moment, scenario::Action action, scenario::End end,
              std::function<void(Answer<RecordingPtr>)> done);

    void cancel(JobId job);
    bool busy() const { return !unanswered_.empty(); }
    /// Handles events of the window until no job is left: scripts and tests. False after
    /// `limit_ms`.
    bool waitUntilIdle(int limit_ms = 60'000);

Q_SIGNALS:
    void progressed(quint64 job, double part, const QString& text);

private:
    friend class JobControl;
    using Reply = std::function<void()>;
    using Task = std::function<Reply(const JobControl&)>;

    template <class Work, class Done>
    static Task taskOf(Work work, Done done) {
        using Result = decltype(work(std::declval<const JobControl&>()));
        return [work = std::move(work), done = std::move(done)](const JobControl& control) {
            auto result = std::make_shared<Result>(work(control));
            return [result, done]() mutable { done(std::move(*result)); };
        };
    }
    JobId enqueue(QThreadPool& lane, Task task);

    std::map<JobId, std::shared_ptr<std::atomic<bool>>> unanswered_;  // true: canceled
    JobId next_job_ = 1;
    std::array<QThreadPool, 2> lanes_;  // of one thread each
};

}  // namespace brokerscope::gui
