#pragma once
// What went wrong in the open run: each problem with its cause, its steps and the fix that a rerun
// has tested. A run without problems shows its summary.

#include "gui/engine/workspace.h"
#include "sim/screen/problems/problems.h"

#include <QWidget>

#include <optional>
#include <vector>

class QAbstractButton;
class QBoxLayout;
class QLabel;
class QScrollArea;

namespace brokerscope::gui {

class ProblemsPanel : public QWidget {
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
    /// Shows what a count or a harmed record stands for. False: `entity` is neither.
    bool press(const std::string& entity);
    /// Opens the problem that has this finding, if there is one.
    void chooseCheck(const std::string& check);

Q_SIGNALS:
    void listed();
    void stagingWanted(const sim::stage::Options& options);
    /// Its receiver makes `fixed` the current branch.
    void fixWanted(const RecordingPtr& fixed, const std::vector<std::string>& settings,
                   const std::string& name);
    void comparisonWanted(const RecordingPtr& fixed, const QString& title);
    void searchWanted();
    void explanationWanted(const QString& check);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    // problems_panel.cpp
    void list();
    void choose(std::optional<std::size_t> problem, const std::string& record = {});
    void diagnose(bool reruns = true);
    void goThere();
    void showOnStage();
    void runFix(bool compares);
    void showProgress(quint64 job, const QString& reruns);

    // problems_view.cpp
    void fill();
    void addProblem(QBoxLayout& column, std::size_t place);
    void addDetails(QBoxLayout& column, const sim::ListedProblem& problem);
    void addSteps(QBoxLayout& column, const sim::Diagnosis& diagnosis);
    void addRecords(QBoxLayout& column);
    void addSummary(QBoxLayout& column);
    QWidget* progressCard();
    QWidget* fixCard();
    bool pinsFix() const;
    void markStep();
    void retheme();

    Workspace& workspace_;
    QScrollArea* scroll_;
    QWidget* pinned_ = nullptr;  ///< the fix, below the scrolled part
    QLabel* progress_ = nullptr;
    std::vector<QAbstractButton*> steps_;
    std::optional<sim::Problems> problems_;
    RecordingPtr listing_;  ///< whose problems are known, or on their way
    std::string listed_in_;
    std::string wanted_check_;
    std::weak_ptr<const sim::Recording> fixed_;  ///< the latest run that has a fix applied
    QString fixed_result_;
    JobId job_ = 0;  ///< that lists, diagnoses or runs the fix
    bool is_active_ = true;
    bool was_canceled_ = false;
    bool was_pinned_ = false;
    /// The cursor follows the chosen problem, as long as it stays at `left_at_`.
    bool goes_there_ = false;
    Position left_at_;
};

}  // namespace brokerscope::gui
