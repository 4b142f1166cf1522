// A run opens on its first problem, says why, and offers the fix that was tested.

#include "gui/panels/comparison.h"
#include "gui/panels/results/problems_panel.h"
#include "sim/screen/problems/problem_words.h"
#include "sim/session/library.h"
#include "tests/gui/support/scripted_window.h"
#include "tests/support/paths.h"

#include <QAbstractButton>
#include <QLabel>

namespace brokerscope::tests {
namespace {

using namespace Qt::StringLiterals;

class ProblemsOnScreen : public testing::Test, public ScriptedWindow {
protected:
    void open(const std::string& file) {
        line(u"resize 1366x768"_s);
        line(u"open "_s + gui::toQt(source_path("tests/inputs/files/screen/") + file));
    }
    const sim::Problems& problems() { return *window.problems().problems(); }
    std::int64_t milliseconds() const { return workspace.playback()->time().ns / 1'000'000; }
    bool has(const std::string& entity) {
        return !window.world().stage().placeOf(entity).isEmpty();
    }
    QLabel* label(const QString& name) { return window.problems().findChild<QLabel*>(name); }

    /// Its first line is visible without scrolling.
    static bool begins_in_sight(const QLabel* label) {
        return label != nullptr && label->isVisible() && !label->text().isEmpty() &&
               label->visibleRegion().contains(QPoint(10, label->fontMetrics().ascent()));
    }

