#pragma once
// The bytes of the selected record's batch. Finding them reruns the scenario, off the GUI thread.

#include "gui/page/page_view.h"
#include "sim/screen/inspector/bytes_page.h"

#include <optional>
#include <vector>

namespace brokerscope::gui {

class BytesPanel : public PageView {
    Q_OBJECT
public:
    BytesPanel(Workspace& workspace, QWidget* parent);

private:
    /// What the shown copies belong to.
    struct Asked {
        RecordingPtr recording;
        sim::BatchPlace batch;
        trace::EventId until = trace::no_event;
        friend bool operator==(const Asked&, const Asked&) = default;
    };
    ui::Block describe() override;
    void findCopies();

    std::optional<Asked> asked_;
    std::vector<sim::BatchCopy> copies_;
    JobId job_ = 0;
};

}  // namespace brokerscope::gui
