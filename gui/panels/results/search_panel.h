#pragma once
// Runs the fault search of the open run off the GUI thread, and shows its page.

#include "gui/page/page_view.h"
#include "sim/screen/search/search_page.h"

namespace brokerscope::gui {

class SearchPanel : public PageView {
    Q_OBJECT
public:
    explicit SearchPanel(Workspace& workspace, QWidget* parent = nullptr);

    /// Does nothing if the current run has a result, or is being searched.
    void search();
    void startFrom(const std::vector<std::string>& checks) {
        state_.start_from(checks);
        refresh();
    }

Q_SIGNALS:
    /// The text of a scenario.
    void minimized(const std::string& text);
    /// The user's own document, instead of its minimized run.
    void subjectWanted();

private:
    ui::Block describe() override;
    void perform(const ui::Action& action) override;
    void start();
    void advance();
    void stop();
    void minimize(std::uint64_t seed);
    void forget();

    std::shared_ptr<sim::RunSearch> search_;  ///< only the jobs touch it, one at a time
    ui::SearchState state_;
    std::weak_ptr<const sim::Recording> searched_;
    JobId job_ = 0;
};

}  // namespace brokerscope::gui