    void expect_no_overlap() {
        std::vector<std::pair<std::string, QRect>> controls;
        for (const auto* button : window.findChildren<QAbstractButton*>())
            if (button->isVisible())
                controls.emplace_back(gui::fromQt(button->objectName()),
                                      button->visibleRegion().boundingRect().translated(
                                          button->mapTo(&window, QPoint())));
        for (auto* canvas : window.findChildren<gui::Canvas*>())
            for (const sim::scene::Entity& one : canvas->list().entities)
                if (canvas->isVisible() && one.id.starts_with("button:") &&
                    !one.id.starts_with("button:zoom:"))
                    controls.emplace_back(one.id, canvas->placeOf(one.id).toRect().translated(
                                                      canvas->mapTo(&window, QPoint())));
        for (std::size_t i = 0; i < controls.size(); ++i)
            for (std::size_t j = 0; j < i; ++j) {
                const QRect both = controls[i].second & controls[j].second;
                EXPECT_LE(std::min(both.width(), both.height()), 2)
                    << controls[i].first << " covers " << controls[j].first;
            }
    }
};

TEST_F(ProblemsOnScreen, the_recording_of_a_crash_test_opens_on_the_record_that_was_lost) {
    open("worker-pool.trace");
    lines({"expect order-7 was never stored", "expect committed past it", "expect not running",
           "expect lowest offset that is not finished"});
    EXPECT_TRUE(has("mark:committed"));
    expect_no_overlap();
    lines({"click button:step-1"});
    EXPECT_FALSE(has("mark:committed"));
    lines({"click button:cluster"});
    EXPECT_TRUE(has("node:broker-1"));
    lines({"click button:problem-1"});
    EXPECT_TRUE(has("mark:program"));
    lines({"key End", "key V", "key V", "wait idle", "expect The program failed this trial",
           "refuse met the scenario's expectations"});
}

TEST_F(ProblemsOnScreen, a_file_opens_on_its_loss_with_the_cause_and_the_whole_timeline) {
    open("marketplace.yaml");
    lines({"expect 3 acknowledged records lost", "expect before the record was replicated (acks=1)",
           "expect Problems 2", "expect checkout could not send", "expect 18.125 s / 28.750 s"});
    EXPECT_TRUE(has("mark:lost:cashier/43:payments/1@broker-3"));
    EXPECT_TRUE(has("node:cashier"));
    EXPECT_FALSE(has("node:clickstream"));
    lines({"click button:zoom-out"});
    EXPECT_TRUE(has("node:clickstream"));
    lines({"click button:step-2"});
    EXPECT_EQ(milliseconds(), 8200);
    EXPECT_FALSE(has("node:clickstream"));
}

TEST_F(ProblemsOnScreen, the_current_step_and_the_fix_of_every_scenario_are_in_view) {
    const auto expect_in_view = [&](const std::string& what) {
        for (const auto* button : window.problems().findChildren<QAbstractButton*>()) {
            const QString name = button->objectName();
            if (name != u"applyFix"_s && !(name.startsWith(u"step-"_s) && button->isChecked()))
                continue;
            EXPECT_EQ(button->visibleRegion().boundingRect(), button->rect())
                << what << ": " << gui::fromQt(name);
        }
    };
    for (const sim::LibraryEntry& entry : sim::list_library(sim::library_folder()))
        for (const std::string language : {"en", "zh"}) {
            workspace.setLanguage(language, gui::Workspace::Keeps::for_now);
            line(language == "en" ? u"open "_s + gui::toQt(entry.id) : u"wait idle"_s);
            // A lower window has room for the title and the cause, and scrolls to the rest.
            for (const std::string size : {"1920x1080", "1366x768"}) {
                line(gui::toQt("resize " + size));
                expect_in_view(fmt::format("{}, {}, {}", entry.id, language, size));
            }
        }
}

TEST_F(ProblemsOnScreen, counts_and_lost_records_can_be_clicked) {
    open("marketplace.yaml");
    lines({"click button:score:sent", "expect 117 booked once",
           "refuse before the record was replicated", "key End", "click button:score:lost",
           "expect before the record was replicated",
           "click mark:lost:cashier/46:payments/1@broker-3", "expect broker-2 stores #46",
           "click node:broker-1", "expect Broker ID"});
}

TEST_F(ProblemsOnScreen, tracks_show_the_outage_of_its_partition_and_zoom_around_the_cursor) {
    open("marketplace.yaml");
    lines({"expect Leader of payments/1",
           "expect 0.000 s broker-2, 8.600 s no leader, 18.125 s broker-3",
           "expect broker-2 crashed", "expect Lag of ledger", "expect Produce latency"});
    for (int i = 0; i < 8; ++i) lines({"click button:axis:+"});
    lines({"click button:axis:-", "key Home", "click time"});
    EXPECT_NEAR(static_cast<double>(milliseconds()), 112, 1);
}

TEST_F(ProblemsOnScreen, play_skips_to_the_loss_and_says_so_unless_the_clock_is_uniform) {
    open("marketplace.yaml");
    lines({"key Home", "key T", "key Space", "wait 2s", "expect real time"});
    EXPECT_NEAR(static_cast<double>(milliseconds()), 2000, 50);
    lines({"key T", "wait 0.1s", "expect skipping"});
    for (int second = 0; second < 30 && milliseconds() < 18'125; ++second) window.advance(1);
    EXPECT_GE(milliseconds(), 18'125);
    EXPECT_LT(milliseconds(), 18'130) << "it slows down there";
}

TEST_F(ProblemsOnScreen, the_fix_is_applied_undone_and_compared) {
    open("marketplace.yaml");
    lines({"click button:applyFix", "expect Same faults: nothing is lost", "expect Problems 1"});
    EXPECT_TRUE(workspace.playback()->playing());
    EXPECT_EQ(milliseconds(), 7999);
    EXPECT_EQ(workspace.recording().report().verdict, sim::RunVerdict::as_expected);
    lines({"key Ctrl+Z", "click button:compareFix", "key End", "expect acks=all",
           "expect cashier/43"});
    EXPECT_TRUE(window.findChild<gui::Comparison*>()->comparing());
}

TEST_F(ProblemsOnScreen, canceled_reruns_leave_the_steps_and_offer_no_fix) {
    window.opening().openScenario(
        gui::toQt(source_path("tests/inputs/files/screen/marketplace.yaml")), {});
    QAbstractButton* cancel = nullptr;
    while (cancel == nullptr && workspace.engine().busy()) {
        QApplication::processEvents();
        cancel = window.findChild<QAbstractButton*>(u"cancelDiagnosis"_s);
    }
    ASSERT_NE(cancel, nullptr);
    cancel->click();
    lines({"expect broker-2 crashes", "refuse Apply and replay", "click button:findFix",
           "expect Apply and replay"});
}

TEST_F(ProblemsOnScreen, a_run_without_problems_has_its_summary_and_a_play_button) {
    lines({"open life-of-a-record", "expect No problems in this run"});
    lines({"expect Charged: 3", "click button:playRun"});
    EXPECT_EQ(milliseconds(), 0);
    EXPECT_TRUE(workspace.playback()->playing());
}

TEST_F(ProblemsOnScreen, a_processor_does_not_count_aborted_work) {
    open("pipeline.yaml");
    lines({"key End", "expect Processed: 30, redone: 1"});
}

TEST_F(ProblemsOnScreen, lifelines_can_be_told_apart_and_follow_the_zoom) {
    open("fleet.yaml");
    const auto lifelines = [&] {
        return std::ranges::count_if(window.world().stage().list().entities,
                                     [](const auto& one) { return one.id.starts_with("node:"); });
    };
    lines(
        {"click button:zoom-out", "seek 9.051s", "key V", "key S", "refuse brok…", "refuse disp…"});
    const auto all = lifelines();
    window.world().pressControl("button:zoom:trips/0");
    EXPECT_LT(lifelines(), all);
}

TEST_F(ProblemsOnScreen, no_control_of_the_sandbox_covers_another) {
    window.navigation().showSandbox();
    lines({"click button:more"});
    for (const char* step : {"resize 960x540", "resize 1366x768", "key P", "resize 960x540"}) {
        SCOPED_TRACE(step);
        lines({step});
        expect_no_overlap();
    }
}

TEST_F(ProblemsOnScreen, a_small_screenshot_has_the_whole_window) {
    lines({"open dup-lost-response"});
    EXPECT_EQ(gui::pictureOf(window, 0.5),
              gui::pictureOf(window).scaled(window.size() / 2, Qt::IgnoreAspectRatio,
                                            Qt::SmoothTransformation));
}

TEST_F(ProblemsOnScreen, every_library_scenario_shows_its_finding_and_its_cause) {
    int with_problems = 0;
    for (const sim::LibraryEntry& entry : sim::list_library(sim::library_folder())) {
        SCOPED_TRACE(entry.path);
        line(u"open "_s + gui::toQt(entry.path));
        ASSERT_NE(window.problems().problems(), nullptr);
        std::vector<std::string> listed;
        for (const sim::ListedProblem& problem : problems().list())
            listed.insert(listed.end(), problem.checks.begin(), problem.checks.end());
        for (const sim::CheckRow& row : workspace.recording().report().checks) {
            if (row.found == 0 || !row.is_asked) continue;
            // A record that was lost before its side effect is listed once, where it was lost.
            if (!row.kinds.empty() && std::ranges::all_of(row.kinds, &sim::CheckRow::Kind::follows))
                EXPECT_FALSE(listed.empty()) << row.name;
            else
                EXPECT_GT(std::ranges::count(listed, row.name), 0) << row.name;
        }
        if (listed.empty()) continue;
        ++with_problems;
        for (const char* size : {"resize 1366x768", "resize 960x540"}) {
            SCOPED_TRACE(size);
            lines({size});
            EXPECT_TRUE(begins_in_sight(window.problems()
                                            .findChild<QAbstractButton*>(u"problem-1"_s)
                                            ->findChild<QLabel*>()));
            EXPECT_TRUE(begins_in_sight(label(u"cause"_s)));
            expect_no_overlap();
        }
        gui::Playback& playback = *workspace.playback();
        const sim::Position problem = playback.position();
        playback.to_start();
        playback.play();
        playback.advance(30);
        EXPECT_GE(playback.time(), problem.time) << "Play reaches it within 30 seconds";
        playback.seek(problem);
        const sim::ListedProblem first = problems().list().front();
        const std::optional<sim::TestedFix> fix = problems().diagnosis()->fix;
        if (!fix || first.count == 0) continue;
        lines({"resize 1366x768", "click button:applyFix"});
        for (const sim::ListedProblem& left : problems().list())
            EXPECT_TRUE(left.question.check != first.question.check || left.count < first.count);
    }
    EXPECT_GT(with_problems, 60);
}

}  // namespace
}  // namespace brokerscope::tests
