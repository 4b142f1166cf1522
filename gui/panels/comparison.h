#pragma once
// A second run beside the open one, on one clock: where they first part, and whose fate differs.
//
// Both are read only up to the cursor, so that a comparison tells nothing that is still to come.

#include "gui/engine/workspace.h"
#include "sim/picture/scene/camera.h"
#include "sim/tell/report/record_list_text.h"

#include <QObject>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope::gui {

class Comparison : public QObject {
    Q_OBJECT
public:
    explicit Comparison(Workspace& workspace, QObject* parent = nullptr);

    /// With another variant (empty: the story itself) of the scenario that is called so, or with
    /// another branch.
    void withVariant(const std::string& name, const std::string& variant);
    void withBranch(int branch);
    /// With a run that is already made. An action in the first run ends this comparison.
    void withRun(const RecordingPtr& second, const QString& title);
    void stop();

    bool comparing() const { return second_ != nullptr; }
    RecordingPtr second() const { return second_; }
    QString firstTitle() const;
    QString secondTitle() const;
    /// Where the second run stands: at the time of the first, and at its own end when the first has
    /// ended.
    Position position();
    /// Records whose fate differs now.
    std::vector<sim::RecordDifference> differences();
    /// The instant of the first notable event that only one of them has; only if it is past.
    std::optional<core::Instant> firstDifference();

Q_SIGNALS:
    /// Another second run, or none.
    void changed();

private:
    /// Makes the second run from the first; called on the worker.
    using Recipe = std::function<RecordingPtr(const sim::Recording&, const JobControl&)>;
    void make(const Recipe& recipe, const QString& title, const QString& complaint);
    void use(RecordingPtr second, QString title);
    QString titleOf(const sim::Recording& recording) const;

    Workspace& workspace_;
    /// Makes the second run again after an action in the first; null for a branch.
    std::function<void()> again_;
    RecordingPtr second_;
    QString second_title_;  ///< empty: that of its variant
    std::unique_ptr<sim::scene::Camera> camera_;
    RecordingPtr compared_;  ///< the first run that parting_ is about
    std::optional<core::Instant> parting_;
};

}  // namespace brokerscope::gui
