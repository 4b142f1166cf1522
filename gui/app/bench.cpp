#include "gui/app/bench.h"

#include "gui/app/main_window.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <vector>

namespace brokerscope::gui {

namespace {

double processorMs(clockid_t clock) {
    timespec now{};
    clock_gettime(clock, &now);
    return static_cast<double>(now.tv_sec) * 1e3 + static_cast<double>(now.tv_nsec) / 1e6;
}

/// How long things took by the clock on the wall, and what this thread had of the processor for
/// them: their true cost, also on a machine that is busy.
class Times {
public:
    void measure(auto&& thing) {
        QElapsedTimer clock;
        clock.start();
        const double before = processorMs(CLOCK_THREAD_CPUTIME_ID);
        thing();
        QCoreApplication::processEvents();  // paints what has changed
        taken_.push_back(static_cast<double>(clock.nsecsElapsed()) / 1e6);
        worked_.push_back(processorMs(CLOCK_THREAD_CPUTIME_ID) - before);
    }
    void tell(const char* what) {
        std::printf(
            "%s: %zu, median %.2f ms, p95 %.2f ms, max %.2f ms; CPU time %.2f, %.2f, %.2f ms\n",
            what, taken_.size(), part(taken_, 0.5), part(taken_, 0.95), part(taken_, 1),
            part(worked_, 0.5), part(worked_, 0.95), part(worked_, 1));
    }

private:
    /// The value below which this share of all lies.
    static double part(std::vector<double>& all, double share) {
        std::ranges::sort(all);
        const auto place = static_cast<std::size_t>(share * static_cast<double>(all.size()));
        return all[std::min(all.size() - 1, place)];
    }
    std::vector<double> taken_;
    std::vector<double> worked_;
};

}  // namespace

void benchFirstPicture(MainWindow& window) {
    QElapsedTimer clock;
    clock.start();
    const auto tell = [&window, clock] {
        window.repaint();
        std::printf("first picture: %lld ms\n", static_cast<long long>(clock.elapsed()));
    };
    QObject::connect(
        &window.workspace(), &Workspace::opened, &window, tell,
        static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
}

void bench(MainWindow& window, int frames) {
    if (window.sandbox() != nullptr || !window.workspace().isOpen()) {
        std::printf("first screen: %.0f ms of CPU time since startup\n",
                    processorMs(CLOCK_PROCESS_CPUTIME_ID));
        Times playing;
        for (int i = 0; i < frames; ++i) playing.measure([&] { window.advance(1.0 / 60); });
        playing.tell("frames");
        return;
    }
    Playback& playback = *window.workspace().playback();
    Times playing;
    playback.play();
    for (int i = 0; i < frames; ++i)
        playing.measure([&] {
            window.advance(1.0 / 60);
            if (playback.playing()) return;
            playback.to_start();
            playback.play();
        });
    playing.tell("frames");

    // A hand that pulls the cursor from one end to the other, to and fro in ever other steps.
    playback.pause();
    playback.to_end();
    const core::Duration way = playback.time() - playback.start();
    Times jumps;
    Times steps;
    const int jumps_count = std::max(frames / 3, 1);
    for (std::int64_t i = 0; i < jumps_count; ++i) {
        const std::int64_t share = i * 73 % jumps_count;
        jumps.measure([&] {
            playback.seek(playback.start() + core::Duration{way.ns / jumps_count * share});
        });
        steps.measure([&] { playback.step_forward(); });
    }
    jumps.tell("jumps");
    steps.tell("steps");
}

}  // namespace brokerscope::gui
