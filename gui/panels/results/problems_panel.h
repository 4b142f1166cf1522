#pragma once
// Lists and diagnoses the problems of the open run off the GUI thread, shows their page, and moves
// the stage to the chosen one.

#include "gui/page/page_view.h"
#include "sim/screen/problems/problems.h"

#include <optional>
#include <vector>

namespace brokerscope::gui {

class ProblemsPanel : public PageView {
    Q_OBJECT
public:
    explicit ProblemsPanel(Workspace& workspace, QWidget* parent = nullptr);

    /// Null while they are being listed, and if the run's results may not be shown.
    const sim::Problems* problems() const { return problems_ ? &*problems_ : nullptr; }
    /// False during a lesson, whose questions it would answer.
    void setActive(bool is_active);
    /// A run that has just been opened stays where it is.
    void stayHere() { goes_there_ = false; }
    /// Moves to the first problem of the current branch, once it is listed.
    void goToFirst();
    /// If the cursor is at the problem, it goes to where the next branch has it.
    void followToNextRun();
    /// Shows what a count or a harmed record stands for. False: `entity` is neither.
    bool press(const std::string& entity);
    /// Opens the problem that has this finding, if there is one.
    void chooseCheck(const std::string& check, const std::string& record = {});

Q_SIGNALS:
    void listed();
    void stagingWanted(const sim::stage::Options& options);
    /// Its receiver makes `fixed` the current branch.
    void fixWanted(const RecordingPtr& fixed, const std::vector<std::string>& settings,
                   const std::string& name);
    void comparisonWanted(const RecordingPtr& fixed, const QString& title);
    void searchWanted();
    void prolongWanted();
    void explanationWanted(const QString& check);

protected:
    void showEvent(QShowEvent* event) override;

private:
    ui::Block describe() override;
    void perform(const ui::Action& action) override;
    void list();
    void choose(std::optional<std::size_t> problem);
    void diagnose(bool reruns = true);
    void goThere();
    void showOnStage();
    void runFix(bool compares);
    std::optional<std::size_t> currentStep() const;

    std::optional<sim::Problems> problems_;
    RecordingPtr listing_;  ///< whose problems are known, or on their way
    std::string listed_in_;
    std::string wanted_check_, wanted_record_;
    std::weak_ptr<const sim::Recording> fixed_;  ///< the latest run that has a fix applied
    std::string fixed_result_;
    bool follows_ = false;
    JobId job_ = 0;  ///< that lists, diagnoses or runs the fix
    bool is_active_ = true;
    bool was_canceled_ = false;
    int reruns_ = 0;
    std::optional<std::size_t> shown_step_;
    /// The cursor follows the chosen problem, as long as it stays at `left_at_`.
    bool goes_there_ = false;
    Position left_at_;
};

}  // namespace brokerscope::gui
