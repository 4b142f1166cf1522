#pragma once
// The bytes of the batch in which the selected record lies: in its producer's request, in the
// broker's segment, in the answer to a reader, field by field, side by side.

#include "gui/engine/workspace.h"
#include "sim/session/inspect/batch_bytes.h"

#include <QWidget>

#include <optional>
#include <vector>

class QTextBrowser;

namespace brokerscope::gui {

class BytesPanel : public QWidget {
    Q_OBJECT
public:
    explicit BytesPanel(Workspace& workspace, QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;

private:
    /// What the shown copies belong to.
    struct Asked {
        RecordingPtr recording;
        sim::BatchPlace batch;
        trace::EventId until = trace::no_event;
        friend bool operator==(const Asked&, const Asked&) = default;
    };
    /// Only while it is in sight, and not while the run plays: the scenario runs again for it.
    void refresh();
    std::optional<Asked> wanted() const;
    void tell();
    QString table() const;

    Workspace& workspace_;
    QTextBrowser* page_;
    std::optional<Asked> asked_;
    std::vector<sim::BatchCopy> copies_;
    JobId job_ = 0;
};

}  // namespace brokerscope::gui
