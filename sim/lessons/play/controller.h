#pragma once
// Runs a lesson for the GUI and for the web app: it keeps the playhead and the player in step, and
// makes the runs of a challenge.

#include "sim/lessons/play/steering.h"

#include <functional>

namespace brokerscope::sim::lesson {

/// What a front end does for the controller. It owns the playhead and the student's branches.
class LessonHost {
public:
    using Run = std::shared_ptr<const Recording>;
    /// Gets the share that is done (negative: unknown) and maybe a text. False cancels the work.
    using Report = std::function<bool(double, const std::string&)>;
    /// May run on any thread. What it returns must then be called on the controller's.
    using Work = std::function<std::function<void()>(const Report&)>;

    /// Null before the first run is shown.
    virtual Playhead* playhead() = 0;
    /// Keeps the time. `forgets`: the student's branches are dropped.
    virtual void show_run(const Run& run, bool forgets) = 0;
    /// A branch of the shown run, from the playhead's time.
    virtual void add_branch(const Run& run, bool is_solution) = 0;
    virtual void start_work(Work work) = 0;
    /// Its result must then never be called.
    virtual void cancel_work() = 0;
    virtual void show_error(const scenario::Text& message) = 0;
    virtual void on_lesson_changed() = 0;

protected:
    ~LessonHost() = default;
};

class LessonController {
public:
    /// Call `update` once the host is ready.
    LessonController(std::shared_ptr<const PreparedLesson> prepared, std::size_t step,
                     LessonHost& host);
    LessonController(const LessonController&) = delete;
    LessonController& operator=(const LessonController&) = delete;

    /// Call `update` after any change to it but a hint.
    LessonPlayer& player() { return player_; }
    /// Puts the playhead where the player wants it, and notifies the host.
    void update();

    /// The playhead has moved or stopped.
    void on_moved();
    /// The student has acted, undone an action or chosen another branch.
    void on_run_changed();

    void toggle_play();
    /// True if `entity` answers a question that asks to point, or swaps two lines in a challenge.
    bool press(const std::string& entity);
    /// The playhead may go past the step's stop from now on.
    void show_everything();

    // A challenge.
    /// Runs it again from the start, with these `PATH=VALUE`.
    void choose_settings(std::vector<std::string> sets);
    /// Runs the stored attempt again, with its settings and its actions.
    void repeat_attempt();
    /// Whether the student's faults may end at any time. A lab is graded on the menus' lengths.
    bool may_move_ends() const;
    /// Runs the attempt again, with another length for the student's faults of these numbers.
    void move_end(std::span<const std::int32_t> faults, core::Duration length);
    /// False if it has none, if the student has tried, or if it was shown already.
    bool show_solution();
    bool may_claim_impossible() const;
    /// A wrong claim is refuted by playing the solution.
    void claim_impossible(const std::string& language);
    bool is_testing_claim() const { return is_testing_claim_; }
    void cancel_work();

private:
    /// True if the playhead is at the stop already.
    bool follow();
    void reach_stop();
    bool swap_lines();
    void search_with(std::vector<std::string> sets);
    void show_changed(const LessonHost::Run& run, const std::vector<std::string>& sets);
    void branch_to_solution(const LessonHost::Run& solution);
    bool is_lessons_own(const LessonHost::Run& run) const;

    LessonPlayer player_;
    LessonHost& host_;
    LessonHost::Run solution_;
    /// The runs that other settings have given in this step, since the student can return to any.
    std::vector<std::pair<Attempt, std::vector<std::string>>> searched_;
    std::optional<std::size_t> followed_step_;
    bool has_shown_solution_ = false;  // in this step
    bool is_testing_claim_ = false;
    bool shows_everything_ = false;
    bool is_steering_ = false;  // then moves and branches are its own, and not the student's
};

}  // namespace brokerscope::sim::lesson
