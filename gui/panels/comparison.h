#pragma once
// Makes the second run of a comparison, and lists how it differs from the open one.

#include "gui/page/page_view.h"
#include "sim/screen/results/differences_page.h"

namespace brokerscope::gui {

class Comparison : public PageView {
    Q_OBJECT
public:
    Comparison(Workspace& workspace, QWidget* parent);

    /// With another variant (empty: the story itself) of the scenario that is called so, or with
    /// another branch.
    void withVariant(const std::string& name, const std::string& variant);
    void withBranch(int branch);
    /// With a run that is already made. An action in the first run ends this comparison.
    void withRun(const RecordingPtr& second, const QString& title);
    void stop();

    bool comparing() const { return second_.has_value(); }
    RecordingPtr second() const { return second_ ? second_->second() : nullptr; }
    QString firstTitle() const;
    QString secondTitle() const;
    /// Where the second run stands. Pre: there is one.
    Position position();
    /// The height that shows its rows, or the first few of many.
    int neededHeight() const;

Q_SIGNALS:
    /// Another second run, or none.
    void changed();
    void described();

private:
    /// Makes the second run from the first; called on the worker.
    using Recipe = std::function<RecordingPtr(const sim::Recording&, const JobControl&)>;
    void make(const Recipe& recipe, const QString& title, const QString& complaint);
    void use(RecordingPtr second, QString title);
    QString titleOf(const sim::Recording& run) const;
    ui::Block describe() override;
    void perform(const ui::Action& action) override;

    /// Makes the second run again after an action in the first; null for a branch.
    std::function<void()> again_;
    std::optional<ui::RunComparison> second_;
    QString second_title_;  ///< empty: that of its variant
};

}  // namespace brokerscope::gui
