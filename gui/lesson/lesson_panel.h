#pragma once
// The lesson in the window: under the stage it tells, asks, waits, and shows the choice beside the
// outcome. The lesson controller drives the playback.
//
// The main window puts it under the stage, hands it the keys and the clicks that belong to it, and
// shows the second stage of a comparison.

#include "gui/engine/workspace.h"
#include "gui/lesson/lesson_view.h"
#include "sim/lessons/model/load.h"
#include "sim/lessons/play/controller.h"
#include "sim/lessons/play/player.h"
#include "sim/lessons/play/progress.h"
#include "sim/screen/lesson/lesson_keys.h"
#include "sim/screen/lesson/step_page.h"
#include "sim/screen/lesson/teacher_page.h"

#include <QWidget>

#include <QPointer>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope::gui {

namespace lesson = sim::lesson;
using ui::LessonAct;
using ui::LessonKey;
using ui::LessonState;

class LessonPanel : public QWidget, private lesson::LessonHost {
    Q_OBJECT

public:
    explicit LessonPanel(Workspace& workspace, QWidget* parent = nullptr);
    ~LessonPanel() override;

    /// All lessons, the course and the glossary; read once, when it is first asked for.
    const lesson::Library& library();
    /// Somebody's own lessons before the library's: a folder, a course file, a lesson; empty: none.
    void useOwn(const QString& path);
    const QString& own() const { return own_; }
    /// Call `saveProgress` after changing it.
    lesson::Progress& progress() { return progress_; }
    void saveProgress();
    /// Adds the answers of an answer file, and returns a sentence about it for the student. Nothing
    /// if `text` is no answer file.
    std::optional<QString> addSavedAnswers(const std::string& text);
    /// The run leaves the lesson, so the student can watch the answer to an open question.
    void noteRevealed();
    /// The same, but asks first if that costs the student an answer.
    void askToReveal(const std::function<void()>& then);
    /// For another student. Returns the file that has the earlier answers.
    Answer<QString> startAfresh();
    /// Like `open`, at the step that the student has reached.
    void resume(const std::string& id);
    /// Calls `then` unless the student cancels.
    void askForStudent(const std::function<void()>& then);

    /// Prepares the lesson on the engine's thread; `opened` or `failed` follows. `name`: its id, or
    /// a file with one in it.
    void open(const std::string& name);
    /// The finished lesson once more with another seed, and another one each time: practice, of
    /// which nothing is written down.
    void practise();
    /// Its file was changed: prepares it anew and stands at the same step.
    void readAgain();
    /// Leaves the lesson. The run stays open, everything may be seen.
    void close();
    /// A lesson is open, or being prepared.
    bool active() const { return player_ != nullptr || preparing_ != 0; }
    /// Null before `opened`.
    const lesson::LessonPlayer* player() const { return player_; }

    /// What the lesson waits for; nothing: there is none.
    std::optional<LessonState> state() const;
    /// Does what the table of lesson_keys.h says. `digit`: of LessonKey::digit. False: nothing.
    bool press(LessonKey key, int digit = 0);
    /// The blue button: gives the answer that was typed, ticked or walked to, else goes on.
    bool goOn();
    bool back();
    /// Where a number is to be typed now; null: none is asked for.
    QWidget* numberBox() const;
    /// Chooses the answer with this number, from 1, or ticks one of several.
    bool chooseAnswer(int number);
    /// A click on an entity of a canvas while the lesson asks to point at one.
    bool offerPoint(const QString& entity);
    bool asksToPoint() const { return state() == LessonState::point; }
    lesson::LessonController* controller() const { return controller_.get(); }
    void hint();
    /// Every way to act is tried, as a proof.
    void sayImpossible();
    bool maySayImpossible() const;
    /// The glossary's page, with this term on top; empty: from the beginning.
    void showGlossary(const QString& term = {});
    const ui::Votes& votes() const { return votes_; }
    /// For an answer of the present step.
    void countVotes(std::size_t answer, int votes);
    /// Ends the secrecy: verdicts and ends may be seen, the horizon is lifted.
    void showEverything();

    /// Figures that the step shows in place of the world; without bars: none.
    const sim::scene::FigureChart& chart() const { return chart_; }

    // A comparison: the second run, on the clock of the first.
    /// Null: none is to be shown.
    RecordingPtr beside() const;
    /// Where the second run stands now.
    Position besidePosition() const;
    /// Titles of the two, in the present language.
    QString titleOf(bool second) const;

    /// Why the challenge refuses an act with this word on this entity now; empty: it does not.
    sim::scenario::Text refusal(std::string_view act, std::string_view entity) const;
    /// What the next branch of a person who acts during a lesson is called: "yours", "yours 2".
    std::string branchName() const;

Q_SIGNALS:
    void opened(const QString& id);
    void closed();
    /// Another step, or another phase of one.
    void stepChanged();
    void comparisonChanged();
    void chartChanged();
    /// What the step shows on the stage.
    void stagingChanged(const sim::stage::Options& staging);
    void progressChanged();
    /// The lesson that follows is asked for.
    void nextWanted(const QString& id);
    /// Back to the course.
    void courseWanted();
    void failed(const QString& message);

protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// A share of the window's height, the same at every step, so that the stage does not jump.
    void fitHeight();
    using Prepared = std::expected<std::shared_ptr<const lesson::PreparedLesson>, std::string>;
    /// On the engine's thread; `opened` or `failed` follows.
    void prepare(std::function<Prepared(const JobControl&)> how);
    void onPrepared(const std::shared_ptr<const lesson::PreparedLesson>& prepared);

    void refresh();  // the texts, in the present language
    void showChart(sim::scene::FigureChart chart);
    void watchPlayback();

    void onMoved();
    bool giveAnswer();

    bool perform(const ui::Action& action);

    sim::Playhead* playhead() override { return workspace_.playback(); }
    void show_run(const Run& run, bool forgets) override;
    void add_branch(const Run& run, bool is_solution) override;
    void start_work(Work work) override;
    void cancel_work() override;
    void show_error(const sim::scenario::Text& message) override;
    void on_lesson_changed() override;

    Workspace& workspace_;
    lesson::Library library_;  // other widgets refer to it
    bool has_library_ = false;
    lesson::Progress progress_;
    bool progress_failure_shown_ = false;
    std::unique_ptr<lesson::LessonController> controller_;
    lesson::LessonPlayer* player_ = nullptr;  ///< the controller's
    LessonView* view_ = nullptr;
    QPointer<PageView> glossary_;
    std::string glossary_filter_, glossary_term_;
    ui::LessonInput input_;
    std::pair<double, std::string> claim_;  ///< how far "It cannot be done" has been tested
    sim::scene::FigureChart chart_;
    ui::Votes votes_;
    QString own_;
    std::string name_;  ///< as it was opened
    bool practising_ = false;
    std::shared_ptr<const lesson::PreparedLesson> finished_;  ///< that is practised
    std::uint64_t round_ = 0;                                 ///< of practice
    std::size_t resume_ = 0;  ///< the step to stand at once it is prepared
    JobId preparing_ = 0;
    JobId working_ = 0;
    std::string last_;  ///< step and phase when `stepChanged` was last said
};

}  // namespace brokerscope::gui
