#pragma once
// A cluster that real clients talk to while the window is open: it runs on a thread of its own, and
// what has happened so far can be looked at as a run like any other.

#include "sim/scenario/scenario.h"

#include <QObject>
#include <QString>
#include <QStringList>

#include <atomic>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

namespace brokerscope::sim {
class Run;
struct RunDocument;
}  // namespace brokerscope::sim

namespace brokerscope::gui {

/// What stands in the window while it serves.
struct ServedState {
    QString bootstrap;     ///< bootstrap.servers; empty: it is not up yet
    QStringList programs;  ///< that are there
    QStringList notes;     ///< who was refused, and why; the last few
    double seconds = 0;    ///< since it began
};

/// The GUI has no certificates or users, so it cannot serve a scenario whose settings need them.
/// Empty if it can. `document` may be null.
QString whyNotServable(const sim::RunDocument* document, std::string_view language);

class ServedWorld : public QObject {
    Q_OBJECT
public:
    explicit ServedWorld(QObject* parent = nullptr) : QObject(parent) {}
    /// Sends everybody away.
    ~ServedWorld() override;

    /// Pre: it does not serve.
    void start(sim::scenario::Scenario scenario);
    void stop();
    bool isServing() const { return thread_.joinable(); }

    ServedState state();
    /// `changed` will bring what has happened up to then.
    void askWhatHappened() { is_asked_ = true; }
    /// All that has happened when it was asked for, or when it ended: a scenario that runs as it
    /// did, with who came, and what they did. Once; nothing: not yet.
    std::optional<sim::scenario::Scenario> takeWhatHappened();
    /// Does it to the cluster now, so that programs feel it.
    void act(sim::scenario::Action action, sim::scenario::End end);

Q_SIGNALS:
    /// Several times a second, and once it is up.
    void changed();
    void failed(const QString& why);

private:
    using Acts = std::vector<std::pair<sim::scenario::Action, sim::scenario::End>>;

    void serve(sim::scenario::Scenario scenario);
    void doActs(sim::Run& run);

    std::thread thread_;
    std::atomic<bool> stopping_ = false;
    std::atomic<bool> is_asked_ = false;  ///< somebody waits for `happened_`
    std::mutex mutex_;
    ServedState state_;                                // under mutex_
    std::optional<sim::scenario::Scenario> happened_;  // under mutex_
    Acts acts_;                                        // under mutex_: to be done
};

}  // namespace brokerscope::gui
