#pragma once
// The fault search of the open run, with its coverage table. A failing cell leads to its minimized
// run.

#include "gui/engine/workspace.h"
#include "sim/screen/search/run_search.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QProgressBar;
class QPushButton;
class QTableWidget;

namespace brokerscope::gui {

class SearchPanel : public QWidget {
    Q_OBJECT
public:
    explicit SearchPanel(Workspace& workspace, QWidget* parent = nullptr);

    /// Does nothing if the current run has a result, or is being searched.
    void search();

Q_SIGNALS:
    /// The text of a scenario.
    void minimized(const std::string& text);
    /// The user's own document, instead of its minimized run.
    void subjectWanted();

private:
    void start();
    void advance();
    void stop();
    void minimize(std::uint64_t seed);
    void forget();
    void retranslate();
    void refresh();
    void fillTable(const sim::SearchReport& report);

    Workspace& workspace_;
    QComboBox* guarantee_;
    QComboBox* models_;
    QPushButton* button_;
    QPushButton* back_;
    QProgressBar* progress_;
    QLabel* headline_;
    QLabel* details_;
    QTableWidget* table_;
    std::shared_ptr<sim::RunSearch> search_;  ///< only the jobs touch it, one at a time
    std::optional<sim::SearchReport> report_;
    std::weak_ptr<const sim::Recording> searched_;
    QString searched_name_;  ///< of its branch
    QString status_;         ///< what it is doing, or why it cannot search
    JobId job_ = 0;
};

}  // namespace brokerscope::gui
